import type { ObservedWriterRole, TermToConfirm, WriterRole, WriterRolesSection } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { messageOf } from '#libs/errors';
import { ClusterState } from '../state/cluster-state.js';
import { releaseOrphans } from '../state/release-orphans.js';
import { PREFIX } from '../state/versioned-value.js';
import { NO_WITNESS_EXTRA_SECONDS } from '../decisions/lease-times.js';
import { rankOf, type RoleSnapshot } from '../decisions/role-snapshot.js';
import { successions } from '../decisions/succession.js';
import { Confirmer } from '../failsafe/confirmer.js';
import { ConfirmationRequests } from './confirmation-requests.js';
import { RoleElection, type Decision, type PollResult } from './role-election.js';
import { Deadlines } from './durations.js';
import { Gates } from './gates.js';
import type { ElectorOptions } from './options.js';
import { Pause } from './pause.js';
import { Restarts, type SaveNote } from './restarts.js';
import { RoleRunner } from './role-runner.js';
import { ClaimWriter } from './claim-writer.js';
import { Session } from './session.js';

const NO_ROLES: WriterRolesSection = { roles: [], disabledUntil: null };
const ROUND_MS = 250;
/**
 * The poll interval after a write, and while this node accepts a handover. It is short because clients have to wait
 * until this node sees that the role is free.
 */
const QUICK_ROUND_MS = 25;
const QUICK_FOR_MS = 3000;
/** If the arbiter has been failing for less than this, it is probably electing a leader. */
const OUTAGE_MS = 2000;

/** Claims compare addresses as strings, so addresses must be in canonical form. */
function canonical(section: WriterRolesSection): WriterRolesSection {
  const roles = section.roles.map((role) => ({
    ...role,
    addresses: role.addresses.map((one) => ({ ...one, address: canonicalAddress(one.address) })),
  }));
  return { ...section, roles };
}

/** Wins, holds and releases the writer roles of one node. ADR 0020 describes the protocol. */
export class RoleElector {
  private section = NO_ROLES;
  private readonly elections = new Map<string, RoleElection>();
  private readonly gates: Gates;
  private readonly restarts: Restarts;
  private readonly confirmer: Confirmer;
  private readonly confirmationRequests: ConfirmationRequests;
  private readonly deadlines: Deadlines;
  private readonly pause: Pause;
  private clusterState = new ClusterState([]);
  private writer: ClaimWriter | null = null;
  private rounds: Promise<void> | null = null;
  private isStopped = false;
  private arbiterFault: string | null = null;
  private answeredMs = -Infinity;
  private readMs = -Infinity;
  private wroteMs = -Infinity;
  private reachableSinceMs: number | null = null;

  constructor(private readonly options: ElectorOptions) {
    this.deadlines = new Deadlines(options.clock);
    this.pause = new Pause(options.clock);
    this.gates = new Gates(options.gate, options.clock, () => ({
      guarded: this.ownRoles().flatMap((role) => role.addresses),
      carried: this.runners().flatMap((runner) => (runner.needsAddresses() ? runner.role.addresses : [])),
    }));
    this.confirmer = new Confirmer(options.machineId, options.clock);
    this.confirmationRequests = new ConfirmationRequests(options, this.confirmer, () => this.runners(), this.enforce);
    this.restarts = new Restarts(options, this.gates, () => this.runners());
  }

  /** Applies the roles of the node's document. Rejects if their addresses cannot be set up, but keeps retrying. */
  async configure(section: WriterRolesSection | undefined): Promise<void> {
    if (this.isStopped) return;
    const next = canonical(section ?? NO_ROLES);
    if (JSON.stringify(next) !== JSON.stringify(this.section)) this.replaceSection(next);
    const fault = await this.gates.arrange();
    if (fault !== null) throw new Error(fault);
  }

  /** Reports the roles for which this node is a candidate. */
  report(): ObservedWriterRole[] {
    for (const runner of this.runners()) runner.endIfOverdue();
    return this.ownRoles().flatMap(({ id }) => this.elections.get(id)?.report(this.arbiterFault) ?? []);
  }

  /** Returns the lease of this agent's claim, or null if the lease can no longer be trusted. */
  leaseId(): string | null {
    const session = this.writer?.session;
    return session?.isTrusted() === true && !session.isLeaseLost && !session.isInherited ? session.leaseId : null;
  }

  /**
   * Releases all roles permanently, so that other nodes need not wait for the lease to expire. The addresses stay
   * guarded.
   */
  async stop(): Promise<void> {
    this.isStopped = true;
    for (const runner of this.runners()) runner.stop();
    this.pause.wake();
    await this.rounds;
  }

  /**
   * Stops for good, but leaves the active roles running for the next agent process, which needs the saved note. Returns
   * false if the roles were released instead, or if there were none.
   */
  async stopForRestart(save: SaveNote): Promise<boolean> {
    this.isStopped = true;
    this.restarts.beginLeaving(save);
    this.pause.wake();
    await this.rounds;
    return this.restarts.hasLeftRoles;
  }

  /** True while the kernel must keep the gate as the previous agent process left it. */
  isGateInherited(): boolean {
    return this.gates.isInherited;
  }

  /** The running nodes that are candidates for any role, also in other groups. */
  listClaimantIds(): string[] {
    return this.clusterState.listClaimantIds();
  }

  /** The nodes that have reported that they have no link in the role's network. */
  nodesWithoutLink(roleId: string): string[] {
    return this.clusterState.nodesWithoutLink(roleId);
  }

  /** Answers a holder that cannot renew its lease. The caller must have verified that the request is from that node. */
  confirmTerms(holderId: string, terms: readonly TermToConfirm[]): boolean[] {
    return terms.map((term) => {
      const runner = this.elections.get(term.roleId)?.runner;
      const isStandby = runner?.departure === null && runner.heldTerm?.isOver() !== false;
      return isStandby && this.hasFailsafe() && this.confirmer.confirm(holderId, term);
    });
  }

  /** Frees the roles of unreachable nodes that an admin has confirmed to be off. Returns whether there were any. */
  releaseAbandonedRoles(): boolean {
    const abandoned = this.runners().filter(({ role, view }) => view.isKnown && this.confirmer.isAbandoned(role));
    for (const { role } of abandoned) this.confirmer.declareOff(role);
    return abandoned.length > 0;
  }

  /** Two voters have the casting vote instead. */
  private hasFailsafe(): boolean {
    const { askCandidate, lacksWitness } = this.options;
    return this.section.hasFailsafe === true && askCandidate !== undefined && lacksWitness?.() !== true;
  }

  private replaceSection(section: WriterRolesSection): void {
    this.section = section;
    const ends = [section.disabledUntil, ...section.roles.map(({ lock }) => lock?.until)];
    this.deadlines.keep(ends.flatMap((until) => until ?? []));
    const own = this.ownRoles();
    for (const [roleId, { runner }] of this.elections) {
      if (own.some(({ id }) => id === roleId)) continue;
      if (!runner.isRunning) this.elections.delete(roleId);
      else if (runner.departure === null)
        runner.leave(section.roles.some(({ id }) => id === roleId) ? 'dismissed' : 'removed');
    }
    for (const role of own) (this.elections.get(role.id) ?? this.addElection(role)).runner.configure(role);
    const inherited = own.length === 0 ? null : this.restarts.inherit(this.enforce);
    if (inherited !== null) this.writer = new ClaimWriter(this.options, inherited, this.enforce);
    this.enforce();
    this.pause.wake();
    if (this.hasWork()) this.rounds ??= this.run();
  }

  private addElection(role: WriterRole): RoleElection {
    const context = { ...this.options, gates: this.gates, enforce: this.enforce, wake: () => this.pause.wake() };
    const election = new RoleElection(this.options, new RoleRunner(context, role), this.confirmer);
    this.elections.set(role.id, election);
    return election;
  }

  private readonly enforce = (): boolean => {
    const runners = this.runners();
    for (const runner of runners) runner.endIfOverdue();
    if (!this.restarts.awaitsConfirmation()) this.gates.takeControl();
    const open = runners.flatMap((runner) => runner.openAddresses());
    const confirmedMs = new Map<string, number>();
    for (const { heldTerm } of runners) {
      if (heldTerm === null || heldTerm.isOver() || !heldTerm.isRelyingOnConfirmations()) continue;
      for (const address of heldTerm.addresses) confirmedMs.set(address, heldTerm.trustedUntilMs());
    }
    return this.gates.allow(open, this.writer?.session.trustedUntilMs() ?? -Infinity, confirmedMs);
  };

  private async run(): Promise<void> {
    while (this.hasWork()) {
      const restMs = await this.round().catch((error: unknown) => this.noteFault(error));
      if (this.restarts.hasLeftRoles) break;
      this.restarts.stopUnkeptRoles();
      await this.pause.wait(restMs);
      if (!this.hasWork()) await this.releaseLease();
    }
    this.rounds = null;
  }

  /** Reads the arbiter, decides, and writes the claim. Returns the milliseconds until the next round. */
  private async round(): Promise<number> {
    const { store, clock } = this.options;
    const writer = await this.claimWriter();
    if (writer === null) return ROUND_MS;
    const { session } = writer;
    const entries = await store.read(PREFIX);
    const { offset } = this.clusterState;
    if (!this.clusterState.isMadeOf(entries)) this.clusterState = new ClusterState(entries);
    this.confirmer.observe(this.clusterState);
    this.endOutdatedTerms(offset !== this.clusterState.offset);
    this.readMs = clock.monotonicMs();
    const isClaimMissing = this.clusterState.claim(session.claimId) === undefined;
    if (isClaimMissing) this.handleMissingClaim(session);
    this.restarts.confirm(session, this.clusterState);
    this.enforce();
    if (session.isOver) return QUICK_ROUND_MS;
    if (session.isLeaseLost) return session.replaceLease().then(() => 0);

    const decisions = this.decide(session);
    const revival = session.isTrusted() ? null : session.renew();
    const hasWritten = await writer.write(this.clusterState, decisions);
    void this.confirmationRequests.run();
    // If this node's own claim is missing, restoring it comes first, or the node's addresses would be blocked. Roles
    // that other nodes left behind are freed in a later round.
    const hasReleased =
      !isClaimMissing &&
      (await releaseOrphans(store, this.clusterState, (orphan, hold) => this.confirmer.mayBeConfirmed(orphan, hold)));
    this.answeredMs = clock.monotonicMs();
    this.arbiterFault = null;
    if (hasWritten) this.wroteMs = this.answeredMs;
    await revival;
    const isClaimCurrent = !hasWritten && !session.isInDoubt && !session.isLeaseLost;
    if (isClaimCurrent && session.leaseSeconds === this.leaseSeconds()) await this.restarts.leaveRoles(session);
    if (hasReleased) return 0;
    const isAcceptingOffer = [...decisions.values()].some(({ isAccepting }) => isAccepting === true);
    return hasWritten || (isAcceptingOffer && this.answeredMs - this.wroteMs < QUICK_FOR_MS)
      ? QUICK_ROUND_MS
      : ROUND_MS;
  }

  /** Ends the terms that the arbiter does not know as this node does. A voter that continued alone may lack records. */
  private endOutdatedTerms(isNewEra: boolean): void {
    for (const runner of this.runners()) {
      if (runner.heldTerm === null) continue;
      const { session, roleId } = runner.heldTerm.won;
      const reserved = this.clusterState.restorable(session.claimId)?.holds;
      if (isNewEra && runner.heldTerm.isInFailsafe())
        runner.end('A voter has continued alone, so the role is elected again.');
      else if (reserved?.some((hold) => hold.roleId === roleId) === false)
        runner.end('Another node has freed the role.');
    }
  }

  /** While its reservation stands, a holder keeps serving and writes its claim again, on a new lease. */
  private handleMissingClaim(session: Session): void {
    const reservation = this.clusterState.restorable(session.claimId);
    if (reservation !== undefined) session.markLost(reservation.longLeaseId);
    else if (session.hasClaim || session.isLeaseLost) session.end();
  }

  private async claimWriter(): Promise<ClaimWriter | null> {
    const seconds = this.leaseSeconds();
    if (seconds === null) return this.writer?.session.isOver === false ? this.writer : null;
    if (this.writer?.session.isOver === false) await this.writer.session.resize(seconds);
    else {
      const session = await Session.open(this.options, seconds, this.enforce);
      this.writer = new ClaimWriter(this.options, session, this.enforce);
    }
    return this.writer;
  }

  /** The length that the lease should have now; null if this node is a candidate for no role. */
  private leaseSeconds(): number | null {
    // An inherited gate cannot be shortened yet, so neither can the lease.
    if (this.gates.isInherited && this.writer !== null) return this.writer.session.leaseSeconds;
    const lacksWitness = this.options.lacksWitness?.() === true;
    const extra = Math.max(lacksWitness ? NO_WITNESS_EXTRA_SECONDS : 0, this.restarts.extraSeconds());
    const lengths = this.ownRoles().map(({ leaseSeconds }) => leaseSeconds + extra);
    return lengths.length === 0 ? null : Math.min(...lengths);
  }

  private decide(session: Session): Map<RoleRunner, Decision> {
    const { clusterState } = this;
    const nowMs = this.options.clock.monotonicMs();
    this.reachableSinceMs ??= nowMs;
    for (const runner of this.runners()) runner.observe(clusterState.viewOf(runner.role.id));
    const snapshots = this.section.roles.map((role) => this.snapshotOf(role, session));
    const poll: PollResult = {
      clusterState,
      snapshots,
      successorsByRole: successions(snapshots),
      addressOwners: clusterState.addressOwners(),
      hasFailsafe: this.hasFailsafe(),
      reachableMs: nowMs - this.reachableSinceMs,
      runnerOf: (roleId) => this.elections.get(roleId)?.runner,
    };
    const decisions = new Map<RoleRunner, Decision>();
    for (const [roleId, election] of this.elections) {
      const snapshot = snapshots.find(({ role }) => role.id === roleId);
      decisions.set(election.runner, snapshot === undefined ? {} : election.decide(snapshot, poll));
    }
    return decisions;
  }

  private snapshotOf(role: WriterRole, session: Session): RoleSnapshot {
    const { clusterState, deadlines } = this;
    const { holderId, epoch } = clusterState.viewOf(role.id);
    const isReady = (machineId: string): boolean =>
      machineId === this.options.machineId
        ? session.isTrusted() && this.elections.get(role.id)?.runner.isReady() === true
        : clusterState.claimOf(machineId)?.readyFor.includes(role.id) === true;
    return {
      role,
      epoch,
      holderId,
      lastHolderId: clusterState.winOf(role.id)?.machineId ?? null,
      readyIds: role.candidates.map(({ machineId }) => machineId).filter(isReady),
      offer: clusterState.offerOf(role.id),
      lockedToId: role.lock !== null && deadlines.isAhead(role.lock.until) ? role.lock.machineId : null,
      isDisabled: deadlines.isAhead(this.section.disabledUntil),
      anchor: role.staysWith && clusterState.viewOf(role.staysWith.roleId),
    };
  }

  private noteFault(error: unknown): number {
    if (this.options.clock.monotonicMs() - this.answeredMs < OUTAGE_MS) return ROUND_MS;
    this.arbiterFault = messageOf(error);
    // If reads work and only writes fail, as on a full disk, keep the last known state of the arbiter. Clearing it in
    // every round would make the roles' loops run without pause.
    if (this.options.clock.monotonicMs() - this.readMs >= OUTAGE_MS) {
      this.reachableSinceMs = null;
      for (const runner of this.runners()) runner.observe(null);
    }
    return ROUND_MS;
  }

  private async releaseLease(): Promise<void> {
    const session = this.writer?.session;
    session?.end();
    if (this.enforce()) await session?.revoke();
  }

  private hasWork(): boolean {
    return this.runners().some((runner) => runner.departure === null || runner.keepsRole());
  }

  private ownRoles(): WriterRole[] {
    return this.section.roles.filter((role) => rankOf(role, this.options.machineId) !== undefined);
  }

  private runners(): RoleRunner[] {
    return [...this.elections.values()].map(({ runner }) => runner);
  }
}
