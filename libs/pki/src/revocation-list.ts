import type { CaFiles } from './ca.js';
import { loadX509, privateKeyFromPem, SIGNING_ALGORITHM } from './x509.js';

/** Signs a certificate revocation list (RFC 5280 section 5) that lasts as long as the CA. Serial numbers are in hex. */
export async function createRevocationList(
  { caPem, caKeyPem }: CaFiles,
  serialNumbers: readonly string[],
  now: Date,
): Promise<string> {
  const x509 = await loadX509();
  const ca = new x509.X509Certificate(caPem);
  const list = await x509.X509CrlGenerator.create({
    issuer: ca.subjectName,
    thisUpdate: now,
    nextUpdate: ca.notAfter,
    // The library would write an empty list of extensions for an entry without a reason, which is not valid.
    entries: serialNumbers.map((serialNumber) => ({
      serialNumber,
      revocationDate: now,
      reason: x509.X509CrlReason.cessationOfOperation,
    })),
    signingKey: await privateKeyFromPem(caKeyPem),
    signingAlgorithm: SIGNING_ALGORITHM,
  });
  // The library's own label is `CRL`, which neither OpenSSL nor Go reads.
  return `${x509.PemConverter.encode(list.rawData, 'X509 CRL')}\n`;
}
