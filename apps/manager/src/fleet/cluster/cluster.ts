import type { OverlayNetworks } from '#libs/net';
import type { ManagerPair } from './manager-pair.js';

/** With `one-nic`, all traffic uses one public network. `two-nic` adds a private network for cluster traffic. */
export const TOPOLOGIES = ['one-nic', 'two-nic'] as const;
export type Topology = (typeof TOPOLOGIES)[number];

/** The cluster record as other modules read it. */
export interface ClusterRecord {
  readonly id: string;
  /** Null until the cluster is set up. */
  readonly name: string | null;
  readonly topology: Topology | null;
  readonly quorumIp: string | null;
  readonly managerPair: ManagerPair | null;
  /** Null while the overlay network is off. */
  readonly overlay: OverlayNetworks | null;
  /** The epoch of the active manager. See `ManagerTerm`. */
  readonly epoch: number;
  /** Increases whenever the manager's addresses change. */
  readonly endpointsSequence: number;
}
