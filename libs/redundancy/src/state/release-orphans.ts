import type { LeaseStore } from '../ports.js';
import type { ClusterState } from './cluster-state.js';

/**
 * Frees the roles of deleted claims whose gate has certainly closed, and returns whether there were any. An agent
 * renews its long lease before its claim's lease, so the long lease shows when the gate was last extended. If the claim
 * expired normally, the last extension was a whole lease time ago, and nobody has to wait.
 */
export async function releaseOrphans(store: LeaseStore, { orphans }: ClusterState): Promise<boolean> {
  const released = await Promise.all(
    orphans.map(async ({ longLeaseId, leaseSeconds }) => {
      if ((await store.idleSeconds(longLeaseId)) < leaseSeconds) return false;
      await store.revoke(longLeaseId);
      return true;
    }),
  );
  return released.includes(true);
}
