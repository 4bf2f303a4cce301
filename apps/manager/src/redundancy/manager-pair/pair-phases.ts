import type { PairOrder } from '#libs/config';
import { DomainError } from '#libs/errors';
import type { ManagerPair } from '../../fleet/cluster/manager-pair.js';
import type { ManagerPairSpec } from './manager-pair.dto.js';

/** The pair as the order of the manager that serves shows it to be; the same object when there is nothing new. */
export function advanced(pair: ManagerPair | null, order: PairOrder | null): ManagerPair | null {
  if (pair === null || pair.phase === 'ended') return pair;
  // A backup of the pair was restored outside of it.
  if (order?.pairId !== pair.id) return pair.phase === 'starting' ? pair : null;
  if (order.mode === 'alone') return { ...pair, phase: 'ended', primaryId: order.machineId, inheritedIp: pair.address };
  return pair.phase === 'starting' && order.mode === 'active' ? { ...pair, phase: 'running' } : pair;
}

/** Fallback can be changed, and which of the two is the primary. */
export function changed(pair: ManagerPair, spec: ManagerPairSpec): ManagerPair {
  const { primaryNodeId: primaryId, secondaryNodeId: secondaryId } = spec;
  const hasSameNodes = [pair.primaryId, pair.secondaryId].every((id) => [primaryId, secondaryId].includes(id));
  if (!hasSameNodes || spec.quorumIp !== pair.address) {
    throw new DomainError('conflict', 'A manager pair keeps its two nodes and its quorum IP.', {
      hint: 'Remove the pair and set it up anew; the manager goes on meanwhile.',
    });
  }
  if (pair.phase === 'ending' || (pair.phase === 'starting' && primaryId !== pair.primaryId)) {
    throw new DomainError('conflict', `The manager pair is ${pair.phase}.`, { hint: 'Wait until that is over.' });
  }
  const { fallback = pair.fallback, stableSeconds = pair.stableSeconds } = spec;
  return { ...pair, primaryId, secondaryId, fallback, stableSeconds };
}
