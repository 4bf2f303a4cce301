import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readPublicKeys } from './pasted-keys.js';
import { encodeStrings, keyBlobOf, keyFingerprintOf } from './ssh-wire.js';

// These keys and the fingerprint come from ssh-keygen(1).
const ED25519 = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHePfsLQ0nLhZcmyhs+ixoT1bCvYynQOpufkkRw6KCc7';
const FINGERPRINT = 'SHA256:s6a8FVwoccRLzFzP9xOD8UCQwmbHymnoP4UpQl1gsO4';
const ECDSA =
  'ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBE1B8OZlgA79XYHY0ys70oQFrTs9z1T+3RSxGQc67A1RekIkO1s7y6mSqcRJ4visQbTNowWFglJqPJVYYEcGkac=';
const RSA =
  'ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAABAQC1/E6pQ88oczvSAkEL6rcD2y2IyrjEHu4IknEu8zFtEhAvVy5OM6+r2aljASJ0jTN4554liYVFpTrTRez4EkCnFuq94NmCRxW1AY0S6J+vALPbH6TEJRr7gEs4Csu6iln+a9DSHJpaAqszqVPMhf3u8RDWH+Yhnbzjb++502ZMiTGG3F9O/1s2qg8b9CsaXtyQI6VC+i/fhUhG0sUeRfVg0uFdI/MZVNjXPvDwD4pMduZ/QGw4SUTy3X19X6KqDt/J3yy6I728hiMBVojaPHDFVe/kXVZq5HxZljP7LnBDPiLjLdvcuN1uLgZyjV5u0qkjFKrEZNhvLw6bllzpGvf9';
const SHORT_RSA =
  'ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQCrlt+fPy0LajpasLzTaqOaZN1m8jzjB1cgGDeqrAiWxxoK1JSEBxDeW402LKozRR+STr6A6uYmFQdbGeyOdXDqK2uO9O+PmTBkcPKPbA7BONwCEbCKAiO7pU+QrAhbMOE6UwFZSwDtNAwlVKGMi9u09uTaNbyMTYwIu6i1e4P4rw==';

const wrap = (text: string, width: number): string[] => text.match(new RegExp(`.{1,${width}}`, 'g')) ?? [];
const asRfc4716 = (key: string, ...headers: string[]): string =>
  ['---- BEGIN SSH2 PUBLIC KEY ----', ...headers, ...wrap(keyBlobOf(key), 64), '---- END SSH2 PUBLIC KEY ----'].join(
    '\r\n',
  );
const keyOfType = (type: string): string => `${type} ${encodeStrings(type, 'one', 'two').toString('base64')}`;

describe('pasted public keys', () => {
  it.each([
    ['a .pub file', `${ED25519} ada@laptop\n`, [`${ED25519} ada@laptop`]],
    ['a file from Notepad', `\uFEFF${RSA} Ada Lovelace\r\n`, [`${RSA} Ada Lovelace`]],
    ['an authorized_keys file', `# ours\n\n  ${ED25519}\n${ECDSA}\tb\n${ED25519} again`, [ED25519, `${ECDSA} b`]],
    ['harmless options', `no-pty,environment="A=ssh-rsa \\"b\\", c",restrict ${ED25519} a`, [`${ED25519} a`]],
    ['a comment that looks like a type', `${ED25519} ssh-key-2026`, [`${ED25519} ssh-key-2026`]],
    ["PuTTYgen's file", asRfc4716(RSA, 'Comment: "rsa-key-20260101"'), [`${RSA} rsa-key-20260101`]],
    ['a continued header', asRfc4716(ECDSA, 'Subject: ada', 'Comment: one \\', 'two'), [`${ECDSA} one two`]],
    ['both formats', `${ED25519}\n${asRfc4716(RSA)}\n${ECDSA}`, [ED25519, RSA, ECDSA]],
    [
      'a key from a mail',
      `ssh-rsa\n${wrap(keyBlobOf(RSA), 72).join('\n')}\nada@pc\n${ECDSA}`,
      [`${RSA} ada@pc`, ECDSA],
    ],
    ['an empty field', ' \n', []],
  ])('are read from %s', (_what, text, keys) => {
    expect(readPublicKeys([text])).toEqual({ keys });
  });

  it.each([
    ['-----BEGIN OPENSSH PRIVATE KEY-----\nsecret', 'private key'],
    ['PuTTY-User-Key-File-3: ssh-ed25519\r\nPrivate-Lines: 1\r\nsecret', 'private key'],
    ['-----BEGIN PUBLIC KEY-----\nsecret', 'ssh-keygen -i'],
    [`256 ${FINGERPRINT} ada (ED25519)`, 'fingerprint'],
    [`from="192.0.2.1,192.0.2.2" ${ED25519}`, 'the option from'],
    [`no-pty,command="rsync --server" ${ED25519}`, 'the option command'],
    [RSA.slice(0, -20), 'incomplete'],
    [`${ECDSA.slice(0, -9)}AAAAAAAA=`, 'damaged'],
    [`${ED25519} a ${RSA}`, 'two keys'],
    [SHORT_RSA, '1024 bits'],
    [keyOfType('ssh-dss'), 'DSA'],
    [keyOfType('sk-ssh-ed25519@openssh.com'), 'FIDO'],
    [keyOfType('ssh-ed25519-cert-v01@openssh.com'), 'certificate'],
    ['secret', 'not a public key'],
  ])('are refused with the cause, and without the text (%#)', (text, cause) => {
    const read = JSON.stringify(readPublicKeys([ED25519, text]));
    expect(read).toContain(cause);
    expect(read).not.toContain('secret');
  });

  it('are either refused, or stored as plain lines that read the same again', async () => {
    const pieces = fc.constantFrom(
      ED25519,
      RSA,
      asRfc4716(ECDSA, 'Comment: a'),
      '\n',
      '\r\n',
      ' ',
      '"',
      'no-pty ',
      '#',
    );
    const texts = fc.array(fc.oneof({ arbitrary: pieces, weight: 4 }, fc.string({ unit: 'binary' })));
    await fc.assert(
      fc.property(texts, (parts) => {
        const read = readPublicKeys([parts.join('')]);
        if ('fault' in read) return;
        expect(read.keys.join(' ')).not.toMatch(/[\p{Cc}\p{Cs}]/u);
        expect(readPublicKeys(read.keys)).toEqual(read);
      }),
      { seed: 38, numRuns: 300 },
    );
  });

  it('have the fingerprint that OpenSSH shows', () => {
    expect(keyFingerprintOf(`${ED25519} a comment`)).toBe(FINGERPRINT);
  });
});
