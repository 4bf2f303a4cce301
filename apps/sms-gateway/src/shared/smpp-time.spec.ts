import { describe, expect, it } from 'vitest';
import { msUntil, receiptTime } from './smpp-time.js';

describe(msUntil.name, () => {
  const nowMs = Date.UTC(2026, 11, 21, 10);

  it.each([
    ['', null],
    ['000000013000000R', 5_400_000],
    ['261221110000000+', 3_600_000],
    ['261221130000008+', 3_600_000],
    ['261221080000012-', 3_600_000],
  ])('%s is in %s ms', (text, expected) => {
    expect(msUntil(text, nowMs)).toBe(expected);
  });

  it('refuses text that is not a time', () => {
    expect(() => msUntil('tomorrow', nowMs)).toThrow(RangeError);
  });

  it.each([',', '0', 'A'])('refuses a time that ends with %s', (last) => {
    expect(() => msUntil(`261221110000000${last}`, nowMs)).toThrow(RangeError);
  });
});

it('formats the timestamps of receipts', () => {
  expect(receiptTime(new Date('2026-12-21T09:05:07Z'))).toBe('2612210905');
});
