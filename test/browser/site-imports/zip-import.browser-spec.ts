import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ImportingCluster } from '../../e2e/site-imports/importing-cluster.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { createZip } from '../../shared/zip-archive.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';
import { chooseAction } from '../harness/site-page.js';

let node: ImportingCluster;
let browser: Browser;
let page: Page;

beforeAll(async () => {
  node = await ImportingCluster.start({ hasDatabaseService: false, agentVersion: '0.5.0' });
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(node.cluster.manager.server));
});
afterAll(async () => {
  await browser.close();
  await node.stop();
});

it('asks for the encoding of a ZIP archive, and previews its names in that encoding', async () => {
  tellPageOnFailure(page);
  const archive = createZip([{ name: 'Сайт/index.html', encoding: 'CP866' }]);
  await writeFile(join(node.directory, 'imports/site.zip'), archive);
  const spec = { domains: ['shop.example'], php: false, virtualIp: '192.0.2.80' };
  const added = await node.cluster.admin.post('/sites', { name: 'shop', spec });
  await node.cluster.ended(added);
  await page.goto(`/panel/sites/${(added.body as { object: { id: string } }).object.id}`);
  await chooseAction(page, 'Import…');
  const dialog = page.getByRole('dialog');
  const submit = dialog.getByRole('button', { name: 'Import', exact: true });
  await dialog.getByLabel('Source').selectOption('site.zip');
  await dialog.getByText('in site.zip is not UTF-8').waitFor();
  expect(await submit.isDisabled()).toBe(true);
  await expectFit(page, 'site-import-encoding');
  await dialog.getByLabel('Encoding of the names').selectOption('cp866');
  await dialog.getByText('Сайт', { exact: true }).waitFor();
  expect(await submit.isDisabled()).toBe(false);
});
