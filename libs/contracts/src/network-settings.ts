import { z } from 'zod';
import { device, instant, ip, line } from './values.js';

const portAddress = z.object({ device, address: ip, prefixLength: z.int().min(1).max(128) });
/** An active-backup bond. It takes over the MAC, the addresses and the routes of its first member. */
const bond = z.object({ name: device, members: z.array(device).min(2).max(8) });

/** What an agent changes on top of the operating system's network configuration. */
export const networkSettings = z.object({
  bonds: z.array(bond).max(8),
  addresses: z.array(portAddress).max(64),
  /** Addresses that the operating system configures, and that the agent takes away. */
  removedAddresses: z.array(portAddress).max(64),
});

export const networkChange = z.strictObject({
  addAddresses: z.array(portAddress.strict()).max(16).optional(),
  removeAddresses: z.array(ip).max(16).optional(),
  /** Creates a bond, or replaces its members. */
  setBond: bond.strict().optional(),
  removeBond: device.optional(),
});

export const NETWORK_CONFIRM_SECONDS = { min: 10, default: 120, max: 3600 } as const;

export const networkOrder = z.strictObject({
  change: networkChange,
  confirmWithinSeconds: z.int().min(NETWORK_CONFIRM_SECONDS.min).max(NETWORK_CONFIRM_SECONDS.max),
  dryRun: z.boolean(),
  /** The agent refuses the order after this time, because nobody is waiting for it any more. */
  until: instant,
});

export const observedNetworkSettings = z.object({
  confirmed: networkSettings,
  /** The settings that are in effect until they are confirmed or rolled back. */
  pending: z.object({ settings: networkSettings, rollbackAt: instant }).nullable(),
});

export const NETWORK_STEPS_MAX = 200;
/** The result of the commands `network.*`. */
export const networkResult = observedNetworkSettings.extend({ steps: z.array(line(500)).max(NETWORK_STEPS_MAX) });

export type NetworkSettings = z.infer<typeof networkSettings>;
export type NetworkChange = z.infer<typeof networkChange>;
export type ObservedNetworkSettings = z.infer<typeof observedNetworkSettings>;
export type NetworkResult = z.infer<typeof networkResult>;
