import { DEFAULT_BACKUP_DAYS, type ManagerConfig, readPairOrder } from '#libs/config';
import { ownerOf } from '#libs/installation';
import type { BackupRetention } from '#libs/storage';
import { type DecryptedDestination, readBackupDestination } from '../../backups/model/backup-destination.entity.js';
import { withDatabase } from '../../installation/database.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';

export interface Destination extends DecryptedDestination {
  readonly markerId: string | null;
  readonly retention: BackupRetention;
}

interface BackupSettings {
  readonly isRehearsal: boolean;
  /** Null unless this host should write there. In a manager pair, only the active manager does. */
  readonly destination: Destination | null;
}

/** Reads what the database says about scheduled backups. */
export async function readBackupSettings(config: ManagerConfig, needsDestination: boolean): Promise<BackupSettings> {
  return withDatabase(config, await ownerOf(config.stateDir), async (client) => {
    const query = async <Rows>(statement: string): Promise<Rows> => (await client.query(statement)).rows as Rows;
    // The column is missing, like the destination's table, until the database of an earlier release is upgraded.
    const [cluster] = await query<{ is_rehearsal?: boolean }[]>('SELECT * FROM cluster');
    const isRehearsal = cluster?.is_rehearsal === true;
    const mayWrite = cluster?.is_rehearsal === false && readPairOrder(config.stateDir)?.mode !== 'standby';
    const destination =
      needsDestination && mayWrite ? await readBackupDestination({ query }, new SecretCipher(config)) : null;
    if (destination === null) return { isRehearsal, destination };
    const [schedule] = await query<{ spec: BackupRetention }[]>('SELECT spec FROM backup_schedule ORDER BY id DESC');
    return {
      isRehearsal,
      destination: { ...destination, retention: schedule?.spec ?? { keptDays: DEFAULT_BACKUP_DAYS } },
    };
  });
}
