import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type pg from 'pg';
import { OLDEST_PEER_RELEASE, OLD_AGENTS_PERMISSION } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { MIGRATIONS } from '../../../../migrations/index.js';
import { HAS_UNSUPPORTED_AGENT } from '../fleet/machines/unsupported-agents.js';
import { hasCluster } from '../platform/database/has-cluster.js';

/** Whether the database has a cluster whose tables still need migrations. */
export async function isUpgrade(client: pg.Client): Promise<boolean> {
  if (!(await hasCluster(client))) return false;
  const { rows } = await client.query<{ name: string }>('SELECT name FROM schema_migration');
  const made = new Set(rows.map(({ name }) => name));
  return MIGRATIONS.some(({ name }) => !made.has(name));
}

/** An admin or a restore creates this file, and `init` deletes it. */
export const oldAgentsPermissionFile = (stateDir: string): string => join(stateDir, OLD_AGENTS_PERMISSION);

/**
 * Refuses to migrate the database while a node's agent is too old for this release. The previous manager can then still
 * be started, and upgrade that node. The packages make the same check earlier, in packaging/preinst.
 */
export async function refuseUpgradeWithOldAgents(client: pg.Client, stateDir: string): Promise<void> {
  const permission = oldAgentsPermissionFile(stateDir);
  if (existsSync(permission) || !(await isUpgrade(client))) return;
  const { rows } = await client.query<{ name: string; version: string }>(
    `SELECT name, facts ->> 'agentVersion' AS version FROM machine
     WHERE state IN ('member', 'quarantined') AND ${HAS_UNSUPPORTED_AGENT} ORDER BY name`,
  );
  if (rows.length === 0) return;
  const nodes = rows.map(({ name, version }) => `${name} (${version})`).join(', ');
  throw new DomainError(
    'conflict',
    `The database was not upgraded, because the agents on these nodes are older than release ${OLDEST_PEER_RELEASE}: ${nodes}.`,
    {
      hint: `Run the manager of release ${OLDEST_PEER_RELEASE}, and upgrade or remove these nodes first.\nTo upgrade anyway, and leave these nodes without further changes: touch ${permission}`,
    },
  );
}
