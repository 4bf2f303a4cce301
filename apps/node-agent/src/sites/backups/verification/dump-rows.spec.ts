import { Readable } from 'node:stream';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { findRowDifference, summarizeRows } from './dump-rows.js';

function summarize(values: readonly string[], chunkBytes: number, separator = '\n') {
  const rows = values.map((value) => `(${JSON.stringify(value)})`).join(',\n');
  const mark = (word: string) => `/*!40000 ALTER TABLE \`é\` ${word} KEYS */;`;
  const lines = ['-- Table structure for table `é`', mark('DISABLE'), `INSERT INTO \`é\` VALUES${separator}${rows};`];
  const dump = Buffer.from([...lines, mark('ENABLE'), '(a line of a routine)', ''].join('\n'));
  const starts = Array.from({ length: Math.ceil(dump.length / chunkBytes) }, (_, index) => index * chunkBytes);
  return summarizeRows(Readable.from(starts.map((start) => dump.subarray(start, start + chunkBytes))));
}

it('finds lost and changed rows, whatever their order, length and chunks', async () => {
  const value = fc.tuple(fc.string({ unit: 'binary-ascii' }), fc.nat(200)).map(([text, count]) => text.repeat(count));
  const property = fc.asyncProperty(
    fc.array(value, { minLength: 2 }),
    fc.integer({ min: 7, max: 3000 }),
    async (values, chunkBytes) => {
      const saved = await summarize(values, 65_536);
      const compare = async (restored: readonly string[]) =>
        findRowDifference(saved, await summarize(restored, chunkBytes, ' '));
      expect(await compare(values.toReversed())).toBeNull();
      expect(await compare(values.slice(1))).toContain(`rows instead of ${values.length}`);
      expect(await compare(values.with(0, `${values[0]}x`))).toBe('the table é has other values');
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 30 });
});
