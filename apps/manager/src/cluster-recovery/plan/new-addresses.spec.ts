import { describe, expect, it } from 'vitest';
import { parseRecoverOptions } from '../options.js';
import { decideAddresses } from './new-addresses.js';
import { replaceRecordAddresses } from './zone-addresses.js';

const cluster = {
  addresses: [
    { address: '192.0.2.80', use: 'virtual IP' },
    { address: '192.0.2.25', use: 'mail address' },
  ],
  zones: [{ id: '1', name: 'shop.example', records: [{ type: 'A', value: '203.0.113.7' }] }],
} as const;

async function decide(host: string, flag: string): Promise<Record<string, string>> {
  const given = parseRecoverOptions(['kit', '--address', flag])?.addresses ?? new Map<string, string>();
  return Object.fromEntries(await decideAddresses(cluster, given, [{ address: host, prefixLength: 24 }], null));
}

describe(decideAddresses.name, () => {
  it('keeps a mail address that a provider routes, but only on request', async () => {
    const lost = { addresses: [{ address: '192.0.2.25', use: 'mail address', isRouted: true }], zones: [] } as const;
    const own = [{ address: '10.0.0.2', prefixLength: 32 }];
    await expect(decideAddresses(lost, new Map(), own, null)).rejects.toThrow('needs a free address');
    expect(await decideAddresses(lost, new Map([['192.0.2.25', '192.0.2.25']]), own, null)).toEqual(new Map());
  });

  it.each([
    ['2001:db8::2', '2001:db8:1::2', true],
    ['2001:db8::2', 'fd00::2', false],
    ['fd00:1::2', 'fd00::2', true],
    ['192.0.2.2', '10.0.0.2', true],
  ])('decides whether the node address %s becomes %s: %s', async (former, address, isMoved) => {
    const lost = { addresses: [{ address: former, use: 'node address' }], zones: [] } as const;
    const moves = await decideAddresses(lost, new Map(), [{ address, prefixLength: 24 }], null);
    expect(moves.get(former)).toBe(isMoved ? address : undefined);
  });

  it.each([
    ['keeps the addresses in the same network', '192.0.2.2', '', {}],
    [
      'keeps a routed virtual IP',
      '10.0.0.2',
      '192.0.2.80=192.0.2.80, 192.0.2.25 = 10.0.0.25',
      { '192.0.2.25': '10.0.0.25' },
    ],
    ['keeps an address that is now that of the host', '192.0.2.80', '', {}],
    [
      "lets services share the host's address",
      '10.0.0.2',
      '192.0.2.80=10.0.0.2,192.0.2.25=10.0.0.2',
      { '192.0.2.80': '10.0.0.2', '192.0.2.25': '10.0.0.2' },
    ],
    ['replaces an address that only a zone has', '192.0.2.2', '203.0.113.7=192.0.2.2', { '203.0.113.7': '192.0.2.2' }],
  ])('%s', async (_name, host, flag, expected) => {
    expect(await decide(host, flag)).toEqual(expected);
  });

  it.each([
    [
      '10.0.0.2',
      '192.0.2.25=10.0.0.25',
      'needs a free address in its network for each of these: the virtual IP 192.0.2.80.',
    ],
    ['192.0.2.2', '192.0.2.8=192.0.2.9', 'No service and no DNS record'],
    ['192.0.2.2', '192.0.2.80=192.0.2.25', 'belongs to another service'],
    ['192.0.2.2', '192.0.2.80=192.0.2.9,192.0.2.25=192.0.2.9', 'belongs to another service'],
    ['192.0.2.2', '192.0.2.80=192.0.2.255', 'is a reserved address'],
    ['192.0.2.2', '192.0.2.25=10.0.0.25', 'is not in a network of this host'],
    ['192.0.2.2', '192.0.2.80=2001:db8::1', 'two IPv4 or two IPv6 addresses'],
    ['192.0.2.2', '192.0.2.81', 'two IPv4 or two IPv6 addresses'],
  ])('on %s, refuses "%s"', async (host, flag, message) => {
    await expect(decide(host, flag)).rejects.toThrow(message);
  });
});

describe(replaceRecordAddresses.name, () => {
  const moves: Record<string, string> = { '192.0.2.8': '10.0.0.8', '2001:db8::8': '2001:db8:1::8' };

  it.each([
    ['A', '192.0.2.8', '10.0.0.8'],
    ['A', '192.0.2.80', '192.0.2.80'],
    ['AAAA', '2001:DB8:0::8', '2001:db8:1::8'],
    ['TXT', '"v=spf1 +IP4:192.0.2.8/32 ip6:2001:db8::8"', '"v=spf1 +IP4:10.0.0.8/32 ip6:2001:db8:1::8"'],
    ['TXT', '"v=spf1 ip4:192.0.2.8/29 ip4:192.0.2.81"', '"v=spf1 ip4:192.0.2.8/29 ip4:192.0.2.81"'],
    ['TXT', '"token ip4:192.0.2.8"', '"token ip4:192.0.2.8"'],
  ])('%s %s', (type, value, expected) => {
    expect(replaceRecordAddresses({ type, value }, (address) => moves[address]).value).toBe(expected);
  });
});
