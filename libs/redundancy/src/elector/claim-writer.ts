import { Confirmations } from '../failsafe/confirmations.js';
import type { Write } from '../ports.js';
import type { ClusterState, Claim, FailsafeRule, Reservation, Win } from '../state/cluster-state.js';
import type { Decision } from './role-election.js';
import type { ElectorOptions } from './options.js';
import type { RoleRunner } from './role-runner.js';
import type { Session } from './session.js';
import { HeldTerm } from './held-term.js';

interface Campaign {
  readonly runner: RoleRunner;
  readonly win: Win;
}

/**
 * Writes this agent's claim, the etcd entry that lists its roles and addresses. The gate is closed for released
 * addresses before the write is sent. Newly claimed addresses are used only after the write is confirmed. If a write
 * gets no response, another write follows, so that the content of the claim is known again.
 */
export class ClaimWriter {
  private unanswered: Campaign | undefined;

  constructor(
    private readonly options: ElectorOptions,
    readonly session: Session,
    /** Makes the gate match the roles that this node currently holds, and returns whether that succeeded. */
    private readonly enforce: () => boolean,
  ) {}

  /** Returns whether a write was sent. */
  async write(clusterState: ClusterState, decisions: ReadonlyMap<RoleRunner, Decision>): Promise<boolean> {
    const { session } = this;
    const before = clusterState.holdsOf(session.claimId);
    const landed = before.some(({ roleId }) => roleId === this.unanswered?.runner.role.id)
      ? this.unanswered
      : undefined;
    const fresh = session.isInDoubt ? undefined : mostImportant(decisions);
    const campaign = fresh ?? landed;
    const claim = this.buildClaim(clusterState, decisions, campaign);
    const value = JSON.stringify(claim);
    const versioned = clusterState.versioned('seat', session.claimId);
    if (!session.isInDoubt && versioned.entry?.value === value && versioned.entry.leaseId === session.leaseId)
      return false;

    const conditions = [
      ...versioned.unchanged(),
      ...clusterState.versioned('reservation', session.claimId).unchanged(),
    ];
    const writes = [...versioned.replace(value, session.leaseId), ...this.reserve(clusterState, claim)];
    const addressOwners = clusterState.addressOwners();
    const gainsAddress = claim.holds.some(({ addresses }) => addresses.some((one) => !addressOwners.has(one)));
    // An unsupported agent may have been left running (release 0.2). It campaigns for the roles of a deleted claim, so
    // restoring them must compete with its campaign, or a role would get two holders.
    const isRestoring = versioned.entry === undefined && claim.holds.length > 0;
    if (fresh !== undefined || gainsAddress || isRestoring) {
      conditions.push(...clusterState.claimSequence().unchanged());
      writes.push(...clusterState.claimSequence().replace(this.options.machineId));
    }
    if (fresh !== undefined) {
      conditions.push(...clusterState.versioned('record', fresh.runner.role.id).unchanged());
      writes.push(...clusterState.versioned('win', fresh.runner.role.id).replace(JSON.stringify(fresh.win)));
    }

    for (const { role, heldTerm } of decisions.keys()) {
      if (heldTerm === null) continue;
      heldTerm.addresses = heldTerm.addresses.filter((one) => addressesIn(claim, role.id).includes(one));
      if (heldTerm.confirmations?.follows(ruleIn(claim, role.id)) === false) heldTerm.confirmations = null;
    }
    session.isInDoubt = true;
    if (!this.enforce()) return false;
    this.unanswered = fresh ?? this.unanswered;
    const revision = await this.options.store.commit(conditions, writes);
    if (revision === null) return true;

    session.confirm();
    this.unanswered = undefined;
    if (campaign !== undefined)
      this.begin(campaign, clusterState, fresh === undefined ? undefined : clusterState.offset + revision, claim);
    for (const { role, heldTerm } of decisions.keys()) {
      if (heldTerm === null) continue;
      heldTerm.addresses = addressesIn(claim, role.id);
      const rule = ruleIn(claim, role.id);
      if (rule !== undefined) heldTerm.confirmations ??= new Confirmations(rule);
    }
    this.enforce();
    return true;
  }

  private reserve(clusterState: ClusterState, { machineId, holds }: Claim): Write[] {
    const { claimId, leaseSeconds, longLeaseId } = this.session;
    const versioned = clusterState.versioned('reservation', claimId);
    const reservation: Reservation = { machineId, holds, leaseSeconds };
    return holds.length === 0 ? versioned.remove() : versioned.replace(JSON.stringify(reservation), longLeaseId);
  }

  private buildClaim(
    clusterState: ClusterState,
    decisions: ReadonlyMap<RoleRunner, Decision>,
    campaign: Campaign | undefined,
  ): Claim {
    const claim: Claim = { machineId: this.options.machineId, holds: [], readyFor: [], offers: [], accepts: [] };
    const held = clusterState.holdsOf(this.session.claimId);
    const addressOwners = clusterState.addressOwners();
    for (const [runner, { offer, isAccepting, failsafe }] of decisions) {
      const roleId = runner.role.id;
      const { epoch } = runner.view;
      if (runner === campaign?.runner || (runner.keepsRole() && held.some((hold) => hold.roleId === roleId))) {
        const wanted = runner.role.addresses.map(({ address }) => address);
        const addresses = wanted.filter((address) => (addressOwners.get(address) ?? roleId) === roleId);
        for (const address of addresses) addressOwners.set(address, roleId);
        claim.holds.push({ roleId, addresses, failsafe });
      } else if (runner.isReady() && this.session.isTrusted()) claim.readyFor.push(roleId);
      if (offer) {
        const { machineId, cause, troubledMs } = offer;
        claim.offers.push({ roleId, epoch, machineId, cause, troubledMs });
      }
      if (isAccepting === true) claim.accepts.push({ roleId, epoch });
      if (this.options.hasNoLink?.(runner.role) === true) (claim.noLinkFor ??= []).push(roleId);
    }
    return claim;
  }

  /**
   * Starts the term of a role that this node has won. `freshEpoch` is undefined if the role was won by an earlier write
   * that got no response. The epoch is then taken from the cluster state.
   */
  private begin(
    { runner, win }: Campaign,
    clusterState: ClusterState,
    freshEpoch: number | undefined,
    claim: Claim,
  ): void {
    const { clock } = this.options;
    const roleId = runner.role.id;
    if (!runner.isReady() || !claim.holds.some((hold) => hold.roleId === roleId)) return;
    const { epoch, record } = clusterState.viewOf(roleId);
    const won = {
      roleId,
      epoch: freshEpoch ?? epoch,
      record,
      win,
      session: this.session,
      beganMs: clock.monotonicMs(),
    };
    runner.begin(new HeldTerm(this.options, won));
  }
}

function ruleIn(claim: Claim, roleId: string): FailsafeRule | undefined {
  return claim.holds.find((hold) => hold.roleId === roleId)?.failsafe;
}

function addressesIn(claim: Claim, roleId: string): readonly string[] {
  return claim.holds.find((hold) => hold.roleId === roleId)?.addresses ?? [];
}

/**
 * Picks the most important role that this node wants to win. The node tries to win only one role at a time, so that its
 * next decision can take the outcome into account.
 */
function mostImportant(decisions: ReadonlyMap<RoleRunner, Decision>): Campaign | undefined {
  return [...decisions]
    .flatMap(([runner, { win }]) => (win === undefined ? [] : [{ runner, win }]))
    .sort((a, b) => a.runner.role.priority - b.runner.role.priority)[0];
}
