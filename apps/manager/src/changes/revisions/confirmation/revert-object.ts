import { isDeepStrictEqual } from 'node:util';
import type { WantedObject } from '../configuration-writer.js';
import type { ObjectPair } from '../../model/revision.js';

type Body = Readonly<Record<string, unknown>>;

/**
 * Computes the state that an object has after one change is reverted and all later changes are kept. A field gets its
 * old value back only if no later change has modified that field. `present` is null if the object no longer exists.
 */
export function reverted({ type, id, name, before, after }: ObjectPair, present: Body | null): WantedObject | null {
  if (before === null) return present === null ? null : { type, id, name, body: null };
  if (present === null) return after === null ? { type, id, name, body: before } : null;
  const changed = Object.keys({ ...before, ...after }).filter(
    (field) => !isDeepStrictEqual(before[field], after?.[field]),
  );
  const ours = changed.filter((field) => field in before && isDeepStrictEqual(present[field], after?.[field]));
  const body = { ...present, ...Object.fromEntries(ours.map((field) => [field, before[field]])) };
  return { type, id, name, body };
}
