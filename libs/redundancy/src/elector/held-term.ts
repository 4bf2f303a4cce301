import type { Confirmations } from '../failsafe/confirmations.js';
import type { Win } from '../state/cluster-state.js';
import type { NotedTerm } from '../state/restart-note.js';
import { writeRecord } from '../state/write-record.js';
import type { Term } from '../ports.js';
import { StepTimer } from './durations.js';
import type { ElectorOptions } from './options.js';
import type { PlannedMove } from './planned-move.js';
import type { Session } from './session.js';

type Ports = Pick<ElectorOptions, 'store' | 'clock'>;

interface Won {
  readonly roleId: string;
  readonly epoch: number;
  readonly record: string | null;
  readonly win: Win;
  readonly session: Session;
  readonly beganMs: number;
}

/** Differs from every list of services, so that the driver of a resumed term is activated once. */
const UNKNOWN_SERVICES = '?';

/** The elector's internal state for one term, the period in which this node holds a role. */
export class HeldTerm {
  /** The part of the term that the driver sees. */
  term: Term;
  /**
   * The addresses that this agent's claim is certain to hold, because the arbiter confirmed them and every later write
   * included them.
   */
  addresses: readonly string[] = [];
  /** Null unless the reservation is certain to state the rule under which they are collected. */
  confirmations: Confirmations | null = null;
  /** The services that the driver has started, comma-separated; null while the role is starting. */
  services: string | null = null;
  /** For a term of the previous agent process that the arbiter has not confirmed yet: when its gate closes. */
  inheritedUntilMs: number | null = null;
  plannedMove: PlannedMove | null = null;
  /** For how long the start has waited for the driver's backlog. */
  backlogMs = 0;
  endedMs: number | null = null;
  /** The attempt to kill the services. It is reset if it fails, so that it is repeated. */
  killing: Promise<void> | null = null;
  killFailedMs = -Infinity;
  isKilled = false;
  readonly steps: StepTimer;
  private readonly abort = new AbortController();
  private writes: Promise<unknown> = Promise.resolve();

  constructor(
    { store, clock }: Ports,
    readonly won: Won,
  ) {
    const { roleId, epoch, record, session } = won;
    this.steps = new StepTimer(clock, won.beganMs);
    this.term = {
      epoch,
      record,
      cause: won.win.cause,
      isAfterExpiry: won.win.isAfterExpiry === true,
      signal: this.abort.signal,
      finishStep: (title) => this.steps.finish(title),
      writeRecord: (next) => {
        const written = this.writes.then(() => {
          this.abort.signal.throwIfAborted();
          return writeRecord(store, { claimId: session.claimId, roleId, epoch }, next);
        });
        this.writes = Promise.allSettled([written]);
        return written;
      },
    };
  }

  static inherit(ports: Ports, session: Session, { addresses, ...won }: NotedTerm): HeldTerm {
    const heldTerm = new HeldTerm(ports, { ...won, record: null, session });
    heldTerm.addresses = addresses.map(({ address }) => address);
    heldTerm.services = UNKNOWN_SERVICES;
    heldTerm.inheritedUntilMs = session.trustedUntilMs();
    return heldTerm;
  }

  resume(record: string | null): void {
    this.inheritedUntilMs = null;
    this.term = { ...this.term, record, isResumed: true };
  }

  awaitsConfirmation(): boolean {
    return this.inheritedUntilMs !== null && !this.isOver();
  }

  /** Until when no other node can get the role, because of the lease or because the other candidates confirm this one. */
  trustedUntilMs(): number {
    const { session } = this.won;
    return session.isOver
      ? -Infinity
      : Math.max(session.trustedUntilMs(), this.confirmations?.trustedUntilMs() ?? -Infinity);
  }

  isRelyingOnConfirmations(): boolean {
    return this.trustedUntilMs() > this.won.session.trustedUntilMs();
  }

  /** Whether only the confirmations keep the term going. */
  isInFailsafe(): boolean {
    return !this.isOver() && this.confirmations !== null && !this.won.session.isTrusted();
  }

  isOver(): boolean {
    return this.endedMs !== null;
  }

  abortDriver(reason: string): void {
    this.abort.abort(new Error(reason));
  }
}
