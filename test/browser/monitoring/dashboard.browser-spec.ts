import type { Browser, Locator, Page } from 'playwright-core';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { insertMachine } from '../../e2e/harness/machine-rows.js';
import { PATIENT, PlayedHosting } from '../../e2e/harness/played-hosting.js';
import { openBrowser, originOf, takePicture } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

let played: PlayedHosting;
let browser: Browser;
let page: Page;

const titled = (selector: string, name: string): Locator =>
  page.locator(selector, { has: page.getByRole('heading', { name }) });
const expectText = (place: Locator, text: RegExp) => expect.poll(() => place.textContent(), PATIENT).toMatch(text);
const expectHeadline = (text: RegExp) => expectText(page.locator('#headline'), text);
const expectDatabaseLane = (text: RegExp) => expectText(titled('.map-lane', 'Database service main'), text);

function addNode(name: string, host: number): Promise<unknown> {
  const addresses = [{ address: `10.77.0.${host}`, prefixLength: 24 }];
  return insertMachine(played.cluster.database, { id: ulid(), name, roles: ['app-server'], addresses });
}

beforeAll(async () => {
  played = await PlayedHosting.start();
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(played.cluster.manager.server));
});
afterAll(async () => {
  await browser.close();
  await played.stop();
});

describe('the dashboard and the map', () => {
  it('lead with the sites, and show only what the cluster uses', async () => {
    await expectHeadline(/^All 3 sites work$/);
    await expectText(titled('.tile', 'Database services'), /1 of 1WorksHas a spare/);
    await expectText(titled('.tile', 'Disk space'), /25% usedWorksNo spare/);
    expect(
      await page
        .locator('.tile h2')
        .filter({ hasText: /Mail|DNS|SMS|Certificates/ })
        .count(),
    ).toBe(0);
    await takePicture(page, 'dashboard-hosting');
    await page.getByRole('link', { name: 'Show the map' }).click();
    await expectDatabaseLane(/Works Has a sparenode-1: Activenode-2: Standby/);
    await expectText(titled('.map-lane', '10.77.0.0/24'), /director-1: 10.77.0.10 node-1: 10.77.0.11/);
    await takePicture(page, 'map');
  });

  it('name the site that waits for its database, and the node that has failed', async () => {
    played.setPower('node-1', false);
    await expectDatabaseLane(/Waiting Spare not readynode-1: Down/);
    await expectFit(page, 'map-failure');
    await page.goBack();
    await expectHeadline(/^2 of 3 sites work; 1 waits for its database$/);
    await page.locator('.visitors').getByRole('link', { name: 'shop.example' }).waitFor();
    await expectText(titled('.tile', 'Nodes up'), /3 of 41 down/);
    await page.locator('.attention').getByRole('link', { name: 'shop.example' }).first().waitFor();
    await expectFit(page, 'dashboard-waiting');
  });

  it('say after the failover that everything works, without a spare', async () => {
    played.term = { holder: 'node-2', state: 'active', epoch: 2 };
    await expectHeadline(/^All 3 sites work$/);
    await expectText(page.locator('#spares'), /^3 sites have lost their spare/);
    await expectText(titled('.tile', 'Working services'), /1 of 1WorksSpare not ready/);
    for (const path of ['services', 'database-services']) {
      await page.goto(`/panel/${path}`);
      await page.getByRole('row', { name: /Works.*Spare not ready/ }).waitFor();
      await takePicture(page, `${path}-without-spare`);
    }
  });

  it('do not present the last answer as current when a request fails', async () => {
    await page.goto('/panel/');
    await expectHeadline(/^All 3/);
    await page.route('**/health/summary', (route) => route.abort());
    await expectHeadline(/^Last known: All 3/);
    expect(await page.locator('.visitors .state-icon-up').count()).toBe(0);
    await page.unrouteAll();
  });

  it('fit fifty nodes, and a long name', async () => {
    await addNode('web-with-a-very-long-name-in-the-second-rack-of-the-first-row', 99);
    await page.goto('/panel/map');
    await expect.poll(() => page.locator('.map-node').count(), PATIENT).toBe(5);
    await takePicture(page, 'map-five');
    for (let number = 1; number <= 45; number += 1) await addNode(`web-${number}`, 100 + number);
    await page.getByText('46 nodes').waitFor();
    await expectDatabaseLane(/node-1: Downnode-2: Active/);
    await expectFit(page, 'map-fifty');
    await page.getByText('46 nodes').click();
    await page.getByRole('link', { name: 'web-45' }).waitFor();
  });
});
