import { describe, expect, it } from 'vitest';
import { type BootSample, measureStallMs } from './boot-progress.js';

const before: BootSample = { atMs: 1000, consoleBytes: 10, readBytes: 500, waitedMs: new Map([['1', 200]]) };
const later = (changes: Partial<BootSample>): BootSample => ({ ...before, atMs: 101_000, ...changes });

describe(measureStallMs.name, () => {
  it('sees progress in console output and in loaded files', () => {
    expect(measureStallMs(before, later({ consoleBytes: 11 }))).toBeNull();
    expect(measureStallMs(before, later({ readBytes: 2_000_000 }))).toBeNull();
  });

  it('counts all the time of a guest that only wakes up', () => {
    expect(measureStallMs(before, later({ readBytes: 80_000 }))).toBe(100_000);
  });

  it('does not count the time in which the host was too busy to run the guest', () => {
    const waitedMs = new Map([
      ['1', 1200],
      ['2', 95_000],
    ]);
    expect(measureStallMs(before, later({ waitedMs }))).toBe(5000);
  });
});
