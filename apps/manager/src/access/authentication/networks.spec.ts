import { describe, expect, it } from 'vitest';
import { isNetwork } from './networks.js';

describe(isNetwork.name, () => {
  it.each([
    ['10.0.0.0/8', true],
    ['192.0.2.7', true],
    ['fd00::/8', true],
    ['10.0.0.1/8', false],
    ['10.0.0.0/33', false],
    ['anywhere', false],
  ])('%s: %s', (text, expected) => {
    expect(isNetwork(text)).toBe(expected);
  });
});
