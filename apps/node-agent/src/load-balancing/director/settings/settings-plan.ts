import { isDeepStrictEqual } from 'node:util';
import type { ConnectionTimeouts, SyncDaemon } from '#libs/contracts';
import { canonicalAddress, isKernelValue } from '#libs/domain';

/** The kernel's idle timeouts for the connection table, in seconds. */
export interface KernelTimeouts {
  readonly tcpSeconds: number;
  readonly tcpFinSeconds: number;
  readonly udpSeconds: number;
}

/** The desired settings that apply to all services of this director. */
export interface DesiredSettings {
  /** The `net.ipv4.vs.*` values, keyed by name without that prefix. */
  readonly kernel: Readonly<Record<string, string>>;
  readonly timeouts: ConnectionTimeouts;
  readonly sync: readonly SyncDaemon[];
}

export interface SettingsSeen {
  readonly kernel: Readonly<Record<string, string>>;
  readonly timeouts: KernelTimeouts;
  readonly sync: readonly SyncDaemon[];
}

/**
 * The settings that the agent changed, with their original values. They are stored on disk so that they can be
 * restored.
 */
export interface ManagedSettings {
  readonly kernel: Readonly<Record<string, string>>;
  readonly timeouts: KernelTimeouts | null;
  readonly sync: readonly { readonly state: SyncDaemon['state']; readonly former: SyncDaemon | null }[];
}

export type SettingsStep =
  | { readonly kind: 'set'; readonly name: string; readonly value: string }
  | { readonly kind: 'set-timeouts'; readonly timeouts: KernelTimeouts }
  | { readonly kind: 'stop-daemon'; readonly state: SyncDaemon['state'] }
  | { readonly kind: 'start-daemon'; readonly daemon: SyncDaemon };

export interface SettingsPlan {
  readonly steps: readonly SettingsStep[];
  /** The record of changed settings to write to disk before the first step. */
  readonly before: ManagedSettings;
  /** The record of changed settings to write to disk after the last step. */
  readonly after: ManagedSettings;
  /** The desired settings that this kernel does not support. */
  readonly unknown: readonly string[];
}

export const NO_SETTINGS: ManagedSettings = { kernel: {}, timeouts: null, sync: [] };
/** The default multicast group for connection sync (IP_VS_SYNC_GROUP in ip_vs.h). */
const DEFAULT_GROUP = '224.0.0.81';
const STATES = ['master', 'backup'] as const;
const FIELDS = ['tcpSeconds', 'tcpFinSeconds', 'udpSeconds'] as const;

/**
 * Plans the steps to reach the desired settings, and restores those that are no longer desired. There are no steps if
 * nothing differs.
 */
export function planSettings(
  desired: DesiredSettings | null,
  seen: SettingsSeen,
  managed: ManagedSettings,
): SettingsPlan {
  const kernel = planKernel(desired?.kernel ?? {}, seen.kernel, managed.kernel);
  const timeouts = planTimeouts(desired?.timeouts ?? null, seen.timeouts, managed.timeouts);
  const sync = planSync(desired?.sync ?? [], seen.sync, managed.sync);
  return {
    steps: [...kernel.steps, ...timeouts.steps, ...sync.steps],
    before: { kernel: kernel.before, timeouts: timeouts.before, sync: sync.before },
    after: { kernel: kernel.after, timeouts: timeouts.after, sync: sync.after },
    unknown: Object.keys(desired?.kernel ?? {}).filter((name) => seen.kernel[name] === undefined),
  };
}

interface Part<T> {
  readonly steps: readonly SettingsStep[];
  readonly before: T;
  readonly after: T;
}

type Values = Readonly<Record<string, string>>;

function planKernel(desired: Values, seen: Values, managed: Values): Part<Values> {
  const differs = ([name, value]: readonly [string, string]): boolean =>
    seen[name] !== undefined && !isKernelValue(name, value, seen[name]);
  const changes = Object.entries(desired).filter(differs);
  const former = Object.fromEntries(changes.map(([name]) => [name, managed[name] ?? seen[name] ?? '']));
  const backwards = Object.entries(managed).filter(([name]) => desired[name] === undefined);
  const before = { ...managed, ...former };
  return {
    steps: [
      ...changes.map(([name, value]) => ({ kind: 'set', name, value }) as const),
      ...backwards.filter(differs).map(([name, value]) => ({ kind: 'set', name, value }) as const),
    ],
    before,
    after: Object.fromEntries(Object.entries(before).filter(([name]) => desired[name] !== undefined)),
  };
}

function planTimeouts(
  desired: ConnectionTimeouts | null,
  seen: KernelTimeouts,
  managed: KernelTimeouts | null,
): Part<KernelTimeouts | null> {
  const former = managed ?? seen;
  const isDesired = desired !== null && FIELDS.some((field) => desired[field] !== null);
  if (!isDesired && managed === null) return { steps: [], before: null, after: null };
  const timeouts: KernelTimeouts = {
    tcpSeconds: desired?.tcpSeconds ?? former.tcpSeconds,
    tcpFinSeconds: desired?.tcpFinSeconds ?? former.tcpFinSeconds,
    udpSeconds: desired?.udpSeconds ?? former.udpSeconds,
  };
  const isThere = FIELDS.every((field) => seen[field] === timeouts[field]);
  return {
    steps: isThere ? [] : [{ kind: 'set-timeouts', timeouts }],
    before: isThere && managed === null ? null : former,
    after: isDesired && !(isThere && managed === null) ? former : null,
  };
}

function planSync(
  desired: readonly SyncDaemon[],
  seen: readonly SyncDaemon[],
  managed: ManagedSettings['sync'],
): Part<ManagedSettings['sync']> {
  const steps: SettingsStep[] = [];
  const before = [...managed];
  const after: ManagedSettings['sync'][number][] = [];
  for (const state of STATES) {
    const wanted = desired.find((daemon) => daemon.state === state);
    const present = seen.find((daemon) => daemon.state === state);
    const record = managed.find((one) => one.state === state);
    const target = wanted ?? record?.former ?? null;
    const isOurs = wanted !== undefined || record !== undefined;
    const isThere = target === null ? present === undefined : present !== undefined && isAsWanted(target, present);
    if (isOurs && !isThere) {
      if (present !== undefined) steps.push({ kind: 'stop-daemon', state });
      if (target !== null) steps.push({ kind: 'start-daemon', daemon: target });
      if (record === undefined) before.push({ state, former: present ?? null });
    }
    const kept = before.find((one) => one.state === state);
    if (wanted !== undefined && kept !== undefined) after.push(kept);
  }
  return { steps, before, after };
}

/** Compares a daemon with the desired one, ignoring values that were left to the kernel. */
function isAsWanted(wanted: SyncDaemon, present: SyncDaemon): boolean {
  const maxLength = wanted.maxLength === null ? present.maxLength : keptLength(wanted, wanted.maxLength);
  return isDeepStrictEqual({ ...wanted, maxLength, group: groupOf(wanted) }, { ...present, group: groupOf(present) });
}

const groupOf = ({ group }: SyncDaemon): string => canonicalAddress(group ?? DEFAULT_GROUP);

/**
 * Returns the message length that the kernel stores: at least 1024 bytes for a backup, and at most the payload of one
 * datagram (ip_vs_sync.c start_sync_thread).
 */
function keptLength(daemon: SyncDaemon, desired: number): number {
  const headers = groupOf(daemon).includes(':') ? 48 : 28;
  return Math.min(Math.max(desired, daemon.state === 'backup' ? 1024 : 1), 65_535 - headers);
}

/** Formats a step as the equivalent shell command. */
export function renderSettingsStep(step: SettingsStep): string {
  switch (step.kind) {
    case 'set':
      return `sysctl -w net.ipv4.vs.${step.name}=${step.value}`;
    case 'set-timeouts':
      return `ipvsadm --set ${FIELDS.map((field) => step.timeouts[field]).join(' ')}`;
    case 'stop-daemon':
      return `ipvsadm --stop-daemon ${step.state}`;
    case 'start-daemon': {
      const { state, interface: device, syncId, maxLength, group, port, ttl } = step.daemon;
      const options = [
        `--mcast-interface ${device} --syncid ${syncId}`,
        ...(maxLength === null ? [] : [`--sync-maxlen ${maxLength}`]),
        ...(group === null ? [] : [`--mcast-group ${group}`]),
        `--mcast-port ${port} --mcast-ttl ${ttl}`,
      ];
      return `ipvsadm --start-daemon ${state} ${options.join(' ')}`;
    }
  }
}
