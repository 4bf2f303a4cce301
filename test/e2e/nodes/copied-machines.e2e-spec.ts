import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { AgentProcess } from '../harness/agent-process.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';

let cluster: TestCluster;
let agent: AgentProcess;

interface Alarm {
  readonly code: string;
  readonly message: string;
  readonly hint: string;
}
const alarms = async (): Promise<Alarm[]> =>
  ((await cluster.admin.get('/alarms')).body as { items: Alarm[] }).items.filter(
    ({ code }) => code === 'copied-machine',
  );
const state = async (): Promise<string | undefined> =>
  ((await cluster.admin.get('/nodes')).body as { items: { status: { state: string } }[] }).items[0]?.status.state;

/** Simulates a disk that was moved into this host from another host, which is now off. */
async function wakeElsewhere(): Promise<void> {
  await agent.kill();
  await writeFile(join(agent.stateDir, 'hardware.json'), JSON.stringify({ board: 'of another machine', places: [] }));
  await agent.run();
}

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

it('does not replace a node that is off until an admin confirms it', async () => {
  await wakeElsewhere();
  await eventually('the alarm', 15_000, async () => (await alarms()).length === 1);
  expect((await alarms())[0]).toMatchObject({
    message: expect.stringMatching(
      /has the identity of .* serves nothing until you decide what it is\. This disk was in another/,
    ) as string,
    hint: expect.stringContaining('directorate-agent take-over') as string,
  });
  await eventually('the node to be silent', 15_000, async () => (await state()) === 'unknown');
  expect(await agent.status()).toMatchObject({ failures: [{ subject: 'this node is waiting for a decision' }] });
  expect(await agent.ask('directorate-agent take-over')).toMatch(/resumes within seconds/);
  await eventually('the node to be up', 15_000, async () => (await state()) === 'up');
  await eventually('the end of the alarm', 5000, async () => (await alarms()).length === 0);
});

it('lets a copy leave and become a host that the cluster does not know', async () => {
  const { nodeId } = (await agent.status()) as { nodeId: string };
  await wakeElsewhere();
  expect(await agent.ask('directorate-agent leave')).toContain('has left the cluster');
  const left = (await agent.status()) as { nodeId: string; member: unknown };
  expect(left).toMatchObject({ member: null, failures: [] });
  expect(left.nodeId).not.toBe(nodeId);
  const answer = await cluster.admin.post('/nodes', {
    joinKey: await agent.setup(),
    name: 'copy',
    roles: ['app-server'],
  });
  expect(await cluster.ended(answer)).toMatchObject({ state: 'succeeded' });
});
