import { describe, expect, it } from 'vitest';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { DEFAULT_SPEC } from './group.js';
import { specFaults } from './spec-faults.js';

const ROUTED = { address: '203.0.113.8', prefixLength: 29 };
const machines = ['a', 'b'].map((name, index): ViewedMachine => ({
  id: name,
  name,
  roles: [],
  addresses: [{ address: `10.0.0.1${index}`, prefixLength: 24 }],
  agentPort: 7480,
  messages: 4,
  isInMaintenance: false,
  sections: ['writerRoles'],
  routedNetworks: [ROUTED],
}));
const asHosts = (addresses: readonly string[]) => addresses.map((address) => ({ address, prefixLength: 32 }));

function listFaults(aliases: readonly string[], virtualIps: readonly string[] = []): string[] {
  const identity = { roleId: 'r', name: 'phone', nodeId: 'a', addresses: asHosts(aliases), services: [], priority: 1 };
  return specFaults(
    { ...DEFAULT_SPEC, identities: [identity], standbyIds: ['b'] },
    {
      machines,
      quorumIp: null,
      virtualIps: asHosts(virtualIps).map(({ address }) => ({ address, prefixLength: 32, preferredDirectorId: null })),
      managerAddresses: [],
      others: [],
    },
  ).map(({ message }) => message);
}

describe("an identity's addresses", () => {
  it('may be in a network that a provider routes', () => {
    expect(listFaults(['203.0.113.9', '203.0.113.10'])).toEqual([]);
  });

  it('may not take a routed network away from a virtual IP', () => {
    expect(listFaults(['203.0.113.9'], ['203.0.113.10'])).toEqual([
      'is in 203.0.113.8/29, which the provider moves as a whole for the cluster',
    ]);
  });

  it('must otherwise be host addresses in a network of every candidate', () => {
    expect(listFaults(['10.0.0.50', '10.0.0.255', '198.51.100.9'])).toEqual([
      expect.stringContaining('broadcast'),
      'is in no network of a (10.0.0.10/24)',
    ]);
  });
});
