import 'reflect-metadata';
import { KeyObject, webcrypto } from 'node:crypto';
import { type Extension, SubjectAlternativeNameExtension, X509CertificateGenerator } from '@peculiar/x509';

const RSA = { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256', publicExponent: Uint8Array.of(1, 0, 1), modulusLength: 2048 };
const DAY_MS = 86_400_000;
const ISSUER = 'CN=Benchmark CA';

export type IssueCertificate = (domain: string) => Promise<{ readonly chain: string; readonly key: string }>;

/** Returns a function that issues certificates of the usual size: RSA 2048 with one intermediate. All share one key. */
export async function createIssuer(): Promise<IssueCertificate> {
  const keys = await webcrypto.subtle.generateKey(RSA, true, ['sign', 'verify']);
  const sign = async (subject: string, extensions: Extension[]): Promise<string> => {
    const certificate = await X509CertificateGenerator.create({
      subject,
      extensions,
      issuer: ISSUER,
      notBefore: new Date(Date.now() - DAY_MS),
      notAfter: new Date(Date.now() + 80 * DAY_MS),
      signingAlgorithm: RSA,
      publicKey: keys.publicKey,
      signingKey: keys.privateKey,
    });
    return certificate.toString('pem');
  };
  const intermediate = await sign(ISSUER, []);
  const key = KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' });
  return async (domain) => {
    const names = new SubjectAlternativeNameExtension(
      [domain, `www.${domain}`].map((value) => ({ type: 'dns', value })),
    );
    return { chain: `${await sign(`CN=${domain}`, [names])}\n${intermediate}\n`, key };
  };
}
