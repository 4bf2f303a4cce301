import { z } from 'zod';
import { identityHealth } from '../health-check.js';
import { id, instant, ip, line, name, port } from '../values.js';
import { LONE_GROUNDS } from './arbiter.js';
import { uplinkIp } from '../address-providers.js';
import { doubtfulAddresses } from '../router-check.js';

/**
 * The roles that only one node may hold at a time: the manager with its database, the identity of a protected server,
 * the server of a replicated store, the writer of a database service, and the mail service.
 */
export const WRITER_ROLE_KINDS = ['manager', 'identity', 'store', 'database', 'mail'] as const;
export const FALLBACKS = ['manual', 'automatic'] as const;
export const SWITCH_CAUSES = ['start', 'failure', 'handover', 'fallback', 'preemption', 'lock'] as const;

/** A node that may hold a role. */
export const roleCandidate = z.object({
  machineId: id,
  name,
  /** The node's own addresses, which never move. There is one for each network path to it. */
  addresses: z.array(ip).min(1).max(16),
  /** The port on which its agent answers HTTPS heartbeats. If absent, none are sent. */
  agentPort: port.optional(),
  /** Whether the node runs an SMS gateway, which answers SMPP keepalives. */
  isGateway: z.boolean().optional(),
  /**
   * A `standby` holds one role of a group at a time. A `survivor` takes a role in addition to its own when no standby
   * can.
   */
  rank: z.enum(['regular', 'standby', 'survivor']),
  /** A node in maintenance hands its roles over, and accepts one only when no other node can. */
  isInMaintenance: z.boolean().optional(),
});

/** The MAC with which an IPv4 address answers on every holder. */
const virtualMac = z
  .string()
  .regex(/^[\da-f]{2}(:[\da-f]{2}){5}$/)
  .optional();

export const writerRole = z.object({
  id,
  name,
  kind: z.enum(WRITER_ROLE_KINDS),
  /** In order of preference. The first candidate is the only `regular`. */
  candidates: z.array(roleCandidate).min(1).max(64),
  /** These addresses answer only on the holder, where the gate is open. */
  addresses: z.array(z.object({ address: ip, prefixLength: z.int().min(1).max(128), uplinkIp, virtualMac })).max(64),
  /** Services from the node's own catalogue that run on the holder. */
  services: z.array(name).max(64),
  /** Sent only to the role's candidates. */
  health: identityHealth.optional(),
  /** If true, standbys keep the addresses and services up all the time, behind their closed gate. */
  isPreloaded: z.boolean(),
  /**
   * The roles of a group share their standbys. If two roles need the same standby, the role with the lower `priority`
   * value gets it, but only after the other role's minimum hold time has passed.
   */
  groupId: id,
  priority: z.int().min(0).max(1000),
  minimumHoldSeconds: z.int().min(0).max(86_400),
  /** A holder that is silent for this long loses the role. */
  leaseSeconds: z.int().min(3).max(300),
  fallback: z.enum(FALLBACKS),
  /** How long the regular must be ready before an automatic failback. */
  stableSeconds: z.int().min(0).max(86_400),
  /** The role whose holder should also hold this one. It replaces the fallback. */
  staysWith: z.object({ roleId: id, name }).optional(),
  /** Until the lock expires, no other node may hold the role. */
  lock: z.object({ machineId: id, until: instant }).nullable(),
  /** A switchover that an admin requested. It applies only while the role is at `fromEpoch`, so it happens once. */
  handover: z.object({ toMachineId: id, fromEpoch: z.int().min(0) }).nullable(),
});

/** Every candidate of a group receives all roles of that group. */
export const writerRolesSection = z.object({
  roles: z.array(writerRole).max(256),
  /** Until this time, no role moves automatically. */
  disabledUntil: instant.nullable(),
  /** Whether holders may keep their roles without the arbiter. A document that release 0.2 stored lacks it. */
  hasFailsafe: z.boolean().optional(),
  /** The holder checks that its router delivers packets for a role's addresses. */
  checksRouter: z.boolean().optional(),
  doubtfulAddresses,
});

/** Where a holder that cannot reach the arbiter asks another candidate's agent to confirm its terms. */
export const CONFIRM_TERMS_PATH = '/v1/confirm-terms';
const termToConfirm = z.object({
  roleId: id,
  claimId: z.string().max(64),
  epoch: z.int().min(1),
  /** For how long the candidate is to leave the role to the holder. */
  seconds: writerRole.shape.leaseSeconds,
});
export const confirmTermsRequest = z.object({ holderId: id, terms: z.array(termToConfirm).max(256) });
/** Has one value for each term of the request. */
export const confirmTermsAnswer = z.object({ confirmed: z.array(z.boolean()) });

/** One part of the pause during a move. The title is for people. */
const switchStep = z.object({ title: line(100), ms: z.int().min(0) });

/** A move of a role to the reporting node. */
export const roleSwitch = z.object({
  epoch: z.int().min(1),
  fromMachineId: id.nullable(),
  cause: z.enum(SWITCH_CAUSES),
  /** Set, with the cause `failure`, if the previous holder's agent was stopped, for example by a reboot. */
  isAfterStop: z.boolean().optional(),
  at: instant,
  /** For how long clients were not served. Null if not measured. */
  gapMs: z.int().min(0).nullable(),
  /** What took that time, in order. */
  steps: z.array(switchStep).max(16).optional(),
  /** Set while the addresses answer, but clients still wait for the services. `gapMs` and `steps` grow afterwards. */
  isMeasuring: z.boolean().optional(),
  /** Set if this node was the only voter at the time. */
  aloneBy: z.enum(LONE_GROUNDS).optional(),
});

/** A candidate's report on a role. */
export const observedWriterRole = z.object({
  id,
  state: z.enum(['standby', 'starting', 'active', 'stopping']),
  since: instant,
  /** The holder according to the arbiter or, without the arbiter, the holder that this node confirms. Otherwise null. */
  holderId: id.nullable(),
  /** The epoch of the current or last holder. 0 if the role has never been held. */
  epoch: z.int().min(0),
  /** Why this node cannot take or serve the role now. Null if it is ready. */
  trouble: line(500).nullable(),
  /** Set if the holder's trouble is that of the role's service, and not of its addresses or its term. */
  isServiceTrouble: z.boolean().optional(),
  /** On the holder: why a planned move waits. On another node: what it must finish before it can serve. */
  delay: line(500).optional(),
  /** Why the role is on its current holder. */
  reason: line(500),
  /** Set when the role has moved too often. There is no automatic failback until this time. */
  dampedUntil: instant.nullable(),
  /** The most recent moves to this node, newest first. */
  switches: z.array(roleSwitch).max(8),
});

export type WriterRoleKind = (typeof WRITER_ROLE_KINDS)[number];
export type RoleCandidate = z.infer<typeof roleCandidate>;
export type WriterRole = z.infer<typeof writerRole>;
export type WriterRolesSection = z.infer<typeof writerRolesSection>;
export type TermToConfirm = z.infer<typeof termToConfirm>;
export type SwitchStep = z.infer<typeof switchStep>;
export type RoleSwitch = z.infer<typeof roleSwitch>;
export type ObservedWriterRole = z.infer<typeof observedWriterRole>;
