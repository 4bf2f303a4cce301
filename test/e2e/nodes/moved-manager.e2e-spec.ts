import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ManagerEndpoints } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { AgentProcess } from '../harness/agent-process.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';
import { command } from '../harness/hand-machine.js';

let cluster: TestCluster;
let agent: AgentProcess;

interface Node {
  readonly id: string;
  readonly name: string;
  readonly status: { readonly state: string };
}
const node = async (): Promise<Node> => {
  const [only] = ((await cluster.admin.get('/nodes')).body as { items: Node[] }).items;
  if (only === undefined) throw new Error('There is no node');
  return only;
};

beforeAll(async () => {
  cluster = await TestCluster.startJoinable();
  agent = await AgentProcess.start(cluster.stores.dir, 'agent-1');
  const answer = await cluster.admin.post('/nodes', { joinKey: await agent.setup(), roles: ['app-server'] });
  expect((await cluster.ended(answer)).state).toBe('succeeded');
});
afterAll(async () => {
  await agent.kill();
  await cluster.stop();
});

it('contacts a node that still looks for the queue at the manager’s old address', async () => {
  const file = join(agent.stateDir, 'identity.json');
  await agent.kill();
  const identity = JSON.parse(await readFile(file, 'utf8')) as { member: { endpoints: ManagerEndpoints } };
  const { endpoints } = identity.member;
  identity.member.endpoints = { ...endpoints, redisPort: await freePort() };
  await writeFile(file, JSON.stringify(identity));
  await agent.run();
  await eventually('the node to be silent', 20_000, async () => (await node()).status.state === 'unknown');

  const { operationId } = await command(cluster.manager, await node(), 'manager.moved', { endpoints });
  await eventually('the node to be up', 30_000, async () => (await node()).status.state === 'up');
  expect(await cluster.ended({ body: { operation: { id: operationId } } })).toMatchObject({ state: 'succeeded' });
});
