import { describe, expect, it } from 'vitest';
import type { MachineReport } from '#libs/contracts';
import type { PreparationChange } from '../machine-documents/order/preparation-change.js';
import { hasDone, hasLost, isFinished, type MachineProgress } from './machine-progress.js';

const VIP = '10.0.0.100';
const quiet = { method: 'direct-routing', virtualIp: VIP } as const;

const said = (
  change: Partial<MachineProgress>,
  report: Partial<MachineReport> | null = {},
  onLoopback = false,
): MachineProgress => {
  const address = { device: 'lo', address: VIP, prefixLength: 32, mac: null, managed: true };
  const whole = { appliedRevision: 0, failures: [], addresses: onLoopback ? [address] : [], ...report };
  return {
    done: new Set<number>(),
    newest: 9,
    isFresh: true,
    report: report === null ? null : (whole as unknown as MachineReport),
    ...change,
  };
};
const failures = [{ subject: 'modprobe ipip', message: 'not found' }];
const change = (phase: PreparationChange['phase'], more: Partial<PreparationChange> = {}): PreparationChange => ({
  machineId: 'node',
  preparation: quiet,
  phase,
  revision: 5,
  directors: {},
  operationId: null,
  ...more,
});
const isDone = (one: PreparationChange, words: MachineProgress | null): boolean => isFinished(one, () => words);

describe(hasDone.name, () => {
  const network = { part: 'network' } as const;

  it('accepts an answer or a report as proof, even an old one', () => {
    expect(hasDone(said({ done: new Set([5]) }, null), 5, network)).toBe(true);
    expect(hasDone(said({ isFresh: false }, { appliedRevision: 5 }), 5, network)).toBe(true);
    expect(hasDone(said({}, { appliedRevision: 4, applied: { network: 5 }, failures }), 5, network)).toBe(true);
    expect(hasDone(said({}, { appliedRevision: 4 }), 5, network)).toBe(false);
  });

  it('does not treat the answer to a later document as proof for an earlier change', () => {
    expect(hasDone(said({ done: new Set([6]) }, null), 5, network)).toBe(false);
  });

  it('ignores a report whose revision is ahead of a restored database', () => {
    expect(hasDone(said({ newest: 9 }, { appliedRevision: 12 }), 9, network)).toBe(false);
    expect(hasDone(said({ newest: 9 }, { appliedRevision: 0, applied: { network: 12 } }), 9, network)).toBe(false);
  });
});

describe(isFinished.name, () => {
  it('releases a node once every director confirms that it sends no more traffic there', () => {
    const departing = change('departing', { directors: { one: 5, two: 7 } });
    const words = (two: number) => (id: string) => said({ done: new Set([id === 'one' ? 5 : two]) });
    expect(isFinished(departing, words(6))).toBe(false);
    expect(isFinished(departing, words(7))).toBe(true);
    expect(isDone(departing, null)).toBe(true);
  });

  it('restores a node that has its virtual IP again', () => {
    expect(isDone(change('failed'), said({}, { failures }))).toBe(false);
    expect(isDone(change('failed'), said({ isFresh: false }, {}, true))).toBe(false);
    expect(isDone(change('failed'), said({}, { failures }, true))).toBe(true);
  });
});

describe(hasLost.name, () => {
  it('matches a node that reports a failed step and lacks its virtual IP, but not a silent node', () => {
    expect(hasLost(said({}, { failures }), quiet)).toBe(true);
    expect(hasLost(said({}, { failures }, true), quiet)).toBe(false);
    expect(hasLost(said({}, {}), quiet)).toBe(false);
    expect(hasLost(said({ isFresh: false }, { failures }), quiet)).toBe(false);
  });
});
