import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import {
  type ComparedCluster,
  OLD_ADDRESS,
  startComparedCluster,
} from '../../../e2e/site-imports/compare/compared-cluster.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../../shared/clients/browser.js';
import { openAdminPage } from '../../harness/admin-page.js';
import { expectFit } from '../../harness/looks.js';
import { chooseAction } from '../../harness/site-page.js';

let place: ComparedCluster;
let browser: Browser;
let page: Page;

beforeAll(async () => {
  place = await startComparedCluster();
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(place.cluster.manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await place.stop();
});

it('compares a site, and shows what its pages say as text', async () => {
  place.old.pages = {
    '/': '<p>A kettle costs 19.99</p><img src="/kettle.png">',
    '/kettle.png': { headers: { 'content-type': 'image/png' } },
  };
  place.copy.pages = { '/': '<p>A kettle costs &lt;b&gt;nothing</p><img src="/kettle.png">' };
  await page.goto(`/panel/sites/${place.ids.shop}`);
  await chooseAction(page, 'Compare…');
  const dialog = page.getByRole('dialog');
  const compare = () => dialog.getByRole('button', { name: 'Compare', exact: true }).click();
  await compare();
  await dialog.getByText('shop.example already points to the cluster').waitFor();
  await dialog.getByLabel('Address of the old server').fill(OLD_ADDRESS);
  await compare();
  await dialog.getByText('4 differences').waitFor();
  expect(await dialog.getByRole('list', { name: 'Differences' }).innerText()).toMatch(
    /Missing asset[^]*A kettle costs <b>nothing/,
  );
  await expectFit(page, 'site-comparison');
  place.copy.pages = place.old.pages;
  await compare();
  await dialog.getByText('No differences').waitFor();
});
