import { z } from 'zod';
import { line, port } from '../values.js';

/** Programs `fence_…` of the package fence-agents that keep the password off all command lines. */
export const FENCE_KINDS = ['redfish', 'pve', 'vmware_rest'] as const;

/** What can switch a machine off. */
export const fenceDevice = z.object({
  kind: z.enum(FENCE_KINDS),
  host: line(253),
  /** Null: the usual one of its kind. */
  port: port.nullable(),
  userName: line(200),
  password: line(200),
  /** Which machine of that device; null: it has only one. */
  target: line(200).nullable(),
  verifiesCertificate: z.boolean(),
});

/** Told to voters while they are fewer than three. */
export const partnershipSection = z.object({
  /** Switches the other one off. */
  fence: fenceDevice.nullable(),
  /** The other one has a device for this machine. */
  canBeFenced: z.boolean(),
});

export const observedPartnership = z.object({
  /** It would go on by itself if the other one were lost. */
  hasCastingVote: z.boolean(),
  /** Why it could not switch the other one off; null: it could. */
  fenceTrouble: line(500).nullable(),
});

export type FenceDevice = z.infer<typeof fenceDevice>;
export type PartnershipSection = z.infer<typeof partnershipSection>;
