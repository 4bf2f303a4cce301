import { quotedWordsOf } from '#libs/keepalived';
import type { ImportRecord, Statement } from '../import-record.js';
import { DAMAGED, integerOf, isDamaged, millisecondsOf } from '../values.js';

const TRUE = new Set(['on', 'true', 'yes']);
const FALSE = new Set(['off', 'false', 'no']);

/**
 * Looks up the directives of one block by name. Reading a directive records it as imported, or as skipped if its value
 * is invalid.
 */
export class Scope {
  private readonly statements: readonly Statement[];

  constructor(
    readonly record: ImportRecord,
    block: readonly Statement[] | null,
  ) {
    this.statements = record.readable(block);
  }

  all(...names: readonly string[]): Statement[] {
    return this.statements.filter(({ words }) => names.includes(words[0] ?? ''));
  }

  /** Returns the value of the last occurrence of a directive, or undefined if it is missing or invalid. */
  value<T>(names: readonly string[], read: (words: readonly string[]) => T | null, expected: string): T | undefined {
    return this.read(names, ({ words }) => read(words.slice(1)), expected);
  }

  /** Like `value`, but also honours single quotes and escapes, as scripts and regular expressions need. */
  quotedValue<T>(names: readonly string[], read: (word: string) => T | null, expected: string): T | undefined {
    const readText = ({ text = '' }: Statement): T | null => {
      const word = quotedWordsOf(text)?.[1];
      return word === undefined ? null : read(word);
    };
    return this.read(names, readText, expected);
  }

  private read<T>(names: readonly string[], valueOf: (one: Statement) => T | null, expected: string): T | undefined {
    const found = this.all(...names);
    const last = found.at(-1);
    for (const statement of found) {
      if (statement !== last) this.record.skip(statement, 'A later line overrides this one', null);
    }
    if (last === undefined) return undefined;
    const value = valueOf(last);
    if (value === null) {
      const why = isDamaged(last.words) ? `The value ${DAMAGED}` : `The value is not ${expected}`;
      this.record.skip(last, why, 'Fix the value, or set it by hand after adoption.');
      return undefined;
    }
    this.record.markImported(last);
    return value;
  }

  integer(names: readonly string[], low: number, high: number): number | undefined {
    return this.value(names, ([word]) => integerOf(word, low, high), `a whole number from ${low} to ${high}`);
  }

  milliseconds(...names: readonly string[]): number | undefined {
    return this.value(names, ([word]) => millisecondsOf(word), 'a time in seconds');
  }

  text(...names: readonly string[]): string | undefined {
    return this.value(names, ([word]) => word ?? null, 'given');
  }

  /** `name` alone is true, `name off` is false. */
  flag(...names: readonly string[]): boolean | undefined {
    const read = ([word]: readonly string[]): boolean | null => {
      if (word === undefined || TRUE.has(word)) return true;
      return FALSE.has(word) ? false : null;
    };
    return this.value(names, read, 'on or off');
  }

  /** Skips all of these directives with the same reason. */
  skip(names: readonly string[], why: string, whatInstead: string | null): void {
    for (const statement of this.all(...names)) this.record.skip(statement, why, whatInstead);
  }
}
