import {
  directorSettings,
  type ConnectionTimeouts,
  type DirectorSettings,
  type FailoverSection,
  type SyncDaemon,
} from '#libs/contracts';

/** Settings for the automatic failover of virtual IPs between directors. */
export interface FailoverSettings extends Pick<FailoverSection, 'advertMilliseconds' | 'transport'> {
  readonly isEnabled: boolean;
  /** The VRRP router id of the first group of virtual IPs. Further groups use the following ids. */
  readonly routerId: number;
  readonly usesVirtualMac: boolean;
  readonly checksRouter: boolean;
}

/** Director settings at one level, cluster or node. Absent fields are inherited. */
export interface DirectorSettingsLayer {
  readonly timeouts?: Partial<ConnectionTimeouts> | undefined;
  /** The complete list of connection sync daemons. An empty list means none. */
  readonly sync?: readonly SyncDaemon[] | undefined;
  /** Kernel settings by name. Settings that are not listed are inherited. */
  readonly kernel?: Readonly<Record<string, string>> | undefined;
  /** Only set at cluster level, because all directors must agree. */
  readonly failover?: Partial<FailoverSettings> | undefined;
  /** Only set at cluster level. While it is true, every service is treated as disabled. */
  readonly isBalancingStopped?: boolean | undefined;
}

/** `isBalancingStopped` as an SQL condition. A rehearsal never balances. */
export const IS_BALANCING_STOPPED = `EXISTS (SELECT FROM director_settings
  WHERE machine_id IS NULL AND settings @> '{"isBalancingStopped": true}'
  UNION ALL SELECT FROM cluster WHERE is_rehearsal)`;

export interface SettingsLayers {
  readonly cluster: DirectorSettingsLayer;
  readonly machines: ReadonlyMap<string, DirectorSettingsLayer>;
}

/**
 * Computes a director's effective settings. The director's own settings override the cluster's settings, and the
 * cluster's settings override the agent's defaults for hosting.
 */
export function settingsOf(machineId: string, { cluster, machines }: SettingsLayers): DirectorSettings {
  const own = machines.get(machineId) ?? {};
  return directorSettings.parse({
    timeouts: { ...cluster.timeouts, ...withoutUnset(own.timeouts) },
    sync: own.sync ?? cluster.sync ?? [],
    kernel: { ...cluster.kernel, ...own.kernel },
  });
}

/** Drops the entries that are null or undefined. */
export function withoutUnset<T extends object>(layer: T | undefined): Partial<T> {
  return Object.fromEntries(
    Object.entries(layer ?? {}).filter(([, value]) => value !== null && value !== undefined),
  ) as Partial<T>;
}
