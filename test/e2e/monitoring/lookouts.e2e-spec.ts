import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { AgentProcess } from '../harness/agent-process.js';
import { TestCluster } from '../harness/cluster.js';
import { MailServer } from '../harness/mail-server.js';
import { queueTls } from '../harness/queue-tls.js';

const PATIENCE = { timeout: 60_000 };
const SECRETS = /pa55word|c0mmunity/;

let cluster: TestCluster;
let witness: AgentProcess;
let web: AgentProcess;
const [calls, traps]: [string[], string[]] = [[], []];
const mailServer = new MailServer();
const receiver = createSocket('udp4', (packet) => traps.push(packet.toString()));
const provider = createServer((request, response) => {
  calls.push(decodeURIComponent(request.url ?? ''));
  response.end();
});

const ofOutage = (texts: readonly string[]): string[] => texts.filter((text) => text.includes('gets no response'));
const documentOf = ({ stateDir }: AgentProcess): Promise<string> =>
  readFile(join(stateDir, 'machine-state.json'), 'utf8');

async function joined(name: string, role: string): Promise<AgentProcess> {
  const agent = await AgentProcess.start(cluster.stores.dir, name);
  const body = { joinKey: await agent.setup(), name, roles: [role], acceptWarnings: true };
  expect(await cluster.ended(await cluster.admin.post('/nodes', body)), agent.log).toMatchObject({ error: null });
  return agent;
}

beforeAll(async () => {
  cluster = await TestCluster.startJoinable(queueTls, {
    DIRECTORATE_LOOKOUT_SECONDS: '15',
    DIRECTORATE_WEBHOOK_NETWORKS: '127.0.0.1/32',
  });
  [web, witness] = await Promise.all([joined('web', 'app-server'), joined('third', 'witness')]);
  await once(provider.listen(0, '127.0.0.1'), 'listening');
  await once(receiver.bind(0, '127.0.0.1'), 'listening');
});
afterAll(async () => {
  await Promise.all([web.kill(), witness.kill()]);
  await cluster.stop();
  provider.close();
  receiver.close();
  await mailServer.close();
});

it('gives the secrets of the notification channels to trusted watchdogs only', async () => {
  const url = `http://127.0.0.1:${(provider.address() as AddressInfo).port}/?to={to}&key={secret}&text={text}`;
  const spec = {
    enabled: true,
    emails: ['admin@shop.example'],
    phones: ['+447700900123'],
    mail: await mailServer.listen(),
    provider: { url, secret: 'pa55word' },
    snmp: { receivers: [`127.0.0.1:${receiver.address().port}`], community: 'c0mmunity' },
  };
  expect((await cluster.admin.patch('/alarms/notification', { spec })).status).toBe(200);
  await expect.poll(() => documentOf(witness), PATIENCE).toMatch(SECRETS);
  await expect.poll(() => documentOf(web), PATIENCE).toContain('admin@shop.example');
  expect(await documentOf(web)).not.toMatch(SECRETS);
  for (const table of ['machine_state', 'command'])
    expect(JSON.stringify(await cluster.manager.query(`SELECT * FROM ${table}`))).not.toMatch(SECRETS);
});

it('notifies once that no manager is running, and that a manager is back', async () => {
  await cluster.restart(async () => {
    await expect.poll(() => web.log, PATIENCE).toContain('the watchdog on another node has sent the alarm');
    expect(ofOutage(mailServer.mails)).toEqual([expect.stringContaining('UTC  third gets no response')]);
    expect(ofOutage(traps)).toEqual([expect.stringMatching(/c0mmunity[^]*manager-silent/)]);
  });
  await expect
    .poll(() => ofOutage(mailServer.mails).slice(1), PATIENCE)
    .toEqual([expect.stringContaining('Resolved after')]);
  expect(ofOutage(calls)).toEqual([expect.stringContaining('to=447700900123&key=pa55word')]);
}, 150_000);

it('informs the watchdogs of a mute and of manager maintenance, and withdraws the secrets', async () => {
  await cluster.manager.query(`UPDATE machine SET roles = '{manager}', is_in_maintenance = true WHERE name = 'web'`);
  await cluster.admin.patch('/alarms/notification', { spec: { muteMinutes: 5 } });
  await expect.poll(() => documentOf(witness), PATIENCE).toMatch(/"mutedUntil": ?"[^]*"isInMaintenance": ?true/);
  await cluster.admin.patch('/alarms/notification', { spec: { enabled: false } });
  await expect.poll(() => documentOf(witness), PATIENCE).not.toMatch(SECRETS);
});
