import type { MountedStore } from '#libs/contracts';
import { isNfs, mountAt, type Mount } from './mount-table.js';
import { keptAt, stagedAt, usedAt } from './places.js';

type NfsSource = Extract<MountedStore['source'], { kind: 'nfs' }>;

/** One change to a mount. */
export type MountStep = { readonly store: string; readonly target: string; readonly reason: string } & (
  | { readonly kind: 'mount-nfs'; readonly source: NfsSource }
  | { readonly kind: 'bind'; readonly from: string }
  /** Replaces the mount at `target` with the one at `from`. Files that are open on the old mount stay usable. */
  | { readonly kind: 'swap'; readonly from: string }
  /** `isLazy` unmounts immediately, even with open files. Otherwise a lazy unmount is only the fallback. */
  | { readonly kind: 'unmount'; readonly isLazy: boolean }
);

export interface MountsAim {
  readonly desired: readonly MountedStore[];
  /** Names of the stores that were mounted here before. */
  readonly managed: readonly string[];
  /** Stores whose mount must be replaced, each with the reason, such as that it hangs although a server answers. */
  readonly broken: Readonly<Record<string, string>>;
}

export interface MountsPlan {
  readonly steps: readonly MountStep[];
  readonly refusals: readonly MountRefusal[];
}

/** `isPending` means that the mount only waits for something else, and is retried. */
export interface MountRefusal {
  readonly store: string;
  readonly message: string;
  readonly isPending: boolean;
}

/**
 * Plans the ordered steps from the current mounts to the stores that the node should use. Mounts at other paths are
 * ignored.
 */
export function planMounts({ desired, managed, broken }: MountsAim, mounts: readonly Mount[]): MountsPlan {
  const wanted = new Set(desired.map(({ name }) => name));
  const steps: MountStep[] = managed
    .filter((name) => !wanted.has(name) && mountAt(mounts, usedAt(name)) !== undefined)
    .map((name) => {
      const base = { store: name, target: usedAt(name), reason: 'this node no longer uses the store' };
      return { kind: 'unmount', ...base, isLazy: broken[name] !== undefined };
    });
  for (const name of managed.filter((one) => mountAt(mounts, stagedAt(one)) !== undefined)) {
    const reason = 'a change of the mount was interrupted';
    steps.push({ kind: 'unmount', store: name, target: stagedAt(name), reason, isLazy: true });
  }
  const refusals: MountRefusal[] = [];
  for (const store of desired) {
    const { name, source } = store;
    const base = { store: name, target: usedAt(name) };
    const present = mountAt(mounts, base.target);
    const kept = mountAt(mounts, keptAt(name));
    if (source.kind === 'own' && kept === undefined) {
      const message = 'This node hosts the store itself, and the store is not ready yet.';
      refusals.push({ store: name, message, isPending: true });
      continue;
    }
    const isRight = present !== undefined && isMountOf(source, present, kept);
    if (isRight && broken[name] === undefined) continue;
    if (present !== undefined) {
      if (!managed.includes(name)) {
        const message = `${present.source} was mounted at ${base.target} outside Directorate. Unmount it: umount ${base.target}`;
        refusals.push({ store: name, message, isPending: false });
        continue;
      }
      const reason = broken[name] ?? `${present.source} is mounted there`;
      // Between an unmount and a mount, programs would see an empty directory.
      if (source.kind === 'nfs' && hasChangedReplica(source, present)) {
        const from = stagedAt(name);
        steps.push(
          { kind: 'mount-nfs', ...base, target: from, source, reason },
          { kind: 'swap', ...base, from, reason },
        );
        continue;
      }
      steps.push({ kind: 'unmount', ...base, reason, isLazy: true });
    }
    steps.push(
      source.kind === 'own'
        ? { kind: 'bind', ...base, from: keptAt(name), reason: 'this node hosts the store itself' }
        : { kind: 'mount-nfs', ...base, source, reason: 'this node uses the store' },
    );
  }
  return { steps, refusals };
}

/** Formats a server and path for mount(8), with an IPv6 address in brackets. */
export const nfsSource = (server: string, path: string): string =>
  `${server.includes(':') ? `[${server}]` : server}:${path}`;

/** The server's address in the source of an NFS mount. */
export const serverOf = (source: string): string => source.replace(/:\/.*$/, '').replace(/^\[(.*)\]$/, '$1');

/**
 * Whether the store has gained or lost its replica since it was mounted. Only then can the old and the new mount exist
 * side by side: with the same NFS version, the kernel would give the new mount the old connection.
 */
const hasChangedReplica = (source: NfsSource, mount: Mount): boolean =>
  source.formerServers !== undefined && isNfs(mount) && !hasVersionOf(source, mount);

const hasVersionOf = ({ version }: NfsSource, { options }: Mount): boolean => options.includes(`vers=${version}`);

function isMountOf(source: MountedStore['source'], mount: Mount, kept: Mount | undefined): boolean {
  if (source.kind === 'own') return mount.device === kept?.device;
  // While a file of an earlier mount is open, the kernel lists a new mount under the earlier server's name.
  const servers = [...source.servers, ...(source.formerServers ?? [])];
  return hasVersionOf(source, mount) && servers.some((server) => nfsSource(server, source.path) === mount.source);
}

/**
 * The options for mount.nfs(8). With `hard`, a writer waits and loses nothing. With `actimeo=1`, a node sees the changes
 * of other nodes within a second, also if it only checks a file's modification time, as PHP does. `retry=0` leaves
 * retries to the caller.
 *
 * PHP applications look for many files that do not exist, and `lookupcache=all` remembers those until their directory
 * changes. NFSv3 shows such a change only by the directory's time, which two quick changes can share. A new file could
 * then stay invisible, so that version asks the server each time.
 */
export function nfsOptions(version: NfsSource['version']): string {
  const lookupCache = version === '3' ? 'pos' : 'all';
  return `vers=${version},hard,noatime,nosuid,nodev,lookupcache=${lookupCache},actimeo=1,retry=0`;
}

/** Whether this is an NFS mount without `actimeo=1`, as release 0.3 made them. The option cannot be changed in place. */
export const cachesAttributesLong = (mount: Mount): boolean =>
  isNfs(mount) && !['acregmax=1', 'acdirmax=1'].every((option) => mount.options.includes(option));

/**
 * Returns the mount(8) arguments for a second mount on top of an NFS mount, which bypasses this node's cache of it.
 * Returns null for a local disk, which needs none.
 */
export function freshMount(mount: Mount): string[] | null {
  if (!isNfs(mount)) return null;
  const { type, source, target, options } = mount;
  const version = options.find((option) => option.startsWith('vers='))?.slice('vers='.length) ?? '4.2';
  return ['-t', type, '-o', `vers=${version},hard,noatime,nosuid,nodev,nosharecache,retry=0`, source, target];
}

export function describeMountStep(step: MountStep): string {
  switch (step.kind) {
    case 'mount-nfs':
      return `mount ${nfsSource(step.source.servers[0] ?? '', step.source.path)} ${step.target}`;
    case 'bind':
      return `mount --bind ${step.from} ${step.target}`;
    case 'swap':
      return `replace the mount at ${step.target} with ${step.from}`;
    case 'unmount':
      return `umount ${step.isLazy ? '-l ' : ''}${step.target}`;
  }
}
