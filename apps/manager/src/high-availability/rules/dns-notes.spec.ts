import { expect, it } from 'vitest';
import { type DnsFacts, findNatObstacles, listDnsNotes } from './dns-notes.js';

const NOTHING: DnsFacts = { zones: [], sites: [], nameServers: null, mail: null, services: [] };
const SHOP = { names: ['shop.example'], zoneNames: [], from: ['203.0.113.5'], to: ['198.51.100.7'] };
const listChanges = (facts: Partial<DnsFacts>): string[] => listDnsNotes({ ...NOTHING, ...facts }).slice(1);

it('has the old AAAA record deleted if the new address is only IPv4', () => {
  expect(listChanges({ sites: [{ ...SHOP, from: [...SHOP.from, '2001:db8::5'] }] })).toEqual([
    'DNS for shop.example: change A from 203.0.113.5 to 198.51.100.7, and delete AAAA 2001:db8::5.',
  ]);
});

it("leaves out only the names in the site's own zones", () => {
  const site = { ...SHOP, names: ['shop.example', 'www.shop.example', 'myshop.example'], zoneNames: ['shop.example'] };
  expect(listChanges({ sites: [site] })).toEqual([expect.stringMatching(/^DNS for myshop\.example:/)]);
});

it('finds the old address in the records that an owner has written', () => {
  const records = [
    { name: 'ftp', type: 'A', ttl: 60, value: '203.0.113.5' },
    { name: 'office', type: 'A', ttl: 60, value: '203.0.113.50' },
    { name: '@', type: 'TXT', ttl: 60, value: '"v=spf1 +ip4:203.0.113.5/32 -all"' },
  ] as const;
  const facts = { sites: [{ ...SHOP, zoneNames: SHOP.names }], zones: [{ domain: 'shop.example', records }] };
  expect(listChanges(facts)).toEqual([expect.stringContaining('ftp A'), expect.stringContaining('@ TXT')]);
});

it('refuses to publish a private address in place of a public one', () => {
  const hidden = { ...SHOP, to: ['10.0.0.80'] };
  expect(findNatObstacles({ ...NOTHING, sites: [hidden, hidden], mail: hidden })).toHaveLength(2);
  expect(findNatObstacles({ ...NOTHING, sites: [SHOP, { ...hidden, from: ['10.0.0.1'] }] })).toEqual([]);
});
