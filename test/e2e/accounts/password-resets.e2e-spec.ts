import { generateSync } from 'otplib';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { PasswordResets } from '../../../apps/manager/src/accounts/password-resets/password-resets.service.js';
import { ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { decodeMail, MailServer } from '../harness/mail-server.js';
import type { TestManager } from '../harness/manager.js';

const [ONE_TIME, OLD, NEW] = ['good for one login', 'the forgotten password', 'the password after the reset'];
const server = new MailServer();
let cluster: TestCluster;
let manager: TestManager;
let admin: ApiClient;
let mail: Awaited<ReturnType<MailServer['listen']>>;

const request = (user: string, headers = {}) => manager.stranger().post('/password-resets', { user }, headers);
const complete = (secret: string, newPassword = NEW) =>
  manager.stranger().post('/password-resets/completion', { secret, newPassword });
const logIn = (userName: string, password: string) => manager.stranger().post('/sessions', { userName, password });

async function addCustomer(name: string, spec = {}): Promise<{ path: string; client: ApiClient }> {
  const body = { name, password: ONE_TIME, spec: { role: 'customer', email: `${name}@shop.example`, ...spec } };
  const { id } = (await admin.post('/users', body)).body as { id: string };
  return { path: `/users/${id}`, client: await manager.firstLogIn(name, ONE_TIME, OLD) };
}

async function requestMails(user: string, headers = {}): Promise<string[]> {
  expect(await request(user, headers)).toMatchObject({ status: 204, text: '' });
  await manager.app.get(PasswordResets, { strict: false }).beforeApplicationShutdown();
  return server.mails.splice(0).map(decodeMail);
}

async function requestSecret(user: string): Promise<string> {
  const secret = /#reset-password=([\w-]{43})$/m.exec((await requestMails(user)).join())?.[1];
  if (secret === undefined) throw new Error(`${user} got no link.`);
  return secret;
}

const readAudit = async (action: string): Promise<string> => (await admin.get(`/audit?action=${action}`)).text;

beforeAll(async () => {
  cluster = await TestCluster.start();
  ({ manager } = cluster);
  admin = await manager.logIn();
  mail = await server.listen();
});
afterAll(async () => {
  await cluster.stop();
  await server.close();
});

it('needs a mail server that was chosen by somebody who may manage customers', async () => {
  expect(problemOf(await request('anybody')).code).toBe('conflict');
  const expiresAt = new Date(Date.now() + 86_400_000).toISOString();
  const token = await admin.post('/tokens', {
    name: 'pager',
    spec: { scopes: ['alarms:read', 'alarms:write'], expiresAt },
  });
  const pager = new ApiClient(manager.server, (token.body as { secret: string }).secret);
  const spec = { mail, panelUrl: 'https://panel.example:7443' };
  expect((await pager.patch('/alarms/notification', { spec })).status).toBeLessThan(300);
  expect(problemOf(await request('anybody')).code).toBe('conflict');
  await admin.patch('/alarms/notification', { spec });
  expect(await requestMails('anybody')).toEqual([]);
});

it('sets the password once, ends the sessions and a lockout, and stores no secret', async () => {
  const { client } = await addCustomer('shop');
  const [first, second] = [await requestSecret('shop'), await requestSecret(' Shop@Shop.example ')];
  expect((await client.get('/users/me')).status).toBe(200);
  await manager.query(`UPDATE app_user SET locked_until = now() + interval '1 h' WHERE name = 'shop'`);
  expect((await manager.stranger().post('/sessions/link', { secret: first })).status).toBe(401);
  expect((await complete(first, 'short')).status).toBe(400);
  const answers = await Promise.all([complete(first), complete(first)]);
  expect(answers.map(({ status }) => status)).toEqual(expect.arrayContaining([200, 404]));
  expect((await complete(second)).status).toBe(404);
  expect((await client.get('/users/me')).status).toBe(401);
  expect([(await logIn('shop', OLD)).status, (await logIn('shop', NEW)).status]).toEqual([401, 201]);
  for (const action of ['user.request-password-reset', 'user.reset-password']) {
    expect(await readAudit(action)).toContain('shop@shop.example');
    expect(await readAudit(action)).not.toContain(first);
  }
  expect(JSON.stringify(await manager.query('SELECT * FROM password_reset_link'))).not.toContain(first);
});

it('links to the configured panel whatever host the request names, at most three times an hour', async () => {
  await addCustomer('blog');
  const headers = { host: 'other.example', 'x-forwarded-host': 'other.example' };
  for (let count = 0; count < 3; count += 1)
    expect(await requestMails('blog', headers)).toEqual([
      expect.stringContaining('\nhttps://panel.example:7443/panel/#'),
    ]);
  expect(await requestMails('blog')).toEqual([]);
  await manager.query(`UPDATE password_reset_link SET created_at = created_at - interval '1 h'`);
  const secret = await requestSecret('blog');
  await manager.query(`UPDATE password_reset_link SET created_at = created_at - interval '30 min'`);
  expect((await complete(secret)).status).toBe(404);
});

it.each([
  ['disabled', 'is_enabled = false'],
  ['promoted', `role = 'operator'`],
  ['unreachable', `email = ''`],
  ['ldap', `origin = 'ldap', external_id = 'x'`],
  ['oidc', `origin = 'oidc', external_id = 'x'`],
])('neither sends nor accepts a link for the user %s', async (name, change) => {
  await addCustomer(name);
  const secret = await requestSecret(name);
  await manager.query(`UPDATE app_user SET ${change} WHERE name = '${name}'`);
  expect(await requestMails(name)).toEqual([]);
  expect((await complete(secret)).status).toBe(404);
});

it("uses the account's address until the login has its own, which it loses on leaving the account", async () => {
  await admin.post('/accounts', { name: 'acme', spec: { email: 'office@acme.example' } });
  const { client, path } = await addCustomer('acme', { email: '', account: 'acme' });
  const secret = await requestSecret('office@acme.example');
  const change = async (email: string, currentPassword = OLD) =>
    (await client.post('/users/me/email', { email, currentPassword })).status;
  expect([await change('own@acme.example', NEW), await change('a@acme.example,b@acme.example')]).toEqual([400, 400]);
  expect(await change('own@acme.example')).toBe(200);
  expect((await complete(secret)).status).toBe(404);
  expect(await requestMails('acme')).toEqual([expect.stringContaining('To: own@acme.example')]);
  await admin.patch(path, { password: ONE_TIME, spec: { account: null } });
  expect(await requestMails('acme')).toEqual([]);
});

it('leaves the second factor and its lockout in force', async () => {
  const { client } = await addCustomer('careful');
  const { secret } = (await client.post('/users/me/second-factor', { password: OLD })).body as { secret: string };
  await client.post('/users/me/second-factor/confirmation', { code: generateSync({ secret }) });
  const answer = await complete(await requestSecret('careful'));
  expect([answer.body, answer.headers['set-cookie']]).toEqual([{ userName: 'careful' }, undefined]);
  expect(problemOf(await logIn('careful', NEW)).code).toBe('second-factor-required');
  await manager.query(`UPDATE app_user SET locked_until = now() + interval '1 h' WHERE name = 'careful'`);
  await complete(await requestSecret('careful'));
  expect(problemOf(await logIn('careful', NEW)).detail).toContain('this user is locked');
});

it("reports the mail server's refusal only to admins", async () => {
  await addCustomer('unlucky');
  server.isClosed = true;
  onTestFinished(() => void (server.isClosed = false));
  expect(await requestMails('unlucky')).toEqual([]);
  expect(await readAudit('user.request-password-reset')).toContain('451 later');
});
