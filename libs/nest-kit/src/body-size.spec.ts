import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DEPTH_MAX, findJsonExcess, VALUES_MAX } from './body-size.js';

const childrenOf = (value: unknown): unknown[] | null =>
  typeof value === 'object' && value !== null ? Object.values(value) : null;
const depthOf = (value: unknown): number => {
  const children = childrenOf(value);
  return children === null ? 0 : 1 + Math.max(0, ...children.map(depthOf));
};
const countValues = (value: unknown): number =>
  (childrenOf(value) ?? []).reduce<number>((sum, child) => sum + countValues(child), 1);

const confusingText = fc.string({ unit: fc.constantFrom('"', '\\', '[', '{', '}', ']', ',', 'a') });
const json = fc.tuple(fc.jsonValue(), fc.dictionary(confusingText, confusingText));

describe(findJsonExcess.name, () => {
  it('measures the same depth as a JSON parser', async () => {
    const property = fc.property(json, fc.nat(2), (value, indent) => {
      const wrap = (depth: number): string =>
        `${'['.repeat(depth - depthOf(value))}${JSON.stringify(value, null, indent)}${']'.repeat(depth - depthOf(value))}`;
      expect(findJsonExcess(wrap(DEPTH_MAX))).toBeNull();
      expect(findJsonExcess(wrap(DEPTH_MAX + 1))?.message).toContain('64 levels');
    });
    await fc.assert(property, { seed: 1 });
  });

  it('counts the same number of values as a JSON parser', async () => {
    const property = fc.property(json, fc.nat(2), (value, indent) => {
      const pad = (count: number): string =>
        `[${JSON.stringify(value, null, indent)}${',0'.repeat(count - 1 - countValues(value))}]`;
      expect(findJsonExcess(pad(VALUES_MAX))).toBeNull();
      expect(findJsonExcess(pad(VALUES_MAX + 1))?.message).toContain('500000 values');
    });
    await fc.assert(property, { seed: 1, numRuns: 8 });
  });
});
