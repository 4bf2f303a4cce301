import { describe, expect, it } from 'vitest';
import { byteSize, sizeText } from './sizes.js';

describe(byteSize.name, () => {
  it.each([
    ['0', 0],
    ['1024B', 1024],
    ['500M', 500 * 1024 ** 2],
    ['1.5g', 1.5 * 1024 ** 3],
    ['2TiB', 2 * 1024 ** 4],
    ['10GB', 10 * 1024 ** 3],
  ])('%s is %s bytes', (text, bytes) => expect(byteSize(text)).toBe(bytes));

  it.each(['2048', '1.5'])('demands a unit for %s', (text) => expect(() => byteSize(text)).toThrow('Add a unit'));

  it.each(['', 'much', '-1G', '1X'])('refuses %j', (text) => expect(() => byteSize(text)).toThrow('a size such as'));
});

describe(sizeText.name, () => {
  it.each([
    [null, '-'],
    [0, '0'],
    [1023, '1023'],
    [1536 * 1024 ** 2, '1.5G'],
  ])('%s bytes are %s', (bytes, text) => expect(sizeText(bytes)).toBe(text));
});
