import { type BackupList, BACKUPS_LISTED, type SiteParts } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { DatabaseBackups } from '../databases/backup/database-backups.js';
import type { DatabaseTransfers } from '../databases/transfers/database-transfers.js';
import type { Clock } from '../shared/clock.js';
import { backupNameOf, type Snapshot } from '../storage/backup/snapshots.js';
import type { StoreBackups } from '../storage/backup/store-backups.js';
import type { CommandHandlers } from './command-handlers.js';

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
        await databases.fetchDumps(selection, backup, async ({ name }, path) => {
          const { previousDump, notes } = await parts.databaseTransfers.replace(
            { serviceId: selection.id, database: name },
            path,
            { discardsDamaged },
          );
          const kept = previousDump === null ? [] : [`Its previous contents are in ${previousDump}.`];
          context.progress(50, [`The database ${name} was restored.`, ...notes, ...kept].join(' '));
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
  throw new DomainError('conflict', 'This node has no backup destination. Set DIRECTORATE_AGENT_BACKUP_TO.');
}

const listNames = (snapshots: readonly Snapshot[]): string[] =>
  [...new Set(snapshots.map(backupNameOf))].slice(0, BACKUPS_LISTED);

/** A restore uses the newest snapshot of a name, which is listed first. */
function listTimes(snapshots: readonly Snapshot[]): Record<string, string> {
  const names = new Set(listNames(snapshots));
  const listed = snapshots.filter((one) => names.has(backupNameOf(one)));
  return Object.fromEntries(listed.toReversed().map((one) => [backupNameOf(one), one.at.toISOString()]));
}

async function listBackups(parts: BackupParts, { site, store, databaseIds }: SiteParts): Promise<BackupList> {
  const files = store === null ? [] : await requireBackups(parts.storeBackups).listSnapshotsOf(store, site);
  const list: BackupList = { files: listNames(files), databases: {}, times: listTimes(files) };
  if (databaseIds.length === 0) return list;
  const databases = requireBackups(parts.databaseBackups);
  const snapshots = await databases.listSnapshots(databases.select(databaseIds));
  for (const id of databaseIds)
    list.databases[id] = listNames(snapshots.filter((one) => one.databaseIds?.includes(id)));
  const own = snapshots.filter((one) => one.databaseIds?.some((id) => databaseIds.includes(id)));
  return { ...list, times: { ...listTimes(own), ...list.times } };
}
