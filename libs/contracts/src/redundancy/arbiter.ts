import { z } from 'zod';
import { id, instant, ip, line, name } from '../values.js';
import { observedPartnership } from './partnership.js';

export const HEARTBEAT_KINDS = ['icmp', 'http', 'smpp', 'arbiter', 'vrrp'] as const;

/** For a majority that outlives any one of them. */
export const VOTERS_NEEDED = 3;
/** Why a voter has gone on without the others. */
export const LONE_GROUNDS = ['casting-vote', 'fence', 'confirmation'] as const;
export type LoneGround = (typeof LONE_GROUNDS)[number];
/** Not etcd's usual ones: that of the distribution may run beside ours. */
export const ARBITER_PORTS = { client: 7482, peer: 7483, aside: 7489 } as const;

const voter = z.object({ machineId: id, name, addresses: z.array(ip).min(1).max(16) });
const pem = z.string().max(16_384);

/** The etcd that says who holds a writer role. Voters run it; they and all candidates are told of it. */
export const arbiterSection = z.object({
  /** Another one is another arbiter, which knows nothing of the former. */
  id,
  /** Grows whenever the voters change. */
  generation: z.int().min(1),
  voters: z.array(voter).min(1).max(5),
  /** Those that may start it from nothing; none as soon as it has answered once. */
  founders: z.array(voter).max(5),
  /** This machine's, from an authority that only the arbiter has. */
  tls: z.object({ caPem: pem, certificatePem: pem, keyPem: pem }),
});

export const observedArbiter = z.object({
  /** Of the arbiter that it speaks of. */
  id: id.optional(),
  /** Whether a majority of the voters answers this machine. */
  hasQuorum: z.boolean(),
  /** Null: it is no voter. */
  voter: z.enum(['starting', 'follower', 'leader', 'failed']).nullable(),
  trouble: line(500).nullable(),
  /** It is the only one that votes. */
  aloneBy: z.enum(LONE_GROUNDS).optional(),
  partnership: observedPartnership.optional(),
  /** What it hears of the other candidates, by each path and in each way. */
  heartbeats: z
    .array(
      z.object({ machineId: id, address: ip, kind: z.enum(HEARTBEAT_KINDS), isHeard: z.boolean(), since: instant }),
    )
    .max(1024),
});

export type Voter = z.infer<typeof voter>;
export type ArbiterSection = z.infer<typeof arbiterSection>;
export type ObservedArbiter = z.infer<typeof observedArbiter>;
