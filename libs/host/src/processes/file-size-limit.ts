import { readFile } from 'node:fs/promises';
import type { CommandRunner } from '../command/command-runner.js';
import { wrapCommand } from './run-as.js';
import { isInMask } from './signal-handlers.js';

/** With this prefix, a write beyond the limit on the size of files fails, and does not kill the program. */
export const SURVIVE_FILE_SIZE_LIMIT = ['/usr/bin/env', '--ignore-signal=XFSZ'] as const;

/** Limits the size of the files that a process writes. It does nothing if the process has ended, or would be killed. */
export async function limitFileSize(commands: CommandRunner, pid: number, bytes: number): Promise<void> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => '');
  if (!isInMask(status, 'SigIgn', 'SIGXFSZ')) return;
  const readId = (name: string): number => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(status)?.[1]);
  // Root in a container may lack the capability to change the limits of another user.
  const user = { uid: readId('Uid'), gid: readId('Gid') };
  const prlimit = { program: '/usr/bin/prlimit', args: [`--pid=${pid}`, `--fsize=${bytes}:`] };
  await commands.run(wrapCommand(prlimit, { user, deathSignal: 'KILL' }));
}
