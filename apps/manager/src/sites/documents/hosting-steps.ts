import { isDeepStrictEqual } from 'node:util';
import type {
  DocumentSections,
  ExternalQuotas,
  KeptStore,
  MountedStore,
  ServedSite,
  StoreBacking,
  StoreDirectory,
} from '#libs/contracts';
import type { PlannedStep, SectionSteps } from '../../fleet/machine-documents/section-steps.js';

/** A node's steps for changes to stores and sites. */
export const HOSTING_STEPS: SectionSteps = {
  stores: (before, after) => compared(before, after, storeSteps),
  storeReplica: replicaSteps,
  mounts: (before, after) => compared(before, after, mountSteps),
  externalQuotas: (before, after) => compared(before, after, quotaSteps),
  sites: (before, after) => compared(before?.served, after?.served, siteSteps),
};

const step = (command: string, reason: string): PlannedStep => ({ command, reason });

type Identified = { readonly id: string };

/** Collects the steps for each object that was added, changed or removed. */
function compared<T extends Identified>(
  before: readonly T[] = [],
  after: readonly T[] = [],
  stepsOf: (was: T | undefined, is: T | undefined) => PlannedStep[],
): PlannedStep[] {
  const known = new Map(before.map((one) => [one.id, one]));
  const wanted = new Set(after.map(({ id }) => id));
  return [
    ...after.flatMap((one) => {
      const was = known.get(one.id);
      return isDeepStrictEqual(was, one) ? [] : stepsOf(was, one);
    }),
    ...before.filter(({ id }) => !wanted.has(id)).flatMap((one) => stepsOf(one, undefined)),
  ];
}

function storeSteps(was: KeptStore | undefined, is: KeptStore | undefined): PlannedStep[] {
  if (is === undefined) {
    return [step(`stop exporting the store ${was?.name ?? ''}`, 'the store was removed; its files are kept')];
  }
  const { name } = is;
  const kept = new Map(was?.folders.map((folder) => [folder.name, folder]));
  const folders = is.folders.filter((folder) => !isDeepStrictEqual(kept.get(folder.name), folder));
  const purged = (is.purged ?? []).filter((folder) => !was?.purged?.some((one) => one.name === folder.name));
  return [
    ...(was === undefined
      ? [step(`host the store ${name} ${backingOf(is.backing)}`, 'the store is assigned to this node')]
      : []),
    ...(was !== undefined && !isDeepStrictEqual(was.backing, is.backing)
      ? [step(`grow the store ${name}: ${backingOf(is.backing)}`, 'its size was increased')]
      : []),
    ...(isDeepStrictEqual(was?.clients, is.clients)
      ? []
      : [step(`export ${name} to ${is.clients.length} addresses`, 'cluster nodes use the store')]),
    ...folders.map((folder) => directoryStep(name, kept.get(folder.name), folder)),
    ...purged.map((folder) => step(`permanently delete ${name}/${folder.name}`, 'the site was purged')),
  ];
}

function quotaSteps(was: ExternalQuotas | undefined, is: ExternalQuotas | undefined): PlannedStep[] {
  return is === undefined
    ? [step(`stop setting the quotas of ${was?.name ?? ''}`, 'the limits on the NFS server stay as they are')]
    : [step(`set the quotas of ${is.name} on ${is.servers[0] ?? ''}`, 'the store or its sites have changed')];
}

function mountSteps(was: MountedStore | undefined, is: MountedStore | undefined): PlannedStep[] {
  if (is === undefined) return [step(`unmount ${was?.name ?? ''}`, 'this node no longer uses the store')];
  const reason = was === undefined ? 'the store holds site files' : 'its mount settings have changed';
  return [step(`mount ${is.name} ${sourceOf(is)}`, reason)];
}

function replicaSteps(was: DocumentSections['storeReplica'], is: DocumentSections['storeReplica']): PlannedStep[] {
  if (is === undefined) return was === undefined ? [] : [step('stop DRBD', 'the store is no longer replicated')];
  const { name, address } = is.partner;
  if (is.isEnding)
    return was?.isEnding === true
      ? []
      : [step(`stop replicating with ${name}`, 'the store stays on the node that serves it')];
  if (was?.id === is.id) return [];
  return is.isFounder
    ? [step(`replicate the store to ${name} at ${address}`, 'sites pause while the store is moved onto DRBD')]
    : [step(`copy the store from ${name} at ${address}`, 'any earlier copy on this node is overwritten')];
}

function directoryStep(store: string, was: StoreDirectory | undefined, is: StoreDirectory): PlannedStep {
  const folder = `${store}/${is.name}`;
  if (is.state === 'archived') return step(`archive ${folder}`, 'the site was deleted');
  if (was === undefined) return step(`create the directory ${folder}`, 'it holds the files of a site');
  if (was.state === 'archived') return step(`restore ${folder}`, 'the site was restored');
  return step(
    is.quotaBytes === 0 ? `remove the quota of ${folder}` : `limit ${folder} to ${sizeOf(is.quotaBytes)}`,
    'its quota has changed',
  );
}

const NO_TIMES = { pagesPurgedAt: null, phpRestartedAt: null, processesEndedAt: null };

function siteSteps(was: ServedSite | undefined, is: ServedSite | undefined): PlannedStep[] {
  if (is === undefined) return [step(`stop serving ${was?.domains[0] ?? ''}`, 'the site was deleted')];
  const [domain = ''] = is.domains;
  if (is.state === 'suspended' && was?.state !== 'suspended')
    return [step(`suspend ${domain}`, 'visitors see a suspension page')];
  if (was !== undefined && isDeepStrictEqual({ ...was, ...NO_TIMES }, { ...is, ...NO_TIMES })) {
    const restart =
      was.phpRestartedAt === is.phpRestartedAt ? [] : [step(`restart PHP of ${domain}`, 'it was requested')];
    const end =
      was.processesEndedAt === is.processesEndedAt ? [] : [step(`end all processes of ${domain}`, 'it was requested')];
    return [...end, ...restart, step(`purge the page cache of ${domain}`, 'it was requested')];
  }
  if (was !== undefined && isDeepStrictEqual({ ...was, cronJobs: [] }, { ...is, cronJobs: [] }))
    return [step(`update the cron jobs of ${domain}`, 'they have changed, or a run was requested or stopped')];
  if (was !== undefined && isDeepStrictEqual({ ...was, uploadAccounts: [] }, { ...is, uploadAccounts: [] }))
    return [step(`update the upload accounts of ${domain}`, 'they have changed')];
  return [step(`serve ${domain}`, was === undefined ? 'the site is new' : 'its settings have changed')];
}

const backingOf = (backing: StoreBacking): string =>
  backing.kind === 'device' ? `on ${backing.path}` : `in an image of ${sizeOf(backing.sizeBytes)}`;
const sourceOf = ({ source }: MountedStore): string =>
  source.kind === 'own' ? 'from this node' : `from ${source.servers[0] ?? ''}:${source.path}`;

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

function sizeOf(bytes: number): string {
  const power = Math.min(UNITS.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${Number((bytes / 1024 ** power).toFixed(1))} ${UNITS[power] ?? ''}`;
}
