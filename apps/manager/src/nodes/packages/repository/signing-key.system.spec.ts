import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { SigningKey } from './signing-key.js';

const directory = mkdtempSync(join(tmpdir(), 'signing-key-'));
afterAll(() => rmSync(directory, { recursive: true }));

const keyOf = (number: number): SigningKey => new SigningKey(hash('sha256', String(number), 'buffer'));

/** Splits the message as apt does, and checks it with the program of Debian 12 or that of Debian 13. */
function isAccepted(program: string, key: SigningKey, message: string): boolean {
  const [, text = '', signature = ''] = /\n\n(.*?)\n(-----BEGIN PGP SIGNATURE.*)/s.exec(message) ?? [];
  const keyring = Buffer.from(/\n\n([^]*?)\n[=-]/.exec(key.exportPublicKey())?.[1] ?? '', 'base64');
  for (const [name, data] of Object.entries({ text, signature, keyring })) writeFileSync(join(directory, name), data);
  const { status, error } = spawnSync(program, ['--keyring', './keyring', 'signature', 'text'], { cwd: directory });
  if (error !== undefined) throw error;
  return status === 0;
}

describe.each(['gpgv', 'sqv'])('%s', (program) => {
  it('accepts the signatures of many keys, also those whose numbers start with a zero byte', () => {
    for (let number = 0; number < 200; number += 1) {
      const key = keyOf(number);
      expect(isAccepted(program, key, key.signLines(['Origin: Directorate', ' 1 Packages'])), `key ${number}`).toBe(
        true,
      );
    }
  }, 120_000);

  it("refuses another cluster's signature, and a changed text", () => {
    const message = keyOf(1).signLines(['Origin: Directorate']);
    expect(isAccepted(program, keyOf(2), message)).toBe(false);
    expect(isAccepted(program, keyOf(1), message.replace('Origin', 'Label'))).toBe(false);
  });
});
