import papaparse from 'papaparse';

export interface CsvRow {
  /** The line on which the row begins, counted from 1 as in an editor. */
  readonly line: number;
  /** The cells, with surrounding white space removed. */
  readonly cells: readonly string[];
}

/**
 * The possible delimiters, in order of preference. The comma comes last, because it is the most likely to be part of a
 * value.
 */
const DELIMITERS = ['\t', ';', '|', ','] as const;
const SAMPLE_LINES = 200;
/** Matches a first line such as `sep=;`, which declares the delimiter for Excel. */
const SEPARATOR_LINE = /^"?sep=([^\w\n"])"?[,;\t]*(?=\n|$)/i;

/** Removes byte order marks and the direction marks that address books put around numbers, and narrows wide digits. */
export const normalizeCell = (text: string): string => text.replaceAll(/\p{Cf}/gu, '').normalize('NFKC');

/** Returns the non-empty rows of a CSV file. Any mix of line endings is accepted. */
export function parseCsvRows(file: string): CsvRow[] {
  const text = file.replace(/^\ufeff/, '').replaceAll(/\r\n|[\r\v\f\u0085\u2028\u2029]/g, '\n');
  const declared = SEPARATOR_LINE.exec(text);
  const delimiter = declared?.[1] ?? guessDelimiter(text);
  const rows: CsvRow[] = [];
  let line = 1;
  for (const written of splitRecords(text.slice(declared?.[0].length ?? 0), delimiter)) {
    const cells = written.map((cell) => cell.trim());
    if (cells.some((cell) => cell !== '')) rows.push({ line, cells });
    line += written.join('').split('\n').length;
  }
  return rows;
}

/** A stray quote would swallow the rows after it, so a file that has one is read line by line. */
function splitRecords(text: string, delimiter: string): string[][] {
  const { data, errors } = papaparse.parse<string[]>(text, { delimiter, newline: '\n' });
  if (errors.length === 0) return data;
  return text.split('\n').map((line) => {
    const parsed = papaparse.parse<string[]>(line, { delimiter, newline: '\n' });
    return parsed.errors.length === 0 ? (parsed.data[0] ?? []) : line.replaceAll('"', '').split(delimiter);
  });
}

/**
 * Picks the delimiter that most lines contain outside quotes. The first line is not enough, because it may be a title.
 */
function guessDelimiter(text: string): string {
  const lines = text
    .trimStart()
    .split('\n', SAMPLE_LINES)
    .join('\n')
    .replaceAll(/"[^"]*"/g, '')
    .split('\n');
  const counts = DELIMITERS.map((delimiter) => lines.filter((line) => line.includes(delimiter)).length);
  const most = Math.max(...counts);
  return (most === 0 ? undefined : DELIMITERS[counts.indexOf(most)]) ?? ',';
}
