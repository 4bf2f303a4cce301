import { describe, expect, it } from 'vitest';
import { isOutside } from './networks.js';

describe(isOutside.name, () => {
  it.each([
    ['10.80.0.121', false],
    ['203.0.113.9', true],
    ['2001:db8::1', true],
    ['203.0', false],
    ['abc', false],
  ])('%s: %s', (address, is) => {
    expect(isOutside(address, [{ address: '10.80.0.2', prefixLength: 24 }])).toBe(is);
  });
});
