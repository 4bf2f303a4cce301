import type { Page } from 'playwright-core';
import { eventually, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { logInAs } from '../../shared/clients/browser.js';
import { SiteClient } from '../../shared/clients/site-client.js';
import { type HostingCluster, SITES_ADDRESS } from '../sites/hosting-cluster.js';
import { ClientBrowser } from '../support/client-browser.js';

export const PASSWORD = 'a password for the panel';
export const DEVICES = { laptop: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } };

const hasOwnPassword = new WeakSet<HostingCluster>();

/** Runs the work in a browser that reaches both the panel and the sites. */
export async function withPanel(cluster: HostingCluster, work: (page: Page) => Promise<void>): Promise<void> {
  const browser = await ClientBrowser.open(cluster, [`--host-resolver-rules=MAP *.example ${SITES_ADDRESS}`]);
  const { page } = browser;
  page.context().setDefaultTimeout(PATIENCE_MS);
  page.setDefaultTimeout(PATIENCE_MS);
  await browser.tells(() => work(page)).finally(() => browser.close());
}

/** The first login replaces the admin's one-time password. */
export async function logInAsAdmin(cluster: HostingCluster, page: Page): Promise<void> {
  await page.context().clearCookies();
  await page.setViewportSize(DEVICES.laptop);
  if (hasOwnPassword.has(cluster)) await logInAs(page, 'admin', PASSWORD);
  else {
    await logInAs(page, 'admin', cluster.nodes.stack.adminPassword ?? '');
    const fields = page.locator('[autocomplete=new-password]');
    await fields.first().waitFor();
    for (const field of await fields.all()) await field.fill(PASSWORD);
    await page.keyboard.press('Enter');
    hasOwnPassword.add(cluster);
  }
  await page.locator('#headline').waitFor();
}

export async function expectVisitorSees(
  cluster: HostingCluster,
  domain: string,
  path: string,
  wanted: string,
): Promise<void> {
  await eventually(`${domain}${path} to show ${wanted}`, PATIENCE_MS, async () => {
    const { text } = await new SiteClient(cluster, domain).request(path);
    waitUnless(text.includes(wanted), text.slice(0, 500));
    return true;
  });
}
