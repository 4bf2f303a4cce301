import { array, assert, property, boolean, constantFrom, string } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { personalize } from './personalize.js';
import { readRecipientTable, ROWS_MAX } from './recipient-table.js';

async function read(csv: string, template = 'Hi {city}', column?: string): Promise<string[]> {
  const rows = await personalize(template, readRecipientTable(csv, column), { country: 'GB' });
  return rows.map((row) => ('to' in row ? `${row.to} ${row.text}` : `line ${row.line}: ${row.reason}`));
}
const faultOf = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => 'none',
    (error: unknown) => JSON.stringify(error),
  );

describe('the recipients of a campaign', () => {
  it.each([
    ['a clean file', 'Mobile,City\n+447700900001,Köln\n+447700900002,York'],
    [
      'title rows',
      'Customers;;\nExported 2026-12-01;;\n;;\nMobile;City;\n+447700900001;Köln;\n;;\n+447700900002;York;\n',
    ],
    ['a byte order mark and sep=', '\ufeffsep=|\r\nCITY|PHONE\r\nKöln|07700 900001\nYork|0044 7700 900002\r'],
    ['lost zeros and plus signs', 'Mobile\tCity\n7700900001\tKöln\n447700900002\tYork'],
    ['numbers marked as text', 'Mobile,City\n\'+447700900001,Köln\n"=""07700900002""",York'],
    [
      'other columns of numbers',
      'Order,Phone,Mobile,City\n4915112345678,020 7946 0001,07700900001,Köln\n4915112345679,,07700900002,York',
    ],
  ])('are the same with %s', async (_name, csv) => {
    expect(await read(csv)).toEqual(['447700900001 Hi Köln', '447700900002 Hi York']);
  });

  it('keep any text in a cell, with any delimiter and line end', async () => {
    const cells = array(string({ unit: constantFrom(...'a ä,;"\t|{}$&0\n'.split('')), maxLength: 12 }), {
      minLength: 1,
      maxLength: 9,
    });
    await assert(
      property(
        cells,
        constantFrom(',', ';', '\t'),
        constantFrom('\n', '\r\n', '\r'),
        boolean(),
        async (texts, delimiter, end, hasTitle) => {
          const rows = texts.map((text, index) => `+44770090000${index}${delimiter}"x${text.replaceAll('"', '""')}x"`);
          const csv = [...(hasTitle ? ['Customers'] : []), `Mobile${delimiter}City`, ...rows].join(end);
          expect(await read(csv)).toEqual(texts.map((text, index) => `44770090000${index} Hi x${text}x`));
        },
      ),
      { seed: 11 },
    );
  });

  it('keep leading zeros in other cells, and use fallbacks for empty ones', async () => {
    expect(await read('Mobile,Post code,Name\n07700900001,01067,', '{{{post_code}} {name|customer}')).toEqual([
      '447700900001 {01067} customer',
    ]);
  });

  it('are skipped with the line and the cause', async () => {
    expect(await read('Mobile,City\n4.47701E+11,A\n,B\n07700900001,\n07700900002,C\n+447700900002,C')).toEqual([
      expect.stringMatching(/^line 2: .*rounded/),
      'line 3: The phone number is empty.',
      'line 4: The cell for {city} is empty.',
      '447700900002 Hi C',
      'line 6: It is the same message as in line 5.',
    ]);
  });

  it('are counted even if the first rows have no number', async () => {
    expect(await read('Mobile,City\n,Bath\nnone,Hull\n07700900001,York')).toHaveLength(3);
  });

  it('need a choice between two equal columns', async () => {
    const csv = 'Phone 1,Phone 2\n07700900001,07700900002';
    expect(await faultOf(read(csv, 'Hi'))).toContain('/numberColumn');
    expect(await read(csv, 'Hi', 'phone 2')).toEqual(['447700900002 Hi']);
  });

  it.each([
    ['has no column with phone numbers', ''],
    ['The columns are: Mobile, Town', 'Mobile,Town\n07700900001,York'],
    ['damaged character in line 2', 'Mobile,City\n07700900001,K\ufffdln'],
    [`at most ${ROWS_MAX} rows`, '07700900001\n'.repeat(ROWS_MAX + 1)],
  ])('are refused with "%s"', async (fault, csv) => {
    expect(await faultOf(read(csv))).toContain(fault);
  });
});
