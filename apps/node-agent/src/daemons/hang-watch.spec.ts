import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { setImmediate as settle } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { BackgroundProcesses } from '#libs/host';
import { FakeClock } from '../testing/fake-clock.js';
import { HangWatch } from './hang-watch.js';
import { CHEAP_RESTART, type Probe } from './probe.js';

async function startProgram() {
  const processes = new BackgroundProcesses(null);
  const cwd = await mkdtemp(`${tmpdir()}/directorate-hang-watch-`);
  const start = { program: '/bin/sleep', args: ['300'], env: {}, cwd, logFile: `${cwd}/log`, marker: cwd, unit: null };
  const process = await processes.start(start);
  onTestFinished(() => processes.signal(process, 'SIGKILL').then(() => rm(cwd, { recursive: true })));
  return process;
}

async function createWatch() {
  const clock = new FakeClock();
  const ask = vi.fn<Probe['ask']>().mockResolvedValue('silent');
  const watch = new HangWatch({ ...CHEAP_RESTART, excusedBy: 'none', ask }, clock);
  const process = await startProgram();
  /** Checks once a second. Returns after how many seconds the process was killed, or null. */
  const watchFor = async (seconds: number, watched = process) => {
    for (let passed = 0; passed < seconds; passed++) {
      if ((await watch.killIfHung(watched)) !== null) return passed;
      await settle();
      clock.pass(1000);
      await settle();
    }
    return null;
  };
  return { clock, ask, watch, process, watchFor };
}

describe(HangWatch.name, () => {
  it('reports a program within 15 seconds of its last answer, but not after one missed check', async () => {
    const { clock, ask, watch, process, watchFor } = await createWatch();
    ask.mockImplementation(() => clock.sleep(5000).then(() => 'silent'));
    watch.recordAnswer(process);
    while (!watch.isSilent() && clock.monotonicMs() < 60_000) await watchFor(1);
    expect(clock.monotonicMs()).toBeGreaterThan(10_000);
    expect(clock.monotonicMs()).toBeLessThanOrEqual(15_000);
  });

  it('waits twice as long after each kill that brought no answer', async () => {
    const { watch, watchFor } = await createWatch();
    expect(await watchFor(1000)).toBe(61);
    expect(await watchFor(1000, await startProgram())).toBe(121);
    expect(await watchFor(1000, await startProgram())).toBe(241);
    const working = await startProgram();
    watch.recordAnswer(working);
    expect(await watchFor(1000, working)).toBe(66);
  });

  it('keeps an overloaded program that needs 20 seconds for each answer', async () => {
    const { clock, ask, watchFor } = await createWatch();
    ask.mockImplementation((timeout) =>
      clock.sleep(20_000, timeout).then(() => (timeout.aborted ? 'silent' : 'answered')),
    );
    expect(await watchFor(600)).toBeNull();
  });

  it('does not count a pause of the whole machine', async () => {
    const { clock, watchFor } = await createWatch();
    await watchFor(5);
    clock.pass(3_600_000);
    expect(await watchFor(20)).toBeNull();
  });

  it('does not blame the program for a probe that cannot run, and then gives it the whole limit', async () => {
    const { ask, watch, watchFor } = await createWatch();
    await watchFor(50);
    ask.mockRejectedValue(new Error('EMFILE'));
    expect(await watchFor(600)).toBeNull();
    expect(watch.isSilent()).toBe(true);
    ask.mockResolvedValue('silent');
    expect(await watchFor(600)).toBeGreaterThan(55);
  });
});
