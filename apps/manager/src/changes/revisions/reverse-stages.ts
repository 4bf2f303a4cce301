import { isDeepStrictEqual } from 'node:util';
import { type ConfigurationObject, keyOfObject, type ObjectPair } from '../model/revision.js';

type Body = ConfigurationObject['body'];

/**
 * Takes back the stages of one action, which are given newest first. In each returned pair, `after` is the object as
 * it is now, and `before` is what the undo makes of it. What others changed between two stages is kept.
 */
export function reverseStages(
  stages: readonly (readonly ObjectPair[])[],
  present: ReadonlyMap<string, Body>,
): ObjectPair[] {
  const reversed = new Map<string, ObjectPair>();
  for (const pair of stages.flat()) {
    const key = keyOfObject(pair);
    const now = present.get(key) ?? null;
    const later = reversed.get(key) ?? { ...pair, before: now, after: now };
    reversed.set(key, { ...later, before: reverse(pair, later.before) });
  }
  return [...reversed.values()].filter(({ before, after }) => !isDeepStrictEqual(before, after));
}

function reverse({ before, after }: ObjectPair, body: Body | null): Body | null {
  if (before === null || after === null) return before;
  if (body === null) return null;
  const untouchedSince = Object.entries(before).filter(([column]) => isDeepStrictEqual(body[column], after[column]));
  return { ...body, ...Object.fromEntries(untouchedSince) };
}
