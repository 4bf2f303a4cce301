import { expect, it } from 'vitest';
import { findResticFault } from './restic-errors.js';

it.each([
  ['changed bytes', 'decrypting blob 1ec5791a failed: ciphertext verification failed'],
  ['zeros, as after a crash of the disk', 'cannot dump file: decrypting blob 1ec5791a failed: nonce is invalid'],
])('counts a pack with %s as damage', (_name, output) => {
  expect(findResticFault(output)).toBe('damaged');
});
