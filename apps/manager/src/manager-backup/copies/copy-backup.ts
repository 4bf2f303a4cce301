import { join } from 'node:path';
import type { BackupPlace, ManagerConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { type Owner, ownerOf, writeWhole } from '#libs/installation';
import { isBackupName, LAST_COPY, type LastCopy, readBackupRecord } from '../../backups/model/backup-directory.js';
import type { Site } from '../../installation/site.js';
import type { Copies } from './copies.js';
import { DirectoryCopies } from './directory-copies.js';
import { SftpCopies } from './sftp-copies.js';

/**
 * Copies a scheduled backup to the configured location and deletes the oldest copies there. Returns the location, or
 * null if none is configured.
 */
export async function copyBackup(
  site: Site,
  config: ManagerConfig,
  file: string,
  isNewPlace: boolean,
): Promise<string | null> {
  const place = config.backupCopyTo;
  if (place === undefined) return null;
  const owner = await ownerOf(config.stateDir);
  const copies = copiesAt(place, site, config, owner);
  const wasUsed = (await readBackupRecord(config.stateDir))?.copy?.to === nameOf(place);
  // Refuse a location that was used before but now holds no backups. Its disk is probably not mounted. The copy would
  // land in the empty mount point on the local disk and would wrongly appear to be safe.
  if (wasUsed && !isNewPlace && !(await copies.list()).some(isBackupName)) {
    throw new DomainError('not-found', `${nameOf(place)} has none of the earlier copies, so no copy was made.`, {
      hint: 'Mount its disk. If it is a new disk, run: directorate-manager backup --scheduled --new-place',
    });
  }
  await copies.add(file);
  const present = (await copies.list()).filter(isBackupName).sort();
  await copies.remove(present.slice(0, -config.backupsKept));
  const lastCopy: LastCopy = { at: site.now().toISOString(), to: nameOf(place) };
  const { uid, gid } = owner;
  await writeWhole(join(config.stateDir, 'backups', LAST_COPY), JSON.stringify(lastCopy), {
    mode: 0o600,
    owner: { uid, gid },
  });
  return lastCopy.to;
}

function copiesAt(place: BackupPlace, { commands }: Site, config: ManagerConfig, { uid, name }: Owner): Copies {
  if (place.kind === 'folder') return new DirectoryCopies(place.path);
  const knownHosts = join(config.stateDir, 'backup-known-hosts');
  const user = process.getuid?.() === 0 && uid !== 0 && name !== String(uid) ? name : undefined;
  return new SftpCopies(place, { commands, user, keyFile: config.backupSshKeyFile, knownHosts });
}

const nameOf = (place: BackupPlace): string =>
  place.kind === 'folder' ? place.path : `${place.user}@${place.host}:${place.path}`;
