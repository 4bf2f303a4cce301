import { describe, expect, it } from 'vitest';
import { coveredBy } from './covered-by.js';

describe(coveredBy.name, () => {
  it.each([
    ['panel.example.org', true],
    ['PANEL.example.org', true],
    ['a.lb.example.org', true],
    ['a.b.lb.example.org', false],
    ['lb.example.org', false],
    ['10.77.0.1', false],
    ['[fd77::1]', false],
  ])('for %s returns %s', (host, expected) => {
    expect(coveredBy(['panel.example.org', '*.lb.example.org'], host)).toBe(expected);
  });
});
