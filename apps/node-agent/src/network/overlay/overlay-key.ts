import { createPrivateKey, createPublicKey, randomBytes } from 'node:crypto';
import type { StateDirectory } from '../../shared/state-directory.js';

export const KEY_FILE = 'overlay.key';
const KEY_BYTES = 32;
/** What precedes an X25519 key in PKCS #8 (RFC 8410). */
const PKCS8_PREFIX = Buffer.from('302e020100300506032b656e04220420', 'hex');

/** Returns the node's public WireGuard key. A private key is created if there is none, or if its file is damaged. */
export async function provideOverlayKey(directory: StateDirectory): Promise<string> {
  let secret = Buffer.from((await directory.read(KEY_FILE)) ?? '', 'base64');
  if (secret.length !== KEY_BYTES) {
    secret = randomBytes(KEY_BYTES);
    await directory.write(KEY_FILE, `${secret.toString('base64')}\n`);
  }
  const key = createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, secret]), format: 'der', type: 'pkcs8' });
  return createPublicKey(key).export({ format: 'der', type: 'spki' }).subarray(-KEY_BYTES).toString('base64');
}
