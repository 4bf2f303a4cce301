import { wholeCharacters } from './whole-characters.js';

export type Values = Readonly<Record<'to' | 'from' | 'text' | 'id' | 'secret', string>>;
/** How a value is written so that it stays one, whatever characters it has. */
export type Writing = 'url' | 'json' | 'xml' | 'plain';

const XML: Readonly<Record<string, string>> = { '<': '&lt;', '>': '&gt;', '&': '&amp;', '"': '&quot;', "'": '&apos;' };
const WRITINGS: Readonly<Record<Writing, (value: string) => string>> = {
  url: (value) => encodeURIComponent(wholeCharacters(value)),
  json: (value) => JSON.stringify(value).slice(1, -1),
  xml: (value) => value.replace(/[<>&"']/g, (sign) => XML[sign] ?? sign),
  // Of a header: no value ends its line.
  plain: (value) => value.replace(/[\r\n\0]/g, ' '),
};

/** Puts values in the places of `{to}`, `{from}`, `{text}`, `{id}` and `{secret}`; all other braces stay. */
export const filled = (template: string, values: Values, writing: Writing): string =>
  template.replace(/\{(to|from|text|id|secret)\}/g, (_place, name: keyof Values) => WRITINGS[writing](values[name]));

/** By the type that a provider is told. */
export function writingOf(contentType: string): Writing {
  if (/urlencoded/i.test(contentType)) return 'url';
  if (/json/i.test(contentType)) return 'json';
  return /xml/i.test(contentType) ? 'xml' : 'plain';
}

/** Of a body whose link names no type: without one a quote or an ampersand in a text would end its place. */
export function typeOf(body: string): string {
  if (/^\s*(\[\s*)?\{\s*"/.test(body)) return 'application/json';
  if (/^\s*</.test(body)) return 'application/xml';
  return /^[\w.[\]-]+=\S*\s*$/.test(body) ? 'application/x-www-form-urlencoded' : 'text/plain;charset=UTF-8';
}
