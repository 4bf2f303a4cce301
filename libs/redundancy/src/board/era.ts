import { z } from 'zod';
import type { Entry } from '../ports.js';
import { PREFIX } from './cell.js';

export const ERA_KEY = `${PREFIX}era`;

/** Begins when a voter goes on alone. Its offset is added to the revision of each later win, to give the epoch. */
const era = z.object({ offset: z.int(), atMs: z.number() });
export type Era = z.infer<typeof era>;

export function eraIn(entries: readonly Entry[]): Era | undefined {
  const entry = entries.find(({ key }) => key === ERA_KEY);
  return entry === undefined ? undefined : era.parse(JSON.parse(entry.value));
}
