import type { EntityManager } from 'typeorm';
import { formatBackupLocation } from '#libs/contracts';
import type { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { readBackupDestination } from './backup-destination.entity.js';
import { readBackupRecord } from './backup-directory.js';
import { hashDestination, readDestinationRecord } from './destination-record.js';

interface Copy {
  readonly at: Date;
  readonly to: string;
}

export interface ManagerBackupTimes {
  readonly lastAt: Date | null;
  /** The size of the last backup on the manager's own disk. */
  readonly bytes: number | null;
  /** The last backup outside the manager's own disk. */
  readonly copy: Copy | null;
}

const findNewest = <T extends { readonly at: Date }>(...all: readonly (T | null)[]): T | null =>
  all.filter((one) => one !== null).toSorted((one, other) => other.at.getTime() - one.at.getTime())[0] ?? null;

/** Combines the scheduled backups on the manager's host and those at the cluster's destination. Null without either. */
export async function readManagerBackupTimes(
  stateDir: string,
  tx: EntityManager,
  cipher: Pick<SecretCipher, 'decrypt'>,
): Promise<ManagerBackupTimes | null> {
  const local = await readBackupRecord(stateDir);
  // With a wrong secrets.key no backup reaches the destination, but the cluster's status must stay readable.
  const destination = await readBackupDestination(tx, cipher).catch(() => null);
  if (local === null && destination === null) return null;
  const record = await readDestinationRecord(stateDir);
  const saved =
    destination !== null && record?.destinationHash === hashDestination(destination) && record.savedAt !== null
      ? { at: record.savedAt, to: formatBackupLocation(destination.location) }
      : null;
  const { last = null, copy = null } = local ?? {};
  return {
    lastAt: findNewest<{ at: Date }>(last, saved)?.at ?? null,
    bytes: last?.bytes ?? null,
    copy: findNewest(copy && { at: new Date(copy.at), to: copy.to }, saved),
  };
}
