import { existsSync } from 'node:fs';
import type { AgentConfig } from '#libs/config';
import type { KeptStore, MachineState, StoreDirectory } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { keptAt } from '#libs/storage';
import { DatabaseBackups, type ServedService, toServedService } from '../backups/database-backups.js';
import { rootAccess, type Sql, withSql } from '../databases/server/sql.js';
import { DocumentStore } from '../machine-state/document.store.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { StateDirectory } from '../shared/state-directory.js';
import { nameSnapshots, selectListed } from '../backups/backup-names.js';
import { type BackupDestination, composeBackups, findDestination, resticOf } from '../backups/compose-backups.js';
import type { BackupConsent, BackupSubject, NightlyBackups } from '../backups/nightly-backups.js';
import { restoreSite } from '../backups/restore-site.js';
import { describeRestore, lendQuotaForCopies } from '../backups/restored-copies.js';
import { finishAll } from '../shared/finish-all.js';
import { saveDatabasesFirst } from '../backups/saving/databases-first.js';
import { SiteSnapshots } from '../backups/site-snapshots.js';
import { coversDirectory, type Snapshot } from '../backups/snapshots.js';
import { StoreBackups } from '../backups/store-backups.js';

export interface BackupContext {
  readonly config: AgentConfig;
  readonly clock: Clock;
  readonly log: Log;
  /** Where a store is mounted. */
  readonly rootOf: (store: string) => string;
}

async function readDocument(config: AgentConfig, log: Log): Promise<MachineState | null> {
  const documents = new DocumentStore(new StateDirectory(config.stateDir), log);
  await documents.load();
  return documents.current();
}

/** Whether the store is replicated, and the other node serves it. */
const isStandby = ({ name, floatingAddress }: KeptStore): boolean =>
  floatingAddress !== undefined && !existsSync(keptAt(name));

function keptStores(document: MachineState | null): readonly KeptStore[] {
  const stores = document?.sections?.stores ?? [];
  const away = stores.find(isStandby);
  if (away === undefined) return stores;
  throw new DomainError('conflict', `This node is not serving the store ${away.name} now.`, {
    hint: `Run this on the node that serves it. "directorate stores show ${away.name}" shows which one.`,
  });
}

function backupOf(config: AgentConfig, document: MachineState | null): BackupDestination {
  const backup = findDestination(config, document);
  if (backup !== null) return backup;
  throw new DomainError('conflict', 'No backup destination is configured on this node.', {
    hint: 'Set one for the cluster with "directorate backups enable".',
  });
}

/** Leaves out the standbys of pairs, which are read-only or not running. */
async function findServedServices(
  { databasesDir }: AgentConfig,
  document: MachineState | null,
): Promise<ServedService[]> {
  const served: ServedService[] = [];
  for (const server of document?.sections?.databaseServers ?? []) {
    const access = server.external ? { ...server.external, port: server.port } : rootAccess(databasesDir, server.id);
    const isWritable = async (sql: Sql): Promise<boolean> =>
      (await sql('SELECT 1 FROM DUAL WHERE NOT @@read_only')).length > 0;
    if (server.pair === null || (await withSql(access, isWritable).catch(() => false)))
      served.push(toServedService(server, access));
  }
  return served;
}

/** Backs up every store and database service of this node now. */
export async function backUpNode(
  { config, clock, log, rootOf }: BackupContext,
  consent: BackupConsent,
): Promise<string> {
  const document = await readDocument(config, log);
  const backup = backupOf(config, document);
  const services = await findServedServices(config, document);
  const stores =
    services.length === 0
      ? keptStores(document)
      : (document?.sections?.stores ?? []).filter((store) => !isStandby(store));
  if (stores.length === 0 && services.length === 0) {
    throw new DomainError('conflict', 'This node serves no store and no database service.', {
      hint: 'Run this on a node that does. "directorate stores list" and "directorate databases services list" show them.',
    });
  }
  const [lines, failures]: [string[], string[]] = [[], []];
  const options = composeBackups(backup, {
    folder: new StateDirectory(config.stateDir),
    document: () => document,
    clock,
    log,
    onChange: () => undefined,
    onPassword: (message) => lines.push(message),
  });
  const requestedAt = clock.now();
  const backUp = async <T extends BackupSubject>(backups: NightlyBackups<T>, subjects: readonly T[]): Promise<void> => {
    await backups.load();
    await finishAll(subjects.map((subject) => backups.make(subject, consent, requestedAt)));
    for (const subject of subjects) {
      const { state, detail } = backups.statusOf(subject.id);
      if (state === 'done') lines.push(`${subject.name}: ${detail}`);
      else failures.push(`The backup of ${subject.name} failed: ${detail}`);
    }
  };
  const databaseBackups = new DatabaseBackups({
    ...options,
    services: () => services,
    databasesDir: config.databasesDir,
  });
  const storeBackups = new StoreBackups({ ...options, stores: () => stores, rootOf });
  await saveDatabasesFirst(
    clock,
    () => backUp(databaseBackups, services),
    () => backUp(storeBackups, stores),
  );
  return summarize(lines, failures);
}

export interface AskedRestore {
  readonly site: string | undefined;
  /** Restore every site on this node's stores. */
  readonly all: boolean;
  readonly day: string | undefined;
  /** The name of a backup, which distinguishes it from the others of its day. */
  readonly backup?: string | undefined;
  readonly replaces: boolean;
}

/** Restores the files of sites from a backup, either next to the current files or replacing them. */
export async function restoreFiles(
  { config, clock, log, rootOf }: BackupContext,
  asked: AskedRestore,
): Promise<string> {
  const { site, all, day, backup } = asked;
  if (day !== undefined && backup !== undefined)
    throw new DomainError('invalid-input', 'Give either --day or --backup.');
  if ((site === undefined) !== all) {
    const hint = 'For example: directorate-agent restore shop --day 2026-12-20';
    throw new DomainError('invalid-input', 'Name one site, or give --all.', { hint });
  }
  const document = await readDocument(config, log);
  const restic = resticOf(backupOf(config, document), config.stateDir, clock);
  const stores = selectSites(keptStores(document), site);
  const state = new StateDirectory(config.stateDir);
  const replaces = asked.replaces ? (all ? 'home' : 'pages') : 'nothing';
  const [lines, failures]: [string[], string[]] = [[], []];
  const noteFailure = (subject: string, error: unknown): undefined => {
    if (!all) throw error;
    failures.push(`${subject} was not restored: ${messageOf(error)}`);
  };
  for (const { name: store, folders } of stores) {
    const snapshots = await restic.snapshots(store).catch((error: unknown) => noteFailure(`The store ${store}`, error));
    if (snapshots === undefined) continue;
    const root = rootOf(store);
    for (const folder of folders) {
      try {
        const { name, uid } = folder;
        const place = { root, site: name, uid };
        // In a cluster that was set up again by hand, each site has a new uid, and so only backups of a namesake.
        const own = backup === undefined ? [] : await new SiteSnapshots(restic, state).select(store, snapshots, place);
        const chosen =
          backup === undefined ? snapshots : [findBackup(own.length > 0 ? own : snapshots, root, name, backup)];
        const wanted = { ...place, restic, snapshots: chosen, store, day, replaces, acceptsNamesake: true } as const;
        const restored = await restoreSite(wanted);
        lines.push(describeRestore(wanted, restored, await lendQuotaForCopies(state, folder, restored, clock.now())));
      } catch (error) {
        noteFailure(folder.name, error);
      }
    }
  }
  return summarize(lines, failures);
}

function findBackup(snapshots: readonly Snapshot[], root: string, site: string, name: string): Snapshot {
  const named = nameSnapshots(snapshots.filter((one) => coversDirectory(one, root, site)));
  const found = named.get(name);
  if (found !== undefined) return found;
  const hint = `Its backups are: ${selectListed([...named.keys()]).join(', ') || 'none'}.`;
  throw new DomainError('not-found', `There is no backup ${name} of ${site}.`, { hint });
}

/**
 * Filters the stores' directories down to the directory that `site` is served from, or to those of all sites if `site`
 * is undefined. The filter is needed because a site has a directory on two stores during a move and for some days
 * afterwards.
 */
function selectSites(stores: readonly KeptStore[], site: string | undefined): KeptStore[] {
  const isAsked = ({ name, state }: StoreDirectory): boolean => state === 'present' && name === (site ?? name);
  const selected = stores
    .map((store) => ({ ...store, folders: store.folders.filter((folder) => isAsked(folder) && !folder.isCopy) }))
    .filter(({ folders }) => folders.length > 0);
  if (site !== undefined && selected.length > 1) {
    const names = selected.map(({ name }) => name).join(' and ');
    throw new DomainError('conflict', `${site} has a directory on the stores ${names}. Nothing was changed.`, {
      hint: 'Upgrade the manager, so that it reports which directory is in use. Then run this command again.',
    });
  }
  if (selected.length > 0) return selected;
  if (site !== undefined && stores.some(({ folders }) => folders.some(isAsked))) {
    throw new DomainError('conflict', `This node has only a copy of ${site} from a move. Nothing was changed.`, {
      hint: `Run this on the node that serves the site's current store. "directorate sites show ${site}" shows the store.`,
    });
  }
  throw new DomainError('not-found', `No store on this node has a site${site === undefined ? '' : ` ${site}`}.`, {
    hint: "Give the site's name, not its domain, and run this on the node that serves its store. Restore a deleted site first: directorate sites restore.",
  });
}

function summarize(lines: readonly string[], failures: readonly string[]): string {
  if (failures.length > 0) throw new DomainError('command-failed', [...failures, ...lines].join('\n'));
  return `${lines.join('\n')}\n`;
}
