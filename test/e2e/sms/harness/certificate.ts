import { ulid } from 'ulid';
import { createCa, issueServerCertificate } from '#libs/pki';

/** A certificate for a name, and what a client needs to trust it. */
export async function newCertificate(servername = 'sms.example'): Promise<{
  certificate: { chain: string; key: string };
  trust: { ca: string; servername: string };
}> {
  const now = new Date();
  const ca = await createCa({ clusterId: ulid(), now, years: 1 });
  const { certificatePem, keyPem } = await issueServerCertificate({ ...ca, dnsNames: [servername], now, days: 10 });
  return { certificate: { chain: certificatePem, key: keyPem }, trust: { ca: ca.caPem, servername } };
}
