import { z } from 'zod';

/** An identity's record in the arbiter: the node on which its services last ran, and the epoch in which it took over. */
const source = z.object({
  machineId: z.string(),
  epoch: z.int(),
  /** Changes whenever a backup has finished on that node. */
  backup: z.string().optional(),
});
export type Source = z.infer<typeof source>;

/** A record cannot be deleted, so this one means that the identity has no directories. */
export const NO_SOURCE = '';

export const parseSource = (record: string | null): Source | null =>
  record === null || record === NO_SOURCE ? null : source.parse(JSON.parse(record));

/** The source is unreachable, or refuses to send a directory. */
export class SourceUnavailable extends Error {}
