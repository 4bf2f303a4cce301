import { canonicalAddress, durationText } from '#libs/domain';
import type { WriterRoleView } from '../api/writer-role.dto.js';
import type { Move } from '../../model/orders.js';
import { listDelays } from '../status/role-views.js';
import { reportIn, type RolesSnapshot } from '../status/roles-snapshot.js';

/**
 * How long a move may take before it counts as failed. A holder may need a minute to stop. In a drill, the original
 * holder must also catch up before the role can return to it.
 */
export const MOVE_PATIENCE_MS = 5 * 60_000;
/**
 * How long a move may take while the new holder is starting the role. This limit is longer than the ten minutes after
 * which the agent itself gives up the start.
 */
const STARTING_PATIENCE_MS = 16 * 60_000;

/** Returns the name of the operation step that a move is in. */
export const stepOf = ({ isDrill, back }: Move): string => (isDrill && back === null ? 'back' : 'there');

/** Returns the outcome of a move, or null while it is still in progress. */
export function judgeMove(
  move: Move,
  role: WriterRoleView | undefined,
  now: Date,
): { readonly failure: string | null } | null {
  if (role === undefined) return { failure: 'The role was removed.' };
  const successor = role.candidates.find(({ nodeId }) => nodeId === move.to.nodeId);
  if (successor === undefined) return { failure: `${move.to.name} may no longer hold ${role.name}.` };
  const hasIt = role.holder?.nodeId === successor.nodeId;
  if (role.epoch > move.fromEpoch && role.holder !== null) {
    if (hasIt && role.state === 'active') return { failure: null };
    if (!hasIt)
      return {
        failure:
          `${role.name} went to ${role.holder.name} instead of ${successor.name}. ${successor.reason ?? ''}`.trim(),
      };
  }
  const patienceMs = hasIt && role.state === 'moving' ? STARTING_PATIENCE_MS : MOVE_PATIENCE_MS;
  if (now.getTime() - Date.parse(move.orderedAt) < patienceMs) return null;
  return {
    failure:
      `${successor.name} did not take ${role.name} over within ${durationText(patienceMs)}. ${successor.reason ?? successor.delay ?? listDelays(role).join(' ')}`.trim(),
  };
}

/**
 * Whether the new holder has yet to find out if the router has followed the move, or the former holder has yet to report
 * that the addresses have left. Until then, the drill's result would name the wrong node as the holder.
 */
export function awaitsRouterCheck(
  snapshot: RolesSnapshot,
  { to, orderedAt }: Move,
  addresses: readonly string[],
): boolean {
  if (snapshot.now.getTime() - Date.parse(orderedAt) >= MOVE_PATIENCE_MS) return false;
  const own = new Set(addresses.map((address) => canonicalAddress(address)));
  return [...snapshot.observations.keys()].some((nodeId) => {
    const check = reportIn(snapshot, nodeId)?.routerCheck;
    if (nodeId === to.nodeId) return check?.isPending === true;
    return check?.results.some(({ address, isHeld }) => isHeld && own.has(canonicalAddress(address))) === true;
  });
}
