import type { KeptStore, RestoreStep, RestoreStepResult, StoreDirectory } from '#libs/contracts';
import { DomainError, ownerMessageOf, SERVER_UNAVAILABLE } from '#libs/errors';
import { formatLocalDay } from '#libs/storage';
import type { CommandHandlers } from '../../commands/command-handlers.js';
import { describeImport } from '../../databases/transfers/database-transfers.js';
import { Mutex } from '../../shared/mutex.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import { until } from '../../shared/until.js';
import { type BackupParts, explainTo, requireBackups } from '../backup-commands.js';
import { RestoreRefused } from '../extraction/snapshot-entries.js';
import { describeCopies, lendQuotaForCopies } from '../restored-copies.js';
import { FileSwitch } from './file-switch.js';

const CREATION_SECONDS = 120;

/**
 * What the steps need besides the backups. With these, a restore can be finished or undone even if the backup
 * destination was removed meanwhile.
 */
export interface RestoreParts extends BackupParts {
  readonly stores: () => readonly Pick<KeptStore, 'name' | 'folders'>[];
  readonly rootOf: (store: string) => string;
  readonly state: StateDirectory;
}

/** Carries out the steps of the restores that the manager drives. */
export function restoreStepCommands(parts: RestoreParts): Pick<CommandHandlers, 'backup.restore-step'> {
  // Restores fetch their files one at a time, because two could each pass the check for free space and together fill
  // the store. A site is still served while its restore waits for its turn.
  const staging = new Mutex();
  return {
    'backup.restore-step': (asked, context) => {
      // Let other commands run during this step. It can take long, and the next step may need a new configuration.
      context.releaseJob?.();
      const run = (): Promise<RestoreStepResult> =>
        asked.store === null ? runDatabaseStep(parts, asked) : runFileStep(parts, asked.store, asked);
      return (asked.step === 'stage' ? staging.run(run) : run()).catch(explainTo(parts, asked));
    },
  };
}

async function runFileStep(parts: RestoreParts, store: string, asked: RestoreStep): Promise<RestoreStepResult> {
  const { step, site, restoreId } = asked;
  if (step === 'stage') return { notes: await requireBackups(parts.storeBackups).stageFiles(store, asked) };
  if (step === 'save') {
    const { isComplete } = await requireBackups(parts.storeBackups).backUpSite(store, site, asked.backup);
    return { isComplete };
  }
  const directory = findDirectory(parts, store, site);
  const root = parts.rootOf(store);
  const files = new FileSwitch({ root, site, uid: directory.uid }, restoreId);
  if (step === 'switch') await files.switch(asked.paths);
  if (step === 'undo') await files.undo();
  if (step !== 'finish') return {};
  const now = parts.clock.now();
  const keptAs = `files-before-${formatLocalDay(now)}-${restoreId.slice(-8).toLowerCase()}`;
  if (!(await files.finish(asked.keepsCopies === true ? keptAs : null))) return {};
  const replaced = `${root}/${site}/${keptAs}`;
  const loans = await lendQuotaForCopies(parts.state, directory, { folder: null, replaced }, now);
  return { notes: describeCopies(`/srv/www/${site}/${keptAs}`, loans) };
}

function findDirectory({ stores }: RestoreParts, store: string, site: string): StoreDirectory {
  const { folders = [] } = stores().find(({ name }) => name === store) ?? {};
  const directory = folders.find(({ name, state, isCopy }) => name === site && state === 'present' && !isCopy);
  if (directory !== undefined) return directory;
  throw new RestoreRefused('conflict', `This node does not serve the files of ${site} at the moment.`, {
    forOwner: SERVER_UNAVAILABLE,
  });
}

async function runDatabaseStep(parts: RestoreParts, asked: RestoreStep): Promise<RestoreStepResult> {
  const { step, restoreId, serviceId = '', backup, keepsCopies, discardsDamaged, hidesDestination } = asked;
  if (step === 'settle') return { wasLoaded: await parts.databaseTransfers.settle(serviceId, restoreId) };
  const backups = requireBackups(parts.databaseBackups);
  const { sourceIds = {} } = asked;
  // If the restore brings back a removed database, this command can arrive before the configuration that creates it.
  const isCreated = (id: string): boolean => parts.databaseTransfers.isReady(serviceId, id);
  await until(() => Promise.resolve(Object.keys(sourceIds).every(isCreated)), CREATION_SECONDS, parts.clock);
  const selection = backups.select(asked.databaseIds);
  if (step === 'save') return { isComplete: (await backups.backUpSelected(selection, backup)).isComplete };
  const notes: string[] = [];
  const load = async (paths: ReadonlyMap<string, string>): Promise<void> => {
    const options = {
      receiptId: restoreId,
      isSaved: keepsCopies !== true,
      discardsDamaged,
      isByOwner: hidesDestination,
    };
    const results = await parts.databaseTransfers.replace(selection.id, paths, options).catch((cause: unknown) => {
      throw cause instanceof DomainError
        ? new RestoreRefused(cause.code, cause.message, { cause, forOwner: ownerMessageOf(cause) })
        : cause;
    });
    for (const { name } of selection.databases) {
      const result = results.get(name);
      notes.push(
        result === undefined ? `The backup has no dump of ${name}.` : describeImport(name, 'restored', result),
      );
    }
  };
  await backups.fetchDumps(selection, backup, new AbortController().signal, load, sourceIds);
  return { notes };
}
