import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';

type LineEnd = '\n' | '\r\n' | '\r';

/** A file's text, with all that is needed to write it back as it was. */
export interface TextFile {
  /** It has LF between its lines, as the value of a text area does. */
  readonly text: string;
  readonly encoding: string;
  readonly byteOrderMark: string;
  readonly lineEnds: readonly LineEnd[];
  readonly usualLineEnd: LineEnd;
}

/** Each of these has a character for every byte, so any file survives being read and written in it. */
export const LEGACY_ENCODINGS = ['windows-1252', 'windows-1250', 'windows-1251', 'iso-8859-2', 'koi8-r'] as const;
const LINE_END = /\r\n?|\n/g;
const BYTE_ORDER_MARK = '\ufeff';

export class UnencodableCharacter extends Error {}

/** Returns null for a file that is not text in this encoding. */
export function decodeText(bytes: Uint8Array, encoding: string = getBOMEncoding(bytes) ?? 'utf-8'): TextFile | null {
  const whole = decodeStrictly(bytes, encoding);
  if (whole === null || whole.includes('\0')) return null;
  const byteOrderMark = whole.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : '';
  const lineEnds = (whole.match(LINE_END) ?? []) as LineEnd[];
  const isUsual = (end: LineEnd): boolean => lineEnds.filter((one) => one === end).length > lineEnds.length / 2;
  return {
    text: whole.slice(byteOrderMark.length).replaceAll(LINE_END, '\n'),
    encoding,
    byteOrderMark,
    lineEnds,
    usualLineEnd: (['\r\n', '\r'] as const).find(isUsual) ?? '\n',
  };
}

/** Writes edited text like the original. Throws `UnencodableCharacter`, with the character as its message. */
export function encodeText(text: string, original: TextFile): Uint8Array<ArrayBuffer> {
  const { encoding, byteOrderMark } = original;
  const whole = byteOrderMark + restoreLineEnds(text, original);
  if (encoding === 'utf-8') return new TextEncoder().encode(whole);
  if (encoding.startsWith('utf-16')) {
    const units = new DataView(new ArrayBuffer(2 * whole.length));
    for (let at = 0; at < whole.length; at++) units.setUint16(2 * at, whole.charCodeAt(at), encoding === 'utf-16le');
    return new Uint8Array(units.buffer);
  }
  const characters = new TextDecoder(encoding).decode(Uint8Array.from({ length: 256 }, (_, byte) => byte));
  return Uint8Array.from(whole, (character) => {
    const byte = characters.indexOf(character);
    if (byte === -1) throw new UnencodableCharacter(character);
    return byte;
  });
}

function decodeStrictly(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true, ignoreBOM: encoding.startsWith('utf') }).decode(bytes);
  } catch {
    return null;
  }
}

/** In a file with mixed line ends, each unchanged line keeps its own. */
function restoreLineEnds(text: string, { text: former, lineEnds, usualLineEnd }: TextFile): string {
  const [lines, formerLines] = [text.split('\n'), former.split('\n')];
  const shift = formerLines.length - lines.length;
  const firstChange = lines.findIndex((line, at) => line !== formerLines[at]);
  const lastChange = lines.findLastIndex((line, at) => line !== formerLines[at + shift]);
  const places = new Map(formerLines.map((line, at) => [line, at]));
  const findFormerPlace = (line: string, at: number): number => {
    if (shift === 0 || firstChange === -1 || at < firstChange) return at;
    return at > lastChange ? at + shift : (places.get(line) ?? -1);
  };
  const endOf = (line: string, at: number): string =>
    at === lines.length - 1 ? '' : (lineEnds[findFormerPlace(line, at)] ?? usualLineEnd);
  return lines.map((line, at) => line + endOf(line, at)).join('');
}
