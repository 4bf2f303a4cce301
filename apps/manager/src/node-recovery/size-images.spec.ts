import { expect, it } from 'vitest';
import { sizeImages } from './size-images.js';

const GIB = 1024 ** 3;
const sizeInGib = (free: number, ...stores: [size: number, used: number][]): number[] =>
  sizeImages(
    stores.map(([size, used]) => ({ sizeBytes: size * GIB, usedBytes: used * GIB })),
    'new',
    free * GIB,
  ).map((bytes) => bytes / GIB);

it('keeps the sizes that fit', () => {
  expect(sizeInGib(100, [20, 5], [30, 30])).toEqual([20, 30]);
});

it('shrinks stores whose files fit, and leaves space for the databases', () => {
  expect(sizeInGib(100, [500, 10], [500, 10])).toEqual([35, 35]);
  expect(sizeInGib(100, [Infinity, 0])).toEqual([70]);
  expect(sizeInGib(100, [500, 80])).toEqual([88]);
});

it('refuses files that do not fit', () => {
  expect(() => sizeInGib(100, [500, 100])).toThrow('The files need 110.0 GiB, and new has 100.0 GiB free.');
});
