import type { PurgePeer } from '#libs/contracts';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';

/**
 * The app servers form a ring, and each asks those at these distances. A purge then reaches all of them in a few steps,
 * even while three are down, and no agent has more than eight open questions.
 */
const DISTANCES = [1, 2, 3, 4, 8, 16, 32, 64];
const ADDRESSES_MAX = 4;

type Server = Pick<ViewedMachine, 'id' | 'roles' | 'agentPort'>;

/** Chooses the app servers from which a node learns of purges of the page cache. */
export function choosePurgePeers<Machine extends Server>(
  machine: Machine,
  machines: readonly Machine[],
  addressesOf: (peer: Machine) => readonly string[],
): PurgePeer[] {
  const ring = machines.filter(({ roles }) => roles.includes('app-server')).sort((a, b) => (a.id < b.id ? -1 : 1));
  const position = ring.findIndex(({ id }) => id === machine.id);
  return DISTANCES.filter((distance) => distance < ring.length).flatMap((distance) => {
    const peer = ring[(position + distance) % ring.length];
    const addresses = peer === undefined ? [] : addressesOf(peer).slice(0, ADDRESSES_MAX);
    return peer === undefined || addresses.length === 0 ? [] : { machineId: peer.id, addresses, port: peer.agentPort };
  });
}
