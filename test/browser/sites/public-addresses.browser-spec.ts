import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { openBrowser, originOf } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';
import { openSiteTab } from '../harness/site-page.js';

let cluster: TestCluster;
let browser: Browser;
let page: Page;

const open = (path: string) => page.goto(new URL(`/panel${path}`, page.url()).href);

async function startAdding(fields: Record<string, string>): Promise<void> {
  await page.getByRole('main').getByRole('button', { name: /^Add / }).first().click();
  for (const [name, value] of Object.entries(fields))
    await page.getByRole('dialog').getByRole('textbox', { name }).first().fill(value);
}

async function save(): Promise<void> {
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

beforeAll(async () => {
  cluster = await TestCluster.start();
  await cluster.setUp();
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(cluster.manager.server));
});
afterAll(async () => {
  await browser.close();
  await cluster.stop();
});

it('adds an address behind NAT and its IPv6 partner, and shows both on a site', async () => {
  await open('/addresses');
  await page.getByText('10.77.0.1/').first().waitFor();
  await startAdding({ Address: '10.0.0.80', 'Public IP': '203.0.113.80' });
  await expectFit(page, 'public-address-dialog');
  await save();
  await startAdding({ Address: '2001:db8::80', 'Paired with': '10.0.0.80' });
  await save();
  await page.getByText('Paired with 10.0.0.80').waitFor();
  await expectFit(page, 'public-addresses');
  await cluster.admin.post('/stores', {
    name: 'main',
    spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' },
  });
  expect((await cluster.admin.post('/sites', { spec: { domains: ['shop.example'] } })).status).toBe(202);
  await open('/sites');
  await page.getByRole('link', { name: 'shop.example' }).first().click();
  await openSiteTab(page, 'Domains');
  await page.getByText('203.0.113.80, 2001:db8::80').waitFor();
  await expectFit(page, 'public-site');
});

it('trusts Cloudflare', async () => {
  await open('/trusted-proxies');
  await page.getByText('No trusted proxies yet.').waitFor();
  await startAdding({ Name: 'cloudflare' });
  await page.getByRole('dialog').getByRole('combobox', { name: 'Type' }).selectOption('cloudflare');
  await expectFit(page, 'trusted-proxy-dialog');
  await save();
  await page.getByText('22 networks').waitFor();
  await expectFit(page, 'trusted-proxies');
});
