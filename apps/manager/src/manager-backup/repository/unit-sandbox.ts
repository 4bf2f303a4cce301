import { chmod, mkdir, readlink, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import type { ManagerConfig } from '#libs/config';
import { MANAGER_REPOSITORY } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { readIfThere, writeWhole } from '#libs/installation';
import type { Site } from '../../installation/site.js';
import type { Destination } from './backup-settings.js';
import { openDestination } from './open-destination.js';

/**
 * The sandbox of directorate-backup-destination.service cannot reach a directory of root, and the unit cannot know its
 * path. So a first step, as root, links the repository as `source`, and systemd mounts that at `repository`.
 */
export class UnitSandbox {
  private readonly source: string;
  private readonly mountPoint: string;
  private readonly faultFile: string;

  constructor(private readonly directory: string) {
    this.source = join(directory, 'source');
    this.mountPoint = join(directory, 'repository');
    this.faultFile = join(directory, 'fault');
  }

  /** Leaves a failure for the second step, which reports it to the manager. */
  async prepare(site: Site, config: ManagerConfig, destination: Destination): Promise<void> {
    await mkdir(this.mountPoint, { recursive: true });
    await chmod(this.directory, 0o755);
    for (const file of [this.source, this.faultFile]) await rm(file, { force: true });
    if (destination.location.kind !== 'folder') return;
    try {
      await openDestination(site, config, destination);
      await symlink(join(destination.location.path, MANAGER_REPOSITORY), this.source);
    } catch (error) {
      await writeWhole(this.faultFile, messageOf(error), { mode: 0o644 });
    }
  }

  /** Returns where the repository of the destination `path` is mounted. */
  async findRepository(path: string): Promise<string> {
    if ((await readlink(this.source).catch(() => null)) === join(path, MANAGER_REPOSITORY)) return this.mountPoint;
    const fault = await readIfThere(this.faultFile);
    throw new DomainError('unavailable', fault ?? 'The destination was changed while the backup started.');
  }
}
