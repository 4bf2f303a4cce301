import { readdir, readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { SCOPES } from '../../../apps/manager/src/platform/actor/scopes.js';
import type { ApiClient } from '../harness/api-client.js';
import { type ApiRoute, apiRoutes } from '../harness/api-routes.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestManager } from '../harness/manager.js';

const ABSENT = '01J9Z3N8Q4W7Y2T5R6V0X1B3C5';
const OTHER = '01J9Z3N8Q4W7Y2T5R6V0X1B3C6';
/** Routes that a grant cannot allow, because they affect more than the object that they name. */
const BY_ROLE_ONLY = /^\/api\/v1\/sites\/\{id\}\/(import|wordpress)/;
const ONE_TIME = 'good for one log-in';

/**
 * The scopes that guard each resource, repeated here by hand. The test fails if a route is guarded by a different
 * scope.
 */
const NOUNS: Readonly<Record<string, string>> = {
  users: 'users',
  'user-sources': 'users',
  tokens: 'tokens',
  plans: 'accounts',
  accounts: 'accounts',
  'account-orders': 'accounts',
  'account-imports': 'sites',
  operations: 'operations',
  audit: 'audit',
  cluster: 'cluster',
  'change-control': 'cluster',
  firewalls: 'cluster',
  'firewall-rules': 'cluster',
  'firewall-status': 'cluster',
  'firewall-checks': 'cluster',
  'certificate-authorities': 'cluster',
  'acme-account': 'cluster',
  'service-domains': 'cluster',
  'trusted-proxies': 'cluster',
  redundancy: 'cluster',
  'writer-roles': 'cluster',
  'manager-pair': 'cluster',
  addresses: 'addresses',
  nodes: 'nodes',
  sizing: 'nodes',
  'node-tests': 'nodes',
  'join-keys': 'nodes',
  'join-requests': 'nodes',
  'join-tokens': 'nodes',
  maintenances: 'nodes',
  health: 'health',
  manager: 'cluster',
  stores: 'storage',
  'backup-schedules': 'storage',
  'backup-destination': 'backups',
  'nodes/{id}/recovery': 'cluster',
  'dns-services': 'sites',
  'dns-zones': 'sites',
  'address-providers': 'cluster',
  'mail-relays': 'sites',
  'mail-services': 'sites',
  'mail-domains': 'sites',
  mailboxes: 'sites',
  'mail-forwarders': 'sites',
  'database-services': 'storage',
  databases: 'sites',
  'database-users': 'sites',
  'removed-databases': 'sites',
  sites: 'sites',
  'upload-accounts': 'sites',
  'cron-jobs': 'sites',
  redirects: 'sites',
  'protected-directories': 'sites',
  sms: 'sms',
  'redundancy-groups': 'cluster',
  'sms-pairs': 'cluster',
  commands: 'commands',
  events: 'events',
  alarms: 'alarms',
  statistics: 'statistics',
  webhooks: 'webhooks',
  'virtual-services': 'services',
  connections: 'services',
  schedulers: 'services',
  capabilities: 'services',
  'rolling-run': 'cluster',
  'upgrade-packages': 'packages',
  'high-availability': 'cluster',
  'check-trials': 'services',
  'service-templates': 'services',
  imports: 'services',
  revisions: 'services',
  drains: 'services',
  'change-sets': 'services',
  'kernel-settings': 'services',
  policies: 'services',
  'director-settings': 'services',
  'nodes/{id}/director-settings': 'services',
  failover: 'services',
  'nodes/{id}/hand-over': 'services',
  'nodes/{id}/import-files': 'sites',
  'nodes/{id}/import-files/content': 'sites',
  'nodes/{id}/import-files/remove': 'sites',
};
/** Routes that use POST because of what the request contains. They change nothing. */
const ONLY_LOOKS = ['join-keys/decode', 'sms/route-trials', 'sms/text-previews'].map((path) => `POST /api/v1/${path}`);
/** Routes that only read, but show private data such as the addresses of visitors. */
const ONLY_FOR_WRITERS = [
  'GET /api/v1/sites/{id}/files',
  'GET /api/v1/sites/{id}/files/content',
  'GET /api/v1/nodes/{id}/import-files',
  'GET /api/v1/nodes/{id}/import-files/content',
  'GET /api/v1/sites/{id}/runs/{runId}',
  'GET /api/v1/sites/{id}/logs',
  'GET /api/v1/sites/{id}/backups/runs',
];
/** Routes for backups that operators may use too, because they neither choose the destination nor show its secrets. */
const WITH_STORAGE = /^(GET .*\/backup-destination|POST .*\/backup-destination\/(runs|verifications))$/;
const WITH_DRAIN =
  /^(PATCH .*\/real-servers\/\{serverId\}|POST \/api\/v1\/drains|PATCH \/api\/v1\/drains\/|POST .*\/(release|cancel))/;
/** Routes that change the import of an account, and so need `accounts:write` as well as their own scope. */
const ALSO_FOR_ACCOUNTS = /^(POST|PATCH|DELETE) \/api\/v1\/account-imports(?!\/sources)/;
/** Routes that concern only the caller's own account. */
const OWN = /^\/api\/v1\/(sessions|users\/me|web-tools)(\/|$)/;
const ROLES = ['admin', 'operator', 'viewer'] as const;
type Role = (typeof ROLES)[number];
const ADMIN_ONLY = [
  'backups:write',
  'packages:write',
  'users:read',
  'users:write',
  'audit:read',
  'cluster:write',
  'webhooks:read',
  'webhooks:write',
];
const WITH_ONE_TIME_PASSWORD = [
  'GET /api/v1/users/me',
  'POST /api/v1/users/me/password',
  'GET /api/v1/sessions/current',
  'DELETE /api/v1/sessions/current',
];

function scopesBySight({ method, path }: ApiRoute): string[] {
  if (OWN.test(path)) return [];
  const tail = path.slice('/api/v1/'.length);
  const noun = NOUNS[tail] ?? NOUNS[tail.split('/')[0] ?? ''];
  if (noun === undefined) throw new Error(`${method} ${path}: which scope guards it? Add it to this spec.`);
  if (WITH_STORAGE.test(`${method} ${path}`))
    return ['backups:write', method === 'GET' ? 'storage:read' : 'storage:write'];
  if (ONLY_FOR_WRITERS.includes(`${method} ${path}`)) return [`${noun}:write`];
  if (method === 'GET' || ONLY_LOOKS.includes(`${method} ${path}`)) return [`${noun}:read`];
  const drains = noun === 'services' && WITH_DRAIN.test(`${method} ${path}`) ? ['services:drain'] : [];
  return [`${noun}:write`, ...drains];
}

function holds(role: Role, scope: string): boolean {
  if (role === 'admin') return true;
  if (ADMIN_ONLY.includes(scope)) return false;
  return role === 'operator' || scope.endsWith(':read') || scope.startsWith('tokens:');
}

interface Answer {
  readonly status: number;
  readonly code: string | undefined;
  readonly type: string | undefined;
}

let cluster: TestCluster;
let manager: TestManager;
let admin: ApiClient;
let everyRoute: readonly ApiRoute[];
/** The routes that are not public. */
let routes: readonly ApiRoute[];
let origin: string;
/** The ids of existing objects, keyed by the first segment of the path. */
const present = new Map<string, string>();
const clients = new Map<Role, ApiClient>();

beforeAll(async () => {
  everyRoute = await apiRoutes();
  routes = everyRoute.filter(({ isPublic }) => !isPublic);
  cluster = await TestCluster.start();
  ({ manager } = cluster);
  const { port } = manager.server.address() as { port: number };
  origin = `http://127.0.0.1:${port}`;
  admin = await manager.logIn();
  clients.set('admin', admin);
  for (const role of ['operator', 'viewer'] as const) {
    await admin.post('/users', { name: role, password: ONE_TIME, spec: { role } });
    clients.set(role, await manager.firstLogIn(role, ONE_TIME, 'a password of their own'));
  }
  await admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '192.0.2.10' } });
  const spec = { protocol: 'tcp', address: '192.0.2.80', port: 80 };
  await admin.post('/virtual-services', { name: 'web', createAddress: true, spec });
  await admin.post('/webhooks', { name: 'chat', spec: { url: 'https://192.0.2.99/hook', enabled: false } });
  await admin.post('/change-sets', { name: 'draft' });
  for (const noun of Object.keys(NOUNS).filter((one) => routes.some(({ path }) => path === `/api/v1/${one}/{id}`))) {
    const { items = [] } = (await admin.get(`/${noun}?limit=1`)).body as { items?: { id: string }[] };
    if (items[0] !== undefined) present.set(noun, items[0].id);
  }
});
afterAll(() => cluster.stop());

/** Fills the path with ids that do not exist or, for a read, with the ids of existing objects. */
function fill(path: string, isReal: boolean, absent: string): string {
  const noun = path.split('/')[3] ?? '';
  const id = (isReal ? present.get(noun) : undefined) ?? absent;
  return path
    .replace('{id}', id)
    .replace('{number}', isReal ? '1' : '999999')
    .replace('{name}', 'web')
    .replaceAll(/\{\w+\}/g, ABSENT);
}

async function ask(route: ApiRoute, token: string | null, absent = ABSENT): Promise<Answer> {
  const { method } = route;
  const isReal = method === 'GET';
  const hasBody = !isReal && method !== 'DELETE';
  const query = route.path === '/api/v1/statistics' ? '?subject=cluster' : '';
  const leave = new AbortController();
  const answer = await fetch(`${origin}${fill(route.path, isReal, absent)}${query}`, {
    method,
    signal: leave.signal,
    headers: {
      ...(token === null ? {} : { authorization: `Bearer ${token}` }),
      ...(isReal ? {} : { 'if-match': '*' }),
      ...(hasBody ? { 'content-type': 'application/json' } : {}),
    },
    ...(hasBody ? { body: '{}' } : {}),
  });
  const kind = answer.headers.get('content-type') ?? '';
  if (!kind.startsWith('application/problem+json')) {
    expect(answer.status, `${method} ${route.path} without a problem`).toBeLessThan(400);
    leave.abort();
    return { status: answer.status, code: undefined, type: undefined };
  }
  return { ...((await answer.json()) as { code: string; type: string }), status: answer.status };
}

const REFUSED: Answer = { status: 403, code: 'forbidden', type: '/problems/forbidden' };

/** Checks the response to an authorized caller: it must be one that the OpenAPI document describes for the route. */
function expectOwnAnswer(route: ApiRoute, { status, code }: Answer, who: string): void {
  const what = `${who}: ${route.method} ${route.path} → ${status} ${code ?? ''}`;
  expect([401, 403], what).not.toContain(status);
  expect(status, what).toBeLessThan(500);
  expect(route.statuses, what).toContain(status);
}

async function tokenWith(name: string, scopes: readonly string[]): Promise<string> {
  const expiresAt = new Date(Date.now() + 3_600_000).toISOString();
  const made = await admin.post('/tokens', { name, spec: { scopes, expiresAt } });
  expect(made.status).toBe(201);
  return (made.body as { secret: string }).secret;
}

interface Tokens {
  /** A token that has what the route needs and no other scope. */
  readonly only: string;
  /** For each need of the route, a token that has every scope except those that would meet it. */
  readonly lacking: readonly string[];
}
/** Keyed by the needs of a route. */
const tokens = new Map<string, Tokens>();

/** What a caller needs: one scope out of each list. */
function needsOf({ method, path, scopes }: ApiRoute): (readonly string[])[] {
  if (scopes.length === 0) return [];
  return ALSO_FOR_ACCOUNTS.test(`${method} ${path}`) ? [scopes, ['accounts:write']] : [scopes];
}

async function tokensFor(route: ApiRoute): Promise<Tokens> {
  const needs = needsOf(route);
  const key = JSON.stringify(needs);
  const known = tokens.get(key);
  if (known !== undefined) return known;
  const sufficient = needs.length === 0 ? ['health:read'] : needs.flatMap((need) => need.slice(0, 1));
  const only = await tokenWith(`only-${tokens.size}`, sufficient);
  const lacking: string[] = [];
  for (const need of needs) {
    const rest = SCOPES.filter((scope) => !need.includes(scope));
    lacking.push(await tokenWith(`lacking-${tokens.size}-${lacking.length}`, rest));
  }
  tokens.set(key, { only, lacking });
  return { only, lacking };
}

describe('every route of the API', () => {
  it('is guarded by the scope of its resource', () => {
    expect(routes.length).toBeGreaterThan(100);
    for (const route of routes) {
      expect([...route.scopes].sort(), `${route.method} ${route.path}`).toEqual(scopesBySight(route).sort());
    }
  });

  it('answers 401 to every unauthenticated request', async () => {
    for (const route of routes) {
      const refused = { status: 401, code: 'unauthenticated', type: '/problems/unauthenticated' };
      expect(await ask(route, null), `${route.method} ${route.path}`).toMatchObject(refused);
    }
  });

  it.each(ROLES)('serves role %s where it is allowed, and otherwise returns a problem', async (role) => {
    let refusals = 0;
    for (const route of routes) {
      const endsOwn = route.method === 'DELETE' && route.path === '/api/v1/sessions/current';
      const client = endsOwn
        ? await manager.logIn(role, role === 'admin' ? undefined : 'a password of their own')
        : clients.get(role);
      const answer = await ask(route, client?.token ?? null);
      const may = route.scopes.length === 0 || route.scopes.some((scope) => holds(role, scope));
      if (may) expectOwnAnswer(route, answer, role);
      else expect(answer, `${role}: ${route.method} ${route.path}`).toMatchObject(REFUSED);
      refusals += may || route.method === 'GET' ? 0 : 1;
    }
    const audited = await manager.query(
      `SELECT 1 FROM audit_entry WHERE result = 'forbidden' AND actor->>'userName' = '${role}'`,
    );
    expect(audited).toHaveLength(refusals);
  });

  it('refuses a token that has every scope but the right one, and serves one that has only that', async () => {
    for (const route of routes) {
      const { only, lacking } = await tokensFor(route);
      expectOwnAnswer(route, await ask(route, only), `a token with ${route.scopes.join(' or ')} only`);
      const what = `a token without a needed scope: ${route.method} ${route.path}`;
      for (const token of lacking) expect(await ask(route, token), what).toMatchObject(REFUSED);
    }
  });

  it.each([
    ['virtual-service', 'virtual-services', ['services:write']],
    ['virtual-service', 'virtual-services', ['services:drain']],
    ['node', 'nodes', ['nodes:write']],
    ['site', 'sites', ['sites:write']],
  ] as const)(
    'opens one %s to a viewer who was granted it, and no other: /%s by %j',
    async (resource, noun, granted) => {
      const name = `keeper-${granted[0].replace(':', '-')}`;
      const made = await admin.post('/users', { name, password: ONE_TIME, spec: { role: 'viewer' } });
      const keeper = await manager.firstLogIn(name, ONE_TIME, 'a password of their own');
      // The request names an object that does not exist, so that it changes nothing.
      await manager.query(
        `INSERT INTO access_grant (user_id, resource, resource_id, scopes)
       VALUES ('${(made.body as { id: string }).id}', '${resource}', '${ABSENT}', '{${granted.join()}}')`,
      );
      let opened = 0;
      for (const route of routes) {
        if (route.method === 'GET' || route.scopes.length === 0 || route.scopes.some((scope) => holds('viewer', scope)))
          continue;
        const what = `${resource}: ${route.method} ${route.path}`;
        const isItsOwn = route.path.startsWith(`/api/v1/${noun}/{id}`) && !BY_ROLE_ONLY.test(route.path);
        if (isItsOwn && granted.some((scope) => route.scopes.includes(scope))) {
          expectOwnAnswer(route, await ask(route, keeper.token), what);
          expect(await ask(route, keeper.token, OTHER), what).toMatchObject(REFUSED);
          opened += 1;
        } else expect(await ask(route, keeper.token), what).toMatchObject(REFUSED);
      }
      expect(opened).toBeGreaterThan(0);
    },
  );

  it('is closed to a one-time password, except to view the account, change the password and log out', async () => {
    await admin.post('/users', { name: 'fresh', password: ONE_TIME, spec: { role: 'admin' } });
    const fresh = await manager.logIn('fresh', ONE_TIME);
    const leaving = await manager.logIn('fresh', ONE_TIME);
    for (const route of routes) {
      const name = `${route.method} ${route.path}`;
      const answer = await ask(route, name === 'DELETE /api/v1/sessions/current' ? leaving.token : fresh.token);
      if (WITH_ONE_TIME_PASSWORD.includes(name)) expectOwnAnswer(route, answer, 'a one-time password');
      else {
        const type = '/problems/password-change-required';
        expect(answer, name).toMatchObject({ status: 403, code: 'password-change-required', type });
      }
    }
  });
});

/** These routes find their object through the query string, a director or a session. */
const NEEDS_MORE = ['/api/v1/connections', '/api/v1/redundancy/what-if', '/api/v1/sessions/current'];
const PANEL = fileURLToPath(new URL('../../../apps/panel/src', import.meta.url));

interface PanelCall {
  readonly file: string;
  /**
   * Null means that the URL is used without a method, in a link, a stream or a constant. All its methods then count.
   */
  readonly method: string | null;
  readonly path: string;
}

/** Every API URL that appears in the panel's sources. */
async function panelCalls(): Promise<readonly PanelCall[]> {
  const calls: PanelCall[] = [];
  for (const file of await readdir(PANEL, { recursive: true })) {
    if (!/\.tsx?$/.test(file) || /\.spec\./.test(file)) continue;
    const source = await readFile(`${PANEL}/${file}`, 'utf8');
    const named = /(?:\bapi\s*\.\s*(GET|POST|PUT|PATCH|DELETE)\(\s*)?['"`](\/api\/v1[^'"`\s?]*)/g;
    for (const [, method = null, path = ''] of source.matchAll(named)) calls.push({ file, method, path });
  }
  return calls;
}

/** The routes that a call can match. Parameters are matched by position. */
function routesOfCall({ method, path }: PanelCall): readonly ApiRoute[] {
  const plain = (text: string): string => text.replaceAll(/\$?\{[^}]*\}/g, '{}');
  return everyRoute.filter(
    (route) => plain(route.path) === plain(path) && (method === null || route.method === method),
  );
}

describe('every call that the panel makes', () => {
  it('is a route of the public API, works with a token of the right scope, and is refused without', async () => {
    const calls = await panelCalls();
    const tried = new Set<ApiRoute>();
    for (const call of calls) {
      const meant = routesOfCall(call);
      expect(meant, `${call.file} calls ${call.method ?? ''} ${call.path}, which is no route`).not.toHaveLength(0);
      for (const route of meant) {
        if (route.isPublic || tried.has(route)) continue;
        tried.add(route);
        const name = `${call.file}: ${route.method} ${route.path}`;
        const { only, lacking } = await tokensFor(route);
        const answer = await ask(route, only);
        const isPlain = route.method === 'GET' && !route.path.includes('{') && !NEEDS_MORE.includes(route.path);
        if (isPlain) expect(answer.status, name).toBe(200);
        else expectOwnAnswer(route, answer, name);
        for (const token of lacking) expect(await ask(route, token), name).toMatchObject(REFUSED);
      }
    }
    expect(tried.size).toBeGreaterThan(60);
  });
});
