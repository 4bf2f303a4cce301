import { type BackupList, type SiteParts } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { type DatabaseBackups, nameDumps } from './database-backups.js';
import { type DatabaseTransfers, describeImport } from '../../databases/transfers/database-transfers.js';
import type { Clock } from '../../shared/clock.js';
import { selectListed } from './backup-names.js';
import type { Snapshot } from './snapshots.js';
import type { StoreBackups } from './store-backups.js';
import type { CommandHandlers } from '../../commands/command-handlers.js';

export interface BackupParts {
  /** Null if this node has no backup destination. */
  readonly storeBackups: StoreBackups | null;
  readonly databaseBackups: DatabaseBackups | null;
  readonly databaseTransfers: DatabaseTransfers;
  readonly clock: Clock;
}

/** The commands for the backups of one site. Each concerns only those parts of the site that this node has. */
export function backupCommands(parts: BackupParts): Pick<CommandHandlers, `backup.${'list' | 'create' | 'restore'}`> {
  return {
    'backup.list': (asked) => listBackups(parts, asked),
    'backup.create': async ({ site, store, databaseIds, backup }, context) => {
      // The databases are saved first, so that the backup has every uploaded file that they refer to.
      if (databaseIds.length > 0) {
        const databases = requireBackups(parts.databaseBackups);
        context.progress(50, await databases.backUpSelected(databases.select(databaseIds), backup));
      }
      if (store !== null)
        context.progress(99, await requireBackups(parts.storeBackups).backUpSite(store, site, backup));
      return { backup };
    },
    'backup.restore': async (
      { site, store, databaseIds, backup, until, restores = 'pages', discardsDamaged },
      context,
    ) => {
      if (Date.parse(until) < parts.clock.now().getTime())
        throw new DomainError('conflict', 'The request reached this node too late, so nothing was restored here.');
      if (databaseIds.length > 0) {
        const databases = requireBackups(parts.databaseBackups);
        const selection = databases.select(databaseIds);
        await databases.fetchDumps(selection, backup, async (paths) => {
          for (const [name, result] of await parts.databaseTransfers.replace(selection.id, paths, { discardsDamaged }))
            context.progress(50, describeImport(name, 'restored', result));
        });
      }
      if (store !== null)
        context.progress(99, await requireBackups(parts.storeBackups).restoreFiles(store, site, backup, restores));
      return { backup };
    },
  };
}

function requireBackups<T>(backups: T | null): T {
  if (backups !== null) return backups;
  throw new DomainError('conflict', 'This node has no backup destination. Set one with "directorate backups enable".');
}

async function listBackups(parts: BackupParts, { site, store, databaseIds }: SiteParts): Promise<BackupList> {
  const times: Record<string, string> = {};
  const listNames = (snapshots: ReadonlyMap<string, Snapshot>): string[] => {
    const names = selectListed([...snapshots.keys()]);
    for (const [name, { at }] of snapshots) if (names.includes(name)) times[name] ??= at.toISOString();
    return names;
  };
  const files = store === null ? [] : listNames(await requireBackups(parts.storeBackups).listSnapshotsOf(store, site));
  const list: BackupList = { files, databases: {}, times };
  if (databaseIds.length === 0) return list;
  const databases = requireBackups(parts.databaseBackups);
  const snapshots = await databases.listSnapshots(databases.select(databaseIds));
  for (const id of databaseIds) list.databases[id] = listNames(nameDumps(snapshots, id));
  return list;
}
