import { DomainError } from '#libs/errors';
import { errorOutputOf, pipeProgram } from '#libs/host';
import { text } from 'node:stream/consumers';

/**
 * Returns warnings about a directory for backups, and throws if there is none. It runs stat(1), because a call of its
 * own on a dead NFS mount would block one of the agent's few threads for good.
 */
export async function examineDirectory(path: string, stateDir: string, signal: AbortSignal): Promise<string[]> {
  const stat = async (...args: string[]): Promise<string[]> => {
    let printed = '';
    await pipeProgram({ program: 'stat', args, signal, output: async (from) => void (printed = await text(from)) });
    return printed.trim().split('\n');
  };
  const [device = '', ...systemDevices] = await stat('--format=%d', `${path}/`, '/', `${stateDir}/`).catch(
    (error: unknown) => {
      if (!/No such file|Not a directory/.test(errorOutputOf(error))) throw error;
      throw new DomainError('not-found', `There is no directory ${path}. Mount its disk, or create the directory.`);
    },
  );
  const [type] = await stat('--file-system', '--format=%T', path);
  if (type === 'tmpfs' || type === 'ramfs') return [`${path} is in memory, so the backups are lost at a reboot.`];
  return systemDevices.includes(device)
    ? [`${path} is on the system disk, so the backups are lost with the node.`]
    : [];
}
