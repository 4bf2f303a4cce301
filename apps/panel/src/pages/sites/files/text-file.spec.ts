import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeText, encodeText, LEGACY_ENCODINGS, UnencodableCharacter } from './text-file.js';

const bytesOf = (text: string): Uint8Array => Uint8Array.from(text, (character) => character.charCodeAt(0));

function edit(bytes: Uint8Array, change: (text: string) => string, encoding?: string): Uint8Array | null {
  const file = decodeText(bytes, encoding);
  return file && encodeText(change(file.text), file);
}

describe('editing a text file', () => {
  it('keeps every byte of a file that is saved unchanged', async () => {
    const byte = fc.oneof(fc.constantFrom(10, 13, 97, 0xff, 0xfe), fc.integer({ min: 1, max: 255 }));
    const property = fc.property(fc.array(byte), fc.constantFrom(...LEGACY_ENCODINGS), (numbers, encoding) => {
      expect(edit(Uint8Array.from(numbers), (text) => text, encoding)).toEqual(Uint8Array.from(numbers));
    });
    await fc.assert(property, { seed: 7, numRuns: 1000 });
  });

  it.each([
    ['Latin-1 with CRLF', 'gr\xfc\xdf\r\nx\r\n', 'gr\xfc\xdf\r\n\xe9\r\ny\r\n'],
    ['UTF-8 with a byte order mark', '\xef\xbb\xbfx', '\xef\xbb\xbf\xc3\xa9\ny'],
    ['UTF-16', '\xff\xfex\0\r\0\n\0', '\xff\xfe\xe9\0\r\0\n\0y\0\r\0\n\0'],
    ['mixed line ends', 'a\r\na\nx\na\r\na\n', 'a\r\na\n\xc3\xa9\ny\na\r\na\n'],
  ])('writes new lines into %s', (name, before, after) => {
    const encoding = name.startsWith('Latin-1') ? 'windows-1252' : undefined;
    expect(edit(bytesOf(before), (text) => text.replace('x', 'é\ny'), encoding)).toEqual(bytesOf(after));
  });

  it('refuses a character that the encoding lacks, unless the right encoding is chosen', () => {
    expect(() => edit(bytesOf('\xe4'), (text) => `${text}а`, 'windows-1252')).toThrow(UnencodableCharacter);
    expect(edit(bytesOf('\xe4'), (text) => `${text}а`, 'windows-1251')).toEqual(bytesOf('\xe4\xe0'));
  });

  it('does not guess the encoding of a file that is not UTF-8', () => {
    expect(decodeText(bytesOf('gr\xfc\xdf'))).toBeNull();
  });

  it('does not open an image', () => {
    expect(decodeText(bytesOf('\x89PNG\r\n\x1a\n\0\0'))).toBeNull();
  });
});
