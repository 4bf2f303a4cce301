import type { EntityManager } from 'typeorm';
import type { RestoreStep } from '#libs/contracts';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { RestoreHold } from '../../sites/model/restore-holds.js';
import type { DeferredObjects } from '../former-objects.js';
import type { Revival } from './former-databases.js';
import type { SettingsChanges } from './former-settings.js';

/** What a restore replaces. It is fixed when the restore begins. */
export interface RestoreTerms {
  readonly site: string;
  readonly backup: string;
  readonly requestedAt: string;
  /** Null if no files are replaced. Without `paths`, all of them are, except for the mail. */
  readonly files: { readonly paths?: string[] | undefined } | null;
  readonly databases: {
    readonly serviceId: string;
    readonly ids: string[];
    readonly names: string[];
    /** For each database that was removed after the backup, the id that it had then. */
    readonly sourceIds?: Record<string, string>;
  } | null;
  readonly settings: SettingsChanges | null;
  /** The load needs the removed databases and their users, so they return at once, and go again if the restore fails. */
  readonly revival?: Revival | undefined;
  /** The mail addresses and DNS zones, which are restored together with the settings. */
  readonly objects?: DeferredObjects | undefined;
  /**
   * The mailboxes whose deleted messages return, or null for no mail. They are added after the files and databases are
   * in place.
   */
  readonly mail: { readonly mailboxes?: string[] | undefined } | null;
  readonly isUndo: boolean;
  readonly isByOwner: boolean;
  /**
   * Whether the replaced files may stay in the site if their backup fails. False if the site's owner restores while the
   * site is over its quota.
   */
  readonly mayKeepCopies: boolean;
  readonly discardsDamaged: boolean;
}

/** `save` backs up what is replaced, and `resave` what was restored. */
type SaveStep = `${'save' | 'resave'}-${'files' | 'databases'}`;
export type NodeStep = Exclude<RestoreStep['step'], 'save'> | SaveStep | 'mail';
export type Step = NodeStep | 'hold' | 'release';

export interface RestoreProgress {
  /** The steps that remain, beginning with the current one. */
  readonly steps: readonly Step[];
  /** When the current step, or its last attempt, began. Absent until then. */
  readonly begunAt?: string | undefined;
  readonly commandId?: string | undefined;
  /** How often the current step has failed. */
  readonly failures?: number | undefined;
  /** The revision of its document that each node must apply in the current step. */
  readonly awaited?: Readonly<Record<string, number>> | undefined;
  /** The name of the backup that has what this restore replaces. */
  readonly savedAs?: string | undefined;
  /** Set if the backup `savedAs` could not be made, or lacks something. */
  readonly saveProblem?: 'failed' | 'incomplete' | undefined;
  /** The name of the backup that has the restored data. */
  readonly resavedAs?: string | undefined;
  /** Set once the restored files and databases are in place. A later failure no longer takes them back. */
  readonly isCommitted?: boolean | undefined;
  /** Why the restore fails. */
  readonly error?: string | undefined;
  /** Names the nodes that have not served the site again in time. The restore goes on, and fails at its end. */
  readonly unserved?: string | undefined;
  readonly notes: readonly string[];
  readonly warnings: readonly string[];
  /** `error` and `warnings` without the names of nodes and the causes that only operators understand. */
  readonly errorForOwner?: string | undefined;
  readonly warningsForOwner?: readonly string[];
}

export interface SiteRestore {
  readonly operationId: string;
  readonly siteId: string;
  readonly isOpen: boolean;
  readonly hold: RestoreHold | null;
  readonly terms: RestoreTerms;
  readonly progress: RestoreProgress;
}

const SELECT = `SELECT operation_id AS "operationId", site_id AS "siteId", is_open AS "isOpen", hold, terms, progress
  FROM site_restore`;

export const readOpenRestores = (tx: EntityManager): Promise<SiteRestore[]> =>
  rowsOf(tx, `${SELECT} WHERE is_open ORDER BY operation_id`);

/** Returns the site's last restore that has changed something, if the backup of what it replaced was made. */
export async function findUndoableRestore(tx: EntityManager, siteId: string): Promise<SiteRestore | null> {
  const [last] = await rowsOf<SiteRestore>(
    tx,
    `${SELECT} WHERE site_id = $1 AND progress ? 'isCommitted' ORDER BY operation_id DESC LIMIT 1`,
    [siteId],
  );
  return last === undefined || last.isOpen || last.progress.saveProblem === 'failed' ? null : last;
}

/** Returns false if another manager has changed the restore since it was read. */
export async function lockUnchanged(tx: EntityManager, { operationId, progress }: SiteRestore): Promise<boolean> {
  const sql = 'SELECT FROM site_restore WHERE operation_id = $1 AND is_open AND progress = $2 FOR UPDATE';
  return (await rowsOf(tx, sql, [operationId, JSON.stringify(progress)])).length > 0;
}

export async function saveRestore(tx: EntityManager, restore: SiteRestore): Promise<void> {
  const { operationId, siteId, isOpen, hold, terms, progress } = restore;
  await tx.query(
    `INSERT INTO site_restore VALUES ($1, $2, $3, $4, $5, $6)
     ON CONFLICT (operation_id) DO UPDATE SET is_open = $3, hold = $4, progress = $6`,
    [operationId, siteId, isOpen, hold, JSON.stringify(terms), JSON.stringify(progress)],
  );
}

/**
 * Deletes the records of a site's finished restores. Those of the last day stay, because they count against the daily
 * limit of a grant. So does the last one that changed the site, because it can be undone.
 */
export async function forgetOldRestores(tx: EntityManager, siteId: string): Promise<void> {
  await tx.query(
    `DELETE FROM site_restore WHERE site_id = $1 AND NOT is_open
       AND (terms ->> 'requestedAt')::timestamptz < now() - interval '1 day' AND operation_id IS DISTINCT FROM
         (SELECT max(operation_id) FROM site_restore WHERE site_id = $1 AND progress ? 'isCommitted')`,
    [siteId],
  );
}
