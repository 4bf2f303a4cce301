import { RESTART_SECONDS } from '../decisions/lease-times.js';
import type { ClusterState } from '../state/cluster-state.js';
import type { RestartNote } from '../state/restart-note.js';
import type { Gates } from './gates.js';
import { HeldTerm } from './held-term.js';
import type { ElectorOptions } from './options.js';
import type { RoleRunner } from './role-runner.js';
import { Session } from './session.js';

export type SaveNote = (note: RestartNote) => Promise<void>;

/** If the roles cannot be left to the next agent within this time, they are released as at a stop. */
const LONGEST_LEAVING_MS = 20_000;
/** An agent that has just started is busy, and might miss the renewals of a short lease. */
const WARM_UP_MS = 10_000;

/** Carries a node's active roles from one agent process to the next. ADR 0031 describes the protocol. */
export class Restarts {
  /** True once the roles have been left to the next agent. */
  hasLeftRoles = false;
  private note: RestartNote | undefined;
  private leaving: { readonly save: SaveNote; readonly untilMs: number } | null = null;
  private warmAtMs = -Infinity;

  constructor(
    private readonly options: ElectorOptions,
    private readonly gates: Gates,
    private readonly runners: () => RoleRunner[],
  ) {
    this.note = options.restartNote;
  }

  /** How much longer than usual the lease has to be now. */
  extraSeconds(): number {
    return this.leaving !== null || this.nowMs() < this.warmAtMs ? RESTART_SECONDS : 0;
  }

  /** Gives the runners the terms of the previous agent, and returns its session. Only the first call can do so. */
  inherit(onChange: () => void): Session | null {
    const { note, options } = this;
    this.note = undefined;
    if (note?.machineId !== options.machineId || note.lease.trustedUntilMs <= this.nowMs()) return null;
    const session = Session.inherit(options, note, onChange);
    const addresses = note.terms.flatMap((term) => term.addresses);
    this.gates.inherit(addresses, this.nowMs() + note.lease.seconds * 1000);
    for (const term of note.terms) {
      const runner = this.runners().find(({ role }) => role.id === term.roleId);
      runner?.inherit(HeldTerm.inherit(options, session, term), term);
    }
    return session;
  }

  awaitsConfirmation(): boolean {
    return this.runners().some(({ heldTerm }) => heldTerm?.awaitsConfirmation() === true);
  }

  /**
   * Resumes the inherited terms once this process has rewritten the claim. That write invalidates all writes of the
   * previous process that are still in flight, so the records that are read afterwards are final.
   */
  confirm(session: Session, clusterState: ClusterState): void {
    if (session.isOver || !(session.isInherited || this.awaitsConfirmation())) return;
    const reservation = clusterState.versioned('reservation', session.claimId).entry;
    // The claim has ended or has changed hands since the note was written.
    const isOwn = session.hasLongLease(reservation?.leaseId);
    if (!isOwn) session.end();
    if (!isOwn || session.isInherited) return;
    this.warmAtMs = this.nowMs() + WARM_UP_MS;
    for (const runner of this.runners()) {
      if (runner.heldTerm?.awaitsConfirmation() !== true) continue;
      const { epoch, record } = clusterState.viewOf(runner.role.id);
      const isHeld = clusterState.holdsOf(session.claimId).some(({ roleId }) => roleId === runner.role.id);
      if (isHeld && epoch === runner.heldTerm.won.epoch) runner.resume(record);
      else runner.end('The role was released while the agent restarted.');
    }
  }

  beginLeaving(save: SaveNote): void {
    this.leaving = { save, untilMs: this.nowMs() + LONGEST_LEAVING_MS };
    this.stopUnkeptRoles();
  }

  /** Only active roles are kept. The others are left as at a stop, so that no node waits for this one to take a role. */
  stopUnkeptRoles(): void {
    if (this.leaving === null) return;
    const isLate = this.nowMs() >= this.leaving.untilMs;
    for (const runner of this.runners()) if (isLate || runner.describeTerm() === null) runner.stop();
  }

  /**
   * Writes the note and lets go of the roles, unless a role is still stopping. Call it only while the arbiter is known
   * to have the current claim on the extended lease.
   */
  async leaveRoles(session: Session): Promise<void> {
    const terms = this.runners().flatMap((runner) => runner.describeTerm() ?? []);
    const isSettled = (): boolean =>
      this.runners().every((runner) =>
        terms.some(({ roleId }) => roleId === runner.role.id)
          ? runner.describeTerm() !== null
          : runner.departure !== null && !runner.keepsRole(),
      );
    if (this.leaving === null || terms.length === 0 || this.awaitsConfirmation() || !isSettled()) return;
    try {
      await this.leaving.save({ machineId: this.options.machineId, ...session.describe(), terms });
    } catch {
      // Without a note, the next agent would leave the roles unserved until the extended lease expires.
      for (const runner of this.runners()) runner.stop();
      return;
    }
    if (!isSettled()) return;
    this.hasLeftRoles = true;
    session.stopRenewing();
    for (const runner of this.runners()) runner.suspend();
  }

  private nowMs(): number {
    return this.options.clock.monotonicMs();
  }
}
