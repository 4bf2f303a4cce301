import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { DomainError } from '#libs/errors';
import type { HostCommand } from '../command/command-runner.js';
import { BackgroundProcesses } from './background-processes.js';
import { ProgramUnits } from './program-units.js';

const UNIT = { name: 'service-mail', stopTimeoutSeconds: 20 };

/** Covers the answers that a real systemd seldom gives. The installation test's chapter `shutdown` covers the rest. */
describe(ProgramUnits.name, () => {
  let directory: string;
  let units: ProgramUnits;
  let answers: Record<string, string | Error>;
  let started: { args: readonly string[]; environment: string };
  const wanted = () => ({
    program: '/bin/sleep',
    args: ['600'],
    env: { PASSWORD: 'se"cr$et' },
    cwd: '/',
    logFile: join(directory, 'log'),
  });

  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'directorate-units-'));
    answers = { show: 'ExecMainPID=4711\n' };
    const run = async ({ program, args }: HostCommand) => {
      if (program === 'systemd-run') {
        const [file = ''] = await readdir(join(directory, 'run'));
        started = { args, environment: await readFile(join(directory, 'run', file), 'utf8') };
      }
      const answer = answers[program === 'systemctl' ? (args[0] ?? '') : program] ?? '';
      if (answer instanceof Error) throw answer;
      return { exitCode: 0, stdout: answer, stderr: '' };
    };
    units = new ProgramUnits({ run }, join(directory, 'run'));
  });
  afterEach(() => rm(directory, { recursive: true }));

  it('keeps the environment out of the unit, and leaves no copy of it', async () => {
    expect(await units.startService(wanted(), UNIT)).toMatchObject({ pid: 4711 });
    expect(started.args.join()).not.toContain('PASSWORD');
    expect(started.environment).toBe('PASSWORD="se\\"cr\\$et"\n');
    expect(await readdir(join(directory, 'run'))).toEqual([]);
  });

  it("puts only an urgent program into the agent's slice", async () => {
    await units.startService(wanted(), UNIT);
    expect(started.args.join()).not.toContain('--slice');
    await units.startService(wanted(), { ...UNIT, isUrgent: true });
    expect(started.args).toContain('--slice=directorate.slice');
  });

  it('does not wait for a mount that hangs at boot', async () => {
    answers['list-jobs'] = '12 remote-fs.target start waiting\n';
    await units.startService(wanted(), UNIT);
    expect(started.args).toContain('--property=After=network.target');
    expect(started.args).not.toContain('--property=After=remote-fs.target');
  });

  it('never returns the pid 0, which systemd reports for a program that has already ended', async () => {
    answers['show'] = 'ExecMainPID=0\n';
    await expect(units.startService(wanted(), UNIT)).rejects.toThrow('exited immediately');
  });

  it('starts the program directly if systemd refuses, but not if systemd may still start it', async () => {
    const [processes, start] = [new BackgroundProcesses(units), { ...wanted(), marker: directory, unit: UNIT }];
    answers['systemd-run'] = new DomainError('command-timeout', 'no end');
    await expect(processes.start(start)).rejects.toThrow('no end');
    answers['systemd-run'] = new DomainError('command-failed', 'refused');
    const child = await processes.start(start);
    expect(await processes.isAlive(child)).toBe(true);
    await processes.signal(child, 'SIGKILL');
  });

  it.each([
    [1, 3, 'exit status 3'],
    [2, 9, 'SIGKILL'],
    [0, 0, null],
  ])('translates the exit code %i with the status %i', async (code, status, words) => {
    answers['show'] = `ExecMainCode=${code}\nExecMainStatus=${status}\n`;
    expect(await units.collectExit('unit')).toBe(words);
  });
});
