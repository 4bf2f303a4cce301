import { spawn } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { tiedToOwner } from '../index.js';
import { removeCgroups } from './cgroups.js';
import { INSTALL_STATE } from './wishes.js';

const IN_USE = 75;
const NAMESPACES = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];

/**
 * Runs a program in mount and process namespaces that end with it, so no machine, mount or interface is left behind,
 * however the program ends. Returns its exit status.
 */
export async function runIsolated(
  script: URL,
  args: readonly string[],
  output: Writable = process.stdout,
): Promise<number> {
  mkdirSync(INSTALL_STATE, { recursive: true });
  const lock = ['flock', '--nonblock', '--no-fork', `--conflict-exit-code=${IN_USE}`, join(INSTALL_STATE, 'lock')];
  const program = [process.execPath, '--enable-source-maps', fileURLToPath(script)];
  const [first = '', ...rest] = tiedToOwner([...lock, 'unshare', ...NAMESPACES, '--', ...program]);
  const child = spawn(first, [...rest, ...args], { stdio: ['inherit', output, 'inherit'], detached: true });
  const ended = new Promise<number>((resolve) => child.once('close', (code) => resolve(code ?? 130)));
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill('SIGKILL'));
  const status = await ended;
  if (status === IN_USE) {
    console.error(`Another run uses ${INSTALL_STATE}: wait for its end, or set DIRECTORATE_STATE.`);
    return 1;
  }
  // Retry, because the kernel needs a moment to remove the killed processes.
  for (let round = 0; round < 50 && !removeCgroups(); round += 1) await sleep(100);
  return status;
}
