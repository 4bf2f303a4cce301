import { generateKeyPair } from 'node:crypto';
import { promisify } from 'node:util';
import { MAIL_PORTS } from '#libs/contracts';
import type { TypedRecord } from '#libs/dns';
import { DKIM_SELECTOR } from './places.js';

interface DomainSettings {
  readonly acceptsMail: boolean;
  readonly dkimKey: { readonly publicKey: string };
}

/** The key is RSA, because large receivers do not verify Ed25519. The public key is in base64, as DNS has it. */
export async function createDkimKey(): Promise<{ privateKeyPem: string; publicKey: string }> {
  const { privateKey, publicKey } = await promisify(generateKeyPair)('rsa', {
    modulusLength: 2048,
    publicKeyEncoding: { type: 'spki', format: 'der' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  return { privateKeyPem: privateKey, publicKey: publicKey.toString('base64') };
}

/**
 * Lists the DNS records of a mail domain, with absolute names and unquoted texts. If another provider receives the
 * mail, that provider also sends, so the SPF and DMARC records are not the cluster's to decide.
 */
export function listMailRecords(
  domain: string,
  { acceptsMail, dkimKey }: DomainSettings,
  hostName: string,
): Omit<TypedRecord, 'ttl'>[] {
  const dkim = `v=DKIM1; k=rsa; p=${dkimKey.publicKey}`;
  const signing = { name: `${DKIM_SELECTOR}._domainkey.${domain}`, type: 'TXT', value: dkim } as const;
  if (!acceptsMail) return [signing];
  return [
    { name: domain, type: 'MX', value: `10 ${hostName}.` },
    { name: domain, type: 'TXT', value: `v=spf1 a:${hostName} ~all` },
    signing,
    { name: `_dmarc.${domain}`, type: 'TXT', value: 'v=DMARC1; p=none' },
    // Mail clients find their servers by these records (RFC 6186, RFC 8314).
    { name: `_imaps._tcp.${domain}`, type: 'SRV', value: `0 1 ${MAIL_PORTS.imaps} ${hostName}.` },
    { name: `_submissions._tcp.${domain}`, type: 'SRV', value: `0 1 ${MAIL_PORTS.submissions} ${hostName}.` },
  ];
}
