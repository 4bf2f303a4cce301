import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { texts } from '../../../apps/panel/src/texts/index.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { MailNode } from '../../e2e/harness/mail-node.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import { openBrowser, originOf } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

let cluster: TestCluster;
let nodes: [MailNode, MailNode, MailNode];
let browser: Browser;
let page: Page;

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  nodes = await MailNode.joinThree(cluster.manager, cluster.stores);
  const extensions = { '8.4': ['bcmath', 'curl', 'mbstring', 'mysqli', 'sqlite3', 'xml', 'zip'] };
  nodes[0].php = { versions: ['8.4'], extensions, unenforcedBecause: null, hits: [] };
  await cluster.setUp();
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(cluster.manager.server));
});
afterAll(async () => {
  await browser.close();
  for (const node of nodes) await node.leave();
  await cluster.stop();
});

it("adds a node's own address", async () => {
  const dialog = page.getByRole('dialog');
  await page.getByRole('link', { name: 'Addresses' }).click();
  await page.getByRole('button', { name: 'Add address' }).click();
  await dialog.getByRole('textbox', { name: /^Address/ }).fill('10.77.0.11');
  await dialog.getByLabel('Owner').selectOption({ label: 'node-1' });
  expect(await dialog.getByLabel('Preferred director').count()).toBe(0);
  await expectFit(page, 'node-address-form');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('row', { name: /10\.77\.0\.11.*Node address.*node-1/ }).waitFor();
});

it('offers to give that address to another node, but not to turn it into a virtual IP', async () => {
  const dialog = page.getByRole('dialog');
  await page.getByRole('button', { name: `${texts.addresses.edit} 10.77.0.11` }).click();
  const owners = dialog.getByLabel('Owner').getByRole('option');
  await expect.poll(() => owners.allTextContents()).toEqual(['node-1', 'node-2', 'node-3']);
  await expectFit(page, 'node-address-edit');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
});

it("shows a node's PHP extensions, and the usual ones that it lacks", async () => {
  await page.goto(`/panel/nodes/${nodes[0].machine.id}`);
  await page.getByText('apt install php8.4-gd php8.4-intl').scrollIntoViewIfNeeded();
  await expectFit(page, 'node-php-extensions');
});
