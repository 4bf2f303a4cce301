import type { DirectorVirtualService } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import type { SettingsLayers } from './settings-layers.js';

/** An address with the length of its network's prefix in bits. */
export interface NetworkAddress {
  readonly address: string;
  readonly prefixLength: number;
}

/** A member of the cluster, as far as documents depend on it. */
export interface ViewedMachine {
  readonly id: string;
  readonly name: string;
  readonly roles: readonly MachineRole[];
  readonly addresses: readonly NetworkAddress[];
  /** Where its agent listens. */
  readonly agentPort: number;
  /** Version of the messages that its agent reads. */
  readonly messages: number;
  /** Sections of the document that its agent knows; absent: none. */
  readonly sections?: readonly string[];
  /** Quiescent in every service: no new connections are sent there. */
  readonly isInMaintenance: boolean;
}

export interface ViewedVirtualService extends DirectorVirtualService {
  /** A disabled service is in no director's table. */
  readonly isEnabled: boolean;
  /** The directors that balance it; null: all of them. */
  readonly directorIds: readonly string[] | null;
}

export interface VirtualIp extends NetworkAddress {
  /** The director that shall carry it; null: the first one that may. */
  readonly preferredDirectorId: string | null;
  /** True: nobody could be asked yet whether another machine has it. */
  readonly isUnasked?: boolean;
  /** The director that was seen to have it, where directors decide that among themselves. */
  readonly carrierId?: string;
}

/** What was on machines before this cluster, and belongs to it now. */
export interface Adoptions {
  /** Kernel names of services, as `tcp 192.0.2.80:80`. */
  readonly services: readonly string[];
  readonly addresses: readonly string[];
}

/** Shared virtual IPs that no other director takes over until then. */
export interface VirtualIpPin {
  readonly nodeId: string;
  readonly addresses: readonly string[];
  readonly until: string;
}

/** What the capabilities contribute to the view, each its own part. */
export interface ContributedSections {
  readonly quorumIp: NetworkAddress | null;
  readonly virtualIps: readonly VirtualIp[];
  readonly virtualServices: readonly ViewedVirtualService[];
  readonly adoptions: Adoptions;
  readonly settings: SettingsLayers;
  readonly pins?: readonly VirtualIpPin[];
}

/** What one machine shall be told in sections of its document, by their names. */
export type MachineSections = Readonly<Record<string, unknown>>;

/** What sections may depend on besides what their capabilities keep. */
export interface SectionContext extends Pick<ContributedSections, 'quorumIp' | 'virtualIps'> {
  readonly machines: readonly ViewedMachine[];
}

/** All desired state from which the documents of all machines follow. */
export interface ClusterView extends ContributedSections {
  readonly clusterId: string;
  readonly epoch: number;
  /** The machines that carry the quorum IP. Absent: those with the role `manager`. */
  readonly quorumCarrierIds?: readonly string[] | undefined;
  /** In the order in which they became members. */
  readonly machines: readonly ViewedMachine[];
  /** By machine. Absent: nothing. */
  readonly sections?: ReadonlyMap<string, MachineSections>;
}
