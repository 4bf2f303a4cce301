import { createHash, randomBytes } from 'node:crypto';

const SCHEME = '{SSHA}';
const DIGEST_BYTES = 20;
const SALT_BYTES = 16;

/**
 * Hashes the password of a protected directory with salted SHA-1. nginx verifies it for every request, in workers that
 * all sites share. With any scheme of crypt(3) or Apache's MD5, one visitor who guesses could keep those workers busy.
 */
export function hashDirectoryPassword(password: string, salt: Buffer = randomBytes(SALT_BYTES)): string {
  const digest = createHash('sha1').update(password).update(salt).digest();
  return `${SCHEME}${Buffer.concat([digest, salt]).toString('base64')}`;
}

export const matchesDirectoryPassword = (password: string, hash: string): boolean =>
  hashDirectoryPassword(password, Buffer.from(hash.slice(SCHEME.length), 'base64').subarray(DIGEST_BYTES)) === hash;

export const isDirectoryPasswordHash = (text: string): boolean => /^\{SSHA\}[\w+/]{48}$/.test(text);
