import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readBatchRows } from './batch-rows.js';

const ESCAPED: Readonly<Record<string, string>> = { '\0': '\\0', '\t': '\\t', '\n': '\\n', '\\': '\\\\' };
const escape = (value: string): string => value.replaceAll(/[^]/g, (character) => ESCAPED[character] ?? character);

it('reads any bytes back, wherever the chunks end', async () => {
  const value = fc.string({ unit: fc.constantFrom('\0', '\t', '\n', '\r', '\\', '0', 't', 'n', '\xFF') });
  const table = fc.array(fc.array(value, { minLength: 1 }));
  const property = fc.property(table, fc.integer({ min: 1, max: 50 }), async (rows, size) => {
    const text = Buffer.from(rows.map((row) => `${row.map(escape).join('\t')}\n`).join(''), 'latin1');
    const chunks = Array.from({ length: Math.ceil(text.length / size) }, (_, at) =>
      text.subarray(at * size, (at + 1) * size),
    );
    const read: string[][] = [];
    for await (const batch of readBatchRows(Readable.from(chunks)))
      read.push(...batch.map((row) => row.map((bytes) => bytes.toString('latin1'))));
    expect(read).toEqual(rows);
  });
  await fc.assert(property, { seed: 1 });
});
