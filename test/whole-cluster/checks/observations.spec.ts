import { describe, expect, it } from 'vitest';
import type { Attempt, ClientKind } from '../clients/attempt.js';
import { compareStored, extendToDelivery, findTwoWriters, measureGapMs } from './observations.js';
import { findWrongHealth } from './health-claims.js';

/** One attempt each second, from second 0 to second 59. */
const everySecond = (kind: ClientKind, fails: (second: number) => boolean = () => false): Attempt[] =>
  Array.from({ length: 60 }, (_, second) => ({
    kind,
    key: String(second),
    fromMs: second * 1000,
    toMs: second * 1000 + 100,
    failure: fails(second) ? 'status 503' : null,
  }));

describe('measureGapMs', () => {
  it('measures from the last success before an outage to the first after it', () => {
    const attempts = [...everySecond('page', (second) => second > 10 && second < 20), ...everySecond('row')];
    expect(measureGapMs(attempts, 'page', { fromMs: 0, toMs: 60_000 })).toBe(10_000);
    expect(measureGapMs(attempts, 'row', { fromMs: 0, toMs: 60_000 })).toBe(1000);
  });

  it('counts an outage that has not ended', () => {
    const attempts = everySecond('page', (second) => second > 30);
    expect(measureGapMs(attempts, 'page', { fromMs: 0, toMs: 50_100 })).toBe(20_000);
  });
});

describe('findTwoWriters', () => {
  const replies = (...list: [number, string][]) => list.map(([atMs, mac]) => ({ atMs, mac, address: '10.0.0.5' }));

  it('accepts a role that moves and later returns', () => {
    expect(findTwoWriters(replies([0, 'a'], [1000, 'b'], [2000, 'b'], [9000, 'a']))).toEqual([]);
  });

  it('reports two nodes that both reply', () => {
    const found = findTwoWriters(replies([0, 'a'], [1000, 'a'], [1001, 'b'], [2000, 'a'], [2001, 'b']));
    expect(found).toEqual([expect.stringContaining('both had 10.0.0.5')]);
  });
});

describe('findWrongHealth', () => {
  const outage = [...everySecond('page'), ...everySecond('row', (second) => second >= 20)];

  it('reports "up" in a lasting outage, but not while the cluster may still be noticing it', () => {
    expect(findWrongHealth([{ atMs: 30_000, state: 'up', reason: '', troubledParts: [] }], outage)).toEqual([]);
    expect(findWrongHealth([{ atMs: 45_000, state: 'up', reason: '', troubledParts: [] }], outage)).toEqual([
      expect.stringContaining('row was not served'),
    ]);
  });

  it('does not count the time before the first request as an outage', () => {
    const slowStart = everySecond('mail', (second) => second < 30);
    expect(findWrongHealth([{ atMs: 2000, state: 'up', reason: '', troubledParts: [] }], slowStart)).toEqual([]);
    expect(findWrongHealth([{ atMs: 20_000, state: 'up', reason: '', troubledParts: [] }], slowStart)).toHaveLength(1);
  });

  it('counts the outage of an infrequent client from the event, not from its last request before it', () => {
    const mails = everySecond('mail', (second) => second > 20).filter(({ fromMs }) => fromMs % 10_000 === 0);
    expect(findWrongHealth([{ atMs: 44_000, state: 'up', reason: '', troubledParts: [] }], mails, 28_000)).toEqual([]);
    expect(findWrongHealth([{ atMs: 48_000, state: 'up', reason: '', troubledParts: [] }], mails, 28_000)).toHaveLength(
      1,
    );
    expect(findWrongHealth([{ atMs: 44_000, state: 'up', reason: '', troubledParts: [] }], mails, 35_000)).toHaveLength(
      1,
    );
  });

  it('takes SMS that are accepted but not sent as an outage', () => {
    const accepted = everySecond('sms');
    const stuck = extendToDelivery(accepted, new Map(accepted.slice(20).map(({ key }) => [key, 70_000])));
    expect(findWrongHealth([{ atMs: 45_000, state: 'up', reason: '', troubledParts: [] }], stuck)).toHaveLength(1);
    expect(
      findWrongHealth([{ atMs: 45_000, state: 'down', reason: '', troubledParts: ['storage', 'sms'] }], stuck),
    ).toEqual([]);
  });

  it('reports a lasting partial outage, unless a part that the client needs shows it', () => {
    const half = everySecond('page', (second) => second >= 20 && second % 8 < 4);
    const judge = (atMs: number, ...troubledParts: string[]) =>
      findWrongHealth([{ atMs, state: 'degraded', reason: '', troubledParts }], half);
    expect(judge(48_000, 'mail')).toEqual([expect.stringContaining('47 % of the requests of page failed')]);
    expect(judge(48_000, 'sites')).toEqual([]);
    expect(judge(40_000, 'mail')).toEqual([]);
  });

  it('counts requests that wait long as failed', () => {
    const waiting = everySecond('page').map((one, index) => ({ ...one, toMs: one.toMs + (index % 2) * 30_000 }));
    expect(findWrongHealth([{ atMs: 45_000, state: 'up', reason: '', troubledParts: [] }], waiting)).toHaveLength(1);
  });

  it('accepts "up" if a new login succeeds, although older ones are stuck on the former server', () => {
    const login = (fromMs: number, ms: number, failure: string | null): Attempt => ({
      kind: 'inbox',
      key: '',
      fromMs,
      toMs: fromMs + ms,
      failure,
    });
    const stuck = [0, 10_000, 20_000].map((fromMs) => login(fromMs, 60_000, 'no answer'));
    const up = [{ atMs: 40_000, state: 'up', reason: '', troubledParts: [] }];
    expect(findWrongHealth(up, [...stuck, login(40_000, 4000, null)])).toEqual([]);
    expect(findWrongHealth(up, [...stuck, login(40_000, 4000, 'refused')])).toHaveLength(1);
  });

  it('accepts "up" from a manager that has just started, unless its first change counts as failed', () => {
    const refused = everySecond('change', () => true).slice(0, 45);
    const first = (ms: number): Attempt => ({
      kind: 'change',
      key: '',
      fromMs: 45_000,
      toMs: 45_000 + ms,
      failure: null,
    });
    const up = [{ atMs: 46_000, state: 'up', reason: '', troubledParts: [] }];
    expect(findWrongHealth(up, [...refused, first(7000)])).toEqual([]);
    expect(findWrongHealth(up, [...refused, first(12_000)])).toEqual([expect.stringContaining('was not served')]);
  });

  it('reports "down" only if every client was served', () => {
    const down = [{ atMs: 45_000, state: 'down', reason: 'No store.', troubledParts: ['storage', 'sms'] }];
    expect(findWrongHealth(down, outage)).toEqual([]);
    expect(findWrongHealth(down, everySecond('page'))).toEqual([expect.stringContaining('No store.')]);
  });
});

describe('compareStored', () => {
  it('finds lost and doubled keys, and accepts keys that were stored but not acknowledged', () => {
    expect(compareStored(['a', 'b', 'c'], ['a', 'c', 'c', 'd'])).toEqual({ lost: ['b'], doubled: ['c'] });
  });
});
