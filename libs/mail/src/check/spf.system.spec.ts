import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Lookups } from './lookups.js';
import { SpfFault } from './spf-record.js';
import { SpfEvaluation } from './spf.js';
import { type DnsTable, resolveFrom } from './testing/dns-table.js';

const HOST = { hostName: 'mail.hosting.example', address: '203.0.113.25' };
const DOMAINS = ['a.example', 'b.example', 'c.example'];
const FIXED: DnsTable = {
  'A mail.hosting.example': [HOST.address],
  'A near.example': ['203.0.113.26'],
  'A 25.113.0.203.list.example': ['127.0.0.2'],
  'A b.example': ['192.0.2.1'],
  'MX a.example': ['10 near.example'],
  'MX b.example': ['10 near.example', '20 mail.hosting.example'],
  'PTR 25.113.0.203.in-addr.arpa': [HOST.hostName],
};
const PYSPF = `
import json, spf, sys
def look_up(name, kind, *_):
    read = {'TXT': lambda text: [text.encode()], 'MX': lambda text: (int(text.split()[0]), text.split()[1])}.get(kind, str)
    return [((name, kind), read(value)) for value in table.get(f'{kind} {name}', [])]
spf.DNSLookup = look_up
for table in json.load(sys.stdin):
    print(spf.check2('${HOST.address}', 'postmaster@a.example', '${HOST.hostName}')[0])`;

const mechanism = fc.constantFrom(
  ...DOMAINS.map((domain) => `include:${domain}`),
  ...'a a/24 a:near.example a:near.example/30 A:near.example/31//64 mx mx/24 mx:b.example ptr:hosting.example'.split(
    ' ',
  ),
  ...'all ip4:203.0.113.25 ip4:203.0.113.99/24 ip4:192.0.2.0/24 ip6:2001:db8::/32 exists:%{ir}.list.example'.split(' '),
);
const odd = fc.constantFrom(...'ip4:203.0.113 ip4:203.0.113.25/33 include: all:x a:host mx, x=y redirect=c.example'.split(' ')); // prettier-ignore
const term = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.tuple(fc.constantFrom('', '', '+', '-', '~', '?'), mechanism).map((parts) => parts.join('')),
  },
  { weight: 1, arbitrary: odd },
);
// pyspf refuses an unknown modifier that occurs twice, which RFC 7208 section 6 allows.
const record = fc.uniqueArray(term, { maxLength: 5 }).map((terms) => ['v=spf1', ...terms].join(' '));
const records = fc.oneof(
  { weight: 9, arbitrary: fc.tuple(record) },
  { weight: 1, arbitrary: fc.array(record, { maxLength: 2 }) },
);
const table = fc.tuple(records, records, records).map((all): DnsTable => ({
  ...FIXED,
  ...Object.fromEntries(all.map((one, index) => [`TXT ${DOMAINS[index]}`, one])),
}));

async function evaluate(dns: DnsTable): Promise<string> {
  try {
    return (await new SpfEvaluation(new Lookups(resolveFrom(dns)), 'a.example', HOST).evaluate()) ?? 'none';
  } catch (error) {
    if (error instanceof SpfFault) return 'permerror';
    throw error;
  }
}

it('evaluates SPF records as pyspf does', async () => {
  const tables = await fc.sample(table, { seed: 7208, numRuns: 1000 });
  const printed = execFileSync('/usr/bin/python3', ['-c', PYSPF], { input: JSON.stringify(tables), encoding: 'utf8' });
  const expected = printed.trimEnd().split('\n');
  expect(new Set(expected).size).toBe(6);
  for (const [index, dns] of tables.entries()) expect(await evaluate(dns), JSON.stringify(dns)).toBe(expected[index]);
});
