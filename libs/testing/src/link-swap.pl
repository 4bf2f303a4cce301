# A lease makes the other program's open(2) wait until this script has exited; see F_SETLEASE in fcntl(2).
use strict;
use warnings;

my ($trigger, $directory, $target) = @ARGV;
$SIG{IO} = sub { rename $directory, "$directory.old" and symlink $target, $directory or die "swap: $!\n"; exit };
open my $file, '<', $trigger or die "open: $!\n";
fcntl $file, 1024, 1 or die "lease: $!\n";
syswrite STDOUT, "ready\n";
sleep 1 for 1 .. 300;
exit 1;
