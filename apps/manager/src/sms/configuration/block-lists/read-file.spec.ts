import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type ReadFile, readFile } from './read-file.js';

const [A, B, C] = ['447700900301', '447700900302', '447700900303'] as const;
const read = (text: string, country: string | null = 'GB'): Promise<ReadFile> => readFile(text, country, '/file');

describe('a block list file', () => {
  it.each<[string, string, string[]]>([
    ['numbers in one line', `+${A},+${B},+${C}`, [A, B, C]],
    ['national numbers in one line', '07700900301; 07700 900302; 07700-900303', [A, B, C]],
    ['numbers without a plus in one line', `${A},${B}`, [A, B]],
    ['numbers with spaces between them', `+44 7700 900301 +${B}`, [A, B]],
    ['two phone columns', `Name,Mobile,Work\nAnn,+${A},07700 900302\nBob,,${C}`, [A, B, C]],
    ['mixed line ends', `Name,Phone\r\nAnn,+${A}\r\nBob,+${B}\nCy,+${C}\r`, [A, B, C]],
    ['an order number beside the phone', `Order,Phone\n4915112345678,+${A}`, [A]],
    ['an order number beside a national number', 'Order number;Telefon\n4915112345678;07700900301', [A]],
    ['a column known by its plus alone', `Order,Customer\n4915112345678,+${A}`, [A]],
    ['title and metadata rows', `Phone list 2026\nAccount,12345678\n\nOrder,Phone\n4915112345678,${A}`, [A]],
    ['a heading of two rows', `Customer;Contact\nName;Mobile\nAnn;07700900301`, [A]],
    ['the separator line of Excel', `sep=|\nName|Phone\nAnn, Bob|+${A}`, [A]],
    ['empty cells', `Name,Phone\nAnn,+${A}\nBob,\nCy,n/a\nDi,+${B}`, [A, B]],
    ['several numbers in a cell', `Name,Phone\nAnn,+${A} ::: +${B}\nBob,"07700900303, +${A}"`, [A, B, C, A]],
    ['a row shifted by a comma', `Name,Phone\nAnn,+${A}\nSmith, Bob,07700900302`, [A, B]],
    ['a quote that is never closed', `Name,Phone\n"Ann,+${A}\nBob,+${B}`, [A, B]],
    ['numbers before a heading', `+${A}\nName;Phone\nBob;07700900302`, [A, B]],
    ['what spreadsheets add', `Phone\n="+${A}"\n'+${B}\n4915112345678.0`, [A, B, '4915112345678']],
    ['invisible marks of address books', `\u202a+44 7700 900301\u202c`, [A]],
    ['prefixes beside dates', `+44 79*,26.12.2026\n+${A},2026-12-26 10:30`, ['4479*', A]],
  ])('is read with %s', async (_case, text, entries) => {
    expect(await read(text)).toMatchObject({ entries, faults: [] });
  });

  it.each<[string, string, RegExp]>([
    [
      'two columns that could be the phones',
      `4915112345678,${A}\n4915112345679,${B}`,
      /^column 1 may or may not contain phone numbers/,
    ],
    ['unexplained numbers beside the phones', `Phone,Partner\n+${A},${B}`, /column "Partner"/],
    ['a wrong number after a cell of two lines', `Note,Phone\n"a\nb",+${A}\nc,+44 77`, /^line 4: "\+44 77"/],
    ['a mistyped first number', `+44 77OO 900301\n+${B}`, /^line 1: /],
    ['a first number with a remark', `07700 900301 (Ann)\n+${B}`, /^line 1: /],
    ['a number that a spreadsheet has rounded', 'Name;Phone\nAnn;4,47701E+11', /^line 2: .*spreadsheet/],
    ['no numbers', 'Name,Town\nAnn,Leeds', /no phone numbers/],
  ])('is refused with %s', async (_case, text, message) => {
    expect((await read(text)).faults[0]?.message).toMatch(message);
  });

  it('is refused when a second column has national numbers and no country is set', async () => {
    expect((await read(`+${A},07700900302`, null)).faults[0]?.message).toContain('has no country code');
  });

  it('is read with a report of what was skipped', async () => {
    const text = `Order,Phone,Note\n4915112345678,+${A},or call +${C}\n4915112345679,,`;
    expect(await read(text)).toMatchObject({
      entries: [A],
      notes: [
        'Skipped 1 row without a phone number (line 3).',
        expect.stringMatching(/column "Order".*line 2/),
        expect.stringMatching(/column "Note".*line 2/),
      ],
    });
  });

  it('yields exactly its phone numbers, regardless of the layout', async () => {
    const forms = [
      (end: string) => `+447700900${end}`,
      (end: string) => `+44 (0)7700 900${end}`,
      (end: string) => `0044 7700 900${end}`,
      (end: string) => `07700-900${end}`,
      (end: string) => `447700900${end}`,
    ];
    const phone = fc.option(fc.record({ end: fc.integer({ min: 100, max: 999 }), write: fc.constantFrom(...forms) }));
    const row = fc.record({
      name: fc.constantFrom('Ann', 'Smith, Bob', 'a;b', 'The "Boss"', 'two\nlines', 'Mobile Joe', ''),
      order: fc.integer({ min: 1, max: 4_915_112_345_678 }),
      phones: fc.tuple(phone, phone),
      lineEnd: fc.constantFrom('\n', '\r\n', '\r', '\n\n'),
    });
    const layout = fc.record({
      rows: fc.array(row, { minLength: 1, maxLength: 6 }),
      delimiter: fc.constantFrom(',', ';', '\t', '|'),
      columns: fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 5 }),
      title: fc.constantFrom('', '\uFEFF', 'Blocked phones\n\n', 'Export of 26.12.2026, page 1\r\n'),
      quotesAll: fc.boolean(),
    });
    await fc.assert(
      fc.property(layout, async ({ rows, delimiter, columns, title, quotesAll }) => {
        const quote = (cell = ''): string =>
          quotesAll || cell.includes(delimiter) || /["\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
        const line = (cells: string[]): string => columns.map((column) => quote(cells[column])).join(delimiter);
        const body = rows.map(({ name, order, phones, lineEnd }) => {
          const written = phones.map((one) => one?.write(String(one.end)) ?? '');
          return line([name, String(order), '2026-12-26', ...written]) + lineEnd;
        });
        const wanted = rows.flatMap(({ phones }) => phones.flatMap((one) => (one ? [`447700900${one.end}`] : [])));
        fc.pre(wanted.length > 0);
        const heading = line(['Name', 'Order', 'Date', 'Mobile', 'Phone 2']);
        const { entries, faults } = await read(`${title}${heading}\n${body.join('')}`);
        expect(faults).toEqual([]);
        expect(entries.toSorted()).toEqual(wanted.toSorted());
      }),
      { seed: 20_261_226, numRuns: 150 },
    );
  });

  it.each([
    ['lines', '\n'],
    ['one line', ','],
  ])('may have 100,000 quoted numbers in %s', { timeout: 300_000 }, async (_case, separator) => {
    const numbers = Array.from({ length: 100_000 }, (_, index) => `4479${String(index).padStart(8, '0')}`);
    const { entries } = await read(numbers.map((number) => `"+${number}"`).join(separator));
    expect(entries.join() === numbers.join()).toBe(true);
  });
});
