import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BacklogClock, countTransactions } from './backlog-clock.js';

it('counts the transactions of all domains, whichever servers wrote them', async () => {
  const property = fc.property(fc.array(fc.record({ server: fc.nat(), count: fc.nat() })), (domains) => {
    const position = domains.map(({ server, count }, domain) => `${domain}-${server}-${count}`).join();
    expect(countTransactions(position)).toBe(domains.reduce((sum, { count }) => sum + count, 0));
  });
  await fc.assert(property, { seed: 1 });
});

it('gives the age of the oldest transaction that is still waiting', async () => {
  const property = fc.property(fc.array(fc.tuple(fc.nat(5), fc.nat(5), fc.nat(9000)), { size: 'medium' }), (steps) => {
    const clock = new BacklogClock();
    const arrivedMs: number[] = [];
    let [applied, nowMs] = [0, 0];
    for (const [arriving, applying, passedMs] of steps) {
      nowMs += passedMs;
      arrivedMs.push(...Array<number>(arriving).fill(nowMs));
      applied = Math.min(arrivedMs.length, applied + applying);
      expect(clock.measureLagMs(arrivedMs.length, applied, nowMs)).toBe(nowMs - (arrivedMs[applied] ?? nowMs));
    }
  });
  await fc.assert(property, { seed: 1 });
});

it('overstates the lag only a little once a backlog has outgrown its memory', () => {
  const clock = new BacklogClock();
  for (let second = 1; second <= 3600; second += 1) clock.measureLagMs(second, 0, second * 1000);
  for (const applied of [0, 1001, 3002, 3599]) {
    const excessSeconds = clock.measureLagMs(3600, applied, 3_600_000) / 1000 - (3599 - applied);
    expect(excessSeconds).toBeGreaterThanOrEqual(0);
    expect(excessSeconds).toBeLessThan(10);
  }
});
