import { writeFile } from 'node:fs/promises';
import type { Readable } from 'node:stream';
import { z } from 'zod';
import type { DatabaseServer, HostedDatabase, HostedDatabaseUser } from '#libs/contracts';
import { DomainError, SERVER_UNAVAILABLE } from '#libs/errors';
import { resticOutputOf } from '#libs/host';
import { readOwnedIds } from '../databases/accounts/observe-accounts.js';
import type { DatabasesPart } from '../databases/databases.part.js';
import type { SqlAccess } from '../databases/server/sql.js';
import { assertClientInstalled, isDatabaseEmpty } from '../databases/transfers/dump-database.js';
import { withDumpDirectory, writeDumpFile } from '../databases/transfers/temporary-dumps.js';
import { HOUR_MS } from '../shared/time-limit.js';
import { nameSnapshots } from './backup-names.js';
import { type BackupOptions, NightlyBackups, type RequestedBackup, type SavedBackup } from './nightly-backups.js';
import { type BackupLabel, type Snapshot } from './snapshots.js';
import { selectExpiredDumps } from './retention.js';
import { objectListOf } from './saving/object-list.js';
import { dumpFileIn, type DumpPatience, type DumpsToSave, saveDumps } from './saving/save-dumps.js';
import type { BackupPart, SavedPart } from './verification/site-rotation.js';
import { type FetchedDump, verifyDatabases } from './verification/verify-databases.js';

const EMPTY_DUMP = 'DO 0;\n';
const SNAPSHOT_MS = 4 * HOUR_MS;
const NIGHTLY_PATIENCE: DumpPatience = { lockWaitSeconds: 600, stallMs: HOUR_MS };
/** A node runs one requested backup or restore at a time, so other sites may be waiting. */
const REQUEST_PATIENCE: DumpPatience = { lockWaitSeconds: 30, stallMs: 600_000 };

/** A database service whose writer is this node. */
export interface ServedService {
  readonly id: string;
  /** The name of its repository. */
  readonly name: string;
  readonly databases: readonly HostedDatabase[];
  readonly users: readonly HostedDatabaseUser[];
  readonly access: SqlAccess;
}

export interface DatabaseBackupsOptions extends BackupOptions {
  readonly services: () => readonly ServedService[];
  readonly databasesDir: string;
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
export const toServedService = ({ id, databases, users }: DatabaseServer, access: SqlAccess): ServedService => ({
  id,
  name: `databases-${id}`,
  databases,
  users,
  access,
});

/** Lists the snapshots that have a dump of the database or found it empty, by their names, in the same order. */
export const nameDumps = (snapshots: readonly Snapshot[], databaseId: string): Map<string, Snapshot> =>
  nameSnapshots(snapshots.filter((one) => one.databaseIds?.includes(databaseId) === true || wasEmpty(one, databaseId)));

export const wasEmpty = ({ emptyDatabaseIds = [] }: Snapshot, databaseId: string): boolean =>
  emptyDatabaseIds.includes(databaseId);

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
    throw new DomainError('conflict', "This node does not serve the site's databases at the moment.", {
      forOwner: SERVER_UNAVAILABLE,
    });
  }

  /** Backs up the selected databases now. */
  async backUpSelected(selection: ServedService, backupName: string, onDumped?: () => void): Promise<RequestedBackup> {
    await this.prepareRepository(selection);
    const terms = { ...REQUEST_PATIENCE, onDumped };
    const { detail, isPartial, omissions = '' } = await this.saveDumps(selection, { backupName }, terms);
    if (isPartial) throw new DomainError('command-failed', detail);
    return { summary: `${detail} ${omissions}`.trim(), isComplete: omissions === '' };
  }

  /**
   * Calls `use` with the path of each database's dump, by its name, and deletes the dumps afterwards. A
   * database in `sourceIds` is looked up by its former id, and left out if the backup does not have it.
   */
  async fetchDumps(
    selection: ServedService,
    backupName: string,
    signal: AbortSignal,
    use: (paths: ReadonlyMap<string, string>) => Promise<void>,
    sourceIds: Readonly<Record<string, string>> = {},
  ): Promise<void> {
    const { databasesDir } = this.options;
    const snapshots = await this.listSnapshots(selection);
    await withDumpDirectory(databasesDir, async (directory) => {
      const paths = new Map<string, string>();
      for (const database of selection.databases) {
        const sourceId = sourceIds[database.id] ?? database.id;
        const snapshot = nameDumps(snapshots, sourceId).get(backupName);
        if (snapshot === undefined && database.id in sourceIds) continue;
        if (snapshot === undefined)
          throw new DomainError('not-found', `The backup ${backupName} does not have the database ${database.name}.`);
        paths.set(database.name, dumpFileIn(directory, database));
        if (wasEmpty(snapshot, sourceId)) await writeFile(dumpFileIn(directory, database), EMPTY_DUMP);
        else await this.fetchDump(selection, snapshot, database, { directory, signal });
      }
      await use(paths);
    });
  }

  protected save(service: ServedService, label: BackupLabel): Promise<SavedBackup> {
    return this.saveDumps(service, label, NIGHTLY_PATIENCE);
  }

  protected async isCovered({ access, databases }: ServedService, snapshots: readonly Snapshot[]): Promise<boolean> {
    const savedIds = new Set(snapshots.flatMap(({ databaseIds = [] }) => databaseIds));
    for (const { id, name } of databases) if (!savedIds.has(id) && !(await isDatabaseEmpty(access, name))) return false;
    return true;
  }

  protected selectExpired({ databases }: ServedService, snapshots: readonly Snapshot[]): Snapshot[] {
    return selectExpiredDumps(snapshots, { databaseIds: databases.map(({ id }) => id), ...this.options.schedule() });
  }

  /** Leaves out the databases that were skipped because they are empty. */
  protected async listParts(
    { access, databases }: ServedService,
    snapshots: readonly Snapshot[],
  ): Promise<BackupPart[]> {
    const newest = new Map(
      snapshots.toReversed().flatMap((one) => (one.databaseIds ?? []).map((id) => [id, one] as const)),
    );
    const parts: BackupPart[] = [];
    for (const { id, name, siteId } of databases) {
      const snapshot = newest.get(id);
      const isCurrent = snapshot !== undefined && snapshot.backupName === snapshots[0]?.backupName;
      if (isCurrent || !(await isDatabaseEmpty(access, name))) parts.push({ key: id, name, site: siteId, snapshot });
    }
    return parts;
  }

  protected testRestore(service: ServedService, parts: readonly SavedPart[], signal: AbortSignal): Promise<void> {
    const { databasesDir, clock } = this.options;
    return withDumpDirectory(databasesDir, async (directory) => {
      const dumps: FetchedDump[] = [];
      for (const database of service.databases) {
        const snapshot = parts.find(({ key }) => key === database.id)?.snapshot;
        if (snapshot === undefined) continue;
        await this.fetchDump(service, snapshot, database, { directory, signal });
        const objects = await this.fetchObjectList(service, snapshot, database);
        dumps.push({ database, path: dumpFileIn(directory, database), objects });
      }
      const users = service.users.filter(({ siteId }) => siteId === parts[0]?.site);
      await verifyDatabases({ directory, dumps, users, clock, signal });
    });
  }

  private fetchDump(
    { name }: ServedService,
    { id, path }: Snapshot,
    database: HostedDatabase,
    { directory, signal }: { readonly directory: string; readonly signal: AbortSignal },
  ): Promise<void> {
    const write = (sql: Readable): Promise<void> => writeDumpFile(sql, dumpFileIn(directory, database));
    return this.options.restic.dump(name, id, dumpFileIn(path, database), write, signal);
  }

  private async fetchObjectList(
    { name }: ServedService,
    { id, path }: Snapshot,
    database: HostedDatabase,
  ): Promise<string[]> {
    let list = '';
    try {
      await this.options.restic.read(name, ['dump', id, objectListOf(dumpFileIn(path, database))], {
        onLine: (line) => (list += line),
      });
    } catch (error) {
      // Release 0.3 saved no list.
      if (resticOutputOf(error).includes('not found in snapshot')) return [];
      throw error;
    }
    return z.array(z.string()).parse(JSON.parse(list));
  }

  private async saveDumps(
    service: ServedService,
    label: BackupLabel,
    terms: DumpPatience & Pick<DumpsToSave, 'onDumped'>,
  ): Promise<SavedBackup> {
    const { restic, databasesDir, clock, log } = this.options;
    const { access } = service;
    const begunAt = clock.now();
    await assertClientInstalled();
    // An external server can have a database of the same name that belongs to someone else.
    const ownedIds = await readOwnedIds(access);
    const databases = service.databases.filter(({ id }) => ownedIds.has(id));
    const saveSnapshot: DumpsToSave['saveSnapshot'] = async (contents, fileCount) => {
      const whole = { without: [], skipped: [], parentId: undefined, limitMs: SNAPSHOT_MS };
      const { files, readErrors } = await restic.save(service.name, { ...whole, ...label, ...contents });
      if (files !== fileCount || readErrors.size > 0) throw new Error('restic could not read all dumps');
      await this.verifications.recordBackup(service.id, contents.databaseIds, begunAt);
    };
    const { count, bytes, failures, omissions } = await withDumpDirectory(databasesDir, (directory) =>
      saveDumps({ ...terms, access, databases, directory, saveSnapshot, clock, log }),
    );
    const summary = `Backed up ${count} database${count === 1 ? '' : 's'} (${Math.ceil(bytes / 1024 ** 2)} MiB) to ${restic.place}.`;
    return {
      detail: [summary, ...failures].join(' '),
      isPartial: failures.length > 0,
      omissions: omissions.join(' '),
    };
  }
}
