/**
 * The installation test, which installs the packages on fresh Debian machines. Everything runs in namespaces that end
 * with a single process, so no machine, mount or interface is left behind, however that process ends.
 *
 * usage: run.js [--debian 12|13] [--packages DIR] [CHAPTER…]
 */
import { spawn } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { tiedToOwner } from '../../lab/src/index.js';
import { chaptersNamed } from './chapters.js';
import { removeCgroups } from './support/cgroups.js';
import { INSTALL_STATE, readWishes } from './support/wishes.js';

const IN_USE = 75;
const NAMESPACES = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];

function wishesOrUsage(): boolean {
  try {
    chaptersNamed(readWishes(process.argv.slice(2)).chapters);
    return true;
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    console.error('usage: npm run test:install -- [--debian 12|13] [--packages DIR] [CHAPTER…]');
    return false;
  }
}

async function runInside(): Promise<number> {
  mkdirSync(INSTALL_STATE, { recursive: true });
  const lock = ['flock', '--nonblock', '--no-fork', `--conflict-exit-code=${IN_USE}`, join(INSTALL_STATE, 'lock')];
  const program = [process.execPath, '--enable-source-maps', fileURLToPath(new URL('inside.js', import.meta.url))];
  const [first = '', ...rest] = tiedToOwner([...lock, 'unshare', ...NAMESPACES, '--', ...program]);
  const child = spawn(first, [...rest, ...process.argv.slice(2)], { stdio: 'inherit', detached: true });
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

process.exitCode = wishesOrUsage() ? await runInside() : 2;
