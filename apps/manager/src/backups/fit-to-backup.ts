import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { rowsOf } from '../platform/database/rows-of.js';
import type { Order } from './orders.js';
import { isPartial, nameParts } from './restore-terms.js';
import type { RestoreSiteBackup, SiteBackupView } from './site-backup.dto.js';

type Chosen = Pick<Order, 'site' | 'holders' | 'backup'>;

/**
 * Leaves out the parts that a backup was never meant to have, unless the request names them. If a part is missing
 * because its backup failed, nothing is restored, since old files may not fit a current database. `backups` are sorted
 * newest first.
 */
export async function fitToBackup(
  tx: EntityManager,
  backups: readonly SiteBackupView[],
  { site, holders, backup }: Chosen,
  input: RestoreSiteBackup,
): Promise<Required<Pick<Order, 'holders' | 'skipped'>>> {
  const index = backups.findIndex(({ name }) => name === backup);
  const found = backups[index];
  const hint = `"directorate backups list ${site.name}" shows the backups and their contents.`;
  if (found === undefined)
    throw new DomainError('not-found', `There is no backup ${backup} of ${site.name}.`, {
      hint,
      forOwner: `There is no backup ${backup} of ${site.name}.`,
    });
  const isAsRequested = await hasSucceededOnRequest(tx, site.name, backup);
  const needsFiles = !isAsRequested || input.files === true || input.mail === true || isPartial(input);
  // A database that no earlier backup has either was added later, or was empty when a release before 0.5 skipped it.
  const needs = (database: string): boolean =>
    input.databases !== undefined ||
    (!isAsRequested && backups.slice(index).some(({ databases }) => databases.includes(database)));
  const lacking: { readonly database: string | null; readonly title: string }[] = [];
  const skipped: typeof lacking = [];
  const fitting = holders.flatMap((holder) => {
    if (holder.store !== null && !found.hasFiles)
      (needsFiles ? lacking : skipped).push({ database: null, title: 'the files' });
    for (const database of holder.databases.filter(({ name }) => !found.databases.includes(name)))
      (needs(database.name) ? lacking : skipped).push({
        database: database.name,
        title: nameParts({ store: null, databases: [database] }).join(),
      });
    const databases = holder.databases.filter(({ name }) => found.databases.includes(name));
    const store = found.hasFiles ? holder.store : null;
    return store === null && databases.length === 0 ? [] : [{ ...holder, store, databases }];
  });
  if (lacking.length === 0 && (fitting.length > 0 || holders.length === 0))
    return {
      holders: fitting,
      skipped: skipped.map(({ database, title }) => ({
        database,
        line: `Skip ${title}: not in the backup, and left as it is`,
      })),
    };
  const message = `The backup ${backup} does not have ${[...lacking, ...skipped].map(({ title }) => title).join(' and ')}. Nothing was restored.`;
  throw new OwnerConflict(message, { hint: 'Choose another backup, or restore only the other parts.' });
}

/** Whether this is an extra backup that has all parts that its user had chosen. */
async function hasSucceededOnRequest(tx: EntityManager, site: string, backup: string): Promise<boolean> {
  const [row] = await rowsOf<{ isGood: boolean | null }>(
    tx,
    `SELECT bool_and(operation.state = 'succeeded') AS "isGood" FROM command JOIN operation ON operation.id = operation_id
     WHERE type = 'backup.create' AND payload ->> 'site' = $1 AND payload ->> 'backup' = $2`,
    [site, backup],
  );
  return row?.isGood === true;
}
