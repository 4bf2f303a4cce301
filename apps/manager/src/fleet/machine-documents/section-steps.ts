import { isDeepStrictEqual } from 'node:util';
import type { DocumentSections, KeptStore, MountedStore, ServedSite, StoreBacking, StoreFolder } from '#libs/contracts';
import { failoverSteps } from './failover-steps.js';
import { pairSteps } from './pair-steps.js';
import { arbiterSteps, roleSteps } from './role-steps.js';
import { smsSteps } from './sms-steps.js';

/** A step in words or as a command, and why it is needed. */
export interface PlannedStep {
  readonly command: string;
  readonly reason: string;
}

/** What a machine will do about stores, sites, SMS, shared virtual IPs and roles to come from one document to the next. */
export function sectionSteps(before: DocumentSections, after: DocumentSections): PlannedStep[] {
  return [
    ...compared<KeptStore>(before.stores, after.stores, storeSteps),
    ...replicaSteps(before.storeReplica, after.storeReplica),
    ...compared<MountedStore>(before.mounts, after.mounts, (was, is) => {
      if (is === undefined) return [step(`unmount ${was?.name ?? ''}`, 'this machine uses the store no longer')];
      return [step(`mount ${is.name} ${sourceOf(is)}`, was === undefined ? 'sites have their files there' : MOVED)];
    }),
    ...compared<ServedSite>(before.sites?.served, after.sites?.served, siteSteps),
    ...pairSteps(before.managerPair, after.managerPair),
    ...smsSteps(before.sms, after.sms),
    ...failoverSteps(before.failover, after.failover),
    ...arbiterSteps(before.arbiter, after.arbiter),
    ...roleSteps(before.writerRoles, after.writerRoles),
    ...lookoutSteps(before.lookout, after.lookout),
  ];
}

const MOVED = 'it is reached in another way';
const step = (command: string, reason: string): PlannedStep => ({ command, reason });

type Identified = { readonly id: string };

/** The steps for each object that differs. */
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
    return [step(`stop exporting the store ${was?.name ?? ''}`, 'it was removed; its files stay where they are')];
  }
  const { name } = is;
  const kept = new Map(was?.folders.map((folder) => [folder.name, folder]));
  const folders = is.folders.filter((folder) => !isDeepStrictEqual(kept.get(folder.name), folder));
  const purged = (is.purged ?? []).filter((folder) => !was?.purged?.some((one) => one.name === folder.name));
  return [
    ...(was === undefined ? [step(`keep the store ${name} ${backingOf(is.backing)}`, 'the cluster has it here')] : []),
    ...(was !== undefined && !isDeepStrictEqual(was.backing, is.backing)
      ? [step(`grow the store ${name}: ${backingOf(is.backing)}`, 'it shall be larger')]
      : []),
    ...(isDeepStrictEqual(was?.clients, is.clients)
      ? []
      : [step(`export ${name} to ${is.clients.length} addresses`, 'members of the cluster use it')]),
    ...folders.map((folder) => folderStep(name, kept.get(folder.name), folder)),
    ...purged.map((folder) => step(`delete ${name}/${folder.name} for good`, 'the site was purged')),
  ];
}

function replicaSteps(was: DocumentSections['storeReplica'], is: DocumentSections['storeReplica']): PlannedStep[] {
  if (is === undefined) return was === undefined ? [] : [step('take DRBD down', 'the store has no replica any more')];
  const { name, address } = is.partner;
  if (is.isEnding)
    return was?.isEnding === true ? [] : [step(`stop replicating with ${name}`, 'the store stays where it is served')];
  if (was?.id === is.id) return [];
  return is.isFounder
    ? [step(`replicate the store to ${name} at ${address}`, 'sites wait while DRBD is put below it')]
    : [step(`copy the store from ${name} at ${address}`, 'an earlier copy on this machine is overwritten')];
}

function lookoutSteps(was: DocumentSections['lookout'], is: DocumentSections['lookout']): PlannedStep[] {
  if (isDeepStrictEqual(was, is)) return [];
  if (is === undefined) return [step('forget who is told of alarms', 'it is a lookout no longer')];
  return [step('note who is told when no manager serves', 'it is a lookout')];
}

function folderStep(store: string, was: StoreFolder | undefined, is: StoreFolder): PlannedStep {
  const folder = `${store}/${is.name}`;
  if (is.state === 'archived') return step(`put ${folder} aside`, 'the site was deleted');
  if (was === undefined) return step(`make the folder ${folder}`, 'a site has its files there');
  if (was.state === 'archived') return step(`put ${folder} back`, 'the site was restored');
  return step(
    `limit ${folder} to ${is.quotaBytes === 0 ? 'nothing' : sizeOf(is.quotaBytes)}`,
    'its quota is another one',
  );
}

function siteSteps(was: ServedSite | undefined, is: ServedSite | undefined): PlannedStep[] {
  if (is === undefined) return [step(`no longer serve ${was?.domains[0] ?? ''}`, 'the site was deleted')];
  const [domain = ''] = is.domains;
  if (is.state === 'suspended' && was?.state !== 'suspended')
    return [step(`suspend ${domain}`, 'visitors get a page that says so')];
  return [step(`serve ${domain}`, was === undefined ? 'a new site' : 'its settings are others')];
}

const backingOf = (backing: StoreBacking): string =>
  backing.kind === 'device' ? `on ${backing.path}` : `in an image of ${sizeOf(backing.sizeBytes)}`;
const sourceOf = ({ source }: MountedStore): string =>
  source.kind === 'own' ? 'from this machine' : `from ${source.servers[0] ?? ''}:${source.path}`;

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

function sizeOf(bytes: number): string {
  const power = Math.min(UNITS.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${Number((bytes / 1024 ** power).toFixed(1))} ${UNITS[power] ?? ''}`;
}
