import { once } from 'node:events';
import { appendFile, mkdir } from 'node:fs/promises';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { MEMBER_PATHS, type ServedSite, siteLogQuestion, siteTrafficQuestion } from '#libs/contracts';
import { createKeyAndCsr } from '#libs/pki';
import { run } from '../../../../apps/cli/src/run.js';
import { ClusterCertificates } from '../../../../apps/manager/src/fleet/certificates/cluster-certificates.js';
import { TrafficCollector } from '../../../../apps/manager/src/sites/logs/traffic-collector.js';
import { mergeOldDays, readCurrentMonth } from '../../../../apps/manager/src/sites/logs/traffic-rows.js';
import { Transactor } from '../../../../apps/manager/src/platform/database/transactor.js';
import { systemClock } from '../../../../apps/node-agent/src/shared/clock.js';
import { Log } from '../../../../apps/node-agent/src/shared/log.js';
import { SiteLogs } from '../../../../apps/node-agent/src/sites/logs/site-logs.js';
import { type ApiClient, problemOf } from '../../harness/api-client.js';
import { TestCluster } from '../../harness/cluster.js';
import { HandMachine } from '../../harness/hand-machine.js';
import type { TestManager } from '../../harness/manager.js';
import { queueTls } from '../../harness/queue-tls.js';
import type { Stores } from '../../harness/stores.js';

const ONE_TIME = 'good for one login';
const DAY_MS = 86_400_000;
/** Noon of yesterday, so that all requests of this spec are on one day and long settled. */
const NOON_MS = (Math.floor(Date.now() / DAY_MS) - 0.5) * DAY_MS;

interface Node {
  readonly machine: HandMachine;
  readonly server: Server;
  readonly logs: SiteLogs;
  readonly logRequest: (user: string, path: string, atMs: number) => Promise<void>;
}

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
/** A viewer with a grant on the site `shop`. */
let customer: ApiClient;
let first: Node;
let second: Node;
const sites: ServedSite[] = [];
const reporters: NodeJS.Timeout[] = [];
const ids = { shop: '', blog: '' };

/** An app server whose HTTPS port answers from the agent's real log collector. */
async function joinNode(name: string): Promise<Node> {
  const machine = await HandMachine.join(manager, stores, name);
  const directory = join(stores.dir, name);
  await mkdir(directory);
  const log = new Log(
    'error',
    (line) => void process.stderr.write(line),
    () => new Date(),
  );
  const logs = new SiteLogs({ directory, sites: () => sites, clock: systemClock, log });
  logs.start();

  const certificates = manager.app.get(ClusterCertificates, { strict: false });
  const { keyPem: key, csrPem } = await createKeyAndCsr({ machineId: machine.id });
  const { certificatePem: cert } = await certificates.signNode(machine.id, csrPem);
  const { ca } = await certificates.ofManager();
  const answer = (path: string | undefined, body: unknown): Promise<object> =>
    path === MEMBER_PATHS.siteLogs
      ? logs.search(siteLogQuestion.parse(body))
      : logs.listTraffic(siteTrafficQuestion.parse(body).cursor);
  const server = createServer({ key, cert, ca, requestCert: true }, (request, response) => {
    void json(request).then(async (body) => response.end(JSON.stringify(await answer(request.url, body))));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const addresses = JSON.stringify([{ address: '127.0.0.1', prefixLength: 8 }]);
  await manager.query(`UPDATE machine SET addresses = '${addresses}', agent_port = ${port} WHERE name = '${name}'`);

  const redis = await machine.connect();
  const report = (): Promise<void> => machine.report(redis, machine.machineReport({ agentVersion: '0.4.0' }));
  reporters.push(setInterval(() => void report().catch(() => undefined), 1000));
  const logRequest = (user: string, path: string, atMs: number): Promise<void> =>
    appendFile(
      join(directory, 'access.log'),
      `192.0.2.7 a [t] "GET ${path} HTTP/1.1" 200 5 "-" "-" 0.001 ${user} 80 260 ${(atMs / 1000).toFixed(3)}\n`,
    );
  return { machine, server, logs, logRequest };
}

async function directorate(...args: string[]): Promise<string> {
  let output = '';
  const { port } = manager.server.address() as AddressInfo;
  const environment = {
    DIRECTORATE_URL: `http://127.0.0.1:${port}`,
    DIRECTORATE_TOKEN: admin.token ?? '',
    DIRECTORATE_CLI_CONFIG: join(stores.dir, 'cli.yaml'),
  };
  const print = (text: string): void => void (output += text);
  await run(args, {
    environment,
    streams: { out: print, err: print, isRead: () => !output.includes('/followed') },
    prompt: { isInteractive: false, secret: () => Promise.resolve(''), confirm: () => Promise.resolve(false) },
    sleep: () => second.logRequest('shop', '/followed', Date.now()).then(() => systemClock.sleep(1000)),
  });
  return output;
}

const readLogs = async (query = ''): Promise<Schemas['SiteLogsView']> =>
  (await customer.get(`/sites/${ids.shop}/logs${query}`)).body as Schemas['SiteLogsView'];
const readPaths = async (query = ''): Promise<string[]> =>
  (await readLogs(query)).lines.map(({ node, text }) => `${node} ${/GET (\S+)/.exec(text)?.[1]}`);
const readTraffic = async (): Promise<Schemas['SiteTrafficView']> =>
  (await customer.get(`/sites/${ids.shop}/traffic`)).body as Schemas['SiteTrafficView'];
const collect = (): Promise<void> => manager.app.get(TrafficCollector, { strict: false }).work();

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  for (const user of ['shop', 'blog'] as const) {
    const domains = [`${user}.example`];
    const { id, uid } = ((await admin.post('/sites', { name: user, spec: { domains } })).body as { object: unknown })
      .object as Schemas['SiteView'];
    ids[user] = id;
    sites.push({ id, user, uid, domains, store: 'main', state: 'active', php: true, tls: null });
  }
  const user = await admin.post('/users', { name: 'customer', password: ONE_TIME, spec: { role: 'viewer' } });
  const items = [{ resource: 'site', id: ids.shop, scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  customer = await manager.firstLogIn('customer', ONE_TIME, 'a password of their own');
  [first, second] = [await joinNode('node-1'), await joinNode('node-2')];
  await first.logRequest('shop', '/one', NOON_MS + 1);
  await second.logRequest('shop', '/two', NOON_MS + 2);
  await second.logRequest('blog', '/private', NOON_MS + 3);
  await first.logRequest('shop', '/three', NOON_MS + 4);
});
afterAll(async () => {
  for (const reporter of reporters) clearInterval(reporter);
  for (const { machine, server, logs } of [first, second]) {
    server.close();
    await Promise.all([logs.stop(), machine.leave()]);
  }
  await cluster.stop();
});

describe('the logs of a site', () => {
  it('are merged from all nodes by time, and can be searched', async () => {
    await expect.poll(() => readPaths()).toEqual(['node-1 /one', 'node-2 /two', 'node-1 /three']);
    expect(await readPaths('?limit=2')).toEqual(['node-2 /two', 'node-1 /three']);
    expect(await readPaths('?search=TWO')).toEqual(['node-2 /two']);
    expect(await readPaths(`?after=${new Date(NOON_MS + 2).toISOString()}`)).toEqual(['node-1 /three']);
    expect(await readPaths('?log=php')).toEqual([]);
  });

  it('are refused to a viewer without a grant on that site', async () => {
    expect(problemOf(await customer.get(`/sites/${ids.blog}/logs`)).code).toBe('forbidden');
    expect((await admin.get(`/sites/${ids.blog}/logs`)).text).toContain('/private');
  });

  it.each(['limit=1001', 'log=mail', 'after=yesterday', 'search=%00'])('refuse %s', async (query) => {
    expect(problemOf(await customer.get(`/sites/${ids.shop}/logs?${query}`)).code).toBe('invalid-input');
  });
});

describe('the traffic of a site', () => {
  const counted = { requests: 3, receivedBytes: 240, sentBytes: 780, pageRequests: 0, cacheHits: 0 };
  const day = new Date(NOON_MS).toISOString().slice(0, 10);

  it('is the sum of all nodes, however often it is fetched', async () => {
    await collect();
    await collect();
    const { days, months } = await readTraffic();
    expect([days.length, days.filter(({ requests }) => requests > 0)]).toEqual([31, [{ period: day, ...counted }]]);
    expect(months).toEqual([{ period: day.slice(0, 7), ...counted }]);
    expect(await directorate('sites', 'traffic', 'shop')).toMatch(new RegExp(`${day.slice(0, 7)} +3 `));
    const month = await readCurrentMonth(manager.app.get(Transactor, { strict: false }).reader, new Date(NOON_MS));
    expect(month).toContainEqual({ id: ids.shop, site: 'shop', ...counted });
  });

  it('keeps its monthly totals when old days are merged', async () => {
    await manager.query(`INSERT INTO site_traffic VALUES ('${ids.shop}', '2020-02-03', 'a', 1, 10, 100, 1, 1),
      ('${ids.shop}', '2020-02-29', 'b', 2, 20, 200, 2, 0), ('${ids.shop}', '2020-02-01', '', 4, 40, 400, 3, 2)`);
    const before = await readTraffic();
    await mergeOldDays(manager.app.get(Transactor, { strict: false }).reader, new Date());
    expect(await readTraffic()).toEqual(before);
    expect(before.months[0]).toEqual({
      period: '2020-02',
      requests: 7,
      receivedBytes: 70,
      sentBytes: 700,
      pageRequests: 6,
      cacheHits: 3,
    });
    expect(await manager.query(`SELECT FROM site_traffic WHERE day < '2021-01-01'`)).toHaveLength(1);
  });
});

describe('the command line', () => {
  it('follows the logs without repeating a line', async () => {
    const output = await directorate('sites', 'logs', 'shop', '--follow');
    expect(output.match(/GET \/\w+/g)?.slice(0, 4)).toEqual(['GET /one', 'GET /two', 'GET /three', 'GET /followed']);
  });

  it('names a node that does not answer, and prints the lines of the others', async () => {
    second.server.close();
    const output = await directorate('sites', 'logs', 'shop');
    expect(output).toMatch(/node-1 access: .*GET \/three.*\nThe lines of node-2 are missing: 127\.0\.0\.1 port \d+: /);
    await expect(collect()).rejects.toThrow('node-2: ');
  });
});
