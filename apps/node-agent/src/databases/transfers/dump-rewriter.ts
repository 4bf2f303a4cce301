import { DomainError } from '#libs/errors';

const NAME = String.raw`(?:\`(?:[^\`]|\`\`)*\`|'[^']*'|"[^"]*"|[\w.%$-]+)`;
/** InnoDB lacks these row formats, or cannot store a row with many long texts in them. */
const OLD_ROW_FORMAT = String.raw`\bROW_FORMAT=(?:FIXED|PAGE|COMPACT|REDUNDANT)\b`;
/** The byte order mark of UTF-8, read as Latin-1. */
const BYTE_ORDER_MARK = /^\u00EF\u00BB\u00BF/;
/** What has to be rewritten, and what begins a string, a quoted name or a comment. `/*!` begins code. */
const TOKEN = new RegExp(
  String.raw`(\bDEFINER\s*=\s*${NAME}@${NAME})|(\butf8(?:mb[34])?_\w*(?:0900|uca1400)_\w+)|(${OLD_ROW_FORMAT})|['"\`#]|--(?=\s|$)|/\*(?!M?!)`,
  'gi',
);
const ENDINGS: Readonly<Record<string, RegExp>> = {
  "'": /\\[^]|(')/g,
  '"': /\\[^]|(")/g,
  '`': /(`)/g,
  '/*': /(\*\/)/g,
};
const USE = new RegExp(String.raw`^USE\s+(${NAME})\s*;?\s*$`, 'i');
const ALTER_DATABASE = new RegExp(String.raw`^ALTER DATABASE \`(?:[^\`]|\`\`)*\``, 'i');
/** Statements about the whole server, or about the database under its previous name. */
const SKIPPED =
  /^(?:\/\*!\d+\s*)?(?:(?:CREATE|DROP) (?:DATABASE|SCHEMA)\b|SET @@(?:SESSION\.SQL_LOG_BIN|GLOBAL\.GTID_PURGED)\b)[^;]*;\s*$/i;

/**
 * Adapts an SQL dump from another server, line by line, so that an account without global privileges can load it into
 * one database. Strings and comments are never changed, and every line keeps its number.
 */
export class DumpRewriter {
  /** What was changed, for the user. */
  readonly notes = new Set<string>();
  /** The token that began the string, name or comment in which the previous line ended. */
  private open: string | null = null;
  private usedDatabase: string | null = null;

  constructor(private readonly knownCollations: ReadonlySet<string>) {}

  rewrite(text: string): string {
    if (this.open !== null) return this.rewriteTokens(text);
    const line = text.replace(BYTE_ORDER_MARK, '');
    const [, used] = USE.exec(line) ?? [];
    if (used !== undefined && used !== (this.usedDatabase ??= used)) {
      const message = `The dump contains several databases: ${this.usedDatabase} and ${used}.`;
      throw new DomainError('invalid-input', message, { hint: 'Dump each database into a file of its own.' });
    }
    if (used === undefined && !SKIPPED.test(line))
      return this.rewriteTokens(line.replace(ALTER_DATABASE, 'ALTER DATABASE'));
    this.notes.add('Statements that create or select a database, or that set up replication, were skipped.');
    return '';
  }

  private rewriteTokens(line: string): string {
    let [result, copiedTo, position] = ['', 0, 0];
    for (;;) {
      if (this.open !== null) position = this.skipToEnding(line, this.open, position);
      TOKEN.lastIndex = position;
      const match = TOKEN.exec(line);
      if (match === null || match[0] === '#' || match[0] === '--') return result + line.slice(copiedTo);
      position = match.index + match[0].length;
      const replacement = this.replaceToken(match);
      if (replacement === null) this.open = match[0];
      else {
        result += line.slice(copiedTo, match.index) + replacement;
        copiedTo = position;
      }
    }
  }

  /** Returns the position after the end of what `opening` began, or the end of the line. */
  private skipToEnding(line: string, opening: string, from: number): number {
    const pattern = ENDINGS[opening] ?? /$/g;
    pattern.lastIndex = from;
    for (const match of line.matchAll(pattern)) {
      if (match[1] === undefined) continue;
      this.open = null;
      return match.index + match[0].length;
    }
    return line.length;
  }

  /** Returns null for a token that begins a string, a name or a comment. */
  private replaceToken([, definer, collation, rowFormat]: RegExpExecArray): string | null {
    if (definer !== undefined) return this.dropDefiner();
    if (collation !== undefined) return this.adapt(collation);
    if (rowFormat === undefined) return null;
    this.notes.add('Older row formats were replaced with DYNAMIC.');
    return 'ROW_FORMAT=DYNAMIC';
  }

  private dropDefiner(): string {
    this.notes.add('DEFINER clauses were removed. Views, triggers and routines run with access to this database only.');
    return '';
  }

  private adapt(collation: string): string {
    if (this.knownCollations.has(collation.toLowerCase())) return collation;
    const characterSet = /^utf8mb4/i.test(collation) ? 'utf8mb4' : 'utf8mb3';
    // A unique key may hold values that differ only by case or accent, so a sensitive collation must stay sensitive.
    const substitute = `${characterSet}_${/_ai_ci$/i.test(collation) ? 'unicode_520_ci' : 'bin'}`;
    this.notes.add(`The collation ${collation}, which this server does not know, was replaced with ${substitute}.`);
    return substitute;
  }
}

/** Rewrites a stream. Latin-1 maps each byte to one character, so data in any encoding passes unchanged. */
export async function* rewriteDump(chunks: AsyncIterable<Buffer>, rewriter: DumpRewriter): AsyncGenerator<Buffer> {
  let rest = '';
  for await (const chunk of chunks) {
    const [first = '', ...others] = chunk.toString('latin1').split('\n');
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? '';
    if (lines.length > 0) yield Buffer.from(lines.map((line) => `${rewriter.rewrite(line)}\n`).join(''), 'latin1');
  }
  yield Buffer.from(rewriter.rewrite(rest), 'latin1');
}
