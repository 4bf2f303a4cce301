import { join } from 'node:path';
import type { RecoveryKit } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { parseEndOfLocalDay } from '#libs/storage';
import type { PrintLine } from '../setup/print-line.js';
import { ManagerRepository, type ManagerSnapshot } from '../manager-backup/repository/manager-repository.js';
import type { RecoverOptions } from './options.js';

const describe = ({ id, at }: ManagerSnapshot): string =>
  `${id.slice(0, 8)} of ${at.toISOString().slice(0, 16).replace('T', ' ')} UTC`;

/** Downloads the chosen backup of the manager into `directory`, and returns its path. */
export async function fetchManagerBackup(
  kit: RecoveryKit,
  { day, managerBackupId = '' }: Pick<RecoverOptions, 'day' | 'managerBackupId'>,
  directory: string,
  print: PrintLine,
): Promise<string> {
  const repository = new ManagerRepository(kit, directory);
  print(`Backups       ${repository.place}`);
  const snapshots = await repository.list();
  const end = day === undefined || managerBackupId !== '' ? null : parseEndOfLocalDay(day);
  const snapshot = snapshots.find(({ id, at }) => id.startsWith(managerBackupId) && (end === null || at <= end));
  if (snapshot === undefined) {
    const [newest, oldest] = [snapshots[0], snapshots.at(-1)];
    if (newest === undefined || oldest === undefined)
      throw new DomainError('not-found', `${repository.place} has no backup of the manager.`);
    throw new DomainError('not-found', `There is no backup ${managerBackupId || `up to ${day}`} of the manager.`, {
      hint: `The oldest is ${describe(oldest)}, and the newest is ${describe(newest)}.`,
    });
  }
  print(`Manager       backup ${describe(snapshot)}`);
  const file = join(directory, 'manager.backup');
  await repository.fetch(snapshot.id, file).catch((cause: unknown) => {
    const earlier = snapshots[snapshots.indexOf(snapshot) + 1];
    if (earlier === undefined) throw cause;
    throw new DomainError('command-failed', `The backup ${describe(snapshot)} cannot be read: ${messageOf(cause)}`, {
      hint: `The one before it is ${describe(earlier)}. To use it, add --manager-backup ${earlier.id.slice(0, 8)}.`,
      cause,
    });
  });
  return file;
}
