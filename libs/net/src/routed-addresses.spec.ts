import { expect, it } from 'vitest';
import { planRoleAddresses } from './role-addresses.js';

const own = { device: 'eth0', address: '203.0.113.5', prefixLength: 32 };
const internal = { device: 'eth1', address: '10.0.0.2', prefixLength: 24 };
const floating = { device: 'eth0', address: '198.51.100.7', prefixLength: 32 };
const desired = {
  guarded: new Set([floating.address]),
  carried: [{ ...floating, uplinkIp: own.address }],
  device: 'eth1',
};
const plan = (...addresses: (typeof own)[]) => planRoleAddresses(desired, { links: [], addresses });

it('puts a routed address on the uplink, once the uplink has its own address', () => {
  expect(plan(internal).add).toEqual([]);
  expect(plan(internal, own).add).toEqual([floating]);
  expect(plan(internal, own, floating)).toMatchObject({ add: [], remove: [] });
});

it("adds it again if a restart of networking has made it the source of the node's connections", () => {
  expect(plan(floating, own)).toMatchObject({ remove: [floating], add: [floating] });
});
