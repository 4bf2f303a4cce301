import type { AddressProvider, DirectorVirtualService } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import type { OverlayNetworks } from '#libs/net';
import type { NetworkPath } from '../machines/network-paths.js';
import type { SettingsLayers } from './settings-layers.js';

/** An IP address with its prefix length in bits. */
export interface NetworkAddress {
  readonly address: string;
  readonly prefixLength: number;
}

/** The fields of a member node that configuration documents depend on. */
export interface ViewedMachine {
  readonly id: string;
  readonly name: string;
  readonly roles: readonly MachineRole[];
  readonly addresses: readonly NetworkAddress[];
  readonly agentPort: number;
  readonly agentVersion?: string | undefined;
  /** The protocol version that the node's agent understands. */
  readonly messages: number;
  /** The configuration document sections that the node's agent supports. Undefined means none. */
  readonly sections?: readonly string[];
  readonly networkPaths?: readonly NetworkPath[] | undefined;
  /** The networks that an address provider can route to this node. None if its agent cannot call a provider. */
  readonly routedNetworks?: readonly NetworkAddress[];
  /** A node in maintenance gets no new connections from any service. */
  readonly isInMaintenance: boolean;
}

export interface ViewedVirtualService extends DirectorVirtualService {
  /** A disabled service is not in any director's IPVS table. */
  readonly isEnabled: boolean;
  /** The directors that balance this service. Null means all directors. */
  readonly directorIds: readonly string[] | null;
}

export interface VirtualIp extends NetworkAddress {
  /** The director that should hold the address. Null means the first eligible director. */
  readonly preferredDirectorId: string | null;
  /** The address could not be checked for conflicts with other hosts yet. */
  readonly isUnasked?: boolean;
  /** With automatic failover, the director that reported holding the address. */
  readonly carrierId?: string;
}

/** A node's own address at which services are offered. It never moves, and no agent adds or removes it. */
export interface NodeAddress extends NetworkAddress {
  readonly nodeId: string;
}

/** Services and addresses that existed before the cluster and were imported into it. */
export interface Adoptions {
  /** The kernel's keys for the services, such as `tcp 192.0.2.80:80`. */
  readonly services: readonly string[];
  readonly addresses: readonly string[];
}

/** Shared virtual IPs that stay on one director, with failover disabled, until the given time. */
export interface VirtualIpPin {
  readonly nodeId: string;
  readonly addresses: readonly string[];
  readonly until: string;
}

/** An address provider. Its secret is encrypted. */
export interface ViewedProvider extends Omit<AddressProvider, 'networks' | 'nodes'> {
  readonly networks: readonly NetworkAddress[];
}

/** The parts of the view that feature modules contribute. */
export interface ContributedSections {
  readonly quorumIp: NetworkAddress | null;
  readonly virtualIps: readonly VirtualIp[];
  readonly nodeAddresses?: readonly NodeAddress[];
  readonly virtualServices: readonly ViewedVirtualService[];
  readonly adoptions: Adoptions;
  readonly settings: SettingsLayers;
  readonly pins?: readonly VirtualIpPin[];
  /** The addresses that an admin has declared movable, in canonical form. */
  readonly movableAddresses?: readonly string[];
  readonly addressProviders?: readonly ViewedProvider[];
}

/** The sections of one node's configuration document, by name. */
export type MachineSections = Readonly<Record<string, unknown>>;

/** The shared data that section readers may use in addition to their own. */
export interface SectionContext extends Pick<
  ContributedSections,
  'quorumIp' | 'virtualIps' | 'nodeAddresses' | 'addressProviders'
> {
  /** An address that identifies the private network. Undefined without the overlay and the topology `two-nic`. */
  readonly privateIp?: string | undefined;
  readonly overlay?: OverlayNetworks | undefined;
  readonly machines: readonly ViewedMachine[];
}

/** The complete desired state, from which the configuration documents of all nodes are built. */
export interface ClusterView extends ContributedSections, Pick<SectionContext, 'privateIp' | 'overlay'> {
  readonly clusterId: string;
  readonly epoch: number;
  readonly isRehearsal?: boolean;
  /** The nodes that hold the quorum IP. Defaults to the nodes with the role `manager`. */
  readonly quorumCarrierIds?: readonly string[] | undefined;
  /** The nodes, in the order in which they became members. */
  readonly machines: readonly ViewedMachine[];
  /** The virtual IPs that the directors move among themselves, in canonical form. No document assigns them to one. */
  readonly floatingAddresses?: ReadonlySet<string>;
  /** Document sections by node id. */
  readonly sections?: ReadonlyMap<string, MachineSections>;
}
