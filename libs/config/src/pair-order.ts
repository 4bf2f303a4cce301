import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { DomainError, messageOf } from '#libs/errors';
import { parseDatabaseUrl } from './database-url.js';
import type { ManagerConfig } from './manager.js';

const pairOrder = z.object({
  pairId: z.string(),
  machineId: z.string(),
  /** `alone`: the pair has ended, and this manager goes on with its database. */
  mode: z.enum(['active', 'standby', 'alone']),
  /** Of the role when this machine won it. A manager serves for one epoch only. */
  epoch: z.int(),
  partnerName: z.string(),
  databaseUrl: z.string(),
});

/** What the agent tells the manager on a machine of a manager pair. */
export type PairOrder = z.infer<typeof pairOrder>;

export const pairOrderFile = (stateDir: string): string => join(stateDir, 'pair.json');

/** Null: this manager is in no pair. */
export function readPairOrder(stateDir: string): PairOrder | null {
  const file = pairOrderFile(stateDir);
  try {
    return pairOrder.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch (cause) {
    if (['ENOENT', 'ENOTDIR'].includes((cause as NodeJS.ErrnoException).code ?? '')) return null;
    throw new DomainError('unavailable', `${file} cannot be read: ${messageOf(cause)}`, {
      hint: 'Only root and the manager may read it. In a manager pair the agent writes it: see that the agent runs.',
      cause,
    });
  }
}

/** In a pair the data is in the pair's PostgreSQL, whatever DATABASE_URL says. */
export function withPairDatabase(config: ManagerConfig, order = readPairOrder(config.stateDir)): ManagerConfig {
  return order === null ? config : { ...config, database: parseDatabaseUrl(order.databaseUrl) };
}
