import { readFile } from 'node:fs/promises';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { VERSION } from '#libs/config';
import { buildPackage } from '#libs/testing';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { KeepingNode, PatientArbiter } from '../../e2e/redundancy/keeping-node.js';
import { RestartingNode } from '../../e2e/redundancy/restarting-node.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';
import { openMenu } from '../harness/menu.js';

const orders: string[] = [];
let cluster: TestCluster;
let node: KeepingNode;
let browser: Browser;
let page: Page;

const dialog = (): Locator => page.getByRole('dialog');
const start = (): Locator => dialog().getByRole('button', { name: 'Start rolling upgrade' });
const add: Locator['setInputFiles'] = (files) => dialog().locator('input[type=file]').setInputFiles(files);

beforeAll(async () => {
  cluster = await TestCluster.startJoinable();
  const joined = await KeepingNode.join(cluster.manager, cluster.stores, new PatientArbiter(), 1);
  ({ node } = new RestartingNode(joined, orders));
  const installedPackages = [
    { name: 'directorate-agent', version: '0.4.0', architecture: 'arm64' },
    { name: 'directorate-cli', version: '0.4.0', architecture: 'all' },
  ];
  node.more = { ...node.more, agentVersion: '0.4.0', installedPackages };
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(cluster.manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await node.leave();
  await cluster.stop();
});

describe('a rolling upgrade in the panel', () => {
  it('names a damaged file and a missing package, and starts when the set is complete', async () => {
    const agent = await buildPackage(cluster.stores.dir, {
      part: 'agent',
      release: VERSION,
      fields: { Architecture: 'arm64' },
    });
    const cli = await buildPackage(cluster.stores.dir, { part: 'cli', release: VERSION });
    await openMenu(page, 'Nodes', 'Reboots and upgrades');
    await page.getByRole('button', { name: 'Upgrade nodes…' }).press('Enter');
    await add({ name: '<b>agent #1.deb', mimeType: 'text/plain', buffer: (await readFile(agent)).subarray(0, 1000) });
    await dialog().getByText('<b>agent #1.deb is truncated').waitFor();
    expect(await start().isEnabled()).toBe(false);
    await add(agent);
    await dialog().getByText('node-1: The package directorate-cli is needed').waitFor();
    await expectFit(page, 'rolling-packages');
    await add([cli, agent]);
    await start().click();
    await page.getByRole('heading', { name: `Rolling upgrade to ${VERSION} Succeeded` }).waitFor({ timeout: 90_000 });
    expect(orders).toEqual([`upgrade node-1 to ${VERSION}`]);
    expect((await cluster.admin.get('/rolling-run')).body).toMatchObject({
      run: { packages: [`directorate-agent_${VERSION}_arm64.deb`, `directorate-cli_${VERSION}_all.deb`] },
    });
  }, 240_000);
});
