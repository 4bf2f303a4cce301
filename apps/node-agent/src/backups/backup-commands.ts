import { type BackupList, type CommandPayload, type SiteParts } from '#libs/contracts';
import { ASK_PROVIDER, DomainError, messageOf, ownerMessageOf } from '#libs/errors';
import type { BackupRetention } from '#libs/storage';
import { resticFaultOf } from '#libs/host';
import { type DatabaseBackups, nameDumps, wasEmpty } from './database-backups.js';
import { type DatabaseTransfers, describeImport } from '../databases/transfers/database-transfers.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { selectListed } from './backup-names.js';
import { RestoreRefused } from './extraction/snapshot-entries.js';
import type { RequestedBackup } from './nightly-backups.js';
import { type LeaderState, overlap } from './overlap.js';
import { RepositoryQuestions } from './repository-questions.js';
import type { Snapshot } from './snapshots.js';
import type { StoreBackups } from './store-backups.js';
import type { CommandContext, CommandHandlers } from '../commands/command-handlers.js';

export interface BackupParts {
  /** Null if this node has no backup destination. */
  readonly storeBackups: StoreBackups | null;
  readonly databaseBackups: DatabaseBackups | null;
  readonly databaseTransfers: DatabaseTransfers;
  /** Returns the cluster's backup schedule, if it has one. */
  readonly retention?: () => BackupRetention | undefined;
  readonly clock: Clock;
  readonly log: Log;
}

/** The commands for the backups of one site. Each concerns only those parts of the site that this node has. */
export function backupCommands(
  parts: BackupParts,
): Pick<CommandHandlers, `backup.${'list' | 'browse' | 'create' | 'restore'}`> {
  const questions = new RepositoryQuestions(parts.clock);
  const answer = <T>(context: CommandContext, read: () => Promise<T>): Promise<T> => {
    context.releaseJob?.();
    return questions.answer(read);
  };
  return {
    'backup.list': (asked, context) => answer(context, () => listBackups(parts, asked)).catch(explainTo(parts, asked)),
    'backup.browse': (asked, context) =>
      answer(context, async () => requireBackups(parts.storeBackups).browse(asked)).catch(explainTo(parts, asked)),
    'backup.create': (asked, context) => createBackup(parts, asked, context).catch(explainTo(parts, asked)),
    'backup.restore': (asked, context) => restoreBackup(parts, asked, context).catch(explainTo(parts, asked)),
  };
}

/** restic's errors name hosts, users and paths of the destination, which are not for a site's owner. */
export const explainTo =
  ({ log }: BackupParts, { site, hidesDestination }: Pick<SiteParts, 'site' | 'hidesDestination'>) =>
  (error: unknown): never => {
    if (hidesDestination !== true || error instanceof RestoreRefused) throw error;
    log.error("a request for a site's backups failed", { site, error: messageOf(error) });
    const what = resticFaultOf(error) === 'damaged' ? 'This backup is damaged.' : 'The backup system has a problem.';
    throw new DomainError('command-failed', `${what} Ask an operator, who finds the details in the agent's log.`, {
      forOwner: `${what} ${ASK_PROVIDER}`,
    });
  };

async function createBackup(
  parts: BackupParts,
  { site, store, databaseIds, backup, hidesDestination }: CommandPayload<'backup.create'>,
  context: CommandContext,
): Promise<{ backup: string }> {
  let savedParts = 0;
  const report = (place: string, { summary }: RequestedBackup): void => {
    savedParts += 1;
    const text = hidesDestination === true ? summary.replaceAll(place, 'the backup destination') : summary;
    context.progress(savedParts === 1 ? 50 : 99, text);
  };
  // The files wait for the dumps, so that the backup has every uploaded file that the databases refer to.
  await overlap(
    async (release) => {
      if (databaseIds.length === 0) return;
      const databases = requireBackups(parts.databaseBackups);
      const selection = databases.select(databaseIds);
      report(databases.place, await databases.backUpSelected(selection, backup, () => void release()));
    },
    async ({ released }) => {
      if (store === null) return;
      const stores = requireBackups(parts.storeBackups);
      await released;
      report(stores.place, await stores.backUpSite(store, site, backup));
    },
  );
  return { backup };
}

/** Fetches everything first. The databases are replaced before the files, because loading can fail and renaming hardly. */
async function restoreBackup(
  parts: BackupParts,
  asked: CommandPayload<'backup.restore'>,
  context: CommandContext,
): Promise<{ backup: string }> {
  const { site, store, backup, until, restores = 'pages', paths, mailboxes, isTrial } = asked;
  if (Date.parse(until) < parts.clock.now().getTime())
    throw new RestoreRefused('conflict', 'The request reached this node too late, so nothing was restored here.', {
      forOwner: 'The request arrived too late, so nothing was restored. Try again.',
    });
  await overlap(
    async (beforeReplacing) => {
      if (store === null || isTrial === true) return;
      const choice = { replaces: restores, paths, mailboxes, beforeReplacing };
      context.progress(99, await requireBackups(parts.storeBackups).restoreFiles(store, site, backup, choice));
    },
    (files) => restoreDatabases(parts, asked, context, files),
  );
  return { backup };
}

async function restoreDatabases(
  { databaseBackups, databaseTransfers }: BackupParts,
  { databaseIds, backup, discardsDamaged, isTrial, hidesDestination }: CommandPayload<'backup.restore'>,
  context: CommandContext,
  files: LeaderState,
): Promise<void> {
  if (databaseIds.length === 0) return;
  const databases = requireBackups(databaseBackups);
  const selection = databases.select(databaseIds);
  await databases.fetchDumps(selection, backup, files.failed, async (paths) => {
    if (isTrial === true) return;
    await files.released;
    const results = await databaseTransfers
      .replace(selection.id, paths, { discardsDamaged, isByOwner: hidesDestination })
      .catch((cause: unknown) => {
        throw cause instanceof DomainError
          ? new RestoreRefused(cause.code, cause.message, { cause, forOwner: ownerMessageOf(cause) })
          : cause;
      });
    for (const [name, result] of results) context.progress(50, describeImport(name, 'restored', result));
  });
}

export function requireBackups<T>(backups: T | null): T {
  if (backups !== null) return backups;
  throw new DomainError('conflict', 'This node has no backup destination. Set one with "directorate backups enable".', {
    forOwner: `Backups are not set up. ${ASK_PROVIDER}`,
  });
}

async function listBackups(parts: BackupParts, { site, store, databaseIds }: SiteParts): Promise<BackupList> {
  const times: Record<string, string> = {};
  const listNames = (snapshots: ReadonlyMap<string, Snapshot>): string[] => {
    const names = selectListed([...snapshots.keys()], parts.retention?.());
    for (const [name, { at }] of snapshots) if (names.includes(name)) times[name] ??= at.toISOString();
    return names;
  };
  const listFiles = async (): Promise<Map<string, Snapshot>> =>
    store === null ? new Map() : requireBackups(parts.storeBackups).listSnapshotsOf(store, site);
  const listDumps = async (): Promise<Snapshot[]> => {
    if (databaseIds.length === 0) return [];
    const databases = requireBackups(parts.databaseBackups);
    return databases.listSnapshots(databases.select(databaseIds));
  };
  const [files, dumps] = await Promise.all([listFiles(), listDumps()]);
  const listByDatabase = (isEmpty: boolean): Record<string, string[]> =>
    Object.fromEntries(
      databaseIds.map((id) => {
        const named = [...nameDumps(dumps, id)].filter(([, snapshot]) => wasEmpty(snapshot, id) === isEmpty);
        return [id, listNames(new Map(named))];
      }),
    );
  return {
    files: listNames(files),
    databases: listByDatabase(false),
    emptyDatabases: listByDatabase(true),
    times,
  };
}
