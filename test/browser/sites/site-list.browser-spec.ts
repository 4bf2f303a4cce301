import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { orderAccount } from '../../e2e/harness/accounts.js';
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
  await orderAccount(cluster, 'shop');
  for (const domain of ['blog.example', 'wiki.example', '*.pages.example'])
    await requireAccepted(cluster.admin.post('/sites', { spec: { domains: [domain] } }));
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(cluster.manager.server));
  await page.goto('/panel/sites');
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await cluster.stop();
});

it('shows HTTPS, the owner, PHP and the last backup, and suspends only the selected sites', async () => {
  await page.getByRole('row', { name: /shop\.example.* Off shop Newest never/i }).waitFor();
  for (const name of ['blog', 'wiki']) await page.getByLabel(`Select ${name}.example`).check();
  await page.getByRole('button', { name: 'Suspend' }).click();
  await page.getByRole('dialog', { name: 'Suspend: 2 sites' }).getByRole('button', { name: 'Suspend' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  const suspended = await cluster.manager.query(`SELECT name FROM site WHERE state = 'suspended' ORDER BY name`);
  expect(suspended).toEqual([{ name: 'blog' }, { name: 'wiki' }]);
  await page.reload();
  await page.getByLabel('Select blog.example').check();
  await page.getByRole('button', { name: 'Resume' }).waitFor();
  await expectFit(page, 'site-list');
});

it('opens a site with a wildcard domain at a real name', async () => {
  await page.getByRole('link', { name: 'pages.example' }).click();
  expect(await page.getByRole('link', { name: 'Open site' }).getAttribute('href')).toBe('http://www.pages.example/');
});
