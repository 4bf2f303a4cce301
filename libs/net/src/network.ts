import type { MachineAddress, RealServerPreparation } from '#libs/contracts';
import type { AddressFamily } from '#libs/domain';

/** An address on a device, as `ip addr` shows it. */
export interface DeviceAddress {
  readonly device: string;
  readonly address: string;
  readonly prefixLength: number;
}

export interface NetworkLink {
  readonly name: string;
  readonly mac: string | null;
  readonly mtu: number;
  readonly isUp: boolean;
}

/** A routing rule: packets from `from` with this protocol and source port use the routing table `table`. */
export interface PolicyRule {
  readonly family: AddressFamily;
  readonly priority: number;
  readonly from: string;
  readonly protocol: 'tcp' | 'udp' | 'sctp' | null;
  /** Source port; 0 is any. */
  readonly port: number;
  readonly table: number;
  /** If absent, the rule matches any destination. */
  readonly to?: Destination;
}

export interface Destination {
  readonly address: string;
  readonly port: number;
}

export interface PolicyRoute {
  readonly family: AddressFamily;
  readonly table: number;
  readonly via: string;
  readonly device: string;
}

/** A UDP port on which the kernel decapsulates GUE (ip-fou(8)). */
export interface Decapsulation {
  readonly family: AddressFamily;
  readonly port: number;
}

/** The observed network state of a node. It includes only the rules and routes in our own routing tables. */
export interface MachineNetwork {
  readonly links: readonly NetworkLink[];
  readonly addresses: readonly DeviceAddress[];
  readonly rules: readonly PolicyRule[];
  readonly routes: readonly PolicyRoute[];
  /** Empty unless the caller requested them. */
  readonly decapsulations: readonly Decapsulation[];
  /** The values of the requested sysctls, keyed by dotted name. Sysctls that the kernel lacks are absent. */
  readonly sysctls: Readonly<Record<string, string>>;
}

/** The changes that the agent made. They are stored on disk so that they can be undone exactly. */
export interface ManagedNetwork {
  readonly addresses: readonly DeviceAddress[];
  /** The original values of the sysctls that we changed, newest change first. */
  readonly sysctls: Readonly<Record<string, string>>;
  /** The devices that we brought up. */
  readonly links: readonly string[];
  readonly decapsulations: readonly Decapsulation[];
}

export const NOTHING_MANAGED: ManagedNetwork = { addresses: [], sysctls: {}, links: [], decapsulations: [] };

/** The network state that the node's document requires. */
export interface DesiredNetwork {
  /** The device on the cluster's segment. An address in another device's subnet goes on that device instead. */
  readonly device: string;
  /** The device on the private network, if the node also has a public one. */
  readonly privateDevice?: string;
  readonly addresses: readonly MachineAddress[];
  readonly realServer: readonly RealServerPreparation[];
  readonly director: {
    readonly hasMasquerading: boolean;
    /** At least one IPv4 service is probed through its virtual IP. */
    readonly probesPaths: boolean;
    /** The node's ports must then leave ARP for virtual IPs to the devices that have the virtual MACs. */
    readonly usesVirtualMac?: boolean;
  } | null;
  /**
   * The connections between the manager and this node. They must not be routed through a director, which could fail.
   */
  readonly manager?: {
    readonly endpoints: readonly Destination[];
    /** The port on which this node's agent listens. */
    readonly agentPort: number;
  };
}

interface StepBase {
  readonly reason: string;
}

/** One change to the node's network. */
export type NetworkStep =
  | (StepBase & { readonly kind: 'load-module'; readonly module: string })
  | (StepBase & {
      readonly kind: 'set-sysctl';
      readonly name: string;
      readonly value: string;
      readonly previous: string;
    })
  | (StepBase & { readonly kind: 'restore-sysctl'; readonly name: string; readonly value: string })
  | (StepBase & { readonly kind: 'link-up' | 'link-down'; readonly device: string })
  | (StepBase & {
      readonly kind: 'add-decapsulation' | 'remove-decapsulation';
      readonly decapsulation: Decapsulation;
    })
  | (StepBase & { readonly kind: 'add-address'; readonly address: DeviceAddress; readonly announce: boolean })
  | (StepBase & { readonly kind: 'remove-address'; readonly address: DeviceAddress })
  | (StepBase & { readonly kind: 'add-route' | 'remove-route'; readonly route: PolicyRoute })
  | (StepBase & { readonly kind: 'add-rule' | 'remove-rule'; readonly rule: PolicyRule });

/** The routing tables and rule priority that are reserved for Directorate. */
export const OUR_TABLES = { first: 7480, last: 7679 } as const;
export const RULE_PRIORITY = 7480;
export const isOurRoute = ({ table }: Pick<PolicyRoute, 'table'>): boolean =>
  table >= OUR_TABLES.first && table <= OUR_TABLES.last;
/**
 * Rules with this table and priority keep packets in the main routing table. They are evaluated before our other rules.
 */
export const MAIN_TABLE = 254;
export const MAIN_RULE_PRIORITY = 7479;
export const isOurRule = ({ priority, table }: Pick<PolicyRule, 'priority' | 'table'>): boolean =>
  isOurRoute({ table }) || (table === MAIN_TABLE && priority === MAIN_RULE_PRIORITY);
