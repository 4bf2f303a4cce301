import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { ImportingCluster } from '../../e2e/site-imports/importing-cluster.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

const PATIENT = { timeout: 180_000 };
let node: ImportingCluster;
let browser: Browser;
let page: Page;

beforeAll(async () => {
  node = await ImportingCluster.start();
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(node.cluster.manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await node.stop();
});

it(
  'leads from a backup through a corrected plan and a failure to what is left to do',
  { timeout: 600_000 },
  async () => {
    const backup = await node.pack('acme');
    const dialog = page.getByRole('dialog');
    await page.goto('/panel/account-imports');
    await page.getByRole('button', { name: 'Import an account…' }).click();
    await dialog.getByLabel('Source').selectOption('server');
    await expectFit(page, 'account-import-server');
    await dialog.getByLabel('Source').selectOption('backup');
    await dialog.getByLabel('Backup').selectOption(backup);
    await dialog.getByRole('button', { name: 'Show the plan' }).click();

    await page.getByRole('button', { name: 'Correct the plan for staff.acme.example' }).click(PATIENT);
    await expectFit(page, 'account-import-correction');
    await dialog.getByLabel('Create no site for this domain').check();
    await dialog.getByRole('button', { name: 'Save' }).click();
    await page.getByText('staff.acme.example is skipped.').waitFor();
    await expectFit(page, 'account-import-plan');

    node.before = (type) => (type === 'cpanel.import' ? Promise.reject(new Error('The dump is damaged.')) : undefined);
    await page.getByRole('button', { name: 'Start the import' }).click();
    await page.getByText('The dump is damaged.').first().waitFor(PATIENT);
    await expectFit(page, 'account-import-failed');
    node.before = () => undefined;
    await page.getByRole('button', { name: 'Resume' }).click();
    await page.getByRole('heading', { name: 'Still to do' }).waitFor(PATIENT);
    const tasks = page.getByRole('region', { name: 'Still to do' });
    await tasks.getByRole('link', { name: 'Logins of acme' }).waitFor();
    await tasks.getByRole('link', { name: 'acme-shop.example › Cron' }).waitFor();
    expect(await page.getByRole('main').innerText()).not.toContain('directorate ');
    await expectFit(page, 'account-import-done');
    await tasks.getByRole('button', { name: 'Compare acme.example' }).click();
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    const { items } = (await node.cluster.admin.get('/sites')).body as { items: { name: string }[] };
    expect(items.map(({ name }) => name)).toEqual(['acme', 'acme-news', 'acme-shop']);

    await page.getByRole('link', { name: 'Account imports' }).last().click();
    await page.getByRole('link', { name: backup }).waitFor();
    await expectFit(page, 'account-imports');
  },
);
