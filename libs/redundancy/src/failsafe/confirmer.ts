import type { TermToConfirm, WriterRole } from '#libs/contracts';
import type { Clock } from '../ports.js';
import { ClusterState, type Hold, type StoredReservation } from '../state/cluster-state.js';

/** The arbiter counts as lost after three missed polls. That leaves time to confirm within the shortest lease. */
const SILENCE_MS = 750;
/** After an outage, a holder gets this long in addition to its lease time to find the arbiter too. */
const RECOVERY_MS = 10_000;

const keyOf = ({ longLeaseId }: StoredReservation, { roleId }: Hold): string => `${longLeaseId} ${roleId}`;

/**
 * A candidate's side of the failsafe mode (ADR 0045). To confirm a holder is to promise not to free or take its role for
 * some seconds. Promises are not saved: a new agent assumes that its predecessor made one just before it ended.
 */
export class Confirmer {
  /** When the promises end, by role and holder. */
  private readonly promises = new Map<string, Map<string, number>>();
  private readonly declaredOff = new Set<string>();
  private readonly startedMs: number;
  private clusterState = new ClusterState([]);
  private readMs: number | null = null;
  private recoveredMs = -Infinity;

  constructor(
    private readonly machineId: string,
    private readonly clock: Clock,
  ) {
    this.startedMs = clock.monotonicMs();
  }

  /** Call after each successful read of the arbiter. */
  observe(clusterState: ClusterState): void {
    const nowMs = this.clock.monotonicMs();
    if (this.isArbiterSilent()) this.recoveredMs = nowMs;
    [this.clusterState, this.readMs] = [clusterState, nowMs];
  }

  /** Refuses while this node reaches the arbiter, because the role is then better off on a node that reaches it too. */
  confirm(holderId: string, term: TermToConfirm): boolean {
    const { roleId, claimId, epoch, seconds } = term;
    const isRecovering = this.clock.monotonicMs() < this.recoveredMs + RECOVERY_MS + seconds * 1000;
    if (!this.isArbiterSilent() && !isRecovering) return false;
    const view = this.clusterState.viewOf(roleId);
    const hold = this.clusterState.holdsOf(claimId).find((one) => one.roleId === roleId);
    if (hold?.failsafe?.seconds !== seconds || view.holderId !== holderId || view.epoch !== epoch) return false;
    this.promise(holderId, term);
    return true;
  }

  /** A holder also makes the promise to itself, because its own agent may free the role later. */
  promise(holderId: string, { roleId, seconds }: TermToConfirm): void {
    const ends = this.promises.get(roleId) ?? new Map<string, number>();
    ends.set(holderId, Math.max(ends.get(holderId) ?? 0, this.clock.monotonicMs() + seconds * 1000));
    this.promises.set(roleId, ends);
  }

  /** Returns the other node to which this node has currently promised the role. */
  findConfirmedHolder(roleId: string): string | undefined {
    const holderIds = [...(this.promises.get(roleId)?.keys() ?? [])];
    return holderIds.find((id) => id !== this.machineId && this.isPromised(roleId, id));
  }

  /** Whether a holder without a lease may still be serving. Only a node whose promise it needs can rule that out. */
  mayBeConfirmed(orphan: StoredReservation, hold: Hold): boolean {
    if (hold.failsafe === undefined) return false;
    if (this.isOutsider(orphan, hold)) return !this.declaredOff.has(keyOf(orphan, hold));
    return this.isPromised(hold.roleId, orphan.machineId) || this.isYoungerThan(hold.failsafe.seconds);
  }

  /** A voter that continued alone may have lost the holder's reservation, so that only the promise protects the role. */
  mustWaitFor({ id, leaseSeconds }: WriterRole, hasFailsafe: boolean): boolean {
    if ((this.clusterState.winOf(id)?.offset ?? 0) === this.clusterState.offset) return false;
    return this.findConfirmedHolder(id) !== undefined || (hasFailsafe && this.isYoungerThan(leaseSeconds));
  }

  /** Whether the role or one of its addresses is reserved by nodes that have all lost the arbiter. */
  isAbandoned(role: WriterRole): boolean {
    return this.listAbandoned(role).length > 0;
  }

  /** Accepts an admin's word that those nodes are off. */
  declareOff(role: WriterRole): void {
    for (const key of this.listAbandoned(role)) this.declaredOff.add(key);
  }

  private listAbandoned({ id, addresses }: WriterRole): string[] {
    const { clusterState } = this;
    const isGone = (machineId: string): boolean => clusterState.claimOf(machineId) === undefined;
    return clusterState.orphans.flatMap((orphan) =>
      orphan.holds
        .filter((hold) => hold.roleId === id || addresses.some(({ address }) => hold.addresses.includes(address)))
        .filter(
          (hold) =>
            this.isOutsider(orphan, hold) &&
            isGone(orphan.machineId) &&
            hold.failsafe?.confirmerIds.every(isGone) === true,
        )
        .map((hold) => keyOf(orphan, hold)),
    );
  }

  private isOutsider({ machineId }: StoredReservation, { failsafe }: Hold): boolean {
    return machineId !== this.machineId && failsafe?.confirmerIds.includes(this.machineId) !== true;
  }

  private isPromised(roleId: string, holderId: string): boolean {
    return this.clock.monotonicMs() < (this.promises.get(roleId)?.get(holderId) ?? -Infinity);
  }

  private isYoungerThan(seconds: number): boolean {
    return this.clock.monotonicMs() < this.startedMs + seconds * 1000;
  }

  private isArbiterSilent(): boolean {
    return this.readMs !== null && this.clock.monotonicMs() - this.readMs > SILENCE_MS;
  }
}
