import { execFileSync } from 'node:child_process';

/** Makes a self-signed certificate with its key, as an admin would bring it. */
export function makeCertificatePair(days: number, names: readonly string[]): { chain: string; key: string } {
  const request = [
    'req',
    '-x509',
    '-newkey',
    'ec',
    '-pkeyopt',
    'ec_paramgen_curve:P-256',
    '-nodes',
    '-days',
    `${days}`,
  ];
  const subject = ['-subj', '/CN=test', '-addext', `subjectAltName=${names.map((name) => `DNS:${name}`).join(',')}`];
  const both = execFileSync('openssl', [...request, ...subject, '-keyout', '-'], { encoding: 'utf8', stdio: 'pipe' });
  const chainStart = both.indexOf('-----BEGIN CERTIFICATE-----');
  return { chain: both.slice(chainStart), key: both.slice(0, chainStart) };
}
