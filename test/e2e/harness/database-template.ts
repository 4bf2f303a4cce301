import 'reflect-metadata';
import { userInfo } from 'node:os';
import { DataSource } from 'typeorm';
import { readManagerConfig } from '#libs/config';
import { findUser, type ProcessUser } from '#libs/host';
import { EmbeddedPostgres } from '#libs/testing';
import { dataSourceOptions } from '../../../apps/manager/src/platform/database/data-source-options.js';

declare module 'vitest' {
  interface ProvidedContext {
    /** The data directory of a stopped PostgreSQL that has the schema, to be copied. */
    readonly databaseTemplate: string;
  }
}

/**
 * As root, returns Debian's user of this name, because PostgreSQL refuses to run as root. Otherwise no user is needed.
 */
export const userOf = async (name: string): Promise<{ user?: ProcessUser }> =>
  userInfo().uid === 0 ? { user: await findUser(name) } : {};

/** Creates an empty database with the current schema, and stops its server. A copy of this database starts quickly. */
export async function makeDatabaseTemplate(dir: string): Promise<void> {
  const postgres = new EmbeddedPostgres({ dir, isDurable: false, ...(await userOf('postgres')) });
  await postgres.start();
  try {
    const { database } = readManagerConfig({ DATABASE_URL: postgres.url, REDIS_URL: 'redis://127.0.0.1' });
    const dataSource = await new DataSource(dataSourceOptions(database)).initialize();
    await dataSource.runMigrations().finally(() => dataSource.destroy());
  } finally {
    await postgres.stop();
  }
}
