import { DIRECTOR_FAILOVER } from '../../support/covered.js';
import type { Suite } from '../../support/scenario.js';
import { networkChanges } from './network-changes.js';
import { privateNetwork } from './private-network.js';
import { TwoNetworks } from './two-networks.js';
import { virtualMac } from './virtual-mac.js';
import { vlan } from './vlan.js';
import { outsideSubnet } from './outside-subnet.js';

const NETWORK = ['libs/net', 'apps/node-agent/src/network'];

/** A cluster with a public and a private network, behind a router. */
export const twoNetworks: Suite<TwoNetworks> = {
  name: 'network',
  file: 'test/scenarios/nodes/network/network-suite.ts',
  covers: NETWORK,
  scenarios: [
    { ...privateNetwork, covers: [...NETWORK, 'apps/manager/src/fleet/cluster'] },
    { ...virtualMac, covers: [...NETWORK, ...DIRECTOR_FAILOVER] },
    { ...networkChanges, covers: [...NETWORK, 'apps/manager/src/nodes/network'] },
    { ...vlan, covers: [...NETWORK, ...DIRECTOR_FAILOVER] },
    { ...outsideSubnet, covers: DIRECTOR_FAILOVER },
  ],
  up: (place) => TwoNetworks.up(place),
  traces: (networks) => networks.traces(),
  down: ({ cluster }) => cluster.down(),
};
