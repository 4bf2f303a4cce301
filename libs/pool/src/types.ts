import type { Cause, DirectorVirtualService, NodeLoad, ObservedCheck, ObservedPool } from '#libs/contracts';
import type { IpvsService } from '#libs/domain';
import type { PoolMemory } from './memory.js';

/** The health of a server. The state is `unchecked` if the server has no health check. */
export interface ServerHealth {
  readonly state: 'up' | 'down' | 'unknown' | 'unchecked';
  /** A human-readable clause, such as `connection refused: 10.0.0.2 port 80 (3 in a row)`. */
  readonly reason: string;
  /** The reason without the counts of failures. It is set while the server is down. */
  readonly lastingReason?: string;
  /** What the server answered to its only check, such as `200`. */
  readonly answer?: string | undefined;
  /** The time of the last state change, in ISO 8601. */
  readonly since: string;
  /** The results of the individual checks. Empty if there are none. */
  readonly checks: readonly ObservedCheck[];
  /** No check passes, and the server refuses the TCP connection of one of them or does not answer it. */
  readonly isUnreachable?: boolean;
  /** The server is down, and its host has stopped answering pings. Its connections can no longer finish. */
  readonly isHostSilent?: boolean;
  /** The server is down, and has said that it is shutting down. */
  readonly isShuttingDown?: boolean;
  /** The server is down, but can be reached, and has said that it still serves cached pages. */
  readonly servesCachedPages?: boolean;
}

/** The temporary ejection of a server by passive checks. */
export interface PassiveEjection {
  readonly untilMs: number;
  readonly reason: string;
}

/** All inputs of a decision about one virtual service. The ids are those in the document. */
export interface PoolInput {
  readonly service: DirectorVirtualService;
  /**
   * Keyed by real server id. A missing server is `unknown` if the service has a check that can probe it, else
   * `unchecked`.
   */
  readonly health: ReadonlyMap<string, ServerHealth>;
  /** Keyed by sorry server id, and interpreted like `health`. */
  readonly sorryHealth: ReadonlyMap<string, ServerHealth>;
  /** The service as it is in the kernel, or null if it is not there. */
  readonly kernel: IpvsService | null;
  /** The recent load of each server's node, keyed by real server id. Null or missing if it was not reported. */
  readonly load: ReadonlyMap<string, NodeLoad | null>;
  /** The servers that passive checks ejected (`judgePassively`), keyed by real server id. */
  readonly ejected: ReadonlyMap<string, PassiveEjection>;
  /** The ids of real servers whose drain reached its deadline. Removing them from the table drops their connections. */
  readonly released: ReadonlySet<string>;
  /**
   * The desired `net.ipv4.vs.expire_quiescent_template` (`kernelSettingsFor`). If false, failed servers of a persistent
   * service are removed.
   */
  readonly expiresQuiescentTemplates: boolean;
  /** Wall clock, milliseconds since 1970. */
  readonly nowMs: number;
}

/** The decision for one server. */
export interface ServerDecision {
  readonly id: string;
  readonly role: 'pool' | 'sorry';
  /** The configured weight. */
  readonly wantedWeight: number;
  /** The scaled weight for the kernel's table. Null if the server should not be in the table. */
  readonly effectiveWeight: number | null;
  /**
   * The reasons for the weight, in the order of their stages: probe, rise-fall, admin or drain, pool, slow-start,
   * feedback and weight. The caller adds the stage `kernel`.
   */
  readonly causes: readonly Cause[];
}

/** The desired kernel state of one virtual service, and the reasons for it. */
export interface PoolDecision {
  readonly service: IpvsService;
  readonly pool: ObservedPool;
  /** All servers in the document, including those that are not in the table. Sorry servers come last. */
  readonly servers: readonly ServerDecision[];
  /**
   * Pass this to the next decision, even after an agent restart. It is the same object as the input if nothing changed.
   */
  readonly memory: PoolMemory;
  /**
   * Milliseconds until time alone may change the decision (slow start, load feedback, end of an ejection). Null if it
   * cannot.
   */
  readonly nextDecisionInMs: number | null;
}
