import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cpanelMail } from '#libs/contracts';
import { readCpanelMail } from './cpanel-mail.js';

const HASH = `$6$salt$${'a'.repeat(86)}`;
const SHADOW = 'homedir/etc/shop.example/shadow';
const ZONE = 'dnszones/shop.example.db';
const PROVIDER = '@ MX 1 smtp.provider.example.';
const read = (files: Record<string, string>) =>
  readCpanelMail(new Map(Object.entries({ [ZONE]: '@ MX 0 shop.example.', ...files })), [
    'shop.example',
    'idle.example',
  ]);

/** Returns whether the cluster accepts the mail of a domain with one mailbox, and what the import says about that. */
function route(files: Record<string, string>, domain = 'shop.example'): [boolean | undefined, string] {
  const texts = new Map(Object.entries({ [`homedir/etc/${domain}/shadow`]: `ada:${HASH}:`, ...files }));
  const { domains, notes } = readCpanelMail(texts, [domain, 'idle.example']);
  return [domains[0]?.acceptsMail, notes.join('\n')];
}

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

  it("reports the owner's mail filters, but not the guard that cPanel puts into every filter file", () => {
    const guard = '# Exim filter\nif not first_delivery and error_message then finish endif\n';
    const rule = 'if\r\n $header_subject: contains "offer"\r\nthen\r\n finish\r\nendif\r\n';
    expect(route({ 'vf/shop.example': guard })[1]).not.toContain('filters');
    expect(route({ 'vf/shop.example': guard + rule })[1]).toContain('The mail filters of shop.example were skipped.');
  });

  it('keeps the addresses that cPanel refuses or discards away from the catch-all', () => {
    const aliases =
      'Left@shop.example: :fail: Gone, sorry\nnoreply@shop.example: :blackhole:\na%b@shop.example: :fail:';
    const { domains, notes } = read({ 'va/shop.example': `${aliases}\n*: ada@example.org` });
    expect(domains[0]?.blockedAddresses).toEqual(['left@shop.example', 'noreply@shop.example']);
    expect(notes).toEqual([expect.stringContaining('gets the mail for 1 addresses that cPanel blocked')]);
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

  describe('with a domain forwarder', () => {
    const files = {
      [SHADOW]: `ada:${HASH}:`,
      'va/shop.example': 'sales@shop.example: x@example.org\nleft@shop.example: :fail:\n*: default@example.org',
      'vad/shop.example': 'shop.example: Main.Example\r\n',
      'homedir/etc/main.example/shadow': `ada:${HASH}:\nbob:${HASH}:\nleft:${HASH}:`,
    };
    const OWN = { address: 'sales@shop.example', destinations: ['x@example.org'] };
    const BOB = { address: 'bob@shop.example', destinations: ['bob@main.example'] };

    it('forwards each address of the other domain that this one lacks', () => {
      const aliases = 'sales@main.example: y@example.org\njobs@main.example: bob@main.example\n*: :fail:';
      expect(read({ ...files, 'va/main.example': aliases })).toMatchObject({
        forwarders: [OWN, BOB, { address: 'jobs@shop.example', destinations: ['jobs@main.example'] }],
        notes: [expect.stringContaining('forwards only to the present addresses of main.example')],
      });
    });

    it('uses the catch-all and the blocked addresses of the other domain', () => {
      expect(
        read({ ...files, 'va/main.example': 'spam@main.example: :blackhole:\n*: bob@main.example' }),
      ).toMatchObject({
        domains: [{ blockedAddresses: ['left@shop.example', 'spam@shop.example'] }],
        forwarders: [OWN, BOB, { address: '*@shop.example', destinations: ['bob@main.example'] }],
      });
    });

    it('keeps its own addresses if those of the other domain do not fit the site', () => {
      const many = Array.from({ length: 500 }, (_, index) => `user${index}:${HASH}:`).join('\n');
      expect(read({ ...files, 'homedir/etc/main.example/shadow': many })).toMatchObject({
        forwarders: [OWN, { address: '*@shop.example' }],
        notes: [expect.stringContaining('too many forwarders')],
      });
    });

    it('names a domain whose addresses the backup does not have', () => {
      expect(read({ 'vad/shop.example': 'shop.example: far.example' })).toMatchObject({
        forwarders: [],
        notes: [expect.stringContaining('The mail for shop.example is no longer forwarded to far.example')],
      });
    });
  });

  it.each([
    ['@ MX 0 shop.example.', true],
    ['@ MX 20 backup.example.net.\n@ MX 5 mail\nmail CNAME @', true],
    ['@ MX 1 aspmx.example.net.\n@ MX 10 shop.example.', false],
    ['@ A nowhere', true],
  ])('with the zone %j, accepts mail: %s', (zone, acceptsMail) => {
    expect(read({ [SHADOW]: `ada:${HASH}:`, 'dnszones/shop.example.db': zone }).domains).toMatchObject([
      { acceptsMail },
    ]);
  });

  it.each([
    String.raw`@ IN TYPE257 \# 22 000569737375656C657473656E63727970742E6F7267`,
    '@ HTTPS 1 . alpn=h2',
    '_sip+d2t._tcp SRV 0 0 5060 sip\n  TXT a',
    'key TXT "v=spf1 mx -all',
    'www CNAME a\nwww A 192.0.2.1',
    'other.example. MX 0 mail.other.example.',
    'team MX nothing',
    '@ NSEC www ( A\n MX TXT )',
    '$TTL never',
    '$GENERATE 1-9 host$ A 192.0.2.$',
  ])('finds the MX before and after the line %j', (line) => {
    for (const join of [(mx: string) => `${mx}\n${line}`, (mx: string) => `${line}\n${mx}`]) {
      expect(route({ [ZONE]: join(PROVIDER) })).toEqual([false, expect.stringContaining('is smtp.provider.example')]);
      expect(route({ [ZONE]: join('@ MX 0 @') })).toEqual([true, '']);
    }
  });

  it.each([
    [String.raw`@ CLASS1 TYPE15 \# 9 0001 026d78 026e6c 00`, 'its MX is mx.nl'],
    ['@ MX 0 shop.example.\n@ MX 0 smtp.provider.example.', 'its MX is smtp.provider.example'],
    ['@ MX 0 mail\nmail CNAME in\nin CNAME smtp.provider.example.', 'its MX is smtp.provider.example'],
    ['@ MX 0 .', 'accepts no mail'],
    ['@ MX 0 @\n@ MX smtp.provider.example.', 'line 2: the value for the type MX'],
    ['@ MX 0 smtp.provider.com', 'line 1: "smtp.provider.com" has no final dot'],
    ['@ MX 0 smtp.provider.de', 'smtp.provider.de.shop.example has no address'],
    ['@ A 192.0.2.1\nshop.example MX 0 smtp.provider.example.', 'line 2: "shop.example" has no final dot'],
    [`@ A 192.0.2.1\nkey TXT ( "a"\n${PROVIDER}`, 'line 2: a parenthesis is not closed'],
    ['@ A 192.0.2.1\n@ INN MX 0 smtp.provider.example.', 'line 2: "INN" is not'],
    ['@ A 192.0.2.1\nMX 0 smtp.provider.example.', 'line 2: '],
    ['@ MX 10 @\n$INCLUDE mail.zone', 'line 2: "$INCLUDE"'],
    ['$ORIGIN a..b.\n@ MX 0 shop.example.', 'line 1: '],
    ['@ A 192.0.2.1\n@ MX 0 office\noffice A 198.51.100.9', 'office.shop.example has another address'],
    ['@ A 192.0.2.1\n@ MX 0 mail', 'mail.shop.example has no address'],
    ['@ A 192.0.2.1\n@ MX 0 mail\nmail NS ns.provider.example.', 'mail.shop.example has no address'],
    ['@ A 192.0.2.1\n@ MX 0 mail\n* CNAME smtp.provider.example.', 'mail.shop.example has no address'],
    ['@ A 192.0.2.1\n@ MX 0 mail\n* A 198.51.100.9', 'mail.shop.example has no address'],
    ['@ A 192.0.2.1\n@ MX 0 mail.idle.example.', 'no zone file for mail.idle.example'],
    ['@ MX 0 a\na CNAME b\nb CNAME a', 'loop'],
    ['<html>Not found</html>', 'no records'],
    ['', 'no records'],
  ])('leaves the mail of the zone %j to others, and says why', (zone, reason) => {
    expect(route({ [ZONE]: zone })).toEqual([false, expect.stringContaining(reason)]);
  });

  it.each([
    '@ A 192.0.2.1\n@ MX 0 mail\nmail CNAME shop.example.',
    '@ A 192.0.2.1\n@ MX 0 mail\nmail A 192.0.2.1',
    '@ A 198.51.100.9\n@ MX 0 mail\nmail A 192.0.2.1\nwebmail A 192.0.2.1',
    '@ MX 0 idle.example.',
  ])('accepts the mail of the zone %j', (zone) => {
    expect(route({ [ZONE]: zone })).toEqual([true, '']);
  });

  it('says how to accept the mail if the backup has no zone', () => {
    expect(route({})).toEqual([false, expect.stringMatching(/--accept-mail.* no zone file/)]);
  });

  it.each([
    ['news A 192.0.2.1\n@ MX 1 smtp.provider.example.', true],
    ['news A 192.0.2.1\n MX 1 smtp.provider.example.', false],
    ['news CNAME lists.provider.example.', false],
    ['news NS ns.provider.example.', false],
    ['@ A 192.0.2.1', false],
  ])('finds a subdomain in the zone above it, %j', (zone, acceptsMail) => {
    expect(route({ [ZONE]: zone }, 'news.shop.example')[0]).toBe(acceptsMail);
  });

  it.each([
    ['MXCHECK-shop.example=remote', false],
    ['MXCHECK-shop.example=secondary', false],
    ['MXCHECK-shop.example=0\nMXCHECK-other.example=remote', true],
  ])('follows the email routing %j, as the zone may be an unused copy', (settings, acceptsMail) => {
    expect(route({ [ZONE]: '@ MX 0 @', 'cp/shop': `USER=shop\n${settings}\n` })[0]).toBe(acceptsMail);
  });

  it('names the lines and quotas that it cannot read, after what it says about the domains', () => {
    const { notes } = read({
      [SHADOW]: `ada:${HASH}:\nbob\n`,
      'homedir/etc/shop.example/quota': 'ada:250M\n',
      'va/shop.example': '# comment\n\nsales@shop.example ada@shop.example\n',
      [ZONE]: PROVIDER,
    });
    expect(notes).toEqual([
      expect.stringContaining('its MX is'),
      expect.stringContaining('Line 2 of homedir/etc/shop.example/shadow'),
      expect.stringContaining('ada@shop.example has no quota'),
      expect.stringContaining('Line 3 of va/shop.example'),
    ]);
  });

  it('does not read files of any size', () => {
    expect(route({ [ZONE]: `@ MX 0 @${'\n'.repeat(500_000)}` })).toEqual([false, expect.stringContaining('too large')]);
    expect(() => read({ 'va/shop.example': 'a:b\n'.repeat(200_000) })).toThrow('more mailboxes or forwarders');
  });

  it('never accepts the mail of a provider, whatever lines surround its MX', async () => {
    const words = String.raw`@ www a..b IN 10 A MX TXT TYPE9 CNAME ( ) " ; \ \# $TTL $INCLUDE`.split(' ');
    const line = fc.array(fc.constantFrom('', ...words), { maxLength: 5 }).map((parts) => parts.join(' '));
    const lines = fc.array(line, { maxLength: 4 });
    let found = 0;
    const property = fc.property(lines, lines, (before, after) => {
      const [acceptsMail, notes] = route({ [ZONE]: ['@ A 192.0.2.1', ...before, PROVIDER, ...after].join('\n') });
      if (notes.includes('its MX is smtp.provider.example')) found += 1;
      return acceptsMail === false && notes !== '';
    });
    await fc.assert(property, { seed: 25, numRuns: 2000 });
    expect(found).toBeGreaterThan(500);
  });

  it('returns only what the manager accepts, whatever the files contain', async () => {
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
    const property = fc.property(
      text,
      text,
      text,
      fc.oneof(text, fc.constant('main.example')),
      (shadow, quota, aliases, target) => {
        const mail = read({
          [SHADOW]: shadow,
          'homedir/etc/shop.example/quota': quota,
          'va/shop.example': aliases,
          'vad/shop.example': `shop.example: ${target}`,
          'homedir/etc/main.example/shadow': quota,
          'va/main.example': aliases.replaceAll('shop', 'main'),
        });
        expect(cpanelMail.safeParse({ ...mail, notes: [] }).error).toBeUndefined();
        expect(
          [...mail.mailboxes, ...mail.forwarders].filter(({ address }) => !address.endsWith('@shop.example')),
        ).toEqual([]);
      },
    );
    await fc.assert(property, { seed: 25, numRuns: 2000 });
  });
});
