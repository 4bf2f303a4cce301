import { request as httpsRequest } from 'node:https';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { SourceChecks } from '../../../apps/manager/src/access/sources/source-checks.js';
import { Rehearsal } from '../../../apps/manager/src/platform/database/rehearsal.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { TestIdentityProvider } from '../harness/identity-provider.js';
import type { TestManager } from '../harness/manager.js';

const ADA = { sub: '7', preferred_username: 'ada', name: 'Ada Lovelace', groups: ['/admins'] };

let cluster: TestCluster;
let manager: TestManager;
let admin: ApiClient;
let provider: TestIdentityProvider;
let origin: string;
let settings: Record<string, unknown>;

beforeAll(async () => {
  provider = await TestIdentityProvider.start();
  cluster = await TestCluster.start();
  ({ manager, admin } = cluster);
  origin = `http://127.0.0.1:${(manager.server.address() as AddressInfo).port}`;
  settings = {
    enabled: true,
    name: 'Test SSO',
    issuer: provider.issuer,
    ca: provider.ca,
    timeoutSeconds: 5,
    clientId: provider.client.id,
    clientSecret: provider.client.secret,
    roles: { admin: ['admins'], operator: [], viewer: ['staff'] },
  };
});
afterAll(async () => {
  provider.stop();
  await cluster.stop();
});
beforeEach(() => {
  provider.visitor = ADA;
  provider.fault = null;
});

const patch = (oidc: object) => admin.call('patch', '/user-sources', { 'if-match': '*' }).send({ spec: { oidc } });
const visit = (path: string, cookie = '') => fetch(`${origin}${path}`, { redirect: 'manual', headers: { cookie } });
const cookieOf = (answer: Response, name: string): string =>
  answer.headers
    .getSetCookie()
    .find((one) => one.startsWith(`${name}=`))
    ?.split(';')[0] ?? '';

/** Returns the URL to which the provider redirects a browser. */
const leadBack = (to: string): Promise<URL> =>
  new Promise((resolve, reject) => {
    httpsRequest(to, { ca: provider.ca }, (response) => {
      response.resume();
      resolve(new URL(response.headers.location ?? ''));
    })
      .on('error', reject)
      .end();
  });

/** Performs a complete login as a browser does. `change` tampers with the provider's response. */
async function logIn(change: (back: URL) => void = () => undefined, begun?: Response): Promise<Response> {
  const start = begun ?? (await visit('/api/v1/sessions/oidc/start'));
  const back = await leadBack(start.headers.get('location') ?? '');
  change(back);
  expect(back.origin).toBe(origin);
  return visit(`${back.pathname}${back.search}`, cookieOf(start, 'directorate-log-in'));
}

describe('login through an OIDC provider', () => {
  it('is not offered until it is configured', async () => {
    expect((await manager.stranger().get('/sessions/oidc')).body).toEqual({ name: null });
    for (const step of ['start', 'callback']) expect((await visit(`/api/v1/sessions/oidc/${step}`)).status).toBe(404);
    const problem = problemOf(await patch({ enabled: true }));
    expect(problem.errors?.map(({ pointer }) => pointer)).toEqual([
      '/spec/oidc/issuer',
      '/spec/oidc/clientId',
      '/spec/oidc/roles',
    ]);
  });

  it('is tested before it is saved, and does not reveal its secret', async () => {
    const test = (oidc: object) => admin.post('/user-sources/test', { source: 'oidc', spec: { oidc } });
    expect((await test(settings)).body).toMatchObject({
      isGood: true,
      steps: [{ step: 'connect' }, { step: 'certificate' }, { step: 'issuer' }],
    });
    const untrusted = (await test({ ...settings, ca: null })).body as { steps: object[] };
    expect(untrusted.steps.at(-1)).toMatchObject({ step: 'certificate', isGood: false });
    const elsewhere = (await test({ ...settings, issuer: `${provider.issuer}/other` })).body as { steps: object[] };
    expect(elsewhere.steps.at(-1)).toMatchObject({ step: 'issuer', isGood: false });
    const saved = await patch(settings);
    expect(saved.body).toMatchObject({ spec: { oidc: { name: 'Test SSO' } }, status: { hasClientSecret: true } });
    expect(JSON.stringify([saved.body, (await admin.get('/audit')).body])).not.toContain(provider.client.secret);
    expect(problemOf(await patch({ issuer: `${provider.issuer}/other` })).errors).toMatchObject([
      { pointer: '/spec/oidc/clientSecret' },
    ]);
    expect((await manager.stranger().get('/sessions/oidc')).body).toEqual({ name: 'Test SSO' });
  });

  it('works with a provider that accepts the client secret only by Basic authentication', async () => {
    provider.fault = 'basic-only';
    expect((await logIn()).headers.get('location')).toBe('/panel/');
  });

  it('opens a cookie session with the role from the groups, and logout ends the session', async () => {
    const answer = await logIn();
    expect([answer.status, answer.headers.get('location')]).toEqual([302, '/panel/']);
    const cookie = cookieOf(answer, 'directorate');
    const session = (await (await visit('/api/v1/sessions/current', cookie)).json()) as { csrfToken: string };
    expect(session).toMatchObject({
      kind: 'cookie',
      userName: 'ada',
      user: { spec: { role: 'admin', displayName: 'Ada Lovelace' }, status: { origin: 'oidc' } },
    });
    const headers = { cookie, 'x-csrf-token': session.csrfToken };
    await fetch(`${origin}/api/v1/sessions/current`, { method: 'DELETE', headers });
    expect((await visit('/api/v1/sessions/current', cookie)).status).toBe(401);
    provider.visitor = { ...ADA, preferred_username: 'renamed', groups: ['staff'] };
    await logIn();
    const { items } = (await admin.get('/users?name=ada')).body as { items: object[] };
    expect(items).toMatchObject([{ spec: { role: 'viewer' } }]);
  });

  it('says why a login was rejected', async () => {
    const why = async (change?: (back: URL) => void): Promise<string | null> => {
      const answer = await logIn(change);
      expect(cookieOf(answer, 'directorate')).toBe('');
      return answer.headers.get('location');
    };
    provider.fault = 'denied';
    expect(await why()).toBe('/panel/?refused=refused');
    provider.fault = 'nonce';
    expect(await why()).toBe('/panel/?refused=refused');
    provider.fault = null;
    expect(await why((back) => back.searchParams.set('state', 'of somebody else'))).toBe('/panel/?refused=refused');
    expect(await why((back) => back.searchParams.set('code', 'made up'))).toBe('/panel/?refused=refused');
    provider.visitor = { ...ADA, groups: ['others'] };
    expect(await why()).toBe('/panel/?refused=no-role');
    provider.visitor = { ...ADA, sub: '8', preferred_username: 'Admin' };
    expect(await why()).toBe('/panel/?refused=name-taken');
    for (const cookie of ['', 'directorate-log-in=x', `directorate-log-in=${'A'.repeat(80)}`]) {
      const answer = await visit('/api/v1/sessions/oidc/callback?code=x&state=y', cookie);
      expect(answer.headers.get('location')).toBe('/panel/?refused=expired');
    }
  });

  it('rejects a user who is disabled locally', async () => {
    const { items } = (await admin.get('/users?name=ada')).body as { items: { id: string }[] };
    const path = `/users/${items[0]?.id ?? ''}`;
    await admin.call('patch', path, { 'if-match': '*' }).send({ spec: { enabled: false } });
    expect((await logIn()).headers.get('location')).toBe('/panel/?refused=disabled');
  });
});

describe('a user of the provider with a session and a token', () => {
  const check = () => manager.app.get(SourceChecks, { strict: false }).work();
  const claimsOf = (name: string, group = 'admins') => ({ sub: name, preferred_username: name, groups: [group] });

  async function addToken(answer: Response) {
    const cookie = cookieOf(answer, 'directorate');
    const { csrfToken } = (await (await visit('/api/v1/sessions/current', cookie)).json()) as { csrfToken: string };
    const spec = { allScopes: true, expiresAt: new Date(Date.now() + 30 * 86_400_000).toISOString() };
    const headers = { cookie, 'x-csrf-token': csrfToken };
    const { secret } = (await manager.stranger().post('/tokens', { name: 'own', spec }, headers)).body as {
      secret: string;
    };
    return async () => [(await visit('/api/v1/users', cookie)).status, (await admin.with(secret).get('/users')).status];
  }

  it('keeps both through an outage, follows the groups, and loses both when the provider refuses', async () => {
    provider.visitor = claimsOf('bert');
    const readStatuses = await addToken(await logIn());
    for (const fault of [null, 'basic-only', 'down', null] as const) {
      provider.fault = fault;
      await (fault === 'down' ? expect(check()).rejects.toThrow() : check());
      expect(await readStatuses()).toEqual([200, 200]);
    }
    provider.users.set('bert', claimsOf('bert', 'staff'));
    await check();
    expect(await readStatuses()).toEqual([403, 403]);
    provider.users.delete('bert');
    await check();
    expect(await readStatuses()).toEqual([401, 401]);
    await logIn();
    expect(await readStatuses()).toEqual([401, 200]);
    provider.users.set('bert', claimsOf('bert', 'others'));
    await check();
    expect(await readStatuses()).toEqual([401, 401]);
  });

  it('is not checked in a rehearsal, which has the refresh tokens of the original cluster', async () => {
    provider.visitor = claimsOf('emil');
    await logIn();
    const readHandle = () => manager.query(`SELECT source_handle FROM app_user WHERE name = 'emil'`);
    const before = await readHandle();
    const rehearsal = Object.assign(manager.app.get(Rehearsal), { isOn: true });
    await check().finally(() => Object.assign(rehearsal, { isOn: false }));
    expect(await readHandle()).toEqual(before);
    await check();
    expect(await readHandle()).not.toEqual(before);
  });

  it('logs in without offline access if that is denied, and then has access for twelve hours', async () => {
    provider.visitor = claimsOf('carl');
    provider.fault = 'no-offline-access';
    const readStatuses = await addToken(await logIn(undefined, await logIn()));
    await check();
    expect(await readStatuses()).toEqual([200, 200]);
    await manager.query(`UPDATE app_user SET confirmed_until = confirmed_until - interval '12 h'`);
    expect(await readStatuses()).toEqual([401, 401]);
  });

  it('loses both when another provider replaces this one', async () => {
    provider.visitor = claimsOf('dora');
    const readStatuses = await addToken(await logIn());
    await patch({ ...settings, issuer: `${provider.issuer}/other` });
    await check();
    expect(await readStatuses()).toEqual([401, 401]);
  });
});
