import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ApiClient } from '../harness/api-client.js';
import { apiRoutes } from '../harness/api-routes.js';
import { TestCluster } from '../harness/cluster.js';

const NODE = { id: '01J00000000000000000000001', name: 'node-1', role: 'app-server', address: '10.77.0.11' } as const;
const ONE_TIME = 'good for one login';

interface Changed {
  readonly object: { readonly id: string };
  readonly operation: { readonly id: string };
}

let cluster: TestCluster;
let customer: ApiClient;
const own = { site: '', job: '', operation: '' };
const foreign = { ...own };

async function addSite(name: string, domain: string): Promise<typeof own> {
  const site = (await cluster.admin.post('/sites', { name, spec: { domains: [domain] } })).body as Changed;
  const spec = { schedule: '@daily', command: 'true' };
  const job = (await cluster.admin.post('/cron-jobs', { site: name, name: 'nightly', spec })).body as Changed;
  return { site: site.object.id, job: job.object.id, operation: site.operation.id };
}
const listNames = async (client: ApiClient, query = '') =>
  ((await client.get(`/sites${query}`)).body as { items: { name: string }[] }).items.map(({ name }) => name);

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([NODE]);
  const { admin, manager } = cluster;
  await manager.query(`UPDATE machine SET facts = '{"agentVersion": "0.4.0", "sections": ["mounts", "sites"]}'`);
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  Object.assign(own, await addSite('shop', 'shop.example'));
  Object.assign(foreign, await addSite('neighbour', 'taken.example'));
  const user = await admin.post('/users', { name: 'owner', password: ONE_TIME, spec: { role: 'customer' } });
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, {
    items: [{ resource: 'site', id: own.site, scopes: ['sites:write'] }],
  });
  customer = await manager.firstLogIn('owner', ONE_TIME, 'a password of their own');
});
afterAll(() => cluster.stop());

describe('a customer', () => {
  it('lists only their own site, with every filter', async () => {
    for (const query of ['', '?q=example', '?search=example'])
      expect(await listNames(customer, query)).toEqual(['shop']);
    expect(await listNames(customer, '?domain=taken.example')).toEqual([]);
    expect(await listNames(cluster.admin, '?only=unhealthy')).toContain('neighbour');
    expect(await listNames(customer, '?only=unhealthy')).toEqual(['shop']);
  });

  it('reads all that their site owns', async () => {
    const lists = ['cron-jobs', 'databases', 'database-users', 'upload-accounts', 'dns-zones', 'removed-databases'];
    lists.push('mail-domains', 'mailboxes', 'mail-forwarders', 'redirects', 'protected-directories');
    const paths = [
      `/sites/${own.site}`,
      `/sites/${own.site}/traffic`,
      `/sites/${own.site}/shell`,
      `/cron-jobs/${own.job}/runs`,
    ];
    for (const path of [...paths, ...lists.map((list) => `/${list}?site=shop`)])
      expect((await customer.get(path)).status, path).toBe(200);
  });

  it('follows their own changes, but not those of others', async () => {
    const changed = await customer.patch(`/sites/${own.site}`, { spec: { usesApache: true } });
    expect(changed.body).toMatchObject({ object: { spec: { usesApache: true } } });
    expect((await customer.get(`/operations/${(changed.body as Changed).operation.id}`)).status).toBe(200);
    expect((await customer.get(`/operations/${foreign.operation}`)).status).toBe(404);
  });

  it('finds another site in no answer to a read', async () => {
    const routes = (await apiRoutes()).filter(({ method, isPublic }) => method === 'GET' && !isPublic);
    const ids = [...Object.values(own), ...Object.values(foreign)];
    const paths = routes.flatMap(({ path }) =>
      path.includes('{')
        ? ids.map((id) => path.replaceAll(/\{\w+\}/g, id))
        : [path, `${path}?site=shop`, `${path}?site=${foreign.site}`],
    );
    expect(paths.length).toBeGreaterThan(300);
    for (const path of paths) {
      const { status, text } = await customer.get(path.slice('/api/v1'.length));
      expect(text, path).not.toMatch(/neighbour|taken\.example/);
      if (Object.values(foreign).some((id) => path.includes(`/${id}`))) expect(status, path).toBeGreaterThan(399);
    }
  });

  it.each([
    ['a dry run', '?dryRun=true', { php: false }, 200],
    ['a refusal', '', { domains: ['shop.example', 'taken.example'] }, 409],
  ])('does not learn the name of another site from %s', async (_what, query, spec, expected) => {
    const { status, text } = await customer.patch(`/sites/${own.site}${query}`, { spec });
    expect(text).not.toContain('neighbour');
    expect(status).toBe(expected);
  });

  it('cannot create a site, change another one, or choose a store', async () => {
    const answers = [
      await customer.post('/sites', { spec: { domains: ['new.example'] } }),
      await customer.patch(`/sites/${foreign.site}`, { spec: { php: false } }),
      await customer.post(`/sites/${own.site}/move`, { store: 'main' }),
    ];
    expect(answers.map(({ status }) => status)).toEqual([403, 403, 403]);
  });

  it.each(['purge-cache', 'restart-php'])('may %s for their own site only', async (action) => {
    const answers = [own, foreign].map(({ site }) => customer.post(`/sites/${site}/${action}`, {}));
    expect((await Promise.all(answers)).map(({ status }) => status)).toEqual([202, 403]);
  });

  it('cannot leave a change waiting for confirmation, which would block the operators', async () => {
    const answer = await customer.patch(`/sites/${own.site}?confirmWithinSeconds=60`, { spec: { php: false } });
    expect(answer.status).toBe(403);
  });

  it('has no more with a token than its scopes allow', async () => {
    const expiresAt = new Date(Date.now() + 86_400_000);
    const withToken = async (name: string, scopes: string[]) => {
      const made = await customer.post('/tokens', { name, spec: { scopes, expiresAt } });
      return customer.with((made.body as { secret: string }).secret);
    };
    const reader = await withToken('reader', ['sites:read']);
    expect(await listNames(reader)).toEqual(['shop']);
    expect((await reader.patch(`/sites/${own.site}`, { spec: { php: false } })).status).toBe(403);
    expect(await listNames(await withToken('other', ['tokens:read']))).toEqual([]);
  });
});
