import type { WriterRole } from '#libs/contracts';
import type { ClusterState, FailsafeRule } from '../state/cluster-state.js';

/**
 * Returns whose confirmations the holder would need. There is no rule while another candidate is down, or if there is
 * none: nobody could confirm the holder, and nobody could free the role after the holder's death.
 */
export function chooseFailsafeRule(
  role: WriterRole,
  holderId: string,
  clusterState: ClusterState,
): FailsafeRule | undefined {
  const confirmerIds = role.candidates.flatMap(({ machineId }) => (machineId === holderId ? [] : machineId)).sort();
  const isPossible = confirmerIds.length > 0 && confirmerIds.every((id) => clusterState.claimOf(id) !== undefined);
  return isPossible ? { confirmerIds, seconds: role.leaseSeconds } : undefined;
}
