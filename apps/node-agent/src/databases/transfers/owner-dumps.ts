import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';

/** An owner may restore three times a day, so the contents from before the first of these are still there. */
const OWNER_DUMPS_KEPT = 3;
const ENDING = '.before-owner-restore.sql.gz';
const TIME = /^\d{8}T\d{9}Z$/;

/** Marks the name of a dump that is written before a restore by the site's owner. */
export const markAsOwners = (fileName: string): string => fileName.replace(/\.sql\.gz$/, ENDING);

/**
 * Deletes all but the newest of a database's marked dumps. They count against no quota, and the owner cannot delete
 * them. `newest` stays even if the clock has been set back.
 */
export async function removeOldOwnerDumps(directory: string, database: string, newest: string): Promise<void> {
  const isMarked = (name: string): boolean =>
    name.startsWith(`${database}-`) &&
    name.endsWith(ENDING) &&
    TIME.test(name.slice(database.length + 1, -ENDING.length));
  const older = (await readdir(directory)).filter((name) => isMarked(name) && name !== newest).sort();
  for (const name of older.slice(0, 1 - OWNER_DUMPS_KEPT)) await rm(join(directory, name), { force: true });
}
