import { execFile } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';

const PROJECT = fileURLToPath(new URL('../../..', import.meta.url));
const DAYS_AHEAD = 3 * 366;
const DAY_MS = 86_400_000;
const SPECS = readdirSync(import.meta.dirname)
  .map((file) => join(import.meta.dirname, file))
  .filter((path) => path.endsWith('.e2e-spec.ts') && path !== import.meta.filename);

/** The kernel gives files the real time, and a cron job refuses to run if its store's clock differs from the node's. */
const WITHOUT_CRON = '^(?!.*runs the cron job)';

/**
 * The product starts its programs with a fixed environment, so LD_PRELOAD would reach neither PostgreSQL nor an agent's
 * servers. A private copy of /etc makes every program load libfaketime, which restic ignores. Redis and delv would
 * hang at their start, unless the allocator of libc comes before their jemalloc. /dev/shm is read-only,
 * because libfaketime would create a semaphore there that a child process with another user cannot open.
 */
const MOVE_CLOCK = `mount -t tmpfs -o ro private /dev/shm
  mount -t tmpfs private /mnt
  cp -a /etc /mnt
  mount --bind /mnt/etc /etc
  echo +${DAYS_AHEAD}d >/etc/faketimerc
  echo "$0 libc.so.6" >/etc/ld.so.preload
  exec "$@"`;

async function runYearsLater(...argv: string[]): Promise<string> {
  const library = readdirSync('/usr/lib')
    .map((directory) => join('/usr/lib', directory, 'faketime/libfaketimeMT.so.1'))
    .find((path) => existsSync(path));
  if (library === undefined) throw new Error('This spec needs libfaketime: apt install libfaketime');
  const command = ['--mount', 'sh', '-ec', MOVE_CLOCK, library, ...argv];
  const { stdout } = await promisify(execFile)('unshare', command, { cwd: PROJECT, maxBuffer: Infinity });
  return stdout;
}

describe.runIf(process.getuid?.() === 0)('three years from now', { timeout: 1_700_000 }, () => {
  it('is the time of a program that inherits no environment', async () => {
    const seconds = Number(await runYearsLater('env', '-i', 'date', '+%s'));
    expect(Math.round((seconds * 1000 - Date.now()) / DAY_MS)).toBe(DAYS_AHEAD);
  });

  it('is a time at which the specs of all releases pass', async () => {
    const vitest = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run', '--project=e2e', '--no-color'];
    // A single worker loads the manager's sources only once.
    const output = await runYearsLater(...vitest, '--no-file-parallelism', '-t', WITHOUT_CRON, ...SPECS);
    expect(output).toContain(`Test Files  ${SPECS.length} passed (${SPECS.length})`);
  });
});
