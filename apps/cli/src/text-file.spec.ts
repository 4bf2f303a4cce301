import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { encodingOption, readEncodedText, readIntactText, readText } from './text-file.js';

const TEXT = 'name: x\r\ncity: Köln\r\n';
const directory = mkdtempSync(join(tmpdir(), 'directorate-text-'));
const path = join(directory, 'a.txt');

function store(bytes: Uint8Array): string {
  writeFileSync(path, bytes);
  return path;
}

function read(bytes: Uint8Array, encoding?: string): string[] {
  const notes: string[] = [];
  return [readEncodedText(store(bytes), { encoding }, { note: (text) => void notes.push(text) }), ...notes];
}

afterAll(() => rmSync(directory, { recursive: true }));

it.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 from Notepad', Buffer.from(`\uFEFF${TEXT}`)],
  ['UTF-16 from PowerShell', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
  ['UTF-16 in the other byte order', Buffer.from(`\uFEFF${TEXT}`, 'utf16le').swap16()],
])('reads %s', (_what, bytes) => {
  expect(read(bytes)).toEqual([TEXT]);
  expect(readIntactText(store(bytes))).toBe(TEXT);
});

it('reads the chosen encoding, unless the file has a byte order mark', () => {
  expect(read(Buffer.from('K\xf6ln 5 \x80', 'latin1'), 'windows-1252')).toEqual(['Köln 5 €']);
  expect(read(Buffer.from('955c8ea6', 'hex'), 'shift_jis')).toEqual(['表示']);
  expect(read(Buffer.from(TEXT, 'utf16le'), 'utf-16le')).toEqual([TEXT]);
  expect(read(Buffer.from(`\uFEFF${TEXT}`), 'windows-1252')).toEqual([TEXT]);
});

it('names the first line with invalid bytes', () => {
  const bytes = Buffer.from(TEXT, 'latin1');
  const damage = `Line 2 of ${path} is not valid UTF-8.`;
  expect(read(bytes)[1]).toBe(`${damage} Name the file's encoding, such as --encoding windows-1252.`);
  expect(() => readIntactText(store(bytes))).toThrow(`${damage} Save the file as UTF-8.`);
});

it('does not guess UTF-16', () => {
  expect(() => read(Buffer.from(TEXT, 'utf16le'))).toThrow('--encoding utf-16le');
  expect(() => readText(store(Buffer.from(TEXT, 'utf16le')))).toThrow(/^Line 1 .* UTF-16 without a byte order mark/);
});

it('accepts the usual names of an encoding, and no others', () => {
  expect(encodingOption().parseArg?.('CP1252', '')).toBe('windows-1252');
  expect(() => encodingOption().parseArg?.('ansi', '')).toThrow('such as windows-1252');
});
