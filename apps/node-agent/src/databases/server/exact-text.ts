import { isUtf8 } from 'node:buffer';

/** A lone low surrogate is no character, so it can stand for a byte. */
const ESCAPE_BASE = 0xdc00;
const ESCAPED_BYTE = /([\uDC80-\uDCFF])/u;
const CHARACTER = /[\xC2-\xDF][\x80-\xBF]|[\xE0-\xEF][\x80-\xBF]{2}|[\xF0-\xF4][\x80-\xBF]{3}|[\x80-\xFF]/g;

/** Decodes UTF-8, and keeps other bytes too. A view or routine has such bytes if it contains a binary string. */
export function decodeExactly(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString();
  return bytes.toString('latin1').replaceAll(CHARACTER, (character) => {
    const part = Buffer.from(character, 'latin1');
    return isUtf8(part) ? part.toString() : String.fromCharCode(...[...part].map((byte) => ESCAPE_BASE + byte));
  });
}

export const hasOtherBytes = (text: string): boolean => ESCAPED_BYTE.test(text);

/** Reverses `decodeExactly`. */
export const encodeExactly = (text: string): Buffer =>
  Buffer.concat(
    text
      .split(ESCAPED_BYTE)
      .map((part, index) => (index % 2 === 0 ? Buffer.from(part) : Buffer.of(part.charCodeAt(0) - ESCAPE_BASE))),
  );
