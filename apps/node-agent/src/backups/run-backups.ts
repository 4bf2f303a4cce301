import type { CommandPayload } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { CommandContext } from '../commands/command-handlers.js';
import { type BackupParts, requireBackups } from './backup-commands.js';
import type { BackupSubject, NightlyBackups } from './nightly-backups.js';
import { finishAll } from '../shared/finish-all.js';
import { saveDatabasesFirst } from './saving/databases-first.js';

const POLL_MS = 500;

/** Backs up every store and database service that this node serves. As at night, none stops or delays the others. */
export async function runBackups(
  { databaseBackups, storeBackups, clock }: Pick<BackupParts, 'databaseBackups' | 'storeBackups' | 'clock'>,
  { requestedAt, subjects }: CommandPayload<'backup.run'>,
  context: CommandContext,
): Promise<null> {
  const failures: string[] = [];
  const pendingNames = new Map(subjects.map(({ id, name }) => [id, name]));
  const backUp = async <T extends BackupSubject>(
    backups: NightlyBackups<T>,
    { id, name }: BackupSubject,
  ): Promise<void> => {
    // A backup that is already running may lack the changes for which this one was requested.
    while (backups.statusOf(id).state === 'running') await clock.sleep(POLL_MS);
    const subject = backups.listSubjects().find((one) => one.id === id);
    if (subject === undefined) return;
    await backups.make(subject, undefined, new Date(requestedAt));
    pendingNames.delete(id);
    const { state, detail } = backups.statusOf(id);
    if (state === 'done') context.progress(100 * (1 - pendingNames.size / subjects.length), `${name}: ${detail}`);
    else failures.push(`The backup of ${name} failed: ${detail}`);
  };
  await saveDatabasesFirst(
    clock,
    () => finishAll(subjects.map((subject) => backUp(requireBackups(databaseBackups), subject))),
    () => finishAll(subjects.map((subject) => backUp(requireBackups(storeBackups), subject))),
  );
  for (const name of pendingNames.values()) failures.push(`This node does not serve ${name} at the moment.`);
  if (failures.length > 0) throw new DomainError('command-failed', failures.join(' '));
  return null;
}
