# Sets `nosymfollow` on the stores before `--` and on all mounts below them, and executes the command after it. It calls
# mount_setattr(2) itself, because mount(8) succeeds on a kernel that ignores the option. The command stays in the
# store's directory, so that a failover finds it among the store's users and ends it.
use strict;
use warnings;

my ($MOUNT_SETATTR, $AT_FDCWD, $AT_RECURSIVE, $NOSYMFOLLOW) = (442, -100, 0x8000, 0x200000);
# link-guard.ts recognises this exit status.
my $NO_STORE = 66;
sub fail { print STDERR "$_[1]: $!\n"; exit $_[0] }
sub guard {
  my ($path, $attributes) = ("$_[0]", pack 'Q4', $NOSYMFOLLOW, 0, 0, 0);
  return syscall($MOUNT_SETATTR, $AT_FDCWD, $path, $AT_RECURSIVE, $attributes, length $attributes) == 0;
}
while ((my $store = shift @ARGV) ne '--') {
  -d $store or fail($NO_STORE, $store);
  # Only a mount point can have the option.
  guard($store) or $!{EINVAL} and system('mount', '-n', '--rbind', $store, $store) == 0 and guard($store)
    or fail(1, "mount_setattr $store");
  chdir $store or fail($NO_STORE, $store);
}
exec { $ARGV[0] } @ARGV or fail(127, $ARGV[0]);
