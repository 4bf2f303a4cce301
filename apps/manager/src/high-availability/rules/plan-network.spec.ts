import { expect, it } from 'vitest';
import type { Facts } from './facts.js';
import type { Layout } from './layout.js';
import { listNetworkNotes } from './plan-network.js';

const OWN = '192.0.2.2';
const [first, second, lost] = ['first', 'second', 'lost'].map((id) => ({ id, name: id }));
const sites = [{ id: 'shop', address: OWN }];
const mail = { service: { spec: { address: OWN } } };

function listNotes(ownerId: string, users: object, choices: object): string[] {
  const empty = { managerPair: null, mail: null, stores: [], databases: [], services: [], sites: [], dnsAddresses: [] };
  const layout = { first, second, lost: null, overlay: null, addresses: [], siteAddresses: [], mailAddress: null };
  return listNetworkNotes(
    { ...empty, nodeAddresses: [{ address: OWN, nodeId: ownerId }], ...users } as unknown as Facts,
    { ...layout, ...choices } as unknown as Layout,
  );
}

it('has one note for the own address of a dead server', () => {
  expect(listNotes('lost', { sites, mail }, { lost })).toEqual([
    expect.stringContaining('own address of the lost server'),
  ]);
});

it('names what a pairing leaves at an address that cannot fail over', () => {
  const users = { sites, dnsAddresses: [OWN] };
  expect(listNotes('first', users, {})).toEqual([expect.stringMatching(/cannot fail over.*1 site, the DNS service/)]);
  expect(listNotes('first', { ...users, mail }, { siteAddresses: ['192.0.2.80'], mailAddress: '192.0.2.25' })).toEqual(
    [],
  );
});
