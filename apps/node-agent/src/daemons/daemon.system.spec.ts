import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { describe, expect, it, onTestFinished } from 'vitest';
import { BackgroundProcesses } from '#libs/host';
import { freePort } from '#libs/testing';
import { systemClock } from '../shared/clock.js';
import { FakeClock } from '../testing/fake-clock.js';
import { survives } from '../testing/hangs.js';
import { createSkippingClock } from '../testing/skipping-clock.js';
import { createDaemonHome, Daemon, type DaemonDefinition } from './daemon.js';
import { askSocket, CHEAP_RESTART, type Probe } from './probe.js';

/** A server that runs `onStart` before it listens, and `onSignal` on SIGUSR2. */
const renderServer = (onStart: string, onSignal: string) => `const fs = require('node:fs');
const sleepForEver = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
const workUntil = (file) => { while (!fs.existsSync(file)); };
process.on('SIGUSR2', () => { ${onSignal} });
${onStart};
fs.rmSync('socket', { force: true });
const server = require('node:net').createServer((client) => client.on('error', () => {}).end('hello')).listen('socket');`;

async function createRig(
  { onStart = '', onSignal = '', clock = { ...systemClock } },
  { probe, ...more }: Partial<Omit<DaemonDefinition, 'probe'>> & { probe?: Partial<Probe> } = {},
) {
  const cwd = await mkdtemp(`${tmpdir()}/directorate-daemon-`);
  const changes: string[] = [];
  const failures: string[] = [];
  const startAgent = async () => {
    const home = createDaemonHome(cwd, {
      processes: new BackgroundProcesses(null),
      clock,
      random: () => 0,
      bootId: 'boot',
      onChange: (status, former) => {
        changes.push(`${status.name} ${former ?? '-'} → ${status.state}`);
        if (status.state === 'failed') failures.push(status.detail);
      },
    });
    const started = new Daemon(home, {
      name: 'web',
      command: () => ({ argv: [process.execPath, '-e', renderServer(onStart, onSignal)], cwd }),
      stopTimeoutSeconds: 1,
      probe: { ...CHEAP_RESTART, excusedBy: 'all', ask: askSocket({ path: `${cwd}/socket` }), ...probe },
      ...more,
    });
    await started.load();
    return started;
  };
  const daemon = await startAgent();
  onTestFinished(() => daemon.stop().then(() => rm(cwd, { recursive: true })));
  const pid = () => daemon.recordedProcess()?.pid ?? NaN;
  const serve = () => expect.poll(() => daemon.run().then(() => daemon.isAnswering())).toBe(true);
  const lasts = (seconds: number) => survives(pid(), seconds, clock, () => daemon.run());
  return { cwd, daemon, changes, failures, startAgent, pid, serve, lasts };
}

describe(Daemon.name, { timeout: 120_000 }, () => {
  it('replaces a program that stays frozen, but not one that was frozen briefly', async () => {
    const time = new FakeClock();
    const { daemon, changes, pid } = await createRig({
      clock: { ...systemClock, monotonicMs: () => time.monotonicMs() },
    });
    await daemon.run();
    const first = pid();
    for (const [signal, state] of [
      ['SIGSTOP', 'T'],
      ['SIGCONT', 'S'],
      ['SIGSTOP', 'T'],
    ]) {
      process.kill(first, signal);
      await expect.poll(() => readFile(`/proc/${first}/stat`, 'utf8')).toContain(`) ${state} `);
      await daemon.run();
      time.pass(4000);
      await daemon.run();
      expect(pid()).toBe(first);
    }
    time.pass(1000);
    await daemon.run();
    expect(changes).toContain('web running → failed');
    time.pass(1000);
    await expect.poll(() => daemon.run()).toEqual([]);
    expect(pid()).not.toBe(first);
  });

  it.each([
    ['is deadlocked', 'sleepForEver()'],
    ['is in an endless loop', 'for (;;);'],
    ['has lost its socket', 'fs.rmSync("socket")'],
  ])('replaces a program that %s', async (_, onSignal) => {
    const { failures, pid, serve, lasts } = await createRig({ onSignal });
    await serve();
    process.kill(pid(), 'SIGUSR2');
    expect(await lasts(600)).toBe(false);
    expect(failures).toEqual(['killed because it did not answer for 60 s']);
    await serve();
  });

  it('lets a long recovery and a long shutdown finish', async () => {
    const work = { onStart: 'workUntil("recovered")', onSignal: 'server.close(); workUntil("flushed")' };
    const { cwd, daemon, pid, serve, lasts } = await createRig(work);
    await daemon.run();
    expect(await lasts(150)).toBe(true);
    await writeFile(`${cwd}/recovered`, '');
    await serve();
    process.kill(pid(), 'SIGUSR2');
    expect(await lasts(150)).toBe(true);
    expect(daemon.health().isSilent).toBe(true);
  });

  it.each([
    ['does nothing', 'sleepForEver()', Infinity],
    ['is busy for longer than its limit', 'for (;;);', 30],
  ])('replaces a program that %s during its start', async (_, onStart, busySeconds) => {
    const { daemon, failures, lasts } = await createRig({ onStart }, { probe: { busySeconds } });
    await daemon.run();
    expect(await lasts(600)).toBe(false);
    expect(failures).toEqual(['killed because it did not answer for 60 s']);
  });

  it('sets no limit for a recovery before the program listens, but does for an endless loop afterwards', async () => {
    const onStart = 'workUntil("recovered"); setImmediate(() => { for (;;); })';
    const probe = { busySeconds: 30, recoversWhileClosed: true };
    const { cwd, daemon, failures, lasts } = await createRig({ onStart }, { probe });
    await daemon.run();
    expect(await lasts(200)).toBe(true);
    await writeFile(`${cwd}/recovered`, '');
    expect(await lasts(600)).toBe(false);
    expect(failures).toEqual(['killed because it did not answer for 60 s']);
  });

  it("does not let a client's busy session excuse the server", async () => {
    const onStart = 'require("node:child_process").spawn("yes", { stdio: "ignore" }); sleepForEver()';
    const { daemon, failures, lasts } = await createRig({ onStart }, { probe: { sessionPrograms: ['yes'] } });
    await daemon.run();
    expect(await lasts(400)).toBe(false);
    expect(failures).toEqual(['killed because it did not answer for 60 s']);
  });

  it.runIf(process.getuid?.() === 0)('replaces a program on a full disk, and records the successor later', async () => {
    const { cwd, daemon, startAgent, pid, serve, lasts } = await createRig({ onSignal: 'sleepForEver()' });
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'tmpfs', cwd]);
    onTestFinished(() => daemon.stop().then(() => void execFileSync('umount', ['--lazy', cwd])));
    await serve();
    await expect(writeFile(`${cwd}/filler`, Buffer.alloc(2 ** 17))).rejects.toThrow('ENOSPC');
    process.kill(pid(), 'SIGUSR2');
    expect(await lasts(600)).toBe(false);
    await serve();
    await rm(`${cwd}/filler`);
    await daemon.run();
    expect((await (await startAgent()).findProcess())?.pid).toBe(pid());
  });

  it.runIf(process.getuid?.() === 0)('leaves a program alone while it waits for a frozen file system', async () => {
    const { cwd, daemon, pid, serve, lasts } = await createRig({ onSignal: 'fs.writeFileSync("store/file", "data")' });
    const store = `${cwd}/store`;
    await mkdir(store);
    execFileSync('/usr/sbin/mkfs.ext4', ['-q', `${cwd}/disk`, '8M']);
    execFileSync('mount', ['-o', 'loop', `${cwd}/disk`, store]);
    onTestFinished(() => void execFileSync('umount', [store]));
    await serve();
    const first = pid();
    execFileSync('/usr/sbin/fsfreeze', ['--freeze', store]);
    process.kill(first, 'SIGUSR2');
    await lasts(200).finally(() => execFileSync('/usr/sbin/fsfreeze', ['--unfreeze', store]));
    expect(daemon.health().isSilent).toBe(true);
    await serve();
    expect([pid(), await readFile(`${store}/file`, 'utf8')]).toEqual([first, 'data']);
  });

  it('names the program that has its port, unless that is its own process with a lost record', async () => {
    const port = await freePort();
    const onStart = `require('node:net').createServer().listen(${port}, '127.0.0.1')`;
    const { cwd, daemon, startAgent, pid, serve } = await createRig({ onStart }, { ports: [port] });
    const other = createServer().listen(port, '127.0.0.1');
    await once(other, 'listening');
    const [failure] = await (await startAgent()).run();
    await once(other.close(), 'close');
    expect(failure?.message).toContain(`port ${port} is in use by`);
    expect(await daemon.isRunning()).toBe(false);
    await serve();
    await rm(`${cwd}/services.json`);
    const restarted = await startAgent();
    expect(await restarted.run()).toEqual([]);
    expect(restarted.recordedProcess()?.pid).toBe(pid());
  });

  it('prepares no start while it waits after a crash', async () => {
    let starts = 0;
    const command: DaemonDefinition['command'] = () => {
      starts += 1;
      return { argv: ['/usr/bin/false'] };
    };
    const { daemon } = await createRig({ clock: { ...systemClock, monotonicMs: () => 0 } }, { command });
    await expect.poll(async () => (await daemon.run())[0]?.message).toContain('restarted soon');
    expect(starts).toBe(1);
  });

  it('rotates the output of a running program', async () => {
    const clock = createSkippingClock();
    const { cwd, daemon, pid, serve } = await createRig({ onSignal: 'console.log("later")', clock });
    const log = `${cwd}/log/web.log`;
    await serve();
    await truncate(log, 33 * 2 ** 20);
    clock.skip(30_000);
    await daemon.run();
    process.kill(pid(), 'SIGUSR2');
    await expect.poll(() => readFile(log, 'utf8')).toBe('later\n');
    expect((await stat(`${log}.1`)).size).toBe(33 * 2 ** 20);
  });
});
