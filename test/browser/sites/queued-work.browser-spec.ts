import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { start } from '../../e2e/rules/support/operation-states.js';
import { answerQuestion, SharedHosting } from '../../e2e/rules/support/shared-hosting.js';
import { logInAs, openBrowser, originOf, PATIENCE_MS, tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { expectOwnerWords, openSiteTab } from '../harness/site-page.js';

let hosting: SharedHosting;
let browser: Browser;

beforeAll(async () => {
  hosting = await SharedHosting.start(1);
  browser = await openBrowser();
});
afterAll(async () => {
  await browser.close();
  await hosting.stop();
});

it("shows a customer that a dump waits for another site's, and cancels it", async () => {
  const customers = [await hosting.addCustomer('blog'), await hosting.addCustomer('shop')];
  hosting.agents[0]!.respond = (envelope) => (envelope.type === 'database.site-dump' ? null : answerQuestion(envelope));
  for (const { owner, databasePath } of customers) await start(owner.post(`${databasePath}/site-dumps`, {}));
  const page = await browser.newPage({ baseURL: originOf(hosting.cluster.manager.server), reducedMotion: 'reduce' });
  page.setDefaultTimeout(PATIENCE_MS);
  tellPageOnFailure(page);
  await logInAs(page, 'shop', 'a password of their own');
  await page.getByText('Waiting for its turn for').waitFor();
  await openSiteTab(page, 'Activity');
  const dump = page.getByRole('listitem').filter({ hasText: 'Dump the database shop_wp' });
  await dump.getByText('Waiting', { exact: true }).waitFor();
  await expectOwnerWords(page);
  await expectFit(page, 'owner-queued');
  await dump.getByRole('button', { name: 'Cancel' }).click();
  await dump.getByText('Cancelled', { exact: true }).waitFor();
  expect(await dump.getByRole('button').count()).toBe(0);
});
