import { afterAll, beforeAll, expect, it } from 'vitest';
import { lockUntilCommit } from '../../../apps/manager/src/platform/database/advisory-locks.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { AgentProcess } from '../harness/agent-process.js';
import { problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { TestDatabase } from '../harness/database.js';
import { HandMachine } from '../harness/hand-machine.js';

const PATIENCE = { timeout: 30_000 };

let cluster: TestCluster;
let database: TestDatabase;
let director: HandMachine;
let agent: AgentProcess;

beforeAll(async () => {
  cluster = await TestCluster.startJoinable();
  database = await TestDatabase.connect(cluster.stores.postgres.url);
  agent = await AgentProcess.start(cluster.stores.dir, 'agent');
});
afterAll(async () => {
  await Promise.all([agent.kill(), director.leave(), database.close()]);
  await cluster.stop();
});

/** Makes the changes queue up, in this order, for the documents of the nodes, and then releases them all at once. */
async function lineUp(...changes: (() => Promise<unknown>)[]): Promise<unknown[]> {
  const begun: Promise<unknown>[] = [];
  const transactor = cluster.manager.app.get(Transactor, { strict: false });
  const holder = transactor.reader.dataSource.createQueryRunner();
  await holder.startTransaction();
  await lockUntilCommit(holder.manager, 'machine-documents');
  for (const change of changes) {
    begun.push(change());
    const waiting = async (): Promise<number> => (await database.rows('SELECT FROM pg_locks WHERE NOT granted')).length;
    await expect.poll(waiting, PATIENCE).toBeGreaterThanOrEqual(begun.length);
  }
  await holder.rollbackTransaction();
  await holder.release();
  return Promise.all(begun);
}

const serve = (port: number) => async (): Promise<number> => {
  const spec = { protocol: 'tcp', address: '10.77.0.80', port };
  return (await cluster.admin.post('/virtual-services', { name: `port-${port}`, spec })).status;
};

it('knows what an agent can do as soon as its node has joined', async () => {
  const body = { joinKey: await agent.setup(), roles: ['app-server'], acceptWarnings: true };
  const { result } = await cluster.ended(await cluster.admin.post('/nodes', body));
  const spec = {
    identities: [{ name: 'mail', nodeId: result?.['nodeId'], addresses: ['192.0.2.50'] }],
    standbyIds: [],
  };
  const { errors = [] } = problemOf(await cluster.admin.post('/redundancy-groups', { name: 'office', spec }));
  expect(errors.filter(({ pointer }) => !pointer.includes('addresses'))).toMatchObject([
    { pointer: '/spec/standbyIds' },
  ]);
});

it('accepts new services while it processes a node’s report, and while the node is renamed', async () => {
  director = await HandMachine.join(cluster.manager, cluster.stores, 'director-1', ['director']);
  const redis = await director.connect();
  await database.rows('UPDATE machine SET facts = $2, addresses = $3 WHERE id = $1', [
    director.id,
    { agentVersion: '0.4.0', links: [] },
    JSON.stringify([{ address: '10.77.0.11', prefixLength: 24 }]),
  ]);
  await cluster.admin.post('/addresses', { spec: { address: '10.77.0.80' } });
  const report = director.machineReport({ agentVersion: '0.4.0', sections: ['failover'] });
  const answers = await lineUp(serve(80), serve(81), () => director.report(redis, report));
  expect(answers.slice(0, 2)).toEqual([202, 202]);
  const told = () => database.rows(`SELECT facts->'sections' AS sections FROM machine WHERE id = $1`, [director.id]);
  await expect.poll(told, PATIENCE).toEqual([{ sections: ['failover'] }]);

  const rename = async (): Promise<number> =>
    (await cluster.admin.patch(`/nodes/${director.id}`, { name: 'front' })).status;
  expect(await lineUp(serve(82), rename)).toEqual([202, 202]);
});
