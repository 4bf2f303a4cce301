import { assert, bigInt, double, integer, property, string } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseExactJson } from './exact-json.js';

describe(parseExactJson.name, () => {
  it('keeps every digit of a large integer, and changes nothing else', async () => {
    const large = bigInt({ min: 2n ** 53n, max: 2n ** 80n });
    await assert(
      property(large, string(), integer(), double({ min: 0.001, max: 1, noNaN: true }), (id, text, count, price) => {
        const rest = { text: `${text}"${id}\\`, count, price };
        expect(parseExactJson(`[${JSON.stringify(rest)}, ${id}]`)).toEqual([rest, String(id)]);
      }),
      { seed: 7 },
    );
  });
});
