import type { ConnectionTimeouts, DirectorSettings, SyncDaemon } from '#libs/contracts';
import {
  type DirectorSettingsLayer,
  type FailoverSettings,
  withoutUnset,
} from '../../fleet/machine-documents/settings-layers.js';

/** Fills in the kernel's values for the timeouts that are not configured. */
export const withKernelTimeouts = (settings: DirectorSettings, kernel: ConnectionTimeouts): DirectorSettings => ({
  ...settings,
  timeouts: { ...kernel, ...withoutUnset(settings.timeouts) },
});

/** Applies a change to one layer of settings. Given values replace the stored values, and null removes them. */
export function changedLayer(present: DirectorSettingsLayer, change: SettingsChange): DirectorSettingsLayer {
  const { isBalancingStopped = present.isBalancingStopped } = change;
  return {
    ...optional('timeouts', merged(present.timeouts, change.timeouts)),
    ...(change.sync === null ? {} : optional('sync', change.sync ?? present.sync)),
    ...optional('kernel', merged(present.kernel, change.kernel)),
    ...optional('failover', merged(present.failover, change.failover)),
    ...optional('isBalancingStopped', isBalancingStopped ?? undefined),
  };
}

export interface SettingsChange {
  readonly isBalancingStopped?: boolean | null | undefined;
  readonly timeouts?: { readonly [K in keyof ConnectionTimeouts]?: number | null | undefined } | null | undefined;
  readonly sync?: readonly SyncDaemon[] | null | undefined;
  readonly kernel?: Readonly<Record<string, string | null>> | null | undefined;
  readonly failover?:
    | { readonly [K in keyof FailoverSettings]?: FailoverSettings[K] | null | undefined }
    | null
    | undefined;
}

function merged<T extends object>(present: T | undefined, change: object | null | undefined): T | undefined {
  if (change === null) return undefined;
  const all = withoutUnset({ ...present, ...change });
  return Object.keys(all).length === 0 ? undefined : (all as T);
}

const optional = <K extends string, T>(name: K, value: T | undefined): { [key in K]?: T } =>
  (value === undefined ? {} : { [name]: value }) as { [key in K]?: T };
