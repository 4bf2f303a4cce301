import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DNS_RECORD_TYPES } from '#libs/contracts';
import { DnsFault } from './dns-fault.js';
import { readTypedRecord } from './records.js';
import { decodeString } from './texts.js';
import { readEntries } from './tokens.js';
import { deriveRecords, listAllRecords, withoutDerived } from './whole-zone.js';
import { readZoneFile, renderZoneFile } from './zone-file.js';

const ZONE = 'shop.example';
const read = (text: string): string[] =>
  readZoneFile(text, ZONE).map(({ name, ttl, type, value }) => `${name} ${ttl} ${type} ${value}`);

describe(readZoneFile.name, () => {
  it.each([
    ['\uFEFFwww A 192.0.2.1\r\n\r\n', 'www 3600 A 192.0.2.1'],
    ['WWW.Shop.Example. in 1H30m aaaa 2001:DB8:0::1', 'www 5400 AAAA 2001:db8::1'],
    ['bücher CNAME münchen.example.', 'xn--bcher-kva 3600 CNAME xn--mnchen-3ya.example.'],
    [String.raw`\052.shop.example. A 192.0.2.1`, '* 3600 A 192.0.2.1'],
    [
      '$ORIGIN .\n$TTL 1D\nshop.example SOA ns. a. ( 1 2 3 4 5 )\n  MX 5 mx.shop.example.',
      '@ 86400 MX 5 mx.shop.example.',
    ],
    [
      'shop.example 3600 IN SOA a.ns.cloudflare.com. dns.cloudflare.com. 1 2 3 4 5\nwww.shop.example. 1 IN A 192.0.2.1',
      'www 300 A 192.0.2.1',
    ],
    [String.raw`_dmarc TXT "v=DMARC1\; p=none"`, '_dmarc 3600 TXT "v=DMARC1; p=none"'],
    ['$ORIGIN .\n$ORIGIN en.shop.example.\n00 MX 10 00', '00.en 3600 MX 10 00.en.shop.example.'],
    ['www\u00A0IN\u00A0A\u00A0192.0.2.1', 'www 3600 A 192.0.2.1'],
    [
      String.raw`@ IN TYPE257 \# 22 000569737375656C657473656E63727970742E6F7267`,
      '@ 3600 CAA 0 issue "letsencrypt.org"',
    ],
    [String.raw`www CLASS1 60 type1 \# 4 ( C0 000201 )`, 'www 60 A 192.0.2.1'],
    ['www TYPE1 192.0.2.1', 'www 3600 A 192.0.2.1'],
    [String.raw`@ TXT \# 3 026162`, '@ 3600 TXT "ab"'],
    [String.raw`@ TXT "\#" 3`, '@ 3600 TXT "#" "3"'],
    ['@ TYPE99 \\# 2 0161\n@ TYPE2 \\# 1 00\n@ TYPE6 \\# 1 00\n@ MX \\# 3 000000', '@ 3600 MX 0 .'],
    ['_sip+d2t._tcp SRV 0 0 5060 sip', '_sip+d2t._tcp 3600 SRV 0 0 5060 sip.shop.example.'],
    [
      '$ORIGIN _report._dmarc.shop.example.\nexample.net TXT v=DMARC1',
      'example.net._report._dmarc 3600 TXT "v=DMARC1"',
    ],
    ['@ HTTPS 1 . port=443 alpn="h3,h2"', '@ 3600 HTTPS 1 . alpn=h3,h2 port=443'],
    ['@ TXT “v=spf1\u00A0mx -all”', '@ 3600 TXT "v=spf1 mx -all"'],
    ['@ TXT v=spf1 mx -all ; mail', '@ 3600 TXT "v=spf1 mx -all"'],
    ['_dmarc TXT v=DMARC1; p=reject', '_dmarc 3600 TXT "v=DMARC1; p=reject"'],
    ['app CNAME zero', 'app 3600 CNAME zero.shop.example.'],
    ['4705 CNAME 4705.example.com.', '4705 3600 CNAME 4705.example.com.'],
    ['1 PTR host', '1 3600 PTR host.shop.example.'],
    ['@ 52w MX 0 .', '@ 604800 MX 0 .'],
    ['@ TXT "größe" plain', String.raw`@ 3600 TXT "gr\195\182\195\159e" "plain"`],
    [`key TXT "${'k'.repeat(300)}"`, `key 3600 TXT "${'k'.repeat(255)}" "${'k'.repeat(45)}"`],
    ['@ NS old.example.\n@ DNSKEY 257 3 13 AAAA\n@ SPF "v=spf1"\n@ A 192.0.2.1\n@ A 192.0.2.1', '@ 3600 A 192.0.2.1'],
  ])('reads %j', (text, record) => {
    expect(read(text)).toEqual([record]);
  });

  it.each([
    ['@ MX 10 mail.shop.example', /^line 1: .* no final dot, so it would mean mail.shop.example.shop.example/],
    ['; B\uFFFDro\n@ TXT "K\uFFFDln"', /^line 2: .* wrong encoding$/],
    ['b\uFFFDro A 192.0.2.1', /^line 1: /],
    ['key CNAME key.dkim.example.com', /^line 1: .* no final dot/],
    ['\n\nwww.shop.example A 192.0.2.1', /^line 3: .* no final dot/],
    ['www A 192.0.2.1\n TXT a\n CNAME @', /^line 3: www.shop.example already has a record of the type A/],
    ['www CNAME a\nwww CNAME b', /^line 2: .*only record of its name/],
    ['www CNAME a\nwww CAA 0 issue ca.example', /^line 1: .*only record of its name/],
    ['@ MX 0 .\n@ MX 10 mail', /^line 2: .*accepts no mail/],
    ['@ MX 10 mail\n@ MX 0 .', /^line 2: .*accepts no mail/],
    ['@ CNAME other.example.', /domain itself cannot have a CNAME/],
    ['$ORIGIN other.example.\nwww A 192.0.2.1', /^line 2: www.other.example is not in the zone/],
    ['notshop.example. A 192.0.2.1', /not in the zone/],
    ['$INCLUDE other.zone', /^line 1: "\$INCLUDE" is not supported/],
    ['a TXT "open\nb A 192.0.2.1', /^line 1: a quote is not closed/],
    ['\na TXT ( "x"\nb A 192.0.2.1', /^line 2: a parenthesis is not closed/],
    ['www A 192.0.2.256', /not an IPv4 address/],
    ['@ MX mail', /must look like this: 10 mail/],
    ['@ MX 10 192.0.2.1', /is an address, but a name is needed/],
    ['www RP a.example. b.example.', /"RP" is not a supported record type/],
    ['@ MX 10 mx.provider.de', /^line 1: .* no final dot, so it would mean mx.provider.de.shop.example/],
    ['@ CAA 0 issue “ca.example', /not ASCII, such as a curly quote/],
    ['@ HTTPS 0 cdn.example. port=443', /priority 0 has no parameters/],
    ['@ HTTPS 1 . mandatory=port', /parameter port is missing/],
    ['@ HTTPS 1 . key9=a', /"key9" is not a supported parameter/],
    ['@ LOC 91 N 4 E 2m', /type LOC must look like this/],
    [String.raw`www A \# 4 C00002`, /has 3 bytes, but its length says 4/],
    [String.raw`www A \# 5 C000020100`, /not valid for the type A/],
    [String.raw`www A \# 1 GG`, /hexadecimal digits/],
    [String.raw`@ MX \# 4 0001C00C`, /not valid for the type MX/],
    [String.raw`@ MX \# 7 0001 03612E62 00`, /not a valid name/],
    [String.raw`@ TYPE65280 \# 0`, /"TYPE65280" is not a supported record type/],
    ['www 300 400 A 192.0.2.1', /two TTLs/],
    ['$ORIGIN en.shop.example. www A 192.0.2.1', /needs exactly one value/],
    [`${'ü'.repeat(20_000)} A 192.0.2.1`, /not a valid name/],
    ['www 300 IN', /has no type/],
    [' A 192.0.2.1', /first record has no name/],
    ['a.*.b A 192.0.2.1', /not a valid name/],
    ['host SSHFP 4 2 ABCD', /has 4 digits, but this type of hash has 64/],
    [`child DS 1 13 2 ${'0'.repeat(64)}`, /no NS record that delegates it/],
    ['; nothing\n', /has no records/],
    [Array.from({ length: 1001 }, (_, n) => `h${n} A 192.0.2.1`).join('\n'), /^line 1001: a zone may have 1000/],
  ])('refuses file %#', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });

  it('either refuses data in the generic form with a reason, or reads a record that it can read again', async () => {
    const byte = fc.constantFrom(0, 0, 1, 1, 2, 3, 34, 46, 92, 97, 97, 192);
    const code = fc.constantFrom(1, 2, 5, 12, 15, 16, 28, 33, 35, 43, 44, 52, 257);
    let accepted = 0;
    const property = fc.property(code, fc.array(byte, { maxLength: 8 }), (type, bytes) => {
      let records;
      try {
        records = readZoneFile(`www TYPE${type} \\# ${bytes.length} ${Buffer.from(bytes).toString('hex')}`, ZONE);
      } catch (error) {
        return error instanceof DnsFault;
      }
      accepted += 1;
      return JSON.stringify(readZoneFile(renderZoneFile(ZONE, records), ZONE)) === JSON.stringify(records);
    });
    await fc.assert(property, { seed: 53, numRuns: 1500 });
    expect(accepted).toBeGreaterThan(50);
  });

  it('either refuses a file with a reason, or reads what it writes again unchanged', async () => {
    const words = [
      ...DNS_RECORD_TYPES,
      ...String.raw`@ www * ü a.b. . IN 0 10 1h 192.0.2.1 ::1 "a;b" \" \065 \9 ( ) ; " AB $TTL`.split(' '),
    ];
    const line = fc.array(fc.constantFrom(...words), { minLength: 1, maxLength: 5 }).map((parts) => parts.join(' '));
    let accepted = 0;
    const property = fc.property(fc.constantFrom('', 'www ', '@ TXT '), line, (start, rest) => {
      let records;
      try {
        records = readZoneFile(start + rest, ZONE);
      } catch (error) {
        return error instanceof DnsFault;
      }
      accepted += 1;
      return JSON.stringify(readZoneFile(renderZoneFile(ZONE, records), ZONE)) === JSON.stringify(records);
    });
    await fc.assert(property, { seed: 53, numRuns: 3000 });
    expect(accepted).toBeGreaterThan(300);
  });
});

describe(readTypedRecord.name, () => {
  it.each([
    ['', 'MX', '10 mail', '@', '10 mail.shop.example.'],
    ['shop.example', 'MX', '10  ASPMX.example.net', '@', '10 aspmx.example.net.'],
    [' www.shop.example ', 'CNAME', '@', 'www', 'shop.example.'],
    ['_dmarc', 'TXT', 'v=DMARC1; p=none', '_dmarc', '"v=DMARC1; p=none"'],
    ['key._domainkey', 'TXT', '( "v=DKIM1; "\n  "p=AB" ) ; comment', 'key._domainkey', '"v=DKIM1; " "p=AB"'],
    ['@', 'MX', '0 .', '@', '0 .'],
    ['_imap._tcp', 'SRV', '0 0 0 .', '_imap._tcp', '0 0 0 .'],
    ['s1._domainkey', 'CNAME', 's1._domainkey.example.net.', 's1._domainkey', 's1._domainkey.example.net.'],
    ['@', 'TXT', '“v=spf1 mx -all”', '@', '"v=spf1 mx -all"'],
    ['@', 'TXT', '\u200Bv=spf1\u00A0mx -all', '@', '"v=spf1 mx -all"'],
    ['@', 'CAA', '0 issue “letsencrypt.org”', '@', '0 issue "letsencrypt.org"'],
    ['@', 'CAA', '0 issue ca.example; account=1', '@', '0 issue "ca.example; account=1"'],
    [
      '@',
      'NAPTR',
      '1 0 s SIP+D2T "" _sip+d2t._tcp.shop.example',
      '@',
      String.raw`1 0 "s" "SIP+D2T" "" _sip\+d2t._tcp.shop.example.`,
    ],
    ['@', 'SVCB', '1 . ipv6hint=2001:DB8::1 mandatory=ipv6hint', '@', '1 . mandatory=ipv6hint ipv6hint=2001:db8::1'],
    ['@', 'CAA', '0 ISSUE ca.example', '@', '0 issue "ca.example"'],
  ] as const)('reads %j %s %j', (name, type, value, storedName, storedValue) => {
    const stored = readTypedRecord({ name, type, value }, ZONE);
    expect(stored).toEqual({ name: storedName, type, ttl: 3600, value: storedValue });
    expect(readTypedRecord(stored, ZONE)).toEqual(stored);
  });

  it.each([String.raw`v=DKIM1\; p=AB`, 'v=DKIM1; p=AB" "CD'])(
    'refuses %s, which has lost its outer quotes',
    (value) => {
      expect(() => readTypedRecord({ name: 'key', type: 'TXT', value }, ZONE)).toThrow('copied from a zone file');
    },
  );

  it('keeps every byte of a text, on one line of the zone file', async () => {
    const text = fc.string({ unit: 'binary', maxLength: 300 }).map((any) => `a${any.replaceAll(/[\r\n]/g, '')}z`);
    const property = fc.property(text, (value) => {
      const file = renderZoneFile(ZONE, [readTypedRecord({ name: '@', type: 'TXT', value }, ZONE)]);
      const [, record, ...others] = readEntries(file);
      const strings = record?.tokens.slice(4).map((token) => decodeString(token.text)) ?? [];
      expect([Buffer.concat(strings).toString(), others]).toEqual([value, []]);
    });
    await fc.assert(property, { seed: 53, numRuns: 200 });
  });
});

describe('derived records', () => {
  const context = {
    zone: ZONE,
    siteNames: [ZONE, `www.${ZONE}`, `*.${ZONE}`, `a.team.${ZONE}`, 'other.example'],
    siteAddresses: ['192.0.2.80'],
    nameServers: [`ns1.${ZONE}`, 'ns.example.net'],
    nameServerAddresses: ['192.0.2.53', '2001:db8::53'],
  };
  const derive = (file: string): string[] =>
    deriveRecords(context, readZoneFile(file, ZONE)).map(({ name, type }) => `${name} ${type}`);

  it("give way to the owner's addresses, aliases and delegations, but not to other records", () => {
    expect(derive('www TXT a')).toEqual(['@ NS', '@ NS', '@ A', 'www A', '* A', 'a.team A', 'ns1 A', 'ns1 AAAA']);
    expect(derive('@ AAAA ::1\nwww CNAME cdn.example.\nteam NS ns.example.\nns1 A 192.0.2.1')).toEqual([
      '@ NS',
      '@ NS',
      '* A',
    ]);
  });

  it("do not become the owner's records when an export is imported again", () => {
    const own = readZoneFile('www A 192.0.2.80\nwww A 192.0.2.81\n@ MX 10 mail.example.', ZONE);
    const exported = renderZoneFile(ZONE, listAllRecords(context, own, { serial: 7, contact: 'a.b@example.net' }));
    expect(exported).toContain(String.raw`ns1.shop.example. a\.b.example.net. 7 `);
    expect(withoutDerived(context, readZoneFile(exported, ZONE))).toEqual(own);
  });
});
