# Arguments: a directory, and a time limit in seconds. Prints the name and the text of each file in hexadecimal.
# Searches the top levels first, so that a huge data directory does not hide the `.htaccess` beside it.
use strict;
use warnings;

my ($root, $seconds) = @ARGV;
my ($bytes_left, $search) = (4 * 1024 * 1024);
-d $root or die "Cannot read $root: $!\n";
sub give_up { kill 'KILL', $search; exit }
$SIG{ALRM} = \&give_up;
alarm $seconds;
$/ = "\0";
for my $depths ([1, 3], [4, 20]) {
  my @where = ('-L', "$root/", '-xdev', '-mindepth', $depths->[0], '-maxdepth', $depths->[1]);
  $search = open my $found, '-|', 'find', @where, qw{( -name .htaccess -o -name passenger_wsgi.py ) -type f -printf %P\0} or die "Cannot start find: $!\n";
  while (my $name = <$found>) {
    chomp $name;
    my $text = '';
    # Apache refuses a directory whose .htaccess it cannot read.
    if ($name =~ /\.py\z/) { } elsif (open my $file, '<', "$root/$name") { read $file, $text, 1024 * 1024 + 1 } elsif ($!{EACCES}) { $text = 'Require all denied' }
    give_up() if ($bytes_left -= 100 + length($name) + length $text) < 0;
    print unpack('H*', $name), ' ', unpack('H*', $text), "\n";
  }
}
print "complete\n";
