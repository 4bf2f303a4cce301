import type pg from 'pg';
import { DomainError } from '#libs/errors';
import { hasCluster } from '../../platform/database/has-cluster.js';

const HINT = 'Stop every manager of this cluster, including any standby: systemctl stop directorate-manager';

/**
 * Refuses to restore while a manager is running, because that manager would mix its in-memory state with the restored
 * data. The active manager is detected by its lease, and other managers by their open database connections.
 */
export async function refuseRunningManagers(client: pg.Client): Promise<void> {
  const { rows } = await client.query<{ machine: string }>(
    `SELECT DISTINCT coalesce(host(client_addr), 'this machine') AS machine FROM pg_stat_activity
     WHERE datname = current_database() AND pid <> pg_backend_pid()
       AND application_name IN ('directorate-manager', 'directorate-lease')`,
  );
  const inCharge = await holder(client);
  if (inCharge !== null) {
    throw new DomainError('conflict', `The manager on ${inCharge} is still active on this database.`, {
      hint: `${HINT}. A manager that was killed counts as stopped after ten seconds.`,
    });
  }
  if (rows.length === 0) return;
  const where = rows.map(({ machine }) => machine).join(', ');
  throw new DomainError('conflict', `A manager is connected to this database from ${where}.`, { hint: HINT });
}

async function holder(client: pg.Client): Promise<string | null> {
  if (!(await hasCluster(client))) return null;
  const { rows } = await client.query<{ name: string }>(
    `SELECT name FROM manager_lease WHERE holder IS NOT NULL AND renewed_at > clock_timestamp() - interval '10 seconds'`,
  );
  return rows[0]?.name ?? null;
}
