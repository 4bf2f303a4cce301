import { durationText } from '#libs/domain';
import type { WriterRoleView } from '../api/writer-role.dto.js';
import type { Move } from '../record/orders.js';

/** A holder may take a minute to stop, and on the way back of a drill the former one has to catch up first. */
const PATIENCE_MS = 5 * 60_000;
/** Beyond the ten minutes after which an agent gives a start up. */
const STARTING_PATIENCE_MS = 16 * 60_000;

/** The step of its operation at which a move is. */
export const stepOf = ({ isDrill, back }: Move): string => (isDrill && back === null ? 'back' : 'there');

/** How a move has ended; null: it goes on. */
export function judgeMove(
  move: Move,
  role: WriterRoleView | undefined,
  now: Date,
): { readonly failure: string | null } | null {
  if (role === undefined) return { failure: 'The role was removed.' };
  const heir = role.candidates.find(({ nodeId }) => nodeId === move.to.nodeId);
  if (heir === undefined) return { failure: `${move.to.name} may no longer hold ${role.name}.` };
  const hasIt = role.holder?.nodeId === heir.nodeId;
  if (role.epoch > move.fromEpoch && role.holder !== null) {
    if (hasIt && role.state === 'active') return { failure: null };
    if (!hasIt)
      return {
        failure: `${role.name} went to ${role.holder.name} instead of ${heir.name}. ${heir.reason ?? ''}`.trim(),
      };
  }
  const patienceMs = hasIt && role.state === 'moving' ? STARTING_PATIENCE_MS : PATIENCE_MS;
  if (now.getTime() - Date.parse(move.orderedAt) < patienceMs) return null;
  return {
    failure:
      `${heir.name} did not take ${role.name} over within ${durationText(patienceMs)}. ${heir.reason ?? ''}`.trim(),
  };
}
