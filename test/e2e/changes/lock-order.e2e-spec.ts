import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { EntityManager } from 'typeorm';
import { ulid } from 'ulid';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Report } from '#libs/contracts';
import { FollowUpsRepository } from '../../../apps/manager/src/fleet/follow-ups/follow-ups.repository.js';
import { ReportIntake } from '../../../apps/manager/src/fleet/observations/reports/report-intake.js';
import { lockUntilCommit } from '../../../apps/manager/src/platform/database/advisory-locks.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { TestDatabase } from '../harness/database.js';
import { eventually } from '../harness/eventually.js';
import { TestCluster } from '../harness/cluster.js';

const DIRECTOR = { id: ulid(), name: 'director-1', role: 'director', address: '10.77.0.2' } as const;

type OpenCommand = { readonly id: string; readonly operationId: string };

let cluster: TestCluster;
/** Holds a lock, so that the manager's transactions meet at a known point. */
let blocker: TestDatabase;
let older: OpenCommand;
let newer: OpenCommand;
let logStart = 0;
let lastPort = 8000;

const readLog = (): Promise<string> => readFile(join(cluster.stores.dir, 'pg/postgres.log'), 'utf8');

async function addService(): Promise<number> {
  const spec = { protocol: 'tcp', address: '192.0.2.80', port: (lastPort += 1), scheduler: 'rr' };
  return (await cluster.admin.post('/virtual-services', { name: `port-${lastPort}`, spec })).status;
}

async function sendDocument(): Promise<OpenCommand> {
  expect(await addService()).toBe(202);
  const [command] = await cluster.database.rows<OpenCommand>(
    'SELECT id, operation_id AS "operationId" FROM command ORDER BY id DESC LIMIT 1',
  );
  if (command === undefined) throw new Error('The change sent no command');
  return command;
}

function toAnswer({ id }: OpenCommand): Report {
  const at = new Date().toISOString();
  const times = { startedAt: at, finishedAt: at };
  return {
    kind: 'outcome',
    at,
    outcome: { commandId: id, outcome: 'succeeded', repeated: false, error: null, result: null, ...times },
  };
}

/** Stores the reports in one transaction, as the manager does with reports that have queued up in Redis. */
function storeReports(...reports: readonly Report[]): Promise<void> {
  const at = new Date();
  const entries = reports.map((report, index) => ({
    id: `${at.getTime()}-${index}`,
    at,
    text: JSON.stringify(report),
  }));
  return cluster.manager.app.get(ReportIntake, { strict: false }).storeReports(DIRECTOR, entries);
}

/** Waits until a statement that matches the pattern is waiting for a lock, or until `work` has ended. */
async function waitUntilBlocked(pattern: string, work: Promise<unknown>): Promise<void> {
  let hasEnded = false;
  const end = (): boolean => (hasEnded = true);
  work.then(end, end);
  const sql = `SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query ~ $1`;
  await eventually(pattern, 0, async () => hasEnded || (await cluster.database.rows(sql, [pattern])).length > 0);
}

/** Runs `rival` while the manager is between the answer to the older command and the answer to the newer one. */
async function runBetweenAnswers<T>(rival: () => Promise<T>): Promise<T> {
  await blocker.rows('BEGIN');
  await blocker.rows('SELECT FROM operation_step WHERE operation_id = $1 FOR UPDATE', [older.operationId]);
  const stored = storeReports(toAnswer(older), toAnswer(newer));
  await waitUntilBlocked('operation_step', stored);
  const result = rival();
  await waitUntilBlocked('machine-state.apply', result);
  await blocker.rows('ROLLBACK');
  return (await Promise.all([result, stored]))[0];
}

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([DIRECTOR]);
  blocker = await TestDatabase.connect(cluster.stores.postgres.url);
});

beforeEach(async () => {
  logStart = (await readLog()).length;
  older = await sendDocument();
  newer = await sendDocument();
});

afterEach(async () => {
  await blocker.rows('ROLLBACK');
  // The manager repeats a change after a deadlock, so only PostgreSQL's log shows that there was one.
  expect((await readLog()).slice(logStart)).not.toContain('deadlock detected');
  const open = await cluster.database.rows('SELECT FROM command WHERE id = $1 AND finished_at IS NULL', [older.id]);
  expect(open).toEqual([]);
});

afterAll(async () => {
  await blocker.close();
  await cluster.stop();
});

describe("a node's answers do not deadlock", () => {
  it('with a change that supersedes their commands', async () => {
    expect(await runBetweenAnswers(addService)).toBe(202);
  });

  it('with the second phase of a change', async () => {
    const { app } = cluster.manager;
    const hold = (tx: EntityManager): Promise<void> => app.get(FollowUpsRepository, { strict: false }).holdAnswers(tx);
    await runBetweenAnswers(() => app.get(Transactor, { strict: false }).run(hold));
  });

  it('with a task that updates their operation first and supersedes their commands later', async () => {
    await blocker.rows('BEGIN');
    await blocker.rows('SELECT FROM operation WHERE id = $1 FOR UPDATE', [newer.operationId]);
    const stored = storeReports(toAnswer(newer));
    await waitUntilBlocked('operation', stored);
    const superseded = blocker.rows('SELECT FROM command WHERE id = $1 FOR UPDATE', [newer.id]);
    await Promise.all([stored, superseded.finally(() => blocker.rows('ROLLBACK'))]);
  });

  it('with a change that records an event first, such as the start of a maintenance', async () => {
    const event = { event: 'service-changed', severity: 'info', subject: 'x', message: 'It was restarted.' } as const;
    const { stored } = await cluster.manager.app.get(Transactor, { strict: false }).reader.transaction(async (tx) => {
      await lockUntilCommit(tx, 'event-order');
      const storing = storeReports(toAnswer(newer), {
        kind: 'event',
        at: new Date().toISOString(),
        steps: [],
        ...event,
      });
      await waitUntilBlocked('advisory', storing);
      await tx.query('SELECT FROM command WHERE id = $1 FOR UPDATE', [newer.id]);
      return { stored: storing };
    });
    await stored;
  });
});
