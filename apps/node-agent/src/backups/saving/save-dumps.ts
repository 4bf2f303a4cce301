import { mkdtemp, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { HostedDatabase } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { errorOutputOf } from '#libs/host';
import { isIncomplete, readCheckpoints } from '../../databases/server/checkpoint-records.js';
import { type SqlAccess, withSql } from '../../databases/server/sql.js';
import { dumpAsAdmin, isDatabaseEmpty } from '../../databases/transfers/dump-database.js';
import { type DumpNote, summarizeNotes } from '../../databases/transfers/dumping/dump-notes.js';
import { writeDumpFile } from '../../databases/transfers/temporary-dumps.js';
import type { Clock } from '../../shared/clock.js';
import { withHalfOfFreeSpace } from '../../shared/free-space.js';
import type { Log } from '../../shared/log.js';
import { Mutex } from '../../shared/mutex.js';
import { HOUR_MS, withTimeLimit } from '../../shared/time-limit.js';
import { runDumpQueue } from './dump-queue.js';
import { listObjects, listOmitted, objectListOf } from './object-list.js';

/** Each run of restic costs about a second, so dumps share a snapshot until they reach this size or number. */
const SNAPSHOT_BYTES = 1024 ** 3;
const SNAPSHOT_DATABASES = 500;
const DUMP_MS = 4 * HOUR_MS;

export const dumpFileIn = (directory: string, { name }: Pick<HostedDatabase, 'name'>): string =>
  join(directory, `${name}.sql`);

export interface DumpPatience {
  readonly lockWaitSeconds: number;
  readonly stallMs: number;
}

interface SnapshotContents {
  readonly path: string;
  readonly databaseIds: readonly string[];
  readonly emptyDatabaseIds: readonly string[];
}

export interface DumpsToSave extends DumpPatience {
  readonly access: SqlAccess;
  readonly databases: readonly HostedDatabase[];
  /** An empty temporary directory. */
  readonly directory: string;
  readonly saveSnapshot: (contents: SnapshotContents, fileCount: number) => Promise<void>;
  /** Is called when every dump has succeeded, which is before the last snapshot is saved. */
  readonly onDumped?: (() => void) | undefined;
  readonly clock: Clock;
  readonly log: Log;
}

export interface SavedDumps {
  count: number;
  bytes: number;
  readonly failures: string[];
  /** What the dumps lack. */
  readonly omissions: string[];
}

/** Dumps the databases and saves them in as few snapshots as possible. A dump that fails does not stop the others. */
export async function saveDumps(wanted: DumpsToSave): Promise<SavedDumps> {
  const { databases, directory, stallMs, clock, log } = wanted;
  const saved: SavedDumps = { count: 0, bytes: 0, failures: [], omissions: [] };
  const saving = new Mutex();
  const finished: { database: HostedDatabase; bytes: number }[] = [];
  const empty: HostedDatabase[] = [];
  const sumBytes = (): number => finished.reduce((sum, { bytes }) => sum + bytes, 0);
  const measureBytes = (database: HostedDatabase): Promise<number> =>
    stat(dumpFileIn(directory, database)).then(
      ({ size }) => size,
      () => 0,
    );
  const flush = (): Promise<void> =>
    saving.run(async () => {
      saved.bytes += sumBytes();
      const batch = finished.splice(0).map(({ database }) => database);
      if (batch.length + empty.length > 0) await saveBatch(wanted, batch, empty.splice(0));
      saved.count += batch.length;
    });
  let dumpedCount = 0;
  const dump = async (database: HostedDatabase, signal: AbortSignal): Promise<void> => {
    const { name } = database;
    try {
      const notes = await writeDump(wanted, name, signal);
      dumpedCount += 1;
      if (dumpedCount === databases.length) wanted.onDumped?.();
      if (notes === null) {
        if (empty.push(database) >= SNAPSHOT_DATABASES) await flush();
        return;
      }
      for (const note of summarizeNotes(notes)) log.warn('a dump differs from its database', { database: name, note });
      saved.omissions.push(...summarizeNotes(notes).map((text) => `${name}: ${text}`));
      finished.push({ database, bytes: await measureBytes(database) });
    } catch (error) {
      await rm(dumpFileIn(directory, database), { force: true });
      log.error('a database was not backed up', { database: name, error: errorOutputOf(error) });
      saved.failures.push(`The backup lacks ${name}: ${errorOutputOf(error)}`);
    }
    if (finished.length >= SNAPSHOT_DATABASES || sumBytes() >= SNAPSHOT_BYTES) await flush();
  };
  const sites = [...Map.groupBy(databases, ({ siteId }) => siteId).values()];
  const waitForFlush = (): Promise<void> => saving.run(() => Promise.resolve());
  await runDumpQueue({ clock, sites, stallMs, measureBytes, dump, flush, waitForFlush });
  return saved;
}

async function saveBatch(
  { directory, saveSnapshot }: DumpsToSave,
  databases: readonly HostedDatabase[],
  empty: readonly HostedDatabase[],
): Promise<void> {
  const path = await mkdtemp(join(directory, 'batch-'));
  const files = databases.map((database) => dumpFileIn('', database)).flatMap((file) => [file, objectListOf(file)]);
  for (const file of files) await rename(join(directory, file), join(path, file));
  for (const { name } of empty) await writeFile(join(path, `${name}.empty`), '');
  const contents = { path, databaseIds: databases.map(({ id }) => id), emptyDatabaseIds: empty.map(({ id }) => id) };
  await saveSnapshot(contents, files.length + empty.length);
  await rm(path, { recursive: true });
}

/** Returns the dump's notes, or null if the database is empty. */
async function writeDump(
  { access, directory, lockWaitSeconds, clock }: DumpsToSave,
  name: string,
  stalled: AbortSignal,
): Promise<DumpNote[] | null> {
  const path = dumpFileIn(directory, { name });
  await assertComplete(access, name);
  // After the loss of a disk, all databases are empty. Their dumps must not hide or expire the real backups.
  if (await isDatabaseEmpty(access, name)) return null;
  const formerObjects = new Set(await listObjects(access, name));
  // Dumps can run side by side, so the limit that `writeDumpFile` sets for each is not enough.
  const notes = await withHalfOfFreeSpace({ directory, what: 'The dump' }, (full) =>
    withTimeLimit(clock, DUMP_MS, 'The dump', (late) => {
      const signal = AbortSignal.any([stalled, full, late]);
      return dumpAsAdmin({ access, name, signal, lockWaitSeconds, output: (sql) => writeDumpFile(sql, path) });
    }),
  );
  const omitted = new Set(listOmitted(notes));
  // The site may have created or dropped objects meanwhile.
  const objects = (await listObjects(access, name)).filter(
    (object) => formerObjects.has(object) && !omitted.has(object),
  );
  await assertComplete(access, name);
  await writeFile(objectListOf(path), JSON.stringify(objects));
  return notes;
}

async function assertComplete(access: SqlAccess, name: string): Promise<void> {
  if (isIncomplete(await withSql(access, readCheckpoints), name))
    throw new DomainError('conflict', 'It was being imported or restored.');
}
