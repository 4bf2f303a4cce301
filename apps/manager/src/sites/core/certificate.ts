import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import { messageOf, type FieldFault } from '#libs/errors';
import { shownDomain } from '#libs/sites';
import type { CertificateStatusView } from './site.dto.js';

const BLOCK = /-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g;
const CHAIN_MAX = 10;

/** A certificate chain, in the order in which servers send it, and its private key. */
export interface FittingPair {
  readonly chain: string;
  readonly key: string;
}

/** Validates a certificate and key for these domains. `at` is their JSON Pointer in the input. */
export function checkedPair(
  { chain, key }: FittingPair,
  domains: readonly string[],
  now: Date,
  at: string,
): FittingPair | FieldFault {
  const fault = (field: string, message: string, hint?: string): FieldFault => ({
    pointer: `${at}${field}`,
    message,
    ...(hint === undefined ? {} : { hint }),
  });
  const certificates = certificatesIn(chain);
  if (certificates === null) return fault('/chain', 'contains no readable certificate', 'Use PEM format.');
  const privateKey = keyIn(key);
  if (privateKey === null) return fault('/key', 'is not a private key', 'Use PEM format without a password.');
  const own = certificates.find((one) => one.checkPrivateKey(privateKey));
  if (own === undefined) return fault('/key', 'does not belong to the certificate');
  const [begin, end] = [new Date(own.validFrom), new Date(own.validTo)];
  if (now > end) return fault('/chain', `expired on ${dayOf(end)}`, 'Renew it first.');
  if (now < begin) return fault('/chain', `is not valid before ${dayOf(begin)}`);
  const bare = domains.filter((domain) => !covers(own, domain));
  if (bare.length > 0) {
    const message = `is not valid for ${bare.map(shownDomain).join(', ')}`;
    return fault('/chain', message, `It is valid for ${namesOf(own).join(', ') || 'no domain'}.`);
  }
  const others = certificates.filter((one) => one !== own);
  const pair = { chain: [own, ...others].map((one) => one.toString().trim()).join('\n'), key: `${key.trim()}\n` };
  try {
    // Debian's OpenSSL has this security level. nginx loads a certificate only during a handshake, which would then fail.
    createSecureContext({ cert: pair.chain, key: pair.key, ciphers: 'DEFAULT:@SECLEVEL=2' });
    return pair;
  } catch (error) {
    return fault(
      '/chain',
      `cannot be used for TLS: ${messageOf(error)}`,
      'Use an ECDSA key or RSA with at least 2048 bits, signed with SHA-256.',
    );
  }
}

function certificatesIn(text: string): X509Certificate[] | null {
  const blocks = text.match(BLOCK) ?? [];
  if (blocks.length === 0 || blocks.length > CHAIN_MAX) return null;
  try {
    return blocks.map((block) => new X509Certificate(block));
  } catch {
    return null;
  }
}

function keyIn(text: string): KeyObject | null {
  try {
    return createPrivateKey(text);
  } catch {
    return null;
  }
}

/** Whether browsers accept a certificate for a domain. */
const covers = (certificate: X509Certificate, domain: string): boolean =>
  domain.startsWith('*.')
    ? namesOf(certificate).includes(domain)
    : certificate.checkHost(domain, { subject: 'never' }) !== undefined;

const namesOf = ({ subjectAltName = '' }: X509Certificate): string[] =>
  [...subjectAltName.matchAll(/DNS:([^,\s]+)/g)].flatMap(([, name]) => (name === undefined ? [] : name.toLowerCase()));

const dayOf = (date: Date): string => date.toISOString().slice(0, 10);

const seen = new Map<string, CertificateStatusView>();
const SEEN_MAX = 2000;

/** Summarises a stored certificate. The result is cached, because every listing of sites needs it. */
export function statusOfCertificate(chain: string): CertificateStatusView {
  const known = seen.get(chain);
  if (known !== undefined) return known;
  const own = new X509Certificate(chain);
  const issuer = /^(?:O|CN)=(.+)$/m.exec(own.issuer)?.[1] ?? own.issuer;
  const [notBefore, expiresAt] = [new Date(own.validFrom), new Date(own.validTo)];
  const status = { names: namesOf(own), issuer, notBefore, expiresAt };
  if (seen.size >= SEEN_MAX) seen.clear();
  seen.set(chain, status);
  return status;
}

/** Returns the names that the certificate does not cover. Browsers show a warning for them. */
export const uncovered = (chain: string, names: readonly string[]): string[] => {
  const own = new X509Certificate(chain);
  return names.filter((name) => !covers(own, name));
};
