import { chmod, constants, mkdir, open, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { ManagerConfig } from '#libs/config';
import { MANAGER_REPOSITORY, MARKER_REPOSITORY } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { asOwnerOf, type Owner, ownerOf } from '#libs/installation';
import { workDirectoryOf } from '../../backups/model/destination-record.js';
import type { Site } from '../../installation/site.js';
import type { Destination } from './backup-settings.js';
import { ManagerRestic } from './manager-restic.js';

const RESTIC_ENTRY = /^(config.*|data|index|keys|locks|snapshots)$/;

/** Checks that this host reaches the same place as the nodes. In a directory, makes the repository writable. */
export async function openDestination(site: Site, config: ManagerConfig, destination: Destination): Promise<void> {
  const { location, password, markerId } = destination;
  const owner = await ownerOf(config.stateDir);
  const workDirectory = workDirectoryOf(config.stateDir);
  await asOwnerOf(owner, () => mkdir(workDirectory, { recursive: true, mode: 0o700 }));
  const marker = new ManagerRestic({ location, password, repository: MARKER_REPOSITORY }, workDirectory);
  if (markerId !== null && (await marker.readRepositoryId()) !== markerId) {
    const message = `The manager's host does not find the cluster's repository ${marker.place}.`;
    throw new DomainError('not-found', `${message} Mount the disk that has the backups of the nodes.`);
  }
  if (location.kind !== 'folder') return;
  if ((await stat(location.path).catch(() => null))?.isDirectory() !== true) {
    throw new DomainError('not-found', `The manager's host has no directory ${location.path}. Mount its disk.`);
  }
  const directory = join(location.path, MANAGER_REPOSITORY);
  await handOverDirectory(site, directory, owner).catch((cause: unknown) => {
    const message = `The user ${owner.name} must own ${directory}, but cannot: ${messageOf(cause)}`;
    throw new DomainError('conflict', message, { cause });
  });
}

/**
 * Creates the directory, and gives it and its content to the manager's user. That user has another id on the other
 * manager of a pair and after a recovery, and an admin who runs restic leaves files of root.
 */
async function handOverDirectory({ commands }: Site, directory: string, owner: Owner): Promise<void> {
  const create = () => mkdir(directory, { recursive: true });
  // Root cannot give a directory away on an NFS export with `root_squash`, so the user tries first.
  await asOwnerOf(owner, () => create().then(() => chmod(directory, 0o755))).catch(create);
  if (process.geteuid?.() !== 0) return;
  // The path comes from the database. Root must not give away anything but a repository, even if a link is swapped in.
  const handle = await open(directory, constants.O_DIRECTORY | constants.O_NOFOLLOW);
  try {
    const opened = `/proc/${process.pid}/fd/${handle.fd}/`;
    const stranger = (await readdir(opened)).find((name) => !RESTIC_ENTRY.test(name));
    if (stranger !== undefined) {
      if ((await handle.stat()).uid === owner.uid) return;
      throw new Error(`it contains ${stranger}, which is not part of a restic repository.`);
    }
    // Some file systems refuse this and let the user write all the same. Otherwise restic reports what it cannot open.
    const args = ['--recursive', '--no-dereference', '--silent', `+${owner.uid}:+${owner.gid}`, opened];
    await commands.run({ program: 'chown', args, expectedExitCodes: [0, 1], timeoutMs: 300_000 });
  } finally {
    await handle.close();
  }
}
