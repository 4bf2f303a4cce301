import { mkdir, rm, statfs } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { HostedDatabase } from '#libs/contracts';
import type { Databases } from '../databases/compose-databases.js';
import { isIncomplete, readCheckpoints } from '../databases/server/checkpoint-records.js';
import { withSql } from '../databases/server/sql.js';
import type { DatabaseTransfers } from '../databases/transfers/database-transfers.js';
import { isDatabaseEmpty } from '../databases/transfers/dump-database.js';
import { withDumpDirectory, writeDumpFile } from '../databases/transfers/temporary-dumps.js';
import { listServedServices, type ServedService } from '../backups/database-backups.js';
import type { Snapshot } from '../backups/snapshots.js';
import type { Attempt } from './attempt.js';
import type { BackupRepository } from './backup-repository.js';
import type { RecoveryTarget } from './recoveries.js';

/** Dumps are fetched ahead of their turn only while most of the disk stays free for the databases themselves. */
const PREFETCH_SHARE = 0.1;

interface SavedDump {
  readonly database: HostedDatabase;
  readonly snapshot: Snapshot;
  /** The dump's path in the snapshot. */
  readonly path: string;
}

/** Throws while the service is not ready for its data. */
export async function prepareService(
  attempt: Attempt,
  { part, transfers }: Databases,
  directory: string,
): Promise<RecoveryTarget> {
  const { id, items } = attempt.order;
  const service = listServedServices(part).find((one) => one.id === id);
  if (service === undefined) throw new Error(part.find(id)?.report().detail || 'MariaDB is not serving yet.');
  // Half of a dump would look like live data.
  const checkpoints = await withSql(service.access, readCheckpoints);
  if (items.some(({ name }) => isIncomplete(checkpoints, name)))
    throw new Error('An interrupted restore is being rolled back.');
  return { repository: service.name, work: new DatabaseRecovery(attempt, service, transfers, directory) };
}

/** Loads the newest dump into each empty database of a service. */
class DatabaseRecovery {
  private readonly dumps: SavedDump[] = [];
  /** Whether all needed dumps of a snapshot were fetched together. */
  private readonly prefetched = new Map<Snapshot, boolean>();

  constructor(
    private readonly attempt: Attempt,
    private readonly service: ServedService,
    private readonly transfers: Pick<DatabaseTransfers, 'replace'>,
    private readonly databasesDir: string,
  ) {}

  async restore(repository: BackupRepository): Promise<void> {
    const { attempt, dumps } = this;
    const lostNames = new Set(attempt.order.items.map(({ name }) => name));
    for (const database of this.service.databases.filter(({ name }) => lostNames.has(name))) {
      const { id, name } = database;
      const snapshots = repository.snapshots.filter(({ databaseIds }) => databaseIds?.includes(id));
      const snapshot = snapshots.find((one) => attempt.allows(one));
      if (!(await isDatabaseEmpty(this.service.access, name))) attempt.kept.push(name);
      else if (snapshot !== undefined) dumps.push({ database, snapshot, path: join(snapshot.path, `${name}.sql`) });
      else if (snapshots.length > 0) attempt.failAsMissing(name);
      else attempt.empty.push(name);
    }
    await withDumpDirectory(this.databasesDir, async (directory) => {
      for (const siteId of new Set(dumps.map(({ database }) => database.siteId))) {
        attempt.signal.throwIfAborted();
        const own = dumps.filter(({ database }) => database.siteId === siteId);
        await this.restoreSite(repository, own, directory);
      }
    });
  }

  /** The databases of a site are loaded together, because their views and triggers may refer to each other. */
  private async restoreSite(
    repository: BackupRepository,
    dumps: readonly SavedDump[],
    directory: string,
  ): Promise<void> {
    const files = new Map(dumps.map(({ database, path }) => [database.name, join(directory, path)]));
    try {
      for (const dump of dumps) await this.fetch(repository, dump, directory);
      await this.transfers.replace(this.service.id, files);
      for (const { database, snapshot } of dumps) this.attempt.restored.set(database.name, snapshot.at);
    } catch (error) {
      await repository.assertReadable();
      for (const name of files.keys()) this.attempt.fail(name, error);
    } finally {
      for (const file of files.values()) await rm(file, { force: true });
    }
  }

  private async fetch(repository: BackupRepository, { snapshot, path }: SavedDump, directory: string): Promise<void> {
    // If one dump of the snapshot is damaged, the others can still be fetched one by one.
    if (!this.prefetched.has(snapshot))
      this.prefetched.set(snapshot, await this.prefetch(repository, snapshot, directory).catch(() => false));
    if (this.prefetched.get(snapshot) === true) return;
    const file = join(directory, path);
    await mkdir(dirname(file), { recursive: true });
    await repository.restic.dump(repository.name, snapshot.id, path, (sql) => writeDumpFile(sql, file));
  }

  private async prefetch(repository: BackupRepository, snapshot: Snapshot, directory: string): Promise<boolean> {
    const paths = this.dumps.filter((dump) => dump.snapshot === snapshot).map(({ path }) => path);
    if (paths.length === 1) return false;
    const entries = (await repository.list(snapshot, [snapshot.path])).filter(({ path }) => paths.includes(path));
    const { bavail, bsize } = await statfs(directory);
    if (entries.reduce((sum, { size }) => sum + size, 0) > bavail * bsize * PREFETCH_SHARE) return false;
    await repository.extract(snapshot, paths, directory);
    return true;
  }
}
