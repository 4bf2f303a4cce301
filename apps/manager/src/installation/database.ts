import type pg from 'pg';
import type { ManagerConfig } from '#libs/config';
import { asOwnerOf, type Owner } from '#libs/installation';
import { withConnection } from '../platform/database/one-connection.js';

/**
 * After a power cut, PostgreSQL refuses connections until it has replayed its log. A command that an admin or a timer
 * runs directly after the boot waits this long for that.
 */
export const WAIT_FOR_START_MS = 60_000;

/**
 * Runs `work` with a connection to the manager's database. It connects as `owner`, because PostgreSQL may use peer
 * authentication.
 */
export function withDatabase<T>(
  config: ManagerConfig,
  owner: Owner,
  work: (client: pg.Client) => Promise<T>,
): Promise<T> {
  return asOwnerOf(owner, () => withConnection(config, 'directorate-installation', work, WAIT_FOR_START_MS));
}
