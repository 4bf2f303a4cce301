import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, open, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { PosixSpawn } from './posix-spawn.js';
import { SpawnRunner } from './spawn-runner.js';
import { BY_FORK, signalGroup } from './start-program.js';

const sh = (script: string) => ({ program: '/bin/sh', args: ['-c', script] });

async function isAlive(pid: number): Promise<boolean> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => null);
  return stat !== null && !/\) [ZX] /.test(stat);
}

async function makeFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'directorate-runner-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

const posixSpawn = PosixSpawn.load() ?? expect.fail('posix_spawn cannot be called');
const STARTERS = [
  ['posix_spawn', posixSpawn],
  ['fork', BY_FORK],
] as const;

describe.each(STARTERS)(`${SpawnRunner.name} by %s`, (_, starter) => {
  const runner = new SpawnRunner(starter);

  it('does not start a program with SIGPIPE ignored', async () => {
    await expect(runner.run(sh('kill -PIPE $$'))).rejects.toThrow('ended by SIGPIPE');
  });

  it('waits for a program that has closed its outputs', async () => {
    await expect(runner.run(sh('exec >&- 2>&-; sleep 0.1; exit 3'))).rejects.toThrow('exit 3');
  });

  it('writes more input than a pipe holds, and tolerates a program that does not read it', async () => {
    const stdin = 'x'.repeat(1_000_000);
    expect((await runner.run({ program: 'cat', args: [], stdin })).stdout).toHaveLength(stdin.length);
    expect(await runner.run({ program: 'true', args: [], stdin })).toMatchObject({ exitCode: 0 });
  });

  it('rejects an argument with a null byte instead of truncating it', async () => {
    await expect(runner.run({ program: 'echo', args: ['/srv\0/www'] })).rejects.toThrow('null bytes');
  });

  it('runs a script without a shebang line', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'directorate-runner-'));
    await writeFile(join(folder, 'check'), 'echo "$1"', { mode: 0o755 });
    expect((await runner.run({ program: join(folder, 'check'), args: ['a b'] })).stdout).toBe('a b\n');
    await rm(folder, { recursive: true });
  });

  it('passes standard input, and returns standard output and standard error', async () => {
    expect(await runner.run({ ...sh('cat; echo aside >&2'), stdin: 'in' })).toEqual({
      exitCode: 0,
      stdout: 'in',
      stderr: 'aside\n',
    });
  });

  it('passes bytes unchanged', async () => {
    const { stdout } = await runner.run({ ...sh('od -An -tx1'), stdin: Uint8Array.from([0, 255, 10, 128]) });
    expect(stdout.trim()).toBe('00 ff 0a 80');
  });

  it('passes arguments unchanged, without a shell', async () => {
    const hostile = ['$(id)', '; id', "'", '"', '\n', '*', ''];
    const { stdout } = await runner.run({ program: '/usr/bin/printf', args: ['[%s]', ...hostile] });
    expect(stdout).toBe(hostile.map((arg) => `[${arg}]`).join(''));
  });

  it('does not pass its own environment to a program', async () => {
    const { stdout } = await runner.run({ program: '/usr/bin/env', args: [] });
    expect(stdout.split('\n').filter((line) => line !== '')).toEqual([
      'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
      'LC_ALL=C',
    ]);
  });

  it('reports a failure with the program’s error output', async () => {
    await expect(runner.run(sh('echo "No such service" >&2; exit 255'))).rejects.toMatchObject({
      code: 'command-failed',
      message: expect.stringMatching(/exit 255: No such service$/) as string,
    });
  });

  it('keeps both ends of a long error output', async () => {
    const script = '(echo first cause; seq --format "warning %g" 1000; echo last cause) >&2; exit 1';
    await expect(runner.run(sh(script))).rejects.toMatchObject({
      output: expect.stringMatching(/^first cause\n.{1,400}\n…\n.{1,400}\nlast cause$/s) as string,
    });
  });

  it('accepts the exit codes that the caller expects', async () => {
    expect(await runner.run({ ...sh('exit 1'), expectedExitCodes: [0, 1] })).toMatchObject({ exitCode: 1 });
  });

  it('reports which program is missing', async () => {
    await expect(runner.run({ program: 'dtest-no-such-program', args: [] })).rejects.toMatchObject({
      code: 'command-failed',
      hint: 'Install the program dtest-no-such-program.',
    });
  });

  it('kills a program that takes too long, with its children', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'directorate-runner-'));
    const pidFile = join(folder, 'pid');
    const failure = runner.run({ ...sh(`sleep 60 & echo $! > ${pidFile}; wait`), timeoutMs: 500 });
    await expect(failure).rejects.toMatchObject({ code: 'command-timeout' });
    const child = Number(await readFile(pidFile, 'utf8'));
    await vi.waitFor(async () => expect(await isAlive(child)).toBe(false));
    await rm(folder, { recursive: true });
  });

  it('stops a program that exceeds the output limit', async () => {
    await expect(runner.run({ ...sh('yes'), maxOutputBytes: 1000 })).rejects.toMatchObject({
      code: 'command-failed',
      message: expect.stringContaining('more than 1000 bytes') as string,
    });
  });
});

describe.each(STARTERS)('a detached program, started by %s', (_, starter) => {
  async function detach(program: string, args: string[]) {
    const logFile = join(await makeFolder(), 'log');
    await using log = await open(logFile, 'a');
    const { pid, ended } = await starter.detach({ program, args, env: { WORD: 'a=b' }, cwd: '/usr', logFd: log.fd });
    return { pid, ended, readLog: () => readFile(logFile, 'utf8') };
  }

  it('gets its directory, variables, log and session, and no input', async () => {
    const script = 'pwd; echo $WORD >&2; cat; cut -d " " -f 6 /proc/$$/stat; exit 3';
    const { pid, ended, readLog } = await detach('/bin/sh', ['-c', script]);
    expect([await ended, await readLog()]).toEqual([{ code: 3, signal: null }, `/usr\na=b\n${pid}\n`]);
  });

  it('leaves no zombie, also if several end at once', async () => {
    const programs = await Promise.all([1, 2, 3].map(() => detach('/bin/sleep', ['600'])));
    for (const { pid } of programs) process.kill(pid, 'SIGKILL');
    for (const { pid, ended } of programs) {
      expect(await ended).toEqual({ code: null, signal: 'SIGKILL' });
      expect(existsSync(`/proc/${pid}`)).toBe(false);
    }
  });

  it('is reported if it is missing', async () => {
    await expect(detach('/no/such/program', [])).rejects.toThrow('spawn /no/such/program ENOENT');
  });
});

describe(PosixSpawn.name, () => {
  /** Returns a program that cannot be loaded before `release` is called, which resolves to false after a long wait. */
  async function makeBlockedProgram() {
    const path = join(await makeFolder(), 'slow');
    await writeFile(path, '#!/bin/sh\nsleep 600', { mode: 0o755 });
    // Opening a file waits while another process has a write lease on it (F_SETLEASE).
    const lease = `$SIG{IO} = 'IGNORE'; open F, $ARGV[0]; fcntl F, 1024, 1 or die; syswrite STDOUT, 1; alarm 4; <STDIN>`;
    const holder = spawn('perl', ['-e', lease, path]);
    const released = once(holder, 'exit');
    await once(holder.stdout, 'data');
    const release = async () => {
      holder.stdin.end();
      return (await released)[0] === 0;
    };
    return { path, release };
  }

  it('lets the event loop run while the kernel loads a program, and does not forget a signal', async () => {
    const { path, release } = await makeBlockedProgram();
    const program = posixSpawn.start(path, []);
    for (const stream of [program.stdout, program.stderr]) stream.resume();
    program.signal('SIGKILL');
    expect([await release(), await program.ended]).toEqual([true, { code: null, signal: 'SIGKILL' }]);
  });

  it('also lets it run while the kernel loads a detached program', async () => {
    const { path, release } = await makeBlockedProgram();
    const started = posixSpawn.detach({ program: path, args: [], env: {}, cwd: '/', logFd: 2 });
    const isInTime = await release();
    signalGroup(await started, 'SIGKILL');
    expect(isInTime).toBe(true);
  });

  it('starts many programs at once, with long arguments', async () => {
    const [runner, long] = [new SpawnRunner(posixSpawn), 'x'.repeat(100_000)];
    const runs = Array.from({ length: 300 }, (_, index) => ({ program: 'echo', args: index > 0 ? [] : [long, long] }));
    const results = await Promise.all(runs.map((command) => runner.run({ ...command, timeoutMs: 120_000 })));
    expect(results.map(({ stdout }) => stdout).join('')).toBe(`${long} ${long}${'\n'.repeat(300)}`);
  }, 120_000);
});
