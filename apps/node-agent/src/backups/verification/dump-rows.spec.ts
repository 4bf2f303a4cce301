import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readSavedRows } from './dump-rows.js';

function read(lines: readonly string[], chunkBytes: number) {
  const dump = Buffer.from([...lines, '(a line of a routine)', ''].join('\n'));
  const starts = Array.from({ length: Math.ceil(dump.length / chunkBytes) }, (_, index) => index * chunkBytes);
  return readSavedRows(Readable.from(starts.map((start) => dump.subarray(start, start + chunkBytes))));
}

it('finds the checksums of a dump, and counts the rows of an older one, whatever their length and chunks', async () => {
  const value = fc.tuple(fc.string({ unit: 'binary-ascii' }), fc.nat(200)).map(([text, count]) => text.repeat(count));
  const property = fc.property(
    fc.array(value, { minLength: 1 }),
    fc.integer({ min: 7, max: 3000 }),
    fc.constantFrom('\n', ' '),
    async (values, chunkBytes, separator) => {
      const rows = values.map((text) => `(${JSON.stringify(text)})`).join(',\n');
      const [heading, insert] = [
        '-- Table structure for table `é```',
        `INSERT INTO \`é\`\`\` VALUES${separator}${rows};`,
      ];
      const mark = (word: string) => `/*!40000 ALTER TABLE \`é\`\`\` ${word} KEYS */;`;
      const saved = { table: 'é`', hasHistory: false, rows: values.length, sum: 7 };
      expect(await read([heading, insert, `-- Checksum: ${JSON.stringify(saved)}`], chunkBytes)).toEqual([saved]);
      expect(await read([heading, mark('DISABLE'), insert, mark('ENABLE')], chunkBytes)).toEqual([
        { ...saved, sum: null },
      ]);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 30 });
});
