import { OBSERVED_STATES, type ObservedState } from '#libs/domain';
import type { NewEvent } from './event.js';

/** Releases up to 0.3 stored the new state only in the event's message, such as `shop is down: …`. */
export function readEarlierState({ type, message }: Pick<NewEvent, 'type' | 'message'>): ObservedState | undefined {
  if (type !== 'node-state-changed' && type !== 'service-state-changed') return undefined;
  const word = / is (\w+): /.exec(message)?.[1];
  return OBSERVED_STATES.find((state) => state === word);
}
