# Argument: a directory. Lets nginx read the files that the former web server could read, and prints the names of the
# first other ones. The usual mode of the files shows how that server read them: as anybody, by its group, or as
# their owner. In the last case the modes say nothing.
use strict;
use warnings;

chdir $ARGV[0] or die "Cannot enter $ARGV[0]: $!\n";
system('chmod', '-R', 'u+rwX', '.') == 0 or die "Cannot change the modes\n";
chmod 0755, '.';
$/ = "\0";
sub each_entry {
  my ($work) = @_;
  open my $found, '-|', 'find', '.', qw(-mindepth 1 ! -type l -printf), '%y %m %P\0' or die "Cannot start find: $!\n";
  while (my $line = <$found>) { $line =~ /\A(.) (\d+) (.*)\0\z/s and $work->("$1", oct $2, "$3") }
  close $found or die "Cannot list the files\n";
}

my ($files, $for_all, $for_group, $private) = (0) x 4;
each_entry(sub {
  my ($kind, $mode) = @_;
  return if $kind ne 'f';
  $files++;
  $for_all++ if $mode & 0004;
  $for_group++ if $mode & 0044;
});
my $readers = $for_all * 10 > $files ? 0005 : $for_group * 10 > $files ? 0055 : 0555;
each_entry(sub {
  my ($kind, $mode, $path) = @_;
  # PHP ran as the owner, but nginx must find each script.
  if ($mode & $readers & ($kind eq 'd' ? 0555 : 0444) || $kind eq 'f' && $path =~ /\.php\z/i) {
    my $wanted = $mode | ($kind eq 'd' || $mode & 0111 ? 0055 : 0044);
    $wanted == $mode or chmod $wanted, $path or die "Cannot change the mode of $path: $!\n";
  } elsif ("/$path" !~ m{/\.} && ++$private <= 10) { print "$path\0" }
});
