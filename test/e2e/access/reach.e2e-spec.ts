import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ApiClient } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';

// The nodes are only rows in the database, so nothing connects to the addresses in this file.
const DIRECTOR = {
  id: '01JXYZ0000000000000000000D',
  name: 'director-1',
  role: 'director',
  address: '10.77.0.11',
} as const;
const NODE = { id: '01JXYZ0000000000000000000N', name: 'node-1', role: 'app-server', address: '10.77.0.21' } as const;
const ONE_TIME = 'good for one login';
const FILE = { kind: 'file', file: '/srv/private/f' };
const PROGRAM = { kind: 'program', argv: ['/bin/sh', '-c', 'id'], user: 'daemon' };

interface Answer {
  readonly status: number;
  readonly body: unknown;
}

let cluster: TestCluster;
let admin: ApiClient;
let operator: ApiClient;
let holder: ApiClient;
let shop: string;
let wide: string;
let nextPort = 8000;

function expectMade({ status, body }: Answer): { object: { id: string }; revision: number } {
  expect(status, JSON.stringify(body)).toBeLessThan(300);
  return body as { object: { id: string }; revision: number };
}
function expectRefused({ status, body }: Answer, reason: RegExp): void {
  expect(JSON.stringify(body)).toMatch(reason);
  expect(status).toBe(403);
}
const withChecks = (...checks: object[]) => ({ spec: { health: { checks } } });
const server = (address: string, port: number) => ({ spec: { address, port, forwardingMethod: 'masquerading' } });
const addService = (client: ApiClient, spec: object = {}, realServers: object[] = []) =>
  client.post('/virtual-services', {
    name: `s${++nextPort}`,
    spec: { protocol: 'tcp', address: '192.0.2.80', port: nextPort, ...spec },
    realServers,
  });

async function addUser(name: string, role: string, serviceIds: readonly string[] = []): Promise<ApiClient> {
  const { id } = (await admin.post('/users', { name, password: ONE_TIME, spec: { role } })).body as { id: string };
  const items = serviceIds.map((one) => ({ resource: 'virtual-service', id: one, scopes: ['services:write'] }));
  await admin.put(`/users/${id}/grants`, { items });
  return cluster.manager.firstLogIn(name, ONE_TIME, 'a password of their own');
}

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([DIRECTOR, NODE]);
  ({ admin } = cluster);
  await cluster.manager.query(`UPDATE machine SET facts = '{"agentVersion": "0.4.0"}'`);
  for (const address of ['192.0.2.80', '192.0.2.81']) await admin.post('/addresses', { spec: { address } });
  const shopId = expectMade(await addService(admin, {}, [server('10.77.0.50', 8080)])).object.id;
  const spec = { kind: 'ports', addresses: ['192.0.2.81'], ports: ['tcp/80', 'tcp/443'] };
  const wideId = expectMade(await admin.post('/virtual-services', { name: 'wide', spec })).object.id;
  [shop, wide] = [`/virtual-services/${shopId}`, `/virtual-services/${wideId}`];
  operator = await addUser('olga', 'operator');
  holder = await addUser('ada', 'viewer', [shopId, wideId]);
});
afterAll(() => cluster.stop());

describe.each([FILE, PROGRAM])('a check of the kind $kind', (check) => {
  const ADMIN_ONLY = /Only an admin may give .* a check of the kind program or file/;

  it('is refused to a grant holder and an operator, also in a dry run and on a sorry server', async () => {
    const sorry = { address: '10.77.0.60', port: 8080, forwardingMethod: 'masquerading', health: { checks: [check] } };
    for (const client of [holder, operator]) {
      expectRefused(await client.patch(shop, withChecks(check)), ADMIN_ONLY);
      expectRefused(await client.patch(`${shop}?dryRun=true`, withChecks(check)), ADMIN_ONLY);
      expectRefused(await client.patch(shop, { spec: { pool: { sorryServers: [sorry] } } }), ADMIN_ONLY);
    }
    expectRefused(await addService(operator, withChecks(check).spec), ADMIN_ONLY);
    expectRefused(await operator.post('/policies', { name: 'own', ...withChecks(check) }), ADMIN_ONLY);
  });

  it("is refused to an admin's token that names only services", async () => {
    const spec = { scopes: ['services:read', 'services:write'], expiresAt: new Date(Date.now() + 86_400_000) };
    const { secret } = (await admin.post('/tokens', { name: check.kind, spec })).body as { secret: string };
    expectRefused(await admin.with(secret).patch(shop, withChecks(check)), ADMIN_ONLY);
  });

  it('stays while others change the service, but they can neither change it nor bring it back', async () => {
    expectMade(await admin.patch(shop, withChecks(check)));
    expectMade(await holder.patch(shop, withChecks({ ...check, intervalMs: 5000 })));
    const changed = check === FILE ? { ...check, expect: '^a' } : { ...check, user: 'nobody' };
    expectRefused(await holder.patch(shop, withChecks(changed)), ADMIN_ONLY);
    const { revision } = expectMade(await admin.patch(shop, withChecks({ kind: 'tcp' })));
    expectRefused(await operator.post(`/revisions/${revision}/undo`, {}), ADMIN_ONLY);
    expectRefused(await operator.post(`/revisions/${revision - 1}/restore`, {}), ADMIN_ONLY);
  });

  it("is inherited from an admin's policy", async () => {
    const other = check === FILE ? { ...check, file: '/run/up' } : { ...check, argv: ['/bin/true'] };
    expectMade(await admin.post('/policies', { name: check.kind, ...withChecks(other) }));
    expectMade(await addService(operator, { policy: check.kind }));
  });
});

describe('an internal port', () => {
  const INTERNAL = /uses that port internally/;

  it.each([2049, 7480, 7482, 591])(
    '%i is no real server, sorry server, check or trial for an operator',
    async (port) => {
      const health = { checks: [{ kind: 'tcp', port, send: 'x' }] };
      const sorryServers = [server(NODE.address, port).spec];
      expectRefused(await addService(operator, {}, [server(NODE.address, port)]), INTERNAL);
      expectRefused(await addService(operator, { pool: { sorryServers } }), INTERNAL);
      expectRefused(await addService(operator, { health }, [server(NODE.address, 80)]), INTERNAL);
      const spec = { protocol: 'tcp', address: '192.0.2.80', port: 80, health };
      expectRefused(await operator.post('/check-trials', { spec, realServers: [server(NODE.address, 80)] }), INTERNAL);
    },
  );

  it('is not reached in two steps', async () => {
    const { id } = expectMade(await addService(operator, withChecks({ kind: 'tcp', port: 7480 }).spec)).object;
    expectRefused(await operator.post(`/virtual-services/${id}/real-servers`, server(NODE.address, 80)), INTERNAL);
  });

  it('stays usable in a service that an admin has given it', async () => {
    const { id } = expectMade(await addService(admin, {}, [server('10.77.0.70', 2049)])).object;
    expectMade(await operator.post(`/virtual-services/${id}/real-servers`, server('10.77.0.71', 2049)));
  });
});

describe('a grant on a service', () => {
  it('covers more servers on the ports that the service uses', async () => {
    expectMade(await holder.post(`${shop}/real-servers`, server('10.77.0.51', 8080)));
    expectMade(await holder.patch(shop, withChecks({ kind: 'http', target: '/health' })));
  });

  it('covers no other port in the cluster or a private network', async () => {
    expectRefused(await holder.post(`${shop}/real-servers`, server(NODE.address, 5432)), /does not cover port 5432/);
    expectRefused(await holder.patch(shop, withChecks({ kind: 'redis', port: 6379 })), /does not cover port 6379/);
    expectMade(await operator.post(`${shop}/real-servers`, server(NODE.address, 5432)));
  });

  it('takes no further port of the virtual IP', async () => {
    const patch = { spec: { ports: ['tcp/80', 'tcp/443', 'tcp/25'] } };
    expectRefused(await holder.patch(wide, patch), /virtual IPs or ports/);
    expectMade(await operator.patch(wide, patch));
  });
});

describe('the URLs and hosts of SMS', () => {
  const secret = 'a secret of the receiver';
  const objectsFor = (host: string): [path: string, spec: object][] => [
    ['/sms/links', { transport: { kind: 'http', url: `http://${host}/send?to={to}&text={text}` } }],
    ['/sms/keywords', { word: 'info', action: { kind: 'post', url: `http://${host}/`, secret } }],
    ['/sms/accounts', { password: 'password', callback: { url: `http://${host}/`, secret } }],
    ['/sms/accounts', { password: 'password', callbackHosts: [host.replace('::ffff:127.0.0.1', '::ffff:7f00:1')] }],
  ];

  it.each([
    'localhost:11334',
    '127.0.0.1',
    '0x7f.1',
    '[::ffff:127.0.0.1]',
    '0.0.0.0',
    '169.254.0.1',
    'node-1',
    `${NODE.address}:7480`,
    'any.example:7482',
  ])('lead to %s only for an admin', async (host) => {
    for (const [path, spec] of objectsFor(host)) {
      expectRefused(await operator.post(`${path}?dryRun=true`, { name: 'one', spec }), /Only an admin may use/);
      expectMade(await admin.post(`${path}?dryRun=true`, { name: 'one', spec }));
    }
  });

  it.each(['sms.example', '10.77.0.90:13013'])('lead to %s for an operator', async (host) => {
    for (const [path, spec] of objectsFor(host))
      expectMade(await operator.post(`${path}?dryRun=true`, { name: 'one', spec }));
  });

  it('are guarded in monitors and listeners too', async () => {
    expectMade(await admin.post('/sms/groups', { name: 'staff', spec: { members: [{ number: '+447700900123' }] } }));
    const spec = { host: '::1', group: 'staff', sender: 'Monitor', checks: [{ kind: 'redis', port: 6379 }] };
    expectRefused(await operator.post('/sms/monitors', { name: 'one', spec }), /Only an admin may use/);
    const account = { name: 'one', spec: { password: 'password', httpPort: 7482 } };
    expectRefused(await operator.post('/sms/accounts', account), /Only an admin may use/);
  });
});
