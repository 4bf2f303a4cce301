import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { mkdir, readFile, rename, rm } from 'node:fs/promises';
import type { DatabaseSync } from 'node:sqlite';
import { clientRecordsOf, type NfsClient, parseNfsClient } from '#libs/storage';
import { writeWhole } from '../files/whole-file.js';
import type { NfsClientsPort } from './storage-ports.js';

/** The files of nfsdcld, and ours next to them. */
const [DATABASE, NOTE] = ['main.sqlite', 'directorate.json'];

/** Returns an empty text if the file is gone, as that of a client can be at any moment. */
function readControlFile(path: string): string {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
}

const readIfThere = (path: string): Promise<Buffer> =>
  readFile(path).catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return Buffer.alloc(0);
    throw error;
  });

/**
 * Moves the database of a stopped nfsdcld to another directory, if there is one. Without `replaces`, that directory must
 * have had no database, not even a damaged one.
 */
export async function moveClientRecords(from: string, to: string, { replaces }: { replaces: boolean }): Promise<void> {
  const [source, target] = [`${from}/${DATABASE}`, `${to}/${DATABASE}`];
  if (!existsSync(source) || (!replaces && [target, `${target}.damaged`].some(existsSync))) return;
  await mkdir(to, { recursive: true, mode: 0o700 });
  // SQLite applies any journal that it finds beside a database, so one from the old database would damage the new one.
  await rm(`${target}-journal`, { force: true });
  const suffixes = ['', '-journal'].filter((suffix) => existsSync(source + suffix));
  for (const suffix of suffixes) await writeWhole(target + suffix, await readFile(source + suffix), { mode: 0o600 });
  for (const suffix of suffixes) await rm(source + suffix);
}

/** The clients of the kernel's NFS server, and the database in which nfsdcld lists those that may reclaim locks. */
export class LinuxNfsClients implements NfsClientsPort {
  constructor(
    private readonly control = '/proc/fs/nfsd',
    private readonly directoryOf: (store: string) => string = clientRecordsOf,
  ) {}

  list(): NfsClient[] {
    const directory = `${this.control}/clients`;
    const ids = existsSync(directory) ? readdirSync(directory) : [];
    return ids.flatMap((id) => parseNfsClient(readControlFile(`${directory}/${id}/info`)) ?? []);
  }

  isInGracePeriod(): boolean {
    return readControlFile(`${this.control}/v4_end_grace`).startsWith('N');
  }

  readNote(store: string): Promise<string | null> {
    return readFile(`${this.directoryOf(store)}/${NOTE}`, 'utf8').catch(() => null);
  }

  writeNote(store: string, text: string): Promise<void> {
    return writeWhole(`${this.directoryOf(store)}/${NOTE}`, text, { mode: 0o600 });
  }

  /** The database is edited in memory, because SQLite would block the whole agent while the disk hangs. */
  async prepareRecords(store: string, deadNames: readonly string[]): Promise<void> {
    const path = `${this.directoryOf(store)}/${DATABASE}`;
    const [content, journal] = await Promise.all([readIfThere(path), readIfThere(`${path}-journal`)]);
    if (content.length === 0) return;
    if (journal.length > 0) throw new Error(`${path} has an unfinished transaction.`);
    const sqlite = await import('node:sqlite');
    using database = new sqlite.DatabaseSync(':memory:');
    database.deserialize(content);
    if (isDamaged(database)) {
      // nfsdcld would never start again, and every later failover would cost all clients their locks.
      await rename(path, `${path}.damaged`);
      throw new Error(`${path} was damaged, and is replaced. The clients lose their locks this time.`);
    }
    if (deleteRecords(database, deadNames) > 0) await writeWhole(path, database.serialize(), { mode: 0o600 });
  }
}

function isDamaged(database: DatabaseSync): boolean {
  try {
    return database.prepare('PRAGMA quick_check').get()?.['quick_check'] !== 'ok';
  } catch {
    return true;
  }
}

/** There is one table of records for the current epoch, and during a grace period another for the previous one. */
function deleteRecords(database: DatabaseSync, names: readonly string[]): number {
  const tables = database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table' AND name GLOB 'rec-*'").all();
  let count = 0;
  for (const { name: table } of tables) {
    const deletion = database.prepare(`DELETE FROM "${String(table).replaceAll('"', '""')}" WHERE id = ?`);
    for (const name of names) count += Number(deletion.run(Buffer.from(name, 'latin1')).changes);
  }
  return count;
}
