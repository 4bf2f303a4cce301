import type { ObservedWriterRole, WriterRole, WriterRoleKind } from '#libs/contracts';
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
  /** Must not throw. */
  readonly onEvent?: (event: KeeperEvent) => void;
  /** Asked when the gate has just opened: for how long the role has not answered. */
  readonly gapMs?: (role: WriterRole, fromMachineId: string | null) => number | null;
}
