import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { findAccount, findPlan } from '../../../apps/manager/src/accounts/model/account.js';
import { findPlanExcess } from '../../../apps/manager/src/accounts/model/plan-excess.js';
import { SYSTEM_ACTOR } from '../../../apps/manager/src/platform/actor/system-actor.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { FormerObjects } from '../../../apps/manager/src/backups/former-objects.js';
import { orderAccount } from '../harness/accounts.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import type { TestCluster } from '../harness/cluster.js';
import { readServedSite } from '../harness/documents.js';
import { eventually } from '../harness/eventually.js';
import { requireAccepted, startProvider } from '../harness/hosting-provider.js';

type Answer = Awaited<ReturnType<ApiClient['post']>>;

const MIB = 2 ** 20;
const JOB = { schedule: '@daily', command: 'true' };
const password = 'a password for the test';
let cluster: TestCluster;
let admin: ApiClient;

const addJob = (client: ApiClient, site: string, name: string) => client.post('/cron-jobs', { site, name, spec: JOB });
const addSite = (client: ApiClient, domain: string, spec = {}) =>
  client.post('/sites', { spec: { domains: [domain], ...spec } });
const readSite = async (path: string) => (await admin.get(path)).body as Schemas['SiteView'];
const revisionOf = ({ body }: Answer): number => (body as { revision: number }).revision;
const changePlan = async (name: string, spec: object): Promise<Answer> => {
  const { items } = (await admin.get(`/plans?q=${name}`)).body as { items: Schemas['PlanView'][] };
  return admin.patch(`/plans/${items.find((plan) => plan.name === name)?.id}`, { spec });
};

function expectOver(answer: Answer, sentence: string): void {
  expect(problemOf(answer)).toMatchObject({ status: 409, detail: expect.stringContaining(sentence) as string });
}

beforeAll(async () => {
  cluster = await startProvider();
  ({ admin } = cluster);
});
afterAll(() => cluster.stop());

describe('the totals of a plan', () => {
  it.each([
    ['databases', 'databases', (n: number) => ({ name: `counted_${n}`, spec: {} }), '1 database,'],
    ['cronJobs', 'cron-jobs', (n: number) => ({ name: `job${n}`, spec: JOB }), '1 cron job,'],
    ['uploadAccounts', 'upload-accounts', (n: number) => ({ name: `up${n}`, spec: { password } }), '1 upload account,'],
  ])('count the %s of all sites together', async (total, path, bodyOf, allowed) => {
    const name = total.toLowerCase();
    const { customer, siteId, read } = await orderAccount(cluster, name, { [total]: 1 });
    const second = await requireAccepted(addSite(customer, `second.${name}.example`));
    await requireAccepted(customer.post(`/${path}`, { site: siteId, ...bodyOf(1) }));
    for (const client of [customer, admin])
      expectOver(
        await client.post(`/${path}`, { site: second, ...bodyOf(2) }),
        `${allowed} but the account would have 2`,
      );
    expect((await read()).status.usage).toMatchObject({
      [total]: { used: 1, limit: 1 },
      sites: { used: 2, limit: null },
    });
  });

  it('count mail domains, mailboxes and forwarders, and 0 allows none', async () => {
    const plan = { mailDomains: 1, mailboxes: 1, mailForwarders: 0 };
    const { customer, siteId: site, sitePath } = await orderAccount(cluster, 'post', plan);
    await requireAccepted(customer.patch(sitePath, { spec: { domains: ['post.example', 'post2.example'] } }));
    await requireAccepted(admin.post('/mail-domains', { site, name: 'post.example', spec: {} }));
    expectOver(await admin.post('/mail-domains', { site, name: 'post2.example', spec: {} }), '1 mail domain,');
    await requireAccepted(customer.post('/mailboxes', { site, name: 'a@post.example', spec: { password } }));
    expectOver(await customer.post('/mailboxes', { site, name: 'b@post.example', spec: { password } }), '1 mailbox,');
    const forwarder = { site, name: 'c@post.example', spec: { destinations: ['a@post.example'] } };
    expectOver(await customer.post('/mail-forwarders', forwarder), 'allows no mail forwarders');
  });

  it('count sites and domains, and a deleted site until it is purged', async () => {
    const { customer, sitePath } = await orderAccount(cluster, 'tiny', { sites: 1, domains: 2 });
    const domains = ['tiny.example', 'a.tiny.example', 'b.tiny.example'];
    expectOver(await customer.patch(sitePath, { spec: { domains } }), 'allows 2 domains, but the account would have 3');
    expectOver(await customer.post('/sites?dryRun=true', { spec: { domains: ['tiny2.example'] } }), 'allows 1 site,');
    await requireAccepted(customer.delete(sitePath));
    expectOver(await addSite(customer, 'tiny2.example'), 'allows 1 site,');
    await requireAccepted(customer.post(`${sitePath}/purge`, { confirm: 'tiny' }));
    expect((await addSite(customer, 'tiny2.example')).body).toMatchObject({ object: { spec: { account: 'tiny' } } });
  });

  it('hold for a site that is moved in with what it owns, and for many sites at once', async () => {
    await orderAccount(cluster, 'target', { sites: 2, cronJobs: 0 });
    const site = await requireAccepted(addSite(admin, 'free.example'));
    await requireAccepted(addJob(admin, site, 'job'));
    expectOver(await admin.patch(`/sites/${site}`, { spec: { account: 'target' } }), 'allows no cron jobs');
    const sites = ['t1.example', 't2.example'].map((domain) => ({ spec: { domains: [domain], account: 'target' } }));
    expectOver(await admin.post('/sites/bulk', { sites }), 'allows 2 sites, but the account would have 3');
    expect((await readSite(`/sites/${site}`)).spec).toMatchObject({ account: null, quotaBytes: 0 });
  });

  it('can be asked what an import would exceed', async () => {
    await orderAccount(cluster, 'asked', { sites: 2, diskMegabytes: 1000 });
    const { reader } = cluster.manager.app.get(Transactor, { strict: false });
    const added = { sites: 2, diskMegabytes: 600, mailboxes: 99 };
    expect(await findPlanExcess(reader, { plan: await findPlan(reader, 'asked') }, added)).toEqual([]);
    expect(await findPlanExcess(reader, (await findAccount(reader, 'asked')) ?? { plan: null }, added)).toEqual([
      'The plan asked allows 2 sites, but the account would have 3.',
      'The plan asked allows 1000 MiB of disk space, but the account would have quotas of 1100 MiB for sites and databases.',
    ]);
  });
});

describe('the disk space of a plan', () => {
  it('is handed out to sites and databases, and the customer can shift it', async () => {
    const { customer, siteId, sitePath, read } = await orderAccount(cluster, 'disk', { diskMegabytes: 1000 });
    expect((await readSite(sitePath)).spec.quotaBytes).toBe(500 * MIB);
    const database = await requireAccepted(customer.post('/databases', { site: siteId, name: 'disk_wp', spec: {} }));
    expect((await read()).status.usage.diskMegabytes).toEqual({ used: 750, limit: 1000 });
    expectOver(await customer.patch(sitePath, { spec: { quotaBytes: 750 * MIB + 1 } }), 'quotas of 1001 MiB');
    await requireAccepted(customer.patch(`/databases/${database}`, { spec: { quotaMegabytes: 100 } }));
    await requireAccepted(customer.patch(sitePath, { spec: { quotaBytes: 900 * MIB } }));
    expectOver(await addSite(customer, 'more.disk.example'), 'quotas of 1001 MiB');
    for (const client of [customer, admin]) {
      expectOver(await client.patch(sitePath, { spec: { quotaBytes: 0 } }), 'without a quota');
      expectOver(await client.patch(`/databases/${database}`, { spec: { quotaMegabytes: 0 } }), 'without a quota');
    }
  });

  it('stays reserved for a removed database, whose data is kept', async () => {
    const { customer, siteId, sitePath, read } = await orderAccount(cluster, 'kept', { diskMegabytes: 1000 });
    const body = { site: siteId, name: 'kept_wp', spec: {} };
    await requireAccepted(customer.delete(`/databases/${await requireAccepted(customer.post('/databases', body))}`));
    expect((await read()).status.usage).toMatchObject({ diskMegabytes: { used: 750 }, databases: { used: 0 } });
    expectOver(await customer.patch(sitePath, { spec: { quotaBytes: 1000 * MIB } }), 'quotas of 1250 MiB');
    expect((await customer.post('/databases', body)).body).toMatchObject({ object: { spec: { quotaMegabytes: 250 } } });
  });

  it('is freed when the customer purges what the refusal names', async () => {
    const { customer, siteId, sitePath, read } = await orderAccount(cluster, 'freed', { diskMegabytes: 1000 });
    const { customer: stranger } = await orderAccount(cluster, 'stranger');
    const body = { site: siteId, name: 'freed_wp', spec: {} };
    await requireAccepted(customer.delete(`/databases/${await requireAccepted(customer.post('/databases', body))}`));
    const [own, closed] = [
      await addSite(customer, 'own.freed.example'),
      await addSite(customer, 'closed.freed.example'),
    ];
    const nameOf = (answer: Answer): string => (answer.body as { object: { name: string } }).object.name;
    await requireAccepted(customer.delete(`/sites/${await requireAccepted(Promise.resolve(own))}`));
    await requireAccepted(admin.delete(`/sites/${await requireAccepted(Promise.resolve(closed))}`));
    const grow = () => customer.patch(sitePath, { spec: { quotaBytes: 750 * MIB } });
    expect(problemOf(await grow()).hint).toBe(
      `Remove something, lower a quota, or change to a larger plan. These count until they are purged: the deleted site ${nameOf(closed)} (only an operator can purge it), the deleted site ${nameOf(own)}, the removed database freed_wp of freed.`,
    );
    const { items } = (await customer.get('/removed-databases?site=freed')).body as Schemas['RemovedDatabasesView'];
    const purge = (client: ApiClient) =>
      client.post(`/removed-databases/${items[0]?.id}/purge`, { confirm: 'freed_wp' });
    expect((await purge(stranger)).status).toBe(403);
    await requireAccepted(admin.patch(sitePath, { spec: { state: 'suspended' } }));
    expect(problemOf(await purge(customer)).detail).toContain('only an operator can purge');
    await requireAccepted(admin.patch(sitePath, { spec: { state: 'active' } }));
    const before = (await read()).status.usage.diskMegabytes.used;
    expect((await purge(customer)).status).toBe(202);
    expect((await read()).status.usage.diskMegabytes.used).toBe(before - 250);
    await requireAccepted(grow());
  });

  it('goes whole to the only site of a plan without databases', async () => {
    const { sitePath } = await orderAccount(cluster, 'single', { diskMegabytes: 300, sites: 1, databases: 0 });
    expect((await readSite(sitePath)).spec.quotaBytes).toBe(300 * MIB);
  });

  it('is not the customer’s to choose if the plan has no disk limit', async () => {
    const { customer, sitePath } = await orderAccount(cluster, 'open');
    await requireAccepted(admin.patch(sitePath, { spec: { quotaBytes: MIB } }));
    expect((await customer.patch(sitePath, { spec: { quotaBytes: 0 } })).status).toBe(403);
  });
});

describe('a change of plan', () => {
  it('to a smaller one deletes nothing, names what is over, and refuses only growth', async () => {
    const { customer, path, siteId, sitePath, read } = await orderAccount(cluster, 'shrunk');
    const jobs: string[] = [];
    for (const name of ['a', 'b', 'c']) jobs.push(await requireAccepted(addJob(customer, siteId, name)));
    await requireAccepted(admin.post('/plans', { name: 'least', spec: { cronJobs: 1, diskMegabytes: 100 } }));
    const excess = [
      'The plan least allows 100 MiB of disk space, but the account has a site or database without a quota.',
      'The plan least allows 1 cron job, but the account has 3.',
    ];
    expect((await admin.patch(`${path}?dryRun=true`, { spec: { plan: 'least' } })).body).toMatchObject({
      hint: expect.stringContaining(excess.join(' ')) as string,
    });
    await requireAccepted(admin.patch(path, { spec: { plan: 'least' } }));
    expect((await read()).status.excess).toEqual(excess);
    expectOver(await addJob(customer, siteId, 'd'), 'would have 4');
    await requireAccepted(customer.patch(`/cron-jobs/${jobs[0]}`, { spec: { command: 'false' } }));
    await requireAccepted(customer.delete(`/cron-jobs/${jobs[1]}`));
    expectOver(await addJob(customer, siteId, 'b'), 'would have 3');
    await requireAccepted(customer.patch(sitePath, { spec: { quotaBytes: 100 * MIB } }));
    await requireAccepted(admin.patch(path, { spec: { plan: '' } }));
    await requireAccepted(addJob(customer, siteId, 'd'));
  });

  it('reaches the nodes with the limits of the sites, but keeps one that an operator has set', async () => {
    const { customer, sitePath } = await orderAccount(cluster, 'limited', { memoryMegabytes: 512, phpWorkers: 4 });
    const readLimits = async () => (await readServedSite(cluster.manager, 'limited')).limits;
    expect(await readLimits()).toEqual({ memoryMegabytes: 512, phpWorkers: 4 });
    expect((await addSite(customer, 'big.example', { limits: { phpWorkers: 16 } })).status).toBe(403);
    await requireAccepted(admin.patch(sitePath, { spec: { limits: { phpWorkers: 5 } } }));
    const changed = await changePlan('limited', { memoryMegabytes: null, phpWorkers: 8, processes: 64 });
    expect(await readLimits()).toEqual({ phpWorkers: 5, processes: 64 });
    await requireAccepted(admin.post(`/revisions/${revisionOf(changed)}/undo`, {}));
    expect(await readLimits()).toEqual({ memoryMegabytes: 512, phpWorkers: 5 });
  });

  it('only warns of traffic', async () => {
    const { customer, siteId, read } = await orderAccount(cluster, 'busy', { trafficMegabytes: 10 });
    await cluster.database.rows(
      `INSERT INTO site_traffic (site_id, day, node_id, requests, received_bytes, sent_bytes)
       VALUES ($1, (now() AT TIME ZONE 'UTC')::date, 'a', 1, $2, $2), ($1, now() - interval '40 days', 'a', 1, $2, $2)`,
      [siteId, 6 * MIB],
    );
    expect((await read()).status).toMatchObject({
      usage: { trafficMegabytes: { used: 12, limit: 10 } },
      excess: [expect.stringContaining('has had 12 MiB this month')],
    });
    await requireAccepted(addJob(customer, siteId, 'job'));
  });
});

describe('the limit also holds', () => {
  /** Deletes the only job that the plan allows, and adds another one in its place. */
  async function replaceJob(name: string): Promise<{ readonly added: number; readonly deleted: number }> {
    const { siteId } = await orderAccount(cluster, name, { cronJobs: 1 });
    const first = await addJob(admin, siteId, 'first');
    const deleted = await admin.delete(`/cron-jobs/${await requireAccepted(Promise.resolve(first))}`);
    await requireAccepted(addJob(admin, siteId, 'second'));
    return { added: revisionOf(first), deleted: revisionOf(deleted) };
  }

  it('for an undo, while a restore that swaps the objects fits', async () => {
    const { added, deleted } = await replaceJob('undone');
    expectOver(await admin.post(`/revisions/${deleted}/undo`, {}), 'would have 2');
    expect((await admin.post(`/revisions/${added}/restore`, {})).status).toBe(202);
  });

  it('for the restore of a revision in which the account was over its plan', async () => {
    const { siteId } = await orderAccount(cluster, 'restored');
    const job = await requireAccepted(addJob(admin, siteId, 'job'));
    const over = revisionOf(await changePlan('restored', { cronJobs: 0 }));
    await requireAccepted(admin.delete(`/cron-jobs/${job}`));
    expectOver(await admin.post(`/revisions/${over}/restore`, {}), 'allows no cron jobs');
  });

  it('for the result of a change set, whatever the order of its items', async () => {
    const { siteId: site } = await orderAccount(cluster, 'batch', { cronJobs: 1 });
    const id = await requireAccepted(addJob(admin, site, 'old'));
    const create = { action: 'create', resource: 'cron-job', body: { site, name: 'new', spec: JOB } };
    const apply = (...items: object[]) => admin.post('/change-sets/apply', { title: 'Jobs', items });
    expectOver(await apply(create), 'would have 2');
    expect((await apply(create, { action: 'delete', resource: 'cron-job', id })).status).toBe(202);
  });

  it('for a rollback, because what it would take back is not available until the confirmation', async () => {
    const { customer, siteId, read } = await orderAccount(cluster, 'waiting', { cronJobs: 1 });
    const other = await orderAccount(cluster, 'bystander');
    const job = await requireAccepted(addJob(admin, siteId, 'first'));
    await requireAccepted(admin.delete(`/cron-jobs/${job}?confirmWithinSeconds=3600`));
    expect(problemOf(await addJob(customer, siteId, 'second')).code).toBe('revision-unconfirmed');
    await requireAccepted(addJob(other.customer, other.siteId, 'job'));
    await cluster.manager.query(`UPDATE configuration_revision SET confirm_by = now() WHERE state = 'unconfirmed'`);
    await eventually('the rollback', 30_000, async () => (await admin.get(`/cron-jobs/${job}`)).status === 200);
    expect((await read()).status).toMatchObject({ usage: { cronJobs: { used: 1 } }, excess: [] });
  });

  it('for the restore of a backup, which skips the mailbox that no longer fits', async () => {
    const { siteId } = await orderAccount(cluster, 'backed', { mailboxes: 1 });
    const addMailbox = (name: string) => admin.post('/mailboxes', { site: siteId, name, spec: { password } });
    await requireAccepted(admin.post('/mail-domains', { site: siteId, name: 'backed.example', spec: {} }));
    const mailbox = await requireAccepted(addMailbox('old@backed.example'));
    const at = new Date().toISOString();
    await requireAccepted(admin.delete(`/mailboxes/${mailbox}`));
    await requireAccepted(addMailbox('new@backed.example'));
    const { app } = cluster.manager;
    const operator = { ...SYSTEM_ACTOR, scopes: new Set(['sites:write'] as const) };
    const restore = { siteId, at, mail: true, mailboxes: undefined, zones: false };
    const lines = await app
      .get(Transactor, { strict: false })
      .run((tx) => app.get(FormerObjects, { strict: false }).restore(tx, operator, restore));
    expect(lines).toEqual([expect.stringMatching(/^Skip the mailbox old@backed.example: .* allows 1 mailbox,/)]);
  });

  it('for concurrent creations', async () => {
    const { customer, siteId, read } = await orderAccount(cluster, 'race', { sites: 2, cronJobs: 1 });
    const clients = [customer, admin, customer, admin];
    const sites = clients.map((client, n) => addSite(client, `race${n}.example`, { account: 'race' }));
    const jobs = clients.map((client, n) => addJob(client, siteId, `job${n}`));
    for (const answers of await Promise.all([Promise.all(sites), Promise.all(jobs)]))
      expect(answers.map(({ status }) => status).sort((a, b) => a - b)).toEqual([202, 409, 409, 409]);
    expect((await read()).status.usage).toMatchObject({ sites: { used: 2 }, cronJobs: { used: 1 } });
  });

  it('for an undo that runs at the same time as a creation', async () => {
    const { siteId } = await orderAccount(cluster, 'race-undo', { cronJobs: 1 });
    let job = await requireAccepted(addJob(admin, siteId, 'job'));
    for (let round = 0; round < 5; round += 1) {
      const deleted = revisionOf(await admin.delete(`/cron-jobs/${job}`));
      const answers = await Promise.all([
        admin.post(`/revisions/${deleted}/undo`, {}),
        addJob(admin, siteId, `j${round}`),
      ]);
      expect(answers.map(({ status }) => status).sort((a, b) => a - b)).toEqual([202, 409]);
      const { items } = (await admin.get(`/cron-jobs?site=${siteId}`)).body as { items: { id: string }[] };
      expect(items).toHaveLength(1);
      job = items[0]?.id ?? '';
    }
  });
});

describe('an undo', () => {
  it('cannot take away the plan of an account, or the account of a site', async () => {
    const plan = await admin.post('/plans', { name: 'needed', spec: { sites: 1 } });
    const account = await admin.post('/accounts', { name: 'needed', spec: { plan: 'needed' } });
    await requireAccepted(addSite(admin, 'needed.example', { account: 'needed' }));
    expectOver(await admin.post(`/revisions/${revisionOf(plan)}/undo`, {}), 'The plan of the account needed would not');
    expectOver(await admin.post(`/revisions/${revisionOf(account)}/undo`, {}), 'would not exist: needed');
  });
});
