import { setImmediate } from 'node:timers/promises';
import { DomainError } from '#libs/errors';

const NAME = String.raw`(?:\`(?:[^\`]|\`\`){0,255}\`|'[^']{0,255}'|"[^"]{0,255}"|[\w.%$-]{1,255})`;
/** InnoDB lacks these row formats, or cannot store a row with many long texts in them. */
const OLD_ROW_FORMAT = String.raw`\bROW_FORMAT=(?:FIXED|PAGE|COMPACT|REDUNDANT)\b`;
/** The byte order mark of UTF-8, read as Latin-1. */
const BYTE_ORDER_MARK = /^\u00EF\u00BB\u00BF/;
/** What has to be rewritten, what begins a string, a quoted name or a comment, and what encloses versioned code. */
const TOKEN = new RegExp(
  String.raw`(\bDEFINER\s*=\s*${NAME}@${NAME})|(\butf8(?:mb[34])?_\w{0,40}(?:0900|uca1400)_\w{1,40}\b)|(${OLD_ROW_FORMAT})|['"\`#]|--(?=\s|$)|/\*(?:M?!)?|\*(?=/)`,
  'gi',
);
const VERSIONED = /^\/\*M?!/i;
const ENDINGS: Readonly<Record<string, RegExp>> = {
  "'": /\\[^]|(')/g,
  '"': /\\[^]|(")/g,
  '`': /(`)/g,
  '/*': /(\*\/)/g,
};
const USE = new RegExp(String.raw`^USE\s+(${NAME})\s*(?:;\s*)?$`, 'i');
const ALTER_DATABASE = new RegExp(String.raw`^ALTER DATABASE \`(?:[^\`]|\`\`){0,255}\``, 'i');
/** Statements about the whole server, or about the database under its previous name. */
const SKIPPED =
  /^(?:\/\*!\d+\s*)?(?:(?:CREATE|DROP) (?:DATABASE|SCHEMA)\b|SET @@(?:SESSION\.SQL_LOG_BIN|GLOBAL\.GTID_PURGED)\b)[^;]*;\s*$/i;
/** The rows of a table whose default uses a sequence cannot be inserted under this lock, which a load does not need. */
const LOCK = new RegExp(String.raw`^LOCK TABLES ${NAME} WRITE;\s*$`);
const DELIMITER = /^DELIMITER\s+(\S+)/i;
const FIRST_LINE = /^-- (?:MariaDB|MySQL) dump \d/;
const LAST_LINE = '-- Dump completed';
/** mariadb-dump writes this line before and after each trigger, routine and event. */
const SQL_MODE = /^\/\*!\d+ SET sql_mode +=(.{0,1000})/;
const IDENTIFIER = String.raw`(?:\`(?:[^\`]|\`\`)+\`|"(?:[^"]|"")+"|[\w$\x80-\xff]+)`;
/** What follows a DEFINER clause, up to the name of the object. */
const DEFINED = new RegExp(
  String.raw`^(?:\s|\*/|/\*M?!\d*|SQL SECURITY (?:DEFINER|INVOKER)|AGGREGATE)*(VIEW|TRIGGER|FUNCTION|PROCEDURE|EVENT|PACKAGE BODY|PACKAGE)\s+(?:IF NOT EXISTS\s+)?(?:${IDENTIFIER}\.)?(${IDENTIFIER})`,
  'i',
);
const DEFINER_USER = new RegExp(String.raw`=\s*(${NAME})@`);
const DEFINED_MAX_LENGTH = 500;
const DEFINERS_MAX = 20_000;
/** A customer's dump must not keep the agent from its other work, or fill its memory. */
const TOKENS_PER_TURN = 20_000;
const NOTES_MAX = 20;
/** The server's `max_allowed_packet`. */
const STATEMENT_MAX_MEGABYTES = 256;

function unquote(name: string): string {
  const [mark = ''] = /^[`'"]/.exec(name) ?? [];
  return Buffer.from(mark === '' ? name : name.slice(1, -1).replaceAll(mark + mark, mark), 'latin1').toString();
}

/**
 * Adapts an SQL dump from another server, line by line, so that an account without global privileges can load it into
 * one database. Strings are never changed, and every line keeps its number.
 */
export class DumpRewriter {
  /** What was changed, for the user. */
  readonly notes = new Set<string>();
  /** The user of each removed DEFINER clause, by the type and name of its object, such as `VIEW items`. */
  readonly definers = new Map<string, string>();
  /** The token that began the string, name or comment in which the previous line ended. */
  private open: string | null = null;
  private usedDatabase: string | null = null;
  private tokenCount = 0;
  private definerCount = 0;
  /** The last DEFINER clause and the text after it, until the name of its object has been found. */
  private definition: { readonly user: string; readonly text: string } | null = null;
  private hasBackslashEscapes = true;
  /** A dump changes the delimiter for the bodies of triggers and routines, whose statements must all stay. */
  private delimiter = ';';
  private isUnfinished = false;
  /** Whether the text is inside `/*!`, which is a comment only for older servers. */
  private isVersioned = false;

  constructor(private readonly knownCollations: ReadonlySet<string>) {}

  async rewrite(text: string): Promise<string> {
    this.findDefinedObject(text);
    if (this.open !== null) return this.rewriteTokens(text);
    const line = text.replace(BYTE_ORDER_MARK, '');
    if (LOCK.test(line)) return '';
    this.isUnfinished = FIRST_LINE.test(line) || (this.isUnfinished && !line.startsWith(LAST_LINE));
    if (DELIMITER.test(line)) this.isVersioned = false;
    this.delimiter = DELIMITER.exec(line)?.[1] ?? this.delimiter;
    const [, sqlMode] = SQL_MODE.exec(line) ?? [];
    if (sqlMode !== undefined) this.hasBackslashEscapes = !sqlMode.includes('NO_BACKSLASH_ESCAPES');
    const [, used] = USE.exec(line) ?? [];
    if (used !== undefined && used !== (this.usedDatabase ??= used)) {
      const message = `The dump contains several databases: ${this.usedDatabase} and ${used}.`;
      throw new DomainError('invalid-input', message, { hint: 'Dump each database into a file of its own.' });
    }
    if (used === undefined && (this.delimiter !== ';' || !SKIPPED.test(line)))
      return this.rewriteTokens(line.replace(ALTER_DATABASE, 'ALTER DATABASE'));
    this.notes.add('Statements that create or select a database, or that set up replication, were skipped.');
    return '';
  }

  /** Call this after the last line. A dump that was cut between two statements would load without an error. */
  assertFinished(): void {
    if (!this.isUnfinished) return;
    const message = `The dump is incomplete, because it lacks its last line, "${LAST_LINE}". Copy it again, or add that line if you have shortened it.`;
    throw new DomainError('invalid-input', message);
  }

  private findDefinedObject(following: string): void {
    if (this.definition === null) return;
    const { user } = this.definition;
    const text = `${this.definition.text} ${following.slice(0, DEFINED_MAX_LENGTH)}`;
    const [, kind, name] = DEFINED.exec(text) ?? [];
    if (kind !== undefined && name !== undefined) this.definers.set(`${kind.toUpperCase()} ${unquote(name)}`, user);
    this.definition = name === undefined && text.length < DEFINED_MAX_LENGTH ? { user, text } : null;
  }

  private async rewriteTokens(line: string): Promise<string> {
    let [result, copiedTo, position] = ['', 0, 0];
    for (;;) {
      this.tokenCount += 1;
      if (this.tokenCount % TOKENS_PER_TURN === 0) await setImmediate();
      const pattern = ENDINGS[this.open ?? ''] ?? TOKEN;
      pattern.lastIndex = position;
      const match = pattern.exec(line);
      if (match === null || match[0] === '#' || match[0] === '--')
        return this.isDroppingComment() ? result : result + line.slice(copiedTo);
      position = match.index + match[0].length;
      if (this.open !== null) {
        // A match without the group is a backslash and the character after it.
        if (this.isDroppingComment()) copiedTo = position;
        if (match[1] !== undefined) this.open = null;
        else if (!this.hasBackslashEscapes) position -= 1;
        continue;
      }
      if (match[0] === '*' || VERSIONED.test(match[0])) {
        // Elsewhere the star is a multiplication, and the slash after it can begin a comment.
        if (match[0] === '*' && this.isVersioned) position += 1;
        this.isVersioned = match[0] !== '*';
        continue;
      }
      const replacement = this.replaceToken(match);
      if (replacement === null) this.open = match[0];
      if (this.isDroppingComment()) this.notes.add('Comments between /* and */ were removed from triggers and events.');
      if (replacement !== null || this.isDroppingComment()) {
        result += line.slice(copiedTo, match.index) + (replacement ?? ' ');
        copiedTo = position;
      }
    }
  }

  /** A dump wraps each trigger and event in a comment. The client loses the code after a second comment inside it. */
  private isDroppingComment(): boolean {
    return this.open === '/*' && this.isVersioned && this.delimiter !== ';';
  }

  /** Returns null for a token that begins a string, a name or a comment. */
  private replaceToken(match: RegExpExecArray): string | null {
    const [, definer, collation, rowFormat] = match;
    if (definer !== undefined) return this.dropDefiner(definer, match.input.slice(match.index + definer.length));
    if (collation !== undefined) return this.adapt(collation);
    if (rowFormat === undefined) return null;
    this.notes.add('Older row formats were replaced with DYNAMIC.');
    return 'ROW_FORMAT=DYNAMIC';
  }

  private dropDefiner(clause: string, following: string): string {
    this.definerCount += 1;
    if (this.definerCount > DEFINERS_MAX) return '';
    this.definition = { user: unquote(DEFINER_USER.exec(clause)?.[1] ?? ''), text: '' };
    this.findDefinedObject(following);
    return '';
  }

  private adapt(collation: string): string {
    if (this.knownCollations.has(collation.toLowerCase())) return collation;
    const characterSet = /^utf8mb4/i.test(collation) ? 'utf8mb4' : 'utf8mb3';
    // A unique key may hold values that differ only by case or accent, so a sensitive collation must stay sensitive.
    const substitute = `${characterSet}_${/_ai_ci$/i.test(collation) ? 'unicode_520_ci' : 'bin'}`;
    if (this.notes.size < NOTES_MAX)
      this.notes.add(`The collation ${collation}, which this server does not know, was replaced with ${substitute}.`);
    return substitute;
  }
}

/** Rewrites a stream. Latin-1 maps each byte to one character, so data in any encoding passes unchanged. */
export async function* rewriteDump(
  chunks: AsyncIterable<Buffer>,
  rewriter: DumpRewriter,
  lineMaxMegabytes = STATEMENT_MAX_MEGABYTES,
): AsyncGenerator<Buffer> {
  let rest = '';
  for await (const chunk of chunks) {
    const [first = '', ...others] = chunk.toString('latin1').split('\n');
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? '';
    if (rest.length > lineMaxMegabytes * 2 ** 20)
      throw new DomainError('invalid-input', `The dump has a line of more than ${lineMaxMegabytes} MiB.`);
    let rewritten = '';
    for (const line of lines) rewritten += `${await rewriter.rewrite(line)}\n`;
    if (rewritten !== '') yield Buffer.from(rewritten, 'latin1');
  }
  const last = await rewriter.rewrite(rest);
  rewriter.assertFinished();
  yield Buffer.from(last, 'latin1');
}
