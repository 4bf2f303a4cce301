import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { type CsvRow, normalizeCell, parseCsvRows } from '../configuration/block-lists/csv-rows.js';
import { classifyHeading, findHeadingRow } from '../configuration/block-lists/headings.js';
import { looksLikeNumber, splitCell } from '../configuration/block-lists/number-cells.js';
import type { Contact } from '../groups/group.entity.js';

export interface RecipientTable {
  readonly headings: readonly string[];
  readonly rows: readonly CsvRow[];
  /** The index of the column with the phone numbers. */
  readonly numberColumn: number;
}

export const ROWS_MAX = 50_000;
const COLUMNS_MAX = 200;
const SAMPLE_ROWS = 200;
const MOBILE = /m[oó][bv]il|\bcel|handy|msisdn|\bgsm|portable|sms/i;

const simplify = (heading: string): string =>
  normalizeCell(heading)
    .toLowerCase()
    .replaceAll(/[\s_-]+/g, '');

/** Ignores letter case, spaces and underscores. Returns -1 if there is no such column. */
export const findColumn = (headings: readonly string[], name: string): number =>
  headings.findIndex((heading) => heading !== '' && simplify(heading) === simplify(name));

export const listColumns = (headings: readonly string[]): string =>
  headings.length === 0
    ? 'The file has no heading row.'
    : `The columns are: ${headings.filter(Boolean).join(', ').slice(0, 300)}`;

export const tabulateGroup = (members: readonly Contact[]): RecipientTable => ({
  headings: ['number', 'name'],
  rows: members.map(({ number, name }, index) => ({ line: index + 1, cells: [number, name] })),
  numberColumn: 0,
});

/** Reads a CSV file as spreadsheets save it. If several columns could have the recipients, the user must choose. */
export function readRecipientTable(csv: string, chosenColumn: string | undefined): RecipientTable {
  const tooLarge = invalidInput([
    { pointer: '/csv', message: `may have at most ${ROWS_MAX} rows of ${COLUMNS_MAX} columns` },
  ]);
  if (csv.split(/\r\n?|\n/, 4 * ROWS_MAX).length === 4 * ROWS_MAX) throw tooLarge;
  const all = parseCsvRows(csv);
  if (all.some(({ cells }) => cells.length > COLUMNS_MAX)) throw tooLarge;
  const top = all.slice(0, SAMPLE_ROWS).map(({ line, cells }) => ({ line, cells: cells.map(normalizeCell) }));
  const { line: headingLine, cells: headings } = findHeadingRow(top) ?? { line: 0, cells: [] };
  const rows = all.filter(({ line }) => line > headingLine);
  if (rows.length > ROWS_MAX) throw tooLarge;
  const [numberColumn = -1, other] =
    chosenColumn === undefined
      ? guessNumberColumns(
          headings,
          top.filter(({ line }) => line > headingLine),
        )
      : [findColumn(headings, chosenColumn)];
  if (numberColumn !== -1 && other === undefined) return { headings, rows, numberColumn };
  if (chosenColumn === undefined && other === undefined)
    throw invalidInput([{ pointer: '/csv', message: 'has no column with phone numbers' }]);
  throw invalidInput([
    { pointer: '/numberColumn', message: 'must name the column with the recipients', hint: listColumns(headings) },
  ]);
}

function guessNumberColumns(headings: readonly string[], rows: readonly CsvRow[]): number[] {
  const indexes = new Set(
    rows.flatMap(({ cells }) => cells.flatMap((cell, index) => (splitCell(cell).some(looksLikeNumber) ? index : []))),
  );
  const ofKind = (kind: string): number[] =>
    [...indexes].filter((index) => classifyHeading(headings[index] ?? '') === kind);
  const mobiles = ofKind('phone').filter((index) => MOBILE.test(headings[index] ?? ''));
  return [mobiles, ofKind('phone'), ofKind('maybe-phone'), ofKind('unknown')].find(({ length }) => length > 0) ?? [];
}
