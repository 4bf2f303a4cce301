import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { token as issueToken } from '../../../apps/manager/src/init/token.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import type { TestCluster } from '../harness/cluster.js';
import { requireAccepted, startProvider } from '../harness/hosting-provider.js';

const DAY_MS = 86_400_000;
const [ONE_TIME, PASSWORD] = ['good for one login', 'a password of their own'];
const PATIENTLY = { timeout: 60_000, interval: 500 };

let cluster: TestCluster;
let admin: ApiClient;

beforeAll(async () => {
  cluster = await startProvider();
  ({ admin } = cluster);
});
afterAll(() => cluster.stop());

async function addUser(name: string, role: string, spec = {}) {
  const id = await requireAccepted(admin.post('/users', { name, password: ONE_TIME, spec: { role, ...spec } }));
  return { path: `/users/${id}`, client: await cluster.manager.firstLogIn(name, ONE_TIME, PASSWORD) };
}

async function addToken(creator: ApiClient, name: string, days: number) {
  const expiresAt = new Date(Date.now() + days * DAY_MS).toISOString();
  const { id, secret, spec } = (await creator.post('/tokens', { name, spec: { allScopes: true, expiresAt } }))
    .body as Schemas['NewTokenView'];
  return { path: `/tokens/${id}`, client: creator.with(secret), expiresAt: spec.expiresAt };
}

async function addAccount(name: string) {
  await requireAccepted(admin.post('/account-orders', { name, domain: `${name}.example`, password: PASSWORD }));
  const { items } = (await admin.get('/accounts')).body as { items: { id: string; name: string }[] };
  const logIn = () => cluster.manager.stranger().post('/sessions', { userName: name, password: PASSWORD });
  const client = admin.with(((await logIn()).body as { token: string }).token);
  return { path: `/accounts/${items.find((one) => one.name === name)?.id ?? ''}`, client, logIn };
}

const readStatuses = (...holders: { client: ApiClient }[]): Promise<number[]> =>
  Promise.all(holders.map(async ({ client }) => (await client.get('/users/me')).status));

describe('a token that a token has created', () => {
  it('expires no later than its creator', async () => {
    const first = await addToken((await addUser('ada', 'admin')).client, 'first', 1);
    expect((await addToken(first.client, 'long', 365)).expiresAt).toBe(first.expiresAt);
    expect((await addToken(first.client, 'short', 0.5)).expiresAt < first.expiresAt).toBe(true);
  });

  it('is revoked with its creator, through any number of generations', async () => {
    const user = await addUser('bert', 'viewer');
    const [first, other] = [await addToken(user.client, 'first', 9), await addToken(user.client, 'other', 9)];
    const second = await addToken(first.client, 'second', 9);
    const third = await addToken(second.client, 'third', 9);
    await requireAccepted(admin.delete(first.path));
    expect(await readStatuses(first, second, third, other)).toEqual([401, 401, 401, 200]);
  });

  it('replaces its creator if an admin allows rotation', async () => {
    const user = await addUser('ci', 'operator');
    expect((await user.client.patch(user.path, { spec: { mayRotateTokens: true } })).status).toBe(403);
    await requireAccepted(admin.patch(user.path, { spec: { mayRotateTokens: true } }));
    const first = await addToken(user.client, 'first', 1);
    const second = await addToken(first.client, 'second', 30);
    await requireAccepted(second.client.delete(first.path));
    expect(second.expiresAt > first.expiresAt).toBe(true);
    expect(await readStatuses(first, second)).toEqual([401, 200]);
  });

  it('is independent of a token from `directorate-manager token`, but does not pass that on', async () => {
    const issue = async (at: Date) => admin.with((await issueToken(cluster.manager.config, 'root-cli', at)).token);
    const billing = await addToken(await issue(new Date(Date.now() - 360 * DAY_MS)), 'billing', 30);
    const child = await addToken(billing.client, 'child', 60);
    await issue(new Date());
    expect(await readStatuses(billing, child)).toEqual([200, 200]);
    expect(Date.parse(billing.expiresAt)).toBeGreaterThan(Date.now() + 29 * DAY_MS);
    expect(child.expiresAt).toBe(billing.expiresAt);
  });
});

describe('a password that somebody else sets', () => {
  it('revokes the tokens of a user for good', async () => {
    const user = await addUser('carl', 'viewer');
    const token = await addToken(user.client, 'stolen', 30);
    await requireAccepted(admin.patch(user.path, { password: ONE_TIME }));
    await cluster.manager.firstLogIn('carl', ONE_TIME, 'yet another password');
    expect(await readStatuses(token)).toEqual([401]);
  });

  it('revokes the tokens and the sign-in links of a login', async () => {
    const account = await addAccount('dora');
    const token = await addToken(account.client, 'stolen', 30);
    const redeem = await createLink(admin, account.path);
    await requireAccepted(admin.post(`${account.path}/logins`, { name: 'dora', password: 'yet another password' }));
    expect(await readStatuses(account, token)).toEqual([401, 401]);
    expect((await redeem()).status).toBe(401);
  });
});

async function createLink(issuer: ApiClient, accountPath: string) {
  const { url } = (await issuer.post(`${accountPath}/sign-in-links`, {})).body as { url: string };
  return () => cluster.manager.stranger().post('/sessions/link', { secret: url.split('=').at(-1) });
}

describe('a sign-in link, its session and their tokens', () => {
  it.each(['removed', 'disabled', 'demoted', 'revoked'] as const)('end when their issuer is %s', async (fate) => {
    const [account, user] = [await addAccount(`of-${fate}`), await addUser(fate, 'operator')];
    const token = await addToken(user.client, 'billing', 30);
    const [used, unused] = [await createLink(token.client, account.path), await createLink(token.client, account.path)];
    const session = { client: admin.with(((await used()).body as { token: string }).token) };
    const created = await addToken(session.client, 'script', 365);
    const derived = await addToken(created.client, 'derived', 365);
    const own = await addToken(account.client, 'own', 365);
    expect(await readStatuses(session, created, derived)).toEqual([200, 200, 200]);
    const end = {
      removed: () => admin.delete(user.path),
      disabled: () => admin.patch(user.path, { spec: { enabled: false } }),
      demoted: () => admin.patch(user.path, { spec: { role: 'viewer' } }),
      revoked: () => admin.delete(token.path),
    };
    await requireAccepted(end[fate]());
    expect(await readStatuses(session, created, derived, account, own)).toEqual([401, 401, 401, 200, 200]);
    expect(created.expiresAt).toBe(token.expiresAt);
    expect((await unused()).status).toBe(401);
  });

  it('leave the tokens alone when a billing system rotates its own, until its user is disabled', async () => {
    const [account, user] = [await addAccount('fay'), await addUser('shop', 'operator', { mayRotateTokens: true })];
    const token = await addToken(user.client, 'billing', 1);
    const redeem = await createLink(token.client, account.path);
    const created = await addToken(admin.with(((await redeem()).body as { token: string }).token), 'script', 365);
    await requireAccepted(admin.delete(token.path));
    expect([created.expiresAt > token.expiresAt, ...(await readStatuses(created))]).toEqual([true, 200]);
    await requireAccepted(admin.patch(user.path, { spec: { enabled: false } }));
    expect(await readStatuses(created)).toEqual([401]);
  });
});

describe('the logins of a terminated account', () => {
  it('have no access until the account is resumed', async () => {
    const account = await addAccount('emil');
    const token = await addToken(account.client, 'script', 30);
    await requireAccepted(admin.patch(account.path, { spec: { state: 'terminated' } }));
    expect(await readStatuses(account, token)).toEqual([401, 401]);
    expect(problemOf(await account.logIn()).detail).toContain('terminated');
    await requireAccepted(admin.patch(account.path, { spec: { state: 'active' } }));
    expect(await readStatuses(token)).toEqual([200]);
  });
});

describe('an open event stream', () => {
  async function openStream({ client }: { client: ApiClient }): Promise<IncomingMessage> {
    const { port } = cluster.manager.server.address() as AddressInfo;
    const headers = { authorization: `Bearer ${client.token ?? ''}` };
    const request = get(`http://127.0.0.1:${port}/api/v1/events/stream`, { headers });
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    expect(response.statusCode).toBe(200);
    return response.on('error', () => undefined).resume();
  }

  it('is closed when its user or token loses the right to it, and no other is', { timeout: 120_000 }, async () => {
    const [kept, gone, lowered] = [
      await addUser('kept', 'operator'),
      await addUser('gone', 'viewer'),
      await addUser('lowered', 'viewer'),
    ];
    const token = await addToken(kept.client, 'watch', 1);
    const streams = [await openStream(kept), ...(await Promise.all([gone, lowered, token].map(openStream)))];
    try {
      await requireAccepted(admin.patch(kept.path, { spec: { role: 'viewer' } }));
      await requireAccepted(admin.delete(gone.path));
      await requireAccepted(admin.patch(lowered.path, { spec: { role: 'customer' } }));
      await requireAccepted(admin.delete(token.path));
      await expect.poll(() => streams.map(({ destroyed }) => destroyed), PATIENTLY).toEqual([false, true, true, true]);
    } finally {
      for (const stream of streams) stream.destroy();
    }
  });
});
