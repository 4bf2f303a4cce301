import { actions, advise, DomainError } from '#libs/errors';
import { parseJoinKey, type JoinKey } from '#libs/join-key';
import type { NodeTask } from './node-task.js';

/** Parses the join key that a task was started with. */
export function readTaskKey({ joinKey }: NodeTask, now: Date): JoinKey {
  if (joinKey !== null) return parseJoinKey(joinKey, now);
  throw new DomainError(
    'conflict',
    'The join key of this operation can no longer be read.',
    advise`Create a new key on the node and ${actions.repeat()}.`,
  );
}
