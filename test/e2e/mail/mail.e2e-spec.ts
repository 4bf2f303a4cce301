import { X509Certificate } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { matchesPasswordHash } from '#libs/uploads';
import { MachineQuestions } from '../../../apps/manager/src/fleet/commands/machine-questions.js';
import { MailServiceWatch } from '../../../apps/manager/src/mail/status/mail-service-watch.js';
import { renderFamilies } from '../../../apps/manager/src/monitoring/metrics/exposition.js';
import { MailFamilies } from '../../../apps/manager/src/monitoring/metrics/mail-families.js';
import { SYSTEM_ACTOR } from '../../../apps/manager/src/platform/actor/system-actor.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { CPANEL, FOREIGN_HASH, MailNode, QUEUED } from '../harness/mail-node.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';
import { runCli } from '../redundancy/command-line.js';

const PASSWORD = 'a password of the mailbox';
const ONE_TIME = 'good for one login';
const ANY = { 'if-match': '*' };
const PATIENT = { timeout: 30_000 };
const SERVICE = { hostName: 'mail.hosting.example', address: '10.77.0.25', store: 'main' };
let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
/** A viewer with a grant on the site `shop`. */
let customer: ApiClient;
let one: MailNode;
let two: MailNode;
let three: MailNode;
const ids = { shop: '', blog: '', service: '', domain: '', mailbox: '' };

const cli = (line: string, expected = 0): Promise<string> => runCli(manager, stores, line, expected);
const mailOn = ({ document }: MailNode) => document?.sections?.mail;
const faultOf = (answer: Parameters<typeof problemOf>[0]): string => JSON.stringify(problemOf(answer));
const addMailbox = (name: string, spec: object = {}, client = admin) =>
  client.post('/mailboxes', { site: 'shop', name, spec: { password: PASSWORD, ...spec } });
const setRoles = ({ machine }: MailNode, ...roles: string[]) =>
  accepted(admin.patch(`/nodes/${machine.id}`, { spec: { roles } }));
const readStatus = async (path: string) => ((await admin.get(path)).body as { status: object }).status;

async function accepted(request: PromiseLike<{ status: number; text: string; body: unknown }>) {
  const { status, text, body } = await request;
  if (status >= 300) throw new Error(text);
  return body as { object: { id: string }; revision: number };
}

async function readAlarms(): Promise<string> {
  await manager.app.get(MailServiceWatch, { strict: false }).work();
  const rows = await manager.query<{ message: string }>(
    `SELECT message FROM alarm WHERE code = 'mail-service' AND cleared_at IS NULL`,
  );
  return rows.map(({ message }) => message).join(' ');
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  [one, two, three] = await MailNode.joinThree(manager, stores);
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  for (const [name, domains] of [
    ['shop', ['shop.example']],
    ['blog', ['blog.example', 'news.shop.example']],
  ] as const)
    ids[name] = (await accepted(admin.post('/sites', { name, spec: { domains } }))).object.id;
  const user = await admin.post('/users', { name: 'customer', password: ONE_TIME, spec: { role: 'viewer' } });
  const items = [{ resource: 'site', id: ids.shop, scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  customer = await manager.firstLogIn('customer', ONE_TIME, 'a password of their own');
  await cli('login');
});
afterAll(async () => {
  for (const node of [one, two, three]) await node.leave();
  await cluster.stop();
});

describe('the mail service', () => {
  it('must exist before a mail domain, and needs a node with the role mail', async () => {
    expect(await cli('mail domains add shop shop.example', 5)).toContain('The cluster has no mail service.');
    expect(faultOf(await admin.post('/mail-services', { name: 'main', spec: SERVICE }))).toContain(
      'has the roles mail and app-server',
    );
    for (const node of [one, two]) await setRoles(node, 'app-server', 'mail');
  });

  it.each([
    [{ address: '10.77.0.12' }, 'is an address of node-2 already'],
    [{ address: '198.51.100.25' }, 'is in no network of node-1'],
    [{ address: '2001:db8::25' }, 'must be an IPv4 address'],
    [{ hostName: 'www.shop.example' }, 'is a domain of a site'],
    [{ hostName: 'Mail.Bücher.example.' }, 'must be written as mail.xn--bcher-kva.example'],
    [{ hostName: 'mail.example\nrelayhost = x' }, 'must be a domain'],
    [{ store: 'missing' }, 'is not a store'],
  ])('refuses %j', async (change, message) => {
    expect(faultOf(await admin.post('/mail-services', { name: 'main', spec: { ...SERVICE, ...change } }))).toContain(
      message,
    );
  });

  it('gets a writer role on its nodes, and becomes the relay of all app servers', async () => {
    ids.service = (await accepted(admin.post('/mail-services', { name: 'main', spec: SERVICE }))).object.id;
    await expect
      .poll(() => [one, two, three].map((node) => mailOn(node)?.address), PATIENT)
      .toEqual([SERVICE.address, SERVICE.address, undefined]);
    expect(one.document?.sections?.writerRoles?.roles).toMatchObject([
      { name: 'mail-main', kind: 'mail', candidates: [{}, {}] },
    ]);
    await expect
      .poll(() => three.document?.sections?.sites?.mailRelay, PATIENT)
      .toMatchObject({ host: SERVICE.address, login: { user: 'sites', password: mailOn(one)?.sitesPassword } });
    expect(mailOn(one)?.certificate.keyPem).toContain('PRIVATE KEY');
    expect(faultOf(await admin.post('/mail-services', { name: 'second', spec: SERVICE }))).toContain('already has');
    expect(faultOf(await admin.post('/addresses', { spec: { address: SERVICE.address } }))).toContain(
      'mail service main',
    );
  });

  it('is pinned by the app servers once all its nodes can serve that certificate', async () => {
    const readPin = () => three.document?.sections?.sites?.mailRelay?.certificateSha256;
    const runRelease = async (agentVersion: string, usesRspamdServices: boolean) => {
      for (const node of [one, two, three]) node.agentVersion = agentVersion;
      await manager.query(`UPDATE machine SET facts = facts || '${JSON.stringify({ agentVersion })}'`);
      await accepted(admin.patch(`/mail-services/${ids.service}`, { spec: { usesRspamdServices } }));
    };
    expect(readPin()).toBeUndefined();
    await runRelease('0.5.0', true);
    await expect
      .poll(() => mailOn(one), PATIENT)
      .toMatchObject({
        usesRspamdServices: true,
        sitesCertificate: { keyPem: expect.stringContaining('PRIVATE KEY') as unknown },
      });
    const { fingerprint256 } = new X509Certificate(mailOn(one)?.sitesCertificate?.certificatePem ?? '');
    await expect.poll(readPin, PATIENT).toBe(fingerprint256);
    await runRelease('0.4.0', false);
    await expect.poll(readPin, PATIENT).toBeUndefined();
  });

  it('raises an alarm while no node serves it, and another for a long queue', async () => {
    one.mailServer = { state: 'failed', detail: 'Packages are missing: rspamd', queuedCount: null };
    await expect.poll(readAlarms, PATIENT).toContain('node-1: Packages are missing: rspamd');
    expect((await admin.get('/health')).text).toContain('The mail service main is down');
    one.mailServer = { state: 'serving', detail: '', queuedCount: 700 };
    await expect.poll(readAlarms, PATIENT).toContain('in the mail queue');
    expect(renderFamilies(await manager.app.get(MailFamilies, { strict: false }).read())).toContain(
      'directorate_mail_queue_messages 700',
    );
    one.mailServer = { state: 'serving', detail: '', queuedCount: 0 };
    await expect.poll(readAlarms, PATIENT).toBe('');
    expect(await readStatus(`/mail-services/${ids.service}`)).toMatchObject({ state: 'up', holder: 'node-1' });
  });

  it('cannot be deleted while its queue has messages, or has not been counted', async () => {
    const path = `/mail-services/${ids.service}`;
    const report = async (queuedCount: number | null) => {
      one.mailServer = { state: 'serving', detail: '', queuedCount };
      await expect.poll(() => readStatus(path), PATIENT).toMatchObject({ queuedCount });
    };
    await report(3);
    expect(faultOf(await admin.call('delete', path, ANY))).toContain('still in the mail queue: 3');
    await report(null);
    expect(faultOf(await admin.call('delete', path, ANY))).toContain('has not been counted yet');
    await report(0);
  });

  it('is named by the what-if of its nodes', async () => {
    for (const node of [one, two]) node.holderId = one.machine.id;
    await expect.poll(() => cli('redundancy what-if node-1'), PATIENT).toContain('mail-main');
  });

  it('shows its queue and its logs to operators only, and stores neither', async () => {
    expect(await cli('mail queue')).toMatch(/4Zq8Xk2Jt9z1xyQ .*secret@example\.org +Connection refused/);
    expect(await cli('mail trace secret@')).toMatch(
      /node-1 smtp: .*\n.*node-2 smtp: |node-2 smtp: .*\n.*node-1 smtp: /,
    );
    await cli(`mail discard ${QUEUED.queueId}`);
    expect(one.commands).toContainEqual({
      type: 'mail.change-queue',
      payload: { action: 'delete', queueId: QUEUED.queueId },
    });
    expect((await admin.post(`/mail-services/${ids.service}/queue/discard`, { queueId: 'ALL' })).status).toBe(400);
    expect((await customer.post(`/mail-services/${ids.service}/queue/examine`, {})).status).toBe(403);
    expect(
      JSON.stringify(await manager.query('SELECT outcome FROM command UNION ALL SELECT result FROM operation')),
    ).not.toContain('secret@example');
  });

  it('keeps an answer secret that arrives after the request has given up', async () => {
    const question = { type: 'mail.examine-cpanel' as const, payload: { source: 'late.tar.gz', domains: [] } };
    const terms = { machineId: one.machine.id, machineName: 'node-1', kind: 'late', title: 'Ask', step: 'Ask' };
    const questions = manager.app.get(MachineQuestions, { strict: false });
    await Promise.allSettled([questions.queryNode(SYSTEM_ACTOR, { ...question, ...terms, patienceMs: 0 })]);
    const read = () =>
      manager.query(
        `SELECT o.state, result, outcome FROM operation o JOIN command ON operation_id = o.id WHERE kind = 'late'`,
      );
    await expect.poll(read).toMatchObject([{ state: 'succeeded' }]);
    expect(JSON.stringify(await read())).not.toContain(FOREIGN_HASH);
  });
});

describe('a mail domain', () => {
  it("must be the site's own, and only an operator may add it", async () => {
    const add = (site: string, name: string, client = admin) => client.post('/mail-domains', { site, name, spec: {} });
    expect((await add('shop', 'shop.example', customer)).status).toBe(403);
    expect(faultOf(await add('shop', 'blog.example'))).toContain('is not a domain of the site');
    expect(faultOf(await add('blog', 'news.shop.example'))).toContain('belongs to another site');
    ids.domain = (await accepted(add('shop', 'shop.example'))).object.id;
    expect((await customer.patch(`/mail-domains/${ids.domain}`, { spec: { acceptsMail: false } })).status).toBe(403);
    expect((await customer.post(`/mail-domains/${ids.domain}/examine`, {})).body).toMatchObject({ isDelivered: true });
    await expect.poll(() => one.document?.sections?.sites?.served[0]?.mailDomains, PATIENT).toEqual(['shop.example']);
  });

  it('keeps other sites from getting a domain above it later', async () => {
    const setDomains = (id: string, ...domains: string[]) => admin.patch(`/sites/${id}`, { spec: { domains } });
    const refusal = 'The mail domain eu.corp.example would be below corp.example';
    await accepted(setDomains(ids.shop, 'shop.example', 'eu.corp.example'));
    await cli('mail domains add shop eu.corp.example');
    expect((await admin.post('/sites', { spec: { domains: ['corp.example'] } })).text).toContain(refusal);
    expect((await setDomains(ids.blog, 'blog.example', 'corp.example')).text).toContain(refusal);
    await accepted(setDomains(ids.shop, 'shop.example'));
    await accepted(setDomains(ids.blog, 'blog.example', 'corp.example'));
    expect((await setDomains(ids.shop, 'shop.example', 'eu.corp.example')).text).toContain(refusal);
    await cli('mail domains remove shop eu.corp.example');
  });

  it("adds its records to the site's zone, where the owner's MX and SPF records win", async () => {
    await cli('dns services add main --addresses 192.0.2.80 --name-servers ns.example.net --contact dns@example.net');
    const zone = { site: 'shop', name: 'shop.example', spec: { zoneFile: '@ TXT "site-verification=abc"' } };
    const zoneId = (await accepted(admin.post('/dns-zones', zone))).object.id;
    const derived = await cli('dns export shop shop.example');
    for (const record of [
      /MX\s+10 mail\.hosting\.example\./,
      /"v=spf1 a:mail/,
      /directorate\._domainkey.*"v=DKIM1; k=rsa; p=.*" "/,
      /_dmarc/,
      /verification/,
    ])
      expect(derived).toMatch(record);
    await accepted(
      admin.patch(`/dns-zones/${zoneId}`, { spec: { zoneFile: '@ MX 5 mx.example.net.\n@ TXT "V=SPF1 -all"' } }),
    );
    expect(await cli('dns export shop shop.example')).not.toMatch(/10 mail\.hosting|a:mail/);
    expect(await cli('mail domains list shop')).toMatch(/degraded +The zone's own MX record leads elsewhere/);
    await cli('dns remove-record shop shop.example @ MX');
    expect(await readStatus(`/mail-domains/${ids.domain}`)).toMatchObject({ state: 'up' });
  });

  it('says so while its public MX records lead to another provider', async () => {
    await cluster.manager.query(`INSERT INTO moved_mail_domain VALUES ('shop.example')`);
    expect(await cli('mail domains list shop')).toMatch(/degraded +Its MX records lead to another provider/);
    await cluster.manager.query('DELETE FROM moved_mail_domain');
  });
});

describe('a mailbox', () => {
  const hashOnNode = (): string | undefined => mailOn(two)?.domains[0]?.mailboxes[0]?.passwordHash;

  it('reaches the mail nodes with a hash of its password, which is stored encrypted', async () => {
    ids.mailbox = (
      await accepted(addMailbox('ada@shop.example', { replyText: 'Away.\nBack soon.' }, customer))
    ).object.id;
    await expect
      .poll(() => mailOn(two)?.domains[0]?.mailboxes, PATIENT)
      .toMatchObject([{ quotaMegabytes: 1024, reply: { text: 'Away.\nBack soon.' } }]);
    expect(await matchesPasswordHash(PASSWORD, hashOnNode() ?? '')).toBe(true);
    const stored = JSON.stringify(
      await manager.query('SELECT to_jsonb(o) FROM site_object o UNION ALL SELECT to_jsonb(s) FROM shared_object s'),
    );
    expect(stored).toContain('ada@shop.example');
    expect(stored).not.toMatch(/\$7\$|PRIVATE KEY/);
  });

  it.each([
    ['Ada@Shop.Example', {}, 'must be written as ada@shop.example'],
    ['../ada@shop.example', {}, 'must be an address'],
    ['directorate-test@shop.example', {}, 'is reserved'],
    ['ada@blog.example', {}, 'is not a mail domain of the site'],
    ['ada@shop.example', {}, 'already exists'],
    ['eve@shop.example', { password: `$6$rounds=999999999$salt$${'a'.repeat(86)}` }, 'looks like a hash'],
  ])('refuses %s with %j', async (name, spec, message) => {
    expect(faultOf(await addMailbox(name, spec))).toContain(message);
  });

  it('keeps its name, and its hash if the password is the same', async () => {
    const before = hashOnNode();
    expect(faultOf(await admin.patch(`/mailboxes/${ids.mailbox}`, { name: 'eve@shop.example' }))).toContain(
      'cannot be changed',
    );
    await accepted(admin.patch(`/mailboxes/${ids.mailbox}`, { spec: { password: PASSWORD, quotaMegabytes: 5 } }));
    await expect.poll(() => mailOn(two)?.domains[0]?.mailboxes[0]?.quotaMegabytes, PATIENT).toBe(5);
    expect(hashOnNode()).toBe(before);
    await accepted(admin.patch(`/mailboxes/${ids.mailbox}`, { spec: { password: `{SHA512-CRYPT}${FOREIGN_HASH}` } }));
    await expect.poll(hashOnNode, PATIENT).toBe(FOREIGN_HASH);
  });

  it('keeps its domain and the service from being deleted', async () => {
    expect(faultOf(await admin.call('delete', `/mail-domains/${ids.domain}`, ANY))).toContain(
      'still has ada@shop.example',
    );
    expect(faultOf(await admin.call('delete', `/mail-services/${ids.service}`, ANY))).toContain(
      'still has mail domains',
    );
  });
});

describe('the mail of a site', () => {
  it('has forwarders, whose state says if they lead nowhere', async () => {
    await cli('mail forwarders add shop *@shop.example --destinations gone@shop.example');
    expect(await cli('mail forwarders list shop')).toContain('None of its destinations exists.');
    await cli('mail forwarders update shop *@shop.example --destinations ada@shop.example');
    expect(await cli('mail forwarders list shop')).toMatch(/ada@shop\.example +up/);
  });

  it('is unchanged by applying its export', async () => {
    const file = join(stores.dir, 'export.yaml');
    const exported = await cli('export');
    expect(exported).toMatch(/kind: mail-service[^]*kind: mail-domain[^]*kind: mailbox[^]*kind: mail-forwarder/);
    await writeFile(file, exported);
    expect(await cli(`apply -f ${file}`)).toContain('nothing was changed');
  });

  it('leaves the nodes while the site lacks the domain, and comes back with it', async () => {
    await accepted(admin.patch(`/sites/${ids.shop}`, { spec: { domains: ['other.example'] } }));
    await expect.poll(() => mailOn(one)?.domains, PATIENT).toEqual([]);
    expect(await readStatus(`/mailboxes/${ids.mailbox}`)).toEqual({
      state: 'down',
      reason: 'shop.example is no longer a domain of the site.',
    });
    await accepted(admin.patch(`/sites/${ids.shop}`, { spec: { domains: ['shop.example'] } }));
    await expect.poll(() => mailOn(one)?.domains, PATIENT).toMatchObject([{ domain: 'shop.example' }]);
  });

  it('is imported from a cPanel backup, also a second time', async () => {
    const hasMailboxes = () => one.document?.sections?.sites?.served.map((site) => site.hasMailboxes).slice(0, 2);
    expect(hasMailboxes()).toEqual([true, undefined]);
    expect((await customer.post(`/sites/${ids.shop}/import/mail`, { source: 'cpmove-blog.tar.gz' })).status).toBe(403);
    expect(await cli('mail mailboxes import blog cpmove-blog.tar.gz')).toContain(
      'filters of blog.example were skipped',
    );
    expect(mailOn(one)?.domains[1]).toMatchObject({
      acceptsMail: false,
      mailboxes: [{ passwordHash: FOREIGN_HASH }, {}],
      forwarders: CPANEL.forwarders,
    });
    expect(one.commands.at(-1)).toMatchObject({
      type: 'mail.import-cpanel',
      payload: { addresses: ['old@blog.example', 'locked@blog.example'] },
    });
    expect(await cli('mail mailboxes import blog cpmove-blog.tar.gz')).toContain('exists already');
    await expect.poll(hasMailboxes, PATIENT).toEqual([true, true]);
  });

  it('stays hidden from the site after its last mailbox is deleted', async () => {
    await cli('mail mailboxes remove shop ada@shop.example');
    await expect.poll(() => mailOn(one)?.domains[0]?.mailboxes, PATIENT).toEqual([]);
    expect(one.document?.sections?.sites?.served[0]?.hasMailboxes).toBe(true);
  });

  it('leaves the nodes when the site is deleted', async () => {
    await accepted(admin.call('delete', `/sites/${ids.blog}`, ANY));
    await expect.poll(() => mailOn(one)?.domains.map(({ domain }) => domain), PATIENT).toEqual(['shop.example']);
  });
});

describe('the password with which the app servers send mail', () => {
  it('is replaced when a node is removed, and the key of SRS is not', async () => {
    const readLogin = () => two.document?.sections?.sites?.mailRelay?.login?.password;
    const [known, srsKey] = [readLogin(), mailOn(one)?.sitesPassword];
    const path = `/nodes/${three.machine.id}?force=true&confirm=node-3`;
    expect((await admin.delete(path, { 'if-match': '*' })).status).toBe(202);
    await expect.poll(() => mailOn(one)?.rotatedSitesPassword, PATIENT).toMatch(/^[0-9a-f]{64}$/);
    await expect.poll(readLogin, PATIENT).toBe(mailOn(one)?.rotatedSitesPassword);
    expect(readLogin()).not.toBe(known);
    expect(mailOn(one)?.sitesPassword).toBe(srsKey);
  });
});
