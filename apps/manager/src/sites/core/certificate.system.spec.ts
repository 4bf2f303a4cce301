import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { checkedPair } from './certificate.js';

function check(...kind: string[]) {
  const subject = ['-subj', '/CN=shop', '-addext', 'subjectAltName=DNS:shop.example'];
  const args = ['req', '-x509', '-nodes', '-keyout', '-', ...subject, '-newkey', ...kind];
  const pem = execFileSync('openssl', args, { encoding: 'utf8', stdio: 'pipe' });
  return checkedPair({ chain: pem, key: pem }, ['shop.example'], new Date(), '');
}

it('refuses a certificate with which every handshake of nginx would fail', () => {
  expect(check('rsa:1024')).toMatchObject({
    pointer: '/chain',
    message: expect.stringContaining('too small') as string,
  });
  expect(check('rsa:2048')).toHaveProperty('chain');
  expect(check('ec', '-pkeyopt', 'ec_paramgen_curve:P-256')).toHaveProperty('chain');
});
