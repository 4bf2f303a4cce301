import { Redis } from 'ioredis';
import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { againstBar, type Bench, type BenchPlace, type Comparison } from '../bench.js';
import { Meter } from '../growth/meter.js';
import { BenchManager } from '../panel/bench-manager.js';

/** Some loops first run a minute after the start. */
const REST_MS = 60_000;
/** A sleeping loop runs once in this time. */
const SECONDS = 300;
const TARGET_QUERIES = 5;
const LOGGED_STATEMENT = /LOG: {2}(statement|execute [^:]+): /g;

/** PostgreSQL's own log counts the statements of every connection, including each BEGIN and COMMIT. */
async function logStatements({ postgresDir, pids }: BenchManager): Promise<void> {
  await appendFile(join(postgresDir, 'data/postgresql.auto.conf'), "log_statement = 'all'\n");
  process.kill(pids.postgres, 'SIGHUP');
}

async function countStatements({ postgresDir }: BenchManager): Promise<number> {
  return (await readFile(join(postgresDir, 'postgres.log'), 'utf8')).match(LOGGED_STATEMENT)?.length ?? 0;
}

async function run({ projectDir, say }: BenchPlace): Promise<readonly Comparison[]> {
  const manager = await BenchManager.start(projectDir);
  const redis = new Redis({ path: manager.redis.socket, username: 'manager', password: manager.redis.password });
  try {
    await logStatements(manager);
    await sleep(REST_MS);
    const before = await countStatements(manager);
    const { managerMs } = await new Meter(manager, redis).calibrate(SECONDS);
    const count = (await countStatements(manager)) - before;
    if (count <= 0) throw new Error('PostgreSQL has logged no statement');
    say(`The manager used ${(managerMs / 10).toFixed(1)} % of a core.`);
    const ours = [count / SECONDS];
    return [againstBar({ name: 'idle-manager', unit: 'queries/s', ours }, TARGET_QUERIES, 'a manager without nodes')];
  } finally {
    redis.disconnect();
    await manager.stop();
  }
}

export const idleManager: Bench = {
  name: 'idle-manager',
  about: 'the database queries per second of a manager that has no nodes and gets no requests',
  run,
};
