import { domainToASCII } from 'node:url';
import { DnsFault, quote } from './dns-fault.js';

// In this library, an absolute name is in lower-case ASCII and has no final dot. The root is the empty text.

const NAME_MAX_LENGTH = 253;
const LABEL = /^\w([\w-]{0,61}\w)?$/;

export const isInZone = (name: string, zone: string): boolean => name === zone || name.endsWith(`.${zone}`);

export const toRelative = (name: string, zone: string): string =>
  name === zone ? '@' : name.slice(0, -zone.length - 1);

export const toAbsolute = (name: string, zone: string): string => (name === '@' ? zone : `${name}.${zone}`);

/** The conversion takes quadratic time, so a label that is far too long is left as it is, and then refused. */
const toAsciiLabel = (label: string): string =>
  // The suffix keeps a label of digits from being read as an IPv4 address.
  label.length > NAME_MAX_LENGTH || /^[!-~]*$/.test(label) ? label : domainToASCII(`${label}.a`).slice(0, -2);

/** Checks a complete name, and converts international labels to their `xn--` form. */
export function readAbsoluteName(text: string): string {
  if (text === '.') return '';
  const labels = text.replace(/\.$/, '').split('.');
  const ascii = labels.map(toAsciiLabel);
  if (!ascii.every((label, index) => LABEL.test(label) || (index === 0 && label === '*')))
    throw new DnsFault(`${quote(text)} is not a valid name`);
  const name = ascii.join('.').toLowerCase();
  if (name.length > NAME_MAX_LENGTH) throw new DnsFault(`${quote(text)} is longer than ${NAME_MAX_LENGTH} characters`);
  return name;
}

/** Reads a name as a zone file means it: without a final dot, it is below the origin. A forgotten dot is refused. */
export function readFileName(text: string, origin: string): string {
  if (text === '@') return origin;
  // Amazon Route 53 writes the star of a wildcard as an octal escape.
  const plain = text.replace(/^\\052(?=\.|$)/, '*');
  if (plain.endsWith('.') || origin === '') return readAbsoluteName(plain);
  const name = readAbsoluteName(`${plain}.${origin}`);
  if (isInZone(toRelative(name, origin), origin) || /\.(com|net|org)$/i.test(plain))
    throw new DnsFault(`${quote(text)} has no final dot, so it would mean ${name}. Add the dot`);
  return name;
}

/** Reads the name of a record as people type it into a form: with or without the zone, and with or without a dot. */
export function readTypedName(text: string, zone: string): string {
  if (text === '' || text === '@') return zone;
  const name = readAbsoluteName(text);
  return text.endsWith('.') || isInZone(name, zone) ? name : readAbsoluteName(`${name}.${zone}`);
}

/** Reads the target of a record as people type it. Only a single label is below the zone. */
export const readTypedTarget = (text: string, zone: string): string =>
  text.includes('.') ? readAbsoluteName(text) : readTypedName(text, zone);
