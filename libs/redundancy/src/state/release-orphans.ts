import type { LeaseStore } from '../ports.js';
import type { ClusterState, Hold, Reservation, StoredReservation } from './cluster-state.js';

/**
 * Frees the roles of deleted claims whose gate has certainly closed, and returns whether there were any. An agent
 * renews its long lease before its claim's lease, so the long lease shows when the gate was last extended. If the claim
 * expired normally, the last extension was a whole lease time ago, and nobody has to wait.
 *
 * Roles for which `mayBeConfirmed` is true stay reserved, because their gate can be open without a lease.
 */
export async function releaseOrphans(
  store: LeaseStore,
  clusterState: ClusterState,
  mayBeConfirmed: (orphan: StoredReservation, hold: Hold) => boolean,
): Promise<boolean> {
  const released = await Promise.all(
    clusterState.orphans.map(async (orphan) => {
      const { claimId, machineId, holds, longLeaseId, leaseSeconds } = orphan;
      const isKept = (hold: Hold): boolean => mayBeConfirmed(orphan, hold) && !clusterState.isOvertaken(orphan, hold);
      if (holds.every(isKept) || (await store.idleSeconds(longLeaseId)) < leaseSeconds) return false;
      // This node may have confirmed the holder while it waited for the arbiter, so the roles are judged again.
      const rest: Reservation = { machineId, holds: holds.filter(isKept), leaseSeconds };
      if (rest.holds.length === holds.length) return false;
      const versioned = clusterState.versioned('reservation', claimId);
      if (rest.holds.length === 0) await store.revoke(longLeaseId);
      else await store.commit(versioned.unchanged(), versioned.replace(JSON.stringify(rest), longLeaseId));
      return true;
    }),
  );
  return released.includes(true);
}
