import { z } from 'zod';
import { id, instant, ip, line, name, port } from '../values.js';
import { LONE_GROUNDS } from './arbiter.js';

/** What only one machine may do at a time: be the manager with its database, be the identity of a protected server, serve a replicated store. */
export const WRITER_ROLE_KINDS = ['manager', 'identity', 'store'] as const;
export const FALLBACKS = ['manual', 'automatic'] as const;
export const SWITCH_CAUSES = ['start', 'failure', 'handover', 'fallback', 'preemption', 'lock'] as const;

/** A machine that may hold a role. */
export const roleCandidate = z.object({
  machineId: id,
  name,
  /** Its own ones, which never move: one for each path to it. */
  addresses: z.array(ip).min(1).max(16),
  /** Where its agent answers heartbeats by HTTPS; absent: it is not asked. */
  agentPort: port.optional(),
  /** It runs an SMS gateway, which answers keepalives by SMPP. */
  isGateway: z.boolean().optional(),
  /** A `standby` holds one role of a group at a time; a `survivor` takes one beside its own when no standby can. */
  rank: z.enum(['regular', 'standby', 'survivor']),
  /** It hands its roles over, and takes one only when no other machine can. */
  isInMaintenance: z.boolean().optional(),
});

export const writerRole = z.object({
  id,
  name,
  kind: z.enum(WRITER_ROLE_KINDS),
  /** Best first; the first one is the only `regular`. */
  candidates: z.array(roleCandidate).min(1).max(64),
  /** They answer only where the gate is open: on the holder. */
  addresses: z.array(z.object({ address: ip, prefixLength: z.int().min(1).max(128) })).max(64),
  /** Of the machine's own catalogue; they run where the role is. */
  services: z.array(name).max(64),
  /** Standbys have addresses and services all the time, behind their gate. */
  isPreloaded: z.boolean(),
  /** Roles of a group share their standbys; the lower priority wins, but not before the other has had its hold. */
  groupId: id,
  priority: z.int().min(0).max(1000),
  minimumHoldSeconds: z.int().min(0).max(86_400),
  /** A holder that is silent for so long has lost it. */
  leaseSeconds: z.int().min(3).max(300),
  fallback: z.enum(FALLBACKS),
  /** So long the regular has to be ready before the role returns by itself. */
  stableSeconds: z.int().min(0).max(86_400),
  /** Nobody else may hold it until then. */
  lock: z.object({ machineId: id, until: instant }).nullable(),
  /** An admin's wish; it counts while the role is at `fromEpoch`, so it is followed once. */
  handover: z.object({ toMachineId: id, fromEpoch: z.int().min(0) }).nullable(),
});

/** Every candidate of a group is told all roles of that group. */
export const writerRolesSection = z.object({
  roles: z.array(writerRole).max(256),
  /** Until then no role moves by itself. */
  disabledUntil: instant.nullable(),
});

/** How a role came to the machine that tells it. */
export const roleSwitch = z.object({
  epoch: z.int().min(1),
  fromMachineId: id.nullable(),
  cause: z.enum(SWITCH_CAUSES),
  at: instant,
  /** From the last answer of its address on the former holder to the open gate here; null: not measured. */
  gapMs: z.int().min(0).nullable(),
  /** It was the only voter then. */
  aloneBy: z.enum(LONE_GROUNDS).optional(),
});

/** What a candidate says of a role. */
export const observedWriterRole = z.object({
  id,
  state: z.enum(['standby', 'starting', 'active', 'stopping']),
  since: instant,
  /** As the arbiter last said; null: nobody, or it cannot be asked. */
  holderId: id.nullable(),
  /** Of the present holder, or of the last one; 0: it never had any. */
  epoch: z.int().min(0),
  /** Why this machine could not take it now, or does not serve it; null: it is ready. */
  trouble: line(500).nullable(),
  /** Why it is where it is. */
  reason: line(500),
  /** It moved too often: until then it does not return by itself. */
  dampedUntil: instant.nullable(),
  /** The last ones to this machine, the newest first. */
  switches: z.array(roleSwitch).max(8),
});

export type WriterRoleKind = (typeof WRITER_ROLE_KINDS)[number];
export type RoleCandidate = z.infer<typeof roleCandidate>;
export type WriterRole = z.infer<typeof writerRole>;
export type WriterRolesSection = z.infer<typeof writerRolesSection>;
export type RoleSwitch = z.infer<typeof roleSwitch>;
export type ObservedWriterRole = z.infer<typeof observedWriterRole>;
