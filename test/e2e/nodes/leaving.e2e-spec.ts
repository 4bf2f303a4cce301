import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { leavingNewsKey, LOAD_PATH } from '#libs/contracts';
import { createKeyAndCsr } from '#libs/pki';
import { ClusterCertificates } from '../../../apps/manager/src/fleet/certificates/cluster-certificates.js';
import { askAgent } from '../../../apps/node-agent/src/identity/ask-agent.js';
import { AgentProcess } from '../harness/agent-process.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';
import { HandMachine } from '../harness/hand-machine.js';

let dir: string;
let cluster: TestCluster;
let agent: AgentProcess;
let nodeId = '';

const nodes = async (): Promise<{ id: string; name: string }[]> =>
  ((await cluster.admin.get('/nodes')).body as { items: { id: string; name: string }[] }).items;
const join_ = async (): Promise<void> => {
  const body = { joinKey: await agent.setup(), roles: ['app-server'], name: 'node-1', acceptWarnings: true };
  const added = await cluster.ended(await cluster.admin.post('/nodes', body));
  expect(added, agent.log).toMatchObject({ state: 'succeeded' });
  nodeId = (await nodes())[0]?.id ?? '';
};
/** Accepts any revision, because the node's first reports may have changed the node in the meantime. */
const removeByForce = async (): Promise<void> => {
  const answer = await cluster.admin.delete(`/nodes/${nodeId}?force=true`, { 'if-match': '*' });
  expect((await cluster.ended(answer)).state).toBe('succeeded');
};
const member = async (): Promise<unknown> => ((await agent.status()) as { member: unknown }).member;

beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'directorate-leaving-'));
  cluster = await TestCluster.startJoinable();
  agent = await AgentProcess.start(dir, 'node-1');
  await join_();
});
afterAll(async () => {
  await agent.kill('SIGTERM');
  await cluster.stop();
  await rm(dir, { recursive: true, force: true });
});

describe('the certificate of a removed node', () => {
  it('is refused by the agents of the members', async () => {
    const other = await HandMachine.join(cluster.manager, cluster.stores, 'node-2', ['app-server']);
    const certificates = cluster.manager.app.get(ClusterCertificates, { strict: false });
    const { keyPem, csrPem } = await createKeyAndCsr({ machineId: other.id });
    const { certificatePem } = await certificates.signNode(other.id, csrPem);
    const caller = {
      clusterId: cluster.manager.clusterId,
      caPem: (await certificates.ofManager()).ca,
      certificatePem,
      keyPem,
    };
    const askForLoad = () =>
      askAgent(caller, { machineId: nodeId, address: '127.0.0.1', port: agent.port }, LOAD_PATH, 30_000).then(
        () => 'answered',
        String,
      );
    expect(await askForLoad()).toBe('answered');
    const removal = await cluster.admin.delete(`/nodes/${other.id}?force=true`, { 'if-match': '*' });
    expect((await cluster.ended(removal)).state).toBe('succeeded');
    await expect.poll(askForLoad, { timeout: 60_000 }).toMatch('status 403');
    await other.leave();
  });
});

describe('a node that is asked locally to leave', () => {
  it('is refused where a service would lose its last server, and stays', async () => {
    const spec = { protocol: 'tcp', address: '192.0.2.80', port: 80 };
    const realServers = [{ spec: { nodeId } }];
    const made = await cluster.admin.post('/virtual-services', {
      name: 'shop',
      createAddress: true,
      spec,
      realServers,
    });
    expect(made.status).toBe(202);
    await expect(agent.ask('directorate-agent leave')).rejects.toMatchObject({
      stderr: expect.stringMatching(
        /shop has no real server.*nodes remove node-1 --confirm node-1.*leave --now/s,
      ) as string,
    });
    expect(await member()).not.toBeNull();
    const { id } = (made.body as { object: { id: string } }).object;
    expect((await cluster.admin.delete(`/virtual-services/${id}`)).status).toBe(202);
  });

  it('is removed by the manager, which reports the progress', async () => {
    expect(await agent.ask('directorate-agent leave')).toContain("has left the cluster, and the cluster's changes");
    expect(await member()).toBeNull();
    await eventually('the manager to forget it', 10_000, async () => (await nodes()).length === 0);
    const { items } = (await cluster.admin.get('/operations?kind=node.remove')).body as { items: object[] };
    expect(items).toMatchObject([
      { state: 'succeeded', actor: { userName: 'root on node-1' } },
      { subject: { name: 'node-2' } },
    ]);
  });

  it('leaves at once with --now, and the manager still lists it', async () => {
    await join_();
    expect(await agent.ask('directorate-agent leave --now')).toContain('nodes remove NAME --force');
    expect([await member(), (await nodes()).length]).toEqual([null, 1]);
    await removeByForce();
  });

  it('learns that the cluster has removed it, and how to leave', async () => {
    await join_();
    await agent.kill('SIGKILL');
    await removeByForce();
    await agent.run();
    await eventually('it to know', 60_000, async () => {
      const { queue } = (await agent.status()) as { queue: { lastFault: string | null } };
      return queue.lastFault?.startsWith('the cluster has removed this server: run directorate-agent leave') === true;
    });
    expect(await agent.ask('directorate-agent leave')).toContain('has left the cluster');
    expect(await member()).toBeNull();
  });
});

describe('a node whose agent is older than 0.4', () => {
  it.each([
    ['right', 0],
    ['a day ahead', 86_400_000],
  ])('is not removed for a request from before it joined, if its clock is %s', async (_clock, aheadMs) => {
    const requestId = ulid(Date.now() + aheadMs - 60_000);
    const node = await HandMachine.join(cluster.manager, cluster.stores, `old-${aheadMs}`, ['app-server']);
    const redis = await node.connect();
    const at = new Date(Date.now() + aheadMs).toISOString();
    await node.report(redis, node.machineReport({ at, leaveRequest: requestId }));
    const readNews = async (): Promise<unknown> => JSON.parse((await redis.get(leavingNewsKey(node.id))) ?? 'null');
    await expect.poll(readNews, { timeout: 30_000 }).toMatchObject({ requestId });
    expect(await readNews()).toMatchObject({ state: 'refused', text: expect.stringContaining('before') as string });
    expect((await cluster.admin.get(`/nodes/${node.id}`)).status).toBe(200);
    await node.leave();
  });
});
