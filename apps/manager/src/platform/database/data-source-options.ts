import type { DatabaseEndpoint } from '#libs/config';
import pg from 'pg';
import type { DataSourceOptions } from 'typeorm';
import { MIGRATIONS } from '../../../../../migrations/index.js';
import { databaseClient, IDLE_CONNECTION_MS } from './database-client.js';
import { RetryingPool } from './slow-start.js';
import { SnakeCaseNaming } from './snake-case-naming.js';

/** The size of each of the two pools. */
const CONNECTIONS = 10;
/** How long work may wait for a free connection. In a large cluster, changes queue behind each other. */
const QUEUE_MS = 30_000;

/**
 * The connection options for all parts of the manager. Entities are registered by the modules that own them. There are
 * two pools, which TypeORM calls `master` and `slave`: one for single statements and one for transactions (see
 * Transactor). A single pool would deadlock when transactions hold all its connections and each runs a query outside
 * its transaction.
 */
export function dataSourceOptions(endpoint: DatabaseEndpoint): DataSourceOptions & { type: 'postgres' } {
  const { database } = endpoint;
  return {
    type: 'postgres',
    // The driver is passed explicitly, because TypeORM would look for it in node_modules, which the bundled manager
    // does not have.
    driver: { ...pg, Pool: RetryingPool },
    replication: { defaultMode: 'master', master: { database }, slaves: [{ database }] },
    applicationName: 'directorate-manager',
    namingStrategy: new SnakeCaseNaming(),
    migrations: MIGRATIONS,
    migrationsTableName: 'schema_migration',
    migrationsTransactionMode: 'each',
    synchronize: false,
    poolSize: CONNECTIONS,
    connectTimeoutMS: Math.max(QUEUE_MS, endpoint.connectTimeoutSeconds * endpoint.hosts.length * 2000),
    extra: {
      Client: databaseClient(endpoint),
      idleTimeoutMillis: IDLE_CONNECTION_MS,
      statement_timeout: 30_000,
      idle_in_transaction_session_timeout: 60_000,
    },
  };
}
