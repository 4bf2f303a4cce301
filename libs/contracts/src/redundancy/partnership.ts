import { z } from 'zod';
import { ip, line, port } from '../values.js';

export const FENCE_KINDS = ['redfish', 'pve', 'vmware_rest', 'ipmi', 'apc'] as const;

/** A device that can power a node off. */
export const fenceDevice = z.object({
  kind: z.enum(FENCE_KINDS),
  host: line(253),
  /** Null uses the default port of this kind of device. */
  port: port.nullable(),
  userName: line(200),
  password: line(200),
  /** The name by which the fence device knows the node. Null if the device controls only one node. */
  target: line(200).nullable(),
  verifiesCertificate: z.boolean(),
});

const DEFAULT_FENCE_PORTS = { redfish: 443, pve: 8006, vmware_rest: 443, ipmi: 623, apc: 161 };

/** The port at which a fence device is reached. */
export const fencePortOf = (device: Pick<FenceDevice, 'kind' | 'port'>): number =>
  device.port ?? DEFAULT_FENCE_PORTS[device.kind];

/** Sent to voters while there are fewer than three. */
export const partnershipSection = z.object({
  /** The device that powers the other voter off. */
  fence: fenceDevice.nullable(),
  /** Whether the other voter has a fence device for this node. */
  canBeFenced: z.boolean(),
  /** The router that breaks a tie, if the admin has chosen that. */
  routerAddress: ip.optional(),
});

export const observedPartnership = z.object({
  /** Whether this voter would continue alone if the other one were lost. */
  hasCastingVote: z.boolean(),
  /** Why this voter cannot fence the other one. Null if it can. */
  fenceTrouble: line(500).nullable(),
  /** How long the last test of the fence device took. Present only if that was too slow for a reliable fence. */
  slowFenceSeconds: z.number().int().nonnegative().optional(),
  /** Present while a tie-breaker is configured. `trouble` says why this voter would not take over by it. */
  tieBreaker: z.object({ trouble: line(500).nullable(), hasWatchdog: z.boolean() }).optional(),
});

export type FenceDevice = z.infer<typeof fenceDevice>;
export type PartnershipSection = z.infer<typeof partnershipSection>;
