import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cpanelMail } from '#libs/contracts';
import { readCpanelMail } from './cpanel-mail.js';

const HASH = `$6$salt$${'a'.repeat(86)}`;
const SHADOW = 'homedir/etc/shop.example/shadow';
const read = (files: Record<string, string>) =>
  readCpanelMail(new Map(Object.entries(files)), ['shop.example', 'idle.example']);

describe(readCpanelMail.name, () => {
  it('reads mailboxes with their hashes and quotas, and says which need a new password', () => {
    const { domains, mailboxes, notes } = read({
      [SHADOW]: `ada:${HASH}:19000::::::\r\n\r\nbob:!!${HASH}:19000::::::\n../eve:${HASH}:\n`,
      'homedir/etc/shop.example/quota': 'ada:262144001\nbob:0\n',
    });
    expect(domains).toEqual([{ domain: 'shop.example', acceptsMail: true }]);
    expect(mailboxes).toEqual([
      { address: 'ada@shop.example', passwordHash: HASH, quotaMegabytes: 251 },
      { address: 'bob@shop.example', passwordHash: null, quotaMegabytes: 0 },
    ]);
    expect(notes).toEqual([
      expect.stringContaining('bob@shop.example needs a new password'),
      expect.stringContaining('../eve'),
    ]);
  });

  it.each([
    [
      'Sales@Shop.Example: Ada@shop.example, x+y@bücher.example',
      ['sales@shop.example ada@shop.example,x+y@xn--bcher-kva.example'],
      0,
    ],
    ['a@shop.example: b@example.org\na@shop.example: c@example.org', ['a@shop.example b@example.org,c@example.org'], 0],
    ['*: ada@example.org', ['*@shop.example ada@example.org'], 0],
    ['*: :fail: No Such User Here', [], 0],
    ['*: shop', [], 1],
    ['a@shop.example: "|/home/shop/run.php", b@example.org', ['a@shop.example b@example.org'], 1],
    ['a@other.example: b@example.org', [], 1],
  ])('reads the forwarders %j', (text, expected, noteCount) => {
    const { forwarders, notes } = read({ 'va/shop.example': text });
    expect([forwarders.map(({ address, destinations }) => `${address} ${destinations.join()}`), notes.length]).toEqual([
      expected,
      noteCount,
    ]);
  });

  it.each([
    ['@ MX 0 shop.example.', true],
    ['@ MX 20 backup.example.net.\n@ MX 5 mail', true],
    ['@ MX 1 aspmx.example.net.\n@ MX 10 shop.example.', false],
    ['@ A nowhere', true],
  ])('with the zone %j, accepts mail: %s', (zone, acceptsMail) => {
    expect(read({ [SHADOW]: `ada:${HASH}:`, 'dnszones/shop.example.db': zone }).domains).toMatchObject([
      { acceptsMail },
    ]);
  });

  it('returns only what the manager accepts, whatever the files contain', () => {
    const words = [
      'ada',
      '*',
      '@',
      'shop.example',
      ':',
      ': ',
      ',',
      '\n',
      '|',
      '"',
      '/',
      '..',
      HASH,
      '-1',
      '1e99',
      'Ü',
      ' ',
    ];
    const text = fc.array(fc.constantFrom(...words), { maxLength: 25 }).map((parts) => parts.join(''));
    const property = fc.property(text, text, text, (shadow, quota, aliases) => {
      const mail = read({ [SHADOW]: shadow, 'homedir/etc/shop.example/quota': quota, 'va/shop.example': aliases });
      expect(cpanelMail.safeParse({ ...mail, notes: [] }).error).toBeUndefined();
      expect(
        [...mail.mailboxes, ...mail.forwarders].filter(({ address }) => !address.endsWith('@shop.example')),
      ).toEqual([]);
    });
    fc.assert(property, { seed: 25, numRuns: 2000 });
  });
});
