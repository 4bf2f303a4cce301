import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

let cluster: TestCluster;
let browser: Browser;
let page: Page;
let card: Locator;
let siteId: string;

const readSite = async () => (await cluster.admin.get(`/sites/${siteId}`)).body as Schemas['SiteView'];

beforeAll(async () => {
  cluster = await TestCluster.start();
  await cluster.setUp();
  const { admin, manager } = cluster;
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  const created = await admin.post('/sites', { spec: { domains: ['shop.example'] } });
  siteId = (created.body as { object: { id: string } }).object.id;
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(manager.server));
  await page.goto(`/panel/sites/${siteId}/php`);
  card = page.getByRole('region', { name: 'Page cache' });
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await cluster.stop();
});

it('turns the page cache on, shows its hit rate, and purges it', async () => {
  await card.getByText('Use the page cache').click();
  await card.getByText('No page was requested since yesterday').waitFor();
  expect((await readSite()).spec.usesPageCache).toBe(true);
  await cluster.manager.query(
    `INSERT INTO site_traffic VALUES ('${siteId}', current_date, 'a', 9000, 1, 1, 2000, 1869)`,
  );
  await card.getByRole('button', { name: 'Purge the cache' }).click();
  await card.getByText('Last purge').waitFor();
  await card.getByText('93.4 % (1,869 of 2,000 pages since yesterday)').waitFor();
  expect((await readSite()).status.php.restartedAt).toBeNull();
});

it('restarts PHP, and makes it follow changed links', async () => {
  await page.getByRole('button', { name: 'Restart PHP' }).click();
  await page.getByText('Last restart').waitFor();
  await expectFit(page, 'page-cache');
  await page.getByRole('button', { name: 'Change PHP settings…' }).click();
  await page.getByLabel('Remember where symbolic links lead').uncheck();
  await expectFit(page, 'php-links');
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await page.getByText('Checked on every request').waitFor();
  expect((await readSite()).spec).toMatchObject({ cachesLinks: false, usesPageCache: true });
});

it('says why the cache is not used with Apache', async () => {
  await cluster.admin.patch(`/sites/${siteId}`, { spec: { usesApache: true } });
  await card.getByText('The page cache is not used while the site uses Apache').waitFor();
  expect(await card.getByRole('button', { name: 'Purge the cache' }).count()).toBe(0);
  await expectFit(page, 'page-cache-unused');
});
