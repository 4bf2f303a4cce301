import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { probe } from '#libs/checks';
import { KNOWN_SECTIONS } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { createProbeTools, SpawnRunner } from '#libs/host';
import { MonitorWatch } from '../../../../apps/manager/src/sms/monitors/monitor-watch.js';
import { HostMonitorsPart } from '../../../../apps/node-agent/src/sms/host-monitors.part.js';
import { hearNode } from '../../harness/reports.js';
import { TestCluster } from '../../harness/cluster.js';

const [FIRST, SECOND] = ['01J9Z3N8Q4W7Y2T5R6V0X1B3CA', '01J9Z3N8Q4W7Y2T5R6V0X1B3CB'];
const clock = { now: () => new Date(), monotonicMs: () => performance.now() };
const tools = createProbeTools(new SpawnRunner());
const part = new HostMonitorsPart({
  probe: (check, target) => probe(check, target, tools),
  clock,
  random: () => 0.5,
  onChange: () => undefined,
});
const host = createServer((socket) => socket.on('error', () => undefined).resume());
let cluster: TestCluster;
let port: number;
let id: string;
let groupId: string;

async function create(kind: string, name: string, spec: object): Promise<string> {
  const answer = await cluster.admin.post(`/sms/${kind}`, { name, spec });
  expect(answer.body).toHaveProperty('object');
  return (answer.body as { object: { id: string } }).object.id;
}

/** Passes the agent's results to the manager, and returns the monitor's state. */
async function report(): Promise<string> {
  const { app } = cluster.manager;
  await hearNode(app, FIRST, async (document) => {
    await part.reconcile(document);
    return part.report();
  });
  await app.get(MonitorWatch, { strict: false }).work();
  return ((await cluster.admin.get(`/sms/monitors/${id}`)).body as { status: { state: string } }).status.state;
}
const notices = () => cluster.database.rows('SELECT recipient, body FROM sms.message ORDER BY body, recipient');

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([
    { id: FIRST, name: 'sms-1', role: 'sms', address: '10.77.0.51' },
    { id: SECOND, name: 'sms-2', role: 'sms', address: '10.77.0.52' },
  ]);
  await cluster.database.rows('UPDATE machine SET facts = $1', [
    JSON.stringify({ agentVersion: '0.4.0', links: [], sections: KNOWN_SECTIONS }),
  ]);
  port = await freePort();
  await once(host.listen(port, '127.0.0.1'), 'listening');
  groupId = await create('groups', 'ops', { members: [{ number: '+44 7700 900001' }, { number: '0044 7700 900002' }] });
  const checks = [{ kind: 'tcp', port, intervalMs: 1000, timeoutMs: 1000, rise: 1, fall: 3 }];
  id = await create('monitors', 'router', { host: 'localhost', group: 'ops', checks });
});
afterAll(async () => {
  part.stop();
  host.close();
  await cluster.stop();
});

describe('a host monitor', () => {
  it('notifies nobody while one node reaches the host', async () => {
    await expect.poll(report).toBe('up');
    await hearNode(cluster.manager.app, SECOND, () => Promise.resolve({ hostMonitors: [{ id, failure: 'refused' }] }));
    expect([await report(), await notices()]).toEqual(['up', []]);
  });

  it('notifies each member once when the host fails, also across a restart of the manager', async () => {
    host.close();
    await expect.poll(report).toBe('down');
    await cluster.manager.stop();
    await cluster.startNextManager();
    await report();
    const body = expect.stringMatching(/^DOWN router \(localhost\): .*refused/) as string;
    expect(await notices()).toEqual([
      { recipient: '447700900001', body },
      { recipient: '447700900002', body },
    ]);
  });

  it('reports the recovery, but not right after the previous notice', async () => {
    await cluster.database.rows(`UPDATE sms.monitor_notice SET at = now() + interval '1 hour'`);
    host.listen(port, '127.0.0.1');
    await expect.poll(report).toBe('up');
    expect(await notices()).toHaveLength(2);
    await cluster.database.rows(`UPDATE sms.monitor_notice SET at = now() - interval '61 seconds'`);
    await report();
    expect((await notices()).slice(2)).toMatchObject([
      { body: 'UP router (localhost)' },
      { body: 'UP router (localhost)' },
    ]);
  });

  it('needs a port, and keeps its group from being deleted', async () => {
    const { admin } = cluster;
    expect(
      JSON.stringify((await admin.patch(`/sms/monitors/${id}`, { spec: { checks: [{ kind: 'http' }] } })).body),
    ).toContain('/spec/checks/0/port');
    expect((await admin.delete(`/sms/groups/${groupId}`)).status).toBe(409);
  });
});
