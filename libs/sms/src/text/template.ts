import { wholeCharacters } from './whole-characters.js';

/** The placeholders in the request template of an HTTP link. */
export const LINK_PLACEHOLDERS = [
  'to',
  'from',
  'text',
  'id',
  'secret',
  'secretBase64',
  'linkId',
  'receiptKey',
  'fromWithPlus',
  'coding',
  'flash',
  'validSeconds',
  'validMinutes',
  'expiresAt',
] as const;
export type Values = Readonly<Partial<Record<(typeof LINK_PLACEHOLDERS)[number], string>>>;
/** How a value is escaped, so that none of its characters can break out of its place in the template. */
export type Escaping = 'url' | 'json' | 'xml' | 'plain';

const XML: Readonly<Record<string, string>> = { '<': '&lt;', '>': '&gt;', '&': '&amp;', '"': '&quot;', "'": '&apos;' };
const ESCAPERS: Readonly<Record<Escaping, (value: string) => string>> = {
  url: (value) => encodeURIComponent(wholeCharacters(value)),
  json: (value) => JSON.stringify(value).slice(1, -1),
  xml: (value) => value.replace(/[<>&"']/g, (sign) => XML[sign] ?? sign),
  // For headers and plain text: a value must not be able to end its line.
  plain: (value) => value.replace(/[\r\n\0]/g, ' '),
};

/** Replaces the placeholders that have a value. A number may be followed by its maximum, as in `{validSeconds:14400}`. */
export const fillTemplate = (template: string, values: Values, writing: Escaping): string =>
  template.replace(/\{(\w+)(?::(\d+))?\}/g, (placeholder, name: keyof Values, most?: string) => {
    const value = Object.hasOwn(values, name) ? values[name] : undefined;
    if (value === undefined) return placeholder;
    if (most === undefined) return ESCAPERS[writing](value);
    return name.startsWith('valid') ? String(Math.min(Number(value), Number(most))) : placeholder;
  });

export const escapeXml = ESCAPERS.xml;

/** Chooses the escaping for a request's content type. */
export function chooseEscaping(contentType: string): Escaping {
  if (/urlencoded/i.test(contentType)) return 'url';
  if (/json/i.test(contentType)) return 'json';
  return /xml/i.test(contentType) ? 'xml' : 'plain';
}

/**
 * Guesses the content type of a body whose link sets none. Without a type, a quote or an ampersand in a text would not
 * be escaped.
 */
export function guessContentType(body: string): string {
  if (/^\s*(\[\s*)?\{\s*"/.test(body)) return 'application/json';
  if (/^\s*</.test(body)) return 'application/xml';
  return /^[\w.[\]-]+=\S*\s*$/.test(body) ? 'application/x-www-form-urlencoded' : 'text/plain;charset=UTF-8';
}
