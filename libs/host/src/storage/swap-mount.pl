# Replaces the mount at TARGET with the one at FROM. The target is empty only between two system calls, whereas umount(8)
# and mount(8) would each start a program, and the first would wait for the old NFS server.
use strict;
use warnings;

my ($umount2, $from, $target) = @ARGV;
my ($OPEN_TREE, $MOVE_MOUNT, $AT_FDCWD, $CLONE, $FROM_FD, $DETACH) = (428, 429, -100, 1, 4, 2);
sub check { $_[0] >= 0 or die "$_[1]: $!\n"; $_[0] }

my $new = check(syscall($OPEN_TREE, $AT_FDCWD, $from, $CLONE), "open_tree $from");
check(syscall($umount2 + 0, $from, $DETACH), "umount $from");
rmdir $from;
# While this descriptor is open, the kernel does not close the old file system. That happens when the script exits.
check(syscall($OPEN_TREE, $AT_FDCWD, $target, 0), "open_tree $target");
check(syscall($umount2 + 0, $target, $DETACH), "umount $target");
check(syscall($MOVE_MOUNT, $new, my $no_path = '', $AT_FDCWD, $target, $FROM_FD), "move_mount $target");
