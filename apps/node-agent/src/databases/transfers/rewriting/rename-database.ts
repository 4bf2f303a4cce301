import { quoteName } from '../../server/sql.js';
import { IDENTIFIER, type Match, type Statement, unquote } from './statement.js';

const PATH = new RegExp(
  String.raw`(?<![\w$@.\x80-\xff])(${IDENTIFIER})(?:\.(${IDENTIFIER})(?:\.(${IDENTIFIER}|\*))?)?`,
  'dg',
);
/** After these words comes the name of a table or a program, and not that of a column. */
const BEFORE_OBJECT =
  /\b(?:FROM|JOIN|STRAIGHT_JOIN|INTO|(?<!KEY )UPDATE|TABLES?|EXISTS|VIEW|TRIGGER|EVENT|REFERENCES|CALL|TRUNCATE|(?:INSERT|UPDATE|DELETE)\s+ON|NEXTVAL|LASTVAL|SETVAL|VALUE\s+FOR)[\s(]+$/i;
/** These functions have a value after FROM. */
const BEFORE_VALUE = /\b(?:EXTRACT|TRIM|SUBSTRING)\s*\([^()]*$/i;
const CONTEXT_LENGTH = 100;

export interface Renaming {
  readonly from: string;
  readonly to: string;
  /** Whether the dump has created a table of this name so far. */
  readonly hasTable: (name: string) => boolean;
}

/** Changes the database in qualified names such as `shop.orders`. Returns whether there were any. */
export function renameDatabase(statement: Statement, { from, to, hasTable }: Renaming): boolean {
  const paths = statement.find(PATH);
  // If a table or an alias is named like the database, `shop.orders` can also mean one of its columns.
  const isAmbiguous =
    /^(old|new)$/i.test(from) || paths.some(({ texts }) => unquote(texts.findLast(Boolean) ?? '') === from);
  const beginsWithDatabase = ({ start, end, texts: [, first = '', second, third] }: Match): boolean => {
    if (!second || unquote(first) !== from) return false;
    if (!isAmbiguous || third || statement.code[end] === '(') return true;
    const before = statement.code.slice(Math.max(0, start - CONTEXT_LENGTH), start);
    if (before.trimEnd().endsWith(',')) return hasTable(unquote(second));
    return BEFORE_OBJECT.test(before) && !BEFORE_VALUE.test(before);
  };
  const qualified = paths.filter(beginsWithDatabase);
  for (const { start, texts } of qualified)
    statement.replace({ start, end: start + (texts[1]?.length ?? 0) }, quoteName(to));
  return qualified.length > 0;
}
