import { linesIn, wordsIn } from '../../ui/typed.js';

const ESCAPES: Readonly<Record<string, string>> = { '\\': '\\\\', '\r': '\\r', '\n': '\\n', '\t': '\\t' };
const UNESCAPES = new Map(Object.entries(ESCAPES).map(([character, escape]) => [escape, character]));

/** An input would drop or convert the line breaks that protocols need. */
export const ESCAPED = {
  format: (text: string): string => text.replaceAll(/[\\\r\n\t]/g, (character) => ESCAPES[character] ?? character),
  parse: (text: string): string => text.replaceAll(/\\./g, (escape) => UNESCAPES.get(escape) ?? escape),
};

export const LINES = { format: (lines: readonly string[]): string => lines.join('\n'), parse: linesIn };

export const HEADERS = {
  format: (headers: readonly { name: string; value: string }[]): string =>
    headers.map(({ name, value }) => `${name}: ${value}`).join('\n'),
  parse: (text: string): { name: string; value: string }[] =>
    linesIn(text).map((line) => {
      const [name = '', ...rest] = line.split(':');
      return { name: name.trim(), value: rest.join(':').trim() };
    }),
};

export const STATUS_RANGES = {
  format: (ranges: readonly { from: number; to: number }[]): string =>
    ranges.map(({ from, to }) => (from === to ? String(from) : `${from}-${to}`)).join(', '),
  parse: (text: string): { from: number; to: number }[] =>
    wordsIn(text).map((range) => {
      const [from = '', ...rest] = range.split('-');
      return { from: Number(from), to: Number(rest.length === 0 ? from : rest.join('-')) };
    }),
};
