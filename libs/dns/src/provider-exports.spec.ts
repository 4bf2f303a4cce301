import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DnsFault } from './dns-fault.js';
import { describeRemarks } from './line-remarks.js';
import { readTypedRecord } from './records.js';
import { examineZoneFile } from './zone-file.js';
import { ZoneRecords } from './zone-rules.js';

const ZONE = 'shop.example';

function examine(text: string): Record<'records' | 'faults' | 'notes', string[]> {
  const { records, faults, notes } = examineZoneFile(text, ZONE);
  return {
    records: records.map(({ name, ttl, type, value }) => `${name} ${ttl} ${type} ${value}`),
    faults: describeRemarks(faults, 100),
    notes: describeRemarks(notes, 100),
  };
}
const matching = (...patterns: RegExp[]): unknown[] =>
  patterns.map((pattern): unknown => expect.stringMatching(pattern));

const CLOUDFLARE = `;; Domain:     shop.example.
shop.example\t3600\tIN\tSOA\tada.ns.cloudflare.com. dns.cloudflare.com. 2051234567 10000 2400 604800 3600
shop.example.\t86400\tIN\tNS\tada.ns.cloudflare.com.
app.shop.example.\t1\tIN\tA\t192.0.2.1 ; the app cf_tags=cf-proxied:true
ftp.shop.example.\t120\tIN\tA\t192.0.2.2 ; cf_tags=cf-proxied:false
shop.example.\t1\tIN\tCNAME\tshop.pages.example. ; cf_tags=cf-proxied:false
help.shop.example.\t1\tIN\tCNAME\tdesk.example. ; cf_tags=cf-flatten-cname,cf-proxied:false
help.shop.example.\t1\tIN\tMX\t10 mx.desk.example.
shop.example.\t1\tIN\tHTTPS\t1 . alpn="h3,h2"
`;
const CLI53 = String.raw`$ORIGIN shop.example.
@ 900 IN SOA ns-1.awsdns-01.org. awsdns-hostmaster.amazon.com. 1 7200 900 1209600 86400
@ 86400 AWS ALIAS A d1.cloudfront.net. Z2FDTNDATAQYW2 false
cdn 86400 AWS ALIAS A d1.cloudfront.net. Z2FDTNDATAQYW2 false
cdn 86400 AWS ALIAS AAAA d1.cloudfront.net. Z2FDTNDATAQYW2 false
old 86400 AWS ALIAS A www $self false
www 86400 AWS ALIAS A app $self false
app 60 IN A 192.0.2.2 ; AWS routing="FAILOVER" failover="SECONDARY" identifier="spare"
app 60 IN A 192.0.2.1 ; AWS routing="FAILOVER" failover="PRIMARY" healthCheckId="1" identifier="main one"
\052 60 IN A 192.0.2.3 ; AWS routing="MULTIVALUE" identifier="a"
\052 60 IN A 192.0.2.4 ; AWS routing="MULTIVALUE" identifier="b"
`;
const ROUTE_53_SETS = [
  { Name: 'shop.example.', Type: 'NS', TTL: 172_800, ResourceRecords: [{ Value: 'ns-1.awsdns-01.org.' }] },
  { Name: 'shop.example.', Type: 'MX', TTL: 300, ResourceRecords: [{ Value: '1 mx.provider.de' }] },
  {
    Name: String.raw`\052.shop.example.`,
    Type: 'TXT',
    TTL: 60,
    ResourceRecords: [{ Value: String.raw`"\303\244" "b"` }],
  },
  { Name: 'lb.shop.example.', Type: 'A', AliasTarget: { HostedZoneId: 'Z1', DNSName: 'a.elb.amazonaws.com.' } },
  {
    Name: 'a.shop.example.',
    Type: 'A',
    SetIdentifier: 'new',
    Weight: 1,
    TTL: 60,
    ResourceRecords: [{ Value: '192.0.2.1' }],
  },
  {
    Name: 'a.shop.example.',
    Type: 'A',
    SetIdentifier: 'old',
    Weight: 9,
    TTL: 60,
    ResourceRecords: [{ Value: '192.0.2.2' }],
  },
];
const ROUTE_53 = `{"ResourceRecordSets": [\n${ROUTE_53_SETS.map((set) => JSON.stringify(set)).join(',\n')}\n]}`;
const GODADDY = `; Domain: shop.example
$ORIGIN shop.example.
@\t3600\t IN \tSOA\tns01.domaincontrol.com. dns.jomax.net (
\t\t2026120101 28800 7200 604800 3600 )
@\t600\t IN \tA\tParked
blog\t600\t IN \tA\tWebsiteBuilder Site
www\t3600\t IN \tCNAME\t@
_sip._tls.@\t3600\t IN \tSRV\t100 1 443 sipdir.voice.example
@\t3600\t IN \tMX\t0\tsmtp.secureserver.net
`;
const GOOGLE = `---
kind: dns#resourceRecordSet
name: shop.example.
rrdatas:
- '"v=DKIM1; k=rsa;
  p=AB"'
- '"second"'
ttl: 300
type: TXT
---
kind: dns#resourceRecordSet
name: shop.example.
rrdatas:
- lb.example.
ttl: 300
type: ALIAS
---
kind: dns#resourceRecordSet
name: geo.shop.example.
routingPolicy:
  geo: {}
ttl: 30
type: A
`;
const AZURE = `; \tExported zone file from Azure DNS
$TTL 300
$ORIGIN shop.example
@ 3600 IN SOA ns1-01.azure-dns.com. azuredns-hostmaster.microsoft.com (
              1 3600 300 2419200 300 )
  172800 IN NS ns1-01.azure-dns.com.
  3600 IN MX 0 shop-example.mail.protection.outlook.com
mail 3600 IN CNAME server1
cdn 3600 AZURE ALIAS A /subscriptions/1/resourceGroups/web/providers/Microsoft.Cdn/profiles/a
`;
const DIGITAL_OCEAN = `$ORIGIN shop.example.
$TTL 1800
shop.example. IN SOA ns1.digitalocean.com. hostmaster.shop.example. 1798000000 10800 3600 604800 1800
key._domainkey.shop.example. 3600 IN TXT t=y; k=rsa; p=AB+/=
shop.example. 3600 IN TXT verified (by "us"
`;
const CPANEL = String.raw`; cPanel first:110.0.17 (update_time):1798000000 Cpanel::ZoneFile::VERSION:1.3 hostname:old.example
$TTL 14400
shop.example. 86400 IN SOA ns1.old.example. root.old.example. (
  2026120101 ;Serial Number
  3600 1800 1209600 86400 )
shop.example. 14400 IN MX 0 shop.example.
default._domainkey 14400 IN TXT "v=DKIM1; k=rsa; p=AB" CD+/EF\;
shop.example. 14400 IN TYPE257 \# 22 000569737375656C657473656E63727970742E6F7267
`;

describe('the export of', () => {
  it('Cloudflare keeps mail where a flattened CNAME is in its way', () => {
    expect(examine(CLOUDFLARE)).toEqual({
      records: [
        'app 300 A 192.0.2.1',
        'ftp 120 A 192.0.2.2',
        'help 300 MX 10 mx.desk.example.',
        '@ 300 HTTPS 1 . alpn=h3,h2',
      ],
      faults: matching(/^line 6: .*even if a provider flattens it/, /^line 7: .*only record of its name/),
      notes: matching(/^line 4: Cloudflare's proxy/),
    });
  });

  it('Route 53 by cli53 resolves aliases, and does not turn a failover into round robin', () => {
    expect(examine(CLI53)).toEqual({
      records: [
        'cdn 86400 CNAME d1.cloudfront.net.',
        'old 60 A 192.0.2.1',
        'www 60 A 192.0.2.1',
        'app 60 A 192.0.2.1',
        '* 60 A 192.0.2.3',
        '* 60 A 192.0.2.4',
      ],
      faults: matching(/^line 3: aliases are not supported/, /^line 8: the failover routing .* only line 9/),
      notes: matching(/^line 9: .*all visitors get/, /^lines 4-5: .*became a CNAME/, /^lines 6-7: .*copy .* app.shop/),
    });
  });

  it('Route 53 in JSON has complete names and octal escapes', () => {
    expect(examine(ROUTE_53)).toEqual({
      records: [
        '@ 300 MX 1 mx.provider.de.',
        String.raw`* 60 TXT "\195\164" "b"`,
        'lb 300 CNAME a.elb.amazonaws.com.',
        'a 60 A 192.0.2.2',
      ],
      faults: matching(/^line 6: the weighted routing .* only line 7/),
      notes: matching(/^line 7: /, /^line 5: /),
    });
  });

  it('GoDaddy lacks final dots, and has words for addresses', () => {
    expect(examine(GODADDY)).toEqual({
      records: [
        'www 3600 CNAME shop.example.',
        '_sip._tls 3600 SRV 100 1 443 sipdir.voice.example.',
        '@ 3600 MX 0 smtp.secureserver.net.',
      ],
      faults: matching(/^line 5: "Parked" stands for a page at GoDaddy/, /^line 6: "WebsiteBuilder"/),
      notes: [],
    });
  });

  it('Google Cloud DNS is YAML', () => {
    expect(examine(GOOGLE)).toEqual({
      records: ['@ 300 TXT "v=DKIM1; k=rsa; p=AB"', '@ 300 TXT "second"'],
      faults: matching(/^line 12: aliases are not supported/, /^line 19: .*routing policy/),
      notes: [],
    });
  });

  it('Azure DNS lacks the final dots of its origin and targets', () => {
    expect(examine(AZURE)).toEqual({
      records: ['@ 3600 MX 0 shop-example.mail.protection.outlook.com.', 'mail 3600 CNAME server1.shop.example.'],
      faults: matching(/^line 9: .*alias of an Azure resource/),
      notes: [],
    });
  });

  it('DigitalOcean has texts without quotes', () => {
    expect(examine(DIGITAL_OCEAN).records).toEqual([
      'key._domainkey 3600 TXT "t=y; k=rsa; p=AB+/="',
      String.raw`@ 3600 TXT "verified (by \"us\""`,
    ]);
  });

  it('cPanel has half-quoted keys and CAA records as bytes', () => {
    expect(examine(CPANEL)).toEqual({
      records: [
        '@ 14400 MX 0 shop.example.',
        'default._domainkey 14400 TXT "v=DKIM1; k=rsa; p=AB" "CD+/EF;"',
        '@ 14400 CAA 0 issue "letsencrypt.org"',
      ],
      faults: [],
      notes: [],
    });
  });
});

describe('a file with faults', () => {
  it('has all of them named, and keeps the lines after them', () => {
    const text = 'a A 1\nb TXT ( "open"\nc A 192.0.2.1\nd A 1\n$INCLUDE x\ne TXT "open\n  A 192.0.2.2';
    expect(examine(text)).toMatchObject({
      records: ['c 3600 A 192.0.2.1', 'e 3600 A 192.0.2.2'],
      faults: matching(/^lines 1, 4: "1" is not/, /^line 2: a parenthesis/, /^line 5: /, /^line 6: a quote/),
    });
  });

  it('gives no record the name or origin from before a faulty line', () => {
    const text = 'a A 192.0.2.1\nb! A 192.0.2.2\n  TXT b\n$ORIGIN c!\nd A 192.0.2.3\ne.shop.example. A 192.0.2.4';
    expect(examine(text)).toMatchObject({
      records: ['a 3600 A 192.0.2.1', 'e 3600 A 192.0.2.4'],
      faults: matching(/^line 2/, /^line 3: .*name of line 2/, /^line 4/, /^line 5: .*depends on line 4/),
    });
  });

  it('is not suspected of a forgotten dot for a name that it has, and gets a note for one that it lacks', () => {
    expect(examine('@ MX 1 mx.eu\nmx.eu A 192.0.2.1\n@ MX 2 mx.provider.hosting')).toMatchObject({
      faults: [],
      notes: matching(/^line 3: .*means mx.provider.hosting.shop.example, which the file does not have/),
    });
  });

  it('names every line even if there are more causes than sentences', () => {
    const faults = Array.from({ length: 150 }, (_, index) => ({ line: index + 1, message: `cause ${index}` }));
    expect(describeRemarks(faults, 100).slice(98)).toEqual(matching(/^line 99: cause 98/, /^lines 100-150: other/));
  });

  it.each([
    [ROUTE_53.slice(0, -30), /not valid JSON, perhaps because it is cut off/],
    ['{"ResourceRecordSets": [], "NextToken": "a"}', /only the first page/],
    ['{"result": []}', /Export a zone file in the BIND format/],
    ['kind: dns#resourceRecordSet\nname: [', /not valid YAML/],
    ['nonsense\n'.repeat(1001), /more than 1000 lines are faulty/],
    ['a TXT (\n'.repeat(1000), /parentheses of more than 10 records/],
  ])('is refused as a whole in case %#', (text, message) => {
    expect(() => examine(text)).toThrow(message);
  });

  it('either is refused, or yields records that the API accepts unchanged, wherever it is damaged', async () => {
    const file = fc.constantFrom(CLOUDFLARE, CLI53, ROUTE_53, GODADDY, GOOGLE, AZURE, DIGITAL_OCEAN, CPANEL);
    const damage = fc.constantFrom('', ' ', '\n', '"', '(', ')', ';', '\\', '.', '@', '$', '“', '+', '=');
    let accepted = 0;
    const property = fc.property(file, fc.nat(), fc.nat(12), damage, (text, at, length, inserted) => {
      const start = at % text.length;
      let records;
      try {
        ({ records } = examineZoneFile(text.slice(0, start) + inserted + text.slice(start + length), ZONE));
      } catch (error) {
        return error instanceof DnsFault;
      }
      accepted += 1;
      const checked = new ZoneRecords(ZONE);
      for (const record of records) checked.add(readTypedRecord(record, ZONE));
      return JSON.stringify(checked.finish()) === JSON.stringify(records);
    });
    await fc.assert(property, { seed: 58, numRuns: 2000 });
    expect(accepted).toBeGreaterThan(1200);
  });
});
