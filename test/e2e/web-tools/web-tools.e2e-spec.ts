import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { Clock } from '../../../apps/manager/src/platform/config/clock.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { readItems } from '../../../apps/manager/src/node-recovery/read-parts.js';
import { problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { addOwnedSite, type OwnedSite, requireAccepted } from '../harness/hosting-provider.js';
import { MailNode } from '../harness/mail-node.js';
import { queueTls } from '../harness/queue-tls.js';
import { runCli } from '../redundancy/command-line.js';

const PATIENT = { timeout: 60_000, interval: 500 };
let cluster: TestCluster;
let nodes: [MailNode, MailNode, MailNode];
let shop: OwnedSite;
const ids = { database: '', service: '' };

const cli = (line: string): Promise<string> => runCli(cluster.manager, cluster.stores, line, 0);
const add = (path: string, spec: object) => requireAccepted(cluster.admin.post(path, { name: 'main', spec }));
const askForLink = () => shop.owner.post(`/databases/${ids.database}/link`, {});
const redeem = (url: string) =>
  cluster.manager.stranger().post('/database-sessions', { token: new URL(url).hash.slice(1) });

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  nodes = await MailNode.joinThree(cluster.manager, cluster.stores);
  await cluster.setUp();
  await cluster.admin.patch(`/nodes/${nodes[0].machine.id}`, { spec: { roles: ['app-server', 'mail'] } });
  await cluster.admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await add('/stores', { kind: 'external', servers: ['10.77.0.40'], path: '/www' });
  await cli('login');
});
afterAll(async () => {
  for (const node of nodes) await node.leave();
  await cluster.stop();
});

describe('Adminer and webmail', () => {
  it('say what is missing, and name no node to an owner', async () => {
    await cli('service-domains add webmail --service webmail --domain webmail.hosting.example');
    expect(await cli('service-domains tools')).toMatch(/Adminer is not set up[^]*needs the mail service/);
    await add('/mail-services', { hostName: 'mail.hosting.example', address: '10.77.0.25', store: 'main' });
    expect(await cli('service-domains tools')).toContain('needs a database service');
    ids.service = await add('/database-services', { nodeId: nodes[0].machine.id });
    shop = await addOwnedSite(cluster, 'shop');
    ids.database = await requireAccepted(shop.owner.post('/databases', { site: 'shop', name: 'shop_wp', spec: {} }));
    expect(problemOf(await askForLink()).detail).toBe('Adminer is not set up. Ask your hosting provider.');

    await cli('service-domains add adminer --service adminer --domain db.hosting.example');
    for (const node of nodes) node.webTools = [{ name: 'adminer', problem: null }];
    nodes[1].webTools = [{ name: 'adminer', problem: 'Adminer is starting' }];
    await expect.poll(() => cli('service-domains tools'), PATIENT).toContain('On node-2, Adminer is starting.');
    expect(problemOf(await askForLink()).detail).toMatch(/^Adminer is unavailable right now/);
    nodes[1].webTools = nodes[0].webTools;
    await expect.poll(() => cli('service-domains tools'), PATIENT).toContain('runs at https://db.hosting.example/');
  });

  it('accept a link once and for a minute, and record who asked for it', async () => {
    const { url } = (await askForLink()).body as { url: string };
    expect((await Promise.all([redeem(url), redeem(url)])).map(({ status }) => status).sort((a, b) => a - b)).toEqual([
      200, 401,
    ]);
    expect((await cluster.admin.get('/audit?action=database.open')).text).toContain(shop.userId);

    const late = await cli('databases open shop shop_wp');
    const now = vi.spyOn(cluster.manager.app.get(Clock), 'now').mockImplementation(() => new Date(Date.now() + 61_000));
    const { status } = await redeem(late);
    now.mockRestore();
    expect(status).toBe(401);
  });

  it('have their secrets on the nodes, but not in PostgreSQL', async () => {
    await expect.poll(() => nodes[0].document?.sections?.webTools?.adminer, PATIENT).toBeDefined();
    const { adminer, webmail } = nodes[0].document?.sections?.webTools ?? {};
    const [row] = await cluster.manager.query<{ dump: string }>(
      `SELECT schema_to_xml('public', false, false, '')::text AS dump`,
    );
    const secrets = [adminer?.key, webmail?.key, webmail?.database.password].map(String);
    expect(new Set(secrets.filter((secret) => /^[\da-f]{64}$/.test(secret))).size).toBe(3);
    expect(secrets.filter((secret) => row?.dump.includes(secret) !== false)).toEqual([]);
  });

  it("keep webmail's database from sites, and include it in a recovery", async () => {
    const name = `webmail_${ids.service.toLowerCase()}`;
    expect(problemOf(await shop.owner.post('/databases', { site: 'shop', name, spec: {} })).detail).toContain(
      'reserved for Adminer and webmail',
    );
    const { reader } = cluster.manager.app.get(Transactor);
    expect(await readItems(reader, { id: ids.service, kind: 'database-service', name: 'main' })).toMatchObject([
      { name: 'shop_wp' },
      { name },
    ]);
  });

  it('give their users and database ids that nothing else in the document has', () => {
    const { sites, databaseServers = [] } = nodes[0].document?.sections ?? {};
    const parts = databaseServers.flatMap((server) => [server, ...server.databases, ...server.users]);
    expect(new Set([...(sites?.served ?? []), ...parts].map(({ id }) => id)).size).toBe(6);
  });

  it("redeem links outside of the low limit for an address's logins", async () => {
    const login = await cluster.manager.stranger().post('/own-mailbox', {});
    const link = await redeem('https://db.hosting.example/#unknown');
    expect(Number(link.headers['ratelimit-limit'])).toBe(100 * Number(login.headers['ratelimit-limit']));
  });

  it("have a mailbox's contacts erased with its messages or its site, and not by a removal", async () => {
    const readErasures = () => nodes[0].document?.sections?.databaseServers?.[0]?.webmail?.erasures;
    const address = 'ada@club.example';
    for (const node of nodes) node.agentVersion = '0.5.0';
    const club = await addOwnedSite(cluster, 'club');
    const siteId = club.id;
    const mailbox = { site: 'club', name: address, spec: { password: 'a long password for tests' } };
    await requireAccepted(cluster.admin.post('/mailboxes', mailbox));
    await cli(`mail mailboxes remove club ${address}`);
    await expect.poll(async () => (await cluster.admin.post('/mailboxes', mailbox)).status, PATIENT).toBeLessThan(300);
    nodes[0].mailServer = { state: 'serving', detail: '', queuedCount: 0 };
    const erase = (generation: number) => club.owner.post(`${club.path}/stored-mail/erase`, { address, generation });
    await expect.poll(async () => (await erase(1)).status, PATIENT).toBe(202);
    expect((await erase(2)).status).toBe(409);
    await expect.poll(readErasures, PATIENT).toMatchObject([{ siteId, address, generation: 1 }]);
    expect(nodes[0].document?.sections?.databaseServers?.[0]?.webmail?.database).toBe(
      `webmail_${ids.service.toLowerCase()}`,
    );

    await requireAccepted(cluster.admin.delete(club.path, { 'if-match': '*' }));
    expect(await cluster.manager.query('SELECT FROM webmail_erasure')).toHaveLength(1);
    await cluster.admin.post(`${club.path}/purge`, { confirm: 'club' });
    await expect.poll(readErasures, PATIENT).toHaveLength(2);
    expect(readErasures()?.[0]).toEqual({ siteId, address: null, generation: null, at: expect.any(String) as string });
  });

  it('give no link for a suspended site', async () => {
    await cluster.admin.patch(shop.path, { spec: { state: 'suspended' } });
    expect(problemOf(await cluster.admin.post(`/databases/${ids.database}/link`, {})).detail).toContain('is suspended');
  });

  it('keep the database service with the contacts from being removed while webmail is on', async () => {
    await cluster.admin.patch(shop.path, { spec: { state: 'active' } });
    await cli('databases remove shop shop_wp');
    await cluster.manager.query('UPDATE database_claim SET purged_at = now()');
    const remove = () => cluster.admin.delete(`/database-services/${ids.service}`, { 'if-match': '*' });
    expect(problemOf(await remove()).detail).toContain('contacts');
    await cli('service-domains remove webmail');
    expect((await remove()).status).toBeLessThan(300);
  });
});
