import { expect, it } from 'vitest';
import { overlaySection } from '#libs/contracts';
import { splitPrefix } from '#libs/domain';
import type { ClusterView } from '../../fleet/machine-documents/cluster-view.js';
import { chooseOverlayNetworks } from './choose-networks.js';
import { numberNewHosts } from './overlay-hosts.js';
import { buildOverlaySections } from './overlay-sections.js';
import { listOverlayUses } from './overlay-uses.js';

const addressesOf = (text: string) => text.split(' ').map((one) => ({ prefixLength: 32, ...splitPrefix(one) }));

it("avoids a provider's network that takes a whole private range", () => {
  const networks = chooseOverlayNetworks('main', addressesOf('10.4.5.6/8 2001:db8::1/64'));
  expect(overlaySection.shape.networks.parse(networks).ipv4).toBe('172.29.74.0');
  expect(networks.ipv6).toMatch(/^fd.*::$/);
});

it.each(['', 'overlay', '10.1.0.0/16', '10.1.2.0/x', '203.0.113.0/24', 'fd00::/24', '10.4.5.0/24'])(
  'refuses the network "%s"',
  (network) => {
    expect(() => chooseOverlayNetworks('main', addressesOf('10.4.5.6'), network)).toThrow(
      expect.objectContaining({ code: 'invalid-input' }),
    );
  },
);

it('reuses free host numbers, and gives out none of the moving addresses', () => {
  const known = [{ machineId: '0', hostNumber: 2, publicKey: null }];
  const numbers = numberNewHosts(
    known,
    Array.from({ length: 300 }, (_, index) => String(index)),
  ).map((one) => one.hostNumber);
  expect([numbers[0], numbers[1], numbers.at(-1)]).toEqual([1, 3, 199]);
});

it("tries a common private network first, and never the overlay itself or Docker's bridge", () => {
  const members = [1, 2].map((number) => ({
    id: `node-${number}`,
    name: `node-${number}`,
    roles: [],
    addresses: addressesOf(`203.0.113.${number} 172.17.0.1/16 10.0.0.${number}/24 10.20.30.${number}/24`),
  }));
  const hosts = members.map(({ id }, index) => ({ machineId: id, hostNumber: index + 1, publicKey: id }));
  const networks = { ipv4: '10.20.30.0', ipv6: 'fd00:1::' };
  expect(buildOverlaySections({ networks, members, hosts, managerIds: ['node-2'] }).get('node-1')).toMatchObject({
    peers: [{ endpoints: ['10.0.0.2', '203.0.113.2'] }],
    managerAddresses: ['10.0.0.2', '203.0.113.2'],
  });
});

it('is not in use merely because roles, voters and connection sync have it as one more path', () => {
  const networks = { ipv4: '10.20.30.0', ipv6: 'fd00:1::' };
  const listUses = (address: string): string[] => {
    const sections = {
      writerRoles: { roles: [{ addresses: [{ address }], candidates: [{ addresses: ['192.0.2.1', '10.20.30.1'] }] }] },
      arbiter: { voters: [{ addresses: [address, '10.20.30.1'] }] },
      failover: { syncNetworkIp: networks.ipv4, groups: [{ ownAddress: address }] },
    };
    const view = {
      virtualIps: [],
      virtualServices: [],
      nodeAddresses: [{ address }],
      sections: new Map([['node', sections]]),
    };
    return listOverlayUses(view as unknown as ClusterView, networks);
  };
  expect(listUses('192.0.2.9')).toEqual([]);
  expect(listUses('10.20.30.9')).toHaveLength(4);
});
