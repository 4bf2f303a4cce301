import type { LoneGround, RoleCandidate, RoleSwitch, WriterRole } from '#libs/contracts';

export interface Clock {
  now(): Date;
  /** Milliseconds that never decrease. Leases are timed by this clock only. */
  monotonicMs(): number;
  /** Resolves after the time or as soon as the signal is aborted; never rejects. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

export interface Entry {
  readonly key: string;
  readonly value: string;
  /**
   * The etcd revision at which the key was created. For the key that a role's winner writes, it determines the epoch.
   */
  readonly createRevision: number;
  /** Null if the key has no lease and stays until it is deleted. */
  readonly leaseId: string | null;
}

/** Requires that the key was created at this revision; 0 requires that the key does not exist. */
export interface Condition {
  readonly key: string;
  readonly createRevision: number;
}

/** A null `value` deletes the key. */
export interface Write {
  readonly key: string;
  readonly value: string | null;
  readonly leaseId?: string;
}

/** The arbiter. If no majority answers, each call rejects within a few seconds, and its outcome is unknown. */
export interface LeaseStore {
  grant(seconds: number): Promise<string>;
  /** Renews the leases one after the other. Returns false at the first that has ended, which also deletes its keys. */
  renew(...leaseIds: string[]): Promise<boolean>;
  /** Returns for how many seconds the lease has certainly not been renewed; infinity if it has ended. */
  idleSeconds(leaseId: string): Promise<number>;
  revoke(leaseId: string): Promise<void>;
  /** A linearizable read: returns the entries as a majority has them now. */
  read(prefix: string): Promise<readonly Entry[]>;
  /** Applies all writes or none. Returns the revision of the change, or null if a condition failed. */
  commit(conditions: readonly Condition[], writes: readonly Write[]): Promise<number | null>;
}

export type RoleAddress = WriterRole['addresses'][number];

/** The kernel's packet filter for the addresses of roles. It shuts on a timer, whatever happens to the agent. */
export interface Gate {
  /** Guards exactly these addresses. New ones start shut; those no longer listed are removed from the node. */
  guard(addresses: readonly RoleAddress[]): Promise<void>;
  /** Assigns exactly these guarded addresses to the node's interfaces, so that programs can listen on them. */
  carry(addresses: readonly RoleAddress[]): Promise<void>;
  /** Lets the addresses answer for `forMs` from now. */
  open(addresses: readonly RoleAddress[], forMs: number): void;
  shut(addresses: readonly RoleAddress[]): void;
  /** Announces to the network segment that the addresses are on this node. */
  announce(addresses: readonly RoleAddress[]): Promise<void>;
}

/** The arbiter's view of a role, as it is passed to a driver. */
export interface ArbiterView {
  /** False if the arbiter is unreachable. `epoch` and `record` are then the last known values, if any. */
  readonly isKnown: boolean;
  /**
   * The node that holds the role. This may be the local node because of an earlier agent process or term, which does
   * not entitle the node to serve now.
   */
  readonly holderId: string | null;
  readonly epoch: number;
  /** What a holder last wrote for its successors, such as which standby has all commits; null if none ever did. */
  readonly record: string | null;
}

/** The period for which this node holds a role. */
export interface Term {
  readonly epoch: number;
  /** Why this node won the role. */
  readonly cause?: RoleSwitch['cause'];
  /** True if the former holder's lease expired while it held the role. It may be dead, or only cut off. */
  readonly isAfterExpiry?: boolean;
  /** The record at the moment when the role was won or resumed. */
  readonly record: string | null;
  /**
   * True if an earlier agent process began the term. The gate is then open, and the services are normally running and
   * must not be interrupted.
   */
  readonly isResumed?: boolean;
  /** Ends a step of `activate`, for the failover history. The title says what was done, such as `Mount the store`. */
  readonly finishStep?: (title: string) => void;
  /**
   * Resolves only if the arbiter stored the record during this term. It can reject for a while although the term goes on,
   * such as when this node's network port is dead.
   */
  writeRecord(record: string): Promise<void>;
  /** Aborted as soon as the term has ended, its lease is in doubt, or this process leaves it to the next agent. */
  readonly signal: AbortSignal;
}

/**
 * Starts, checks and stops one kind of role on a node. Calls for one role never overlap and may be slow. They must be
 * idempotent: a call can be repeated, also after a restart of the agent.
 */
export interface RoleDriver {
  /**
   * Called about once a second on a node that does not hold the role. Keeps the node ready. Returns why the node could
   * not take over, or null if it could.
   */
  standBy(role: WriterRole, view: ArbiterView): Promise<string | null>;
  /**
   * Starts the role. The gate opens once this resolves. If it rejects, the role is given up. Also called on a holder,
   * when `services` change or the term is resumed; a rejection then counts as a failed check.
   */
  activate(role: WriterRole, term: Term): Promise<void>;
  /** Called about once a second on the holder. Returns why the role is not being served, or null. */
  serve(role: WriterRole, term: Term): Promise<string | null>;
  /**
   * Called on a healthy holder, in turn with `serve`, once a successor has accepted a planned move. Returns why the move
   * must wait, or null. After null, the driver may hold back writes until its next call.
   */
  prepareHandover?: ((role: WriterRole, term: Term) => Promise<string | null>) | undefined;
  /**
   * Describes the work that this node must finish before it can serve, or returns null. A start has no time limit during
   * such work. Unlike the other calls, this one can come at any time.
   */
  describeBacklog?: ((role: WriterRole) => string | null) | undefined;
  /**
   * Polled after the gate has opened, beside the other calls, until it returns null. Names the step that clients still
   * wait for, so that the failover history shows their whole pause.
   */
  findClientWait?: ((role: WriterRole) => Promise<string | null>) | undefined;
  /**
   * Called once on the holder, beside the other calls, when the lease of another candidate has ended. Writes need not
   * wait for that node until the service's own timeout. A rejection is ignored.
   */
  dropStandby?: ((role: WriterRole, standby: RoleCandidate) => Promise<void>) | undefined;
  /** Called after the gate has shut. The role is released to other nodes once this resolves. */
  deactivate(role: WriterRole): Promise<void>;
  /** Called instead of `deactivate` when the role is no longer in this node's document. */
  forget(role: WriterRole): Promise<void>;
}

/**
 * Ends a role's services by force, and resolves once they can do no more work. It runs while a call of the role's driver
 * is stuck, so it must not wait for the driver. The driver is still deactivated afterwards.
 */
export type RoleKiller = (role: WriterRole) => Promise<void>;

/** This node's own member of an arbiter that has no witness. */
export interface OwnVoter {
  /** Access to etcd through this voter only, so that a response proves that this voter has all committed data. */
  readonly store: LeaseStore;
  /** Whether this voter is running and knows exactly one other member, both with full votes. */
  isOneOfTwo(): Promise<boolean>;
  /** Whether another voter's node responds, even if its etcd is not running. */
  hearsOthers(): Promise<boolean>;
  /** Stops etcd and, if `mayStill` returns true after that, restarts it as the only voter. */
  goAlone(ground: LoneGround, mayStill: () => boolean | Promise<boolean>): Promise<void>;
}

/** Controls the power of the other voter. */
export interface Fence {
  /** Also returns false if the power state cannot be determined within the limit, by default a few seconds. */
  isOff(limitMs?: number): Promise<boolean>;
  /** Resolves once the node is certainly off. */
  switchOff(limitMs: number): Promise<void>;
}

/** What the tie-breaker of two voters needs from its node. Pings settle within about a second, and never reject. */
export interface TieBreakerHost {
  pingRouter(address: string): Promise<boolean>;
  /** Whether the other voter answers on any path. */
  pingPartner(): Promise<boolean>;
  /** Starts or stops the countdown of the watchdog that resets this node. Repeated calls have no effect. */
  setReset(isWanted: boolean): void;
}
