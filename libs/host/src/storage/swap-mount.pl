# usage: swap-mount.pl NUMBER-OF-UMOUNT2 FROM TARGET
# Replaces the mount at TARGET with the one at FROM. TARGET is empty only between two system calls. With umount(8) and
# mount(8), it would be empty until the old NFS server has answered and a second program has started.
use strict;
use warnings;
use POSIX ();

my ($umount2, $from, $target) = @ARGV;
my ($OPEN_TREE, $MOVE_MOUNT) = (428, 429);
my ($AT_FDCWD, $OPEN_TREE_CLONE, $MOVE_MOUNT_F_EMPTY_PATH, $MNT_DETACH) = (-100, 1, 4, 2);
sub check { $_[0] >= 0 or die "$_[1]: $!\n"; $_[0] }

# A mount below a shared mount cannot be moved, so it is cloned.
my $new = check(syscall($OPEN_TREE, $AT_FDCWD, $from, $OPEN_TREE_CLONE), "open_tree $from");
check(syscall($umount2 + 0, $from, $MNT_DETACH), "umount $from");
rmdir $from;
# The kernel does not shut the old file system down while this descriptor is open.
my $old = check(syscall($OPEN_TREE, $AT_FDCWD, $target, 0), "open_tree $target");
check(syscall($umount2 + 0, $target, $MNT_DETACH), "umount $target");
check(syscall($MOVE_MOUNT, $new, my $no_path = '', $AT_FDCWD, $target, $MOVE_MOUNT_F_EMPTY_PATH), "move_mount $target");
# This may wait for a server that is gone. SIGKILL ends the wait here, but would not during the exit.
POSIX::close($old);
