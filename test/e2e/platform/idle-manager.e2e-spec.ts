import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { WATCHED_TABLES } from '../../../apps/manager/src/platform/common/table-changes.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { findTablesCalling } from '../../../apps/manager/src/platform/database/triggers.js';
import { TestDatabase } from '../harness/database.js';
import { eventually } from '../harness/eventually.js';
import { TestManager } from '../harness/manager.js';
import { Stores } from '../harness/stores.js';

/** Well below the time after which a sleeping loop runs anyway. */
const LIMIT_MS = 100_000;
/** Five queries a second. Heartbeats measure the time, because a slow host delays them together with the loops. */
const QUERIES_PER_HEARTBEAT = 10;

let stores: Stores;
let manager: TestManager;
let database: TestDatabase;

beforeAll(async () => {
  stores = await Stores.start();
  manager = await TestManager.start(stores);
  database = await TestDatabase.connect(stores.postgres.url);
});

afterAll(async () => {
  await database.close();
  await manager.stop();
  await stores.stop();
});

/** Returns the manager's statements, with their parameters, until it has sent this many heartbeats. */
async function recordStatements(heartbeats: number): Promise<string[]> {
  const query = vi.spyOn(pg.Client.prototype, 'query');
  const read = (): string[] => query.mock.calls.map((call) => JSON.stringify(call));
  try {
    await eventually('the heartbeats', LIMIT_MS, () =>
      Promise.resolve(read().filter((text) => text.includes('directorate_table')).length >= heartbeats),
    );
    return read();
  } finally {
    query.mockRestore();
  }
}

const waitUntilAsleep = (): Promise<number> =>
  eventually('the loop sleeps', LIMIT_MS, async () =>
    (await recordStatements(2)).every((text) => !text.includes('configuration_change')),
  );

/** Writes through another connection, as another program would, and waits until a loop has made an event of it. */
async function expectWriteIsNoticed(name: string): Promise<void> {
  await database.rows(
    `INSERT INTO configuration_change (at, change, subject_type, subject_id, subject_name, cause)
     VALUES (now(), 'created', 'policy', '01JXYZ00000000000000000000', $1, 'A test.')`,
    [name],
  );
  const sql = 'SELECT FROM event WHERE subject_name = $1';
  await eventually('the event', LIMIT_MS, async () => (await database.rows(sql, [name])).length === 1);
}

async function findListenerPids(): Promise<number[]> {
  const sql = `SELECT pid FROM pg_stat_activity WHERE application_name = 'directorate-listener'`;
  return (await database.rows<{ pid: number }>(sql)).map(({ pid }) => pid);
}

describe('an idle manager', { timeout: 3 * LIMIT_MS }, () => {
  it('has a trigger on every table that a loop can wait for', async () => {
    const { reader } = manager.app.get(Transactor, { strict: false });
    expect(await findTablesCalling(reader, 'announce_change')).toEqual(new Set(WATCHED_TABLES));
  });

  it('makes few queries', async () => {
    await expect
      .poll(async () => (await recordStatements(5)).length / 5, { timeout: LIMIT_MS })
      .toBeLessThanOrEqual(QUERIES_PER_HEARTBEAT);
  });

  it('wakes when another connection writes', async () => {
    await waitUntilAsleep();
    await expectWriteIsNoticed('plain');
  });

  it('notices a write that it missed while its listening connection was closed', async () => {
    await waitUntilAsleep();
    await database.rows('SELECT pg_terminate_backend(pid, 10000) FROM unnest($1::int[]) pid', [
      await findListenerPids(),
    ]);
    await expectWriteIsNoticed('closed');
  });

  it('notices a write while its listening connection hangs, and replaces the connection', async () => {
    await waitUntilAsleep();
    const [pid] = await findListenerPids();
    if (pid === undefined) throw new Error('The manager has no listening connection');
    process.kill(pid, 'SIGSTOP');
    onTestFinished(() => void process.kill(pid, 'SIGCONT'));
    await expectWriteIsNoticed('hung');
    await waitUntilAsleep();
    expect((await findListenerPids()).filter((other) => other !== pid)).toHaveLength(1);
  });
});
