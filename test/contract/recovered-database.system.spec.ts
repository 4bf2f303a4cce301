import 'reflect-metadata';
import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DataSource } from 'typeorm';
import { ulid } from 'ulid';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readManagerConfig } from '#libs/config';
import { findUser } from '#libs/host';
import { EmbeddedPostgres } from '#libs/testing';
import { endUnfinishedWork } from '../../apps/manager/src/cluster-recovery/database/end-work.js';
import { DatabaseServiceEntity } from '../../apps/manager/src/databases/model/database-service.entity.js';
import { readLeftOutIds } from '../../apps/manager/src/fleet/rehearsal/left-out.js';
import { MailServiceEntity } from '../../apps/manager/src/mail/model/mail-service.entity.js';
import { readHostingConditions } from '../../apps/manager/src/monitoring/health/hosting-conditions.js';
import { dataSourceOptions } from '../../apps/manager/src/platform/database/data-source-options.js';
import { readRecoveries } from '../../apps/manager/src/node-recovery/model/recovery.js';
import { readParts } from '../../apps/manager/src/node-recovery/read-parts.js';
import { StoreEntity } from '../../apps/manager/src/storage/model/store.entity.js';

let directory: string;
let postgres: EmbeddedPostgres;
let source: DataSource;

async function insert(table: string, name: string, column: string, value: unknown): Promise<string> {
  const id = ulid();
  await source.query(
    `INSERT INTO ${table} (id, revision, created_at, name, ${column}) VALUES ($1, 1, '2026-01-01', $2, $3)`,
    [id, name, value],
  );
  return id;
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'dtest-recovered-'));
  await chmod(directory, 0o711);
  postgres = new EmbeddedPostgres({ dir: join(directory, 'pg'), isDurable: false, user: await findUser('postgres') });
  await postgres.start();
  const { database } = readManagerConfig({ DATABASE_URL: postgres.url, REDIS_URL: 'redis://127.0.0.1' });
  const entities = [StoreEntity, DatabaseServiceEntity, MailServiceEntity];
  source = await new DataSource({ ...dataSourceOptions(database), entities }).initialize();
  await source.runMigrations();
  await insert('cluster', 'main', 'is_rehearsal', false);
  await insert('store', 'files', 'kind', 'machine');
  await insert('mail_service', 'mail', 'spec', { store: await insert('store', 'nas', 'kind', 'external') });
  await insert('database_service', 'hosted', 'spec', { external: null });
  await insert('database_service', 'outside', 'spec', { external: { host: 'db.example' } });
});

afterAll(async () => {
  await source.destroy();
  await postgres.stop();
  await rm(directory, { recursive: true });
});

it.each([
  { isRehearsal: false, parts: ['files', 'hosted', 'mail', 'outside'], storeCount: 2 },
  { isRehearsal: true, parts: ['files', 'hosted'], storeCount: 1 },
])('waits for external servers only in a real recovery: %j', async ({ isRehearsal, parts, storeCount }) => {
  const tx = source.manager;
  await tx.query('UPDATE cluster SET is_rehearsal = $1', [isRehearsal]);
  expect((await readParts(tx, [], [])).map(({ name }) => name).sort()).toEqual(parts);
  const { storage } = await readHostingConditions(tx, [], new Date(), await readLeftOutIds(tx), []);
  expect(storage).toHaveLength(storeCount);
});

it('forgets a recovery that was running when the backup was made', async () => {
  await source.query('INSERT INTO recovery VALUES ($1, $2)', [ulid(), { phase: 'running' }]);
  await endUnfinishedWork(source.manager);
  expect(await readRecoveries(source.manager)).toEqual([]);
});
