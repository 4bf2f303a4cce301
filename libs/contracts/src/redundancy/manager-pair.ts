import { z } from 'zod';
import { id, ip, line, name, port } from '../values.js';

/** TCP; where the two machines of a manager pair reach each other's PostgreSQL. */
export const PAIR_DATABASE_PORT = 7432;

export const managerPairSection = z.object({
  /** Also that of its writer role. */
  id,
  /** Null: the pair was removed, and this machine goes on as the manager. */
  partner: z.object({ machineId: id, name, addresses: z.array(ip).max(16) }).nullable(),
  /** The pair has not run yet, and begins with the data of this machine's manager. */
  isFounder: z.boolean(),
  /** Whoever holds the role goes on alone. */
  isEnding: z.boolean(),
});

export const observedManagerPair = z.object({
  /** Paths of what this machine had when it lost the role, the newest first. */
  keptCopies: z.array(line(4096)).max(16),
});

/** Result of `manager-pair.examine`. */
export const pairExamination = z.object({
  /** Why this machine cannot be in a pair, each with its remedy. */
  obstacles: z.array(line(500)).max(16),
  /** Null: no manager answers here. */
  manager: z
    .object({ clusterId: line(64), version: line(64), ports: z.array(port).max(8), isStandingBy: z.boolean() })
    .nullable(),
  /** Major version and processor: the files of a database fit no others. */
  postgres: line(64).nullable(),
  freeBytes: z.number().min(0),
});

export type ManagerPairSection = z.infer<typeof managerPairSection>;
export type PairExamination = z.infer<typeof pairExamination>;
