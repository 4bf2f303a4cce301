import { expect, it } from 'vitest';
import { space, bytesIn } from './space.js';

it.each([
  [0, '0 bytes'],
  [1023, '1023 bytes'],
  [1536, '1.5 KiB'],
  [10 * 1024 ** 3, '10 GiB'],
  [2.25 * 1024 ** 4, '2.3 TiB'],
  [1024 ** 6, '1024 PiB'],
])('writes %d bytes as %s', (bytes, text) => {
  expect(space(bytes)).toBe(text);
});

it.each([
  ['2,5', 2.5 * 2 ** 30],
  [' 500 MB ', 500 * 2 ** 20],
  ['1T', 2 ** 40],
  ['.5 GiB', 2 ** 29],
  ['', null],
  ['-1', null],
  ['ten', null],
])('reads "%s" as %s bytes', (text, bytes) => {
  expect(bytesIn(text)).toBe(bytes);
});
