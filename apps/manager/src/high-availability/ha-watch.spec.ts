import { describe, expect, it } from 'vitest';
import { DomainError } from '#libs/errors';
import { HaWatch } from './ha-watch.js';
import type { HaRun } from './rules/run.js';

class ManualWatch extends HaWatch {
  poll(): Promise<void> {
    return this.work();
  }
}

/** Starts a run with one step, whose action is always refused. The step waits while the manager pair is `ending`. */
function startRun(): (atSeconds: number, phase: 'running' | 'ending') => Promise<HaRun> {
  const facts = { now: new Date(0), nodes: [], managerPair: { phase: 'running' } };
  const steps = [{ title: 'Unpair', goal: { kind: 'no-manager-pair' }, startedAt: facts.now }];
  let stored = JSON.stringify({ id: 'run', revision: 0, state: 'running', timeoutSeconds: 1800, steps });
  const find = (): HaRun => JSON.parse(stored) as HaRun;
  const save = (_tx: unknown, run: HaRun): string => (stored = JSON.stringify({ ...run, revision: run.revision + 1 }));
  const parts = [
    { find, lock: find, save },
    { read: () => facts },
    { carryOut: () => Promise.reject(new DomainError('conflict', 'The node is busy.')) },
    {},
    { raise: () => undefined },
    { run: (work: () => unknown) => work() },
    { now: () => facts.now },
  ] as unknown as ConstructorParameters<typeof HaWatch>;
  const watch = new ManualWatch(...parts);
  return async (atSeconds, phase) => {
    Object.assign(facts, { now: new Date(atSeconds * 1000), managerPair: { phase } });
    await watch.poll();
    return find();
  };
}

describe('a step whose action is refused', () => {
  it('gets another three minutes after it has waited in between', async () => {
    const poll = startRun();
    await poll(0, 'running');
    await poll(10, 'ending');
    expect((await poll(300, 'running')).state).toBe('running');
    expect((await poll(470, 'running')).state).toBe('running');
    expect((await poll(490, 'running')).failure?.message).toBe('Unpair: The node is busy.');
  });

  it('is not stored again while it keeps waiting', async () => {
    const poll = startRun();
    await poll(0, 'running');
    const { revision } = await poll(10, 'ending');
    expect((await poll(20, 'ending')).revision).toBe(revision);
  });
});
