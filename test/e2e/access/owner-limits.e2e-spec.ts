import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { SiteAccounts } from '../../../apps/manager/src/databases/documents/site-accounts.js';
import { Mailboxes } from '../../../apps/manager/src/mail/objects/mailboxes.service.js';
import { SYSTEM_ACTOR } from '../../../apps/manager/src/platform/actor/system-actor.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import type { FormerObject } from '../../../apps/manager/src/sites/objects/site-objects.js';
import { OwnerLimits1799830000000 } from '../../../migrations/1799830000000-owner-limits.js';
import { ApiClient, problemOf } from '../harness/api-client.js';
import { apiRoutes } from '../harness/api-routes.js';
import type { TestCluster } from '../harness/cluster.js';
import { addOwnedSite, type OwnedSite, requireAccepted, startProvider } from '../harness/hosting-provider.js';
import { TestManager } from '../harness/manager.js';
import { runCli } from '../redundancy/command-line.js';

const ANY = { 'if-match': '*' };
const password = 'a password for the test';
let cluster: TestCluster;
let admin: ApiClient;

const readSpec = async (path: string) => ((await admin.get(path)).body as { spec: object }).spec;
const cli = (line: string) => runCli(cluster.manager, cluster.stores, line, 0);
const listRevisions = async () =>
  (await cluster.database.rows<{ number: number }>('SELECT number FROM configuration_revision ORDER BY 1')).map(
    ({ number }) => number,
  );

beforeAll(async () => {
  cluster = await startProvider();
  ({ admin } = cluster);
  await cli('login');
});
afterAll(() => cluster.stop());

describe("the provider's names", () => {
  let site: OwnedSite;
  const addDomain = (domain: string) =>
    site.owner.patch(`${site.path}?dryRun=true`, {
      spec: { domains: ['taker.example', 'taker.hosting.example', domain] },
    });

  beforeAll(async () => {
    site = await addOwnedSite(cluster, 'taker', { domains: ['taker.example', 'taker.hosting.example'] });
    const spec = { service: 'panel', domain: 'panel.taker.example' };
    await requireAccepted(admin.post('/service-domains', { name: 'panel', spec }));
    await addOwnedSite(cluster, 'other');
  });

  it.each([
    '*.hosting.example',
    'hosting.example',
    'https://Login.Hosting.Example./',
    'x.mail.hosting.example',
    'ns1.names.example',
    'ns2.names.example',
    'web1.nodes.example',
    'x.panel.taker.example',
    '*.taker.example',
  ])('include %s, which a customer cannot add', async (domain) => {
    expect(problemOf(await addDomain(domain))).toMatchObject({
      status: 403,
      detail: expect.stringContaining('the cluster itself') as string,
    });
  });

  it.each(['blog.taker.hosting.example', '*.taker.hosting.example', 'blog.taker.example', 'myhosting.example'])(
    'do not include %s',
    async (domain) => {
      expect((await addDomain(domain)).status).toBe(200);
    },
  );

  it("do not keep a customer from restoring a site that was around the provider's name before", async () => {
    await requireAccepted(site.owner.delete(site.path, ANY));
    expect((await site.owner.post(`${site.path}/restore`, {})).status).toBe(202);
  });

  it.each([
    ['db_other', 403],
    ['DB_Other', 403],
    ['db_future-site', 403],
    ['db_taker', 200],
    ['db_taker_2', 200],
  ])('include the database and user names of other sites: %s gets %i', async (name, status) => {
    const add = (path: string, spec: object) => site.owner.post(`${path}?dryRun=true`, { site: 'taker', name, spec });
    const answers = [await add('/databases', {}), await add('/database-users', { password })];
    const spec = { password };
    const id = await requireAccepted(site.owner.post('/database-users', { site: 'taker', name: 'renamed', spec }));
    answers.push(await site.owner.patch(`/database-users/${id}?dryRun=true`, { name }, ANY));
    await site.owner.delete(`/database-users/${id}`, ANY);
    expect(answers.map((answer) => answer.status)).toEqual([status, status, status]);
  });
});

describe('the limits of databases', () => {
  let site: OwnedSite;
  const add = (client: ApiClient, name: string, spec = {}) => client.post('/databases', { site: 'data', name, spec });
  const addAndRead = async (name: string, spec = {}) =>
    readSpec(`/databases/${await requireAccepted(add(site.owner, name, spec))}`);

  beforeAll(async () => {
    site = await addOwnedSite(cluster, 'data');
  });

  it('return with a database that its owner deletes and adds again', async () => {
    const name = 'small';
    const id = await requireAccepted(add(admin, name, { quotaMegabytes: 50 }));
    await requireAccepted(site.owner.delete(`/databases/${id}`, ANY));
    for (const quotaMegabytes of [0, 1, 51, 1024])
      expect((await add(site.owner, name, { quotaMegabytes })).status).toBe(403);
    expect(await addAndRead(name)).toMatchObject({ quotaMegabytes: 50 });
  });

  it('return with a database that an undo has removed', async () => {
    const { revision } = (await add(admin, 'undone', { quotaMegabytes: 20 })).body as { revision: number };
    await requireAccepted(admin.post(`/revisions/${revision}/undo`, {}));
    expect(await addAndRead('undone')).toMatchObject({ quotaMegabytes: 20 });
  });

  it('have a total, which includes removed databases and binds only the owner', async () => {
    await cli('sites update data --max-databases 1500M');
    expect((await site.owner.patch(site.path, { spec: { limits: { databaseMegabytes: 0 } } })).status).toBe(403);
    expect(await addAndRead('chosen', { quotaMegabytes: 80 })).toMatchObject({ quotaMegabytes: 80 });
    const id = await requireAccepted(add(site.owner, 'whole'));
    await requireAccepted(site.owner.delete(`/databases/${id}`, ANY));
    expect((await add(site.owner, 'rest', { quotaMegabytes: 327 })).status).toBe(403);
    expect(await addAndRead('rest')).toMatchObject({ quotaMegabytes: 326 });
    expect(problemOf(await add(site.owner, 'more')).detail).toContain('1500 MiB');
    await requireAccepted(add(admin, 'more', { quotaMegabytes: 9000 }));
    expect(await addAndRead('whole')).toMatchObject({ quotaMegabytes: 1024 });
  });

  it("share the site's connections among its users", async () => {
    const INTERNAL_CONNECTIONS = 6;
    const readShares = async () => {
      const { app } = cluster.manager;
      const services = await app.get(Transactor).run((tx) => app.get(SiteAccounts, { strict: false }).read(tx));
      const users = [...services.values()].flatMap((service) => service.users);
      return users.filter(({ siteId }) => siteId === site.id).map(({ maxConnections = 100 }) => maxConnections);
    };
    const addUser = (name: string) =>
      requireAccepted(site.owner.post('/database-users', { site: 'data', name, spec: { password } }));
    await addUser('data_1');
    expect(await readShares()).toEqual([100, INTERNAL_CONNECTIONS]);
    for (const name of ['data_2', 'data_3', 'data_4']) await addUser(name);
    expect(await readShares()).toEqual([50, 50, 50, 50, INTERNAL_CONNECTIONS]);
    await cli('sites update data --max-database-connections 600');
    expect(await readShares()).toEqual([150, 150, 150, 150, INTERNAL_CONNECTIONS]);
  });

  it('are taken over from an earlier release: the quota of a removed database, and 100 connections per user', async () => {
    await admin.delete(`/databases/${await requireAccepted(add(admin, 'former', { quotaMegabytes: 30 }))}`, ANY);
    const [migration, runner] = [
      new OwnerLimits1799830000000(),
      cluster.manager.app.get(DataSource).createQueryRunner(),
    ];
    await runner.manager.transaction(() => migration.down(runner).then(() => migration.up(runner)));
    await runner.release();
    expect(await cluster.database.rows('SELECT FROM touched_row')).toEqual([]);
    expect(await readSpec(site.path)).toMatchObject({ limits: { databaseConnections: 400 } });
    expect(await addAndRead('former')).toMatchObject({ quotaMegabytes: 30 });
  });
});

describe('the limits of a mailbox', () => {
  let site: OwnedSite;
  const LOW = { quotaMegabytes: 10, recipientsPerHour: 5 };
  const RAISED = [{ quotaMegabytes: 0 }, { quotaMegabytes: 2000 }, { recipientsPerHour: 1_000_000 }];
  const add = (client: ApiClient, name: string, spec = {}) =>
    client.post('/mailboxes', { site: 'post', name: `${name}@post.example`, spec: { password, ...spec } });

  beforeAll(async () => {
    site = await addOwnedSite(cluster, 'post');
  });

  it('can be lowered by its owner, but not raised', async () => {
    const path = `/mailboxes/${await requireAccepted(add(admin, 'low', LOW))}`;
    for (const spec of [...RAISED, { quotaMegabytes: 1024 }])
      expect((await site.owner.patch(path, { spec }, ANY)).status).toBe(403);
    await requireAccepted(site.owner.patch(path, { spec: { ...LOW, recipientsPerHour: 0 } }, ANY));
  });

  it('do not keep its owner from editing a mailbox that has more than the defaults', async () => {
    const high = { quotaMegabytes: 0, recipientsPerHour: 5000 };
    const path = `/mailboxes/${await requireAccepted(add(admin, 'high', high))}`;
    await requireAccepted(site.owner.patch(path, { spec: { ...high, replyText: 'Away' } }, ANY));
    expect(await readSpec(path)).toMatchObject(high);
  });

  it('are at most the defaults for a new mailbox', async () => {
    for (const spec of RAISED) expect((await add(site.owner, 'new', spec)).status).toBe(403);
    expect((await add(site.owner, 'new')).status).toBe(202);
  });

  it('return with a mailbox that its owner deletes and adds again', async () => {
    await site.owner.delete(`/mailboxes/${await requireAccepted(add(admin, 'again', LOW))}`, ANY);
    for (const quotaMegabytes of [11, 1024])
      expect((await add(site.owner, 'again', { quotaMegabytes })).status).toBe(403);
    const id = await requireAccepted(add(site.owner, 'again'));
    expect(await readSpec(`/mailboxes/${id}`)).toMatchObject(LOW);
  });

  it('stay lowered when its owner restores the mailbox from an older backup', async () => {
    const id = await requireAccepted(add(admin, 'restored', { quotaMegabytes: 0, recipientsPerHour: 5000 }));
    const query = 'SELECT kind, site_id AS "siteId", name, tags, spec FROM site_object WHERE id = $1';
    const [former] = await cluster.database.rows<FormerObject>(query, [id]);
    await admin.patch(`/mailboxes/${id}`, { spec: LOW }, ANY);
    await site.owner.delete(`/mailboxes/${id}`, ANY);
    const { app } = cluster.manager;
    const owner = { ...SYSTEM_ACTOR, grants: new Map([[`site/${site.id}`, new Set(['sites:write'] as const)]]) };
    await app.get(Transactor).run((tx) => app.get(Mailboxes, { strict: false }).addAgain(tx, owner, former!));
    expect((await admin.get('/mailboxes?site=post&q=restored')).body).toMatchObject({ items: [{ spec: LOW }] });
  });
});

describe('the PHP settings of a customer', () => {
  it.each(['memoryLimitMegabytes', 'opcacheMegabytes'])("cannot raise %s above the site's memory", async (name) => {
    const spec = { limits: { memoryMegabytes: 256 }, phpSettings: { [name]: 600 } };
    const { owner, path } = await addOwnedSite(cluster, name.toLowerCase(), spec);
    const set = async (value: number) => (await owner.patch(path, { spec: { phpSettings: { [name]: value } } })).status;
    expect([await set(601), await set(600), await set(500), await set(200), await set(257), await set(256)]).toEqual([
      403, 202, 202, 202, 403, 202,
    ]);
  });
});

describe('a site that an operator has suspended', () => {
  let site: OwnedSite;
  const OBJECTS = {
    'dns-zones': ['halted.example', {}],
    databases: ['halted', {}],
    'database-users': ['halted', { password }],
    'upload-accounts': ['ada', { password }],
    'cron-jobs': ['nightly', { schedule: '@daily', command: 'true' }],
    mailboxes: ['info@halted.example', { password }],
    'mail-forwarders': ['sales@halted.example', { destinations: ['info@halted.example'] }],
  } as const;
  const paths: string[] = [];
  const expectRefused = ({ status, text }: { status: number; text: string }, what: string) =>
    expect([status, text], what).toEqual([403, expect.stringContaining('An operator suspended halted')]);

  beforeAll(async () => {
    site = await addOwnedSite(cluster, 'halted');
    for (const [list, [name, spec]] of Object.entries(OBJECTS))
      paths.push(`/${list}/${await requireAccepted(site.owner.post(`/${list}`, { site: 'halted', name, spec }))}`);
    await admin.patch(site.path, { spec: { state: 'suspended' } });
  });

  it('lets its owner read what it owns, but only an operator change that', async () => {
    for (const path of paths) {
      expect((await site.owner.get(path)).status).toBe(200);
      expectRefused(await site.owner.patch(path, { tags: ['a'] }, ANY), path);
      expectRefused(await site.owner.delete(path, ANY), path);
      await requireAccepted(admin.patch(path, { tags: ['a'] }, ANY));
    }
    for (const [list, [name, spec]] of Object.entries(OBJECTS))
      expectRefused(await site.owner.post(`/${list}`, { site: 'halted', name: `x${name}`, spec }), list);
  });

  it('lets its owner change its description, but no setting', async () => {
    await requireAccepted(site.owner.patch(site.path, { tags: ['late'], spec: { description: 'Paid', php: true } }));
    for (const spec of [{ php: false }, { documentRoot: 'x' }, { automaticHttps: 'redirect' }, { usesApache: true }])
      expectRefused(await site.owner.patch(site.path, { spec }), JSON.stringify(spec));
  });

  it('refuses its owner every action, such as a restore', async () => {
    const actions = (await apiRoutes()).filter(
      ({ method, path }) => method !== 'GET' && path.startsWith('/api/v1/sites/{id}/') && !path.endsWith('/examine'),
    );
    expect(actions.length).toBeGreaterThan(10);
    for (const { method, path, example } of actions) {
      const url = path.replace('/api/v1/sites/{id}', site.path);
      const answer = await (method === 'DELETE'
        ? site.owner.delete(url, ANY)
        : site.owner.call(method === 'PUT' ? 'put' : 'post', url).send(example ?? {}));
      expect(answer.status, `${method} ${path}`).toBe(403);
    }
  });

  it('differs from one that its owner has suspended', async () => {
    await admin.patch(site.path, { spec: { state: 'active' } });
    await site.owner.patch(site.path, { spec: { state: 'suspended' } });
    for (const path of paths) expect((await site.owner.patch(path, { tags: ['b'] }, ANY)).status, path).toBe(202);
  });
});

describe("a customer's use of the manager", () => {
  const expiresAt = new Date(Date.now() + 86_400_000);
  const addToken = (client: ApiClient, name: string) =>
    client.post('/tokens', { name, spec: { allScopes: true, expiresAt } });

  it('is counted for all of their tokens together, with a lower limit for writes', async () => {
    const { owner, path } = await addOwnedSite(cluster, 'busy');
    const secrets: string[] = [];
    for (const client of [owner, owner, admin, admin])
      secrets.push(((await addToken(client, `t${secrets.length}`)).body as { secret: string }).secret);
    const small = await TestManager.start(cluster.stores, { DIRECTORATE_REQUESTS_PER_MINUTE: '40' });
    try {
      const clients = secrets.map((secret) => new ApiClient(small.server, secret));
      const remaining = [];
      for (const client of clients) remaining.push((await client.get('/users/me')).headers['ratelimit-remaining']);
      expect(remaining).toEqual(['39', '38', '39', '39']);
      const statuses = [];
      for (const client of [...clients, ...clients])
        statuses.push((await client.patch(`${path}?dryRun=true`, { tags: ['a'] })).status);
      expect(statuses).toEqual([200, 200, 200, 200, 429, 429, 200, 200]);
      expect((await clients[0]!.get(path)).status).toBe(200);
    } finally {
      await small.stop();
    }
  });

  it('is limited to 50 tokens', async () => {
    const { owner } = await addOwnedSite(cluster, 'collector');
    const answers = await Promise.all(Array.from({ length: 53 }, (_, n) => addToken(owner, `t${n}`)));
    expect(answers.filter(({ status }) => status === 201)).toHaveLength(50);
    expect(problemOf(await addToken(owner, 'more')).detail).toContain('50 tokens');
  });

  it('is limited to a number of changes per day', async () => {
    const { owner, path } = await addOwnedSite(cluster, 'editor');
    await cli('revisions settings --owner-changes-per-day 2');
    const tag = (client: ApiClient, name: string) => client.patch(path, { tags: [name] });
    for (const name of ['a', 'b']) await requireAccepted(tag(owner, name));
    const refused = await tag(owner, 'c');
    expect([refused.status, Number(refused.headers['retry-after']) > 80_000]).toEqual([429, true]);
    expect([(await tag(owner, 'b')).status, (await tag(admin, 'c')).status]).toEqual([202, 202]);
    await cluster.database.rows(`UPDATE configuration_revision SET created_at = created_at - interval '25 hours'`);
    expect((await tag(owner, 'd')).status).toBe(202);
    await cli('revisions settings --owner-changes-per-day 1000');
  });

  it('is limited by the size of the history that their changes leave', async () => {
    const { owner, path } = await addOwnedSite(cluster, 'bulky');
    const { revision } = (await owner.patch(path, { tags: ['a'] })).body as { revision: number };
    await cluster.database.rows(
      'UPDATE configuration_revision SET stored_bytes = stored_bytes * 1000000 WHERE number = $1',
      [revision],
    );
    expect(problemOf(await owner.patch(path, { tags: ['b'] }))).toMatchObject({
      status: 429,
      detail: expect.stringContaining('MiB') as string,
    });
  });

  it('does not push recent revisions out of the history', async () => {
    const { owner, path } = await addOwnedSite(cluster, 'eraser');
    await admin.patch('/change-control', { spec: { keptRevisions: 2 } });
    const before = await listRevisions();
    for (const name of ['a', 'b', 'c']) await requireAccepted(owner.patch(path, { tags: [name] }));
    expect(await listRevisions()).toEqual(expect.arrayContaining(before));
    expect(await cli('revisions settings --keep-days 1')).toMatch(/days.*\b1\b/i);
    expect(((await admin.get('/change-control')).body as Schemas['ChangeControlView']).spec.keptRevisions).toBe(2);
    await requireAccepted(owner.patch(path, { tags: ['d'] }));
    // The revision that was current a day ago stays, because a backup of that time needs it.
    const query = `SELECT FROM configuration_revision WHERE created_at < now() - interval '1 day'`;
    expect(await cluster.database.rows(query)).toHaveLength(1);
  });
});
