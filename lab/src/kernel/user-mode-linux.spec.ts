import { expect, it } from 'vitest';
import { sourcePackageOf } from './user-mode-linux.js';

it('finds the source package of the kernel among the packages that it was built with', () => {
  expect(sourcePackageOf('gcc-12 (= 12.2.0-14), linux (= 6.1.176-1)')).toBe('linux-source-6.1=6.1.176-1');
});

it('refuses a package that names no kernel source', () => {
  expect(() => sourcePackageOf('gcc-12 (= 12.2.0-14)')).toThrow('does not name its kernel source');
});
