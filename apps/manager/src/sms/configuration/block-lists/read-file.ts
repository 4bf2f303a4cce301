import { normalizeCell, parseCsvRows, type CsvRow } from './csv-rows.js';
import { classifyHeading, findHeadingRow, type HeadingKind } from './headings.js';
import { countDigits, looksLikeNumber, mentionsNumber, splitCell } from './number-cells.js';
import { FAULTS_MAX, type ReadEntries, type ReadEntry, readEach } from './read-entries.js';

export interface ReadFile extends ReadEntries {
  /** Sentences for the user about the rows and columns that were skipped. */
  readonly notes: readonly string[];
}

interface Value {
  readonly line: number;
  readonly text: string;
  readonly column: Column;
  /** Absent if the value does not look like a number. */
  read?: ReadEntry | undefined;
}

interface Column {
  /** The name of the column in error messages and notes. */
  readonly label: string;
  readonly heading: HeadingKind;
  readonly values: Value[];
}

/**
 * If the file has a phone column, a number in another column is treated as an ID if it has fewer digits than this and
 * no leading + or 0.
 */
const LONG_DIGITS = 10;
const SKIPPED_COLUMNS_SHOWN = 5;

/**
 * Reads the numbers in a plain list or a CSV file. Anything that could be a phone number is imported, refused, or
 * mentioned in a note, because a silently dropped number would get messages that its owner has forbidden.
 */
export async function readFile(text: string, country: string | null, at: string): Promise<ReadFile> {
  const rows = parseCsvRows(normalizeCell(text));
  if (rows.length === 0) return { entries: [], faults: [], notes: [] };
  const heading = findHeadingRow(rows);
  const headingLine = heading?.line ?? 0;
  const { values, columns } = collectValues(rows, heading);
  const numbers = values.filter((value) => looksLikeNumber(value.text));
  const results = await readEach(
    numbers.map((value) => value.text),
    country,
  );
  for (const [index, value] of numbers.entries()) value.read = results[index];

  const isMarked = (value: Value): boolean => isWrittenAsPhone(value, country);
  const phones = choosePhoneColumns(columns, isMarked);
  const entries: string[] = [];
  const messages = columns
    .filter((column) => !phones.has(column) && isUnexplained(column, isMarked))
    .map(
      ({ label }) => `${label} may or may not contain phone numbers: give it the heading "Phone" or "ID", or delete it`,
    );
  const usedLines = new Set<number>();
  const skipped = new Map<Column, number>();
  for (const value of values) {
    const { line, column } = value;
    const isInPhoneColumn = phones.has(column) && line > headingLine;
    if (isInPhoneColumn ? isMeantAsNumber(value) : isMarked(value)) {
      const read = value.read ?? { fault: `"${value.text.slice(0, 40)}" is not a phone number.` };
      if ('entry' in read) entries.push(read.entry);
      else messages.push(`line ${line}: ${read.fault}`);
      usedLines.add(line);
    } else if (!skipped.has(column) && (isReadable(value) || mentionsNumber(value.text))) skipped.set(column, line);
  }
  if (entries.length === 0 && messages.length === 0) messages.push('has no phone numbers in it');
  const unused = rows.filter(({ line }) => line > headingLine && !usedLines.has(line));
  return {
    entries,
    faults: messages.slice(0, FAULTS_MAX).map((message) => ({ pointer: at, message })),
    notes: describeSkipped(unused, skipped),
  };
}

function collectValues(rows: readonly CsvRow[], heading: CsvRow | null): { values: Value[]; columns: Column[] } {
  const values: Value[] = [];
  const columns = new Map<number, Column>();
  const preamble: Column = { label: 'the rows above the heading', heading: 'unknown', values: [] };
  const columnAt = (index: number): Column => {
    const name = heading?.cells[index]?.slice(0, 40) ?? '';
    const label = name === '' ? `column ${index + 1}` : `column "${name}"`;
    const column = columns.get(index) ?? { label, heading: classifyHeading(name), values: [] };
    columns.set(index, column);
    return column;
  };
  for (const { line, cells } of rows) {
    const isPreamble = heading !== null && line <= heading.line;
    for (const [index, cell] of cells.entries()) {
      if (cell === '') continue;
      const column = isPreamble ? preamble : columnAt(index);
      for (const text of splitCell(cell)) {
        const value = { line, text, column };
        values.push(value);
        column.values.push(value);
      }
    }
  }
  return { values, columns: [...columns.values()] };
}

const isReadable = ({ read }: Value): boolean => read !== undefined && 'entry' in read;
const isLongNumber = (value: Value): boolean => isReadable(value) && countDigits(value.text) >= LONG_DIGITS;
const isMostly = ({ values }: Column, test: (value: Value) => boolean): boolean =>
  values.filter(test).length * 2 >= values.length;

/** Applies to values in a phone column, where text such as "unknown" or "Total: 3" is not meant as a number. */
const isMeantAsNumber = ({ text, read }: Value): boolean =>
  read !== undefined || mentionsNumber(text) || (/^\(?\d/.test(text) && countDigits(text) > 4);

/** Judges by the notation alone: a leading +, a final *, or the leading zeros of a phone number. */
function isWrittenAsPhone(value: Value, country: string | null): boolean {
  const { text, column, read } = value;
  if (read === undefined) return false;
  if (/^\(?\+|\*$/.test(text)) return isReadable(value) || (column.heading === 'unknown' && countDigits(text) > 8);
  if (column.heading === 'other' || !/^\(?0/.test(text)) return false;
  // If no country is set, a number in national format cannot be read. It still counts as a phone number, so that the
  // import refuses it instead of silently skipping it.
  return isReadable(value) || (country === null && /^0[1-9]\d{8,10}$/.test(text.replaceAll(/\D/g, '')));
}

/**
 * Chooses columns by their headings and by the notation of their numbers. If neither helps, chooses the only plausible
 * column.
 */
function choosePhoneColumns(columns: readonly Column[], isMarked: (value: Value) => boolean): Set<Column> {
  const filled = columns.filter(({ values }) => values.some(({ read }) => read !== undefined));
  const plain = filled.filter((column) => column.heading === 'phone' || isMostly(column, isMarked));
  if (plain.length > 0) return new Set(plain);
  const likely = filled.filter(({ heading }) => heading === 'maybe-phone');
  if (likely.length > 0) return new Set(likely);
  const unexplained = filled.filter(({ heading }) => heading === 'unknown');
  const candidates = unexplained.length > 0 ? unexplained : filled;
  const long = candidates.filter((column) => isMostly(column, isLongNumber));
  const isOneLine = columns.every(({ values }) => values.every(({ line }) => line === 1));
  if (isOneLine) return new Set(candidates);
  if (long.length > 0) return new Set(long.length === 1 ? long : []);
  const digitsIn = ({ values }: Column): number =>
    values.reduce((sum, { text, read }) => sum + (read === undefined ? 0 : countDigits(text)), 0);
  const byDigits = candidates.map((column) => ({ column, digits: digitsIn(column) }));
  const [most] = byDigits.sort((one, other) => other.digits - one.digits);
  return new Set(most === undefined ? [] : [most.column]);
}

/** Whether a column's numbers could be phone numbers, while neither its heading nor their notation says so. */
const isUnexplained = (column: Column, isMarked: (value: Value) => boolean): boolean =>
  column.heading !== 'other' && isMostly(column, (value) => isLongNumber(value) && !isMarked(value));

function describeSkipped(rows: readonly CsvRow[], firstLines: ReadonlyMap<Column, number>): string[] {
  const [first] = rows;
  const notes = [...firstLines]
    .slice(0, SKIPPED_COLUMNS_SHOWN)
    .map(([{ label }, line]) => `Skipped the numbers in ${label} (first in line ${line}).`);
  if (firstLines.size > SKIPPED_COLUMNS_SHOWN) {
    notes.push(`Skipped the numbers in ${firstLines.size - SKIPPED_COLUMNS_SHOWN} more columns.`);
  }
  if (first === undefined) return notes;
  const skipped =
    rows.length === 1
      ? `Skipped 1 row without a phone number (line ${first.line}).`
      : `Skipped ${rows.length} rows without a phone number (first in line ${first.line}).`;
  return [skipped, ...notes];
}
