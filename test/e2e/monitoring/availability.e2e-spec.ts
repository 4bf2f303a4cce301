import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { MailServiceWatch } from '../../../apps/manager/src/mail/status/mail-service-watch.js';
import { requireAccepted } from '../harness/hosting-provider.js';
import { PATIENT, PlayedHosting } from '../harness/played-hosting.js';
import { QueryCount } from '../harness/query-count.js';
import { runCli } from '../redundancy/command-line.js';
import { RoleStatus } from '../../../apps/manager/src/redundancy/roles/status/role-status.js';
import { roleAlarms } from '../../../apps/manager/src/redundancy/roles/watch/role-alarms.js';

let played: PlayedHosting;

const read = async <T>(path: string): Promise<T> => (await played.cluster.admin.get(path)).body as T;
const readSummary = () => read<Schemas['HealthSummaryView']>('/health/summary');
const readSites = async (query: string) => (await read<{ items: Schemas['SiteView'][] }>(`/sites?${query}`)).items;
const expectSummary = (wanted: object) => expect.poll(readSummary, PATIENT).toMatchObject(wanted);
const expectFirst = (path: string, status: object) =>
  expect
    .poll(async () => (await read<{ items: { status: object }[] }>(path)).items[0]?.status, PATIENT)
    .toMatchObject(status);
const SHOP = '/sites?domain=shop.example';

beforeAll(async () => {
  played = await PlayedHosting.start();
});
afterAll(() => played.stop());

describe('a healthy cluster', () => {
  it('works, and says separately what has a spare', async () => {
    await expectSummary({
      state: 'working',
      headline: 'All 3 sites work',
      sites: { working: 3, spareReady: 0, spareLost: 0 },
      databaseServices: { working: 1, spareReady: 1 },
      certificates: null,
      siteBackups: { total: 3, recent: 0, lastAt: null },
      fullestStore: { name: 'main', freeBytes: 75 * 2 ** 30 },
    });
    await expectFirst('/stores', { availability: { state: 'working', spare: 'none' } });
    await expectFirst(SHOP, { availability: { state: 'working', spareReason: "The site's storage has no spare." } });
  });
});

describe('when the database writer dies, which is also an app server', () => {
  const WAITING = '2 of 3 sites work; 1 waits for its database';

  it('only the site with a database waits, and its owner reads of no node', async () => {
    played.setPower('node-1', false);
    await expectSummary({ headline: WAITING, siteProblems: [{ count: 1, sites: [{ title: 'shop.example' }] }] });
    const availability = { state: 'waiting', cause: 'database', reason: 'The site waits for its database.' };
    await expectFirst(SHOP, { state: 'degraded', availability });
    await expect.poll(() => readSites('only=unavailable'), PATIENT).toMatchObject([{ name: 'shop' }]);
    expect(JSON.stringify((await readSites('')).map(({ status }) => status.availability))).not.toMatch(/node-|main/);
    const cli = (line: string) => runCli(played.cluster.manager, played.cluster.stores, line, 0);
    await cli('login');
    await expect.poll(() => cli('status'), PATIENT).toContain(`${WAITING}.\n  1 waits for its database: shop.example`);
  });

  it.each([
    ['vacant', { holder: null, state: 'active', epoch: 1 }],
    ['moving', { holder: 'node-2', state: 'starting', epoch: 2 }],
  ] as const)('it still waits while the role is %s', async (state, term) => {
    played.term = term;
    await expect.poll(() => read('/writer-roles'), PATIENT).toMatchObject({ items: [{ state }] });
    await expectSummary({ headline: WAITING });
  });

  it('everything works after the failover, without a spare', async () => {
    played.term = { holder: 'node-2', state: 'active', epoch: 2 };
    await expectSummary({ headline: 'All 3 sites work', sites: { spareLost: 3 }, virtualServices: { working: 1 } });
    for (const path of [SHOP, '/virtual-services', '/database-services'])
      await expectFirst(path, { state: 'degraded', availability: { state: 'working', spare: 'lost' } });
    played.setPower('node-1', true);
    await expectSummary({ sites: { working: 3, spareLost: 0 } });
  });
});

describe("a site's own database on a working service", () => {
  it('counts when it has failed or is over its quota', async () => {
    const [claim] = await played.cluster.manager.query<{ id: string }>('SELECT id FROM database_claim');
    const id = claim?.id ?? '';
    played.databases = { sizes: [], troubles: [{ id, message: 'A rollback is stuck' }] };
    await expectFirst(SHOP, { availability: { state: 'down', cause: 'database' } });
    played.databases = { sizes: [{ name: 'shop_wp', bytes: 2 ** 31 }], troubles: [] };
    await expectFirst(SHOP, { availability: { state: 'partial', cause: 'database' } });
    played.databases = { sizes: [{ name: 'shop_wp', bytes: 1 }], troubles: [] };
    await expectSummary({ headline: 'All 3 sites work' });
  });
});

describe('a new service', () => {
  it('for mail is starting, and neither takes the cluster down nor raises an alarm', async () => {
    await played.add('/mail-services', 'main', {
      hostName: 'mail.hosting.example',
      address: '10.77.0.25',
      store: 'main',
    });
    await expectSummary({ state: 'starting', headline: 'All 3 sites work; mail is starting' });
    await expect.poll(async () => JSON.stringify(await read('/writer-roles')), PATIENT).toContain('vacant');
    const watch = played.cluster.manager.app.get(MailServiceWatch, { strict: false });
    await watch.work();
    await watch.work();
    expect(JSON.stringify(await read('/alarms'))).not.toContain('"mail-service"');
    const roles = played.cluster.manager.app.get(RoleStatus, { strict: false });
    expect(roleAlarms(await roles.snapshot(), await roles.roles()).map(({ code }) => code)).not.toContain(
      'role-unserved',
    );
    const { state, reason } = await read<Schemas['HealthView']>('/health');
    expect(state).not.toBe('down');
    expect(reason).toContain('The mail service main is starting');
  });

  it('is down as soon as it fails', async () => {
    played.mailServer = { state: 'failed', detail: 'Packages are missing: rspamd', queuedCount: null };
    await expect.poll(() => read('/health'), PATIENT).toMatchObject({ state: 'down' });
    await expectSummary({ headline: 'All 3 sites work; mail is down' });
    played.mailServer = { state: 'serving', detail: '', queuedCount: 0 };
    await expectFirst('/mail-services', { availability: { state: 'working', spare: 'ready' } });
  });
});

describe('the summary', () => {
  it('does not count a suspended site as failed', async () => {
    const [site] = await readSites('domain=docs.example');
    await requireAccepted(
      played.cluster.admin.patch(`/sites/${site?.id}`, { spec: { state: 'suspended' } }, { 'if-match': '*' }),
    );
    await expectSummary({ state: 'working', headline: 'Both sites work', sites: { off: 1 } });
  });

  it('trusts no outdated report', async () => {
    played.setPower('storage-1', false);
    await expectSummary({
      state: 'unknown',
      headline: '0 of 2 sites work; 2 have no recent report on their storage',
      fullestStore: null,
    });
    played.setPower('storage-1', true);
  });

  it('needs no more queries for hundreds of sites, and stays short', async () => {
    const queries = new QueryCount(played.cluster.manager.server);
    onTestFinished(() => queries.stop());
    const count = async (): Promise<number> => (await queries.during(readSummary)).length;
    const few = await count();
    const sites = Array.from({ length: 200 }, (_, index) => ({ spec: { domains: [`site${index}.example`] } }));
    await requireAccepted(played.cluster.admin.post('/sites/bulk', { sites }));
    await expectSummary({ sites: { total: 202 } });
    await expect.poll(count, PATIENT).toBeLessThanOrEqual(few);
    expect(JSON.stringify(await readSummary()).length).toBeLessThan(5000);
  });

  it('shows a new DNS service as starting until a name server answers', async () => {
    const spec = { addresses: ['192.0.2.80'], nameServers: ['ns1.names.example'], contact: 'dns@hosting.example' };
    await played.add('/dns-services', 'main', spec);
    await expectFirst('/dns-services', { availability: { state: 'starting' } });
    await expect.poll(async () => (await readSummary()).headline, PATIENT).toContain('DNS is starting');
  });
});
