import { expect, it } from 'vitest';
import { sourcePackageOf } from './user-mode-linux.js';

it('finds the source package on which the metapackage depends', () => {
  const description = 'Package: linux-source\nDepends: linux-source-7.3 (= 7.3.8-1~bpo13+1)\n';
  expect(sourcePackageOf(description)).toBe('linux-source-7.3');
});

it('refuses a package that names no kernel source', () => {
  expect(() => sourcePackageOf('Package: linux-source\n')).toThrow('does not name its kernel source');
});
