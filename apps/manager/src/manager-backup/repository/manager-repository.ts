import { createWriteStream } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { MANAGER_BACKUP_FILE, MANAGER_REPOSITORY, type RecoveryKit } from '#libs/contracts';
import { ManagerRestic, QUERY_MINUTES, type RepositoryAccess, TRANSFER_MINUTES } from './manager-restic.js';

export interface ManagerSnapshot {
  readonly id: string;
  readonly at: Date;
}

type ManagerAccess = Pick<RecoveryKit, 'location' | 'managerPassword'> & Pick<RepositoryAccess, 'mountedAt'>;

const PATH = `/${MANAGER_BACKUP_FILE}`;
const snapshots = z.array(z.object({ id: z.string(), time: z.string() })).nullable();

/** Reads the manager's backups at a destination. It writes nothing there, not even a lock. */
export class ManagerRepository {
  /** Where the repository is, for messages. */
  readonly place: string;
  protected readonly restic: ManagerRestic;

  /** `workDirectory` is a private directory for SSH keys. */
  constructor({ location, managerPassword: password, mountedAt }: ManagerAccess, workDirectory: string) {
    this.restic = new ManagerRestic({ location, repository: MANAGER_REPOSITORY, password, mountedAt }, workDirectory);
    this.place = this.restic.place;
  }

  /** Lists the backups, newest first. Throws `not-found` if there is no repository. */
  async list(): Promise<ManagerSnapshot[]> {
    const args = ['snapshots', '--no-lock', '--json', '--path', PATH];
    const listed = snapshots.parse(JSON.parse(await this.restic.run({ args, limitMinutes: QUERY_MINUTES }))) ?? [];
    return listed
      .map(({ id, time }) => ({ id, at: new Date(time) }))
      .sort((one, other) => other.at.getTime() - one.at.getTime());
  }

  /** Writes a backup to `file`, which appears only when it is complete. The backup has no passphrase. */
  async fetch(snapshotId: string, file: string): Promise<void> {
    const partial = `${file}.part`;
    await rm(partial, { force: true });
    try {
      await this.read(snapshotId, (from) =>
        pipeline(from, createWriteStream(partial, { flags: 'wx', mode: 0o600, flush: true })),
      );
      await rename(partial, file);
    } finally {
      await rm(partial, { force: true });
    }
  }

  protected async read(snapshotId: string, output: (from: Readable) => Promise<void>): Promise<void> {
    await this.restic.run({ args: ['dump', '--no-lock', snapshotId, PATH], limitMinutes: TRANSFER_MINUTES, output });
  }
}
