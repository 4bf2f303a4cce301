import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { DatabaseServer, HostedDatabase } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { errorOutputOf } from '#libs/host';
import { readOwnedIds } from '../../databases/accounts/observe-accounts.js';
import type { DatabasesPart } from '../../databases/databases.part.js';
import { isIncomplete, readCheckpoints } from '../../databases/server/checkpoint-records.js';
import { type SqlAccess, withSql } from '../../databases/server/sql.js';
import { assertClientInstalled, dumpAsAdmin, isDatabaseEmpty } from '../../databases/transfers/dump-database.js';
import { withDumpDirectory, writeDumpFile } from '../../databases/transfers/temporary-dumps.js';
import { HOUR_MS, withTimeLimit } from '../../shared/time-limit.js';
import { nameSnapshots } from './backup-names.js';
import { type BackupOptions, NightlyBackups, type SavedBackup } from './nightly-backups.js';
import { type BackupLabel, type Snapshot } from './snapshots.js';
import { selectExpiredDumps } from './retention.js';

/** Each run of restic costs about a second, so dumps share a snapshot until they reach this size or number. */
const SNAPSHOT_BYTES = 1024 ** 3;
const SNAPSHOT_DATABASES = 500;
/** The time limit for one dump, and for one snapshot. */
const LIMIT_MS = 4 * HOUR_MS;

/** A database service whose writer is this node. */
export interface ServedService {
  readonly id: string;
  /** The name of its repository. */
  readonly name: string;
  readonly databases: readonly HostedDatabase[];
  readonly access: SqlAccess;
}

export interface DatabaseBackupsOptions extends BackupOptions {
  readonly services: () => readonly ServedService[];
  readonly databasesDir: string;
}

interface Tally {
  count: number;
  bytes: number;
  readonly failures: string[];
}

export const listServedServices = (part: DatabasesPart): ServedService[] =>
  part
    .listWanted()
    .flatMap((service) =>
      service.wanted !== null && service.report().state === 'serving'
        ? toServedService(service.wanted, service.access())
        : [],
    );

/** The repository is named after the id, because a service can be renamed. No store can have such a name. */
export const toServedService = ({ id, databases }: DatabaseServer, access: SqlAccess): ServedService => ({
  id,
  name: `databases-${id}`,
  databases,
  access,
});

const fileIn = (directory: string, { name }: HostedDatabase): string => join(directory, `${name}.sql`);

async function assertComplete(access: SqlAccess, name: string): Promise<void> {
  if (isIncomplete(await withSql(access, readCheckpoints), name))
    throw new DomainError('conflict', 'It was being imported or restored.');
}

/** Lists the snapshots that have a dump of the database by their names, in the same order. */
export const nameDumps = (snapshots: readonly Snapshot[], databaseId: string): Map<string, Snapshot> =>
  nameSnapshots(snapshots.filter(({ databaseIds }) => databaseIds?.includes(databaseId)));

/** Backs up dumps of the databases that this node serves. */
export class DatabaseBackups extends NightlyBackups<ServedService> {
  constructor(protected override readonly options: DatabaseBackupsOptions) {
    super(options, 'database', options.services);
  }

  /** Returns the service of a site's databases, with only these databases. */
  select(databaseIds: readonly string[]): ServedService {
    for (const service of this.options.services()) {
      const databases = service.databases.filter(({ id }) => databaseIds.includes(id));
      if (databases.length === databaseIds.length) return { ...service, databases };
    }
    throw new DomainError('conflict', "This node does not serve the site's databases at the moment.");
  }

  /** Backs up the selected databases now, and returns a summary. */
  async backUpSelected(selection: ServedService, backupName: string): Promise<string> {
    await this.prepareRepository(selection);
    const { detail, isPartial } = await this.saveDumps(selection, { backupName });
    if (isPartial) throw new DomainError('command-failed', detail);
    return detail;
  }

  /** Calls `use` with the path of each database's dump, by its name, and deletes the dumps afterwards. */
  async fetchDumps(
    selection: ServedService,
    backupName: string,
    use: (paths: ReadonlyMap<string, string>) => Promise<void>,
  ): Promise<void> {
    const { restic, databasesDir } = this.options;
    const snapshots = await this.listSnapshots(selection);
    await withDumpDirectory(databasesDir, async (directory) => {
      for (const database of selection.databases) {
        const snapshot = nameDumps(snapshots, database.id).get(backupName);
        if (snapshot === undefined)
          throw new DomainError('not-found', `The backup ${backupName} does not have the database ${database.name}.`);
        await restic.dump(selection.name, snapshot.id, fileIn(snapshot.path, database), (sql) =>
          writeDumpFile(sql, fileIn(directory, database)),
        );
      }
      await use(new Map(selection.databases.map((database) => [database.name, fileIn(directory, database)])));
    });
  }

  protected save(service: ServedService, label: BackupLabel): Promise<SavedBackup> {
    return this.saveDumps(service, label);
  }

  protected async isCovered({ access, databases }: ServedService, snapshots: readonly Snapshot[]): Promise<boolean> {
    const savedIds = new Set(snapshots.flatMap(({ databaseIds = [] }) => databaseIds));
    for (const { id, name } of databases) if (!savedIds.has(id) && !(await isDatabaseEmpty(access, name))) return false;
    return true;
  }

  protected selectExpired({ databases }: ServedService, snapshots: readonly Snapshot[]): Snapshot[] {
    return selectExpiredDumps(snapshots, { databaseIds: databases.map(({ id }) => id), ...this.options.schedule() });
  }

  private async saveDumps({ name, access, databases }: ServedService, label: BackupLabel): Promise<SavedBackup> {
    const { restic, databasesDir } = this.options;
    await assertClientInstalled();
    // An external server can have a database of the same name that belongs to someone else.
    const ownedIds = await readOwnedIds(access);
    const waiting = databases.filter(({ id }) => ownedIds.has(id));
    const tally: Tally = { count: 0, bytes: 0, failures: [] };
    while (waiting.length > 0) {
      await withDumpDirectory(databasesDir, async (path) => {
        const databaseIds = await this.dumpNext(access, waiting, path, tally);
        if (databaseIds.length === 0) return;
        const whole = { without: [], skipped: [], parentId: undefined, limitMs: LIMIT_MS };
        const saved = await restic.save(name, { ...whole, ...label, path, databaseIds });
        if (saved.files !== databaseIds.length) throw new Error('restic could not read all dumps');
      });
    }
    const { count, bytes, failures } = tally;
    const summary = `Backed up ${count} database${count === 1 ? '' : 's'} (${Math.ceil(bytes / 1024 ** 2)} MiB) to ${restic.place}.`;
    return { detail: [summary, ...failures].join(' '), isPartial: failures.length > 0 };
  }

  /** Takes databases from `waiting` until the directory has enough for a snapshot. Returns the ids of the dumped ones. */
  private async dumpNext(
    access: SqlAccess,
    waiting: HostedDatabase[],
    directory: string,
    tally: Tally,
  ): Promise<string[]> {
    const { clock, log } = this.options;
    const ids: string[] = [];
    const maxBytes = tally.bytes + SNAPSHOT_BYTES;
    while (ids.length < SNAPSHOT_DATABASES && tally.bytes < maxBytes) {
      const database = waiting.shift();
      if (database === undefined) break;
      const [name, path] = [database.name, fileIn(directory, database)];
      try {
        await assertComplete(access, name);
        // After the loss of a disk, all databases are empty. Their dumps must not hide or expire the real backups.
        if (await isDatabaseEmpty(access, name)) continue;
        await withTimeLimit(clock, LIMIT_MS, 'The dump', (signal) =>
          dumpAsAdmin({ access, name, signal, output: (sql) => writeDumpFile(sql, path) }),
        );
        await assertComplete(access, name);
        tally.bytes += (await stat(path)).size;
        tally.count += 1;
        ids.push(database.id);
      } catch (error) {
        await rm(path, { force: true });
        log.error('a database was not backed up', { database: name, error: errorOutputOf(error) });
        tally.failures.push(`The backup lacks ${name}: ${errorOutputOf(error)}`);
      }
    }
    return ids;
  }
}
