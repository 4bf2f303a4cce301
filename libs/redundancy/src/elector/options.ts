import type {
  LoneGround,
  ObservedWriterRole,
  RoleCandidate,
  TermToConfirm,
  WriterRole,
  WriterRoleKind,
} from '#libs/contracts';
import type { Clock, Gate, LeaseStore, RoleDriver, RoleKiller } from '../ports.js';
import type { RestartNote } from '../state/restart-note.js';

/** Emitted when a role changes its state on this node. */
export interface ElectorEvent {
  readonly role: WriterRole;
  readonly state: ObservedWriterRole['state'];
  readonly epoch: number;
  readonly reason: string;
}

export interface ElectorOptions {
  readonly machineId: string;
  readonly store: LeaseStore;
  readonly gate: Gate;
  readonly clock: Clock;
  readonly drivers: Partial<Record<WriterRoleKind, RoleDriver>>;
  /** For a kind without a killer, a stop that hangs keeps the role from its successor for a minute. */
  readonly killers?: Partial<Record<WriterRoleKind, RoleKiller>>;
  /**
   * Whether there are fewer than three voters. The lease is then longer, so that it lasts while the remaining voter
   * restarts etcd as the only member.
   */
  readonly lacksWitness?: () => boolean;
  /**
   * Calls `confirmTerms` on another candidate's elector. Both nodes must be authenticated, and the answer must belong to
   * this request. Without this function, there is no failsafe mode.
   */
  readonly askCandidate?: (
    candidate: RoleCandidate,
    terms: readonly TermToConfirm[],
    timeoutMs: number,
  ) => Promise<readonly boolean[]>;
  /** Why this node votes alone; undefined if it does not. */
  readonly aloneBy?: () => LoneGround | undefined;
  /** How long the role's network port had been dead when the driver noticed; null if the port is not the problem. */
  readonly deadPortLagMs?: (role: WriterRole) => number | null;
  /** Whether this node has no link in the role's network. The claim passes this on to the other candidates. */
  readonly hasNoLink?: (role: WriterRole) => boolean;
  /** The note of the previous agent process, with its times converted to `clock`. */
  readonly restartNote?: RestartNote | undefined;
  /** Called during the first `configure` for each role that the note lists, before any call of the role's driver. */
  readonly onInherit?: (role: WriterRole) => void;
  /** Must not throw. */
  readonly onEvent?: (event: ElectorEvent) => void;
  /** Called when the report of a move has become complete. Must not throw. */
  readonly onMeasured?: () => void;
  /** For how long the services on this holder have not served, even if that is no trouble yet; null if they serve. */
  readonly unservedMs?: (role: WriterRole) => number | null;
  /** Called just after the gate has opened. Returns for how long the role's address was unreachable. */
  readonly gapMs?: (role: WriterRole, fromMachineId: string | null) => number | null;
}
