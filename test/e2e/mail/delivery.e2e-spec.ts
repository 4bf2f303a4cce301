import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Answer, decode, encode } from 'dns-packet';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { HostKeyWatch } from '../../../apps/manager/src/mail/delivery/host-key-watch.js';
import { MovedDomainWatch } from '../../../apps/manager/src/mail/delivery/moved-domain-watch.js';
import type { ApiClient } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { MailNode } from '../harness/mail-node.js';
import { queueTls } from '../harness/queue-tls.js';
import { runCli } from '../redundancy/command-line.js';

type MailRecord = Schemas['MailRecordView'];

const PATIENT = { timeout: 30_000 };
const HOST_NAME = 'mail.hosting.example';
const ONE_TIME = 'good for one login';
const SERVER_FAILURE = 2;
const PTR: Answer = { type: 'PTR', name: '25.113.0.203.in-addr.arpa', data: HOST_NAME };

let cluster: TestCluster;
let nodes: [MailNode, MailNode, MailNode];
let customer: ApiClient;
let published: Answer[] = [];
let failingName = '';
const paths = { service: '', shop: '', blog: '' };
const nameServer = createSocket('udp4').on('message', (bytes, { port, address }) => {
  const { id, questions = [] } = decode(bytes);
  const answers = published.filter(({ type, name }) => type === questions[0]?.type && name === questions[0].name);
  const flags = questions[0]?.name === failingName ? SERVER_FAILURE : 0;
  nameServer.send(encode({ type: 'response', id, flags, questions, answers }), port, address);
});

const cli = (line: string, expected = 0): Promise<string> => runCli(cluster.manager, cluster.stores, line, expected);
const readSection = () => nodes[0].document?.sections?.mail;
const readRecords = async (path: string) =>
  ((await cluster.admin.get(path)).body as { status: { records: MailRecord[] } }).status.records;

async function create(path: string, body: object): Promise<string> {
  const answer = await cluster.admin.post(path, body);
  if (answer.status >= 300) throw new Error(answer.text);
  return (answer.body as { object: { id: string } }).object.id;
}

function toAnswers({ name, type, value }: MailRecord): Answer[] {
  const [preference, exchange = ''] = value.split(' ');
  if (type === 'MX') return [{ type, name, data: { preference: Number(preference), exchange } }];
  if (type === 'TXT') return [{ type, name, data: value.match(/.{1,255}/g) ?? [] }];
  return type === 'A' ? [{ type, name, data: value }] : [];
}

async function publish(): Promise<void> {
  published = [PTR, ...[...(await readRecords(paths.service)), ...(await readRecords(paths.shop))].flatMap(toAnswers)];
}

beforeAll(async () => {
  await once(nameServer.bind(0, '127.0.0.1'), 'listening');
  cluster = await TestCluster.start({ redisTls: queueTls });
  const { admin, manager } = cluster;
  nodes = await MailNode.joinThree(manager, cluster.stores);
  await cluster.setUp();
  await admin.patch(`/nodes/${nodes[0].machine.id}`, { spec: { roles: ['app-server', 'mail'] } });
  await create('/addresses', { spec: { address: '192.0.2.80' } });
  await create('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  const nameServers = `127.0.0.1:${nameServer.address().port}`;
  await create('/certificate-authorities', {
    name: 'ca',
    spec: { directoryUrl: `https://${nameServers}/`, nameServers },
  });
  const spec = { hostName: HOST_NAME, address: '10.77.0.25', publicAddress: '203.0.113.25', store: 'main' };
  paths.service = `/mail-services/${await create('/mail-services', { name: 'main', spec })}`;
  const siteIds: string[] = [];
  for (const site of ['shop', 'blog'] as const) {
    siteIds.push(await create('/sites', { name: site, spec: { domains: [`${site}.example`] } }));
    paths[site] = `/mail-domains/${await create('/mail-domains', { site, name: `${site}.example`, spec: {} })}`;
  }
  const user = await admin.post('/users', { name: 'owner', password: ONE_TIME, spec: { role: 'customer' } });
  const items = [{ resource: 'site', id: siteIds[0], scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  customer = await manager.firstLogIn('owner', ONE_TIME, 'a password of their own');
  await cli('login');
});
afterAll(async () => {
  for (const node of nodes) await node.leave();
  await cluster.stop();
  nameServer.close();
});

describe('the delivery check', () => {
  it('fails until the DNS has the listed records', async () => {
    const report = await cli('mail domains check shop shop.example', 6);
    for (const topic of ['mx', 'spf', 'dkim', 'helo', 'reverse-dns'])
      expect(report).toMatch(new RegExp(` ${topic} +problem`));
    expect(await cli('mail services records')).toMatch(/^mail\.hosting\.example +A +203\.0\.113\.25$/m);
    await publish();
    const passed = await cli('mail domains check shop shop.example');
    expect(passed.match(/\S+(?= +warning)/g)).toEqual(['certificate', 'certificate', 'postmaster']);
    expect(passed).toMatch(/^mail\.shop\.example +certificate/m);
    expect(await cli('mail services check')).not.toContain('shop.example');
  });

  it('is open to a customer for their own domain only', async () => {
    const answers = [paths.shop, paths.blog, paths.service].map((path) => customer.post(`${path}/checks`, {}));
    expect((await Promise.all(answers)).map(({ status }) => status)).toEqual([200, 403, 403]);
    for (const path of [paths.blog, paths.service])
      expect((await customer.post(`${path}/dkim-rollover`, { step: 'start' })).status).toBe(403);
  });

  it('knows whether the postmaster can be reached', async () => {
    expect(await cli(`mail services update main --contact admin@${HOST_NAME}`, 1)).toContain('no mailboxes');
    await cli('mail services update main --contact admin@shop.example');
    expect(await cli('mail services check')).toMatch(/postmaster +warning .*has no mailbox/);
    await cli('mail mailboxes add shop admin@shop.example');
    expect(await cli('mail services check')).toMatch(/postmaster +ok/);
    await expect
      .poll(readSection, PATIENT)
      .toMatchObject({ contact: 'admin@shop.example', publicAddress: '203.0.113.25' });
  });
});

describe('a DKIM key', () => {
  const PRIVATE_KEY: unknown = expect.stringContaining('PRIVATE KEY');
  const readDomain = () => readSection()?.domains[0];

  it('is replaced only once the DNS has the new one, and an undo brings the former one back', async () => {
    const rotate = 'mail domains rotate-key shop shop.example';
    const formerPem = readDomain()?.dkimKeyPem;
    expect(await cli(`${rotate} --finish`, 5)).toContain('No rollover');
    await cli(rotate);
    await expect.poll(() => readDomain()?.nextDkimKey?.keyPem, PATIENT).toEqual(PRIVATE_KEY);
    const { selector = '', keyPem } = readDomain()?.nextDkimKey ?? {};
    expect(await cli(rotate)).toContain('No change was needed');
    await cli('mail domains update shop shop.example --sign-only');
    await cli('mail domains update shop shop.example --accept-mail');
    const file = join(cluster.stores.dir, 'export.yaml');
    await writeFile(file, await cli('export'));
    expect(await cli(`apply -f ${file}`)).toContain('nothing was changed');

    expect(await cli(`${rotate} --finish`, 5)).toContain(`no TXT record ${selector}._domainkey.shop.example`);
    await publish();
    const finished = await cluster.admin.post(`${paths.shop}/dkim-rollover`, { step: 'finish' });
    await expect.poll(readDomain, PATIENT).toMatchObject({ dkimSelector: selector, dkimKeyPem: keyPem });
    expect(readDomain()?.nextDkimKey).toBeUndefined();
    expect(await cli('mail domains records shop shop.example')).not.toContain('directorate._domainkey');

    await cli(`revisions undo ${(finished.body as { revision: number }).revision}`);
    await expect.poll(readDomain, PATIENT).toMatchObject({ dkimKeyPem: formerPem, nextDkimKey: { selector } });
  });

  it('of the host name is replaced in the same way, and is stored encrypted', async () => {
    await cli('mail services rotate-key');
    await expect
      .poll(() => readSection()?.dkimKeys, PATIENT)
      .toMatchObject([{ keyPem: PRIVATE_KEY }, { keyPem: PRIVATE_KEY }]);
    const next = readSection()?.dkimKeys?.[1];
    const tables = ['mail_host_keys', 'site_object', 'machine_state', 'shared_object', 'audit_entry'];
    const sql = tables.map((table) => `SELECT to_jsonb(t) FROM ${table} t`).join(' UNION ALL ');
    expect(JSON.stringify(await cluster.manager.query(sql))).not.toContain('PRIVATE KEY');
    await cli('mail services rotate-key --finish', 5);
    await publish();
    await cli('mail services rotate-key --finish');
    await expect.poll(() => readSection()?.dkimKeys, PATIENT).toEqual([next]);
  });

  it('is created for a service of release 0.3', async () => {
    await cluster.manager.query('DELETE FROM mail_host_keys');
    await cluster.manager.app.get(HostKeyWatch, { strict: false }).work();
    await expect
      .poll(() => readSection()?.dkimKeys, PATIENT)
      .toEqual([{ selector: 'directorate', keyPem: PRIVATE_KEY }]);
  });
});

describe('a mail domain whose MX record leads to another provider', () => {
  const lead = async (...exchanges: string[]) => {
    published = [
      { type: 'A', name: 'mail.shop.example', data: '203.0.113.25' },
      { type: 'A', name: 'mx.provider.example', data: '198.51.100.1' },
      ...exchanges.flatMap((value) => toAnswers({ type: 'MX', name: 'shop.example', value })),
    ];
    await cluster.manager.app.get(MovedDomainWatch, { strict: false }).work();
  };
  const listMoved = () => readSection()?.domains.flatMap(({ domain, hasMoved }) => (hasMoved ? [domain] : []));

  it('is named to the mail nodes, and stays so while its DNS fails', async () => {
    await lead(`20 ${HOST_NAME}`, '10 mx.provider.example');
    await expect.poll(listMoved, PATIENT).toEqual(['shop.example']);
    failingName = 'shop.example';
    await lead(`10 ${HOST_NAME}`);
    failingName = '';
    expect(await cluster.manager.query('SELECT domain FROM moved_mail_domain')).toEqual([{ domain: 'shop.example' }]);
  });

  it.each([[[`10 ${HOST_NAME}`]], [['10 mail.shop.example', '20 mx.provider.example']], [[]]])(
    'stays in the cluster again with the records %j',
    async (records: string[]) => {
      await lead('10 mx.provider.example');
      await expect.poll(listMoved, PATIENT).toEqual(['shop.example']);
      await lead(...records);
      await expect.poll(listMoved, PATIENT).toEqual([]);
    },
  );
});
