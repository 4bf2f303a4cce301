import { describe, expect, it } from 'vitest';
import type { Attempt } from '../clients/attempt.js';
import { measurePause } from './pause.js';

const EVENT_MS = 10_000;
/** A request every 100 ms for 20 s. Each takes 50 ms, unless `outcomeAt` changes it. */
const requests = (outcomeAt: (fromMs: number) => Partial<Attempt> | false): Attempt[] =>
  Array.from({ length: 200 }, (_, index) => {
    const fromMs = index * 100;
    return { kind: 'page', key: '', fromMs, toMs: fromMs + 50, failure: null, ...outcomeAt(fromMs) };
  });
const isWithin = (ms: number, fromMs: number, toMs: number) => ms >= fromMs && ms < toMs;

describe(measurePause.name, () => {
  it('finds no pause if no request is disturbed', () => {
    const pause = measurePause(
      requests(() => false),
      EVENT_MS,
    );
    expect(pause).toEqual({ newMs: 0, waitingMs: 0, failures: 0 });
  });

  it('lasts until the waiting requests are answered', () => {
    const attempts = requests((ms) => isWithin(ms, EVENT_MS, 15_000) && { toMs: 15_000 });
    expect(measurePause(attempts, EVENT_MS)).toEqual({ newMs: 5000, waitingMs: 5000, failures: 0 });
  });

  it('does not end while every second request fails', () => {
    const attempts = requests((ms) => isWithin(ms, EVENT_MS, 13_000) && ms % 200 === 0 && { failure: 'refused' });
    expect(measurePause(attempts, EVENT_MS)).toEqual({ newMs: 2950, waitingMs: 0, failures: 15 });
  });

  it('shows a request that waits longer than the new ones', () => {
    const attempts = requests((ms) => ms === 11_000 && { toMs: 18_000 });
    expect(measurePause(attempts, EVENT_MS)).toEqual({ newMs: 1150, waitingMs: 8000, failures: 0 });
  });

  it('has no result while the last request is disturbed', () => {
    const attempts = requests((ms) => ms >= EVENT_MS && { failure: 'refused' });
    expect(measurePause(attempts, EVENT_MS)).toBeNull();
  });

  it('refuses a client that never worked', () => {
    const attempts = requests(() => ({ failure: 'refused' }));
    expect(() => measurePause(attempts, EVENT_MS)).toThrow('No request succeeded before the event: refused');
  });
});
