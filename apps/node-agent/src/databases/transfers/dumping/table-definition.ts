import {
  type Column,
  evaluateDefault,
  hasChoices,
  isShownRounded,
  selectUnroundedDefault,
} from '../../server/columns.js';
import { decodeExactly } from '../../server/exact-text.js';
import { quoteName, type Sql } from '../../server/sql.js';
import { quoteText } from './dump-text.js';

export interface TableDefinition {
  readonly statement: string;
  /** The ENUM and SET columns in which a text can mean several choices, so that only numbers are exact. */
  readonly ambiguous: ReadonlySet<string>;
}

/** Asks a server for what it does not show in a definition. Each returns null if the server does not say. */
export interface DefinitionProbes {
  /** Returns the bytes of each choice, in hexadecimal. */
  readonly readChoices: (column: Column, count: number) => Promise<readonly string[] | null>;
  readonly evaluateDefault: (column: Column, expression: string) => Promise<string | null>;
}

const STRING = String.raw`'(?:[^'\\]|''|\\[^])*'`;
const CHOICES = new RegExp(String.raw`(?<=(?:enum|set)\()${STRING}(?:,${STRING})*(?=\))`, 'y');
const DEFAULT = new RegExp(String.raw`([^'\n]*? DEFAULT )(${STRING}|-?\d[\d.]*(?:e-?\d+)?)(?=[ ,\n])`, 'y');
/** The default of any other string type is stored as an expression, which the server shows as it is. */
const SHORT_STRING = /^(enum|set|(var)?char|(var)?binary)$/;

/** The server shows `?` for a character that utf8mb3 lacks, and another character set can have two codes for one. */
const isDoubtful = (literal: string, { characterSet }: Column): boolean =>
  literal.includes('?') || (/[^ -~]/.test(literal) && !/^(utf|ucs2|latin1)/.test(characterSet ?? ''));

const renderString = (hex: string, { characterSet }: Column): string =>
  characterSet?.startsWith('utf8') === true ? quoteText(decodeExactly(Buffer.from(hex, 'hex'))) : `x'${hex}'`;

function matchAt(pattern: RegExp, text: string, position: number): RegExpExecArray | null {
  pattern.lastIndex = position;
  return pattern.exec(text);
}

/** Returns the statement that creates a table of the session's database, with the true choices and defaults. */
export async function readTableDefinition(
  sql: Sql,
  name: string,
  columns: readonly Column[],
): Promise<TableDefinition> {
  const table = quoteName(name);
  const shown = (await sql(`SHOW CREATE TABLE ${table}`))[0]?.['Create Table'] ?? '';
  const [choices, ambiguous] = [new Map<Column, string[]>(), new Set<string>()];
  for (const column of columns.filter(hasChoices)) {
    const { hexes, isAmbiguous } = await readChoices(sql, table, column);
    choices.set(column, hexes);
    if (isAmbiguous) ambiguous.add(column.name);
  }
  const statement = await correctDefinition(shown, name, columns, {
    readChoices: (column) => Promise.resolve(choices.get(column) ?? null),
    evaluateDefault: (_column, expression) => evaluateDefault(sql, table, expression),
  });
  return { statement, ambiguous };
}

const countChoices = (list: string): number => list.match(new RegExp(STRING, 'g'))?.length ?? 0;

/** Puts the true choices and defaults into a text that begins with the CREATE TABLE that the server has shown. */
export async function correctDefinition(
  shown: string,
  name: string,
  columns: readonly Column[],
  probes: DefinitionProbes,
): Promise<string> {
  const table = quoteName(name);
  let [statement, copied, position] = ['', 0, shown.indexOf(table) + table.length];
  const pass = (text: string, replacement: string | null = null): void => {
    if (replacement !== null)
      [statement, copied] = [statement + shown.slice(copied, position) + replacement, position + text.length];
    position += text.length;
  };
  for (const column of columns) {
    const start = `\n  ${quoteName(column.name)} `;
    position = shown.indexOf(start, position);
    if (position === -1) throw new Error(`The definition of ${table} lacks the column ${column.name}.`);
    pass(start);
    if (hasChoices(column)) {
      pass(`${column.type}(`);
      const [list = ''] = matchAt(CHOICES, shown, position) ?? [];
      const hexes = isDoubtful(list, column) ? await probes.readChoices(column, countChoices(list)) : null;
      if (list === '' || (hexes !== null && hexes.length !== countChoices(list)))
        throw new Error(`The choices of ${column.name} in ${table} cannot be read.`);
      pass(list, hexes?.map((hex) => renderString(hex, column)).join());
    }
    const [, before = '', literal] = (column.formula === '' ? matchAt(DEFAULT, shown, position) : null) ?? [];
    if (literal === undefined) continue;
    pass(before);
    pass(literal, await findTrueDefault(literal, column, probes));
  }
  return statement + shown.slice(copied);
}

/** Returns null if the shown one stays. */
async function findTrueDefault(shown: string, column: Column, probes: DefinitionProbes): Promise<string | null> {
  if (isShownRounded(column) && column.hasNumberAsDefault)
    return column.type !== 'year' && /^'?[0.]+'?$/.test(shown)
      ? null
      : probes.evaluateDefault(column, selectUnroundedDefault(column));
  if (!SHORT_STRING.test(column.type) || !isDoubtful(shown, column)) return null;
  const hex = await probes.evaluateDefault(column, `hex(DEFAULT(${quoteName(column.name)}))`);
  return hex === null ? null : renderString(hex, column);
}

/** A variable of the column's type shows each choice, also those that no row has, and needs no privilege to write. */
async function readChoices(
  sql: Sql,
  table: string,
  column: Column,
): Promise<{ readonly hexes: string[]; readonly isAmbiguous: boolean }> {
  const count = countChoices(column.fullType);
  await sql(`BEGIN NOT ATOMIC
    DECLARE by_number, by_text TYPE OF ${table}.${quoteName(column.name)};
    SET @choices = '', @is_ambiguous = 0;
    FOR i IN 0..${count} DO
      SET by_number = ${column.type === 'set' ? 'if(i = 0, 0, 1 << (i - 1))' : 'i'};
      SET by_text = concat(by_number);
      SET @choices = concat(@choices, hex(by_number), ',');
      SET @is_ambiguous = @is_ambiguous OR by_text | 0 <> by_number | 0;
    END FOR;
  END`);
  const [row] = await sql('SELECT @choices AS choices, @is_ambiguous AS isAmbiguous');
  return { hexes: row?.['choices']?.split(',').slice(1, -1) ?? [], isAmbiguous: row?.['isAmbiguous'] !== '0' };
}
