import { ECDH } from 'node:crypto';
import { decodeStrings } from './ssh-wire.js';

const ED25519_BYTES = 32;
const RSA_BITS = { min: 2048, max: 16_384 } as const;
const CURVES: ReadonlyMap<string, string> = new Map([
  ['ecdsa-sha2-nistp256', 'prime256v1'],
  ['ecdsa-sha2-nistp384', 'secp384r1'],
  ['ecdsa-sha2-nistp521', 'secp521r1'],
]);
const NEW_KEY = 'Create a key with "ssh-keygen -t ed25519"';

export interface KeyFault {
  readonly fault: string;
  /** The text may be only the first line of a wrapped key. */
  readonly isDamaged?: true;
}

export const DAMAGED: KeyFault = {
  fault: 'has a key that is incomplete or damaged. Copy the whole content of the .pub file',
  isDamaged: true,
};

/** Checks the base64 part of a public key. Returns the key's type, or why the SFTP server cannot use the key. */
export function examineKeyBlob(base64: string): { readonly type: string } | KeyFault {
  const bytes = Buffer.from(base64, 'base64');
  // Buffer skips characters that are not base64.
  const parts = bytes.toString('base64').replace(/=+$/, '') === base64.replace(/=+$/, '') ? decodeStrings(bytes) : null;
  const [name, ...values] = parts ?? [];
  const type = name?.toString('latin1') ?? '';
  return findFault(type, values) ?? { type };
}

function findFault(type: string, values: readonly Buffer[]): KeyFault | null {
  const [first, second] = values;
  if (first === undefined) return DAMAGED;
  if (type === 'ssh-ed25519') return values.length === 1 && first.length === ED25519_BYTES ? null : DAMAGED;
  if (type === 'ssh-dss') return { fault: `has a DSA key, which is no longer secure. ${NEW_KEY}` };
  if (type.startsWith('sk-'))
    return { fault: `has the key of a FIDO security key, which the server does not support. ${NEW_KEY}` };
  if (second === undefined || values.length > 2) return DAMAGED;
  if (type === 'ssh-rsa') return findRsaFault(second);
  const curve = CURVES.get(type);
  return curve !== undefined && type.endsWith(`-${first.toString('latin1')}`) && isOnCurve(second, curve)
    ? null
    : DAMAGED;
}

function findRsaFault(modulus: Buffer): KeyFault | null {
  const bits = BigInt(`0x0${modulus.toString('hex')}`).toString(2).length;
  if (bits >= RSA_BITS.min && bits <= RSA_BITS.max) return null;
  return { fault: `has an RSA key of ${bits} bits, but it needs ${RSA_BITS.min} to ${RSA_BITS.max}. ${NEW_KEY}` };
}

function isOnCurve(point: Buffer, curve: string): boolean {
  try {
    return ECDH.convertKey(point, curve).length > 1;
  } catch {
    return false;
  }
}
