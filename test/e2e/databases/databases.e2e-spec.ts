import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Schemas } from '#libs/api-client';
import {
  importUserOf,
  KNOWN_SECTIONS,
  machineState,
  type CommandType,
  type CpanelAccount,
  type DatabaseServer,
  type MachineState,
  type ObservedDatabaseServer,
} from '#libs/contracts';
import { hashDatabasePassword } from '#libs/pki';
import { DatabaseWatch } from '../../../apps/manager/src/databases/status/database-watch.js';
import { Reports } from '../../../apps/manager/src/fleet/node-reports/reports.js';
import { EndedInstallations } from '../../../apps/manager/src/sites/wordpress/ended-installations.js';
import { DatabaseFamilies } from '../../../apps/manager/src/monitoring/metrics/database-families.js';
import { renderFamilies } from '../../../apps/manager/src/monitoring/metrics/exposition.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { readServedSite, restartsPhp } from '../harness/documents.js';
import { HandMachine } from '../harness/hand-machine.js';
import { requireAccepted } from '../harness/hosting-provider.js';
import type { TestManager } from '../harness/manager.js';
import { QueryCount } from '../harness/query-count.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';
import { runCli } from '../redundancy/command-line.js';

type Database = Schemas['DatabaseView'];
interface Changed<T> {
  readonly object: T;
  readonly revision: number;
}

const PASSWORD = 'a password of the shop';
const ONE_TIME = 'good for one login';
const ANY = { 'if-match': '*' };
const PATIENT = { timeout: 20_000 };

const FORMER_HASH = hashDatabasePassword('a password from cPanel');
const ACCOUNT: CpanelAccount = {
  databases: ['old_wp', 'old_crm', 'old_lost'],
  dumpBytes: { old_wp: 200 * 2 ** 20, old_crm: 1000, old_lost: 0 },
  users: [{ name: 'old', passwordHash: FORMER_HASH, databases: ['old_wp', 'old_crm'], isReadOnly: false }],
  cronJobs: [{ schedule: '@daily', command: 'php html/cron.php' }],
  zones: [
    { domain: 'first.example', text: '@ A 198.51.100.7\n@ MX 10 mail.example.net.' },
    { domain: 'second.example', text: '@ A nowhere' },
  ],
  notes: ['Line 3 of the crontab was skipped.'],
};

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
/** A viewer with a grant on the site `shop`. */
let customer: ApiClient;
const siteIds = { shop: '', blog: '' };

/** A node whose agent is played by the test. */
interface PlayedNode {
  readonly machine: HandMachine;
  document: MachineState | null;
  /** Reports the node's first database service. */
  report(change?: Partial<ObservedDatabaseServer>): Promise<void>;
}
const nodes: PlayedNode[] = [];
const siteDumpOrders: unknown[] = [];
let transferring = Promise.resolve();
let installation: 'failed' | 'succeeded' = 'failed';
let one: PlayedNode;
let two: PlayedNode;

const cli = (line: string, expected = 0): Promise<string> => runCli(manager, stores, line, expected);
const serverOn = ({ document }: PlayedNode): DatabaseServer | undefined => document?.sections?.databaseServers?.[0];
const listDatabases = async (site: string): Promise<Database[]> =>
  ((await admin.get(`/databases?site=${site}`)).body as { items: Database[] }).items;
const addDatabase = (site: string, name: string, spec: object = {}, client = admin) =>
  client.post('/databases', { site, name, spec });

async function accepted<T>(request: PromiseLike<{ status: number; text: string; body: unknown }>): Promise<Changed<T>> {
  const { status, text, body } = await request;
  if (status !== 202) throw new Error(text);
  return body as Changed<T>;
}

/** Reports again for each try, because a report is soon outdated. */
const whileReporting = <T>(change: Partial<ObservedDatabaseServer>, read: () => Promise<T>) =>
  expect.poll(() => one.report(change).then(read), PATIENT);

async function readAlarms(): Promise<string> {
  await manager.app.get(DatabaseWatch, { strict: false }).work();
  const { items } = (await admin.get('/alarms')).body as { items: Schemas['AlarmView'][] };
  return items
    .flatMap(({ code, message, clearedAt }) => (code.startsWith('database-') && !clearedAt ? message : []))
    .join(' ');
}

async function playNode(number: number): Promise<PlayedNode> {
  const machine = await HandMachine.join(manager, stores, `node-${number}`);
  const facts = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS] };
  const addresses = [{ address: `10.77.0.1${number}`, prefixLength: 24 }];
  await manager.query(
    `UPDATE machine SET facts = '${JSON.stringify(facts)}', addresses = '${JSON.stringify(addresses)}' WHERE id = '${machine.id}'`,
  );
  const redis = await machine.connect();
  const node: PlayedNode = {
    machine,
    document: null,
    report: (change) => {
      const healthy = { detail: '', version: '10.11-MariaDB', isProtected: false, freeBytes: 2 ** 40 };
      const server = { id: serverOn(node)?.id ?? '', state: 'serving' as const, ...healthy, sizes: [], troubles: [] };
      const databaseServers = [{ ...server, ...change }];
      const mounted = { state: 'mounted', detail: '', since: new Date().toISOString() } as const;
      const mounts = (node.document?.sections?.mounts ?? []).map(({ id }) => ({ id, ...mounted }));
      return machine.report(redis, machine.machineReport({ ...facts, hasEtcd: true, databaseServers, mounts }));
    },
  };
  const results: Partial<Record<CommandType, object>> = {
    'addresses.ask': { answers: [] },
    'cpanel.examine': ACCOUNT,
    'import.examine': {
      folder: '/srv/imports',
      sources: [{ name: 'wordpress.tar.gz', kind: 'archive', bytes: 1, changedAt: new Date().toISOString() }],
      plan: null,
    },
    'database.site-dump': { file: '/srv/www/shop/dumps/shop_wp.sql.gz', notes: [] },
    'database.dump': { file: '/srv/imports/shop_wp.sql.gz', bytes: 10 },
    'database.import': { previousDump: null, notes: ['DEFINER clauses were removed.'] },
  };
  await machine.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') node.document = machineState.parse((payload as { state: unknown }).state);
    if (type === 'database.site-dump') siteDumpOrders.push(payload);
    if (type.startsWith('database.')) await transferring;
    if (type === 'wordpress.install') await machine.answer(redis, commandId, { outcome: installation });
    else await machine.answer(redis, commandId, results[type] === undefined ? {} : { result: results[type] });
  });
  nodes.push(node);
  return node;
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  [one, two] = [await playNode(1), await playNode(2)];
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  for (const name of ['shop', 'blog'] as const) {
    const site = await accepted<{ id: string }>(admin.post('/sites', { name, spec: { domains: [`${name}.example`] } }));
    siteIds[name] = site.object.id;
  }
  const user = await admin.post('/users', { name: 'customer', password: ONE_TIME, spec: { role: 'viewer' } });
  const items = [{ resource: 'site', id: siteIds.shop, scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  customer = await manager.firstLogIn('customer', ONE_TIME, 'a password of their own');
  await cli('login');
});
afterAll(async () => {
  for (const { machine } of nodes) await machine.leave();
  await cluster.stop();
});

describe('a database', () => {
  it('needs a service, which every app server then reaches as localhost', async () => {
    expect(problemOf(await addDatabase('shop', 'shop_wp')).detail).toBe('The cluster has no database service yet.');
    expect(await cli('databases services add main --node node-1 --dry-run')).toContain('run MariaDB for');
    await cli('databases services add main --node node-1');
    await expect
      .poll(() => two.document?.sections?.databaseSockets, PATIENT)
      .toMatchObject([{ host: '10.77.0.11', port: 7406 }]);
    await expect.poll(() => serverOn(one)?.clientAddresses, PATIENT).toEqual(['10.77.0.11', '10.77.0.12']);
    expect(serverOn(two)).toBeUndefined();
  });

  it("reaches the service's node with its user, whose password no one else gets", async () => {
    await accepted(addDatabase('shop', 'shop_wp', {}, customer));
    const spec = { password: PASSWORD, databases: ['shop_wp'] };
    await accepted(customer.post('/database-users', { site: 'shop', name: 'anna', spec }));
    const passwordHash = hashDatabasePassword(PASSWORD);
    await expect
      .poll(() => serverOn(one), PATIENT)
      .toMatchObject({
        databases: [{ name: 'shop_wp', quotaBytes: 2 ** 30 }],
        users: [
          { name: 'anna', passwordHash, databases: ['shop_wp'], isLocked: false },
          { name: expect.stringMatching(/^adminer_/) as unknown, databases: ['shop_wp'] },
        ],
      });
    await expect
      .poll(() => two.document?.sections?.sites?.served.map(({ databaseServiceId }) => databaseServiceId), PATIENT)
      .toEqual([serverOn(one)?.id, undefined]);
    const stored = JSON.stringify(await manager.query('SELECT * FROM shared_object'));
    expect(stored).toContain('anna');
    const shown = await Promise.all(['/database-users', '/audit', '/commands'].map((path) => admin.get(path)));
    for (const text of [stored, JSON.stringify(two.document), ...shown.map((answer) => answer.text)])
      expect(text).not.toContain(passwordHash.slice(1));
  });

  it('is not read again for a change that does not concern its site', async () => {
    const queries = new QueryCount(manager.server);
    onTestFinished(() => queries.stop());
    const statements = await queries.during(() =>
      accepted(admin.post('/addresses', { spec: { address: '192.0.2.81' } })),
    );
    expect(statements.join()).toContain('database_service');
    expect(statements.filter((text) => text.includes('database_claim') && text.includes('site_object'))).toEqual([]);
  });

  it.each([
    ['/databases', 'SHOP_WP', {}, 'Another site has or had a database named shop_wp'],
    ['/database-users', 'anna', { password: PASSWORD }, 'Another site has or had a database user named anna'],
    ['/database-users', 'bert', { password: PASSWORD, databases: ['shop_wp'] }, 'is not a database of this site'],
    ['/database-users', 'root', { password: PASSWORD }, 'is reserved for the database server'],
    ['/databases', 'a`b', {}, 'must be 1 to 63 letters'],
  ])('is protected from another site: %s %s', async (path, name, spec, reason) => {
    expect((await admin.post(path, { site: 'blog', name, spec })).text).toContain(reason);
  });

  it('keeps its name, and gets another quota only from an operator', async () => {
    const path = `/databases/${(await listDatabases('shop'))[0]?.id}`;
    expect((await admin.patch(path, { name: 'other' }, ANY)).text).toContain('cannot be changed');
    const refusals = [
      await customer.patch(path, { spec: { quotaMegabytes: 0 } }, ANY),
      await addDatabase('shop', 'big', { quotaMegabytes: 0 }, customer),
      await addDatabase('blog', 'foreign', {}, customer),
      await customer.post(`${path}/dump`, {}),
    ];
    expect(refusals.map(({ status }) => status)).toEqual([403, 403, 403, 403]);
    await cli('databases update shop shop_wp --quota 1M');
  });

  it('shows its size, and raises an alarm while it is over its quota', async () => {
    const over = { sizes: [{ name: 'shop_wp', bytes: 2 ** 21 }] };
    await whileReporting(over, () => listDatabases('shop')).toMatchObject([
      { status: { state: 'over-quota', sizeBytes: 2 ** 21 } },
    ]);
    await whileReporting(over, readAlarms).toContain('over their quota: shop_wp');
    const readMetrics = async () => renderFamilies(await manager.app.get(DatabaseFamilies, { strict: false }).read());
    await whileReporting(over, readMetrics).toContain(
      'directorate_site_database_size_bytes{site="shop",database="shop_wp"} 2097152',
    );
    await whileReporting({ sizes: [{ name: 'shop_wp', bytes: 1 }] }, readAlarms).toBe('');
  });

  it("counts in its account's usage, and the customer cannot lower its quota below its size", async () => {
    const [site, database] = [`/sites/${siteIds.shop}`, `/databases/${(await listDatabases('shop'))[0]?.id}`];
    const password = 'a password for the test';
    const account = `/accounts/${await requireAccepted(admin.post('/accounts', { name: 'acme', spec: {} }))}`;
    await requireAccepted(admin.post('/plans', { name: 'small', spec: { diskMegabytes: 100_000 } }));
    await requireAccepted(admin.post(`${account}/logins`, { name: 'acme', password }));
    await requireAccepted(admin.patch(site, { spec: { account: 'acme' } }));
    await requireAccepted(admin.patch(account, { spec: { plan: 'small' } }));
    const customer = await manager.logIn('acme', password);
    const setQuota = (quotaMegabytes: number, client = customer) =>
      client.patch(database, { spec: { quotaMegabytes } });
    const reported = { sizes: [{ name: 'shop_wp', bytes: 5 * 2 ** 20 }] };
    await requireAccepted(setQuota(10));
    await whileReporting(reported, async () => (await customer.get(account)).body as object).toMatchObject({
      status: { usage: { storedMegabytes: { used: 5 } } },
    });
    await one.report(reported);
    expect((await setQuota(4)).text).toContain('must not be less than the size of the database, 5 MiB');
    await requireAccepted(setQuota(5));
    await requireAccepted(setQuota(1, admin));
    await requireAccepted(admin.patch(site, { spec: { account: null } }));
    await whileReporting(reported, readAlarms).toContain('over their quota: shop_wp');
    await whileReporting({ sizes: [{ name: 'shop_wp', bytes: 1 }] }, readAlarms).toBe('');
  });

  it('names a missing package in its status and in an alarm', async () => {
    const failed = { state: 'failed', detail: 'apt install mariadb-server' } as const;
    await whileReporting(failed, () => cli('databases services list')).toMatch(
      /down.*node-1: apt install mariadb-server/,
    );
    await whileReporting(failed, readAlarms).toContain('No node serves the database service main. node-1: apt install');
    await whileReporting({}, readAlarms).toBe('');
  });

  it("counts in the cluster's health", async () => {
    const readPart = async () => {
      const { parts } = (await admin.get('/health')).body as Schemas['HealthView'];
      return parts.find(({ name }) => name === 'databases');
    };
    const reason = 'The database service main is down: node-1: MariaDB has crashed.';
    await whileReporting({ state: 'failed', detail: 'MariaDB has crashed.' }, readPart).toMatchObject({
      state: 'down',
      reason,
    });
    await whileReporting({}, readPart).toMatchObject({ state: 'up' });
  });

  it('is not called missing while its node leaves the sizes out of its reports', async () => {
    const readReason = async () => (await listDatabases('shop'))[0]?.status.reason;
    // As after a restart of the manager, no earlier report has the sizes.
    await whileReporting({ id: siteIds.blog }, readReason).toContain('It is starting.');
    await whileReporting({ isUsageOmitted: true }, readReason).toBe('Its node has not reported on it yet.');
  });

  it('is dumped and imported on the node that serves it', async () => {
    await one.report();
    expect(await cli('databases dump shop shop_wp --wait')).toContain('/srv/imports/shop_wp.sql.gz');
    await one.report();
    expect(await cli('databases import shop shop_wp old.sql --wait')).toContain('DEFINER clauses were removed');
    const path = `/databases/${(await listDatabases('shop'))[0]?.id}/import`;
    expect((await admin.post(path, { file: '../old.sql' })).text).toContain('without a path');
  });

  it("is dumped and imported in the site's directory by the holder of a grant", async () => {
    const reporting = setInterval(() => void one.report(), 1000);
    onTestFinished(() => clearInterval(reporting));
    await whileReporting({}, () => cli('databases services list')).toMatch(/\bup\b/);
    const path = `/databases/${(await listDatabases('shop'))[0]?.id}/site-dumps/import`;
    const order = { user: 'anna', password: PASSWORD, file: 'old.sql' };
    const imported = await customer.post(path, order, { prefer: 'wait=30' });
    expect(imported.body).toMatchObject({ operation: { state: 'succeeded' } });
    expect(siteDumpOrders.at(-1)).toMatchObject({ ...order, site: 'shop', database: 'shop_wp' });
    expect(await cli('databases dump shop shop_wp --database-user anna --wait')).toContain('/shop/dumps/');
    expect((await customer.post(path, { ...order, user: 'bert' })).text).toContain('not a database user of this site');
    expect((await customer.post(path, { ...order, file: '../old.sql' })).text).toContain('without a path');
    await manager.query(`UPDATE access_grant SET resource_id = '${siteIds.blog}'`);
    const foreign = await customer.post(path, order);
    await manager.query(`UPDATE access_grant SET resource_id = '${siteIds.shop}'`);
    expect(foreign.status).toBe(403);
    for (const table of ['command', 'operation', 'audit_entry'])
      expect(JSON.stringify(await manager.query(`TABLE ${table}`)), table).not.toContain(PASSWORD);
  });

  it.each([
    ['dump shop shop_wp', false],
    ['dump shop shop_wp --database-user anna', false],
    ['import shop shop_wp old.sql', true],
    ['import shop shop_wp old.sql --database-user anna', true],
  ])("restarts its site's PHP after %s: %s", async (line, isRestarted) => {
    await one.report();
    expect(await restartsPhp(manager, 'shop', () => cli(`databases ${line} --wait`))).toBe(isRestarted);
  });

  it("has the database's node guard a customer's import", async () => {
    const readGuards = () =>
      manager.query(
        `SELECT payload ->> 'guardId' AS id FROM command WHERE type = 'database.guard-import' ORDER BY command.id DESC`,
      );
    const earlier = await readGuards();
    const reporting = setInterval(() => void one.report(), 1000);
    onTestFinished(() => clearInterval(reporting));
    const path = `/databases/${(await listDatabases('shop'))[0]?.id}/site-dumps/import`;
    const order = { user: 'anna', password: PASSWORD, file: 'old.sql' };
    await whileReporting({}, () => admin.post(path, order, { prefer: 'wait=30' }).then(readGuards)).toHaveLength(
      earlier.length + 1,
    );
    const [guard] = await readGuards();
    const importUser = importUserOf(serverOn(one)!.databases.find(({ name }) => name === 'shop_wp')!);
    expect(siteDumpOrders.at(-1)).toMatchObject({ guard: { ...guard, importUser } });
    expect(JSON.stringify(await manager.query('TABLE command'))).not.toContain(PASSWORD);
  });

  it.each([
    ['import', 'site-dumps/import'],
    ['site-dumps/import', 'import'],
  ])('refuses, during its %s, its %s', async (first, second) => {
    const reporting = setInterval(() => void one.report(), 1000);
    transferring = new Promise((resolve) =>
      onTestFinished(async () => {
        resolve();
        const open = `SELECT id FROM command WHERE type LIKE 'database.%' AND state IN ('pending', 'sent')`;
        await vi.waitFor(async () => expect(await manager.query(open)).toEqual([]), PATIENT);
        clearInterval(reporting);
      }),
    );
    await whileReporting({}, () => cli('databases services list')).toMatch(/\bup\b/);
    const id = (await listDatabases('shop'))[0]?.id;
    const begin = (path: string) =>
      admin.post(`/databases/${id}/${path}`, {
        file: 'old.sql',
        ...(path !== 'import' && { user: 'anna', password: PASSWORD }),
      });
    expect((await begin(first)).status).toBe(202);
    expect((await begin(second)).text).toContain('is being dumped, imported or restored');
  });

  it('gets WordPress, whose cron job runs and stays only if an installation has succeeded', async () => {
    const reporting = setInterval(() => void one.report(), 1000);
    onTestFinished(() => clearInterval(reporting));
    const login = { database: 'shop_wp', databaseUser: 'anna', databasePassword: PASSWORD };
    const order = { ...login, source: 'wordpress.tar.gz', adminEmail: 'owner@shop.example', adminPassword: PASSWORD };
    const listJobsAfter = async (...outcomes: (typeof installation)[]) => {
      for (const outcome of outcomes) {
        installation = outcome;
        const answer = await admin.post(`/sites/${siteIds.shop}/wordpress`, order, { prefer: 'wait=30' });
        expect(answer.body).toMatchObject({ operation: { state: outcome } });
      }
      // The manager's own turn may change the job first.
      await Promise.allSettled([manager.app.get(EndedInstallations, { strict: false }).work()]);
      return manager.query(`SELECT name, spec -> 'enabled' AS enabled FROM site_object WHERE kind = 'cron-job'`);
    };
    expect(await restartsPhp(manager, 'shop', async () => expect(await listJobsAfter('failed')).toEqual([]))).toBe(
      true,
    );
    expect((await readServedSite(manager, 'shop')).usesPageCache).toBe(true);
    const versions = `SELECT body -> 'spec' -> 'enabled' AS enabled FROM configuration_object WHERE type = 'cron-job'`;
    expect(await manager.query(versions)).toEqual([{ enabled: false }]);
    expect(await listJobsAfter('failed', 'succeeded', 'failed')).toEqual([{ name: 'wp-cron', enabled: true }]);
    Object.assign(order, { usesPageCache: false });
    await listJobsAfter('succeeded');
    expect((await readServedSite(manager, 'shop')).usesPageCache).toBeUndefined();
  });

  it('is exported, and applied again without a change', async () => {
    const file = join(stores.dir, 'databases.yaml');
    const documents = await cli('export --kinds database-service,database,database-user');
    expect(documents).toMatch(/nodeId: node-1[^]*service: main[^]*name: anna/);
    await writeFile(file, documents);
    const before = (await admin.get('/revisions')).text;
    await cli(`apply -f ${file}`);
    expect((await admin.get('/revisions')).text).toBe(before);
  });

  it('keeps its data and its name through an undo, until it is purged', async () => {
    const names = () => serverOn(one)?.databases.map(({ name }) => name);
    const { revision } = await accepted(addDatabase('blog', 'notes'));
    await expect.poll(names, PATIENT).toEqual(['shop_wp', 'notes']);
    const dataId = serverOn(one)?.databases[1]?.id;
    await accepted(admin.post(`/revisions/${revision}/undo`, {}));
    await expect.poll(names, PATIENT).toEqual(['shop_wp']);
    expect(serverOn(one)?.purgedIds).toEqual([]);
    expect(problemOf(await addDatabase('shop', 'notes')).code).toBe('name-taken');
    await cli('databases add blog notes');
    await expect.poll(() => serverOn(one)?.databases[1]?.id, PATIENT).toBe(dataId);

    await cli('databases remove blog notes');
    expect(await cli('databases removed')).toMatch(/blog +notes/);
    await cli('databases purge notes --confirm notes');
    await expect.poll(() => serverOn(one)?.purgedIds, PATIENT).toEqual([dataId]);
    expect((await addDatabase('shop', 'notes')).status).toBe(202);
  });

  it('is created in one step with its site, its user and an upload account, or not at all', async () => {
    const add = 'sites add Forum.Example --with-database --with-upload-account';
    expect(await cli(`${add} --dry-run`)).not.toContain('password');
    await accepted(addDatabase('blog', 'db_forum'));
    expect(await cli(add, 5)).toContain('db_forum');
    expect((await admin.get('/sites')).text).not.toContain('forum.example');
    await cli('databases remove blog db_forum');
    await cli('databases purge db_forum --confirm db_forum');

    const printed = await cli(add);
    const [, password = ''] = /database db_forum, user db_forum, password (\S+)/.exec(printed) ?? [];
    expect(printed).toMatch(/SFTP: host 192\.0\.2\.80, port 2222, user forum\.owner, password \S{24}\n/);
    await expect
      .poll(() => serverOn(one)?.users.find(({ name }) => name === 'db_forum'), PATIENT)
      .toMatchObject({ databases: ['db_forum'], passwordHash: hashDatabasePassword(password) });
    expect((await admin.get('/upload-accounts?site=forum')).body).toMatchObject({
      items: [{ status: { login: 'forum.owner', hasPassword: true } }],
    });
    for (const path of ['/change-sets', '/audit?limit=100'])
      expect((await admin.get(path)).text).not.toContain(password);
    await cli('sites remove forum');
    await cli('sites purge forum --confirm forum');
    await expect.poll(() => JSON.stringify(serverOn(one)), PATIENT).not.toContain('db_forum');
  });

  it('is imported from cPanel with its user and cron jobs, also repeatedly and into two sites', async () => {
    const reporting = setInterval(() => void one.report(), 1000);
    onTestFinished(() => clearInterval(reporting));
    await whileReporting({}, () => cli('databases services list')).toMatch(/\bup\b/);
    const importInto = (path: string, database: string) =>
      admin.post(
        `${path}/import/cpanel`,
        { source: 'cpmove-old.tar.gz', databases: [database] },
        { prefer: 'wait=30' },
      );
    const addSite = async (name: string) => {
      const { object } = await accepted<{ id: string }>(
        admin.post('/sites', { name, spec: { domains: [`${name}.example`], php: false } }),
      );
      onTestFinished(async () => {
        await accepted(admin.delete(`/sites/${object.id}`));
        await accepted(admin.post(`/sites/${object.id}/purge`, { confirm: name }));
      });
      return `/sites/${object.id}`;
    };
    const [first, second] = [await addSite('first'), await addSite('second')];

    expect(await cli('sites import first cpmove-old.tar.gz --databases typo', 1)).toContain('old_wp, old_crm');
    expect(problemOf(await importInto(first, 'old_lost')).detail).toContain('old_lost is empty or missing');
    const { virtualIp } = ((await admin.get(first)).body as Schemas['SiteView']).spec;
    const nameServers = { addresses: [virtualIp], nameServers: ['ns.example.net'], contact: 'dns@example.net' };
    await accepted(admin.post('/dns-services', { name: 'main', spec: nameServers }));
    const imported = await importInto(first, 'old_wp');
    expect((await admin.get('/dns-zones?site=first')).body).toMatchObject({
      items: [{ spec: { records: [{ value: '198.51.100.7' }, { value: '10 mail.example.net.' }] } }],
    });
    expect(imported.body).toMatchObject({ operation: { state: 'succeeded' } });
    expect(imported.text).toContain(ACCOUNT.notes[0]);
    expect(await readServedSite(manager, 'first')).toHaveProperty('phpRestartedAt');
    expect(serverOn(one)?.users.find(({ name }) => name === 'old')).toMatchObject({
      name: 'old',
      passwordHash: FORMER_HASH,
      databases: ['old_wp'],
    });
    expect(serverOn(one)?.databases.find(({ name }) => name === 'old_wp')?.quotaBytes).toBe(2000 * 2 ** 20);
    expect((await admin.get('/cron-jobs?site=first')).body).toMatchObject({ items: [{ spec: { enabled: false } }] });
    expect((await importInto(first, 'old_wp')).text).toContain('exists already');
    expect(problemOf(await importInto(second, 'old_wp')).code).toBe('name-taken');
    const { text } = await importInto(second, 'old_crm');
    expect(text).toContain('another site has this name');
    expect(text).toContain('The zone second.example was skipped: no record can be imported. See line 1');
    expect(await manager.query(`SELECT id FROM command WHERE type = 'cpanel.import'`)).toHaveLength(3);
    for (const table of ['command', 'operation', 'event', 'site_object'])
      expect(JSON.stringify(await manager.query(`TABLE ${table}`)), table).not.toContain(FORMER_HASH);
  });

  it('follows its site through suspension, removal, restore and purge', async () => {
    const site = `/sites/${siteIds.shop}`;
    const isLocked = () => serverOn(one)?.users[0]?.isLocked;
    await accepted(admin.patch(site, { spec: { state: 'suspended' } }, ANY));
    await expect.poll(isLocked, PATIENT).toBe(true);
    await cli('sites remove shop');
    await accepted(admin.post(`${site}/restore`, {}));
    await expect.poll(isLocked, PATIENT).toBe(false);
    await cli('sites remove shop');
    await expect.poll(isLocked, PATIENT).toBe(true);
    const ids = serverOn(one)?.databases.map(({ id }) => id) ?? [];
    expect(ids).toHaveLength(2);
    await cli('sites purge shop --confirm shop');
    await expect
      .poll(() => serverOn(one), PATIENT)
      .toMatchObject({ databases: [], users: [], purgedIds: expect.arrayContaining(ids) as unknown });
  });
});

describe('a database service', () => {
  const change = (spec: object) => admin.patch(`/database-services/${serverOn(one)?.id}`, { spec }, ANY);

  it('refuses changes that would leave its data behind, or take an address that is in use', async () => {
    const standbyNodeId = two.machine.id;
    expect((await change({ nodeId: standbyNodeId })).text).toContain('must remain a node that has the data');
    expect((await change({ standbyNodeId })).text).toContain('the standby needs an address');
    expect((await change({ standbyNodeId, address: '10.77.0.12' })).text).toContain('is an address of node-2 already');
    expect((await change({ standbyNodeId, address: '10.99.0.5' })).text).toContain('is in no network of node-1');
  });

  it('makes the removal of its node need a confirmation', async () => {
    const refused = await admin.call('delete', `/nodes/${one.machine.id}?dryRun=true`, ANY);
    expect(problemOf(refused).detail).toContain('no node runs or manages the database service main');
  });

  it('becomes a pair under a writer role, which no undo takes away', async () => {
    await Promise.all([one.report(), two.report({ id: serverOn(one)?.id ?? '', state: 'starting' })]);
    await expect
      .poll(() => manager.app.get(Reports).readAll(), PATIENT)
      .toMatchObject([{ silence: '' }, { silence: '' }]);
    const { revision } = await accepted(change({ standbyNodeId: two.machine.id, address: '10.77.0.60' }));
    await expect
      .poll(() => two.document?.sections, PATIENT)
      .toMatchObject({
        databaseServers: [{ pair: { isFounder: false, partner: { name: 'node-1', address: '10.77.0.11' } } }],
        databaseSockets: [{ host: '10.77.0.60' }],
        writerRoles: { roles: [{ id: serverOn(one)?.id, name: 'database-main', kind: 'database' }] },
      });
    const readService = () => cli('databases services list');
    await whileReporting({}, readService).toContain('No standby is current.');
    await whileReporting({ isProtected: true }, readService).toMatch(/main +up/);
    expect((await admin.post(`/revisions/${revision}/undo`, {})).text).toContain('cannot go back');
    expect(problemOf(await admin.post('/addresses', { spec: { address: '10.77.0.60' } })).code).toBe('address-in-use');
  });

  it('shows how far its standby is behind, and whose database holds it up', async () => {
    await accepted(admin.post('/sites', { name: 'stats', spec: { domains: ['stats.example'] } }));
    await accepted(addDatabase('stats', 'stats_hits'));
    const progress = {
      version: '10.11.18',
      receivedPosition: '0-7-90',
      appliedPosition: '0-7-20',
      pendingTransactions: 70,
    };
    const whileBehind = (read: () => Promise<string>) =>
      whileReporting({ isProtected: true }, () =>
        two.report({ state: 'standby', standby: { ...progress, lagSeconds: 95, busyWith: 'stats_hits' } }).then(read),
      );
    const readMetrics = async () => renderFamilies(await manager.app.get(DatabaseFamilies, { strict: false }).read());
    await whileBehind(() => cli('databases services list')).toMatch(/main +degraded.* 95 s /);
    await whileBehind(() => cli('databases services show main')).toContain('0-7-20');
    await whileBehind(readAlarms).toContain('The database stats_hits of the site stats holds it up.');
    await whileBehind(readMetrics).toContain('standby_lag_seconds{database_service="main"} 95');
    await whileBehind(readMetrics).toContain('delays_standby{site="stats",database="stats_hits"} 1');
  });

  it('can be an external server, whose password only the managing node gets', async () => {
    const external = { host: 'db.example', user: 'boss', password: 'the secret of the boss' };
    const spec = { nodeId: two.machine.id, external };
    const { object } = await accepted<Schemas['DatabaseServiceView']>(
      admin.post('/database-services', { name: 'far', spec }),
    );
    expect(object.spec).toMatchObject({ port: 3306, external: { password: null } });
    await expect.poll(() => two.document?.sections?.databaseServers?.[1]?.external, PATIENT).toEqual(external);
    await expect.poll(() => one.document?.sections?.databaseSockets?.[1]?.host, PATIENT).toBe('db.example');
    expect(JSON.stringify(one.document)).not.toContain(external.password);
    expect((await addDatabase('blog', 'first')).text).toContain('must be one of');
    await accepted(addDatabase('blog', 'first', { service: 'far' }));
    expect((await addDatabase('blog', 'second', { service: 'main' })).text).toContain(
      "the service that has the site's data",
    );
    await cli('databases remove blog first');
    expect((await admin.call('delete', `/database-services/${object.id}`, ANY)).text).toContain(
      'has the data of removed databases',
    );
  });
});

describe('an app server', () => {
  it('learns the addresses of the others once the cluster has a second store', async () => {
    expect(one.document?.sections?.sites?.peerAddresses).toBeUndefined();
    await accepted(
      admin.post('/stores', { name: 'more', spec: { kind: 'external', servers: ['10.77.0.41'], path: '/www' } }),
    );
    await expect.poll(() => one.document?.sections?.sites?.peerAddresses, PATIENT).toEqual(['10.77.0.12']);
  });
});
