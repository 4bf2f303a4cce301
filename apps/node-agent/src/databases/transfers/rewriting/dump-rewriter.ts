import { setImmediate } from 'node:timers/promises';
import { DomainError } from '#libs/errors';
import type { RowEnds } from '../../server/row-ends.js';
import { quoteName } from '../../server/sql.js';
import { LAST_LINE, NOTE_PREFIX, OWN_FIRST_LINE } from '../dumping/dump-text.js';
import { renameDatabase } from './rename-database.js';
import { type Piece, StatementSplitter } from './statement-splitter.js';
import { decode, IDENTIFIER, keepLineBreaks, Statement, unquote } from './statement.js';
import { TableAdapter } from './table-adapter.js';

/** Where a dump is to be loaded. */
export interface DumpTarget {
  readonly database: string;
  readonly collations: ReadonlySet<string>;
  readonly enforcesInnodb: boolean;
  readonly rowEnds: RowEnds;
  readonly statementMaxBytes: number;
}

const ACCOUNT_PART = String.raw`(?:\`(?:[^\`]|\`\`){0,255}\`|'[^']{0,255}'|"[^"]{0,255}"|[\w.%$-]{1,255})`;
/** What follows a DEFINER clause, up to the name of the object. */
const DEFINED = String.raw`(?:\s|SQL SECURITY (?:DEFINER|INVOKER)|AGGREGATE)*(VIEW|TRIGGER|FUNCTION|PROCEDURE|EVENT|PACKAGE BODY|PACKAGE)\s+(?:IF NOT EXISTS\s+)?(?:${IDENTIFIER}\.)?(${IDENTIFIER})`;
/** A role has no host. */
const DEFINER = new RegExp(String.raw`\bDEFINER\s*=\s*(${ACCOUNT_PART})(?:@${ACCOUNT_PART})?(?=${DEFINED})`, 'dgi');
const COLLATION = /\butf8\w{1,90}|['"`](?<=\bCOLLATE[\s=]{1,3}.)_{1,90}['"`]/dgi;
const NEW_COLLATION = /^utf8(?:mb[34])?_\w*(?:0900|uca1400)_\w+$/i;
const USE = new RegExp(String.raw`^\s*USE\b\s*(${IDENTIFIER}[\w-]*)`, 'dgi');
const DATABASE = new RegExp(
  String.raw`^\s*(CREATE|ALTER|DROP)\s+(?:OR\s+REPLACE\s+)?(?:DATABASE|SCHEMA)\s+(?:IF\s+(?:NOT\s+)?EXISTS\s+)?(?!(?:DEFAULT|CHARACTER|CHARSET|COLLATE)\b)(${IDENTIFIER})`,
  'dgi',
);
const DATABASE_DEFAULT = /\b(CHARACTER SET|CHARSET|COLLATE|COMMENT)[\s=]+([\w'"`]+)/dgi;
const SERVER_WIDE =
  /^\s*(?:SET\s+(?:(?:@@SESSION\.|SESSION\s+|@@)?SQL_LOG_BIN|@@GLOBAL|GLOBAL)|CHANGE\s+(?:MASTER|REPLICATION)|(?:START|STOP)\s+(?:SLAVE|REPLICA)|FLUSH|GRANT|(?:CREATE|DROP)\s+USER)\b/i;
/** The rows of a table whose default uses a sequence cannot be inserted under this lock, which a load does not need. */
const LOCK = new RegExp(String.raw`^LOCK TABLES ${IDENTIFIER} WRITE;$`);
const SQL_MODE = /(?:\s|,|@@(?:SESSION\.)?)sql_mode\s*=\s*('_*'|"_*"|[@\w]+)/dgi;
/** As mariadb-dump writes it. A dump of our own has `= ON`, and its row ends need no change. */
const INSERT_HISTORY = /\bsystem_versioning_insert_history=(.)/dgi;
const COLUMN_AFTER_ROW_END = /\bAS ROW END\b[^,]*,\s*[`"]/i;
const FIRST_LINE = /^-- (?:MariaDB|MySQL) dump \d/;
/** The headers of mysqldump, of Sequel Ace, and of phpMyAdmin, which translates the word before the colon. */
const NAMING_COMMENT = /^(?:-- Host: .{0,300} Database: (\S+)|# Database: (\S+)|-- [^:`]{1,40}: +(`[^`]+`))\s*$/;
/** HeidiSQL names the database before each table. */
const TABLE_COMMENT = /^-- Dumping structure for table ([^\s.]+)\./;
const INSERT_OPTIONS = /^(?:INSERT|REPLACE)(?:\s+(?:IGNORE|DELAYED)\b){0,2}/i;
/** A customer's dump must not keep the agent from its other work, or fill its memory. */
const BYTES_PER_TURN = 2 ** 16;
const PIECES_PER_TURN = 500;
const DEFINERS_MAX = 20_000;
const NOTES_MAX = 30;
const NOTE_MAX_LENGTH = 400;

/**
 * Adapts an SQL dump from another server, so that an account without global privileges can load it into one database.
 * Data is not changed, and every line keeps its number. Text is in Latin-1, which maps each byte to one character,
 * so data in any encoding passes unchanged.
 */
export class DumpRewriter {
  /** What was changed, for the user. */
  readonly notes = new Set<string>();
  /** The user of each removed DEFINER clause, by the type and name of its object, such as `VIEW items`. */
  readonly definers = new Map<string, string>();
  private readonly splitter = new StatementSplitter();
  private readonly tables: TableAdapter;
  /** The name that the database had where it was dumped. */
  private formerName: string | null = null;
  private usedDatabase: string | null = null;
  private isOwnDump = false;
  private isInsertingHistory = false;
  /** In the table that was created last. Other columns can then hold the same time as an ordinary value. */
  private isRowEndLast = true;
  private isFromPhpMyAdmin = false;
  /** The line that a complete dump still has to have. */
  private awaitedLine: string | null = null;

  constructor(private readonly target: DumpTarget) {
    this.tables = new TableAdapter(target.enforcesInnodb, (note) => this.addNote(note));
  }

  get longestStatementBytes(): number {
    return this.splitter.longestBytes;
  }

  /** Accepts the next part of the dump, or null at its end. */
  async rewrite(part: string | null): Promise<string> {
    let [result, count] = ['', 0];
    for (const piece of this.splitter.split(part)) {
      result += this.rewritePiece(piece);
      count += 1;
      if (count % PIECES_PER_TURN === 0) await setImmediate();
    }
    if (this.longestStatementBytes > this.target.statementMaxBytes) {
      const megabytes = Math.floor(this.target.statementMaxBytes / 2 ** 20);
      throw new DomainError('invalid-input', `The dump has a statement of more than ${megabytes} MiB.`);
    }
    // A dump that was cut between two statements would load without an error.
    if (part === null && this.awaitedLine !== null) {
      const message = `The dump is incomplete, because it lacks its last line, "${this.awaitedLine}". Copy it again, or add that line if you have shortened it.`;
      throw new DomainError('invalid-input', message);
    }
    return result;
  }

  protected rewritePiece({ kind, text }: Piece): string {
    if (kind === 'verbatim') return this.adaptRowEnds(text);
    if (kind === 'insert') return this.rewriteInsert(text);
    // The client would take the carriage return of a Windows file for a part of the delimiter.
    if (kind === 'delimiter') return `DELIMITER ${this.splitter.delimiter}`;
    if (kind === 'comment') {
      this.readComment(text);
      return keepLineBreaks(text);
    }
    const statement = new Statement(text, this.splitter.hasBackslashEscapes);
    const substitute = this.findSubstitute(statement);
    if (substitute !== null) return substitute + keepLineBreaks(text);
    this.followSettings(statement);
    this.followTransaction(statement);
    if (/^\s*CREATE TABLE\b/i.test(statement.code)) this.isRowEndLast = !COLUMN_AFTER_ROW_END.test(statement.code);
    this.dropDefiners(statement);
    this.dropNestedComments(statement);
    this.tables.adapt(statement, this.isOwnDump);
    this.rename(statement);
    for (const match of statement.find(COLLATION)) statement.replace(match, this.adaptCollation(match.texts[0] ?? ''));
    // The splitter does not recognize every INSERT, such as one with a very long list of columns.
    return INSERT_OPTIONS.test(text) ? adaptInsertOptions(this.adaptRowEnds(statement.render())) : statement.render();
  }

  /** Called for each view, trigger, routine and event that has a DEFINER clause. */
  protected recordDefinition(kind: string, name: string, user: string): void {
    if (this.definers.size < DEFINERS_MAX) this.definers.set(`${kind} ${name}`, user);
  }

  private addNote(note: string): void {
    if (this.notes.size < NOTES_MAX) this.notes.add(note.slice(0, NOTE_MAX_LENGTH));
  }

  private rewriteInsert(text: string): string {
    if (!text.includes('.')) return adaptInsertOptions(text);
    const statement = new Statement(text, this.splitter.hasBackslashEscapes);
    this.rename(statement);
    return adaptInsertOptions(statement.render());
  }

  /** The splitter never cuts a string as short as these. */
  private adaptRowEnds(rows: string): string {
    if (!this.isInsertingHistory) return rows;
    const { own, foreign } = this.target.rowEnds;
    const adapted = rows.replaceAll(new RegExp(`'${foreign}'${this.isRowEndLast ? '(?!,)' : ''}`, 'g'), `'${own}'`);
    if (adapted !== rows)
      this.addNote(`In versioned tables, ${foreign} became ${own}, which marks a current row here.`);
    return adapted;
  }

  private readComment(text: string): void {
    assertLineFeeds(text);
    if (text.startsWith(OWN_FIRST_LINE)) this.isOwnDump = true;
    if (text.startsWith(OWN_FIRST_LINE) || FIRST_LINE.test(text)) this.awaitedLine = LAST_LINE;
    if (text.startsWith(LAST_LINE)) this.awaitedLine = null;
    if (text.startsWith('-- phpMyAdmin SQL Dump')) this.isFromPhpMyAdmin = true;
    if (this.isOwnDump && text.startsWith(NOTE_PREFIX)) this.addNote(decode(text.slice(NOTE_PREFIX.length)).trim());
    const name = (NAMING_COMMENT.exec(text) ?? TABLE_COMMENT.exec(text))?.findLast(Boolean);
    if (name !== undefined) this.formerName ??= unquote(name);
  }

  /** Returns what replaces a statement about the server or the whole database, and null for any other statement. */
  private findSubstitute(statement: Statement): string | null {
    if (LOCK.test(statement.code)) return '';
    // This commits only if tables are locked, and a dump that has turned autocommit off may rely on it.
    if (statement.code === 'UNLOCK TABLES;') return 'COMMIT; UNLOCK TABLES;';
    const [, used] = statement.find(USE)[0]?.texts ?? [];
    const [, verb = '', name] = statement.find(DATABASE)[0]?.texts ?? [];
    if (used === undefined && name === undefined && !SERVER_WIDE.test(statement.code)) return null;
    this.assertSingle(statement);
    if (verb.toUpperCase() !== 'ALTER')
      this.addNote('Statements that create or select a database, or that set up the server, were skipped.');
    if (used !== undefined) this.selectDatabase(unquote(this.dropDelimiter(used)));
    if (name === undefined) return '';
    this.formerName ??= unquote(this.dropDelimiter(name));
    // Tables that name no character set get that of their database.
    const defaults = statement
      .find(DATABASE_DEFAULT)
      .map(({ texts: [, option, value = ''] }) => `${option} ${this.adaptCollation(value)}`);
    return defaults.length === 0
      ? ''
      : `ALTER DATABASE ${quoteName(this.target.database)} ${defaults.join(' ')} ${this.splitter.delimiter}`;
  }

  /** A name without quotes can contain `$`, and so seems to include the delimiter `$$`. */
  private dropDelimiter(text: string): string {
    const { delimiter } = this.splitter;
    return text.endsWith(delimiter) ? text.slice(0, -delimiter.length) : text;
  }

  /** Under another delimiter, statements that end in semicolons arrive as one, and would all be skipped. */
  private assertSingle({ code }: Statement): void {
    const end = this.dropDelimiter(code).search(/;\s*\w/);
    if (end < 0) return;
    const start = code.slice(0, end).trim().slice(0, 60);
    const message = `The statement "${start}" cannot be imported. Remove it, or end it with ${this.splitter.delimiter}.`;
    throw new DomainError('invalid-input', message);
  }

  /** phpMyAdmin adds all keys at the end of its dump, just before it commits. */
  private followTransaction({ code }: Statement): void {
    if (!this.isFromPhpMyAdmin) return;
    if (code === 'START TRANSACTION;') this.awaitedLine = 'COMMIT;';
    if (/^COMMIT\b/i.test(code)) this.awaitedLine = null;
  }

  private selectDatabase(name: string): void {
    this.usedDatabase ??= name;
    this.formerName = name;
    if (name === this.usedDatabase) return;
    const message = `The dump contains several databases: ${this.usedDatabase} and ${name}.`;
    throw new DomainError('invalid-input', message, { hint: 'Dump each database into a file of its own.' });
  }

  private followSettings(statement: Statement): void {
    if (!/^\s*SET\b/i.test(statement.code)) return;
    for (const { texts } of statement.find(INSERT_HISTORY)) this.isInsertingHistory = texts[1] === '1';
    for (const { texts } of statement.find(SQL_MODE))
      this.splitter.setSyntax({ hasBackslashEscapes: !/NO_BACKSLASH_ESCAPES/i.test(texts[1] ?? '') });
  }

  private dropDefiners(statement: Statement): void {
    for (const match of statement.find(DEFINER)) {
      const [, user = '', kind = '', name = ''] = match.texts;
      statement.replace(match, '');
      this.recordDefinition(kind.toUpperCase(), unquote(name), unquote(user));
    }
  }

  /** mysqldump wraps each trigger and event in a comment. The client loses the code after a second comment inside it. */
  private dropNestedComments(statement: Statement): void {
    if (this.splitter.delimiter === ';') return;
    for (const comment of statement.nestedComments) {
      statement.replace(comment, ' ');
      this.addNote('Comments between /* and */ were removed from triggers and events.');
    }
  }

  private rename(statement: Statement): void {
    const [from, to] = [this.formerName, this.target.database];
    if (from === null || from === to || !statement.code.includes('.')) return;
    if (renameDatabase(statement, { from, to, hasTable: (name) => this.tables.hasTable(name) }))
      this.addNote(`References to the database ${from} were changed to ${to}, except inside strings.`);
  }

  private adaptCollation(text: string): string {
    const collation = unquote(text);
    if (!NEW_COLLATION.test(collation) || this.target.collations.has(collation.toLowerCase())) return text;
    const characterSet = /^utf8mb4/i.test(collation) ? 'utf8mb4' : 'utf8mb3';
    // A unique key may hold values that differ only by case or accent, so a sensitive collation must stay sensitive.
    const substitute = `${characterSet}_${/_ai_ci$/i.test(collation) ? 'unicode_520_ci' : 'bin'}`;
    this.addNote(`The collation ${collation}, which this server does not know, was replaced with ${substitute}.`);
    return substitute;
  }
}

/** Only a line feed ends a comment, so the rest of such a dump would be skipped without an error. */
function assertLineFeeds(comment: string): void {
  if (comment.includes('\n') || !/^(?:--|#)[^\r]*\r[^;]*;/.test(comment)) return;
  const message = 'The lines of the dump end in carriage returns. Save it with Unix or Windows line endings.';
  throw new DomainError('invalid-input', message);
}

function adaptInsertOptions(insert: string): string {
  return insert.replace(INSERT_OPTIONS, (options) => {
    // While MariaDB fills an empty table without these checks, one ignored duplicate silently discards all rows.
    const checks = /IGNORE/i.test(options) ? 'SET STATEMENT unique_checks = 1 FOR ' : '';
    // InnoDB refuses DELAYED.
    return checks + options.replace(/DELAYED/i, '');
  });
}

export async function* rewriteDump(chunks: AsyncIterable<Buffer>, rewriter: DumpRewriter): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    for (let start = 0; start < chunk.length; start += BYTES_PER_TURN) {
      const rewritten = await rewriter.rewrite(chunk.toString('latin1', start, start + BYTES_PER_TURN));
      if (rewritten !== '') yield Buffer.from(rewritten, 'latin1');
      await setImmediate();
    }
  }
  yield Buffer.from(await rewriter.rewrite(null), 'latin1');
}
