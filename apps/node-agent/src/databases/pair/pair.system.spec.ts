import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, statfsSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { DatabaseServer, WriterRole } from '#libs/contracts';
import { suspend } from '#libs/testing';
import type { Term } from '#libs/redundancy';
import { withSql } from '../server/sql.js';
import { DatabaseNode, newDatabase, newServer, newUser, PASSWORD } from '../testing/database-node.js';
import { isKilledWhenHung } from '../../testing/hangs.js';
import { parsePairRecord } from './pair-record.js';

const PATIENT = { timeout: 90_000, interval: 100 };
const DISK_BYTES = 2 ** 31;
const shop = newDatabase('shop');
const single = newServer({ databases: [shop], users: [newUser('anna', shop)] });
const role = { id: single.id, addresses: [] } as unknown as WriterRole;

let one: DatabaseNode;
let two: DatabaseNode;
/** The test plays the elector, which has specs of its own. */
const arbiter = { isKnown: true, holderId: null as string | null, epoch: 0, record: null as string | null };
let held: { readonly node: DatabaseNode; readonly term: Term; readonly ending: AbortController };
/** The rows whose commits were confirmed to a client. */
const confirmed: number[] = [];
let lastRow = 0;

const diskOf = ({ directory }: DatabaseNode): string => `${directory}/db`;
const otherThan = (node: DatabaseNode): DatabaseNode => (node === one ? two : one);
const standBy = (node: DatabaseNode) => node.agent.part.driver.standBy(role, { ...arbiter });
const serve = () => held.node.agent.part.driver.serve(role, held.term);
const hasCopied = ({ service }: DatabaseNode): boolean => existsSync(service.server.directory.pathOf('former'));

function pairedOn(node: DatabaseNode): DatabaseServer {
  const { machineId, address } = otherThan(node);
  const partner = { machineId, address, name: 'partner' };
  return { ...single, pair: { isFounder: node === one, acceptsDataLoss: false, partner } };
}

async function activate(node: DatabaseNode, epoch = arbiter.epoch + 1): Promise<void> {
  const ending = new AbortController();
  const writeRecord = (record: string): Promise<void> => {
    ending.signal.throwIfAborted();
    arbiter.record = record;
    return Promise.resolve();
  };
  Object.assign(arbiter, { holderId: node.machineId, epoch });
  held = { node, ending, term: { epoch, record: arbiter.record, writeRecord, signal: ending.signal } };
  await node.agent.part.driver.activate(role, held.term);
}

function endTerm(): void {
  held.ending.abort();
  arbiter.holderId = null;
}

/** Kills the server, and starts a new agent that remembers nothing. */
async function crash(node: DatabaseNode): Promise<void> {
  if (held.node === node) endTerm();
  await node.service.server.kill();
  await node.restartAgent();
  await node.apply(pairedOn(node));
}

async function waitUntilProtected(): Promise<void> {
  const step = async () => ({ writer: await serve(), standby: await standBy(otherThan(held.node)) });
  await expect.poll(step, PATIENT).toEqual({ writer: null, standby: null });
  expect(held.node.report().isProtected).toBe(true);
}

async function insertRow({ address: host }: DatabaseNode): Promise<void> {
  const row = (lastRow += 1);
  const access = { user: 'anna', password: PASSWORD, host, port: single.port };
  await withSql(access, (sql) => sql(`INSERT INTO shop.orders VALUES (${row})`), PATIENT.timeout);
  confirmed.push(row);
}

/** Lets several clients write, and ends the writer in their midst. */
async function writeUntil(end: () => Promise<void>): Promise<void> {
  const { node } = held;
  const wanted = confirmed.length + 40;
  const write = async (): Promise<never> => {
    for (;;) await insertRow(node);
  };
  const clients = Promise.allSettled([write(), write(), write(), write()]);
  await expect.poll(() => confirmed.length, PATIENT).toBeGreaterThan(wanted);
  await end();
  await clients;
}

const readRows = async (node: DatabaseNode): Promise<number[]> =>
  (await node.asRoot('SELECT id FROM shop.orders ORDER BY id')).map(({ id }) => Number(id));

async function expectNothingLost(): Promise<void> {
  const rows = new Set(await readRows(held.node));
  expect(confirmed.filter((row) => !rows.has(row))).toEqual([]);
  await insertRow(held.node);
  await waitUntilProtected();
  await expect.poll(() => readRows(otherThan(held.node)), PATIENT).toEqual(await readRows(held.node));
}

async function withFullDisk(freeBytes: number, during: () => Promise<void>): Promise<void> {
  const resize = (bytes: number) => execFileSync('mount', ['-o', `remount,size=${bytes}`, diskOf(two)]);
  // The kernel refuses a size below what is in use, and MariaDB may write between the two calls.
  await vi.waitFor(() => {
    const { blocks, bfree, bsize } = statfsSync(diskOf(two));
    resize((blocks - bfree) * bsize + freeBytes);
  }, 30_000);
  await during().finally(() => resize(DISK_BYTES));
}

const prepareHandover = () => held.node.agent.part.driver.prepareHandover?.(role, held.term);

/** A lock makes a statement last on the standby until `during` has ended, however fast the machine is. */
async function withStandbyHeldUp(statement: string, during: (standby: DatabaseNode) => Promise<void>): Promise<void> {
  const standby = otherThan(held.node);
  await held.node.asUser('anna', 'CREATE OR REPLACE TABLE shop.hits AS SELECT 1 AS n');
  await expectNothingLost();
  await standby.service.server.query(async (sql) => {
    await sql('LOCK TABLES shop.hits READ');
    await held.node.asUser('anna', ...statement.split('; '));
    await during(standby);
  });
}

function readStallAfter(node: DatabaseNode, skippedMs: number): string {
  node.clock.skip(skippedMs);
  return node.report().standby?.stall ?? '';
}

const pidOf = async ({ service }: DatabaseNode): Promise<number> => (await service.server.findProcess())?.pid ?? NaN;

beforeAll(async () => {
  [one, two] = [await DatabaseNode.create('127.0.0.2'), await DatabaseNode.create('127.0.0.3')];
  mkdirSync(diskOf(two));
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES},mode=755`, 'standby', diskOf(two)]);
  await one.apply(single);
  await one.asUser('anna', 'CREATE TABLE shop.orders (id int PRIMARY KEY)');
  await insertRow(one);
}, 120_000);
afterAll(async () => {
  await two.agent.part.reconcile(null);
  await two.service.refresh();
  execFileSync('umount', ['--lazy', diskOf(two)]);
  await Promise.all([one.remove(), two.remove()]);
}, 120_000);

describe('a database pair', { timeout: 180_000 }, () => {
  it('is formed from a single server, which keeps running', async () => {
    const pid = await pidOf(one);
    for (const node of [one, two]) await node.apply(pairedOn(node));
    expect(await standBy(two)).toMatch(/does not know yet/);
    expect(await standBy(one)).toBeNull();
    await activate(one);
    await expectNothingLost();
    expect(await pidOf(one)).toBe(pid);
    await expect(insertRow(two)).rejects.toThrow(/read.only/);
  });

  it('knows the names of time zones on both nodes', async () => {
    const query = `SELECT hour(convert_tz('2026-07-01', 'UTC', 'Europe/Berlin')) AS hour`;
    for (const node of [one, two])
      await expect.poll(() => node.asRoot(query), { timeout: 90_000, interval: 500 }).toEqual([{ hour: '2' }]);
  });

  it('undoes on the new writer an import that a failover has interrupted', async () => {
    await one.asUser('anna', 'CREATE TRIGGER shop.kept BEFORE INSERT ON shop.orders FOR EACH ROW SET @seen = 1');
    mkdirSync(`${one.directory}/imports`);
    writeFileSync(`${one.directory}/imports/slow.sql`, 'DROP TABLE orders; DO sleep(1000);');
    const importing = one.agent.transfers
      .import({ serviceId: single.id, database: shop.name, file: 'slow.sql' })
      .catch(() => null);
    const findSleeper = () => one.asRoot(`SELECT 1 FROM information_schema.processlist WHERE info LIKE 'DO sleep%'`);
    await expect.poll(findSleeper, PATIENT).toHaveLength(1);
    await crash(one);
    await importing;
    for (const node of [two, one]) {
      await activate(node);
      await expect.poll(() => node.asUser('anna', 'SHOW TRIGGERS FROM shop').catch(() => []), PATIENT).toHaveLength(1);
      await expectNothingLost();
      if (node === two) await crash(two);
    }
    await one.asUser('anna', 'DROP TRIGGER shop.kept');
  });

  it('needs no new copy after a statement has failed on the full disk of the standby', async () => {
    // This is enough space to receive the statement, but not to create the table.
    await withFullDisk(2 ** 15, async () => {
      await one.asRoot('CREATE TABLE shop.small (id int)');
      await expect.poll(() => two.asRoot('SHOW SLAVE STATUS'), PATIENT).toMatchObject([{ Slave_SQL_Running: 'No' }]);
    });
    await expect.poll(() => standBy(two)).toContain('Replication has stopped');
    await waitUntilProtected();
    await expectNothingLost();
    expect(await two.asRoot('SELECT * FROM shop.small')).toEqual([]);
    expect(hasCopied(two)).toBe(false);
  });

  it('continues while the disk of the standby is full, and says so', async () => {
    await withFullDisk(2 ** 19, async () => {
      const create = `CREATE TABLE shop.large AS SELECT repeat('x', 2000000) AS text`;
      const written = withSql(one.service.access(), (sql) => sql(create), PATIENT.timeout);
      await Promise.all([
        written,
        expect.poll(() => serve().then(() => one.report().isProtected), PATIENT).toBe(false),
      ]);
      await insertRow(one);
      await expect.poll(() => standBy(two)).toContain('disk is full');
    });
    await expectNothingLost();
    expect(hasCopied(two)).toBe(false);
  });

  it.each([1, 2])('loses no confirmed row when the writer is killed, and the loser rejoins (round %i)', async () => {
    const loser = held.node;
    await writeUntil(() => crash(loser));
    expect(await standBy(otherThan(loser))).toBeNull();
    await activate(otherThan(loser));
    expect(await standBy(loser)).not.toBeNull();
    await expectNothingLost();
  });

  it('passes new databases and users, and their removal, on to the standby', async () => {
    const blog = newDatabase('my_blog');
    const [{ node }, users] = [held, [...single.users, newUser('bert', blog)]];
    const readOnStandby = () => otherThan(node).asUser('bert', 'SELECT a FROM my_blog.posts');
    expect(await node.apply({ ...pairedOn(node), databases: [shop, blog], users })).toEqual([]);
    await node.asUser('bert', 'CREATE TABLE my_blog.posts AS SELECT 1 AS a');
    await expect.poll(readOnStandby, PATIENT).toEqual([{ a: '1' }]);
    expect(await node.apply({ ...pairedOn(node), purgedIds: [blog.id] })).toEqual([]);
    await expect.poll(() => otherThan(node).asRoot(`SHOW DATABASES LIKE 'my%blog'`), PATIENT).toEqual([]);
    await expect(readOnStandby()).rejects.toThrow(/denied/);
    await expectNothingLost();
  });

  it('keeps a deposed writer that still runs from confirming a write', async () => {
    const deposed = held.node;
    endTerm();
    await activate(otherThan(deposed));
    const late = insertRow(deposed).then(
      () => 'confirmed',
      () => 'failed',
    );
    const waiting = `SHOW STATUS LIKE 'Rpl_semi_sync_master_wait_sessions'`;
    await expect.poll(() => deposed.asRoot(waiting), PATIENT).toMatchObject([{ Value: '1' }]);
    await standBy(deposed);
    expect(await late).toBe('failed');
    await expectNothingLost();
    expect([one, two].filter(hasCopied)).toEqual([]);
  });

  it('keeps a writer whose commits are slow, but not one that commits nothing', async () => {
    const { node } = held;
    const serveForLong = async () => {
      const before = { ...node.clock };
      expect(await serve()).toBeNull();
      node.clock.monotonicMs = () => before.monotonicMs() + 60_000;
      return serve();
    };
    await node.asRoot('SET GLOBAL binlog_commit_wait_count = 100, GLOBAL binlog_commit_wait_usec = 4000000');
    const whileSlow = await serveForLong().finally(() => node.asRoot('SET GLOBAL binlog_commit_wait_count = 0'));
    expect(whileSlow).toBeNull();
    await waitUntilProtected();
    const whileStuck = await node.service.server.query(async (sql) => {
      await sql('FLUSH TABLES WITH READ LOCK');
      return serveForLong();
    }, PATIENT.timeout);
    expect(whileStuck).toBe('MariaDB does not finish writes. Check its disk.');
    await expectNothingLost();
  });

  it('fails over from a writer whose disk is full', async () => {
    expect(held.node).toBe(two);
    await withFullDisk(0, async () => {
      await expect(serve()).rejects.toThrow('No space left on device');
      expect(await standBy(one)).toBeNull();
      endTerm();
      await two.agent.part.driver.deactivate(role);
      await activate(one);
      await insertRow(one);
    });
    await expectNothingLost();
  });

  it.each([
    'USE shop; DELETE FROM hits',
    'USE shop; ALTER TABLE hits ADD m int',
    'ALTER TABLE `shop`.hits ADD m int',
    'SET STATEMENT timestamp = 1000 FOR DELETE FROM shop.hits',
    'SET STATEMENT timestamp = 2147483000 FOR DELETE FROM shop.hits',
  ])('delays a handover, and reports the lag, while the standby applies %s', async (statement) => {
    const beganMs = otherThan(held.node).clock.monotonicMs();
    await withStandbyHeldUp(statement, async (standby) => {
      expect(await prepareHandover()).toMatch(/not applied/);
      await insertRow(held.node);
      await expect
        .poll(() => standby.report().standby, PATIENT)
        .toMatchObject({ busyWith: 'shop', pendingTransactions: 2 });
      expect(standby.report().standby?.lagSeconds).toBeLessThan((standby.clock.monotonicMs() - beganMs) / 1000);
      expect(await standBy(standby)).toBeNull();
    });
    await expect
      .poll(() => otherThan(held.node).report().standby, PATIENT)
      .toMatchObject({ lagSeconds: 0, busyWith: null });
  });

  it('gives a running request time to finish before a handover, and lets new connections wait', async () => {
    const { address } = held.node;
    const request = held.node.asUser('anna', 'SELECT SLEEP(600)').catch(() => null);
    const sleeping = `SELECT id FROM information_schema.processlist WHERE state = 'User sleep'`;
    await expect.poll(() => held.node.asRoot(sleeping), PATIENT).toHaveLength(1);
    const [withAddress, beganMs] = [{ ...role, addresses: [{ address, prefixLength: 8 }] }, performance.now()];
    await expect.poll(() => held.node.agent.part.driver.prepareHandover?.(withAddress, held.term), PATIENT).toBeNull();
    expect(performance.now() - beganMs).toBeGreaterThan(1900);
    const late = insertRow(held.node);
    const listWaiting = () => execFileSync('ss', ['-Htn', 'state', 'syn-sent', 'dst', `${address}:${single.port}`]);
    await expect.poll(() => String(listWaiting())).not.toBe('');
    expect(await serve()).toBeNull();
    for (const { id } of await held.node.asRoot(sleeping)) await held.node.asRoot(`KILL ${Number(id)}`);
    await Promise.all([late, request]);
  });

  it.each(['is withdrawn', 'is abandoned by a frozen agent', 'happens'])(
    'commits nothing between the last check and a handover that %s',
    async (outcome) => {
      const writer = held.node;
      await expect.poll(prepareHandover, PATIENT).toBeNull();
      const late = insertRow(writer).then(
        () => true,
        () => false,
      );
      const paused = `SELECT 1 FROM information_schema.processlist WHERE user = 'anna' AND state LIKE '%backup lock'`;
      await expect.poll(() => writer.asRoot(paused), PATIENT).toHaveLength(1);
      if (outcome === 'is withdrawn') expect(await serve()).toBeNull();
      if (outcome === 'happens') {
        endTerm();
        await writer.agent.part.driver.deactivate(role);
        await activate(otherThan(writer));
      }
      expect(await late).toBe(outcome !== 'happens');
      await expectNothingLost();
    },
  );

  it('lets no locked table prevent a handover', async () => {
    await held.node.service.server.query(async (sql) => {
      await sql('LOCK TABLES shop.orders WRITE');
      await expect.poll(prepareHandover, PATIENT).toBeNull();
    });
    await waitUntilProtected();
  });

  it('loses nothing in a failover to a standby that is behind, even if the failover is interrupted', async () => {
    await withStandbyHeldUp('DELETE FROM shop.hits', async (standby) => {
      const { driver } = standby.agent.part;
      await writeUntil(() => crash(held.node));
      const interrupted = activate(standby).catch(() => 'interrupted');
      await expect.poll(() => driver.describeBacklog?.(role), PATIENT).toMatch(/behind.*The database shop/);
      endTerm();
      expect(await interrupted).toBe('interrupted');
      await driver.deactivate(role);
      expect(await standBy(standby)).toBeNull();
    });
    await activate(held.node);
    await expectNothingLost();
  });

  it('names why a failover is stuck, and leaves the role to a writer that has returned', async () => {
    const writer = held.node;
    await withStandbyHeldUp('DELETE FROM shop.hits', async (standby) => {
      await writeUntil(() => crash(writer));
      let outcome = 'waiting';
      void activate(standby).catch((error: unknown) => (outcome = String(error)));
      await expect
        .poll(() => `${outcome} ${readStallAfter(standby, 30_000)}`, PATIENT)
        .toMatch(/applied nothing.*waits for a lock/);
      endTerm();
      await standby.agent.part.driver.deactivate(role);
      expect([await standBy(standby), await standBy(writer)]).toEqual([null, null]);
      await activate(writer);
    });
    await expectNothingLost();
  });

  it.each([
    ['a lock', 'LOCK TABLES shop.hits READ', /waits for a lock/],
    ['an error', 'SET STATEMENT sql_log_bin = 0 FOR DELETE FROM shop.hits', /error 1032/],
  ])('skips the writes behind %s only if the admin accepts that, and keeps them', async (_, fault, stall) => {
    const [lost, left] = [held.node, otherThan(held.node)];
    const pair = { isFounder: false, acceptsDataLoss: false, partner: null };
    await lost.asUser('anna', 'CREATE OR REPLACE TABLE shop.hits AS SELECT 1 AS n');
    await expectNothingLost();
    await left.service.server.query(async (sql) => {
      await sql(fault);
      await lost.asUser('anna', 'DELETE FROM shop.hits WHERE n < 4711');
      await crash(lost);
      await left.apply({ ...single, pair });
      const isStarted = activate(left).then(
        () => true,
        () => false,
      );
      await expect.poll(() => readStallAfter(left, 2000), PATIENT).toMatch(stall);
      await expect(insertRow(left)).rejects.toThrow(/read.only/);
      await left.apply({ ...single, pair: { ...pair, acceptsDataLoss: true } });
      if (await isStarted) return;
      expect(await standBy(left)).toBeNull();
      await activate(left);
    });
    const read = 'mariadb-binlog unapplied-*/relay.0* | grep -a 4711; rm -r unapplied-*';
    expect(String(execFileSync('sh', ['-c', read], { cwd: left.service.server.directory.path }))).toContain('DELETE');
    await left.apply(pairedOn(left));
    await expectNothingLost();
  });

  it('trusts a former writer after the loss of the arbiter only if no removed node can have newer data', async () => {
    const { node } = held;
    const pair = { isFounder: true, acceptsDataLoss: false, partner: null };
    const stranger = { machineId: shop.id, address: '127.0.0.4', name: 'new' };
    const askNewArbiter = async (changes: Partial<DatabaseServer['pair']>) => {
      await node.apply({ ...single, pair: { ...pair, ...changes } });
      return node.agent.part.driver.standBy(role, { ...arbiter, record: null });
    };
    await crash(node);
    expect(await askNewArbiter({})).toMatch(/--accept-data-loss/);
    expect(await askNewArbiter({ partner: stranger })).not.toBeNull();
    expect(await askNewArbiter({ acceptsDataLoss: true })).toBeNull();
    await activate(node);
    await crash(node);
    expect(await askNewArbiter({})).toBeNull();
    await node.apply(pairedOn(node));
    await activate(node);
    await expectNothingLost();
  });

  it('lets only the last writer continue after both nodes were lost', async () => {
    const [writer, standby] = [held.node, otherThan(held.node)];
    await writeUntil(() => crash(standby).then(() => crash(writer)));
    expect(await standBy(standby)).toMatch(/may lack writes/);
    await expect(activate(standby)).rejects.toThrow(/may lack writes/);
    endTerm();
    expect(await standBy(writer)).toBeNull();
    await activate(writer);
    await expectNothingLost();
  });

  it('continues without a standby that stops confirming, but only after recording that', async () => {
    const pid = await pidOf(otherThan(held.node));
    await suspend(pid);
    const written = insertRow(held.node).then(() => parsePairRecord(arbiter.record)?.standbyRunId);
    try {
      await expect.poll(() => serve().then(() => held.node.report().isProtected), PATIENT).toBe(false);
      expect(await written).toBeNull();
      // A connection that remained would make commits wait for the standby again after each rest.
      const senders = "SELECT id FROM information_schema.processlist WHERE command = 'Binlog Dump'";
      await expect.poll(() => held.node.asRoot(senders), { timeout: 20_000 }).toEqual([]);
    } finally {
      process.kill(pid, 'SIGCONT');
    }
    expect(await standBy(otherThan(held.node))).toMatch(/catching up/);
  });

  it('copies the data again to a standby that has diverged, and keeps its previous data', async () => {
    const standby = otherThan(held.node);
    await standby.asRoot(`SET STATEMENT sql_log_bin = 0 FOR INSERT INTO shop.orders VALUES (${lastRow + 1})`);
    await insertRow(held.node);
    await expect.poll(() => standBy(standby), PATIENT).toMatch(/copied again|copying/);
    await expectNothingLost();
    expect(hasCopied(standby)).toBe(true);
  });

  it('replaces a frozen standby, but not while it has the right to take over', async () => {
    const standby = otherThan(held.node);
    const pid = await pidOf(standby);
    const findPidMuchLater = async () => {
      expect(await standBy(standby)).toBe('MariaDB does not answer.');
      standby.clock.skip(120_000);
      await standBy(standby);
      return (await standby.service.server.findProcess())?.pid;
    };
    await suspend(pid);
    expect(await findPidMuchLater()).toBe(pid);
    await expect.poll(() => serve().then(() => held.node.report().isProtected), PATIENT).toBe(false);
    expect(await findPidMuchLater()).not.toBe(pid);
    await waitUntilProtected();
    await expectNothingLost();
  });

  it('is not interrupted by a restart of the agent', async () => {
    const [{ node }, { record }, pid] = [held, arbiter, await pidOf(held.node)];
    await node.restartAgent();
    await node.apply(pairedOn(node));
    await activate(node, arbiter.epoch);
    expect([arbiter.record, await pidOf(node), node.report().isProtected]).toEqual([record, pid, true]);
  });

  it('restarts a crashed server on the node that holds the role', async () => {
    await writeUntil(() => held.node.service.server.kill());
    await serve();
    await expectNothingLost();
  });

  it('restarts a hung server on a node that keeps the role', { timeout: 240_000 }, async () => {
    expect(await isKilledWhenHung(await pidOf(held.node), held.node.clock, serve)).toBe(true);
    await serve();
    await expectNothingLost();
  });

  it('continues with outdated data only if the admin has given up the last writer', async () => {
    const [lost, left] = [held.node, otherThan(held.node)];
    for (const node of [left, lost]) await crash(node);
    const pair = { isFounder: false, acceptsDataLoss: false, partner: null };
    await left.apply({ ...single, pair });
    expect(await standBy(left)).toMatch(/may lack writes/);
    await left.apply({ ...single, pair: { ...pair, acceptsDataLoss: true } });
    expect(await standBy(left)).toBeNull();
    await activate(left);
    await insertRow(left);
    expect(await readRows(left)).toContain(lastRow);
  });
});
