import { DomainError } from '#libs/errors';
import { embedFile } from '../files/embed-file.js';
import { pipeProgram } from '../processes/pipe-program.js';
import { CommandFailed } from '../command/command-failed.js';

const PROBE_MS = 60_000;
/** The exit status of the script for a store that it cannot enter. */
const NO_STORE = 66;

const GUARD_SCRIPT = embedFile(import.meta.url, './link-guard.pl');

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
    if (!(cause instanceof CommandFailed) || cause.exitCode === null) throw cause;
    const { exitCode, output: reason } = cause;
    if (exitCode === NO_STORE) throw new DomainError('command-failed', `${reason}.`, { cause });
    throw new DomainError(
      'unavailable',
      `This node cannot stop root from following the sites' symbolic links, so their files were not touched. It needs Linux 5.14 or later and the right to mount (${reason}).`,
      { cause },
    );
  });
  return [program, ...args];
}
