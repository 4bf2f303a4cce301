import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { MaintenanceReadiness } from '../../../apps/manager/src/nodes/maintenance/maintenance-readiness.js';
import { TestCluster } from '../harness/cluster.js';
import { newestDocuments } from '../harness/documents.js';
import { MailNode } from '../harness/mail-node.js';
import { queueTls } from '../harness/queue-tls.js';
import { runCli } from '../redundancy/command-line.js';

const OWN = '10.77.0.11';
let cluster: TestCluster;
let nodes: [MailNode, MailNode, MailNode];

const cli = (line: string, status = 0): Promise<string> => runCli(cluster.manager, cluster.stores, line, status);
const documentOf = async ({ machine }: MailNode) => (await newestDocuments(cluster.manager)).get(machine.id);
const readPurposes = () => cluster.manager.query(`SELECT purpose FROM address WHERE address = '${OWN}'`);

/** Returns the text of the answer. */
async function addService(spec: object, ...servers: object[]): Promise<string> {
  const realServers = servers.map((server) => ({ spec: server }));
  return (
    await cluster.admin.post('/virtual-services', {
      name: 'tried',
      spec: { protocol: 'tcp', address: OWN, ...spec },
      realServers,
    })
  ).text;
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  nodes = await MailNode.joinThree(cluster.manager, cluster.stores);
  await cluster.setUp();
  // The first node is the manager's host.
  await cluster.manager.query(`UPDATE cluster SET quorum_ip = '${OWN}'; UPDATE address SET address = '${OWN}'`);
  await cluster.admin.post('/stores', {
    name: 'main',
    spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' },
  });
  await cli('login');
  await cli('nodes update node-1 --roles director,app-server,dns,mail');
  await cli('nodes update node-2 --roles director,app-server,mail');
  await cli('director-settings update --failover on');
});
afterAll(async () => {
  for (const node of nodes) await node.leave();
  await cluster.stop();
});

it("takes a node's address only if that node is named", async () => {
  const add = async (spec: object) => (await cluster.admin.post('/addresses', { spec })).text;
  expect(await add({ address: OWN })).toContain('--node node-1');
  expect(await add({ address: OWN, nodeId: nodes[1].machine.id })).toContain('is not an address of node-2');
});

it('shares the quorum IP, which stays reserved after a removal', async () => {
  await cli(`addresses add ${OWN} --node node-1`);
  expect(await readPurposes()).toEqual([{ purpose: 'virtual-ip' }]);
  await cli(`addresses remove ${OWN}`);
  expect(await readPurposes()).toEqual([{ purpose: 'quorum-ip' }]);
});

it('is added by a document', async () => {
  const file = join(cluster.stores.dir, 'address.yaml');
  await writeFile(file, `kind: address\nspec: { address: ${OWN}, nodeId: node-1 }\n`);
  await cli(`apply -f ${file} --yes`);
  expect(await cli('addresses list')).toContain('node-address');
  expect(await cli(`apply -f ${file} --yes`)).toContain('nothing was changed');
});

it('does not become a virtual IP again through a revision from before a recovery', async () => {
  await cluster.manager.query('UPDATE address SET node_id = NULL');
  await cli(`addresses update ${OWN} --description before`);
  const [{ number }] = (await cluster.manager.query('SELECT max(number) AS number FROM configuration_revision')) as [
    { number: number },
  ];
  await cluster.manager.query(`UPDATE address SET node_id = '${nodes[0].machine.id}'`);
  await cli(`addresses update ${OWN} --description after`);
  expect(await cli(`revisions restore ${number} --dry-run`, 5)).toContain(`${OWN} would become a virtual IP`);
  await cli(`addresses update ${OWN} --description later`);
  await cli(`revisions restore ${number + 1} --dry-run`);
});

it('gets another owner if that node has the address', async () => {
  await cli('addresses add 10.77.0.12 --node node-2');
  onTestFinished(async () => {
    await cli('addresses remove 10.77.0.12');
  });
  await cluster.manager.query(`UPDATE address SET node_id = '${'7'.repeat(26)}' WHERE address = '10.77.0.12'`);
  await cli('addresses update 10.77.0.12 --node node-2');
  expect(await cli('addresses show 10.77.0.12')).toContain(nodes[1].machine.id);
});

it.each([
  ['/dns-services', { nameServers: ['ns.hosting.example'], contact: 'dns@hosting.example' }],
  ['/mail-services', { hostName: 'mail.hosting.example', store: 'main' }],
])('is not the default of %s in a pair', async (path, spec) => {
  const pair = {
    id: '6'.repeat(26),
    phase: 'starting',
    prefixLength: 24,
    inheritedIp: null,
    fallback: 'manual',
    stableSeconds: 60,
    address: '10.77.0.200',
    primaryId: nodes[0].machine.id,
    secondaryId: nodes[1].machine.id,
  };
  await cluster.manager.query(`UPDATE cluster SET manager_pair = '${JSON.stringify(pair)}'`);
  const { text } = await cluster.admin.post(`${path}?dryRun=true`, { name: 'main', spec });
  await cluster.manager.query('UPDATE cluster SET manager_pair = NULL');
  expect(text).toContain('is required, because a node address cannot fail over');
});

it('serves sites, DNS and mail there without a virtual service, a writer role or failover', async () => {
  await cli('sites add shop.example --user shop');
  await cli('dns services add main --name-servers ns.hosting.example --contact dns@hosting.example');
  await cli('mail services add main --host-name mail.hosting.example --store main');
  const document = await documentOf(nodes[0]);
  expect(document).toMatchObject({
    addresses: [],
    director: { virtualServices: [] },
    sections: { dns: { addresses: [OWN] }, mail: { address: OWN }, singleMail: { prefixLength: null } },
  });
  expect([document?.sections?.failover, document?.sections?.writerRoles]).toEqual([undefined, undefined]);
  expect(await cli('redundancy what-if node-1')).toContain('own address, which cannot move');
  const { consequences } = await cluster.manager.app
    .get(MaintenanceReadiness, { strict: false })
    .assess(nodes[0].machine.id);
  expect(consequences).toContainEqual(expect.objectContaining({ name: OWN, outcome: 'lost' }));
});

it.each([
  [
    'direct routing',
    { port: 8080 },
    { address: '10.77.0.13', forwardingMethod: 'direct-routing' },
    'must be masquerading',
  ],
  ['the balanced endpoint as its server', { port: 8080 }, { address: OWN }, 'is itself balanced'],
  ['the port of SSH', { port: 22 }, { address: '10.77.0.13' }, 'would cut node-1 off'],
])('refuses a service with %s', async (_name, spec, server, message) => {
  expect(await addService(spec, server)).toContain(message);
});

it('balances there on that node only, by masquerading', async () => {
  await cli(`services add app tcp/${OWN}:8080`);
  await cli('servers add app --node node-3');
  expect((await documentOf(nodes[0]))?.director?.virtualServices).toHaveLength(1);
  expect((await documentOf(nodes[1]))?.director?.virtualServices).toEqual([]);
  expect((await documentOf(nodes[2]))?.realServer).toEqual([
    { method: 'masquerading', address: '10.77.0.13', port: 8080, protocol: 'tcp', directorIp: OWN },
  ]);
});

it("keeps the other director's health checks independent of that node", async () => {
  await cli('addresses add 10.77.0.80');
  await cli('sites add blog.example --user blog');
  expect((await documentOf(nodes[2]))?.realServer).toContainEqual(
    expect.objectContaining({ directorIp: OWN, checkedBy: ['10.77.0.12'] }),
  );
  expect(await addService({ port: 80 }, { address: '10.77.0.13' })).toContain('has a real server of web-10-77-0-80');
});

it('shows its sites as down if its node is no app server', async () => {
  await cluster.manager.query(`UPDATE machine SET roles = array_remove(roles, 'app-server') WHERE name = 'node-1'`);
  await cli(`addresses update ${OWN} --description unserved`);
  await expect.poll(() => cli('sites show shop'), { timeout: 10_000 }).toContain('does not have the role app-server');
});

it('gives the address of a removed node to no other, and shows its sites as down', async () => {
  await cli(`dns services update main --addresses ${OWN},10.77.0.80`);
  const refusal = await cluster.admin.delete(`/nodes/${nodes[0].machine.id}?force=true`);
  expect(refusal.text).toContain(`clients may get no answer at ${OWN}`);
  await cli('nodes remove node-1 --force --confirm node-1 --wait');
  expect(await cli('dns services list')).not.toContain(OWN);
  expect(await cli('sites show shop')).toContain('belongs to a node that was removed');
  const document = await documentOf(nodes[1]);
  expect(document?.addresses.map(({ address }) => address)).toEqual(['10.77.0.80']);
  expect(document?.sections?.singleMail).toBeUndefined();
});
