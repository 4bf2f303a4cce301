import { createHash } from 'node:crypto';
import type { Readable } from 'node:stream';
import { z } from 'zod';
import { MANAGER_BACKUP_FILE } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { type BackupRetention, selectKeptDays } from '#libs/storage';
import { ManagerRepository } from './manager-repository.js';
import { QUERY_MINUTES, TRANSFER_MINUTES } from './manager-restic.js';

const summary = z.object({ snapshot_id: z.string() });

const localDayOf = (date: Date): string =>
  new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);

async function hashContent(content: Readable): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of content) hash.update(chunk as Buffer);
  return hash.digest('hex');
}

/** Adds backups to the manager's repository, and maintains it. */
export class WritableRepository extends ManagerRepository {
  async exists(): Promise<boolean> {
    return (await this.restic.readRepositoryId()) !== null;
  }

  async create(): Promise<void> {
    await this.restic.run({ args: ['init'], limitMinutes: QUERY_MINUTES });
  }

  /** Saves a backup and reads it back. A recovery uses the newest snapshot, so one that fails this test is removed. */
  async save(readBackup: () => Readable): Promise<void> {
    const args = [
      'backup',
      '--stdin',
      '--stdin-filename',
      MANAGER_BACKUP_FILE,
      '--host',
      'manager',
      '--json',
      '--quiet',
    ];
    // `--force` ignores the previous snapshot, which may be damaged.
    const printed = await this.restic.run({
      args: [...args, '--force'],
      input: readBackup,
      limitMinutes: TRANSFER_MINUTES,
    });
    const { snapshot_id: snapshotId } = summary.parse(JSON.parse(printed.trimEnd().split('\n').at(-1) ?? ''));
    const expected = await hashContent(readBackup());
    try {
      let found = '';
      await this.read(snapshotId, async (from) => void (found = await hashContent(from)));
      if (found !== expected) throw new Error('Its content has changed.');
    } catch (cause) {
      await this.restic.run({ args: ['forget', snapshotId], limitMinutes: QUERY_MINUTES }).catch(() => undefined);
      throw new DomainError('unavailable', `The new backup could not be read back. ${messageOf(cause)}`, { cause });
    }
  }

  /** Checks the structure, and reads all data or that day's seventh of it. */
  async check(share: Date | 'all'): Promise<void> {
    const args = ['check', '--quiet', share === 'all' ? '--read-data' : `--read-data-subset=${share.getDay() + 1}/7`];
    await this.restic.run({ args, limitMinutes: TRANSFER_MINUTES });
  }

  async removeExpired(retention: BackupRetention): Promise<void> {
    const snapshots = await this.list();
    const keptDays = selectKeptDays(
      snapshots.map(({ at }) => localDayOf(at)),
      retention,
    );
    const expiredIds = snapshots.filter(({ at }) => !keptDays.has(localDayOf(at))).map(({ id }) => id);
    if (expiredIds.length === 0) return;
    await this.restic.run({ args: ['forget', '--quiet', '--prune', ...expiredIds], limitMinutes: TRANSFER_MINUTES });
  }
}
