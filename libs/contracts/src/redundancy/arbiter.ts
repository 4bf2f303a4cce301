import { z } from 'zod';
import { id, instant, ip, line, name } from '../values.js';

export const HEARTBEAT_KINDS = ['icmp', 'http', 'smpp', 'arbiter'] as const;

/** The etcd that says who holds a writer role. Voters run it; they and all candidates are told of it. */
export const arbiterSection = z.object({
  voters: z
    .array(z.object({ machineId: id, name, addresses: z.array(ip).min(1).max(16) }))
    .min(1)
    .max(5),
});

export const observedArbiter = z.object({
  /** Whether a majority of the voters answers this machine. */
  hasQuorum: z.boolean(),
  /** Null: it is no voter. */
  voter: z.enum(['starting', 'follower', 'leader', 'failed']).nullable(),
  trouble: line(500).nullable(),
  /** What it hears of the other candidates, by each path and in each way. */
  heartbeats: z
    .array(
      z.object({ machineId: id, address: ip, kind: z.enum(HEARTBEAT_KINDS), isHeard: z.boolean(), since: instant }),
    )
    .max(1024),
});

export type ArbiterSection = z.infer<typeof arbiterSection>;
export type ObservedArbiter = z.infer<typeof observedArbiter>;
