import { z } from 'zod';
import { id, line, name } from '../values.js';

export const IDENTITY_DIRECTORIES_MAX = 16;
export const CATALOGUE_DIRECTORIES_MAX = 256;
export const SYNC_MINUTES = { min: 1, max: 1440, usual: 15 } as const;
/** A node fetches a directory from `<path><role id>/<directory>/<epoch>` on the agent's port. */
export const STANDBY_DATA_PATH = '/member/v1/standby-data/';

/**
 * `source`: the services last ran on this node. `current`: a complete copy from the source. `outdated`: data from before
 * the source took over. `conflicting`: data from a later epoch than the source's, which the arbiter has forgotten.
 * `missing`: no complete copy of all directories. `unknown`: the node has not heard from the arbiter.
 */
export const COPY_STATES = ['source', 'current', 'outdated', 'conflicting', 'missing', 'unknown'] as const;

const bytes = z.number().min(0);

/** The data of an identity for which this node is a candidate. */
export const identityData = z.object({
  roleId: id,
  /** Names from the node's own catalogue. The manager never sends a path. */
  directories: z.array(name).min(1).max(IDENTITY_DIRECTORIES_MAX),
  syncMinutes: z.int().min(SYNC_MINUTES.min).max(SYNC_MINUTES.max),
});

/** What a node has of one identity's data. */
export const observedIdentityCopy = z.object({
  roleId: id,
  state: z.enum(COPY_STATES),
  /** The time since the last complete copy began, so that the clocks of node and manager need not agree. */
  ageSeconds: z.int().min(0).nullable(),
  isCopying: z.boolean(),
  /** Why the last copy failed. */
  failure: line(500).nullable(),
});

export const observedStandbyData = z.object({
  /** The directories in the node's catalogue. The sizes are null until they have been measured. */
  directories: z
    .array(z.object({ name, bytes: bytes.nullable(), freeBytes: bytes.nullable(), isOnAgentDisk: z.boolean() }))
    .max(CATALOGUE_DIRECTORIES_MAX),
  /** The free space where the copies are kept, plus the space that the copies already take. */
  spaceBytes: bytes.nullable(),
  copies: z.array(observedIdentityCopy).max(256),
});

export type IdentityData = z.infer<typeof identityData>;
export type ObservedIdentityCopy = z.infer<typeof observedIdentityCopy>;
export type ObservedStandbyData = z.infer<typeof observedStandbyData>;
