import { z } from 'zod';
import { id, ip, line, name, port } from '../values.js';

/** The TCP port on which the two nodes of a manager pair reach each other's PostgreSQL. */
export const PAIR_DATABASE_PORT = 7432;

export const managerPairSection = z.object({
  /** The id of the pair, which is also the id of its writer role. */
  id,
  /** Null if the pair was removed and this node continues as the manager. */
  partner: z.object({ machineId: id, name, addresses: z.array(ip).max(16) }).nullable(),
  /** True if the pair has not run yet and starts from the data of this node's manager. */
  isFounder: z.boolean(),
  /** True while the pair is being removed. The holder of the role continues alone. */
  isEnding: z.boolean(),
});

export const observedManagerPair = z.object({
  /** Paths of the copies of its data that this node kept when it lost the role, newest first. */
  keptCopies: z.array(line(4096)).max(16),
  /** The release of the manager that runs on this node. Absent if it does not answer. */
  version: line(64).optional(),
  /** A digest of each setting in manager.env that both nodes should share. Absent if the file cannot be read. */
  settings: z
    .array(z.object({ name: line(64), digest: line(64) }))
    .max(64)
    .optional(),
});

/** Result of `manager-pair.examine`. */
export const pairExamination = z.object({
  /** The reasons why this node cannot join a pair, each with its remedy. */
  obstacles: z.array(line(500)).max(16),
  /** Null if no manager responds on this node. */
  manager: z
    .object({ clusterId: line(64), version: line(64), ports: z.array(port).max(8), isStandingBy: z.boolean() })
    .nullable(),
  /** The major version and CPU architecture, which must match for the database files to be usable. */
  postgres: line(64).nullable(),
  freeBytes: z.number().min(0),
});

export type ManagerPairSection = z.infer<typeof managerPairSection>;
export type ObservedManagerPair = z.infer<typeof observedManagerPair>;
export type PairExamination = z.infer<typeof pairExamination>;
