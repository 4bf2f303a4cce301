import { DnsFault } from './dns-fault.js';

export interface Token {
  /** Without the quotes. Escapes are still in it. */
  readonly text: string;
  readonly isQuoted: boolean;
}

/** A record or a directive of a zone file, which parentheses can spread over several lines. */
export interface Entry {
  /** The line on which it begins, counted from 1. */
  readonly line: number;
  /** True if the line begins with a space, which repeats the previous name. */
  readonly isIndented: boolean;
  readonly tokens: readonly Token[];
}

/** A fault in one line of a zone file. */
export class LineFault extends DnsFault {
  constructor(
    readonly line: number,
    message: string,
  ) {
    super(message);
  }
}

/** Text that was copied from a web page often has no-break spaces. */
const PIECE = /[ \t\u00A0]+|;.*|([()])|"((?:[^"\\]|\\.)*)"|((?:[^ \t\u00A0;()"\\]|\\.)+)|(.)/gs;

/** Splits a zone file into its entries (RFC 1035 section 5.1). */
export function* readEntries(text: string): Generator<Entry> {
  let entry = { line: 1, isIndented: false, tokens: [] as Token[] };
  let depth = 0;
  for (const [index, line] of text.split(/\r\n|\n|\r/).entries()) {
    if (depth === 0) entry = { line: index + 1, isIndented: /^[ \t\u00A0]/.test(line), tokens: [] };
    for (const [, parenthesis, quoted, word, stray] of line.matchAll(PIECE)) {
      if (stray !== undefined)
        throw new LineFault(index + 1, stray === '"' ? 'a quote is not closed' : 'the line ends with a backslash');
      if (parenthesis !== undefined) depth += parenthesis === '(' ? 1 : -1;
      if (depth < 0) throw new LineFault(index + 1, 'a parenthesis is closed but was not opened');
      if (quoted !== undefined) entry.tokens.push({ text: quoted, isQuoted: true });
      if (word !== undefined) entry.tokens.push({ text: word, isQuoted: false });
    }
    if (depth === 0 && entry.tokens.length > 0) yield entry;
  }
  if (depth > 0) throw new LineFault(entry.line, 'a parenthesis is not closed');
}
