import { readFileSync } from 'node:fs';
import { legacyHookDecode, normalizeEncoding } from '@exodus/bytes/encoding.js';
import { InvalidArgumentError, Option } from 'commander';
import { messageOf } from '#libs/errors';
import { UsageError } from './exit-codes.js';
import type { Printer } from './output/printer.js';

export interface EncodingOption {
  readonly encoding?: string | undefined;
}

export class UnreadableFile extends UsageError {}

export const encodingOption = (): Option =>
  new Option('--encoding <name>', "the file's encoding, such as windows-1252 (default: utf-8)").argParser((label) => {
    const encoding = normalizeEncoding(label);
    if (encoding !== null && encoding !== 'replacement') return encoding;
    throw new InvalidArgumentError('Use a name such as windows-1252, windows-1251, macintosh, gbk or utf-16le.');
  });

export const titleOfFile = (path: string): string => (path === '-' ? 'standard input' : path);

/** A byte order mark wins over `encoding`. Invalid bytes become U+FFFD. */
function decodeFile(path: string, encoding = 'utf-8'): string {
  try {
    return legacyHookDecode(readFileSync(path === '-' ? 0 : path), encoding);
  } catch (cause) {
    throw new UnreadableFile(`${titleOfFile(path)} cannot be read: ${messageOf(cause)}.`);
  }
}

function locateCharacter(path: string, text: string, character: string): string | null {
  const at = text.indexOf(character);
  return at === -1 ? null : `Line ${text.slice(0, at).split(/\r\n?|\n/).length} of ${titleOfFile(path)}`;
}

function assertText(path: string, text: string, advice: string): void {
  const line = locateCharacter(path, text, '\0');
  if (line === null) return;
  throw new UsageError(
    `${line} has a null character, as in a binary file or in UTF-16 without a byte order mark. ${advice}`,
  );
}

function describeDamage(path: string, text: string, encoding = 'UTF-8'): string | null {
  const line = locateCharacter(path, text, '\uFFFD');
  return line === null ? null : `${line} is not valid ${encoding}.`;
}

/** Reads a file, or standard input for `-`, of which only ASCII parts are used, such as the blocks of a PEM file. */
export function readText(path: string): string {
  const text = decodeFile(path);
  assertText(path, text, 'Save it as text in UTF-8.');
  return text;
}

/** Reads a file of which every character is used. */
export function readIntactText(path: string): string {
  const text = readText(path);
  const damage = describeDamage(path, text);
  if (damage !== null) throw new UsageError(`${damage} Save the file as UTF-8.`);
  return text;
}

/**
 * Reads the file of a command that has `encodingOption`. Invalid bytes do no harm in a comment or an unused column, so
 * they only get a note here. The parser of the text must refuse a value that contains U+FFFD.
 */
export function readEncodedText(path: string, { encoding }: EncodingOption, printer: Pick<Printer, 'note'>): string {
  const text = decodeFile(path, encoding);
  assertText(path, text, 'Save it as text in UTF-8, or add --encoding utf-16le.');
  const damage = describeDamage(path, text, encoding);
  if (damage !== null) printer.note(`${damage} Name the file's encoding, such as --encoding windows-1252.`);
  return text;
}
