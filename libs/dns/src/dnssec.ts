import { createHash, generateKeyPairSync } from 'node:crypto';

/** ECDSA with P-256 and SHA-256 (RFC 6605). */
const DNSSEC_ALGORITHM = 13;
/** The key signs both the zone and itself. */
const DNSKEY_FLAGS = 257;
const DNSKEY_PROTOCOL = 3;
const SHA_256 = 2;
const POINT_BYTES = 64;

export interface SigningKey {
  readonly privateKeyPem: string;
  /** In base64, as in a DNSKEY record. */
  readonly publicKey: string;
}

/** What a registrar needs in order to publish a DS record. */
export interface DelegationSigner {
  readonly keyTag: number;
  readonly algorithm: number;
  readonly digestType: number;
  readonly digest: string;
}

export function createSigningKey(): SigningKey {
  const { privateKey, publicKey } = generateKeyPairSync('ec', {
    namedCurve: 'P-256',
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'der' },
  });
  return { privateKeyPem: privateKey, publicKey: publicKey.subarray(-POINT_BYTES).toString('base64') };
}

/** Computes the DS record of a zone's key (RFC 4034 section 5.1.4 and appendix B). */
export function computeDelegationSigner(zone: string, publicKey: string): DelegationSigner {
  const head = Buffer.of(DNSKEY_FLAGS >> 8, DNSKEY_FLAGS & 0xff, DNSKEY_PROTOCOL, DNSSEC_ALGORITHM);
  const key = Buffer.concat([head, Buffer.from(publicKey, 'base64')]);
  const sum = key.reduce((total, byte, index) => total + (index % 2 === 0 ? byte << 8 : byte), 0);
  const name = [...zone.split('.'), ''].flatMap((label) => [Buffer.of(label.length), Buffer.from(label)]);
  return {
    keyTag: (sum + (sum >> 16)) & 0xff_ff,
    algorithm: DNSSEC_ALGORITHM,
    digestType: SHA_256,
    digest: createHash('sha256')
      .update(Buffer.concat([...name, key]))
      .digest('hex')
      .toUpperCase(),
  };
}

/** Returns the values of the DS and DNSKEY records. A registrar asks for one of them. */
export function describeSigningKey(zone: string, publicKey: string): { readonly ds: string; readonly dnskey: string } {
  const { keyTag, algorithm, digestType, digest } = computeDelegationSigner(zone, publicKey);
  return {
    ds: `${keyTag} ${algorithm} ${digestType} ${digest}`,
    dnskey: `${DNSKEY_FLAGS} ${DNSKEY_PROTOCOL} ${algorithm} ${publicKey}`,
  };
}
