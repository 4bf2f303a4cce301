import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { TestCluster } from '../../e2e/harness/cluster.js';
import { requireAccepted, startProvider } from '../../e2e/harness/hosting-provider.js';
import { logInAs, openBrowser, originOf, PATIENCE_MS, tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';

let cluster: TestCluster;
let browser: Browser;
let page: Page;

const dialog = () => page.getByRole('dialog');

async function saveAndExpect(address: string): Promise<void> {
  await dialog().getByRole('button', { name: 'Save' }).click();
  await dialog().waitFor({ state: 'detached' });
  expect((await cluster.admin.get('/addresses')).text).toContain(`"${address}"`);
}

beforeAll(async () => {
  cluster = await startProvider();
  browser = await openBrowser();
  page = await browser.newPage({ baseURL: originOf(cluster.manager.server), reducedMotion: 'reduce' });
  page.setDefaultTimeout(PATIENCE_MS);
  await logInAs(page, 'admin', 'a password for tests only');
  await page.getByRole('heading', { name: 'Dashboard' }).waitFor();
});
beforeEach(() => tellPageOnFailure(page));
afterAll(async () => {
  await browser.close();
  await cluster.stop();
});

it('gives the DNS service a free address', async () => {
  await page.goto('/panel/dns/name-servers');
  await page.getByRole('button', { name: /^Edit/ }).click();
  await dialog().getByLabel('Addresses').fill('192.0.2.54');
  await expectFit(page, 'dns-service-new-address');
  await saveAndExpect('192.0.2.54');
});

it('gives a new site a free address', async () => {
  await requireAccepted(cluster.admin.post('/sites', { spec: { domains: ['first.example'] } }));
  await page.goto('/panel/sites');
  await page.getByRole('button', { name: 'Add site' }).click();
  await dialog().getByLabel('Domains').fill('shop.example');
  await dialog().getByRole('button', { name: 'More settings' }).click();
  await dialog().getByLabel('Virtual IP').selectOption({ label: 'A new address…' });
  await dialog().getByLabel('New address').fill('192.0.2.81');
  await expectFit(page, 'site-new-address');
  await saveAndExpect('192.0.2.81');
  expect((await cluster.admin.get('/sites?q=shop')).body).toMatchObject({
    items: [{ spec: { virtualIp: '192.0.2.81' } }],
  });
});

it('gives an existing site a free address only on request', async () => {
  const path = `/sites/${await requireAccepted(cluster.admin.post('/sites', { spec: { domains: ['blog.example'] } }))}`;
  const spec = { virtualIp: '192.0.2.82' };
  expect((await cluster.admin.patch(path, { spec })).status).toBe(400);
  expect((await cluster.admin.patch(path, { spec, createAddress: true })).body).toMatchObject({ object: { spec } });
});
