import { realpath } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandRunner } from '../command/command-runner.js';

const SETTINGS = { lists: 'Dir::State::lists', archives: 'Dir::Cache::archives' };
const PATIENCE_MS = 300_000;
const POLL_MS = 1000;

/**
 * Waits while another program, such as apt's daily job, has locked apt's package lists or its downloads. apt itself
 * waits only for dpkg's lock. After five minutes this returns anyway, so that apt names the other program.
 */
export async function awaitAptLock(commands: CommandRunner, directory: keyof typeof SETTINGS): Promise<void> {
  const ask = (program: string, ...args: string[]): Promise<string> =>
    commands.run({ program, args }).then(
      ({ stdout }) => stdout,
      () => '',
    );
  const [, path] = /^PATH='(.+)'$/m.exec(await ask('apt-config', 'shell', 'PATH', `${SETTINGS[directory]}/d`)) ?? [];
  const lock = path === undefined ? null : await realpath(`${path}lock`).catch(() => null);
  if (lock === null) return;
  const deadlineMs = performance.now() + PATIENCE_MS;
  while (performance.now() < deadlineMs) {
    const locked = await ask('lslocks', '--raw', '--noheadings', '--notruncate', '--output=PATH');
    if (!locked.split('\n').includes(lock)) return;
    await sleep(POLL_MS);
  }
}
