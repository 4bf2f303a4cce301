import type { LoneGround, ObservedWriterRole, WriterRole, WriterRoleKind } from '#libs/contracts';
import type { Clock, Gate, LeaseStore, RoleDriver } from '../ports.js';

/** A role has changed its state on this machine. */
export interface KeeperEvent {
  readonly role: WriterRole;
  readonly state: ObservedWriterRole['state'];
  readonly epoch: number;
  readonly reason: string;
}

export interface KeeperOptions {
  readonly machineId: string;
  readonly store: LeaseStore;
  readonly gate: Gate;
  readonly clock: Clock;
  readonly drivers: Partial<Record<WriterRoleKind, RoleDriver>>;
  /** Whether the voters are fewer than three. The lease is longer then, so that it lasts while one goes on alone. */
  readonly lacksWitness?: () => boolean;
  /** Why this machine votes alone; undefined: it does not. */
  readonly aloneBy?: () => LoneGround | undefined;
  /** For how long the role's port had been dead when the driver noticed it; null: that is not its trouble. */
  readonly deadPortLagMs?: (role: WriterRole) => number | null;
  /** Must not throw. */
  readonly onEvent?: (event: KeeperEvent) => void;
  /** Asked when the gate has just opened: for how long the role has not answered. */
  readonly gapMs?: (role: WriterRole, fromMachineId: string | null) => number | null;
}
