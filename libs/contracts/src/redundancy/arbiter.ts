import { z } from 'zod';
import { id, instant, ip, line, name } from '../values.js';
import { observedPartnership } from './partnership.js';

export const HEARTBEAT_KINDS = ['icmp', 'http', 'smpp', 'arbiter', 'vrrp'] as const;

/** With three voters, a majority survives the loss of any one. */
export const VOTERS_NEEDED = 3;
/** Larger clusters have five voters, of which any two may fail. */
export const MOST_VOTERS = 5;
/** The reasons for which a voter may continue without the others. */
export const LONE_GROUNDS = ['casting-vote', 'fence', 'confirmation', 'tie-breaker'] as const;
export type LoneGround = (typeof LONE_GROUNDS)[number];
/**
 * The ports of the arbiter. They differ from etcd's default ports, because the distribution's etcd may run on the same
 * node.
 */
export const ARBITER_PORTS = { client: 7482, peer: 7483, aside: 7489 } as const;

/** An etcd version such as `3.4.23`, or a cluster version such as `3.4`. */
export const etcdVersion = z.string().regex(/^\d{1,4}\.\d{1,4}(\.\d{1,4})?$/);

/**
 * Whether an etcd is too old to join a cluster of the other version. Only the first two numbers count, and an unknown
 * version is never older.
 */
export function isOlderEtcd(version: string | undefined, other: string | undefined): boolean {
  if (version === undefined || other === undefined) return false;
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [otherMajor = 0, otherMinor = 0] = other.split('.').map(Number);
  return major === otherMajor ? minor < otherMinor : major < otherMajor;
}

const voter = z.object({ machineId: id, name, addresses: z.array(ip).min(1).max(16) });
const pem = z.string().max(16_384);

/**
 * The etcd cluster that decides who holds a writer role. Voters run it. This section is sent to voters and all
 * candidates.
 */
export const arbiterSection = z.object({
  /** A new id means a new arbiter that shares no state with the previous one. */
  id,
  /** Grows whenever the voters change. */
  generation: z.int().min(1),
  voters: z.array(voter).min(1).max(MOST_VOTERS),
  /** The voters that may bootstrap the arbiter. The list is empty once the arbiter has answered for the first time. */
  founders: z.array(voter).max(MOST_VOTERS),
  /** Set if this arbiter replaces one whose data was lost. Its epochs begin above this number. */
  epochOffset: z.int().min(0).optional(),
  /** etcd's election timeout, if it is longer than etcd's default of one second. */
  electionSeconds: z.int().min(1).max(50).optional(),
  /** The certificates of removed nodes, which a voter must refuse. `count` only grows. Known since 0.5. */
  revocations: z.object({ count: z.int().min(0), listPem: z.string().max(1_000_000) }).optional(),
  /** This node's credentials, issued by a CA that is used only for the arbiter. */
  tls: z.object({ caPem: pem, certificatePem: pem, keyPem: pem }),
});

export const observedArbiter = z.object({
  /** The arbiter that this report is about. */
  id: id.optional(),
  /** Whether this node can reach a majority of the voters. */
  hasQuorum: z.boolean(),
  /** Null if this node is not a voter. */
  voter: z.enum(['starting', 'follower', 'leader', 'failed']).nullable(),
  trouble: line(500).nullable(),
  /** True if this node is a voter that has none of the arbiter's data. */
  isEmpty: z.boolean().optional(),
  /** Set, with the reason, while this node is the only one that votes. */
  aloneBy: z.enum(LONE_GROUNDS).optional(),
  /** The oldest etcd that may join. etcd raises it as soon as all current members are newer, and never lowers it. */
  clusterVersion: etcdVersion.optional(),
  partnership: observedPartnership.optional(),
  /** The heartbeats from the other candidates, per address and kind. */
  heartbeats: z
    .array(
      z.object({ machineId: id, address: ip, kind: z.enum(HEARTBEAT_KINDS), isHeard: z.boolean(), since: instant }),
    )
    .max(1024),
});

export type Voter = z.infer<typeof voter>;
export type ArbiterSection = z.infer<typeof arbiterSection>;
export type ObservedArbiter = z.infer<typeof observedArbiter>;
