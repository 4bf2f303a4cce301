import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { BackupCredentials } from '#libs/contracts';

/** The manager runs no commands. It creates this file, and directorate-backup-destination.path starts the backup. */
export const requestFileOf = (stateDir: string): string => join(stateDir, 'backup-request');
export const workDirectoryOf = (stateDir: string): string => join(stateDir, 'destination-backup');
export const recordFileOf = (stateDir: string): string => join(workDirectoryOf(stateDir), 'last-run.json');

/** A running backup touches its record this often, so that the manager notices when it is killed. */
export const RECORD_HEARTBEAT_MS = 10_000;

const destinationRecord = z.object({
  destinationHash: z.string(),
  state: z.enum(['running', 'done', 'failed']),
  detail: z.string(),
  begunAt: z.coerce.date(),
  /** When the last backup began that was read back intact. */
  savedAt: z.coerce.date().nullable(),
});

/** This host's last attempt to save the manager's backup at the cluster's destination. */
export type DestinationRecord = z.infer<typeof destinationRecord>;
export type StoredRecord = DestinationRecord & { readonly touchedAt: Date };

/** The password counts, because a backup of the manager with a former one could not open the other repositories. */
export function hashDestination({
  location,
  markerId,
  password,
}: BackupCredentials & { markerId: string | null }): string {
  return createHash('sha256')
    .update(JSON.stringify([location, markerId, password]))
    .digest('hex');
}

/** Returns null if the record is missing or damaged. The manager then requests a backup, which replaces it. */
export async function readDestinationRecord(stateDir: string): Promise<StoredRecord | null> {
  const file = recordFileOf(stateDir);
  try {
    const record = destinationRecord.parse(JSON.parse(await readFile(file, 'utf8')));
    return { ...record, touchedAt: (await stat(file)).mtime };
  } catch {
    return null;
  }
}
