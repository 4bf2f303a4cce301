import type { MountedStore } from '#libs/contracts';
import { mountAt, type Mount } from './mount-table.js';
import { keptAt, usedAt } from './places.js';

type NfsSource = Extract<MountedStore['source'], { kind: 'nfs' }>;

/** One thing that is done about a mount. */
export type MountStep = { readonly store: string; readonly target: string; readonly reason: string } & (
  | { readonly kind: 'mount-nfs'; readonly source: NfsSource }
  | { readonly kind: 'bind'; readonly from: string }
  /** `isLazy`: at once, whatever still has files open there; otherwise so only when it cannot be had in order. */
  | { readonly kind: 'unmount'; readonly isLazy: boolean }
);

export interface MountsAim {
  readonly desired: readonly MountedStore[];
  /** Names of the stores that were mounted here before. */
  readonly managed: readonly string[];
  /** Stores whose present mount is to be replaced, each with the reason: it hangs, and a server answers. */
  readonly broken: Readonly<Record<string, string>>;
}

export interface MountsPlan {
  readonly steps: readonly MountStep[];
  readonly refusals: readonly MountRefusal[];
}

/** `isPending`: it will be done once something else is. */
export interface MountRefusal {
  readonly store: string;
  readonly message: string;
  readonly isPending: boolean;
}

/** The ordered steps from the present mounts to the stores that the machine shall use. What others have mounted elsewhere is not looked at. */
export function planMounts({ desired, managed, broken }: MountsAim, mounts: readonly Mount[]): MountsPlan {
  const wanted = new Set(desired.map(({ name }) => name));
  const steps: MountStep[] = managed
    .filter((name) => !wanted.has(name) && mountAt(mounts, usedAt(name)) !== undefined)
    .map((name) => {
      const base = { store: name, target: usedAt(name), reason: 'the machine uses it no longer' };
      return { kind: 'unmount', ...base, isLazy: broken[name] !== undefined };
    });
  const refusals: MountRefusal[] = [];
  for (const store of desired) {
    const { name, source } = store;
    const base = { store: name, target: usedAt(name) };
    const present = mountAt(mounts, base.target);
    const kept = mountAt(mounts, keptAt(name));
    if (source.kind === 'own' && kept === undefined) {
      const message = 'This machine keeps the store itself, and it is not ready yet.';
      refusals.push({ store: name, message, isPending: true });
      continue;
    }
    const isRight = present !== undefined && isMountOf(source, present, kept);
    if (isRight && broken[name] === undefined) continue;
    if (present !== undefined) {
      if (!managed.includes(name)) {
        const message = `${present.source} is mounted at ${base.target} by somebody else. Unmount it: umount ${base.target}`;
        refusals.push({ store: name, message, isPending: false });
        continue;
      }
      const reason = broken[name] ?? `${present.source} is mounted there`;
      steps.push({ kind: 'unmount', ...base, reason, isLazy: true });
    }
    steps.push(
      source.kind === 'own'
        ? { kind: 'bind', ...base, from: keptAt(name), reason: 'this machine keeps the store itself' }
        : { kind: 'mount-nfs', ...base, source, reason: 'the machine uses the store' },
    );
  }
  return { steps, refusals };
}

/** An address as mount(8) takes it before a path: IPv6 in brackets. */
export const nfsSource = (server: string, path: string): string =>
  `${server.includes(':') ? `[${server}]` : server}:${path}`;

/** The server's address in the source of an NFS mount. */
export const serverOf = (source: string): string => source.replace(/:\/.*$/, '').replace(/^\[(.*)\]$/, '$1');

function isMountOf(source: MountedStore['source'], mount: Mount, kept: Mount | undefined): boolean {
  if (source.kind === 'own') return mount.device === kept?.device;
  const isVersion = mount.options.some((option) => option === `vers=${source.version}`);
  // While a file of an earlier mount is open, the kernel shows a new one under the former name.
  const servers = [...source.servers, ...(source.formerServers ?? [])];
  return isVersion && servers.some((server) => nfsSource(server, source.path) === mount.source);
}

/**
 * Options of mount.nfs(8). `hard`: a writer waits and loses nothing. `lookupcache=pos`: a new file is seen by all machines at once. `retry=0`:
 * whoever mounts tries again himself.
 */
export const nfsOptions = (version: NfsSource['version']): string =>
  `vers=${version},hard,noatime,nosuid,nodev,lookupcache=pos,retry=0`;

/**
 * Arguments of mount(8) that put a second view of an NFS mount over it: nothing that this machine remembers of its files counts there. Null: it is a
 * disk of this machine, of which everybody sees the same.
 */
export function freshMount({ type, source, target, options }: Mount): string[] | null {
  if (!type.startsWith('nfs')) return null;
  const version = options.find((option) => option.startsWith('vers='))?.slice('vers='.length) ?? '4.2';
  return ['-t', type, '-o', `vers=${version},hard,noatime,nosuid,nodev,nosharecache,retry=0`, source, target];
}

export function describeMountStep(step: MountStep): string {
  switch (step.kind) {
    case 'mount-nfs':
      return `mount ${nfsSource(step.source.servers[0] ?? '', step.source.path)} ${step.target}`;
    case 'bind':
      return `mount --bind ${step.from} ${step.target}`;
    case 'unmount':
      return `umount ${step.isLazy ? '-l ' : ''}${step.target}`;
  }
}
