import { expect, it } from 'vitest';
import { AddressBook } from '../../load-balancing/addresses/address-book.js';
import type { Facts } from './facts.js';
import type { Layout } from './layout.js';
import { findNetworkObstacles } from './network-obstacles.js';
import { planSteps } from './plan-steps.js';

const hostWith = (id: string, ...addresses: string[]) => ({
  id,
  name: id,
  roles: ['director', 'app-server'],
  addresses: addresses.map((address) => ({ address, prefixLength: address.includes(':') ? 64 : 24 })),
});
const first = hostWith('first', '192.0.2.2', '2001:db8::2');
const siteAddresses = ['192.0.2.80', '2001:db8::80'];
const facts = {
  nodes: [first],
  nodeAddresses: first.addresses.map((one) => ({ ...one, nodeId: first.id })),
  stores: [{ id: 'main', name: 'main', kind: 'machine', nodeId: first.id, replica: null }],
  virtualIps: siteAddresses,
  managerPair: null,
  overlay: null,
  mail: null,
  databases: [],
  services: [],
  addressProviders: [],
  movableAddresses: [],
} as unknown as Facts;
const layout = {
  first,
  second: hostWith('second', '192.0.2.3'),
  siteAddresses,
  addresses: [],
  witness: null,
  lost: null,
  overlay: null,
  mailAddress: null,
  skipDrill: true,
} as unknown as Layout;

const findDetour = (choices: object) =>
  planSteps(facts, { ...layout, ...choices }).find(({ goal }) => goal.kind === 'detour');

it('announces that IPv6 pauses if the second server cannot answer for it', () => {
  expect(findDetour({})?.title).toBe('Balance 192.0.2.2 to both servers');
  expect(planSteps(facts, layout).find(({ goal }) => goal.kind === 'not-serving')?.impact).toContain(
    'do not answer at 2001:db8::2',
  );
});

it.each([
  ['a common network', { second: hostWith('second', '192.0.2.3', '2001:db8::3') }],
  ['the future overlay', { overlay: { ipv4: '10.213.74.0', ipv6: 'fd00::' } }],
])('balances IPv6 through %s', (_name, choices) => {
  expect(findDetour(choices)?.title).toBe('Balance 192.0.2.2 and 2001:db8::2 to both servers');
});

it.each([
  ['2001:db8::80', '192.0.2.81', 1],
  ['2001:db8::81', '192.0.2.80', 1],
  ['2001:db8::80', '192.0.2.80', 0],
])('refuses site addresses only if they have other partners: %s with %s', (address, pairedWith, count) => {
  const addressBook = new AddressBook([{ address, pairedWith, publicAddress: null }]);
  expect(findNetworkObstacles({ ...facts, addressBook }, layout, [])).toHaveLength(count);
});
