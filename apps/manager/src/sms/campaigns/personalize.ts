import { setImmediate } from 'node:timers/promises';
import type { SmsSettings } from '#libs/contracts';
import { previewText, readPhoneNumber } from '#libs/sms';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { type CsvRow, normalizeCell } from '../configuration/block-lists/csv-rows.js';
import { splitCell } from '../configuration/block-lists/number-cells.js';
import { findColumn, listColumns, type RecipientTable } from './recipient-table.js';

export interface PersonalMessage {
  readonly line: number;
  readonly to: string;
  readonly text: string;
  readonly parts: number;
}

export interface SkippedRow {
  readonly line: number;
  readonly reason: string;
}

type Settings = Pick<SmsSettings, 'country' | 'simplifiesPunctuation'>;
type Piece = string | { readonly name: string; readonly column: number; readonly fallback: string | undefined };

export const TEXT_MAX = 1600;
const ROWS_PER_TURN = 500;

/** Builds a message for each row. The text may contain `{column}`, `{column|if empty}`, and `{{` for a brace. */
export async function personalize(
  template: string,
  table: RecipientTable,
  settings: Settings,
): Promise<(PersonalMessage | SkippedRow)[]> {
  const pieces = parseTemplate(template, table.headings);
  const firstLines = new Map<string, number>();
  const results: (PersonalMessage | SkippedRow)[] = [];
  for (const row of table.rows) {
    let result = buildMessage(row, table.numberColumn, pieces, settings);
    if ('to' in result) {
      const key = `${result.to} ${result.text}`;
      const first = firstLines.get(key);
      if (first === undefined) firstLines.set(key, row.line);
      else result = { line: row.line, reason: `It is the same message as in line ${first}.` };
    }
    // Parsing numbers is slow, and the gateways need the manager's attention in between.
    if (results.push(result) % ROWS_PER_TURN === 0) await setImmediate();
  }
  return results;
}

function parseTemplate(template: string, headings: readonly string[]): Piece[] {
  return template.split(/(\{\{|\{[^{}]+\})/).map((piece, index) => {
    if (index % 2 === 0) return piece;
    if (piece === '{{') return '{';
    const [name = '', fallback] = piece.slice(1, -1).split(/\|(.*)/s);
    const column = findColumn(headings, name);
    if (column !== -1) return { name, column, fallback };
    throw invalidInput([
      {
        pointer: '/text',
        message: `has the placeholder {${name}}, which is not a column`,
        hint: listColumns(headings),
      },
    ]);
  });
}

function buildMessage(
  { line, cells }: CsvRow,
  numberColumn: number,
  pieces: readonly Piece[],
  settings: Settings,
): PersonalMessage | SkippedRow {
  const [written = '', other] = splitCell(normalizeCell(cells[numberColumn] ?? ''));
  if (other !== undefined) return { line, reason: 'The cell has several phone numbers.' };
  const read = readPhoneNumber(written, settings.country);
  if ('fault' in read) return { line, reason: read.fault };
  let text = '';
  for (const piece of pieces) {
    if (typeof piece === 'string') text += piece;
    else {
      const value = cells[piece.column] || piece.fallback;
      if (value === undefined) return { line, reason: `The cell for {${piece.name}} is empty.` };
      if (/[\0\ufffd]/.test(value))
        throw invalidInput([
          {
            pointer: '/csv',
            message: `has a damaged character in line ${line}: choose its encoding, or save it as "CSV UTF-8"`,
          },
        ]);
      text += value;
    }
    if (text.length > TEXT_MAX) return { line, reason: `The text would have more than ${TEXT_MAX} characters.` };
  }
  return text === ''
    ? { line, reason: 'The text would be empty.' }
    : { line, to: read.number, text, parts: previewText(text, settings).parts };
}
