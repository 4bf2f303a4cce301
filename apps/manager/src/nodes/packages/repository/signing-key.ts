import { getKeyId, getKeys, signDetached } from 'micro-key-producer/pgp.js';
import type { SecretCipher } from '../../../platform/secrets/secret-cipher.js';

/**
 * The time of the key and of all its signatures. It is fixed and in the past, because gpgv and sqv refuse a signature
 * that seems to come from the future, and so that every manager computes the same key.
 */
const SIGNED_AT_SECONDS = Date.UTC(2025, 0, 1) / 1000;

/** The cluster's OpenPGP key (version 4, Ed25519) for its apt repository. */
export class SigningKey {
  constructor(private readonly seed: Uint8Array) {}

  /** The key is derived from the manager's secret key. It is stored nowhere, and a standby has it too. */
  static async derive(cipher: Pick<SecretCipher, 'derive'>): Promise<SigningKey> {
    return new SigningKey(Buffer.from(await cipher.derive('signing key of the apt repository'), 'hex'));
  }

  exportPublicKey(): string {
    return getKeys(this.seed, 'Directorate cluster', undefined, SIGNED_AT_SECONDS).publicKey;
  }

  /** Returns a cleartext message (RFC 9580, section 7). No line may start with a dash or end with a space. */
  signLines(lines: readonly string[]): string {
    const { fingerprint } = getKeyId(this.seed, SIGNED_AT_SECONDS);
    // The library signs a final line break whether the text has one or not, so the text must have one.
    const text = `${lines.join('\n')}\n`;
    const signature = signDetached(this.seed, text, fingerprint, SIGNED_AT_SECONDS);
    return `-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA512\n\n${text}\n${signature}`;
  }
}
