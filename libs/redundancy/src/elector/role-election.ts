import type { ObservedWriterRole } from '#libs/contracts';
import type { ClusterState, FailsafeRule, Win } from '../state/cluster-state.js';
import { CALM, dampedForMs, dampingAfter } from '../decisions/damping.js';
import { hasFailed, type Holding, offerOf } from '../decisions/offer.js';
import { failsafeReason, moveReason, placeReason } from '../decisions/reasons.js';
import { rankOf, type Cause, type Move, type RoleSnapshot } from '../decisions/role-snapshot.js';
import type { Successor } from '../decisions/succession.js';
import type { Confirmer } from '../failsafe/confirmer.js';
import { chooseFailsafeRule } from '../failsafe/failsafe-rule.js';
import { Stopwatch } from './durations.js';
import type { ElectorOptions } from './options.js';
import type { RoleRunner } from './role-runner.js';

/** The result of one poll of the arbiter, shared by the elections of all roles. */
export interface PollResult {
  readonly clusterState: ClusterState;
  readonly snapshots: readonly RoleSnapshot[];
  readonly successorsByRole: ReadonlyMap<string, readonly Successor[]>;
  /** Maps each claimed address to the id of the role that holds it. */
  readonly addressOwners: ReadonlyMap<string, string>;
  /** How long the arbiter has been reachable from this node without an outage. */
  readonly reachableMs: number;
  readonly hasFailsafe: boolean;
  readonly runnerOf: (roleId: string) => RoleRunner | undefined;
}

/** What this node has decided to write to the arbiter about one role. */
export interface Decision {
  readonly offer?: Move | null;
  readonly isAccepting?: boolean;
  readonly win?: Win;
  /** Applies if this node holds or wins the role. */
  readonly failsafe?: FailsafeRule | undefined;
}

/**
 * How long a node waits for each better-ranked successor before it takes the role itself. That successor may have just
 * died, or may have a different configuration.
 */
const PATIENCE_MS = 3000;
/**
 * The extra wait for a ready successor that was offered the role. The successor may need two slow checks, and taking
 * the role back would only restart the handover.
 */
const OFFERED_SUCCESSOR_WAIT_MS = 30_000;
/** After an outage of the arbiter, the previous holders get this long to reclaim their roles. */
const GRACE_MS = 2000;
const UNREACHABLE = 'The arbiter is unreachable.';
const ABANDONED =
  'The previous holder and its standbys are unreachable, and may still be serving in failsafe mode. If they are powered off, run "directorate-agent vote-alone --other-is-off" on this node.';

const asLine = (text: string): string => text.replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, ' ').slice(0, 500);

/** A tied role that has a choice of nodes lets its anchor choose first, so that it does not have to move twice. */
const awaitsAnchor = ({ anchor, offer }: RoleSnapshot, successors: readonly Successor[]): boolean =>
  anchor?.holderId === null && offer === null && successors.length > 1;

/** Runs the election of one role on this node: applies the decision rules and keeps the timers that they need. */
export class RoleElection {
  private readonly epochAge: Stopwatch;
  private readonly waiting: Stopwatch;
  private readonly troubled: Stopwatch;
  private readonly regularReady: Stopwatch;
  /** The candidates that had a claim at the last poll. */
  private claimantIds: readonly string[] = [];
  private preemptedAtEpoch: number | null = null;
  private reason = UNREACHABLE;
  private contested: string | null = null;
  private dampedUntil: string | null = null;

  constructor(
    private readonly options: ElectorOptions,
    readonly runner: RoleRunner,
    private readonly confirmer: Confirmer,
  ) {
    this.epochAge = new Stopwatch(options.clock);
    this.waiting = new Stopwatch(options.clock);
    this.troubled = new Stopwatch(options.clock);
    this.regularReady = new Stopwatch(options.clock);
  }

  /**
   * Decides what to write to the arbiter for this role. If a handover or preemption takes a role from this node, this
   * also ends the node's term for that role.
   */
  decide(snapshot: RoleSnapshot, poll: PollResult): Decision {
    const { role, epoch, holderId, lastHolderId, offer } = snapshot;
    const next = poll.successorsByRole.get(role.id)?.[0];
    const last = poll.clusterState.winOf(role.id);
    const dampedMs = dampedForMs(last?.damping ?? CALM);
    const isDamped = last !== undefined && this.ageMs(last, epoch) < dampedMs;
    const taken = role.addresses.find(({ address }) => (poll.addressOwners.get(address) ?? role.id) !== role.id);
    this.dampedUntil = isDamped ? new Date(last.atMs + dampedMs).toISOString() : null;
    this.contested = taken === undefined ? null : `The address ${taken.address} is still held for another role.`;
    this.reason = placeReason(snapshot, next, isDamped);
    this.runner.switchLog.observe(snapshot);
    this.dropLostStandbys(poll.clusterState);
    const waitedMs = this.waiting.msAt([epoch, holderId, next?.machineId].join());
    const failsafe = this.failsafeRule(poll);
    if (this.runner.state === 'active') return { failsafe, offer: this.offer(snapshot, poll, isDamped) };
    if (this.runner.state === 'starting') this.yieldToRebootedHolder(snapshot, last);
    // The offer stays until the next epoch, so that other candidates leave the role to the chosen successor.
    return {
      failsafe,
      ...this.decideAsSuccessor(snapshot, poll, waitedMs),
      offer: lastHolderId === this.options.machineId ? offer : null,
    };
  }

  report(arbiterFault: string | null): ObservedWriterRole {
    const { role, state, since, view, switchLog, heldTerm, reason } = this.runner;
    const fault = heldTerm === null && arbiterFault !== null ? `The arbiter is unreachable: ${arbiterFault}` : null;
    const abandoned = heldTerm === null && this.confirmer.isAbandoned(role) ? ABANDONED : null;
    const trouble = fault ?? this.runner.trouble() ?? abandoned ?? this.contested;
    const isHeld = heldTerm?.isOver() === false;
    const otherId = view.isKnown ? undefined : this.confirmer.findConfirmedHolder(role.id);
    const confirmedId = heldTerm?.isInFailsafe() === true ? this.options.machineId : otherId;
    const usualReason = view.isKnown ? this.reason : UNREACHABLE;
    const settledReason = confirmedId === undefined ? usualReason : failsafeReason(role, confirmedId);
    const delay = this.runner.describeDelay();
    return {
      id: role.id,
      state,
      since: since.toISOString(),
      holderId: isHeld ? this.options.machineId : (confirmedId ?? view.holderId),
      epoch: isHeld ? heldTerm.won.epoch : view.epoch,
      trouble: trouble === null ? null : asLine(trouble),
      ...(heldTerm !== null && this.runner.hasServiceTrouble() ? { isServiceTrouble: true } : {}),
      ...(delay === null ? {} : { delay: asLine(delay) }),
      reason: asLine(state === 'starting' || state === 'stopping' ? reason : settledReason),
      dampedUntil: this.dampedUntil,
      switches: switchLog.switches,
    };
  }

  private dropLostStandbys(clusterState: ClusterState): void {
    const [{ role, state }, formerIds] = [this.runner, this.claimantIds];
    this.claimantIds = clusterState.listClaimantIds();
    for (const candidate of state === 'active' ? role.candidates : []) {
      const { machineId } = candidate;
      const isLost = formerIds.includes(machineId) && !this.claimantIds.includes(machineId);
      if (isLost && machineId !== this.options.machineId)
        this.options.drivers[role.kind]?.dropStandby?.(role, candidate).catch(() => undefined);
    }
  }

  /** A holder that was stopped while it was healthy can serve again sooner than a successor with a backlog. */
  private yieldToRebootedHolder({ readyIds }: RoleSnapshot, win: Win | undefined): void {
    const isBack = win?.isAfterStop === true && readyIds.some((machineId) => machineId === win.fromMachineId);
    if (isBack && this.runner.describeDelay() !== null)
      this.runner.fail('The previous holder has returned before this node has caught up.');
  }

  /** A new rule voids the confirmations, so the rule stays as it is while they are needed. */
  private failsafeRule({ hasFailsafe, clusterState }: PollResult): FailsafeRule | undefined {
    const { role, heldTerm } = this.runner;
    if (heldTerm?.isRelyingOnConfirmations() === true) return heldTerm.confirmations?.rule;
    return hasFailsafe ? chooseFailsafeRule(role, this.options.machineId, clusterState) : undefined;
  }

  /** The holder serves until the successor has accepted, so an offer to a dead or unwilling node causes no outage. */
  private offer(snapshot: RoleSnapshot, { clusterState, snapshots }: PollResult, isDamped: boolean): Move | null {
    const { runner } = this;
    const { role, epoch, readyIds } = snapshot;
    const trouble = runner.trouble();
    const troubledMs = this.troubled.msAt(trouble === null ? null : epoch);
    const unnoticedMs = this.options.deadPortLagMs?.(role) ?? null;
    const isRegularReady = readyIds.some((machineId) => rankOf(role, machineId) === 'regular');
    const holding: Holding = {
      cause: clusterState.winOf(role.id)?.cause ?? 'failure',
      heldMs: runner.heldMs(),
      troubledMs: trouble === null ? 0 : troubledMs,
      cutOffMs: trouble === null || unnoticedMs === null ? 0 : troubledMs + unnoticedMs,
      regularReadyMs: this.regularReady.msAt(isRegularReady ? epoch : null),
      isDamped,
    };
    const offer = offerOf(snapshot, snapshots, holding);
    const isAccepted =
      offer !== null &&
      offer.machineId === snapshot.offer?.machineId &&
      clusterState.isAccepted(role.id, offer.machineId);
    if (!isAccepted) runner.planMove(null);
    else if (offer.cause === 'failure') runner.fail(`The node gave the role up: ${trouble ?? ''}`);
    else if (hasFailed(snapshot, holding)) runner.end(moveReason(role, offer));
    else runner.planMove(offer);
    if (offer?.cause !== 'failure') return offer;
    // The time stays as it was first written, because every change of the claim is a write.
    const failedMs = Math.max(troubledMs + (unnoticedMs ?? 0), this.options.unservedMs?.(role) ?? 0);
    return { ...offer, troubledMs: snapshot.offer?.troubledMs ?? Math.round(failedMs) };
  }

  private decideAsSuccessor(snapshot: RoleSnapshot, poll: PollResult, waitedMs: number): Decision {
    const { machineId } = this.options;
    const { role, epoch, holderId, lastHolderId } = snapshot;
    const successors = poll.successorsByRole.get(role.id) ?? [];
    const place = successors.findIndex((one) => one.machineId === machineId);
    const own = successors[place];
    if (own === undefined || this.contested !== null || this.confirmer.mustWaitFor(role, poll.hasFailsafe)) return {};
    const displaced = own.displacedId === null ? undefined : poll.runnerOf(own.displacedId);
    if (displaced !== undefined && displaced.heldMs() < displaced.role.minimumHoldSeconds * 1000) return {};
    // Accept a handover only after checking the current holder's record. An older check may have passed on data that
    // is outdated now.
    if (holderId !== null) return { isAccepting: this.runner.mayCampaign() };
    const isEarly = own.cause === 'failure' && lastHolderId !== machineId && poll.reachableMs < GRACE_MS;
    const isBehindOfferedSuccessor = place > 0 && successors[0]?.machineId === snapshot.offer?.machineId;
    const patienceMs =
      (place + Number(awaitsAnchor(snapshot, successors))) * PATIENCE_MS +
      (isBehindOfferedSuccessor ? OFFERED_SUCCESSOR_WAIT_MS : 0);
    if (isEarly || waitedMs < patienceMs || !this.runner.mayCampaign()) return {};
    if (own.displacedId === null) {
      return { win: this.win(snapshot, poll.clusterState, this.preemptedAtEpoch === epoch ? 'preemption' : own.cause) };
    }
    this.preemptedAtEpoch = epoch;
    displaced?.end(`The role is preempted by ${role.name}, which is more important.`);
    return {};
  }

  private win({ role, epoch, lastHolderId, anchor }: RoleSnapshot, clusterState: ClusterState, cause: Cause): Win {
    const { machineId, clock } = this.options;
    const last = clusterState.winOf(role.id);
    const hasPreferredFailed =
      (cause === 'failure' || cause === 'preemption') &&
      lastHolderId !== machineId &&
      (anchor === undefined ? rankOf(role, lastHolderId) === 'regular' : anchor.holderId === lastHolderId);
    const damping = last === undefined ? CALM : dampingAfter(last.damping, this.ageMs(last, epoch), hasPreferredFailed);
    const isAfterStop = cause === 'failure' && clusterState.wasStopped(role.id);
    const isClaimGone = lastHolderId !== null && clusterState.claimOf(lastHolderId) === undefined;
    return {
      machineId,
      fromMachineId: lastHolderId,
      cause,
      ...(isAfterStop ? { isAfterStop } : {}),
      ...(cause === 'failure' && !isAfterStop && isClaimGone ? { isAfterExpiry: true } : {}),
      atMs: clock.now().getTime(),
      offset: clusterState.offset,
      damping,
    };
  }

  /**
   * Returns how long ago the role was won. The holder measures this on its monotonic clock. Other nodes need the wall
   * clock for the time before they first saw the new holder.
   */
  private ageMs({ atMs }: Win, epoch: number): number {
    const seenMs = this.epochAge.msAt(epoch);
    if (this.runner.heldTerm?.won.epoch === epoch) return this.runner.heldMs();
    return Math.max(seenMs, this.options.clock.now().getTime() - atMs);
  }
}
