import { createPrivateKey, generateKeyPair, type KeyObject } from 'node:crypto';
import { promisify } from 'node:util';
import { decodeStrings, encodeStrings, encodeUint32 } from './ssh-wire.js';

export interface HostKey {
  /** In the form `TYPE BASE64`, as in a `known_hosts` file. */
  readonly publicKey: string;
  readonly privateKey: string;
}

const RSA_BITS = 3072;
const BLOCK_BYTES = 8;
/** What precedes the seed of an Ed25519 key in PKCS #8 (RFC 8410, section 10.3). */
const ED25519_PKCS8 = Buffer.from('302e020100300506032b657004220420', 'hex');
/** The beginning of an OpenSSH key file that is not encrypted and has one key. */
const FILE_HEAD = Buffer.concat([Buffer.from('openssh-key-v1\0'), encodeStrings('none', 'none', ''), encodeUint32(1)]);
const generate = promisify(generateKeyPair);

/** Creates an Ed25519 host key, and an RSA host key for the many client libraries that lack Ed25519. */
export const createHostKeys = (): Promise<HostKey[]> => Promise.all([createEd25519Key(), createRsaKey()]);

const partOf = (key: KeyObject, name: 'd' | 'e' | 'n' | 'x'): Buffer =>
  Buffer.from(key.export({ format: 'jwk' })[name] ?? '', 'base64url');

async function createRsaKey(): Promise<HostKey> {
  const { privateKey } = await generate('rsa', { modulusLength: RSA_BITS });
  // SSH integers are signed, and the highest bit of the modulus is set.
  const modulus = Buffer.concat([Buffer.of(0), partOf(privateKey, 'n')]);
  return {
    publicKey: `ssh-rsa ${encodeStrings('ssh-rsa', partOf(privateKey, 'e'), modulus).toString('base64')}`,
    privateKey: privateKey.export({ type: 'pkcs1', format: 'pem' }),
  };
}

export async function createEd25519Key(): Promise<HostKey> {
  return deriveEd25519Key(partOf((await generate('ed25519', {})).privateKey, 'd'));
}

/** Returns the public key of a private key from `createEd25519Key` or `deriveEd25519Key`. */
export function readEd25519PublicKey(privateKey: string): string {
  const file = Buffer.from(privateKey.replaceAll(/-----[A-Z ]+-----/g, ''), 'base64');
  const [blob] = decodeStrings(file.subarray(FILE_HEAD.length)) ?? [];
  if (blob === undefined) throw new Error('The SSH key is damaged');
  return `ssh-ed25519 ${blob.toString('base64')}`;
}

/** ProFTPD reads Ed25519 keys only in the format of OpenSSH's PROTOCOL.key, which Node.js cannot write. */
export function deriveEd25519Key(seed: Buffer): HostKey {
  const privateKey = createPrivateKey({ key: Buffer.concat([ED25519_PKCS8, seed]), format: 'der', type: 'pkcs8' });
  const point = partOf(privateKey, 'x');
  const blob = encodeStrings('ssh-ed25519', point);
  const check = encodeUint32(0);
  const secret = Buffer.concat([check, check, blob, encodeStrings(Buffer.concat([seed, point]), '')]);
  const padding = Array.from(
    { length: (BLOCK_BYTES - (secret.length % BLOCK_BYTES)) % BLOCK_BYTES },
    (_, at) => at + 1,
  );
  const file = Buffer.concat([FILE_HEAD, encodeStrings(blob, Buffer.concat([secret, Buffer.from(padding)]))]);
  const lines = file.toString('base64').match(/.{1,70}/g) ?? [];
  return {
    publicKey: `ssh-ed25519 ${blob.toString('base64')}`,
    privateKey: ['-----BEGIN OPENSSH PRIVATE KEY-----', ...lines, '-----END OPENSSH PRIVATE KEY-----', ''].join('\n'),
  };
}
