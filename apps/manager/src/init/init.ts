import type { ManagerConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { rm } from 'node:fs/promises';
import { DataSource } from 'typeorm';
import { bootstrapAdmin } from '../access/authentication/bootstrap-admin.js';
import { UserEntity } from '../access/authentication/user.entity.js';
import { ClusterEntity } from '../fleet/cluster/cluster.entity.js';
import { dataSourceOptions } from '../platform/database/data-source-options.js';
import { refuseInterruptedRestore } from '../platform/database/interrupted-restore.js';
import { ensureSecretsKey } from '../platform/secrets/secret-cipher.js';
import { ensureClusterPki } from '../fleet/certificates/cluster-pki.js';
import { withConnection } from '../platform/database/one-connection.js';
import { oldAgentsPermissionFile, refuseUpgradeWithOldAgents } from './upgrade.js';

export interface InitResult {
  readonly clusterId: string;
  /** The one-time password of the user `admin`; null if an admin already existed. */
  readonly adminPassword: string | null;
}

/**
 * Creates what the manager needs before it can start: certificates, schema, cluster record and first admin. Safe to
 * repeat.
 */
export async function init(config: ManagerConfig, now: Date): Promise<InitResult> {
  const { clusterId } = await ensureClusterPki(config.stateDir, now);
  await ensureSecretsKey(config.stateDir);
  const options = { ...dataSourceOptions(config.database), entities: [ClusterEntity, UserEntity] };
  const dataSource = await new DataSource(options).initialize();
  try {
    await refuseInterruptedRestore((statement) => dataSource.query(statement));
    await withConnection(config, 'directorate-init', (client) => refuseUpgradeWithOldAgents(client, config.stateDir));
    await dataSource.runMigrations();
    await rm(oldAgentsPermissionFile(config.stateDir), { force: true });
    const adminPassword = await dataSource.transaction(async (tx) => {
      const [present] = await tx.find(ClusterEntity, { take: 1 });
      if (present !== undefined && present.id !== clusterId) {
        throw new DomainError(
          'conflict',
          `The database belongs to cluster ${present.id}, but the state directory belongs to ${clusterId}.`,
          {
            hint: 'Use a database and a state directory from the same cluster.',
          },
        );
      }
      if (present === undefined) await tx.insert(ClusterEntity, { id: clusterId, epoch: 0, endpointsSequence: 1 });
      return bootstrapAdmin(tx);
    });
    return { clusterId, adminPassword };
  } finally {
    await dataSource.destroy();
  }
}
