import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { BackgroundProcesses, type BackgroundProcess } from './background-processes.js';

const unit = { name: 'test', stopTimeoutSeconds: 10 };
const BLOCKS_SIGNALS_FIRST = `$all = POSIX::SigSet->new; $all->fillset;
  sigprocmask(SIG_BLOCK, $all); select(undef, undef, undef, 0.3); sigprocmask(SIG_UNBLOCK, $all);
  $SIG{HUP} = sub { print STDERR "reloaded\\n" }; sleep 1 while 1`;

describe(BackgroundProcesses.name, () => {
  let folder: string;
  let processes: BackgroundProcesses;
  let started: BackgroundProcess[];
  const start = async (marker: string, ...args: string[]): Promise<BackgroundProcess> => {
    const made = await processes.start({
      program: '/bin/sh', args: ['-c', ...args], env: { WORD: 'seen' }, cwd: '/', logFile: join(folder, 'log'), marker,
      unit,
    }); // prettier-ignore
    started.push(made);
    return made;
  };

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'directorate-background-'));
    processes = new BackgroundProcesses();
    started = [];
  });
  afterEach(async () => {
    for (const one of started) await processes.signal(one, 'SIGKILL');
    await rm(folder, { recursive: true });
  });

  it('starts a program that a later instance finds by its marker and stops with its children', async () => {
    const marker = `${folder}/web`;
    const made = await start(marker, 'sleep 60 & wait');
    const later = new BackgroundProcesses();
    expect(await later.find(marker)).toEqual(made);
    expect(await later.isAlive(made)).toBe(true);
    expect(await later.isAlive({ ...made, startTime: '1' })).toBe(false);
    await later.signal(made, 'SIGTERM');
    await vi.waitFor(async () => expect(await later.isAlive(made)).toBe(false));
    expect(await later.find(marker)).toBeNull();
  });

  it('logs the program’s output and reports how it exited', async () => {
    const made = await start(`${folder}/once`, 'echo "$WORD"; exit 3');
    await vi.waitFor(() => expect(processes.exitOf(made)).toBe('exit status 3'));
    expect(await readFile(join(folder, 'log'), 'utf8')).toBe('seen\n');
  });

  it.each([
    ['is still starting', 'sleep 0.3; trap "echo reloaded" HUP; while :; do sleep 0.05; done'],
    ['blocks all signals for a moment', `exec perl -MPOSIX -e '${BLOCKS_SIGNALS_FIRST}'`],
  ])('does not end a program with a reload while it %s', async (_name, script) => {
    const made = await start(`${folder}/slow`, script);
    await processes.signalLeader(made, 'SIGHUP');
    await expect.poll(() => readFile(join(folder, 'log'), 'utf8'), { timeout: 4000 }).toBe('reloaded\n');
    expect(await processes.isAlive(made)).toBe(true);
  });

  it('rejects what cannot be executed', async () => {
    const missing = {
      program: '/nowhere/program',
      args: [],
      env: {},
      cwd: '/',
      logFile: join(folder, 'log'),
      marker: 'm',
      unit,
    };
    await expect(processes.start(missing)).rejects.toMatchObject({ code: 'ENOENT' });
  });
});
