import { type FileHandle, open, writeFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import type pg from 'pg';
import { type ManagerConfig, VERSION } from '#libs/config';
import { DomainError, messageOf } from '#libs/errors';
import { loadDump, ownerOf } from '#libs/installation';
import { MIGRATIONS } from '../../../../../migrations/index.js';
import { withDatabase } from '../../installation/database.js';
import { hasCluster } from '../../platform/database/has-cluster.js';
import type { Site } from '../../installation/site.js';
import { type BackupFiles, splitContent } from '../file/backup-content.js';
import { type OpenedBackup, readFrames } from '../file/backup-frames.js';
import { type BackupHead, HEAD_MAX, readHead } from '../file/backup-head.js';
import { readOwnPassphrase } from '../passphrase.js';
import {
  asides,
  type Differences,
  differences,
  exchange,
  forget,
  putAside,
  settle,
  stampOf,
  rollBackTables,
} from './former-database.js';
import { exchangeFiles, forgetFiles, keptFiles, replaceFiles, rollBackFiles } from './former-files.js';
import { refuseRunningManagers } from './running-managers.js';
import { oldAgentsPermissionFile } from '../../init/upgrade.js';

export interface Restored {
  readonly head: BackupHead;
  readonly files: BackupFiles;
  /** Null if there was no cluster before the restore. */
  readonly differences: Differences | null;
}

const READ_BYTES = 256 * 1024;

interface Source {
  readonly file: string;
  readonly passphrase: string | null;
  /** If given, the backup of any other cluster is refused. */
  readonly clusterId?: string;
}

/**
 * Replaces the current state with a backup. The previous state is kept until the next restore. A failure changes
 * nothing.
 */
export async function restore(
  site: Site,
  config: ManagerConfig,
  given: Source,
  { skipsOptOuts = false } = {},
): Promise<Restored> {
  const handle = await open(given.file, 'r').catch((error: unknown) => {
    throw new DomainError('not-found', `${given.file} cannot be read: ${messageOf(error)}`, { cause: error });
  });
  try {
    const needsPassphrase = given.passphrase === null && (await isEncrypted(handle, given.file));
    const source = needsPassphrase ? { ...given, passphrase: await readOwnPassphrase(config) } : given;
    const { head, files } = await checkWhole(handle, source);
    refuseNewer(head, source.file);
    if (source.clusterId !== undefined && source.clusterId !== head.clusterId)
      throw new DomainError(
        'conflict',
        `The backup belongs to the cluster ${head.clusterId}, not to ${source.clusterId}.`,
      );
    return await withDatabase(config, await ownerOf(config.stateDir), async (client) => {
      await refuseRunningManagers(client);
      await endInterrupted(client, config.stateDir);
      const hasFormer = await hasCluster(client);
      const stamp = stampOf(site.now());
      await putAside(client, stamp).catch(explainOwnership);
      try {
        const { dump } = await splitContent((await openAgain(handle, source)).content);
        await loadDump(config.database, Readable.from(dump));
        await replaceFiles(config.stateDir, stamp, files.state);
        if (!skipsOptOuts && (await hasNeverHadOptOuts(client))) await loadOptOuts(config, handle, source);
        await settle(client, stamp, hasFormer);
      } catch (error) {
        await rollBackTables(client, stamp);
        await rollBackFiles(config.stateDir, stamp);
        throw error;
      }
      // The agents may have been upgraded since the backup, which only a running manager can find out.
      await writeFile(oldAgentsPermissionFile(config.stateDir), '');
      await forgetOlder(client, config.stateDir, hasFormer ? stamp : null);
      return { head, files, differences: hasFormer ? await differences(client, stamp) : null };
    });
  } finally {
    await handle.close();
  }
}

/** Replaces the numbers that have opted out of SMS with those of a backup. A backup of release 0.3 has none. */
export async function restoreOptOuts(config: ManagerConfig, source: Source): Promise<void> {
  const handle = await open(source.file, 'r');
  try {
    await withDatabase(config, await ownerOf(config.stateDir), async (client) => {
      await client.query('TRUNCATE sms.opt_out, sms.opt_out_change');
      await loadOptOuts(config, handle, source);
    });
  } finally {
    await handle.close();
  }
}

async function loadOptOuts(config: ManagerConfig, handle: FileHandle, source: Source): Promise<void> {
  const { dump } = await splitContent((await openAgain(handle, source)).content);
  await loadDump(config.database, Readable.from(dump), 'sms-opt-outs');
}

/** True on a new host. Any other journal knows better than the backup who has opted out, or in again. */
async function hasNeverHadOptOuts(client: pg.Client): Promise<boolean> {
  const table = await client.query(`SELECT WHERE to_regclass('sms.opt_out_change') IS NOT NULL`);
  return table.rowCount === 1 && (await client.query('SELECT FROM sms.opt_out_change LIMIT 1')).rowCount === 0;
}

/** Swaps the current state with the one that the last restore set aside. */
export async function undoRestore(config: ManagerConfig): Promise<void> {
  await withDatabase(config, await ownerOf(config.stateDir), async (client) => {
    await refuseRunningManagers(client);
    if (await endInterrupted(client, config.stateDir)) return;
    const [last] = await asides(client);
    if (last === undefined) throw new DomainError('not-found', 'There is no restore to undo.');
    await exchange(client, last.stamp);
    await exchangeFiles(config.stateDir, last.stamp);
  });
}

/** Deletes the state from before the last restore, to free its disk space. */
export async function forgetFormer(config: ManagerConfig): Promise<void> {
  await withDatabase(config, await ownerOf(config.stateDir), async (client) => {
    if ((await asides(client)).some(({ isFinished }) => !isFinished)) {
      throw new DomainError(
        'conflict',
        'A restore was interrupted, so the previous state is the only complete one and cannot be deleted.',
        {
          hint: 'Run directorate-manager restore --undo to bring it back.',
        },
      );
    }
    await forgetOlder(client, config.stateDir, null);
  });
}

async function isEncrypted(handle: FileHandle, file: string): Promise<boolean> {
  const { bytesRead, buffer } = await handle.read(Buffer.allocUnsafe(HEAD_MAX), 0, HEAD_MAX, 0);
  return (readHead(buffer.subarray(0, bytesRead), file)?.head.encryption ?? null) !== null;
}

/** Reads the backup from the beginning, however often it has been read before. */
const openAgain = (handle: FileHandle, { file, passphrase }: Source): Promise<OpenedBackup> =>
  readFrames(bytesOf(handle), passphrase, file);

async function* bytesOf(handle: FileHandle): AsyncGenerator<Buffer> {
  for (let position = 0; ;) {
    const { bytesRead, buffer } = await handle.read(Buffer.allocUnsafe(READ_BYTES), 0, READ_BYTES, position);
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}

/** Verifies the whole file before anything is changed. */
async function checkWhole(handle: FileHandle, source: Source): Promise<{ head: BackupHead; files: BackupFiles }> {
  const { head, content } = await openAgain(handle, source);
  const { files, dump } = await splitContent(content);
  let bytes = 0;
  for await (const chunk of dump) bytes += chunk.length;
  if (bytes === 0) throw new DomainError('invalid-input', `${source.file} contains no database.`);
  return { head, files };
}

function refuseNewer({ migrations, release }: BackupHead, file: string): void {
  const known = new Set(MIGRATIONS.map(({ name }) => name));
  if (migrations.every((name) => known.has(name))) return;
  throw new DomainError(
    'conflict',
    `${file} was made by release ${release}, whose database schema is unknown to this release (${VERSION}).`,
    {
      hint: `Install release ${release} or a newer one, and restore with that.`,
    },
  );
}

/** Rolls back an interrupted restore. Returns whether there was one. */
async function endInterrupted(client: pg.Client, stateDir: string): Promise<boolean> {
  const unfinished = (await asides(client)).find(({ isFinished }) => !isFinished);
  if (unfinished === undefined) return false;
  await rollBackTables(client, unfinished.stamp);
  await rollBackFiles(stateDir, unfinished.stamp);
  return true;
}

async function forgetOlder(client: pg.Client, stateDir: string, kept: string | null): Promise<void> {
  for (const { stamp } of await asides(client)) if (stamp !== kept) await forget(client, stamp);
  for (const stamp of await keptFiles(stateDir)) if (stamp !== kept) await forgetFiles(stateDir, stamp);
}

function explainOwnership(error: unknown): never {
  if (!/must be owner|permission denied/.test(messageOf(error))) throw error;
  throw new DomainError(
    'forbidden',
    `The manager's PostgreSQL role is not allowed to replace the tables: ${messageOf(error)}.`,
    {
      hint: 'Make the role the owner of the database and the schema: ALTER DATABASE … OWNER TO …; ALTER SCHEMA public OWNER TO …',
      cause: error,
    },
  );
}
