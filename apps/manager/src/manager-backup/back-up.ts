import { once } from 'node:events';
import { type FileHandle, open, readdir, readFile, rename, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { type ManagerConfig, VERSION } from '#libs/config';
import { DomainError, messageOf } from '#libs/errors';
import { asOwnerOf, dumpDatabase, type Owner, ownerOf, readIfThere } from '#libs/installation';
import { withDatabase } from '../installation/database.js';
import { settingsFileOf, type Site } from '../installation/site.js';
import { type BackupFiles, joinContent } from './file/backup-content.js';
import { writeFrames } from './file/backup-frames.js';
import type { BackupHead } from './file/backup-head.js';
import { newEncryption } from './file/frame-seal.js';

export interface WrittenBackup {
  readonly file: string;
  readonly bytes: number;
}

/**
 * Writes the database, certificates, keys and settings to one file. The file gets its final name only when it is
 * complete.
 */
export async function backUp(
  site: Site,
  config: ManagerConfig,
  { file, passphrase }: { readonly file: string; readonly passphrase: string | null },
): Promise<WrittenBackup> {
  const owner = await ownerOf(config.stateDir);
  const head = await headOf(site, config, { owner, isEncrypted: passphrase !== null });
  const settings = await readIfThere(settingsFileOf(site));
  const beside = join(dirname(file), `.${basename(file)}.${process.pid}.part`);
  const target = await open(beside, 'wx', 0o600).catch((error: unknown) => {
    throw new DomainError('invalid-input', `${file} cannot be written: ${messageOf(error)}`, { cause: error });
  });
  try {
    const write = async (dump: Readable, files: BackupFiles): Promise<void> => {
      // If pg_dump ends without output, its own error says why.
      await once(dump, 'readable');
      if (dump.readableLength === 0) return;
      const content = joinContent(files, dump as AsyncIterable<Buffer>);
      for await (const piece of writeFrames(head, passphrase, content)) await target.appendFile(piece);
    };
    await asOwnerOf(owner, async () => {
      const files = { state: await stateFiles(config.stateDir), settings };
      await dumpDatabase(config.database, (dump) => write(dump, files));
    });
    const bytes = await finish(target);
    if (bytes === 0) throw new Error('The dump of the database is empty');
    await rename(beside, file);
    return { file, bytes };
  } catch (error) {
    await target.close().catch(() => undefined);
    await rm(beside, { force: true });
    throw explainFullDisk(error, file);
  }
}

async function finish(target: FileHandle): Promise<number> {
  await target.sync();
  const { size } = await target.stat();
  await target.close();
  return size;
}

function explainFullDisk(error: unknown, file: string): unknown {
  if (!(error instanceof Error && 'code' in error && ['ENOSPC', 'EDQUOT'].includes(String(error.code)))) return error;
  return new DomainError(
    'unavailable',
    `There is not enough free space for the backup in ${dirname(file)}; nothing was written.`,
    {
      hint: 'Free up space, or choose a path on a larger disk.',
      cause: error,
    },
  );
}

async function headOf(
  { now }: Site,
  config: ManagerConfig,
  { owner, isEncrypted }: { readonly owner: Owner; readonly isEncrypted: boolean },
): Promise<BackupHead> {
  return withDatabase(config, owner, async (client) => {
    const clusters = await client.query<{ id: string; name: string | null }>('SELECT id, name FROM cluster');
    const [cluster] = clusters.rows;
    if (cluster === undefined) throw new DomainError('conflict', 'There is no cluster yet: nothing to back up.');
    const changes = await client.query<{ name: string }>('SELECT name FROM schema_migration ORDER BY id');
    return {
      release: VERSION,
      createdAt: now().toISOString(),
      clusterId: cluster.id,
      clusterName: cluster.name,
      migrations: changes.rows.map(({ name }) => name),
      encryption: isEncrypted ? newEncryption() : null,
    };
  });
}

async function stateFiles(stateDir: string): Promise<Record<string, string>> {
  const names = (await readdir(join(stateDir, 'pki'))).filter((name) => /\.(pem|key)$|^cluster-id$/.test(name));
  const places = ['secrets.key', ...names.map((name) => `pki/${name}`)];
  const texts = await Promise.all(
    places.map(async (place) => [place, await readFile(join(stateDir, place), 'base64')]),
  );
  return Object.fromEntries(texts) as Record<string, string>;
}
