import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { DomainError, messageOf } from '#libs/errors';
import { parseDatabaseUrl } from './database-url.js';
import type { ManagerConfig } from './manager.js';

const pairOrder = z.object({
  pairId: z.string(),
  machineId: z.string(),
  /** `alone`: the pair was dissolved, and this manager continues with the pair's database. */
  mode: z.enum(['active', 'standby', 'alone']),
  /** The epoch in which this node won the manager role. A manager process serves for one epoch only. */
  epoch: z.int(),
  partnerName: z.string(),
  databaseUrl: z.string(),
});

/** The agent's instructions to the manager on a node of a manager pair. */
export type PairOrder = z.infer<typeof pairOrder>;

export const pairOrderFile = (stateDir: string): string => join(stateDir, 'pair.json');

/** Returns null if this manager is not part of a pair. */
export function readPairOrder(stateDir: string): PairOrder | null {
  const file = pairOrderFile(stateDir);
  try {
    return pairOrder.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch (cause) {
    if (['ENOENT', 'ENOTDIR'].includes((cause as NodeJS.ErrnoException).code ?? '')) return null;
    throw new DomainError('unavailable', `${file} cannot be read: ${messageOf(cause)}`, {
      hint: 'Only root and the manager may read this file. In a manager pair the agent writes it, so check that the agent is running.',
      cause,
    });
  }
}

/** In a pair the data is in the pair's PostgreSQL, whatever DATABASE_URL says. */
export function withPairDatabase(config: ManagerConfig, order = readPairOrder(config.stateDir)): ManagerConfig {
  return order === null ? config : { ...config, database: parseDatabaseUrl(order.databaseUrl) };
}

/** While the partner is not known to be active, the agent writes the reason here for the standby manager's page. */
export const pairNoticeFile = (stateDir: string): string => join(stateDir, 'pair.notice');

/** Returns null if the agent has nothing to add. */
export const readPairNotice = (stateDir: string): string | null => readOrNull(pairNoticeFile(stateDir));

/** The agent writes the pair's quorum IP here, so that the standby manager's page can link to the panel. */
export const pairAddressFile = (stateDir: string): string => join(stateDir, 'pair.address');

export const readPairAddress = (stateDir: string): string | null => readOrNull(pairAddressFile(stateDir));

function readOrNull(file: string): string | null {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return null;
  }
}
