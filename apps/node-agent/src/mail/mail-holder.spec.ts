import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { MailPlan } from '#libs/mail';
import { FakeClock } from '../testing/fake-clock.js';
import { MailHolder, type MailHolderParts } from './mail-holder.js';
import type { EffectSink } from '../machine-state/pending-effects.js';

const SERVICE = { address: '192.0.2.8', store: { name: 'main' }, hostName: 'mail.example' };
const PLAN = { service: SERVICE, domains: [] } as unknown as MailPlan;

/** A clock whose time of day can be set, as an admin or NTP does. */
class SteppedClock extends FakeClock {
  errorMs = 0;

  override now(): Date {
    return new Date(super.now().getTime() + this.errorMs);
  }
}

async function createHolder() {
  const run = await mkdtemp(`${tmpdir()}/directorate-mail-holder-`);
  onTestFinished(() => rm(run, { recursive: true }));
  const succeed = () => Promise.resolve(null);
  const reload = vi.fn(succeed);
  const isAnswering = vi.fn(() => Promise.resolve(true));
  const [attach, startWithoutQueue, stopServing] = [vi.fn(succeed), vi.fn(succeed), vi.fn(succeed)];
  const [measureQueue, measureAll, change] = [vi.fn(succeed), vi.fn(succeed), vi.fn(succeed)];
  const clock = new SteppedClock();
  const parts = {
    servers: {
      reload,
      isAnswering,
      serve: succeed,
      startWithoutQueue,
      stopServing,
      isRunning: () => Promise.resolve(true),
      waitForAnswer: succeed,
      endStuckDeliveries: succeed,
      findTrouble: () => null,
    },
    queue: { attach, change, measure: measureQueue, hasSpace: succeed, flushIfPostdated: succeed },
    usage: { measureAll },
    places: { run },
    clock,
  } as unknown as MailHolderParts;
  const holder = new MailHolder(parts);
  await holder.serve(PLAN);
  const countUpkeep = () => [change, measureQueue, measureAll].map(({ mock }) => mock.calls.length);
  return { holder, parts, clock, reload, isAnswering, attach, startWithoutQueue, stopServing, countUpkeep };
}

describe(MailHolder.name, () => {
  it('counts a new host name as in force only when the restarted programs answer', async () => {
    const { holder, isAnswering } = await createHolder();
    const effects = { expect: vi.fn<EffectSink['expect']>() };
    const isInForce = () => effects.expect.mock.calls[0]?.[1](new AbortController().signal);
    holder.expectRestartFor(PLAN.service, effects);
    expect(effects.expect).not.toHaveBeenCalled();
    const service = { ...PLAN.service, hostName: 'mx.example' };
    holder.expectRestartFor(service, effects);
    expect(await isInForce()).toBe(false);
    await holder.serve({ ...PLAN, service });
    isAnswering.mockResolvedValueOnce(false);
    expect([await isInForce(), await isInForce()]).toEqual([false, true]);
  });

  it('does not keep restarting Dovecot while the queue is broken, and then attaches the queue again', async () => {
    const { holder, attach, startWithoutQueue, stopServing } = await createHolder();
    const renamed = { ...PLAN, service: { ...PLAN.service, hostName: 'mx.example' } };
    attach.mockRejectedValue(new Error('no store'));
    for (let round = 0; round < 3; round += 1) await expect(holder.serve(renamed)).rejects.toThrow('no store');
    expect(startWithoutQueue).toHaveBeenCalledTimes(2);
    expect(stopServing.mock.invocationCallOrder.at(-1)).toBeGreaterThan(attach.mock.invocationCallOrder.at(-1) ?? NaN);
    attach.mockReset();
    await holder.serve(PLAN);
    expect(attach).toHaveBeenCalledOnce();
  });

  it('delivers the waiting mail after a start, and only then measures the queue and the mailboxes', async () => {
    const { holder, clock, countUpkeep } = await createHolder();
    await holder.deactivate();
    clock.pass(3_600_000);
    vi.clearAllMocks();
    await holder.activate(PLAN.service, { signal: new AbortController().signal });
    await holder.serve(PLAN);
    expect(countUpkeep()).toEqual([1, 0, 0]);
    clock.pass(5000);
    await holder.serve(PLAN);
    expect(countUpkeep()).toEqual([1, 1, 1]);
  });

  it('measures at once if only the agent has restarted', async () => {
    const { parts, countUpkeep } = await createHolder();
    vi.clearAllMocks();
    const restarted = new MailHolder(parts);
    await restarted.activate(PLAN.service, { signal: new AbortController().signal });
    await restarted.serve(PLAN);
    expect(countUpkeep()).toEqual([1, 1, 1]);
  });

  it('reloads Dovecot once after the clock was set back', async () => {
    const { holder, clock, reload } = await createHolder();
    clock.errorMs = -40_000;
    await holder.serve(PLAN);
    clock.pass(60_000);
    await holder.serve(PLAN);
    expect(reload.mock.calls).toEqual([['dovecot']]);
  });

  it.each([-2000, 3_600_000])('keeps the sessions open after a clock step of %d ms', async (stepMs) => {
    const { holder, clock, reload } = await createHolder();
    clock.errorMs = stepMs;
    await holder.serve(PLAN);
    expect(reload).not.toHaveBeenCalled();
  });

  it('ignores a step that happened while another node held the role', async () => {
    const { holder, clock, reload } = await createHolder();
    await holder.deactivate();
    clock.errorMs = -40_000;
    await holder.serve(PLAN);
    expect(reload).not.toHaveBeenCalled();
  });
});
