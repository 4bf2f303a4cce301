import { durationText } from '#libs/domain';
import { actions, advise, DomainError } from '#libs/errors';
import { invalidInput } from '../../../platform/http/problems/validation.pipe.js';
import type { RoleCandidateView, WriterRoleView } from '../api/writer-role.dto.js';
import { lockText } from '../status/role-views.js';
import { MOVE_PATIENCE_MS } from './judge-move.js';

/**
 * Lists every reason, apart from locks, why a candidate could not take over a role now. `all` is every role of the
 * cluster.
 */
export function obstaclesOf(
  role: WriterRoleView,
  successor: RoleCandidateView,
  all: readonly WriterRoleView[],
): string[] {
  const rivals =
    successor.rank === 'standby' ? all.filter(({ id, groupId }) => id !== role.id && groupId === role.groupId) : [];
  const rival = rivals.find(({ holder, lock, move }) =>
    [holder, lock, move].some((one) => one?.nodeId === successor.nodeId),
  );
  return [
    ...(successor.reason === null ? [] : [successor.reason]),
    ...(rival === undefined ? [] : [`${successor.name} is already in use for ${rival.name}.`]),
  ];
}

export const underWay = ({ name, move }: WriterRoleView): string[] =>
  move === null ? [] : [`${name} is already moving to ${move.name}.`];

export function candidateOf({ name, candidates }: WriterRoleView, nodeId: string | undefined): RoleCandidateView {
  const found = candidates.find((one) => one.nodeId === nodeId);
  if (found !== undefined) return found;
  const names = candidates.map((one) => one.name).join(', ');
  throw invalidInput([{ pointer: '/nodeId', message: `must be one of the nodes that may hold ${name}: ${names}` }]);
}

export const refusal = (obstacles: readonly string[]): DomainError =>
  new DomainError(
    'conflict',
    obstacles.join(' '),
    advise`Nothing was changed. See who holds each role, and who is ready, ${actions.call('writerRoles.list')}.`,
  );

export interface Wish {
  /** Defaults to the best candidate that is ready. */
  readonly nodeId?: string | undefined;
  readonly isDrill: boolean;
}

/** Chooses the node that a role can be handed over to now. Otherwise throws an error that lists every obstacle. */
export function chooseSuccessor(
  role: WriterRoleView,
  { nodeId, isDrill }: Wish,
  all: readonly WriterRoleView[],
): RoleCandidateView {
  const named = nodeId === undefined ? role.candidates : [candidateOf(role, nodeId)];
  const others = named.filter((one) => one.nodeId !== role.holder?.nodeId);
  const successor = others.find((one) => obstaclesOf(role, one, all).length === 0);
  const alone =
    nodeId === undefined
      ? `No other node may hold ${role.name}.`
      : `${role.holder?.name ?? ''} holds ${role.name} already.`;
  const obstacles = [
    ...underWay(role),
    ...lockText(role),
    // Only an active role may be drilled, because a drill would add to the problems of a failing role. A handover is
    // still allowed, because it may rescue the role.
    ...(isDrill && role.state !== 'active' ? [role.reason] : []),
    ...(others.length === 0 ? [alone] : []),
    ...(successor === undefined ? others.flatMap((one) => obstaclesOf(role, one, all)) : []),
  ];
  if (successor === undefined || obstacles.length > 0) throw refusal(obstacles);
  return successor;
}

/** Describes the expected effect of a role's move, for a dry run. */
export function forecastOf({
  name,
  move,
  expectedGapMs,
  fallback,
  candidates,
  staysWith,
}: WriterRoleView): string | null {
  if (move === null) return null;
  const gap =
    expectedGapMs === null ? 'while its services stop and start (not measured yet)' : `for about ${expectedGapMs} ms`;
  const regular = candidates.find(({ rank }) => rank === 'regular');
  const returns = !move.isDrill && fallback === 'automatic' && regular !== undefined && regular.nodeId !== move.nodeId;
  const afterwards = returns ? [`It returns to ${regular.name} automatically unless you lock it.`] : [];
  const delay = candidates.find(({ nodeId }) => nodeId === move.nodeId)?.delay;
  const wait = `The holder keeps serving until then, and the move is cancelled after ${durationText(MOVE_PATIENCE_MS)}.`;
  return [
    ...(delay === undefined ? [] : [delay, wait]),
    `${name} moves to ${move.name}${move.isDrill ? ' and back. Each time it' : '. It'} is unreachable ${gap}, and open connections end.`,
    ...(staysWith === undefined
      ? afterwards
      : [`It is tied to ${staysWith.name}, and rejoins that role unless you lock it.`]),
  ].join(' ');
}
