import { dirname } from 'node:path';
import type { CommandRunner } from '../command/command-runner.js';
import { readOwnership } from '../storage/site-directory.js';
import type { OwnedDirectory } from './site-port.js';

const ALL_SITES_MS = 120_000;
const FEW_SITES_MS = 3000;
/** xargs(1) exits with 123 if stat(1) did not find a path. */
const EXIT_CODES = [0, 123];

interface Status {
  readonly uid: number;
  readonly gid: number;
  readonly mode: number;
}

/**
 * Reads the owners and modes from the NFS server, which also renews what this node has cached about them. It follows no
 * link, and leaves out missing paths. Another process asks, because a store that hangs would block the agent.
 */
async function readStatuses(
  commands: CommandRunner,
  paths: readonly string[],
  timeoutMs: number,
): Promise<Map<string, Status>> {
  const args = ['-0', '-r', 'stat', '--cached=never', '-c', '%u %g %f %n'];
  const stdin = paths.join('\0');
  const { stdout } = await commands.run({ program: 'xargs', args, stdin, timeoutMs, expectedExitCodes: EXIT_CODES });
  return new Map(
    [...stdout.matchAll(/^(\d+) (\d+) (\w+) (.+)$/gm)].map(([, uid, gid, mode = '', path = '']) => [
      path,
      { uid: Number(uid), gid: Number(gid), mode: Number.parseInt(mode, 16) },
    ]),
  );
}

export async function findAlteredDirectories(
  commands: CommandRunner,
  directories: readonly OwnedDirectory[],
): Promise<OwnedDirectory[]> {
  const paths = directories.map(({ path }) => path);
  const statuses = await readStatuses(commands, paths, ALL_SITES_MS);
  return directories.filter(({ path, uid }) => {
    const status = statuses.get(path);
    return status !== undefined && (status.uid !== uid || readOwnership(status).access !== 'site');
  });
}

export async function findOpenCopies(
  commands: CommandRunner,
  copies: readonly OwnedDirectory[],
): Promise<OwnedDirectory[]> {
  const paths = copies.map(({ path }) => path);
  // The kernel notices that a directory was renamed only when it sees that its parent has changed.
  const stores = new Set(paths.map((path) => dirname(path)));
  const statuses = await readStatuses(commands, [...stores, ...paths], FEW_SITES_MS);
  return copies.filter(({ path, uid }) => statuses.get(path)?.uid === uid);
}
