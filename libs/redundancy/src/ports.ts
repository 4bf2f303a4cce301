import type { LoneGround, WriterRole } from '#libs/contracts';

export interface Clock {
  now(): Date;
  /** Milliseconds that never go back; leases are timed by nothing else. */
  monotonicMs(): number;
  /** Resolves after the time or as soon as the signal is aborted; never rejects. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

export interface Entry {
  readonly key: string;
  readonly value: string;
  /** Of the key that a role's winner writes, this is the epoch. */
  readonly createRevision: number;
  /** Null: it stays until it is removed. */
  readonly leaseId: string | null;
}

/** The key was made at this revision; 0: it is not there. */
export interface Condition {
  readonly key: string;
  readonly createRevision: number;
}

/** `value` null: the key is removed. */
export interface Write {
  readonly key: string;
  readonly value: string | null;
  readonly leaseId?: string;
}

/** The arbiter. Each call rejects within a few seconds when no majority answers; its outcome is not known then. */
export interface LeaseStore {
  grant(seconds: number): Promise<string>;
  /** False: it has ended, and its keys with it. */
  renew(leaseId: string): Promise<boolean>;
  revoke(leaseId: string): Promise<void>;
  /** As a majority has them now. */
  read(prefix: string): Promise<readonly Entry[]>;
  /** All or none; answers the revision of the change, or null when a condition does not hold. */
  commit(conditions: readonly Condition[], writes: readonly Write[]): Promise<number | null>;
}

export type RoleAddress = WriterRole['addresses'][number];

/** The kernel's gate before the addresses of roles: it falls shut by itself, whatever becomes of the agent. */
export interface Gate {
  /** Exactly these are guarded from now on; new ones are shut. Those that are guarded no more leave the machine. */
  guard(addresses: readonly RoleAddress[]): Promise<void>;
  /** Exactly these of the guarded ones are on the machine's interfaces, so that programs can listen there. */
  carry(addresses: readonly RoleAddress[]): Promise<void>;
  /** Lets them answer for so long from now. */
  open(addresses: readonly RoleAddress[], forMs: number): void;
  shut(addresses: readonly RoleAddress[]): void;
  /** Tells the neighbours that they are here. */
  announce(addresses: readonly RoleAddress[]): Promise<void>;
}

/** What a driver is told of the arbiter's view. */
export interface RoleSight {
  /** False: the arbiter cannot be asked, and epoch and record are the last that it said, if it said any. */
  readonly isKnown: boolean;
  /** It can be this very machine, as an earlier agent or term left it: that is no right to serve. */
  readonly holderId: string | null;
  readonly epoch: number;
  /** What a holder last wrote for its successors, such as which standby has all commits; null: none ever did. */
  readonly record: string | null;
}

/** The time for which this machine holds a role. */
export interface Term {
  readonly epoch: number;
  /** As it was when the role had been won. */
  readonly record: string | null;
  /** Rejects unless the arbiter has it, written while this term lasted. */
  writeRecord(record: string): Promise<void>;
  /** Aborted as soon as the term is over, or in doubt. */
  readonly signal: AbortSignal;
}

/**
 * Does on a machine what a kind of role is about. Calls for one role come one after the other, may take their time,
 * and may be repeated, also by an agent that was started anew.
 */
export interface RoleDriver {
  /** About once a second while it is not the holder: keeps it ready, and answers why it could not take over; null: it could. */
  standBy(role: WriterRole, sight: RoleSight): Promise<string | null>;
  /** The gate opens when this has resolved; when it rejects, the role is given up. Again when `services` change. */
  activate(role: WriterRole, term: Term): Promise<void>;
  /** About once a second while it is the holder: answers why it does not serve; null: it does. */
  serve(role: WriterRole, term: Term): Promise<string | null>;
  /** The gate is shut already; the role is free for others when this has resolved. */
  deactivate(role: WriterRole): Promise<void>;
  /** The role is no longer in this machine's document; `deactivate` is not called for that. */
  forget(role: WriterRole): Promise<void>;
}

/** This machine's share of an arbiter without a witness. */
export interface OwnVoter {
  /** Through this voter only: an answer proves that it has all that was decided. */
  readonly store: LeaseStore;
  /** Whether it runs, and knows of exactly one other member, with a vote like its own. */
  isOneOfTwo(): Promise<boolean>;
  /** Whether the machine of another voter answers, with or without its etcd. */
  hearsOthers(): Promise<boolean>;
  /** Stops voting with the others and, if `mayStill` agrees after that, starts again as the only voter. */
  goAlone(ground: LoneGround, mayStill: () => boolean): Promise<void>;
}

/** The power of the other voter. */
export interface Fence {
  /** False also when that cannot be told within seconds. */
  isOff(): Promise<boolean>;
  /** Resolves when it is off for certain. */
  switchOff(limitMs: number): Promise<void>;
}
