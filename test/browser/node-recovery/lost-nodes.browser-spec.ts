import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import type { DocumentSections } from '#libs/contracts';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import { runCli } from '../../e2e/redundancy/command-line.js';
import { KeepingNode, PatientArbiter } from '../../e2e/redundancy/keeping-node.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

const PATIENT = { timeout: 90_000, interval: 500 };
const GIB = 1024 ** 3;
let cluster: TestCluster;
let lost: KeepingNode;
let fresh: KeepingNode;
let browser: Browser;
let page: Page;

const cli = (line: string): Promise<string> => runCli(cluster.manager, cluster.stores, line, 0);
const recover = (body: object) => cluster.admin.post(`/nodes/${fresh.machine.id}/recovery`, body);
const sections = (): DocumentSections => fresh.state?.sections ?? {};
const listHeldSites = (): string[] | undefined =>
  sections().sites?.served.flatMap(({ user, state }) => (state === 'paused' ? user : []));
const isAdminerLocked = (): boolean | undefined =>
  sections()
    .databaseServers?.flatMap(({ users }) => users)
    .find(({ name }) => name.startsWith('adminer_'))?.isLocked;
const readAlarms = async (): Promise<string> =>
  ((await cluster.admin.get('/alarms')).body as { items: Schemas['AlarmView'][] }).items
    .flatMap(({ code, message, clearedAt }) => (code === 'recovery-incomplete' && !clearedAt ? message : []))
    .join();

/** Reports the end of the running attempts, and returns their operation when it has ended. */
async function finishAttempts(failedNames: string[]): Promise<Schemas['OperationView']> {
  await expect.poll(() => sections().recoveries?.[0]?.attemptId, PATIENT).toBeTruthy();
  const { recoveries = [] } = sections();
  const attemptId = recoveries[0]?.attemptId ?? '';
  const detail = `Not restored: ${failedNames.join()}.`;
  fresh.more.recoveries = recoveries.map(({ id }) => ({ id, attemptId, state: 'done', detail, failedNames }));
  const read = async () => (await cluster.admin.get(`/operations/${attemptId}`)).body as Schemas['OperationView'];
  await expect.poll(async () => (await read()).state, PATIENT).not.toBe('running');
  return read();
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  const { manager, stores } = cluster;
  const arbiter = new PatientArbiter();
  [lost, fresh] = [
    await KeepingNode.join(manager, stores, arbiter, 1),
    await KeepingNode.join(manager, stores, arbiter, 2),
  ];
  fresh.resources = {
    processors: 1,
    memoryBytes: GIB,
    memoryFreeBytes: GIB,
    diskBytes: 20 * GIB,
    diskFreeBytes: 10 * GIB,
  };
  await cluster.setUp();
  for (const line of [
    'login',
    'nodes update node-1 --roles storage',
    'addresses add 192.0.2.80',
    'stores add main --node node-1 --device /dev/sdb',
    'databases services add main --node node-1',
    'sites add shop.example',
    'sites add blog.example',
    'databases add shop shop_wp',
    'databases services add spare --node node-1 --port 7500',
    'databases services add other --node node-2',
  ])
    await cli(line);
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await fresh.leave();
  await cluster.stop();
});

it('takes nothing from a member that is only down, and refuses bad input', async () => {
  await lost.leave();
  await expect
    .poll(() => cli('nodes recover node-2 --dry-run'), PATIENT)
    .toMatch(/nothing to recover[^]*remove node-1/);
  expect((await recover({ stores: ['main'] })).text).toContain('still has a node of the store main: node-1');
  expect((await recover({ stores: ['typo'] })).text).toContain('hosts no store typo');
  expect((await recover({ day: '2026-02-31' })).text).toContain('must be a day');
});

it('refuses a standby that would stop the service', async () => {
  const spec = { standbyNodeId: lost.machine.id, address: '10.77.0.60' };
  await cli('databases services add third --node node-2 --port 7600');
  await expect.poll(() => sections().databaseServers?.length, PATIENT).toBe(2);
  const refused = await cluster.admin.patch(`/database-services/${sections().databaseServers?.[1]?.id}`, { spec });
  expect(refused.text).toContain('The voters have no majority');
});

it('lets a service whose node was removed start empty', async () => {
  await cli('nodes remove node-1 --force --confirm node-1 --wait');
  await cli('databases services update spare --node node-2 --accept-data-loss');
  await expect.poll(() => sections().databaseServers?.map(({ name }) => name), PATIENT).toContain('spare');
});

it('shows the plan, and holds the sites', async () => {
  await page.goto(`/panel/nodes/${fresh.machine.id}`);
  await page.getByRole('button', { name: 'Recover lost data' }).click();
  await page.getByText('gets an image of 7.0 GiB instead of /dev/sdb').waitFor();
  await page.getByLabel('Last day').fill('2026-12-20');
  await page.getByText('Restore shop_wp from the newest backup up to 2026-12-20').waitFor();
  await expectFit(page, 'recover-node');
  expect(sections().stores).toBeUndefined();
  await page.getByRole('button', { name: 'Recover', exact: true }).click();
  await expect.poll(listHeldSites, PATIENT).toEqual(['shop', 'blog']);
  expect(isAdminerLocked()).toBe(true);
  expect(sections().databaseServers?.[0]).toMatchObject({ name: 'main', port: 7408, pair: null });
  expect(sections().recoveries).toMatchObject([{ pausesBackups: true }, { pausesBackups: true }]);
});

it('answers a repeated request with the running operation', async () => {
  expect((await recover({})).body).toMatchObject({ operation: { id: sections().recoveries?.[0]?.attemptId } });
  expect((await recover({ day: '2026-12-19' })).text).toContain('is running');
});

it('releases the restored sites, and names the others', async () => {
  expect((await finishAttempts(['blog'])).error?.message).toContain('the store main is incomplete. Not restored: blog');
  await expect.poll(listHeldSites, PATIENT).toEqual(['blog']);
  expect(sections().sites?.served[0]).toMatchObject({ user: 'shop', phpRestartedAt: expect.any(String) as string });
  expect(sections().recoveries).toMatchObject([{ attemptId: null, pausesBackups: false }]);
  expect(sections().stores?.[0]?.folders.map(({ awaitsRecovery }) => awaitsRecovery)).toEqual([undefined, true]);
  await expect.poll(readAlarms, PATIENT).toContain('blog');
});

it('continues with only what is missing', async () => {
  expect((await recover({})).text).toContain('Restore blog from the newest backup up to 2026-12-20');
  expect((await finishAttempts([])).state).toBe('succeeded');
  await expect.poll(listHeldSites, PATIENT).toEqual([]);
  expect(isAdminerLocked()).toBe(false);
  await expect.poll(readAlarms, PATIENT).toBe('');
  expect((await recover({})).body).toMatchObject({ operation: { state: 'succeeded' }, object: { parts: [] } });
});
