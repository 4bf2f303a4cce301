/** A pattern for the name of a database, table or column, with or without quotes. */
export const IDENTIFIER = String.raw`(?:\`(?:[^\`]|\`\`){1,255}\`|"(?:[^"]|""){1,255}"|[\w$\x80-\xff]{1,255})`;

/** A pattern for a string without its closing quote. */
const openString = (quote: string, hasBackslashEscapes: boolean): string =>
  hasBackslashEscapes ? String.raw`${quote}[^${quote}\\]*(?:\\[^][^${quote}\\]*)*` : `${quote}[^${quote}]*`;

const compileTokens = (hasEscapes: boolean): RegExp =>
  new RegExp(
    String.raw`${openString("'", hasEscapes)}'?|${openString('"', hasEscapes)}"?|\`[^\`]*\`?|(?:#|--(?=\s|$))[^\n]*|/\*M?!\d*|/\*[^]*?(?:\*/|$)|\*(?=/)`,
    'g',
  );
const TOKENS = { escaped: compileTokens(true), plain: compileTokens(false) };

/** Decodes text that was read as Latin-1. A view is dumped in the character set of the client that created it. */
export function decode(text: string): string {
  const utf8 = Buffer.from(text, 'latin1').toString();
  return utf8.includes('\uFFFD') ? text : utf8;
}

export function unquote(name: string): string {
  const [mark = ''] = /^[`'"]/.exec(name) ?? [];
  return decode(mark === '' ? name : name.slice(1, -1).replaceAll(mark + mark, mark));
}

export const keepLineBreaks = (text: string): string => text.replaceAll(/[^\n]+/g, '');

export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface Match extends Span {
  /** The original text of the whole match, and of each group. A group that did not match is empty. */
  readonly texts: readonly string[];
}

/** One SQL statement that can be searched and edited without touching its strings, quoted names and comments. */
export class Statement {
  /** As long as the text, with spaces for comments and for the marks of versioned code, and `_` between quotes. */
  readonly code: string;
  /** The block comments inside versioned code, which begins with `/*!`. */
  readonly nestedComments: Span[] = [];
  private readonly edits: (Span & { readonly replacement: string })[] = [];

  constructor(
    readonly text: string,
    hasBackslashEscapes: boolean,
  ) {
    const tokens = hasBackslashEscapes ? TOKENS.escaped : TOKENS.plain;
    let [code, isVersioned] = ['', false];
    for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
      const [token] = match;
      // Outside versioned code the star is a multiplication, and the slash after it can begin a comment.
      if (token === '*' && !isVersioned) continue;
      if (token === '*') tokens.lastIndex += 1;
      if (token === '*' || /^\/\*M?!/.test(token)) isVersioned = token !== '*';
      else if (isVersioned && token.startsWith('/*'))
        this.nestedComments.push({ start: match.index, end: tokens.lastIndex });
      const [first, length] = [token.charAt(0), tokens.lastIndex - match.index];
      code += text.slice(code.length, match.index);
      code += `'"\``.includes(first) && length > 1 ? first.padEnd(length - 1, '_') + first : ' '.repeat(length);
    }
    this.code = code + text.slice(code.length);
  }

  /** Searches the code. The pattern needs the flags `d` and `g`. */
  find(pattern: RegExp): Match[] {
    return [...this.code.matchAll(pattern)].map((match) => ({
      start: match.index,
      end: match.index + match[0].length,
      texts: match.map((_, group) => this.text.slice(...(match.indices?.[group] ?? [0, 0]))),
    }));
  }

  /** Takes effect in `render`, so the positions of other matches stay valid. Every line keeps its number. */
  replace({ start, end }: Span, replacement: string): void {
    this.edits.push({ start, end, replacement: replacement + keepLineBreaks(this.text.slice(start, end)) });
  }

  render(): string {
    let [result, position] = ['', 0];
    for (const { start, end, replacement } of this.edits.toSorted((a, b) => a.start - b.start)) {
      if (start < position) continue;
      result += this.text.slice(position, start) + replacement;
      position = end;
    }
    return result + this.text.slice(position);
  }
}
