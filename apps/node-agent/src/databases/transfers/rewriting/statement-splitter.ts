import { IDENTIFIER } from './statement.js';

/**
 * - `comment`: a comment between statements, or a message of the program that wrote the dump.
 * - `delimiter`: a line that changes the delimiter.
 * - `statement`: a statement with its delimiter, or the beginning of a very long one.
 * - `insert`: the beginning of an INSERT with values, up to the name of the table.
 * - `verbatim`: white space, or the rest of a statement.
 */
export interface Piece {
  readonly kind: 'comment' | 'delimiter' | 'statement' | 'insert' | 'verbatim';
  readonly text: string;
}

/** What begins at a position is decided only when this much of the following text has arrived. */
const LOOKAHEAD = 8192;
/** A statement is adapted in one go, during which the agent does nothing else. */
const HELD_MAX_LENGTH = 2 ** 18;
const INSERT = new RegExp(
  String.raw`(?:INSERT|REPLACE)(?:\s+(?:IGNORE|DELAYED|INTO))+\s+${IDENTIFIER}(?:\.${IDENTIFIER})?(?=\s*(?:\([^)]{0,7000}\)\s*)?\bVALUES?\b)`,
  'iy',
);
const USE = String.raw`USE[ \t]+${IDENTIFIER}(?:-[\w-]{1,64})?`;
/** These end without a delimiter. */
const SHORT_PIECES: readonly (readonly [Piece['kind'], RegExp])[] = [
  ['verbatim', /[ \t\r\n]+/y],
  ['delimiter', /DELIMITER[ \t]+['"`]?([^\s'"`]{1,15})[^\n]{0,1000}/iy],
  ['statement', new RegExp(String.raw`${USE}(?=[ \t\r]*(?:(?:-- |#)[^\n]{0,1000})?\n(?!\s*;))`, 'iy')],
  // Under another delimiter, further statements can follow the semicolon.
  ['statement', new RegExp(`${USE} ?;(?!;)`, 'iy')],
  // The byte order mark of UTF-8, a command that only new clients know, and a prompt.
  ['comment', /\u00EF\u00BB\u00BF|\/\*M?!999999\\- enable the sandbox mode \*\/|Enter password: /y],
  // A dump has these harmless messages if it was written to a terminal, as with `docker exec -t`.
  [
    'comment',
    /(?:[\w/.-]{1,100}: \[Warning\]|Warning:) (?:Using a password|A partial dump from a server)[^\n]{0,1000}/y,
  ],
  ['comment', /[\w/.-]{1,100}: (?:Deprecated program name[^\n]{0,200}|Error: [^\n]{0,200} dump tablespaces)/y],
];
/** Between statements, the client also accepts two dashes without a space. */
const COMMENT = /--|#|\/\*(?!M?!)/y;
const OPENING = /['"`#]|--(?=\s)|\/\*(?!M?!)/y;
const CLOSINGS: Readonly<Record<string, string>> = { '#': '\n', '--': '\n', '/*': '*/' };

/**
 * Matches as much as possible of the code and short strings in which no comment and no delimiter begins. The end of a
 * long string is found much faster with `indexOf`.
 */
function compilePlainCode(delimiter: string): RegExp {
  const first = `\\x${delimiter.charCodeAt(0).toString(16).padStart(2, '0')}`;
  return new RegExp(String.raw`(?:[^'"\`#/\-${first}]+|'[^'\\]{0,64}'|-\d)*`, 'y');
}

/** Splits a dump into statements as the client does. Rows pass in parts, so a row of any size needs little memory. */
export class StatementSplitter {
  /** The length of the longest statement so far. */
  longestBytes = 0;
  delimiter = ';';
  hasBackslashEscapes = true;
  private plainCode = compilePlainCode(this.delimiter);
  private text = '';
  private position = 0;
  /** The unfinished piece. Null between statements. */
  private current: { kind: Piece['kind']; text: string; bytes: number } | null = null;
  /** What ends the string, quoted name or comment at the position. */
  private closing: string | null = null;

  /** Applies from the next piece on. */
  setSyntax({ delimiter = this.delimiter, hasBackslashEscapes = this.hasBackslashEscapes }): void {
    this.delimiter = delimiter;
    this.hasBackslashEscapes = hasBackslashEscapes;
    this.plainCode = compilePlainCode(delimiter);
  }

  /** Accepts the next part of the dump, or null at its end. */
  *split(part: string | null): Generator<Piece> {
    this.text = this.text.slice(this.position) + (part ?? '');
    this.position = 0;
    const limit = this.text.length - (part === null ? 0 : LOOKAHEAD);
    while (this.position < limit) {
      const piece = this.current === null ? this.beginPiece() : this.continuePiece(this.current, limit);
      if (piece !== null) yield piece;
    }
    if (part === null && this.current !== null) yield this.current;
  }

  private consume(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.position;
    const match = pattern.exec(this.text);
    if (match !== null) this.position = pattern.lastIndex;
    return match;
  }

  private beginPiece(): Piece | null {
    const [insert] = this.consume(INSERT) ?? [];
    if (insert !== undefined) {
      this.current = { kind: 'verbatim', text: '', bytes: insert.length };
      return { kind: 'insert', text: insert };
    }
    for (const [kind, pattern] of SHORT_PIECES) {
      const [text, delimiter] = this.consume(pattern) ?? [];
      if (delimiter !== undefined) this.setSyntax({ delimiter });
      if (text !== undefined) return { kind, text };
    }
    const [opening = ''] = this.consume(COMMENT) ?? [];
    this.closing = CLOSINGS[opening] ?? null;
    this.current = { kind: opening === '' ? 'statement' : 'comment', text: opening, bytes: 0 };
    return null;
  }

  private continuePiece(current: NonNullable<typeof this.current>, limit: number): Piece | null {
    const { kind } = current;
    const start = this.position;
    const isComplete = kind === 'comment' ? this.skipToClosing(limit) : this.skipToDelimiter(limit);
    current.text += this.text.slice(start, this.position);
    current.bytes += this.position - start;
    this.longestBytes = Math.max(this.longestBytes, current.bytes);
    if (!isComplete && kind !== 'verbatim' && current.text.length < HELD_MAX_LENGTH) return null;
    this.current = isComplete ? null : { ...current, kind: kind === 'comment' ? kind : 'verbatim', text: '' };
    return current;
  }

  /** Returns false if the statement goes on in the next part. */
  private skipToDelimiter(limit: number): boolean {
    while (this.skipToClosing(limit)) {
      this.consume(this.plainCode);
      if (this.position >= limit) break;
      if (this.text.startsWith(this.delimiter, this.position)) {
        this.position += this.delimiter.length;
        return true;
      }
      const [opening] = this.consume(OPENING) ?? [];
      if (opening === undefined) this.position += 1;
      else this.closing = CLOSINGS[opening] ?? opening;
    }
    return false;
  }

  /** Returns false if the string, name or comment goes on in the next part. */
  private skipToClosing(limit: number): boolean {
    const { closing } = this;
    if (closing === null) return true;
    let index = this.text.indexOf(closing, this.position);
    while (index >= 0 && this.isEscaped(index)) index = this.text.indexOf(closing, index + 1);
    if (index < 0) {
      // A part must not end between a backslash and the character after it.
      this.position = Math.max(this.position, this.isEscaped(limit) ? limit + 1 : limit);
      return false;
    }
    this.position = index + closing.length;
    this.closing = null;
    return true;
  }

  /** Whether the character is in a string, after an odd number of backslashes. */
  private isEscaped(index: number): boolean {
    if (!this.hasBackslashEscapes || (this.closing !== "'" && this.closing !== '"')) return false;
    let start = index;
    while (start > this.position && this.text[start - 1] === '\\') start -= 1;
    return (index - start) % 2 === 1;
  }
}
