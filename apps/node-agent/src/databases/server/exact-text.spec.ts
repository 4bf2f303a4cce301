import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeExactly, encodeExactly } from './exact-text.js';

it('keeps any bytes, also through JSON, and leaves text readable', async () => {
  const property = fc.property(
    fc.string({ unit: fc.constantFrom('a', 'ß', '表', '😀', '\u{10080}') }),
    fc.uint8Array(),
    (text, other) => {
      const bytes = Buffer.concat([Buffer.from(`${text} `), other]);
      const decoded = JSON.parse(JSON.stringify(decodeExactly(bytes))) as string;
      expect(decoded.startsWith(text)).toBe(true);
      expect(encodeExactly(decoded).toString('hex')).toBe(bytes.toString('hex'));
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 500 });
});
