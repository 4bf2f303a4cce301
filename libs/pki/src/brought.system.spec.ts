import { execFileSync } from 'node:child_process';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { missingIssuer, readBrought } from './brought.js';
import { certificatesIn } from './life.js';

let now: Date;
const folder = mkdtempSync(join(tmpdir(), 'directorate-brought-'));
const openssl = (...args: string[]): string =>
  execFileSync('openssl', args, { encoding: 'utf8', stdio: 'pipe', cwd: folder });
const file = (name: string): string => readFileSync(join(folder, name), 'utf8');

/** Root, intermediate and leaf certificates, as a company's CA issues them. `leaf.key` is in PKCS #8 format. */
beforeAll(() => {
  const ec = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];
  const ca = ['-addext', 'basicConstraints=critical,CA:true', '-days', '9'];
  openssl(
    'req',
    '-x509',
    ...ec,
    ...ca,
    '-subj',
    '/O=Example/CN=Example Root',
    '-keyout',
    'root.key',
    '-out',
    'root.pem',
  );
  const byRoot = ['-CA', 'root.pem', '-CAkey', 'root.key'];
  openssl(
    'req',
    '-x509',
    ...ec,
    ...ca,
    ...byRoot,
    '-subj',
    '/CN=Example Middle',
    '-keyout',
    'mid.key',
    '-out',
    'mid.pem',
  );
  const byMiddle = ['-CA', 'mid.pem', '-CAkey', 'mid.key', '-days', '9'];
  const name = [
    '-subj',
    '/CN=panel.example',
    '-addext',
    'subjectAltName=DNS:panel.example,DNS:*.lb.example,IP:192.0.2.7',
  ];
  openssl('req', '-x509', ...ec, ...byMiddle, ...name, '-keyout', 'leaf.key', '-out', 'leaf.pem');
  openssl(
    'req',
    '-x509',
    '-newkey',
    'rsa:2048',
    '-nodes',
    ...byMiddle,
    ...name,
    '-keyout',
    'rsa.key',
    '-out',
    'rsa.pem',
  );
  openssl('req', '-x509', ...ec, '-days', '9', '-subj', '/CN=nameless', '-keyout', 'no.key', '-out', 'no.pem');
  openssl('ec', '-in', 'leaf.key', '-out', 'sec1.key');
  openssl('rsa', '-in', 'rsa.key', '-traditional', '-out', 'pkcs1.key');
  openssl('pkey', '-in', 'leaf.key', '-aes256', '-passout', 'pass:secret', '-out', 'locked.key');
  openssl('rsa', '-in', 'rsa.key', '-traditional', '-aes256', '-passout', 'pass:secret', '-out', 'locked-old.key');
  now = new Date();
});
afterAll(() => rmSync(folder, { recursive: true }));

const subjects = (pem: string): string[] => certificatesIn(pem).map((one) => new X509Certificate(one).subject);

describe(readBrought.name, () => {
  it.each([
    ['PKCS #8', 'leaf.pem', 'leaf.key'],
    ['SEC 1', 'leaf.pem', 'sec1.key'],
    ['PKCS #8 of RSA', 'rsa.pem', 'rsa.key'],
    ['PKCS #1', 'rsa.pem', 'pkcs1.key'],
  ])('accepts a key in %s', (_form, certificate, key) => {
    const { keyPem, chainPem } = readBrought({ certificate: file(certificate), key: file(key) }, now);
    expect(keyPem).toMatch(/^-----BEGIN PRIVATE KEY-----\n/);
    expect(new X509Certificate(chainPem).checkPrivateKey(createPrivateKey(keyPem))).toBe(true);
  });

  it('returns the same result however the parts are ordered, saved and pasted', async () => {
    const parts = ['leaf.pem', 'mid.pem', 'root.pem', 'sec1.key', 'no.pem'].map(file);
    const ways: ((text: string) => string)[] = [
      (text) => text,
      (text) => text.replaceAll('\n', '\r\n'),
      (text) => `\ufeff${text}`,
      (text) => text.replaceAll(/^/gm, '    '),
      (text) => text.replaceAll('\n', '\\n'),
      (text) => `subject=CN = panel.example\nBag Attributes\n    localKeyID: 01\n${text}\n\n`,
      (text) => text.replaceAll(/^([A-Za-z0-9+/=]{64})\n/gm, '$1'),
    ];
    const order = fc.shuffledSubarray(parts, { minLength: parts.length });
    await fc.assert(
      fc.property(
        order,
        fc.array(fc.constantFrom(...ways), { minLength: 5, maxLength: 5 }),
        fc.nat(5),
        (all, how, cut) => {
          const written = all.map((text, at) => how[at]?.(text) ?? text);
          const [certificate, key] = [written.slice(0, cut).join(''), written.slice(cut).join('')];
          const texts = certificate === '' || key === '' ? { certificate: certificate + key } : { certificate, key };
          const { chainPem } = readBrought(texts, now);
          expect(subjects(chainPem)).toEqual(['CN=panel.example', 'CN=Example Middle']);
        },
      ),
      { seed: 11, numRuns: 60 },
    );
  });

  const day = 86_400_000;
  it.each([
    ['a key with a passphrase', 'leaf.pem', 'locked.key', 0, /encrypted with a passphrase \(ENCRYPTED PRIVATE KEY\)/],
    ['one in the old form', 'rsa.pem', 'locked-old.key', 0, /encrypted with a passphrase \(RSA PRIVATE KEY\)/],
    ['the key of another certificate', 'leaf.pem', 'rsa.key', 0, /does not match the certificate of panel\.example/],
    ['a key alone', 'leaf.key', 'leaf.key', 0, /has no certificate/],
    ['a certificate alone', 'leaf.pem', 'leaf.pem', 0, /has no private key/],
    ['what has ended', 'leaf.pem', 'leaf.key', 10 * day, /expired on/],
    ['what has not begun', 'leaf.pem', 'leaf.key', -day, /not valid before/],
    ['what covers no name', 'no.pem', 'no.key', 0, /covers no name/],
  ])('refuses %s', (_what, certificate, key, aheadMs, reason) => {
    const read = () =>
      readBrought({ certificate: file(certificate), key: file(key) }, new Date(now.getTime() + aheadMs));
    expect(read).toThrow(reason);
  });

  it('rejects text that is not PEM, and says what to do with a .pfx file', () => {
    expect(() => readBrought({ certificate: '0\u0082\u0003*binary' }, now)).toThrow(/not PEM/);
  });

  it('never throws anything but an invalid-input error', async () => {
    const whole = file('leaf.pem') + file('leaf.key');
    const damage = fc.tuple(fc.nat(whole.length), fc.nat(40), fc.string({ unit: 'binary', maxLength: 20 }));
    await fc.assert(
      fc.property(damage, ([at, length, instead]) => {
        try {
          readBrought({ certificate: whole.slice(0, at) + instead + whole.slice(at + length) }, now);
        } catch (error) {
          expect(error).toMatchObject({ code: 'invalid-input' });
        }
      }),
      { seed: 12, numRuns: 100 },
    );
  });
});

describe(missingIssuer.name, () => {
  it('names the missing issuer, unless the chain ends with a self-signed certificate', () => {
    expect(missingIssuer([file('leaf.pem')])).toBe('Example Middle');
    expect(missingIssuer([file('leaf.pem'), file('mid.pem')])).toBe('Example Root');
    expect(missingIssuer([file('no.pem')])).toBeNull();
  });
});
