import { DataSource, type EntityManager } from 'typeorm';
import type { ManagerConfig } from '#libs/config';
import { asOwnerOf, ownerOf } from '#libs/installation';
import { dataSourceOptions } from '../../platform/database/data-source-options.js';
import { AuditEntity } from '../../records/audit/audit.entity.js';

/** Runs `work` in one transaction on the database of a manager that is not running. */
export async function withTransaction<T>(config: ManagerConfig, work: (tx: EntityManager) => Promise<T>): Promise<T> {
  return asOwnerOf(await ownerOf(config.stateDir), async () => {
    const options = { ...dataSourceOptions(config.database), entities: [AuditEntity] };
    const dataSource = await new DataSource(options).initialize();
    try {
      return await dataSource.transaction(work);
    } finally {
      await dataSource.destroy();
    }
  });
}
