import { mkdir, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { type ManagerConfig, readPairOrder } from '#libs/config';
import { DomainError } from '#libs/errors';
import { asOwnerOf, ownerOf } from '#libs/installation';
import { storageSpace } from '../fleet/cluster/storage-space.js';
import { withDatabase } from '../installation/database.js';
import type { Site } from '../installation/site.js';
import { backUp, type WrittenBackup } from './back-up.js';
import { backupsIn } from '../backups/model/backup-directory.js';

const MIB = 1024 ** 2;

/**
 * Whether this is a standby manager whose database is stopped. The backup is then skipped without counting as a
 * failure. On a former standby the database is stopped permanently, and on a current standby a stopped database raises
 * its own alarm.
 */
export async function isRestingStandby(config: ManagerConfig): Promise<boolean> {
  if (readPairOrder(config.stateDir)?.mode !== 'standby') return false;
  return withDatabase(config, await ownerOf(config.stateDir), () => Promise.resolve(false)).catch((error: unknown) =>
    ['ENOENT', 'ECONNREFUSED'].includes((error as NodeJS.ErrnoException).code ?? ''),
  );
}

/** Adds a backup to the directory of scheduled backups, and deletes the oldest ones beyond the configured number. */
export async function backUpAsScheduled(
  site: Site,
  config: ManagerConfig,
  passphrase: string | null,
): Promise<WrittenBackup> {
  const directory = join(config.stateDir, 'backups');
  return asOwnerOf(await ownerOf(config.stateDir), async () => {
    await mkdir(directory, { recursive: true, mode: 0o700 });
    await removePartialFiles(directory);
    const present = await backupsIn(directory);
    await assertFreeSpace(directory, present.at(-1)?.bytes ?? 0);
    const time = site.now().toISOString().slice(0, 19).replaceAll(':', '-');
    const written = await backUp(site, config, { file: join(directory, `directorate-${time}.backup`), passphrase });
    const old = (await backupsIn(directory)).slice(0, -config.backupsKept);
    for (const { file } of old) await rm(file);
    return written;
  });
}

/**
 * Throws if the directory lacks the space for another backup, assuming that the next backup is slightly larger than the
 * last one.
 */
async function assertFreeSpace(directory: string, lastBytes: number): Promise<void> {
  const needed = lastBytes * 1.1 + MIB;
  const space = await storageSpace(directory);
  if (space === null || space.freeBytes >= needed) return;
  const [free, wanted] = [space.freeBytes, needed].map((bytes) => Math.ceil(bytes / MIB));
  throw new DomainError('unavailable', `A backup needs ${wanted} MiB, but ${directory} has only ${free} MiB free.`, {
    hint: 'Free up space, keep fewer backups (DIRECTORATE_BACKUPS_KEPT), or mount a larger disk there.',
  });
}

/** Deletes partial files left by a backup that was killed. */
async function removePartialFiles(directory: string): Promise<void> {
  for (const name of await readdir(directory)) {
    if (!/^\.directorate-.*\.part$/.test(name)) continue;
    const { mtimeMs } = await stat(join(directory, name));
    if (Date.now() - mtimeMs > 86_400_000) await rm(join(directory, name));
  }
}
