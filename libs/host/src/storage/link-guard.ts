import { DomainError, messageOf } from '#libs/errors';
import { pipeProgram } from '../processes/pipe-program.js';

const PROBE_MS = 60_000;
const NO_STORE = 66;

/**
 * Sets `nosymfollow` on the stores before `--` and on all mounts below them, and executes the command after it. It calls
 * mount_setattr(2) itself, because mount(8) succeeds on a kernel that ignores the option. The command stays in the
 * store's directory, so that a failover finds it among the store's users and ends it.
 */
const GUARD_SCRIPT = String.raw`use strict;
my ($MOUNT_SETATTR, $AT_FDCWD, $AT_RECURSIVE, $NOSYMFOLLOW) = (442, -100, 0x8000, 0x200000);
sub fail { print STDERR "$_[1]: $!\n"; exit $_[0] }
sub guard {
  my ($path, $attributes) = ("$_[0]", pack 'Q4', $NOSYMFOLLOW, 0, 0, 0);
  return syscall($MOUNT_SETATTR, $AT_FDCWD, $path, $AT_RECURSIVE, $attributes, length $attributes) == 0;
}
while ((my $store = shift @ARGV) ne '--') {
  -d $store or fail(${NO_STORE}, $store);
  # Only a mount point can have the option.
  guard($store) or $!{EINVAL} and system('mount', '-n', '--rbind', $store, $store) == 0 and guard($store)
    or fail(1, "mount_setattr $store");
  chdir $store or fail(${NO_STORE}, $store);
}
exec { $ARGV[0] } @ARGV or fail(127, $ARGV[0]);
`;

/**
 * Returns a command prefix under which the kernel follows no symbolic link on these stores. Links can still be read,
 * created and deleted, and all paths stay the same. Every program that root runs on a site's files needs it, because the
 * site can replace a directory with a link at any moment. Throws a DomainError `unavailable` if this node cannot do it.
 */
export async function guardAgainstLinks(stores: readonly string[]): Promise<string[]> {
  // In a private namespace, the command would keep every other store mounted after this node has given it up.
  const namespace = ['--mount', '--propagation', 'slave', '--'];
  const args = [...namespace, '/usr/bin/perl', '-e', GUARD_SCRIPT, '--', ...new Set(stores), '--'];
  const program = '/usr/bin/unshare';
  const signal = AbortSignal.timeout(PROBE_MS);
  await pipeProgram({ program, args: [...args, '/usr/bin/true'], signal }).catch((cause: unknown) => {
    const [, status, reason] = /: exit (\d+): (.*)/s.exec(messageOf(cause)) ?? [];
    if (status === undefined) throw cause;
    if (Number(status) === NO_STORE) throw new DomainError('command-failed', `${reason}.`, { cause });
    throw new DomainError(
      'unavailable',
      `This node cannot stop root from following the sites' symbolic links, so their files were not touched. It needs Linux 5.14 or later and the right to mount (${reason}).`,
      { cause },
    );
  });
  return [program, ...args];
}
