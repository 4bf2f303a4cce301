import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { imapFetch, NO_LOGIN_HASH } from '#libs/contracts';
import { matchesPasswordHash } from '#libs/uploads';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { MailNode } from '../harness/mail-node.js';
import { queueTls } from '../harness/queue-tls.js';
import { runCli } from '../redundancy/command-line.js';

const PASSWORD = 'a password of the mailbox';
const ONE_TIME = 'good for one login';
const ANY = { 'if-match': '*' };
const REUSED = { site: 'shop', name: 'reused@shop.example', spec: { password: PASSWORD } };
const PATIENT = { timeout: 30_000 };
let cluster: TestCluster;
let admin: ApiClient;
/** Has a grant on the site `shop`. */
let owner: ApiClient;
let nodes: MailNode[];
let node: MailNode;
const ids = { shop: '', blog: '', service: '' };

const cli = (line: string, expected = 0): Promise<string> => runCli(cluster.manager, cluster.stores, line, expected);
const served = (name: string) =>
  node.document?.sections?.mail?.domains[0]?.mailboxes.find(({ address }) => address === `${name}@shop.example`);
const addMailbox = (name: string, spec: object = {}) =>
  admin.post('/mailboxes', { site: 'shop', name: `${name}@shop.example`, spec: { password: PASSWORD, ...spec } });
const idOf = ({ body }: { body: unknown }): string => (body as { object: { id: string } }).object.id;
const changeOwn = (body: object) => cluster.manager.stranger().post('/own-mailbox', body);

/** Returns all rows of all tables as text. */
async function dumpDatabase(): Promise<string> {
  const [row] = await cluster.manager.query<{ dump: string }>(
    `SELECT schema_to_xml('public', false, false, '')::text AS dump`,
  );
  return row?.dump ?? '';
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ admin } = cluster);
  nodes = await MailNode.joinThree(cluster.manager, cluster.stores);
  [node] = nodes as [MailNode];
  node.mailServer = { state: 'serving', detail: '', queuedCount: 0 };
  await cluster.setUp();
  await admin.patch(`/nodes/${node.machine.id}`, { spec: { roles: ['app-server', 'mail'] } });
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  for (const name of ['shop', 'blog'] as const)
    ids[name] = idOf(await admin.post('/sites', { name, spec: { domains: [`${name}.example`] } }));
  const spec = { hostName: 'mail.hosting.example', address: '10.77.0.25', store: 'main' };
  ids.service = idOf(await admin.post('/mail-services', { name: 'main', spec }));
  const user = await admin.post('/users', { name: 'owner', password: ONE_TIME, spec: { role: 'viewer' } });
  const items = [{ resource: 'site', id: ids.shop, scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  owner = await cluster.manager.firstLogIn('owner', ONE_TIME, 'a password of their own');
  await cli('login');
  await cli('mail domains add shop shop.example --blocked-addresses left@shop.example --wait');
});
afterAll(async () => {
  for (const one of nodes) await one.leave();
  await cluster.stop();
});

describe('a mail node', () => {
  it('gets addresses with an apostrophe, layouts and blocked addresses', async () => {
    await addMailbox("o'brien");
    await addMailbox('moved', { layout: 'cpanel' });
    await expect.poll(() => served('moved'), PATIENT).toBeDefined();
    await expect.poll(() => served("o'brien"), PATIENT).toBeDefined();
    expect(served('moved')?.layout).toBe('cpanel');
    expect(node.document?.sections?.mail?.domains[0]?.blockedAddresses).toEqual(['left@shop.example']);
  });
});

describe('a mailbox', () => {
  it('refuses a hash that would become its password', async () => {
    const answer = await addMailbox('hashed', { password: '{SSHA256}qUqP5cyxm6YcTAhz05Hph5gvu9M=' });
    expect(JSON.stringify(problemOf(answer))).toContain('looks like a hash');
  });

  it('is not shown as up while it is full', async () => {
    const path = `/mailboxes/${idOf(await addMailbox('full', { quotaMegabytes: 100 }))}`;
    const readStatus = async () => ((await admin.get(path)).body as { status: object }).status;
    node.mailServer = {
      ...node.mailServer,
      fullMailboxes: [{ address: 'full@shop.example', usedBytes: 118 * 2 ** 20 }],
    };
    await expect
      .poll(readStatus, PATIENT)
      .toEqual({ state: 'down', reason: expect.stringContaining('118 %') as string });
    await cli('mail mailboxes update shop full@shop.example --quota 125M');
    expect(await readStatus()).toMatchObject({ state: 'degraded' });
  });

  it('leaves its messages, which its owner can see and erase', async () => {
    const erase = (id: string) => owner.post(`/sites/${id}/stored-mail/erase`, { address: 'gone@shop.example' });
    expect((await addMailbox('gone')).body).not.toHaveProperty('hint');
    expect([(await erase(ids.shop)).status, (await erase(ids.blog)).status]).toEqual([409, 403]);
    await cli('mail mailboxes remove shop gone@shop.example');
    expect(await cli('mail mailboxes usage shop')).toMatch(/^gone@shop.example +1 +42 +3.*deleted$/m);
    await cli('mail mailboxes erase shop gone@shop.example');
    const payload = { siteId: ids.shop, address: 'gone@shop.example' };
    expect(node.commands.filter(({ type }) => type === 'mail.erase-mailbox')).toEqual([
      { type: 'mail.erase-mailbox', payload },
    ]);
    const setImport = (state: string) =>
      cluster.manager.query(
        `UPDATE command SET type = 'mail.import-cpanel', state = '${state}' WHERE payload->>'address' = 'gone@shop.example'`,
      );
    await setImport('sent');
    expect((await erase(ids.shop)).text).toContain('is being imported');
    await setImport('acknowledged');
  });

  it('starts empty at an address that was used before, until an undo or its owner brings the former data back', async () => {
    const expectGeneration = (generation: number) =>
      expect.poll(() => served('reused') && (served('reused')?.generation ?? 1), PATIENT).toBe(generation);
    const undo = async ({ body }: { body: unknown }) =>
      expect((await admin.post(`/revisions/${(body as { revision: number }).revision}/undo`, {})).status).toBe(202);
    const removal = await admin.delete(`/mailboxes/${idOf(await addMailbox('reused'))}`, ANY);
    expect(problemOf(await addMailbox('reused')).detail).toContain('too old');
    for (const one of nodes) one.agentVersion = '0.5.0';
    await expect.poll(async () => (await admin.post('/mailboxes?dryRun=true', REUSED)).status, PATIENT).toBe(200);

    const second = await owner.post('/mailboxes', REUSED);
    expect(second.body).toMatchObject({ hint: expect.stringContaining('starts empty') as string });
    await expectGeneration(2);
    await undo(second);
    await undo(removal);
    await expectGeneration(1);
    await cli('mail mailboxes remove shop reused@shop.example');
    await cli('mail mailboxes add shop reused@shop.example');
    await cli('mail mailboxes update shop reused@shop.example --quota 1G');
    await expectGeneration(3);
    await cli('mail mailboxes update shop reused@shop.example --generation 5', 1);
    await cli('mail mailboxes update shop reused@shop.example --generation 1');
    await expectGeneration(1);

    const erase = (generation: number) => owner.post(`/sites/${ids.shop}/stored-mail/erase`, { address: REUSED.name, generation }); // prettier-ignore
    expect((await erase(1)).status).toBe(409);
    await cli('mail mailboxes erase shop reused@shop.example --generation 2');
    expect(node.commands.findLast(({ type }) => type === 'mail.erase-mailbox')?.payload).toMatchObject({
      generation: 2,
    });
  });

  it('can be suspended, and keeps its password', async () => {
    const id = idOf(await addMailbox('absent'));
    const login = { address: 'absent@shop.example', password: PASSWORD };
    await cli('mail mailboxes update shop absent@shop.example --suspend');
    await expect.poll(() => served('absent')?.passwordHash, PATIENT).toBe(NO_LOGIN_HASH);
    expect((await changeOwn({ ...login, replyText: 'Write to my new address.' })).status).toBe(403);
    expect((await admin.get(`/mailboxes/${id}`)).text).toContain('The mailbox is suspended');
    await cli('mail mailboxes update shop absent@shop.example --resume');
    await expect.poll(() => matchesPasswordHash(PASSWORD, served('absent')?.passwordHash ?? ''), PATIENT).toBe(true);
  });

  it('has forwarders that say what happens to their mail while the site is suspended', async () => {
    const add = async (name: string, ...destinations: string[]) =>
      idOf(
        await admin.post('/mail-forwarders', { site: 'shop', name: `${name}@shop.example`, spec: { destinations } }),
      );
    const forwarders = [
      await add('out', 'ada@far.example'),
      await add('both', 'ada@far.example', 'absent@shop.example'),
      await add('in', 'absent@shop.example'),
    ];
    await admin.patch(`/sites/${ids.shop}`, { spec: { state: 'suspended' } }, ANY);
    const statuses = await Promise.all(
      forwarders.map(async (id) => (await admin.get(`/mail-forwarders/${id}`)).body as unknown),
    );
    await admin.patch(`/sites/${ids.shop}`, { spec: { state: 'active' } }, ANY);
    expect(statuses).toMatchObject([
      { status: { state: 'down', reason: expect.stringContaining('try again later') as string } },
      {
        status: {
          state: 'degraded',
          reason: expect.stringContaining('Only its destinations in the cluster') as string,
        },
      },
      { status: { state: 'up' } },
    ]);
  });

  it('is reached at mail.DOMAIN', async () => {
    expect(await cli('mail domains records shop shop.example')).toMatch(/^mail.shop.example +A +10.77.0.25$/m);
  });
});

describe('blocked logins', () => {
  it('are listed and lifted by operators only', async () => {
    expect((await owner.post(`/mail-services/${ids.service}/blocks/examine`, {})).status).toBe(403);
    expect(await cli('mail blocks')).toMatch(/^198.51.100.7 +ada@shop.example /m);
    await cli('mail unblock 198.51.100.7');
    expect(node.commands).toContainEqual({ type: 'mail.lift-block', payload: { address: '198.51.100.7' } });
  });
});

describe('the user of a mailbox', () => {
  const login = { address: 'Ada@shop.example', password: PASSWORD };

  it('changes the reply and an imported password, with nothing but that password', async () => {
    await addMailbox('ada', {
      password: execFileSync('openssl', ['passwd', '-6', PASSWORD], { encoding: 'utf8' }).trim(),
    });
    expect((await changeOwn({ ...login, quotaMegabytes: 0 })).status).toBe(400);
    const answer = await changeOwn({ ...login, replyText: 'Back on Monday.', newPassword: 'a better password' });
    expect(answer.body).toEqual({ address: 'ada@shop.example', replyText: 'Back on Monday.', replySubject: '' });
    await expect.poll(() => served('ada')?.reply?.text, PATIENT).toBe('Back on Monday.');
    expect(await matchesPasswordHash('a better password', served('ada')?.passwordHash ?? '')).toBe(true);
    expect((await changeOwn(login)).status).toBe(401);
    expect((await changeOwn({ ...login, password: 'a better password' })).body).toEqual(answer.body);
    expect((await admin.get('/audit?limit=3')).text).toContain('"userName":"ada@shop.example"');
    expect(await dumpDatabase()).not.toContain('a better password');
  });

  it('shares a daily number of changes with the other mailboxes of the site', async () => {
    const reply = async (name: string, replyText: string) =>
      (await changeOwn({ address: `${name}@shop.example`, password: PASSWORD, replyText })).status;
    for (const name of ['busy', 'colleague']) await addMailbox(name);
    await cluster.database.rows(`UPDATE configuration_revision SET created_at = created_at - interval '25 hours'`);
    await cli('revisions settings --owner-changes-per-day 2');
    const statuses = [await reply('busy', 'a'), await reply('busy', 'b'), await reply('busy', 'a')];
    expect([...statuses, await reply('colleague', 'a')]).toEqual([200, 200, 429, 429]);
    expect((await owner.patch(`/sites/${ids.shop}`, { tags: ['changed'] })).status).toBe(202);
    await cli('revisions settings --owner-changes-per-day 1000');
  });

  it('learns nothing about other addresses, and is slowed down when guessing', async () => {
    const guess = (address: string) => changeOwn({ address, password: 'a guess' });
    expect(problemOf(await guess('nobody@shop.example')).detail).toBe(
      problemOf(await guess('full@shop.example')).detail,
    );
    const answers = await Promise.all(Array.from({ length: 8 }, () => guess('moved@shop.example')));
    expect(answers.filter(({ status }) => status === 401)).toHaveLength(5);
    expect((await changeOwn({ address: 'full@shop.example', password: PASSWORD })).status).toBe(200);
  });
});

describe('fetching from another IMAP server', () => {
  const readOrder = () => imapFetch.parse(node.commands.findLast(({ type }) => type === 'mail.fetch-imap')?.payload);

  it('needs an operator, and asks for the password of one mailbox', async () => {
    const body = { host: 'imap.provider.example', list: 'ada@shop.example,x' };
    expect((await owner.post(`/sites/${ids.shop}/import/imap`, body)).status).toBe(403);
    expect((await admin.post(`/sites/${ids.blog}/import/imap`, body)).status).toBe(409);
    expect((await admin.post(`/sites/${ids.shop}/import/imap`, { ...body, host: 'a\nimapc_ssl = no' })).status).toBe(
      400,
    );
    await cli('mail mailboxes fetch shop imap.provider.example ada@shop.example --user web1p2 --starttls');
    expect(readOrder()).toMatchObject({ port: 143, encryption: 'starttls', addresses: ['ada@shop.example'] });
    expect(JSON.parse(readOrder().credentials)).toEqual([{ user: 'web1p2', password: 'a password for tests only' }]);
  });

  it('adds the missing mailboxes of a list on request, and stores no password in the clear', async () => {
    const file = join(cluster.stores.dir, 'list.csv');
    await writeFile(file, 'Email;Password\r\nada@shop.example;first-secret\r\nNew@shop.example;second,secret\r\n');
    const line = `mail mailboxes fetch shop imap.provider.example --list ${file} --skip-folder Trash`;
    expect(await cli(line, 5)).toContain('has no mailbox for new@shop.example');
    expect(await cli(`${line} --add --layout slashes`)).toContain('new@shop.example was added');
    expect(readOrder()).toMatchObject({
      port: 993,
      skippedFolders: ['Trash'],
      credentials: expect.stringContaining('second,secret') as string,
    });
    expect(served('new')?.layout).toBe('slashes');
    expect(await matchesPasswordHash('second,secret', served('new')?.passwordHash ?? '')).toBe(true);
    expect(await dumpDatabase()).toMatch(/mail\.fetch-imap/);
    expect(await dumpDatabase()).not.toMatch(/first-secret|second,secret/);
  });
});
