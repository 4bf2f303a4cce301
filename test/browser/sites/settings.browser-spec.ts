import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { SITE_SETTING_LIST } from '#libs/kinds';
import {
  CUSTOMER_PASSWORD,
  orderAccount,
  type OrderedAccount,
  type PublicDns,
  startPublicDns,
} from '../../e2e/harness/accounts.js';
import type { TestCluster } from '../../e2e/harness/cluster.js';
import { startProvider } from '../../e2e/harness/hosting-provider.js';
import { chooseOtherValue } from '../../e2e/harness/site-settings.js';
import { logInAs, openBrowser, originOf, PATIENCE_MS, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';
import { chooseAction } from '../harness/site-page.js';

let cluster: TestCluster;
let dns: PublicDns;
let account: OrderedAccount;
let browser: Browser;
let operator: Page;
let owner: Page;

const readSpec = async (): Promise<object> =>
  ((await cluster.admin.get(account.sitePath)).body as { spec: object }).spec;

async function openDialog(page: Page, dialog: 'site' | 'php' | 'limits'): Promise<void> {
  tellPageOnFailure(page);
  await page.goto(`/panel${account.sitePath}/php`);
  if (dialog === 'site') {
    await chooseAction(page, 'Edit…');
    await page.getByRole('button', { name: 'More settings' }).click();
  } else await page.getByRole('button', { name: dialog === 'php' ? 'Change PHP settings…' : 'Change limits…' }).click();
}

beforeAll(async () => {
  dns = await startPublicDns();
  cluster = await startProvider();
  account = await orderAccount(cluster, 'shop');
  browser = await openBrowser();
  const baseURL = originOf(cluster.manager.server);
  operator = await openAdminPage(browser, baseURL);
  owner = await browser.newPage({ baseURL, reducedMotion: 'reduce' });
  owner.setDefaultTimeout(PATIENCE_MS);
  await logInAs(owner, 'shop', CUSTOMER_PASSWORD);
  await owner.getByRole('link', { name: 'Open site' }).waitFor();
});
afterAll(async () => {
  await browser.close();
  await cluster.stop();
  dns.stop();
});

it.each(
  SITE_SETTING_LIST.flatMap(([name, setting]) => (setting.dialog ? [[name, setting.dialog, setting] as const] : [])),
)('changes %s in the dialog %s, and nothing else', async (name, dialogName, setting) => {
  const page = setting.isForOperators ? operator : owner;
  const [before, value] = [await readSpec(), chooseOtherValue(setting)];
  await openDialog(page, dialogName);
  const dialog = page.getByRole('dialog');
  const input = dialog.getByLabel(setting.label);
  if (typeof value === 'boolean') await input.setChecked(value);
  else if (setting.type === 'choice') await input.selectOption(String(value));
  else await input.fill(String(value));
  await expectFit(page, `setting-${name}`);
  await dialog.getByRole('button', { name: 'Save' }).click();
  await dialog.waitFor({ state: 'hidden' });
  expect(await readSpec()).toEqual({ ...before, [name]: value });
});

it("hides an operator's settings from the owner", async () => {
  await openDialog(owner, 'site');
  await owner.getByLabel('Keep files open').waitFor();
  expect(await owner.getByLabel('File limit').count()).toBe(0);
});
