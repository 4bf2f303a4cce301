import type { OperationActor } from '../../platform/actor/actor.js';

/**
 * What happens when the time is up. `return`: the node returns to service as soon as it is healthy. `keep`: the node
 * stays in maintenance and an alarm is raised.
 */
export const AT_EXPIRY = ['return', 'keep'] as const;
export type AtExpiry = (typeof AT_EXPIRY)[number];

/** A period during which a node gets no new connections. */
export interface Maintenance {
  readonly nodeId: string;
  readonly nodeName: string;
  readonly revision: number;
  /** When the maintenance started. Null if it was started by editing the node, which sets no timer. */
  readonly startedAt: Date | null;
  /** When the maintenance ends. If null, the maintenance lasts until someone ends it. */
  readonly endsAt: Date | null;
  readonly reason: string;
  readonly atExpiry: AtExpiry;
  readonly startedBy: OperationActor | null;
  /** When the maintenance became overdue. */
  readonly overdueAt: Date | null;
}

export interface MaintenanceTerms {
  readonly durationSeconds: number | null;
  readonly reason: string;
  readonly atExpiry: AtExpiry;
}

export const READINESS_STAGES = ['unknown', 'stopping', 'emptying', 'safe', 'never'] as const;
export type ReadinessStage = (typeof READINESS_STAGES)[number];

/** Whether the node can be rebooted without affecting clients. */
export interface Readiness {
  readonly stage: ReadinessStage;
  /** One sentence that explains the stage. */
  readonly reason: string;
  readonly activeConnections: number;
  readonly closingConnections: number;
  readonly pinnedClients: number;
  /**
   * The time until the node has no connections left, estimated from the rate at which they end. Null if there is no
   * estimate.
   */
  readonly emptyInSeconds: number | null;
}
