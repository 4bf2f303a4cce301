import type { InstalledPackage, WriterRolesSection } from '#libs/contracts';
import type { ShutdownForecast } from '../../../nodes/outages/shutdown-forecasts.js';

/** A reason why a node does not do its job. */
export interface Trouble {
  /** Identifies the trouble across reports. */
  readonly key: string;
  readonly text: string;
  /** Whether a run may continue despite this trouble, provided that the node had it beforehand. */
  readonly isTolerable: boolean;
}

export interface NodeFacts {
  readonly id: string;
  readonly name: string;
  readonly isGateway: boolean;
  /** Who has put the node into maintenance. Null if the node is in service. */
  readonly maintenance: 'run' | 'admin' | null;
  /** Null if the node is not reporting. */
  readonly report: {
    readonly at: Date;
    readonly bootId: string;
    readonly version: string;
    readonly abilities: readonly string[];
    /** Undefined if the agent cannot install packages from the manager. */
    readonly packages?: readonly InstalledPackage[] | undefined;
  } | null;
  /** What a shutdown would lose, including virtual services. */
  readonly losses: ShutdownForecast['consequences'];
  readonly hazards: ShutdownForecast['hazards'];
  readonly troubles: readonly Trouble[];
}

/** Virtual IPs that have the same director and the same alternatives. */
export interface VirtualIpFacts {
  readonly name: string;
  readonly holderId: string;
  readonly directors: readonly { readonly id: string; readonly name: string }[];
  /** Whether the addresses fail back to their holder after its maintenance. */
  readonly returns: boolean;
}

export interface ManagerFacts {
  readonly nodeId: string;
  readonly name: string;
  readonly isActive: boolean;
  readonly agentVersion: string | null;
}

/** The state of the cluster from which a run is planned and continued. */
export interface ClusterFacts {
  readonly now: Date;
  /** The version of the active manager. */
  readonly managerVersion: string;
  /** Empty if the manager's host is not a node. */
  readonly managers: readonly ManagerFacts[];
  /** Only the nodes that were asked for. */
  readonly nodes: readonly NodeFacts[];
  readonly section: WriterRolesSection;
  /** The id of each role's holder, by role id. */
  readonly holders: ReadonlyMap<string, string | null>;
  /** The candidates that are down, failing or in maintenance, by role id. */
  readonly unready: ReadonlyMap<string, readonly string[]>;
  /** The roles that have a handover order. */
  readonly movingRoleIds: readonly string[];
  readonly virtualIps: readonly VirtualIpFacts[];
}
