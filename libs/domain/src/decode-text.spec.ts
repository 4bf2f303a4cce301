import { describe, expect, it } from 'vitest';
import { decodeText } from './decode-text.js';

const TEXT = 'name: Köln\nport: 80\n';
const little = Buffer.from(TEXT, 'utf16le');
const big = Buffer.from(little).swap16();

describe(decodeText.name, () => {
  it.each([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-8 with its mark', Buffer.from(`\uFEFF${TEXT}`)],
    ['UTF-16 of Windows', Buffer.concat([Buffer.from([0xff, 0xfe]), little])],
    ['UTF-16 of Windows without its mark', little],
    ['UTF-16 the other way round', Buffer.concat([Buffer.from([0xfe, 0xff]), big])],
    ['UTF-16 the other way round without its mark', big],
  ])('reads %s', (_, bytes) => {
    expect(decodeText(bytes)).toEqual({ text: TEXT, isDamaged: false });
  });

  it('flags bytes that are neither UTF-8 nor UTF-16', () => {
    expect(decodeText(Buffer.from(TEXT, 'latin1'))).toEqual({ text: TEXT.replace('ö', '\uFFFD'), isDamaged: true });
    expect(decodeText(Buffer.alloc(0))).toEqual({ text: '', isDamaged: false });
  });
});
