# Prints the address, the size in bytes, the number of messages and the generation of each mailbox below a site's
# directory `mail`. Like Dovecot's quota, it takes the size with CR and LF from the name of a file.
use strict;
use warnings;

my ($root) = @ARGV;

sub list_directory {
  opendir my $directory, $_[0] or return $!{ENOENT} || $!{ENOTDIR} ? () : die "$_[0] cannot be read: $!\n";
  return grep { $_ ne '.' && $_ ne '..' } readdir $directory;
}

sub print_size {
  my ($address, $maildir, $generation) = @_;
  return if !-d $maildir;
  my ($bytes, $count) = (0, 0);
  for my $path (map { ("$maildir/$_/cur", "$maildir/$_/new") } '', grep { /^\./ } list_directory($maildir)) {
    for (list_directory($path)) {
      $bytes += /,W=(\d{1,10})/ || /,S=(\d{1,10})/ ? $1 : (-s "$path/$_" || 0);
      $count += 1;
    }
  }
  print "$address $bytes $count $generation\n";
}

for my $domain (grep { !/^\./ } list_directory($root)) {
  for my $name (grep { -d "$root/$domain/$_" } list_directory("$root/$domain")) {
    my $home = "$root/$domain/$name";
    print_size("$name\@$domain", "$home/Maildir", 1);
    for my $generation (map { /^generation-([2-9]|[1-9]\d+)\z/ } list_directory($home)) {
      print_size("$name\@$domain", "$home/generation-$generation/Maildir", $generation);
    }
  }
}
