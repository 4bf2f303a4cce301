import { z } from 'zod';
import { alarmAudience, alarmWays } from './alarm-ways.js';
import { id, instant, ip, port } from './values.js';

/** Where machines of the cluster ask an agent for its `lookoutWord`. */
export const LOOKOUT_PATH = '/member/v1/lookout';

/** Told to the few machines that tell people when no manager serves. */
export const lookoutSection = z.object({
  /** In the order in which they step in. */
  lookouts: z.array(z.object({ machineId: id, addresses: z.array(ip), agentPort: port })).max(8),
  patienceSeconds: z.int().min(1),
  cluster: z.string(),
  audience: alarmAudience,
  ways: alarmWays,
  repeatMinutes: z.int().nullable(),
  mutedUntil: instant.nullable(),
  /** All machines of the manager are. */
  isInMaintenance: z.boolean(),
});

export const lookoutWord = z.object({
  /** Since a manager last took its reports; null: none has since the agent started. */
  heardAgoMs: z.number().nullable(),
  /** Its alarm has reached everybody. */
  hasTold: z.boolean(),
});

export type LookoutSection = z.infer<typeof lookoutSection>;
export type LookoutWord = z.infer<typeof lookoutWord>;
