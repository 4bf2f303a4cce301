import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { orderAccount } from '../harness/accounts.js';
import type { ApiClient } from '../harness/api-client.js';
import { type ApiRoute, apiRoutes } from '../harness/api-routes.js';
import type { TestCluster } from '../harness/cluster.js';
import { NODE_TEXT, startFailingNode } from '../harness/failing-node.js';
import { NODE, requireAccepted, startProvider } from '../harness/hosting-provider.js';
import { queueTls } from '../harness/queue-tls.js';

const password = 'a password for the test';

/** What a site owns, by the path of its list. */
const describeObjects = (name: string): Record<string, object> => ({
  'cron-jobs': { name, spec: { schedule: '@daily', command: 'true' } },
  'upload-accounts': { name, spec: { password } },
  databases: { name, spec: {} },
  'database-users': { name, spec: { password } },
  redirects: { name, spec: { path: '/old', target: '/new' } },
  'protected-directories': { name, spec: { path: '/staff', user: name, password } },
  'dns-zones': { name: `${name}.example`, spec: {} },
  'mail-domains': { name: `${name}.example`, spec: {} },
  mailboxes: { name: `info@${name}.example`, spec: { password } },
  'mail-forwarders': { name: `sales@${name}.example`, spec: { destinations: [`info@${name}.example`] } },
});
const OWNED = Object.keys(describeObjects(''));

/** The routes that a customer may use at all, repeated here by hand. */
const OPEN = new RegExp(
  [
    `^\\w+ /(${[...OWNED, 'removed-databases', 'tokens', 'sessions', 'users/me'].join('|')})(/|$)`,
    '^(GET|POST) /sites$',
    '^GET /web-tools$',
    '^\\w+ /sites/\\{id\\}',
    '^GET /accounts(/\\{id\\})?$',
    '^GET /(operations|check-trials)/\\{id\\}',
  ].join('|'),
);

interface Customer {
  readonly client: ApiClient;
  /** The ids of the customer's objects, by the path of their list. */
  readonly ids: Readonly<Record<string, string>>;
}

let cluster: TestCluster;
let routes: readonly ApiRoute[];
const customers = new Map<string, Customer>();

const tailOf = ({ path }: ApiRoute): string => path.slice('/api/v1'.length);

async function addCustomer(name: string): Promise<Customer> {
  const { admin } = cluster;
  const { id, siteId: site, customer: client } = await orderAccount(cluster, name, { sites: 5 });
  const ids: Record<string, string> = { accounts: id, sites: site };
  for (const [path, body] of Object.entries(describeObjects(name)))
    ids[path] = await requireAccepted(admin.post(`/${path}`, { site, ...body }));
  const removed = await requireAccepted(admin.post('/databases', { site, name: `${name}_old`, spec: {} }));
  const { operation } = (await client.delete(`/databases/${removed}`)).body as { operation: { id: string } };
  const firstId = async (reader: ApiClient, path: string) =>
    ((await reader.get(path)).body as { items: [{ id: string }] }).items[0].id;
  const token = { name, spec: { scopes: ['sites:read'], expiresAt: new Date(Date.now() + 86_400_000) } };
  Object.assign(ids, {
    operations: operation.id,
    plans: await firstId(admin, `/plans?q=${name}`),
    'removed-databases': await firstId(client, `/removed-databases?site=${site}`),
    sessions: await firstId(client, '/sessions'),
    tokens: await requireAccepted(client.post('/tokens', token)),
    users: await requireAccepted(client.get('/users/me')),
  });
  return { client, ids };
}

/** Sends the route's example request, aimed at the objects of `target` wherever the route can name an object. */
function send(client: ApiClient, route: ApiRoute, target: string, query = '', prefer?: string) {
  const ids = customers.get(target)?.ids ?? {};
  const site = ids['sites'] ?? '';
  const path = tailOf(route)
    .replace('{id}', ids[tailOf(route).split('/')[1] ?? ''] ?? site)
    .replace('{number}', '1')
    .replace('{name}', target)
    .replaceAll(/\{\w+\}/g, site);
  const request = client.call(route.method.toLowerCase() as Lowercase<ApiRoute['method']>, path + query, {
    'if-match': '*',
    ...(prefer !== undefined && { prefer }),
  });
  const example = route.example as object | undefined;
  if (example === undefined) return request;
  if (tailOf(route) === '/sites') return request.send({ spec: { domains: ['new.example'], account: ids['accounts'] } });
  return request.send('site' in example ? { ...example, site } : example);
}

const readConfiguration = () =>
  cluster.manager.query(
    `SELECT (SELECT max(number) FROM configuration_revision) revision, (SELECT count(*) FROM operation) operations,
       (SELECT count(*) FROM api_token) tokens, (SELECT count(*) FROM session) sessions,
       (SELECT count(*) FROM sign_in_link) links, (SELECT sum(revision) FROM app_user) users`,
  );

beforeAll(async () => {
  routes = (await apiRoutes()).filter(({ isPublic }) => !isPublic);
  cluster = await startProvider({ redisTls: queueTls });
  for (const name of ['anna', 'boris']) customers.set(name, await addCustomer(name));
});
afterAll(() => cluster.stop());

describe.each([
  ['anna', 'boris'],
  ['boris', 'anna'],
])('the customer %s, beside the account of %s,', (name, other) => {
  const customer = (): Customer => customers.get(name) as Customer;

  it('reads the own account and all that it owns', async () => {
    const { client, ids } = customer();
    for (const list of ['accounts', 'sites', ...OWNED]) {
      const query = OWNED.includes(list) ? `?site=${name}` : '';
      expect((await client.get(`/${list}${query}`)).body, list).toMatchObject({ items: [{ id: ids[list] }] });
      expect((await client.get(`/${list}/${ids[list]}`)).status, list).toBe(200);
    }
  });

  it("is refused every route that is not a customer's, even for the own objects", async () => {
    const closed = routes.filter((route) => !OPEN.test(`${route.method} ${tailOf(route)}`));
    expect(closed.length).toBeGreaterThan(200);
    const others: string[] = [];
    for (const route of closed) {
      const { status } = await send(customer().client, route, name);
      if (status !== 403) others.push(`${route.method} ${tailOf(route)}: ${status}`);
    }
    expect(others).toEqual([]);
  });

  it('neither reads nor changes anything of the other account through any route', async () => {
    const before = await readConfiguration();
    const foreignIds = Object.values(customers.get(other)?.ids ?? {});
    let refusals = 0;
    for (const route of routes) {
      const { method, path } = route;
      // These change only the caller's own user, and have no place for another object.
      if (method !== 'GET' && /^\/(sessions\/current|users\/me|tokens$)/.test(tailOf(route))) continue;
      const isAimed = path.includes('{') || method !== 'GET';
      const site = customers.get(other)?.ids['sites'];
      // The own site in the query must not open an object of the other account.
      const queries = isAimed
        ? ['', `?site=${name}`]
        : ['', `?site=${site}`, '?all=true', `?account=${other}`, `?q=${other}`];
      for (const query of queries) {
        const { status, text } = await send(customer().client, route, other, query);
        const what = `${method} ${path}${query}`;
        if (isAimed && query === '') expect([403, 404], what).toContain(status);
        else if (isAimed) expect([400, 403, 404], what).toContain(status);
        else expect([200, 400, 403], what).toContain(status);
        // A refusal repeats the path of the request.
        const shown = status === 200 ? text : (JSON.parse(text) as { detail: string }).detail;
        expect(shown, what).not.toContain(other);
        if (status === 200)
          expect(
            foreignIds.filter((id) => text.includes(id)),
            what,
          ).toEqual([]);
        refusals += status === 200 ? 0 : 1;
      }
    }
    expect(refusals).toBeGreaterThan(routes.length);
    expect(await readConfiguration()).toEqual(before);
  });
});

const MESSAGE_FIELDS = /^(reason|messages?|detail|hint|warnings?|notes|blockedBy|obstacle|addressFault)$/;
const OF_THE_CLUSTER = /node-1|\b(nodes?|stores?|agents?|cgroups?|app[ -]servers?)\b|"directorate/i;

function listMessages(value: unknown, field = ''): string[] {
  if (typeof value === 'string') return MESSAGE_FIELDS.test(field) ? [value] : [];
  if (Array.isArray(value)) return value.flatMap((item) => listMessages(item, field));
  return Object.entries(value ?? {}).flatMap(([key, item]) => listMessages(item, key));
}

/** Sends the example requests for the customer's own objects, and lists what the answers say about the cluster. */
async function findLeaks(name: string, chosen: readonly ApiRoute[], prefer?: string): Promise<string[]> {
  const { client } = customers.get(name) as Customer;
  const leaks: string[] = [];
  for (const route of chosen) {
    const query = OWNED.includes(tailOf(route).slice(1)) && route.method === 'GET' ? `?site=${name}` : '';
    const answer = await send(client, route, name, query, prefer);
    const found = [
      ...listMessages(answer.body).filter((one) => OF_THE_CLUSTER.test(one)),
      ...(answer.text.includes(NODE_TEXT) ? [answer.text] : []),
    ];
    leaks.push(...found.map((one) => `${route.path}: ${one}`));
  }
  return leaks;
}

const listSiteRoutes = (...methods: string[]): ApiRoute[] =>
  routes.filter(
    (route) =>
      methods.includes(route.method) &&
      OPEN.test(`${route.method} ${tailOf(route)}`) &&
      !/^\/(sessions|users|tokens)/.test(tailOf(route)),
  );

describe("a customer who asks for the owner's wording learns nothing about the cluster, on any route,", () => {
  async function expectNoLeaks(name: string, prefer: string): Promise<void> {
    const [reads, changes] = [listSiteRoutes('GET'), listSiteRoutes('POST', 'PUT', 'PATCH')];
    expect((await findLeaks(name, reads)).length).toBeGreaterThan(10);
    const all = [...reads, ...changes, ...reads, ...listSiteRoutes('DELETE').toReversed()];
    expect(await findLeaks(name, all, prefer)).toEqual([]);
  }

  // Most states and many refusals then have a reason that concerns the cluster.
  it('while the node has no agent', () => expectNoLeaks('anna', 'owner-wording'));

  it('while the node reports faults and fails every command', { timeout: 240_000 }, async () => {
    const node = await startFailingNode(cluster, NODE.id, NODE.name);
    onTestFinished(() => node.stop());
    const { client, ids } = customers.get('boris') as Customer;
    const readDatabase = async () => (await client.get(`/databases/${ids['databases']}`)).text;
    await expect.poll(readDatabase, { timeout: 120_000 }).toContain(NODE_TEXT);
    await expectNoLeaks('boris', 'owner-wording, wait=2');
    expect([...node.receivedTypes]).toEqual(
      expect.arrayContaining([
        'mail.erase-mailbox',
        'backup.list',
        'htaccess.examine',
        'mail.measure-mailboxes',
        'mail.test',
      ]),
    );

    const own = await cluster.database.rows<{ id: string }>(`SELECT id FROM operation WHERE actor ->> 'userId' = $1`, [
      ids['users'],
    ]);
    const readAll = async (headers: Record<string, string>): Promise<string[]> =>
      (await Promise.all(own.map(({ id }) => client.call('get', `/operations/${id}`, headers)))).map(
        ({ text }) => text,
      );
    expect((await readAll({})).join()).toContain(NODE_TEXT);
    const shown = await readAll({ prefer: 'owner-wording' });
    expect(shown.filter((text) => text.includes(NODE_TEXT) || text.includes(NODE.name))).toEqual([]);
  });
});
