import type { Schemas } from '#libs/api-client';
import { OutOfTime } from '../../../../lab/src/checks/failures.js';
import {
  eventually,
  expect,
  expectEqual,
  type Measure,
  PATIENCE_MS,
  sleep,
  waitUnless,
} from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { type CronCluster, SERVERS, SITES } from './cron-cluster.js';

const JOBS = 250;
const ROUNDS = 4;
const MINUTE_MS = 60_000;
const BATCH = 50;
const DELIVERY_MS = 10_000;
const [A, B, C] = SERVERS;

interface Run extends Pick<Schemas['CronRunView'], 'state' | 'node'> {
  /** The job's name and the due time in seconds, which is what the command writes. */
  readonly key: string;
}

/** A change set with jobs that are due in each of the first minutes from `firstMs`, and that take a few seconds. */
function describeBatch(firstIndex: number, firstMs: number): object {
  const minutes = Array.from({ length: ROUNDS }, (_, round) => new Date(firstMs + round * MINUTE_MS).getUTCMinutes());
  const items = Array.from({ length: BATCH }, (_, index) => {
    const name = `job-${firstIndex + index}`;
    const write = `echo ${name} $DIRECTORATE_DUE_AT >>`;
    const spec = { schedule: `${minutes.join(',')} * * * *`, command: `${write} started; sleep 6; ${write} finished` };
    return { action: 'create', resource: 'cron-job', body: { site: SITES[index % SITES.length], name, spec } };
  });
  return { title: 'Add cron jobs', items };
}

/** Returns when the first round is due. A dry run shows how long this host will need to create the jobs. */
async function addJobs(cluster: CronCluster): Promise<number> {
  const beganMs = Date.now();
  await cluster.nodes.api.send('POST', '/change-sets/apply?dryRun=true', describeBatch(0, beganMs));
  const neededMs = (Date.now() - beganMs) * (JOBS / BATCH) * 1.5 + DELIVERY_MS;
  const firstMs = Math.ceil((Date.now() + neededMs) / MINUTE_MS) * MINUTE_MS;
  for (let index = 0; index < JOBS; index += BATCH) {
    await cluster.post('/change-sets/apply', describeBatch(index, firstMs));
  }
  if (Date.now() > firstMs) throw new OutOfTime('some jobs were created after their first run was due');
  return firstMs;
}

async function readRuns({ nodes: { api } }: CronCluster): Promise<Run[]> {
  const runs: Run[] = [];
  for (const { id, name } of (await api.get<{ items: Schemas['CronJobView'][] }>('/cron-jobs?limit=500')).items) {
    const { items } = await api.get<Schemas['CronRunsView']>(`/cron-jobs/${id}/runs`);
    runs.push(...items.map(({ dueAt, state, node }) => ({ key: `${name} ${Date.parse(dueAt) / 1000}`, state, node })));
  }
  return runs;
}

/** Causes one failure in each round, while some of its runs are in progress and others have not been claimed yet. */
async function causeFailures(cluster: CronCluster, firstMs: number, measure: Measure): Promise<void> {
  const { nodes } = cluster;
  const { manager, postgres, redis } = nodes.stack;
  const untilMidRound = async (round: number): Promise<void> => {
    const dueMs = firstMs + round * MINUTE_MS;
    await sleep(Math.max(0, dueMs - Date.now()));
    await eventually(`round ${round + 1} to begin`, PATIENCE_MS, async () => {
      return (await cluster.readLines('started')).filter((line) => line.endsWith(` ${dueMs / 1000}`)).length > JOBS / 3;
    });
  };

  await untilMidRound(0);
  await nodes.powerOff(A);
  measure(`round 1: ${A.name} lost its power, and stays off for the next round`);

  await untilMidRound(1);
  await manager.kill({ stayDown: true });
  await nodes.agent(B).kill();
  await nodes.agent(B).start();
  await nodes.powerOn(A);
  measure(`round 2: the manager was killed, and stays down for the next round; the agent of ${B.name} was killed`);

  await untilMidRound(2);
  await nodes.powerOff(C);
  await Promise.all([postgres.kill(), redis.kill()]);
  await nodes.powerOn(C);
  measure(`round 3: ${C.name} lost its power; PostgreSQL and Redis were killed, with reports that nobody had read`);

  await untilMidRound(3);
  await Promise.all(SERVERS.map((server) => nodes.powerOff(server)));
  await Promise.all([...SERVERS.map((server) => nodes.powerOn(server)), manager.start()]);
  measure('round 4: all app servers lost their power at once');
}

async function run(cluster: CronCluster, measure: Measure): Promise<void> {
  await causeFailures(cluster, await addJobs(cluster), measure);
  const readEndedRuns = async (): Promise<Run[]> => {
    const reported = await readRuns(cluster);
    const endedCount = reported.filter(({ state }) => state !== 'running').length;
    waitUnless(endedCount >= JOBS * ROUNDS, `${reported.length} runs are reported, of which ${endedCount} have ended`);
    return reported;
  };
  const { value: runs } = await eventually('the end of every run to be reported', PATIENCE_MS, readEndedRuns, 10_000);

  const [started, finished] = [await cluster.readLines('started'), new Set(await cluster.readLines('finished'))];
  const keysIn = (wanted: Run['state']): string[] => runs.filter(({ state }) => state === wanted).map(({ key }) => key);
  const [succeeded, lost] = [keysIn('succeeded'), keysIn('lost')];
  const reported = new Set([...succeeded, ...lost]);
  expectEqual(
    started.filter((key, at) => started.indexOf(key) !== at),
    [],
    'the runs that started twice',
  );
  expectEqual(
    runs.filter(({ key }) => !reported.has(key)),
    [],
    'the runs that neither succeeded nor were lost',
  );
  expectEqual(reported.size, JOBS * ROUNDS, 'the number of runs');
  expectEqual(
    started.filter((key) => !reported.has(key)),
    [],
    'the runs that started and were not reported',
  );
  expectEqual(
    succeeded.filter((key) => !finished.has(key)),
    [],
    'the runs that succeeded without finishing',
  );
  expect(lost.length > 0, 'no run was lost, so the failures came at the wrong time');
  expect(succeeded.length > 2 * JOBS, `only ${succeeded.length} runs succeeded`);
  const perNode = SERVERS.map(({ name }) => `${runs.filter(({ node }) => node === name).length} on ${name}`);
  measure(
    `${runs.length} runs (${perNode.join(', ')}): ${succeeded.length} succeeded, ${lost.length} were reported as lost, none started twice`,
  );
}

export const cronOnce: Scenario<CronCluster> = {
  name: 'cron-once',
  about:
    '1,000 cron runs while nodes and the manager are killed: none runs twice, and each runs or is reported as lost',
  needsFreshCluster: true,
  spoilsCluster: true,
  run,
};
