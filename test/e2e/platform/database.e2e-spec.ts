import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Clock } from '../../../apps/manager/src/platform/config/clock.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { SECOND } from '../../../apps/manager/src/fleet/statistics/grain.js';
import { StatisticsPartitions } from '../../../apps/manager/src/fleet/statistics/partitions.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestDatabase } from '../harness/database.js';
import { DatabaseProxy } from '../harness/database-proxy.js';
import { insertMachine } from '../harness/machine-rows.js';
import { TestManager } from '../harness/manager.js';
import { Stores } from '../harness/stores.js';

let stores: Stores;
let proxy: DatabaseProxy;
let manager: TestManager;
let admin: ApiClient;
let database: TestDatabase;

beforeAll(async () => {
  stores = await Stores.start();
  proxy = await DatabaseProxy.start(stores.postgres.url, join(stores.dir, 'proxy'));
  manager = await TestManager.start(stores, { DATABASE_URL: proxy.url });
  admin = await manager.logIn();
  database = await TestDatabase.connect(stores.postgres.url);
  const addresses = [{ address: '10.77.0.11', prefixLength: 24 }];
  await insertMachine(database, {
    id: '01J9Z3N8Q4W7Y2T5R6V0X1B3C5',
    name: 'director-1',
    roles: ['director'],
    addresses,
  });
  await admin.put('/cluster', { name: 'main', spec: { topology: 'two-nic', quorumIp: '10.77.0.1' } });
});
afterAll(async () => {
  await database.close();
  await manager.stop();
  await proxy.stop();
  await stores.stop();
});

describe('twice as many changes at once as there are connections', () => {
  it('are all answered, and so are read requests', async () => {
    await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
    const realServers = Array.from({ length: 40 }, (_, n) => ({
      spec: { address: `10.77.1.${n + 1}`, port: 80, forwardingMethod: 'masquerading' },
    }));
    const spec = { protocol: 'tcp', address: '192.0.2.80', port: 80 };
    const made = await admin.post('/virtual-services', { name: 'shop', spec, realServers });
    const { id: virtualServiceId } = (made.body as { object: { id: string } }).object;
    const listed = await admin.get(`/virtual-services/${virtualServiceId}/real-servers?limit=20`);
    const drains = (listed.body as { items: { id: string }[] }).items.map(({ id: realServerId }) =>
      admin.post('/drains?dryRun=true', { subject: { virtualServiceId, realServerId } }),
    );
    const answers = await Promise.all([...drains, admin.get('/virtual-services')]);
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200]));
  });
});

/** A clock that stands still. */
const at = (now: Date): Clock =>
  new (class extends Clock {
    now = (): Date => now;
  })();

describe('a running backup', () => {
  it('does not block samples when one of their partitions has expired', async () => {
    const transactor = manager.app.get(Transactor, { strict: false });
    const past = new Date(Date.now() - (SECOND.keptSeconds + 2 * SECOND.partitionSeconds) * 1000);
    await new StatisticsPartitions(transactor, at(past)).createAndDrop();
    const partitions = new StatisticsPartitions(transactor, at(new Date()));
    // These are the locks that pg_dump holds until it ends.
    await database.rows('BEGIN');
    await database.rows(`LOCK TABLE ${SECOND.table} IN ACCESS SHARE MODE`);
    expect(await partitions.createAndDrop()).toBe(0);
    await transactor.run((tx) =>
      tx.query(`SET LOCAL lock_timeout = '1s'; LOCK TABLE ${SECOND.table} IN ROW EXCLUSIVE MODE`),
    );
    await database.rows('ROLLBACK');
    expect(await partitions.createAndDrop()).toBeGreaterThan(0);
  });
});

describe('a list sorted by time', () => {
  it.each(['createdAt:asc', 'createdAt:desc', 'updatedAt:asc', 'updatedAt:desc'])(
    'shows each node once by %s',
    async (sort) => {
      const names = ['a', 'b', 'c', 'd'].map((letter) => `${sort.replace(':', '-').toLowerCase()}-${letter}`);
      for (const [index, name] of names.entries()) {
        const id = `01J9Z3N8Q4W7Y2T5R6V0${randomUUID().replace(/\D/g, '').padEnd(6, '7').slice(0, 6)}`;
        await insertMachine(database, { id, name, roles: ['app-server'], addresses: [] });
        // Two rows have the same timestamp, and the others differ by less than a millisecond.
        const at = `now() - interval '1 hour' + interval '1.000457 second' * ${Math.max(1, index)}`;
        await database.rows(`UPDATE machine SET created_at = ${at}, updated_at = ${at} WHERE id = $1`, [id]);
      }
      const seen: string[] = [];
      for (let next: string | null = `/nodes?sort=${sort}&limit=1`; next !== null && seen.length < 50;) {
        const { items, page } = (await admin.get(next)).body as {
          items: { name: string }[];
          page: { next: string | null };
        };
        seen.push(...items.map(({ name }) => name));
        next = page.next === null ? null : `/nodes?cursor=${encodeURIComponent(page.next)}&limit=1`;
      }
      expect(seen).toHaveLength(new Set(seen).size);
      expect(seen).toEqual(expect.arrayContaining(names));
    },
  );
});

describe('a connection that breaks during the COMMIT', () => {
  const body = (last: number): object => ({ spec: { address: `192.0.2.${last}` } });
  const isThere = async (last: number): Promise<boolean> => {
    const { items } = (await admin.get('/addresses?limit=100')).body as { items: { spec: { address: string } }[] };
    return items.some(({ spec }) => spec.address === `192.0.2.${last}`);
  };

  it('leaves the outcome unknown, and a retry with the same key reveals it', async () => {
    const key = { 'idempotency-key': randomUUID() };
    proxy.loseCommit('done');
    const lost = problemOf(await admin.post('/addresses', body(91), key));
    expect(lost).toMatchObject({ status: 503, code: 'unavailable' });
    expect(lost.hint).toMatch(/may or may not have been stored/);
    expect(await isThere(91)).toBe(true);
    const again = await admin.post('/addresses', body(91), key);
    expect(again.status).toBe(202);
    expect(again.body).toMatchObject({ operation: { id: expect.any(String) as string } });
  });

  it('lets a retry make the change if it was not committed', async () => {
    const key = { 'idempotency-key': randomUUID() };
    proxy.loseCommit('undone');
    expect((await admin.post('/addresses', body(92), key)).status).toBe(503);
    expect(await isThere(92)).toBe(false);
    expect((await admin.post('/addresses', body(92), key)).status).toBeLessThan(300);
    expect(await isThere(92)).toBe(true);
  });
});
