import { z } from 'zod';
import { directoryName } from './storage.js';
import { id, ip, line, port } from './values.js';

/** Where an app server asks another which page caches were purged. The answer waits a moment for the next purge. */
export const PAGE_PURGES_PATH = '/v1/page-purges';
export const PURGE_PEERS_MAX = 8;
export const PURGES_PER_ANSWER = 2000;

/** An app server from which this node learns of purges, without the manager. */
export const purgePeer = z.object({ machineId: id, addresses: z.array(ip).min(1).max(4), port });

/** The latest purge of a site that began at one origin, which is a node's id or `manager`. */
export const pagePurge = z.object({
  user: directoryName,
  origin: line(26),
  /** Grows with each purge from this origin. It is never compared with the stamp of another origin. */
  stamp: z.int().min(0),
});

/** `cursor` is from the previous answer, or empty to get all purges at once. */
export const pagePurgesQuestion = z.object({ cursor: line(100) });
export const pagePurgesAnswer = z.object({ cursor: line(100), purges: z.array(pagePurge).max(PURGES_PER_ANSWER) });

export type PurgePeer = z.infer<typeof purgePeer>;
export type PagePurge = z.infer<typeof pagePurge>;
export type PagePurgesAnswer = z.infer<typeof pagePurgesAnswer>;
