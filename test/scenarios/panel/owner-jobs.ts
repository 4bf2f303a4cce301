import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import type { Schemas } from '#libs/api-client';
import {
  eventually,
  expect,
  expectEqual,
  type Measure,
  PATIENCE_MS,
  waitUnless,
} from '../../../lab/src/checks/expect.js';
import { logInAs, overflow, takePicture } from '../../shared/clients/browser.js';
import { SiteClient } from '../../shared/clients/site-client.js';
import { provideMailService } from '../mail/mail-setup.js';
import type { Scenario } from '../support/scenario.js';
import { DATABASE_PASSWORD, type HostingCluster } from '../sites/hosting-cluster.js';
import { DOMAIN, JOBS, Owner, SITE } from './jobs.js';
import { walkPages } from './page-walk.js';
import { DEVICES, logInAsAdmin, PASSWORD, withPanel } from './panel-session.js';

const MAX_CLICKS = 5;
/** Long enough to compare the dashboard with the site while the database has no writer. */
const TOLERANCE_SECONDS = 40;
const PAGES = {
  'prices.html': 'the prices',
  'broken.php': '<?php throw new Exception("The $_GET[oven] oven is cold");',
  'offer.php': `<?php echo (new mysqli('localhost', '${SITE}', '${DATABASE_PASSWORD}', '${SITE}'))
    ->query('SELECT name FROM offer')->fetch_row()[0];`,
};

/** Does the provider's part, and returns the id of the owner's site. */
async function provideHosting(cluster: HostingCluster): Promise<string> {
  const { api } = cluster.nodes;
  await api.finish(await api.change('PATCH', '/redundancy', { spec: { outageToleranceSeconds: TOLERANCE_SECONDS } }));
  const account = await cluster.create<Schemas['AccountView']>('/accounts', { name: SITE, spec: {} });
  await api.send('POST', `/accounts/${account.id}/logins`, { name: 'owner', password: PASSWORD });
  const site = await cluster.createSiteWithDatabase(SITE, { account: SITE });
  for (const [name, text] of Object.entries(PAGES)) await cluster.writePage(site, name, text);
  const plain = { name: 'plain', spec: { domains: ['plain.example'], php: false } };
  await cluster.writePage(await cluster.create('/sites', plain), 'index.html', 'a page without a database');
  await provideMailService(cluster);
  await cluster.create('/mail-domains', { site: SITE, name: DOMAIN, spec: {} });
  for (const service of ['adminer', 'webmail'])
    await cluster.create('/service-domains', {
      name: service,
      spec: { service, domain: `${service}.hosting.example` },
    });
  await mkdir(join(cluster.directory, 'backups'));
  await cluster.cli('backups', 'enable', join(cluster.directory, 'backups'), '--wait');
  await cluster.cli('backups', 'run', '--no-manager', '--wait');
  await cluster.untilServedByHttps(site.id);
  await eventually('Adminer and webmail', PATIENCE_MS, async () => {
    const tools = await api.get<Schemas['WebToolsView']>('/web-tools');
    waitUnless(tools.adminer.obstacle === null && tools.webmail.obstacle === null, JSON.stringify(tools));
    return true;
  });
  return site.id;
}

async function doJobs(cluster: HostingCluster, page: Page, siteId: string, measure: Measure): Promise<void> {
  await logInAs(page, 'owner', PASSWORD);
  await page.waitForURL(`**/sites/${siteId}`);
  for (const [device, size] of Object.entries(DEVICES)) {
    await page.setViewportSize(size);
    for (const [name, job] of Object.entries(JOBS)) {
      const owner = new Owner(cluster, page, device);
      await page.goto(`/panel/sites/${siteId}`);
      await job(owner);
      await takePicture(page, `owner-${device}-${name}`);
      expect(owner.clicks <= MAX_CLICKS, `to ${name} takes ${owner.clicks} clicks on a ${device}`);
      expect((await overflow(page)) <= 0, `the page is wider than the ${device}`);
      const text = await page.locator('body').innerText();
      expectEqual(
        text.match(/.*\b(nodes?|stores?|cgroups?|web-[abc])\b.*/gi),
        null,
        'what the owner reads of the cluster',
      );
      measure(`${device}: ${name} in ${owner.clicks} clicks`);
    }
  }
}

async function killWriter(cluster: HostingCluster, page: Page, measure: Measure): Promise<void> {
  const [bakery, plain] = [new SiteClient(cluster, DOMAIN), new SiteClient(cluster, 'plain.example')];
  const compare = async (phase: string, headline: RegExp, hasDatabase: boolean): Promise<void> => {
    await page.locator('#headline').filter({ hasText: headline }).waitFor();
    const shownSeconds = Math.round((performance.now() - phaseBeganMs) / 1000);
    const { status } = await bakery.request('/offer.php', ...(hasDatabase ? [] : ['--max-time', '5']));
    expectEqual(status === 200, hasDatabase, `whether the page with a database works ${phase} the failover`);
    expectEqual((await plain.request('/')).status, 200, `the page without a database ${phase} the failover`);
    await takePicture(page, `dashboard-${phase}-failover`);
    measure(`${phase} the failover, at ${shownSeconds} s: "${await page.locator('#headline').innerText()}"`);
  };
  const writer = await cluster.untilDatabaseIsProtected();
  await page.goto('/panel/');
  let phaseBeganMs = performance.now();
  await compare('before', /^Both sites work$/, true);
  await cluster.nodes.powerOff(writer);
  phaseBeganMs = performance.now();
  await compare('during', /^1 of 2 sites works; 1 waits for its database/, false);
  await compare('after', /^Both sites work/, true);
  const lostSpares = page.locator('#spares').filter({ hasText: /lost (its|their) spare/ });
  await lostSpares.waitFor();
  await cluster.nodes.powerOn(writer);
  await lostSpares.waitFor({ state: 'detached' });
  await cluster.untilDatabaseIsProtected();
}

async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  const siteId = await provideHosting(cluster);
  await withPanel(cluster, async (page) => {
    await doJobs(cluster, page, siteId, measure);
    await logInAsAdmin(cluster, page);
    measure(`${await walkPages(page, `/panel/sites/${siteId}`)} pages open for an admin`);
    await killWriter(cluster, page, measure);
  });
}

export const ownerJobs: Scenario<HostingCluster> = {
  name: 'owner-jobs',
  about: "a site's owner does the daily jobs on a laptop and a phone; the dashboard follows a database failover",
  run,
};
