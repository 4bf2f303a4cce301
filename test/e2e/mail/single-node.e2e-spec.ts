import { DataSource } from 'typeorm';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { MailPlacementWatch } from '../../../apps/manager/src/mail/placement/placement-watch.js';
import { MailPlacement1799100700000 } from '../../../migrations/1799100700000-mail-placement.js';
import { TestCluster } from '../harness/cluster.js';
import { MailNode } from '../harness/mail-node.js';
import { queueTls } from '../harness/queue-tls.js';
import { runCli } from '../redundancy/command-line.js';

const PATIENT = { timeout: 60_000 };
const ADDRESS = '10.77.0.25';
let cluster: TestCluster;
let nodes: [MailNode, MailNode, MailNode];

const cli = (line: string): Promise<string> => runCli(cluster.manager, cluster.stores, line, 0);
const readService = async () => (await cluster.admin.get('/mail-services')).text;
const listSections = ({ document }: MailNode) =>
  (['singleMail', 'writerRoles', 'arbiter'] as const).filter((name) => document?.sections?.[name]).join(' ');
const expectSections = (...expected: string[]) => expect.poll(() => nodes.map(listSections), PATIENT).toEqual(expected);

async function setMailRole({ machine }: MailNode, hasRole: boolean): Promise<void> {
  const roles = hasRole ? ['app-server', 'mail'] : ['app-server'];
  expect((await cluster.admin.patch(`/nodes/${machine.id}`, { spec: { roles } })).status).toBeLessThan(300);
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  nodes = await MailNode.joinThree(cluster.manager, cluster.stores);
  await cluster.setUp();
  const spec = { kind: 'external', servers: ['10.77.0.40'], path: '/www' };
  await cluster.admin.post('/stores', { name: 'main', spec });
  await cli('login');
});
afterAll(async () => {
  for (const node of nodes) await node.leave();
  await cluster.stop();
});

it('gives the only mail node the service without an arbiter, and reserves the address', async () => {
  await setMailRole(nodes[0], true);
  await cli(`mail services add main --host-name mail.hosting.example --address ${ADDRESS} --store main`);
  await expectSections('singleMail', '', '');
  expect(await readService()).toContain('"state":"down"');
  nodes[0].mailServer = { state: 'serving', detail: '', queuedCount: 0 };
  await expect.poll(readService, PATIENT).toContain('"state":"up"');
  expect((await cluster.admin.post('/addresses', { spec: { address: ADDRESS } })).text).toContain('mail service main');
});

it('says that mail would be lost with that node', async () => {
  expect(await cli('redundancy what-if node-1')).toContain('The mail service has no standby.');
  const removal = await cluster.admin.delete(`/nodes/${nodes[0].machine.id}`);
  expect(removal.text).toContain('no node runs the mail service main');
});

it('keeps serving alone while the voters have no majority', async () => {
  await setMailRole(nodes[1], true);
  await expectSections('singleMail arbiter', 'arbiter', 'arbiter');
  await expect.poll(readService, PATIENT).toContain('node-2 becomes a standby once the voters have a majority.');
});

it('starts on another node only after the first has confirmed its stop', async () => {
  nodes[0].stuckAt = { appliedRevision: nodes[0].document?.revision ?? 0 };
  await setMailRole(nodes[0], false);
  await cluster.manager.app.get(MailPlacementWatch, { strict: false }).work();
  expect(await readService()).toContain('node-2 waits until node-1 confirms');
  await expectSections('', '', '');
  nodes[0].stuckAt = null;
  await expectSections('', 'singleMail', '');
});

it('keeps the role that a single mail node had before the update', async () => {
  const { manager } = cluster;
  const setRecord = (fields: object) =>
    manager.query(`UPDATE mail_placement SET record = record || '${JSON.stringify(fields)}'`);
  await setRecord({ singleId: null, candidateIds: [nodes[1].machine.id], needsArbiter: true, keepsRole: true });
  await cli('mail services update main --host-name mx.hosting.example');
  await expectSections('arbiter', 'writerRoles arbiter', 'arbiter');
  const before = await manager.query('SELECT record FROM mail_placement');
  const [migration, runner] = [new MailPlacement1799100700000(), manager.app.get(DataSource).createQueryRunner()];
  await runner.manager.transaction(() => migration.down(runner).then(() => migration.up(runner)));
  await runner.release();
  expect(await manager.query('SELECT record FROM mail_placement')).toEqual(before);
});
