import type { Cause, ObservedCheck, ObservedDrain, ObservedPool } from '#libs/contracts';
import type { AdminState, ObservedState, RealServerConfig, VirtualServiceConfig } from '#libs/domain';

/** The observed status of an object. If the data is stale, the state is `unknown` and not the last known good state. */
export interface ObservedStatus {
  readonly state: ObservedState;
  /** The reason for the state, in one sentence. */
  readonly reason: string;
  /** The reason in a wording that does not change over time. Undefined if `reason` is already stable. */
  readonly lasting?: string | undefined;
  /** When the object entered this state. Null if it was never observed. */
  readonly since: string | null;
  /** When the newest observation was made; null when there is none. */
  readonly at: string | null;
  readonly fresh: boolean;
}

/** A real server's status as its director reports it, together with its desired configuration. */
export interface RealServerStatus extends ObservedStatus {
  readonly id: string;
  readonly adminState: AdminState;
  /** The server's settings in the director's configuration document. */
  readonly desired: RealServerConfig | null;
  /** The configuration in the kernel. Null if the server is not in the IPVS table. */
  readonly kernel: RealServerConfig | null;
  readonly activeConnections: number;
  readonly inactiveConnections: number;
  /** The number of clients bound to this server by persistence. */
  readonly persistentConnections: number;
  /**
   * The reasons for the server's current weight, in order from the health check to the kernel. Empty if there is no
   * fresh report.
   */
  readonly causes: readonly Cause[];
  /** Whether the kernel has the weight that the director decided on. */
  readonly isAsDecided: boolean;
  /** What a healthy server answered to its only check, such as `200`. Absent if `reason` has more to say. */
  readonly answer?: string | undefined;
  readonly checks: readonly ObservedCheck[];
  /** The progress of the drain. Null if the server is not draining. */
  readonly drain: ObservedDrain | null;
}

/** The status of a service on one of its directors. */
export interface DirectorView extends Omit<ObservedStatus, 'since'> {
  readonly directorId: string;
  readonly name: string;
  /** True if this director receives the service's traffic. */
  readonly isCarrier: boolean;
  readonly activeConnections: number;
}

export interface VirtualServiceStatus extends ObservedStatus {
  /** The change that is currently being applied. Null if there is none, or if it is overdue. */
  readonly applying: { readonly operationId: string; readonly since: string } | null;
  /** While a change is being applied: what is still missing. `reason` says the same after an introduction. */
  readonly pending?: string | undefined;
  /** The active director. Null if the cluster has none for this service. */
  readonly directorId: string | null;
  readonly activeConnections: number;
  readonly servers: readonly RealServerStatus[];
  /** The director's decision about the pool. Null without a fresh report. */
  readonly pool: ObservedPool | null;
  readonly directors: readonly DirectorView[];
  readonly directorIdsInMaintenance?: readonly string[];
  /** The service's configuration in the director's kernel. Null if it is missing there, or without a fresh report. */
  readonly kernel: VirtualServiceConfig | null;
}

export interface MachineStatus extends ObservedStatus {
  /** The revision of the node's newest configuration document. `appliedRevision` is the last one that it applied. */
  readonly desiredRevision: number;
  readonly appliedRevision: number;
  /** The connections, established and closing, that the directors still have to this node. */
  readonly connections: number;
}

/** Caches an index by id for each list of servers. The lists are immutable. */
const serversById = new WeakMap<VirtualServiceStatus['servers'], ReadonlyMap<string, RealServerStatus>>();

/** Returns the status of one real server of a service, or null if it has none. */
export function serverStatusIn({ servers }: VirtualServiceStatus, id: string): RealServerStatus | null {
  const known = serversById.get(servers) ?? new Map(servers.map((server) => [server.id, server]));
  serversById.set(servers, known);
  return known.get(id) ?? null;
}
