import type { KeptStore, StoreDirectory } from '#libs/contracts';
import type { StoreServerStep, ObservedDirectory, ObservedFileSystem, ObservedStoreServer } from './store-server.js';
import { missingPackagesText } from './packages.js';
import { ARCHIVE, exportPath, fileSystemUuid, keptAt, sourceOf } from './places.js';
import { withDefaultLimits } from './default-quotas.js';
import { quotaOf } from './quotas.js';
import { renderExports, serverNameOf, serverSettings } from './server-files.js';

/** The reason why no steps are planned for a store. */
export interface StoreRefusal {
  readonly store: string;
  readonly message: string;
}
export interface StoreServerPlan {
  readonly steps: readonly StoreServerStep[];
  readonly refusals: readonly StoreRefusal[];
}
export interface StoreServerAim {
  readonly desired: readonly KeptStore[];
  /** Names of the stores that were mounted here before. */
  readonly managed: readonly string[];
  /** The marker file of each store whose file system has existed on this node, by store name. */
  readonly made: ReadonlyMap<string, string>;
  /** A date such as `2026-12-21`, used in the names of archived directories. */
  readonly today: string;
}

/**
 * How much smaller than its disk a file system may be and still count as fully grown. ext4 leaves a remainder of less
 * than one block group unused.
 */
const GROWTH_BYTES = 130 * 1024 ** 2;

/**
 * Plans the ordered steps from the node's current state to the stores that it should host. Only mounted stores are
 * exported, so the caller repeats this until the plan is empty. It never creates a file system over existing data, and
 * deletes only data that was purged.
 */
export function planStoreServer(
  { desired, managed, made, today }: StoreServerAim,
  observed: ObservedStoreServer,
): StoreServerPlan {
  if (desired.length === 0) return { steps: planEnd(managed, observed), refusals: [] };
  const machineRefusal = refusalOfMachine(observed);
  if (machineRefusal !== null) {
    return { steps: [], refusals: desired.map(({ name }) => ({ store: name, message: machineRefusal })) };
  }
  const refusals = desired.flatMap((store): StoreRefusal[] => {
    const message = refusalOf(store, observed.fileSystems[store.name], made.get(store.name));
    return message === null ? [] : [{ store: store.name, message }];
  });
  const possible = desired.filter(({ name }) => !refusals.some(({ store }) => store === name));
  const mounted = possible.filter(({ name }) => observed.fileSystems[name]?.isMounted === true);
  const wanted = new Set(desired.map(({ name }) => name));
  return {
    steps: [
      ...planRoot(observed),
      ...possible.flatMap((store) => planFileSystem(store, observed.fileSystems[store.name])),
      ...mounted.flatMap((store) => planDirectories(store, observed.fileSystems[store.name], today)),
      ...planServing(mounted, observed),
      ...planUnmounts(
        managed.filter((name) => !wanted.has(name)),
        observed,
      ),
    ],
    refusals,
  };
}

/**
 * Plans only what clients wait for when a node takes over a store: the mount and the export, in one list. Throws if the
 * store is refused.
 */
export function planStoreStart(store: KeptStore, observed: ObservedStoreServer): StoreServerStep[] {
  const found = observed.fileSystems[store.name];
  const refusal = refusalOfMachine(observed) ?? refusalOf(store, found, undefined);
  if (refusal !== null) throw new Error(refusal);
  const mounting = planFileSystem(store, found).filter(({ kind }) => kind === 'mount-file-system');
  return [...planRoot(observed), ...mounting, ...planServing([store], observed)];
}

const planRoot = ({ hasRoot }: ObservedStoreServer): StoreServerStep[] =>
  hasRoot ? [] : [{ kind: 'make-root', reason: 'clients see all stores below one root' }];

function refusalOfMachine({ missingPackages, foreignExports }: ObservedStoreServer): string | null {
  if (missingPackages.length > 0) return missingPackagesText(missingPackages);
  if (foreignExports.length === 0) return null;
  const paths = foreignExports.slice(0, 3).join(', ');
  return `This node already exports ${paths} over NFS, which clients could no longer mount once it hosts a store. Remove that from /etc/exports first, or host the store on another node.`;
}

function refusalOf(store: KeptStore, found: ObservedFileSystem | undefined, mark: string | undefined): string | null {
  const path = sourceOf(store);
  const backing = found?.backing ?? { kind: 'absent' };
  if (backing.kind === 'foreign') {
    return `${path} is not empty and does not hold this store, so it is left untouched. Found: ${backing.what}`;
  }
  if (backing.kind === 'empty' && store.floatingAddress !== undefined) return `${path} has lost its file system.`;
  if (backing.kind === 'absent' && store.backing.kind === 'device') return `This node has no device ${path}.`;
  if (backing.kind === 'ours' || mark === undefined) return null;
  const loss = `${path} ${backing.kind === 'absent' ? 'is gone' : 'has lost its file system'}.`;
  return found?.isMounted === true
    ? `${loss} The sites are still in ${keptAt(store.name)}: copy them before this node restarts.`
    : `${loss} Is its disk mounted? To begin with an empty store, delete ${mark}.`;
}

function planFileSystem(store: KeptStore, found: ObservedFileSystem | undefined): StoreServerStep[] {
  const { name, id } = store;
  const [source, target] = [sourceOf(store), keptAt(name)];
  const backing = found?.backing ?? { kind: 'absent' };
  const steps: StoreServerStep[] = [];
  if (store.backing.kind === 'image') {
    const { sizeBytes } = store.backing;
    const image = { store: name, path: source, sizeBytes };
    if (backing.kind === 'absent') steps.push({ kind: 'make-image', ...image, reason: 'the store is new' });
    else if (backing.kind !== 'foreign' && backing.sizeBytes < sizeBytes)
      steps.push({ kind: 'grow-image', ...image, reason: 'the store is to be enlarged' });
  }
  if (backing.kind === 'absent' || backing.kind === 'empty') {
    const uuid = fileSystemUuid(id);
    steps.push({ kind: 'make-file-system', store: name, source, uuid, reason: 'there is none yet' });
  }
  if (found?.isMounted !== true) {
    const isImage = store.backing.kind === 'image';
    steps.push({
      kind: 'mount-file-system',
      store: name,
      source,
      isImage,
      target,
      reason: 'this node hosts the store',
    });
  }
  if (backing.kind === 'ours') {
    const wantedBytes = Math.max(backing.sizeBytes, store.backing.kind === 'image' ? store.backing.sizeBytes : 0);
    const canGrow = wantedBytes > backing.sizeBytes || wantedBytes - backing.fileSystemBytes >= GROWTH_BYTES;
    if (canGrow)
      steps.push({ kind: 'grow-file-system', store: name, target, reason: 'it does not use all of its disk' });
  }
  return steps;
}

function planDirectories(store: KeptStore, found: ObservedFileSystem | undefined, today: string): StoreServerStep[] {
  if (found === undefined) return [];
  const base = { store: store.name, target: keptAt(store.name) };
  const present = new Map(found.folders.map((folder) => [folder.name, folder]));
  const wanted = store.folders.filter(({ state }) => state === 'present');
  const absent = wanted.filter(({ name }) => !present.has(name));
  // These steps come first, because a moved site waits for them, and other steps can take minutes.
  const steps = planAccess(base, wanted, present);
  const taken = new Set(found.archives.map(({ name }) => name));
  const putAside = (name: string, reason: string): void => {
    const archive = freeName(`${name}-${today}`, taken);
    taken.add(archive);
    steps.push({ kind: 'move-folder', ...base, from: name, to: `${ARCHIVE}/${archive}`, reason });
  };
  for (const { name, state } of store.folders) {
    if (state === 'archived' && present.has(name)) putAside(name, 'its site was deleted');
  }
  // A directory that is to be purged is archived first. That frees its name immediately, and lets a single kind of step
  // handle all deletions.
  const named = new Set(store.folders.map(({ name }) => name));
  for (const { name, uid } of store.purged ?? []) {
    if (!named.has(name) && present.get(name)?.uid === uid) putAside(name, 'it is no longer needed');
  }
  const purged = found.archives.filter((archive) => store.purged?.some((folder) => isArchiveOf(folder, archive)));
  for (const archive of purged) {
    const unchangedSince = store.purged?.find((folder) => isArchiveOf(folder, archive))?.movedAt;
    steps.push({ kind: 'delete-archive', ...base, archive: archive.name, unchangedSince, reason: 'it was purged' });
  }
  const back = new Map(
    absent.flatMap((folder) => {
      const archive = found.archives.findLast((one) => isArchiveOf(folder, one) && !purged.includes(one));
      return archive === undefined ? [] : [[folder.name, archive.name] as const];
    }),
  );
  for (const [name, archive] of back) {
    steps.push({
      kind: 'move-folder',
      ...base,
      from: `${ARCHIVE}/${archive}`,
      to: name,
      reason: 'its site was restored',
    });
  }
  const fresh = absent.filter(({ name }) => !back.has(name)).map(({ name, uid }) => ({ name, uid }));
  if (fresh.length > 0) steps.push({ kind: 'make-folders', ...base, folders: fresh, reason: 'their sites are new' });
  const unmarked = wanted
    .filter(({ name, uid, isOldCopy }) => {
      const folder = present.get(name);
      // Marking an old copy would unlock it, and make all its files count as changed.
      return folder !== undefined && isOldCopy !== true && (folder.projectId !== uid || folder.uid !== uid);
    })
    .map(({ name, uid }) => ({ name, uid }));
  if (unmarked.length > 0) {
    steps.push({
      kind: 'mark-folders',
      ...base,
      folders: unmarked,
      reason: 'they have the wrong owner, or are not under their quota',
    });
  }
  return [...steps, ...planQuotas(base, wanted, found)];
}

function planQuotas(
  base: { readonly store: string; readonly target: string },
  wanted: readonly StoreDirectory[],
  { quotas: found, free }: ObservedFileSystem,
): StoreServerStep[] {
  const limits = new Map(found.map((quota) => [quota.projectId, quota]));
  const changes = wanted.map(quotaOf).flatMap((own) => {
    const present = limits.get(own.projectId);
    const quota = free === undefined ? own : withDefaultLimits(own, present, free);
    const changed = (['limitKib', 'limitFiles'] as const).filter((limit) => quota[limit] !== (present?.[limit] ?? 0));
    return changed.length === 0 ? [] : [{ quota, isRoutine: changed.every((limit) => own[limit] === 0) }];
  });
  return [false, true].flatMap((isRoutine) => {
    const quotas = changes.filter((one) => one.isRoutine === isRoutine).map(({ quota }) => quota);
    const reason = isRoutine ? 'default limits follow the free space' : 'these limits differ';
    return quotas.length === 0
      ? []
      : [{ kind: 'set-quotas', ...base, quotas, reason, ...(isRoutine && { isRoutine }) }];
  });
}

function planAccess(
  base: { readonly store: string; readonly target: string },
  wanted: readonly StoreDirectory[],
  present: ReadonlyMap<string, ObservedDirectory>,
): StoreServerStep[] {
  const lacking = (access: ObservedDirectory['access']): { name: string; uid: number }[] =>
    wanted.flatMap(({ name, uid, isOldCopy }) => {
      const folder = present.get(name);
      const isWanted = access === (isOldCopy === true ? 'locked' : 'site');
      return isWanted && folder?.uid === uid && folder.access !== access ? [{ name, uid }] : [];
    });
  const withMail = (isClosed: boolean, isMeant: (folder: StoreDirectory) => boolean): { name: string; uid: number }[] =>
    wanted.flatMap((folder) => {
      const { name, uid } = folder;
      const found = present.get(name);
      return found?.uid === uid && found.isMailClosed === isClosed && isMeant(folder) ? [{ name, uid }] : [];
    });
  const exposed = withMail(false, ({ hasMailboxes }) => hasMailboxes === true);
  // A move from an external NFS server writes as the site's user, who cannot set the times of root's directory.
  const refilled = withMail(
    true,
    ({ isCopy, isOldCopy, arrival }) => isCopy === true && isOldCopy !== true && arrival === undefined,
  );
  const steps = [
    { kind: 'close-mail', ...base, folders: exposed, reason: 'their sites have mailboxes' },
    { kind: 'open-mail', ...base, folders: refilled, reason: 'their sites are moving back' },
    { kind: 'lock-folders', ...base, folders: lacking('locked'), reason: 'their sites have moved to another store' },
    { kind: 'reset-folders', ...base, folders: lacking('site'), reason: 'only the site and nginx may enter' },
  ] as const;
  return steps.filter(({ folders }) => folders.length > 0);
}

/** Matches by uid too, so that a later site with the same name never gets the archive of an earlier one. */
const isArchiveOf = (folder: { name: string; uid: number }, archive: { name: string; uid: number }): boolean =>
  archive.uid === folder.uid && archive.name.startsWith(`${folder.name}-`);

function freeName(name: string, taken: ReadonlySet<string>): string {
  let free = name;
  for (let number = 2; taken.has(free); number += 1) free = `${name}-${number}`;
  return free;
}

function planServing(mounted: readonly KeptStore[], observed: ObservedStoreServer): StoreServerStep[] {
  if (mounted.length === 0 && observed.exports === null) return [];
  const steps: StoreServerStep[] = [];
  const floating = mounted.find(({ floatingAddress }) => floatingAddress !== undefined);
  const settings = serverSettings(floating);
  const isNew = observed.settings !== settings;
  if (isNew) steps.push({ kind: 'write-settings', text: settings, reason: 'the settings are missing or outdated' });
  const text = renderExports(mounted);
  const inForce = new Set(observed.exported);
  const exported = mounted.flatMap(({ name, clients }) =>
    clients.map(({ address }) => `${exportPath(name)} ${address}`),
  );
  const isExported = observed.exports === text && exported.every((one) => inForce.has(one));
  if (!isExported) steps.push({ kind: 'write-exports', text, reason: 'exactly these clients may mount' });
  const first = floating ?? mounted[0];
  if (first !== undefined && (isNew || !observed.isServing || observed.hasLostDaemon === true)) {
    const named = { name: serverNameOf(first), store: first.name, isReplicated: floating !== undefined };
    const fault = observed.isServing ? 'rpc.mountd or nfsdcld has ended' : 'it is not running';
    steps.push({ kind: 'serve', ...named, reason: isNew ? 'its settings have changed' : fault });
  }
  return steps;
}

const planUnmounts = (names: readonly string[], observed: ObservedStoreServer): StoreServerStep[] =>
  names
    .filter((name) => observed.fileSystems[name]?.isMounted === true)
    .map((name) => ({
      kind: 'unmount-file-system',
      store: name,
      target: keptAt(name),
      reason: 'this node no longer hosts it; its data is kept',
    }));

/** Stops the server before unmounting, because a client with an open file keeps the disk busy until then. */
function planEnd(managed: readonly string[], observed: ObservedStoreServer): StoreServerStep[] {
  const isOurs = observed.settings !== null || observed.exports !== null;
  const reason = 'this node no longer hosts any store';
  return [
    ...(isOurs ? [{ kind: 'stop-serving', reason } as const] : []),
    ...planUnmounts(managed, observed),
    ...(observed.hasRoot ? [{ kind: 'remove-root', reason } as const] : []),
  ];
}
