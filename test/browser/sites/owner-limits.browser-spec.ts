import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { TestCluster } from '../../e2e/harness/cluster.js';
import { requireAccepted, startProvider } from '../../e2e/harness/hosting-provider.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

let cluster: TestCluster;
let browser: Browser;
let page: Page;

beforeAll(async () => {
  cluster = await startProvider();
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(cluster.manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await cluster.stop();
});

it("changes the limits of a site's databases and of its mail", async () => {
  const id = await requireAccepted(cluster.admin.post('/sites', { spec: { domains: ['shop.example'] } }));
  await page.goto(`/panel/sites/${id}/php`);
  await page.getByRole('button', { name: 'Change limits…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Total of database quotas').fill('2048');
  await dialog.getByLabel('Database connections').fill('300');
  await dialog.getByLabel('Direct connections to port 25').check();
  await expectFit(page, 'site-limits-form');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await dialog.waitFor({ state: 'hidden' });
  const limits = { databaseMegabytes: 2048, databaseConnections: 300 };
  expect((await cluster.admin.get(`/sites/${id}`)).body).toMatchObject({ spec: { limits, allowsDirectSmtp: true } });
});

it('changes the days of history and the daily changes of owners', async () => {
  await page.goto('/panel/settings');
  await page.getByLabel('Days of history').fill('30');
  await page.getByLabel('Daily changes of a site owner').fill('200');
  await expectFit(page, 'change-control');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByText('Saved').waitFor();
  const spec = { keptDays: 30, ownerChangesPerDay: 200 };
  expect((await cluster.admin.get('/change-control')).body).toMatchObject({ spec });
});
