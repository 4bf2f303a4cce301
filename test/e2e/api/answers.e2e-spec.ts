import { readFile } from 'node:fs/promises';
import supertest from 'supertest';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestManager } from '../harness/manager.js';

interface Parameter {
  readonly name: string;
}
interface Item {
  readonly id: string;
  readonly name: string;
}
type Paths = Record<string, { readonly get?: { readonly parameters?: readonly Parameter[] } }>;

let cluster: TestCluster;
let manager: TestManager;
let admin: ApiClient;
let paths: Paths;

beforeAll(async () => {
  cluster = await TestCluster.start();
  ({ manager, admin } = cluster);
  ({ paths } = JSON.parse(await readFile(new URL('../../../docs/api/openapi.json', import.meta.url), 'utf8')) as {
    paths: Paths;
  });
  await cluster.setUp();
  for (const [name, address] of [
    ['shop', '192.0.2.80'],
    ['mail', '192.0.2.81'],
  ] as const) {
    const made = await admin.post('/virtual-services', {
      name,
      spec: { protocol: 'tcp', address, port: 80 },
      createAddress: true,
      realServers: [{ spec: { address: '10.77.0.21' } }, { spec: { address: '10.77.0.22' } }],
    });
    expect(made.status).toBe(202);
  }
});
afterAll(() => cluster.stop());

const list = async (path: string): Promise<{ items: Item[]; page: { next: string | null } }> =>
  (await admin.get(path)).body as { items: Item[]; page: { next: string | null } };
const lists = (parameter: string): string[] =>
  Object.entries(paths)
    .filter(([, { get }]) => get?.parameters?.some(({ name }) => name === parameter))
    .map(([path]) => path.replace('/api/v1', ''));

describe('a cursor', () => {
  it('is valid only for its own list', async () => {
    const { page, items } = await list('/virtual-services?limit=1');
    const id = items[0]?.id ?? '';
    // This cluster has no webhook and no site, so their lists answer 404 first.
    const others = lists('cursor').filter((path) => !/^\/(virtual-services$|webhooks\/|sites\/\{id\})/.test(path));
    expect(others.length).toBeGreaterThan(15);
    for (const path of others) {
      const refused = await admin.get(`${path.replace('{id}', id)}?cursor=${page.next ?? ''}`);
      expect(problemOf(refused).errors, path).toMatchObject([
        { pointer: '/query/cursor', message: 'is a cursor of another list' },
      ]);
    }
  });

  it('for the servers of one service is not valid for another service', async () => {
    const [one, other] = (await list('/virtual-services')).items;
    const { page } = await list(`/virtual-services/${one?.id ?? ''}/real-servers?limit=1`);
    const wrong = await admin.get(`/virtual-services/${other?.id ?? ''}/real-servers?cursor=${page.next ?? ''}`);
    expect(problemOf(wrong).detail).toContain('another list');
  });

  it('is valid only with its own sort order', async () => {
    const { page } = await list('/virtual-services?limit=1&sort=name:desc');
    const refused = await admin.get(`/virtual-services?sort=createdAt&cursor=${page.next ?? ''}`);
    expect(problemOf(refused).detail).toBe(
      '/query/cursor is a cursor of a list sorted by name:desc, not by createdAt:asc.',
    );
    expect((await list(`/virtual-services?cursor=${page.next ?? ''}`)).items).toMatchObject([{ name: 'mail' }]);
  });
});

describe('a filter by state', () => {
  it('exists in every list that shows a state', () => {
    const known = ['/alarms', '/commands', '/operations', '/webhooks/{id}/deliveries'];
    const shown = ['/addresses', '/change-sets', '/drains', '/join-requests', '/nodes', '/revisions', '/sites'];
    const services = ['/virtual-services', '/virtual-services/{id}/real-servers'];
    const texts = ['/sms/messages'];
    expect(lists('state').sort()).toEqual([...known, ...shown, ...services, ...texts].sort());
  });

  it('returns only the objects in that state', async () => {
    const [service] = (await list('/virtual-services')).items;
    const servers = `/virtual-services/${service?.id ?? ''}/real-servers`;
    const named = async (path: string): Promise<string[]> => (await list(path)).items.map(({ name }) => name);
    expect(await named('/virtual-services?state=unknown')).toEqual(['mail', 'shop']);
    expect(await named('/virtual-services?state=unknown&limit=1&sort=name:desc')).toEqual(['shop']);
    expect(await named('/virtual-services?state=up')).toEqual([]);
    expect(await named(`${servers}?state=unknown`)).toHaveLength(2);
    expect(await named(`${servers}?state=down`)).toEqual([]);
    expect(await named('/addresses?state=in-use')).toEqual(['192.0.2.80', '192.0.2.81']);
    expect(await named('/addresses?state=quorum')).toEqual(['10.77.0.1']);
    expect(await named('/addresses?state=free')).toEqual([]);
    expect((await list('/revisions?state=unconfirmed')).items).toEqual([]);
    expect((await list('/revisions?state=applied')).items.length).toBeGreaterThan(1);
    for (const path of ['/nodes?state=up', '/drains?state=draining', '/change-sets?state=open'])
      expect((await list(path)).items, path).toEqual([]);
    for (const state of ['pending', 'approved', 'expired'])
      expect((await list(`/join-requests?state=${state}`)).items).toEqual([]);
    expect(problemOf(await admin.get('/virtual-services?state=green')).status).toBe(400);
  });
});

describe('since', () => {
  it.each([
    ['2026-02-30T00:00:00Z', 'is a time that does not exist'],
    ['1766000000', 'there is no event 1766000000'],
    ['yesterday', 'must be an event id, or a time with a time zone such as 2026-11-21T10:00:00Z'],
  ])('%s is refused: %s', async (since, reason) => {
    for (const path of ['/events', '/events/stream'])
      expect(problemOf(await admin.get(`${path}?since=${since}`)).detail, path).toContain(reason);
  });
});

describe('logging in', () => {
  it('accepts the name as userName, the field that responses use', async () => {
    const password = 'a password for tests only';
    const opened = await manager.stranger().post('/sessions', { userName: 'admin', password });
    expect([opened.status, opened.body]).toMatchObject([
      201,
      { userName: 'admin', remoteAddress: expect.stringMatching(/^127\./) as string },
    ]);
    expect(problemOf(await manager.stranger().post('/sessions', { password })).errors).toEqual([
      { pointer: '/userName', message: 'is missing' },
    ]);
  });
});

describe('the OpenAPI document', () => {
  it.each([
    ['br', 8],
    ['gzip', 8],
  ])('is served as %s, %d times smaller', async (coding, times) => {
    const request = supertest(manager.server).get('/api/openapi.json').set('accept-encoding', coding);
    const answer = await request.buffer();
    const headers = answer.headers as Record<string, string>;
    expect(headers).toMatchObject({ 'content-encoding': coding, vary: expect.stringContaining('accept') as string });
    expect(Number(headers['content-length']) * times).toBeLessThan(JSON.stringify(answer.body).length);
  });

  it('lists each authentication method once', () => {
    for (const [path, methods] of Object.entries(paths)) {
      for (const { security = [] } of Object.values(methods) as { security?: object[] }[]) {
        expect(security.length, path).toBeLessThan(2);
      }
    }
  });
});
