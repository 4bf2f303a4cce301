import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { createSecureContext, rootCertificates } from 'node:tls';
import { DomainError, type FieldFault } from '#libs/errors';
import { certificateFacts } from './facts.js';
import { pemBlocks, type PemBlock } from './pem-blocks.js';

/** PEM texts as users provide them. The key and the chain may be in the same text, in any order. */
export interface BroughtTexts {
  readonly certificate: string;
  /** Absent if the key is in the certificate text. */
  readonly key?: string | undefined;
}

/** A validated server certificate that is ready to be served. */
export interface BroughtCertificate {
  /** The certificate followed by its intermediate CAs, without the root. */
  readonly chainPem: string;
  /** PKCS #8. */
  readonly keyPem: string;
}

/** Object identifier of id-kp-serverAuth (RFC 5280 section 4.2.1.12). */
const SERVER_AUTH = '1.3.6.1.5.5.7.3.1';
const CONVERT = 'Convert it first: openssl pkcs12 -in FILE -nodes -out all.pem';

/** Reads the certificate, chain and key from PEM. Throws, with the reason, if they cannot be served to browsers. */
export function readBrought({ certificate, key }: BroughtTexts, now: Date): BroughtCertificate {
  const blocks = [...blocksOf('/certificate', certificate), ...(key === undefined ? [] : blocksOf('/key', key))];
  const certificates = blocks.filter(({ label }) => /^(X509 |TRUSTED )?CERTIFICATE$/.test(label)).map(readCertificate);
  const keys = blocks.filter(({ label }) => label.endsWith('PRIVATE KEY')).map(readKey);
  const keyPointer = key === undefined ? '/certificate' : '/key';
  if (certificates.length === 0) throw refused('/certificate', 'has no certificate', requestHint(blocks));
  if (keys.length === 0) {
    throw refused(
      keyPointer,
      'has no private key',
      'Provide the private key that was used to request the certificate.',
    );
  }
  const pair = pairOf(certificates, keys);
  if (pair === null) {
    const names = certificates.map((one) => certificateFacts(one.toString()).commonName).join(', ');
    throw refused(
      keyPointer,
      `does not match the certificate of ${names}`,
      'Provide the private key that was used to request the certificate.',
    );
  }
  assertUsable(pair.leaf, now);
  const chainPem = chainOf(pair.leaf, certificates).map(String).join('');
  const keyPem = pair.key.export({ type: 'pkcs8', format: 'pem' });
  try {
    createSecureContext({ cert: chainPem, key: keyPem });
  } catch (error) {
    const words = error instanceof Error ? error.message.replace(/^.*:/, '') : String(error);
    throw refused('/certificate', `cannot be used for TLS: ${words}`, 'Use RSA with 2048 bits or more, or P-256.');
  }
  return { chainPem, keyPem };
}

/**
 * Returns the name of the CA that is missing from the end of the chain. Null if the chain ends at a self-signed or
 * public root.
 */
export function missingIssuer(chain: readonly string[]): string | null {
  const last = new X509Certificate(chain.at(-1) ?? '');
  if (isOwnIssuer(last)) return null;
  const isPublic = rootCertificates.some((pem) => {
    const root = new X509Certificate(pem);
    return root.subject === last.issuer && last.verify(root.publicKey);
  });
  return isPublic ? null : (/^(?:CN|O)=(.*)$/m.exec(last.issuer.split('\n').reverse().join('\n'))?.[1] ?? last.issuer);
}

function blocksOf(pointer: string, text: string): PemBlock[] {
  const blocks = pemBlocks(text);
  if (blocks.length === 0) {
    throw refused(
      pointer,
      'is not PEM text: it has no line "-----BEGIN …-----"',
      `A .pfx or .p12 has both. ${CONVERT}`,
    );
  }
  const locked = blocks.find(({ isEncrypted }) => isEncrypted);
  if (locked !== undefined) {
    const hint = 'Remove the passphrase: openssl pkey -in KEY -out plain.key. The manager stores the key encrypted.';
    throw refused(pointer, `has a key that is encrypted with a passphrase (${locked.label})`, hint);
  }
  if (blocks.some(({ label }) => label === 'OPENSSH PRIVATE KEY')) {
    throw refused(
      pointer,
      'has a key for SSH, not for TLS',
      'Provide the private key that was used to request the certificate.',
    );
  }
  if (blocks.some(({ label }) => label === 'PKCS7')) {
    throw refused(pointer, 'is PKCS #7', 'Convert it first: openssl pkcs7 -in FILE -print_certs -out chain.pem');
  }
  return blocks;
}

const requestHint = (blocks: readonly PemBlock[]): string =>
  blocks.some(({ label }) => label.endsWith('CERTIFICATE REQUEST'))
    ? 'This is the signing request. Provide the certificate that the CA issued for it.'
    : 'Provide the certificate file, often called fullchain.pem.';

function readCertificate({ pem }: PemBlock): X509Certificate {
  try {
    return new X509Certificate(pem);
  } catch {
    throw refused('/certificate', 'has a certificate that cannot be read', 'Check that it was copied completely.');
  }
}

function readKey({ pem, label }: PemBlock): KeyObject {
  try {
    return createPrivateKey(pem);
  } catch {
    throw refused('/key', `has a key that cannot be read (${label})`, 'Check that it was copied completely.');
  }
}

/**
 * Finds the certificate that matches a key. If several certificates match, this picks the one that expires last,
 * because a renewed file may still contain the old certificate.
 */
function pairOf(
  certificates: readonly X509Certificate[],
  keys: readonly KeyObject[],
): { readonly leaf: X509Certificate; readonly key: KeyObject } | null {
  const pairs = certificates.flatMap((leaf) => {
    const key = keys.find((one) => leaf.checkPrivateKey(one));
    return key === undefined ? [] : [{ leaf, key }];
  });
  const endOf = ({ leaf }: { leaf: X509Certificate }): number => Date.parse(leaf.validTo);
  return pairs.sort((one, other) => endOf(other) - endOf(one))[0] ?? null;
}

function assertUsable(leaf: X509Certificate, now: Date): void {
  const { notBefore, notAfter, dnsNames } = certificateFacts(leaf.toString());
  if (Date.parse(notAfter) <= now.getTime()) {
    throw refused('/certificate', `expired on ${notAfter.slice(0, 10)}`, 'Provide the renewed certificate.');
  }
  if (Date.parse(notBefore) > now.getTime()) {
    throw refused(
      '/certificate',
      `is not valid before ${notBefore}`,
      "Wait until then, or correct the manager's clock.",
    );
  }
  const usages = leaf.keyUsage as readonly string[] | undefined;
  if (usages !== undefined && !usages.includes(SERVER_AUTH)) {
    throw refused('/certificate', 'is not for servers', 'Request one with the usage "TLS web server authentication".');
  }
  if (dnsNames.length === 0) {
    const hint =
      'Request one with a DNS name (subjectAltName). Browsers require it, and the manager selects the certificate by name, not by address.';
    throw refused('/certificate', 'covers no name', hint);
  }
}

/**
 * Orders the chain from the leaf upwards. The root is left out, because a client that lacks it would not trust it
 * anyway.
 */
function chainOf(leaf: X509Certificate, all: readonly X509Certificate[]): X509Certificate[] {
  const chain = [leaf];
  for (let last = leaf; !isOwnIssuer(last);) {
    const next = all.find((one) => !chain.includes(one) && last.checkIssued(one) && last.verify(one.publicKey));
    if (next === undefined) break;
    chain.push(next);
    last = next;
  }
  const [first = leaf, ...others] = chain;
  return [first, ...others.filter((one) => !isOwnIssuer(one))];
}

const isOwnIssuer = (one: X509Certificate): boolean => one.subject === one.issuer && one.verify(one.publicKey);

function refused(pointer: FieldFault['pointer'], message: string, hint: string): DomainError {
  return new DomainError('invalid-input', `The ${pointer.slice(1)} ${message}.`, {
    hint,
    faults: [{ pointer, message }],
  });
}
