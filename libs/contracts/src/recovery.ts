import { z } from 'zod';
import { directoryName } from './storage.js';
import { id, instant, line } from './values.js';

const ITEMS_MAX = 50_000;
const itemName = line(64);

/** A site's directory, or a database, that has not been restored yet. */
const lostItem = z.object({
  name: itemName,
  /** Earlier backups cannot have this item, even if they have something of the same name. */
  createdAt: instant,
  /** The store from which the site last moved here. Its repository has the backups from before the move. */
  formerStore: directoryName.optional(),
});

/** A store or a database service whose data this node has to restore from its backups. */
export const recoveryOrder = z.object({
  /** The id of the store or the service. */
  id,
  kind: z.enum(['store', 'database-service']),
  /** The node makes one attempt for each id. Null after a failed attempt, until an admin asks for another. */
  attemptId: id.nullable(),
  /** The last day whose backups count. Null means all. */
  day: z.iso.date().nullable(),
  /** Whether an item that cannot be restored starts empty. */
  acceptsDataLoss: z.boolean(),
  pausesBackups: z.boolean(),
  items: z.array(lostItem).max(ITEMS_MAX),
});

export const observedRecovery = z.object({
  id,
  attemptId: id,
  /** `done` means that every item was tried. `failed` means that the attempt broke off. */
  state: z.enum(['waiting', 'restoring', 'done', 'failed']),
  detail: line(2000),
  /** Names the items that start empty, or that had data already. */
  warning: line(2000).optional(),
  failedNames: z.array(itemName).max(ITEMS_MAX).optional(),
});

export type LostItem = z.infer<typeof lostItem>;
export type RecoveryOrder = z.infer<typeof recoveryOrder>;
export type ObservedRecovery = z.infer<typeof observedRecovery>;
