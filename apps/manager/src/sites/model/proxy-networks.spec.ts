import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { servedProxy } from '#libs/contracts';
import { CLOUDFLARE_NETWORKS, parseNetworkList } from './proxy-networks.js';

it.each([
  '\uFEFF# Edges\r\n192.0.2.0/24 # Europe\r\n2001:DB8:0::1\r\n',
  '["192.0.2.0/24", "2001:db8::1", "192.0.2.0/24"]',
  '{"result": {"ipv4_cidrs": ["192.0.2.0/24"], "ipv6_cidrs": ["2001:db8::1/128"], "etag": "a1"}, "messages": ["ok"]}',
])('reads %j', (text) => {
  expect(parseNetworkList(text)).toEqual(['192.0.2.0/24', '2001:db8::1/128']);
});

it.each([
  ['', 'no networks'],
  ['{"error": "blocked", "client": "192.0.2.7"}', 'no networks'],
  ['<p>Your address 192.0.2.7 is blocked', 'entry 1 is not an IP address'],
  ['["192.0.2.0/24", "198.5', 'not valid JSON'],
  ['192.0.2.0/24\n198.51.100.0/2', 'entry 2 is so large'],
  ['["::/0"]', 'is so large'],
  ['192.0.2.0/33', 'not an IP address'],
  ['192.0.2.0/', 'not an IP address'],
  ['fe80::1%eth0', 'not an IP address'],
])('refuses %j', (text, message) => {
  expect(() => parseNetworkList(text)).toThrow(message);
});

it('reads text and JSON alike, and returns only what nodes accept', async () => {
  const entry = fc.oneof(fc.ipV4(), fc.ipV6(), fc.constantFrom(...CLOUDFLARE_NETWORKS));
  const property = fc.property(fc.array(entry, { minLength: 1 }), (entries) => {
    const networks = servedProxy.shape.networks.parse(parseNetworkList(entries.join('\n')));
    expect(parseNetworkList(JSON.stringify({ entries }))).toEqual(networks);
  });
  await fc.assert(property, { seed: 7 });
});
