# Prints each line's number once it is on the server's disk. It uses Perl, because Node.js starts slowly in an emulated
# guest.
use strict;
use warnings;
use Fcntl qw(:DEFAULT :flock);

my ($path, $mode) = @ARGV;
$| = 1;
sysopen my $file, $path, O_WRONLY | O_CREAT | O_SYNC or die "open: $!";
if ($mode eq 'locked') { flock $file, LOCK_EX or die "lock: $!" }
for (my $number = 1; ; $number++) {
  syswrite $file, "$number\n" or die "write: $!";
  print "$number\n";
  select undef, undef, undef, 0.25;
}
