import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { OperationsService } from '../../../apps/manager/src/records/operations/operations.service.js';
import {
  CUSTOMER_PASSWORD,
  orderAccount,
  type OrderedAccount,
  type PublicDns,
  startPublicDns,
} from '../../e2e/harness/accounts.js';
import type { TestCluster } from '../../e2e/harness/cluster.js';
import { requireAccepted, startProvider } from '../../e2e/harness/hosting-provider.js';
import { startOperation } from '../../e2e/sites/activity/start-operation.js';
import {
  logInAs,
  openBrowser,
  originOf,
  PATIENCE_MS,
  takePicture,
  tellPageOnFailure,
} from '../../shared/clients/browser.js';
import { expectFit, resize } from '../harness/looks.js';
import { chooseAction, expectOwnerWords, listSiteTabs, openSiteTab } from '../harness/site-page.js';

/** The buttons that open a dialog, by tab. */
const DIALOGS = {
  Overview: [],
  Files: ['Add upload account', 'Connect as shop.deploy'],
  Databases: ['Add database', 'Add database user', 'Import orders', 'Delete orders'],
  Mail: ['Add mailbox', 'Add mail forwarder', 'Add mail domain', 'Edit info@shop.example'],
  Domains: [
    'Change domains…',
    'Upload certificate…',
    'Add DNS zone',
    'Change request settings…',
    'Add redirect',
    'Add protected directory',
  ],
  PHP: ['Change PHP settings…', 'Change web server…'],
  Cron: ['Add cron job', 'Runs of wp-cron'],
  Backups: [],
  Logs: [],
  Activity: [],
};

let cluster: TestCluster;
let dns: PublicDns;
let account: OrderedAccount;
let browser: Browser;
let page: Page;

const press = (name: string) => page.getByRole('button', { name, exact: true }).click();

async function scanDialog(): Promise<void> {
  await page.getByRole('dialog').waitFor();
  await expectOwnerWords(page);
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

// The node has no agent, so every state and refusal has a reason that concerns the cluster.
beforeAll(async () => {
  dns = await startPublicDns();
  cluster = await startProvider();
  account = await orderAccount(cluster, 'shop');
  await requireAccepted(cluster.admin.patch(account.sitePath, { spec: { allowsShell: true, usesPageCache: true } }));
  for (const [path, name, spec] of [
    ['/cron-jobs', 'wp-cron', { schedule: '@daily', command: 'php html/wp-cron.php' }],
    ['/upload-accounts', 'deploy', { password: CUSTOMER_PASSWORD }],
    ['/databases', 'orders', {}],
    ['/dns-zones', 'shop.example', {}],
  ] as const)
    await requireAccepted(cluster.admin.post(path, { site: 'shop', name, spec }));
  browser = await openBrowser();
  page = await browser.newPage({ baseURL: originOf(cluster.manager.server), reducedMotion: 'reduce' });
  page.setDefaultTimeout(PATIENCE_MS);
  await logInAs(page, 'shop', CUSTOMER_PASSWORD);
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await cluster.stop();
  dns.stop();
});

it('lands the owner on their only site, with its tabs in the sidebar', async () => {
  expect(await page.getByRole('link', { name: 'Open site' }).getAttribute('href')).toBe('http://shop.example/');
  expect(await page.getByRole('link', { name: 'wp-admin' }).getAttribute('href')).toBe('http://shop.example/wp-admin/');
  expect(await listSiteTabs(page).allInnerTexts()).toEqual(Object.keys(DIALOGS));
  expect(await page.getByRole('main').getByRole('navigation', { name: 'Site sections' }).count()).toBe(0);
  await expectFit(page, 'owner-overview');
});

it("adds the site's first mailbox with three clicks on a phone, and says how to connect", async () => {
  dns.records = [{ type: 'A', name: 'shop.example', data: '192.0.2.80' }];
  await resize(page, 390, 844);
  await openSiteTab(page, 'Mail');
  await press('Add mailbox');
  await page.getByRole('textbox', { name: 'Address' }).fill('Info');
  await takePicture(page, 'owner-mailbox-form');
  await press('Save');
  const result = page.getByRole('dialog', { name: 'Connect to info@shop.example' });
  expect(await result.innerText()).toMatch(/mail\.hosting\.example[^]*993[^]*465/);
  await result.getByRole('button', { name: 'Webmail for info@shop.example' }).waitFor();
  await expectFit(page, 'owner-mailbox');
  await result.locator('footer').getByRole('button').click();
  expect((await cluster.admin.get('/mailboxes')).body).toMatchObject({ items: [{ name: 'info@shop.example' }] });
});

it('shows a running restore after a reload, and keeps its failure', async () => {
  const title = 'Restore the site shop';
  const subject = { type: 'site', id: account.siteId, name: 'shop' };
  const id = await startOperation(cluster, account.customer, { kind: 'backup.restore', title, subject });
  await page.reload();
  await page.getByRole('heading', { name: title }).waitFor();
  await page.getByText('You can leave this page.').waitFor();
  await takePicture(page, 'owner-banner');
  const failure = {
    code: 'conflict',
    message: 'node-1: The store main has no space for <b>.',
    hint: null,
    forOwner: 'The storage has no space for <b>.',
  } as const;
  await cluster.manager.app.get(OperationsService).fail(id, failure);
  const shown = page.getByText('The storage has no space for <b>.', { exact: true });
  await shown.waitFor();
  await openSiteTab(page, 'Activity');
  await page.reload();
  await page.getByRole('listitem').filter({ has: shown }).getByText('Failed').waitFor();
  await expectFit(page, 'owner-activity');
});

it.each(Object.entries(DIALOGS))('says nothing about nodes or stores on the tab %s', async (tab, buttons) => {
  await openSiteTab(page, tab);
  await expectOwnerWords(page);
  await takePicture(page, `owner-tab-${tab}`);
  for (const name of buttons) {
    await press(name);
    await scanDialog();
  }
});

it('says nothing about them in refusals, confirmations or the list', async () => {
  for (const [tab, name] of [
    ['Backups', 'Back up now'],
    ['PHP', 'Check .htaccess files'],
    ['Mail', 'Show the sizes'],
  ] as const) {
    await openSiteTab(page, tab);
    await press(name);
    await page
      .getByRole('heading', { name: /^Danger/ })
      .first()
      .waitFor();
    await expectOwnerWords(page);
  }
  for (const name of ['Suspend', 'Delete…']) {
    await chooseAction(page, name);
    await scanDialog();
  }
  await page.goto('/panel/sites');
  await page.getByRole('row', { name: 'shop.example' }).waitFor();
  await expectOwnerWords(page);
});

it('lets the owner purge a deleted database', async () => {
  const id = await requireAccepted(account.customer.post('/databases', { site: 'shop', name: 'former', spec: {} }));
  await requireAccepted(account.customer.delete(`/databases/${id}`));
  await page.goto(`/panel/sites/${account.siteId}/databases`);
  await page.getByRole('button', { name: 'Purge former' }).waitFor();
  await expectFit(page, 'owner-removed-database');
  await press('Purge former');
  await page.getByRole('dialog').getByRole('textbox').fill('former');
  await press('Purge');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Purge former' }).waitFor({ state: 'detached' });
  expect((await account.customer.get('/removed-databases?site=shop')).body).toEqual({ items: [] });
});

it('ticks the only database for a new user, who can still go without it', async () => {
  await page.goto(`/panel/sites/${account.siteId}/databases`);
  await press('Add database user');
  await page.getByRole('checkbox', { name: 'orders', checked: true }).click();
  await expectFit(page, 'owner-database-user');
  expect(await page.getByRole('checkbox', { name: 'orders' }).isChecked()).toBe(false);
  await scanDialog();
});

it('lands an owner of two sites on the list', async () => {
  await requireAccepted(account.customer.post('/sites', { spec: { domains: ['blog.example'] } }));
  await page.goto('/panel/');
  await page.getByRole('row', { name: 'blog.example' }).waitFor();
  expect(await listSiteTabs(page).count()).toBe(0);
});
