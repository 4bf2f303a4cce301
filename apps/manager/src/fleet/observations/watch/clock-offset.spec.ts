import { describe, expect, it } from 'vitest';
import { ClockOffset } from './clock-offset.js';

function after(offsetsMs: readonly number[]): ClockOffset {
  const offset = new ClockOffset();
  for (const ms of offsetsMs) offset.addReport(new Date(1_000_000 + ms), new Date(1_000_000));
  return offset;
}
const tenTimes = (ms: number): number[] => Array.from({ length: 10 }, () => ms);

describe(ClockOffset.name, () => {
  it.each([-5000, 5000])('finds a clock that is %d ms ahead', (ms) => {
    expect(after(tenTimes(ms)).isDrifting(false)).toBe(true);
  });

  it('does not take delayed reports for a slow clock', () => {
    expect(after([...tenTimes(-8000), -30, -9000]).isDrifting(false)).toBe(false);
  });

  it('keeps its verdict near the limit, and until it has enough reports', () => {
    for (const offset of [after(tenTimes(1500)), after([60_000]), after([0])])
      expect([offset.isDrifting(true), offset.isDrifting(false)]).toEqual([true, false]);
  });

  it('notices that the clock was set', () => {
    expect(after([...tenTimes(60_000), ...tenTimes(-20)]).isDrifting(true)).toBe(false);
  });
});
