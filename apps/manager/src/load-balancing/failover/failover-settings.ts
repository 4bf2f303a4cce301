import { createHash } from 'node:crypto';
import {
  type FailoverSettings,
  type SettingsLayers,
  withoutUnset,
} from '../../fleet/machine-documents/settings-layers.js';

/**
 * Derives the default VRRP router ID from the cluster ID, so that two clusters on one network segment rarely get the
 * same default.
 */
const routerIdOf = (clusterId: string): number => ((createHash('sha256').update(clusterId).digest()[0] ?? 0) % 255) + 1;

/** Returns the effective settings for failover between directors. */
export const failoverOf = ({ cluster }: SettingsLayers, clusterId: string): FailoverSettings => ({
  isEnabled: false,
  routerId: routerIdOf(clusterId),
  // A failover then ends before TCP repeats a lost SYN, and a stall of half a second causes none.
  advertMilliseconds: 300,
  transport: 'unicast',
  usesVirtualMac: false,
  checksRouter: false,
  ...withoutUnset(cluster.failover),
});
