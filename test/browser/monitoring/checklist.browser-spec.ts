import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { KNOWN_SECTIONS, type MachineReport, type MachineState } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { HandMachine } from '../../e2e/harness/hand-machine.js';
import { PlayedDirector } from '../../e2e/harness/played-director.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import { WebNode } from '../../e2e/harness/web-node.js';
import { openBrowser, originOf, takePicture, tellPageOnFailure } from '../../shared/clients/browser.js';
import { Pebble, TestDns } from '../../shared/servers/pebble.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';
import { openMenu } from '../harness/menu.js';

const WEB_ADDRESS = '127.0.0.11';
const FACTS = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS] };
const TESTED = { markerId: 'ab'.repeat(32), warnings: [] };
const SINCE = '2026-11-21T10:00:00.000Z';

let cluster: TestCluster;
let browser: Browser;
let page: Page;
let dns: TestDns;
let pebble: Pebble;
let web: WebNode;
let director: PlayedDirector;
let filer: HandMachine;
let reporter: NodeJS.Timeout;
let httpPort: number;
let state: MachineState | null = null;
let hasPackages = false;
const webReport: Partial<MachineReport> = {};

const button = (name: string) => page.getByRole('button', { name, exact: true });
const field = (name: string | RegExp) => page.getByRole('dialog').getByLabel(name);
const step = (name: string) => page.getByRole('listitem', { name, exact: true });
const untilStep = (name: string, word: string) => step(name).locator('.mark', { hasText: word }).waitFor();

/** The report of a node that hosts the store, and lacks the NFS server until it is asked to install it. */
function report(): Partial<MachineReport> {
  const stores = state?.sections?.stores ?? [];
  return {
    ...FACTS,
    missingPackages: hasPackages || stores.length === 0 ? [] : ['nfs-kernel-server'],
    stores: stores.map(({ id }) => ({
      id,
      state: hasPackages ? 'ready' : 'failed',
      detail: hasPackages ? 'exported' : 'nfs-kernel-server is not installed',
      since: SINCE,
      totalBytes: 2 ** 34,
      freeBytes: 2 ** 33,
      archives: [],
      folders: [],
    })),
  };
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  const { manager, stores } = cluster;
  httpPort = await freePort();
  dns = await TestDns.start();
  pebble = await Pebble.start(dns, httpPort);
  const ports = { http: httpPort, https: await freePort() };
  web = await WebNode.join(manager, stores, 'web-1', WEB_ADDRESS, ports, {
    reportsSites: true,
    sections: ['uploads'],
    report: webReport,
  });
  director = await PlayedDirector.join(manager, stores);
  filer = await HandMachine.join(manager, stores, 'filer-1', ['storage']);
  const addresses = JSON.stringify([{ address: '10.77.0.30', prefixLength: 24 }]);
  await manager.query(
    `UPDATE machine SET facts = '${JSON.stringify(FACTS)}', addresses = '${addresses}' WHERE id = '${filer.id}'`,
  );
  const redis = await filer.connect();
  await filer.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') ({ state } = payload as { state: MachineState });
    if (type === 'packages.install') {
      hasPackages = true;
      webReport.mounts = state?.sections?.stores?.map(({ id }) => ({ id, since: SINCE, state: 'mounted', detail: '' }));
    }
    const result = type === 'addresses.ask' ? { answers: [] } : type === 'backup.test' ? TESTED : null;
    await filer.answer(redis, commandId, result === null ? {} : { result });
  });
  reporter = setInterval(() => void filer.report(redis, filer.machineReport(report())).catch(() => undefined), 1000);
  await cluster.setUp();
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  clearInterval(reporter);
  director.isBusy = false;
  await browser.close();
  await Promise.all([director.leave(), web.leave(), filer.leave(), pebble.stop(), dns.stop()]);
  await cluster.stop();
});

describe('the hosting checklist', () => {
  it('follows the welcome, and its site form links what is missing', async () => {
    await button('Host a site').waitFor();
    await takePicture(page, 'welcome');
    await button('Host a site').click();
    await page.getByText('2 of 10 required steps are done.').waitFor();
    await expectFit(page, 'checklist');
    await button('Add site').click();
    await field('Domains').fill('shop.test');
    await field('Install WordPress').check();
    for (const name of ['Add a store', 'Add an address', 'Add a database service', 'Add a certificate authority'])
      await page.getByRole('dialog').getByRole('link', { name }).waitFor();
    await expectFit(page, 'site-prerequisites');
    await field('Install WordPress').uncheck();
    expect(await button('Save').isDisabled()).toBe(true);
    await button('Cancel').click();
  });

  it('ticks the store only when its packages are installed', async () => {
    await button('Add store').click();
    await button('Save').click();
    await untilStep('Store', 'Failed');
    await button('Install the packages').click();
    await untilStep('Store', 'Done');
    await untilStep('Packages', 'To do');
    await button('Add address').click();
    await field(/^Address/).fill('192.0.2.80');
    await button('Save').click();
    await untilStep('Address', 'Done');
  });

  it('offers Let’s Encrypt first, and asks for an EAB key only where it is needed', async () => {
    await button('Add certificate authority').click();
    expect(await field('Provider').inputValue()).toContain('letsencrypt');
    expect([await button('Save').isEnabled(), await field('EAB key ID').isVisible()]).toEqual([true, false]);
    await takePicture(page, 'authority-default');
    await field('Provider').selectOption('ZeroSSL');
    await page.getByText('ZeroSSL requires an EAB key').waitFor();
    expect(await button('Save').isDisabled()).toBe(true);
    await field('Provider').selectOption('Other');
    await field(/^Name\W*$/).fill('pebble');
    await field('Directory URL').fill(pebble.directoryUrl);
    await button('More settings').click();
    await field('Name servers').fill(dns.address);
    await field('Public addresses').fill(WEB_ADDRESS);
    await field('Validation port').fill(String(httpPort));
    await page.getByRole('textbox', { name: 'Trusted roots' }).fill(pebble.rootPem);
    await button('Save').click();
    await untilStep('Certificate authority', 'Done');
  });

  it('adds a site, and ticks HTTPS only when the certificate is issued', async () => {
    await button('Add site').click();
    await field('Domains').fill('shop.test');
    await field('PHP').first().uncheck();
    await field('Create an SFTP account').check();
    director.isBusy = true;
    await button('Save').click();
    await page.getByText(/SFTP host\s*192\.0\.2\.80\s*SFTP port\s*2222/).waitFor();
    await expectFit(page, 'new-site-logins');
    await button('I have saved it').click();
    await untilStep('Packages', 'Done');
    expect(await step('First site').innerText()).not.toContain('Done');
    director.isBusy = false;
    await untilStep('First site', 'Done');
    await untilStep('HTTPS', 'Waiting');
    await takePicture(page, 'checklist-waiting');
    await step('HTTPS').getByRole('link').click();
    await dns.point('shop.test', WEB_ADDRESS);
    await button('Check now').click();
    await openMenu(page, 'Dashboard');
    await page.getByText('8 of 10 required steps are done. Next: Backups.').waitFor();
    await takePicture(page, 'checklist-reminder');
  });

  it('ticks backups only when one contains the site, and then leaves the dashboard', async () => {
    await page.getByRole('link', { name: 'Open the checklist' }).click();
    await button('Enable backups').click();
    await page.getByRole('radio', { name: 'Directory' }).check();
    await field('Location').fill(`${cluster.stores.dir}/backups`);
    await button('Test and save').click();
    await step('Backups').getByText('No backup contains a site yet').waitFor();
    await cluster.manager.query(
      `INSERT INTO backup_repository (subject_id, first_seen_at) SELECT id, now() FROM store ON CONFLICT DO NOTHING;
       INSERT INTO backup_part (subject_id, key, first_seen_at, backed_up_at) SELECT store_id, name, now(), now() FROM site`,
    );
    await untilStep('Backups', 'Done');
    await button('Get the kit').click();
    await button('Download the recovery kit').click();
    await openMenu(page, 'Sites', 'Checklist');
    await page.getByText('10 of 10 required steps are done.').waitFor();
    await openMenu(page, 'Dashboard');
    await expect.poll(() => page.evaluate(`localStorage.getItem('directorate-checklist-hidden')`)).toBe('true');
    expect(await page.getByText('Hosting checklist').count()).toBe(0);
  });

  it('does not return during an outage, in a browser that has not seen it finished', async () => {
    await page.route('**/api/v1/stores?*', async (route) => {
      const { items, ...rest } = (await (await route.fetch()).json()) as { items: { status: object }[] };
      const failed = items.map((store) => ({ ...store, status: { ...store.status, state: 'failed' } }));
      await route.fulfill({ json: { ...rest, items: failed } });
    });
    await page.evaluate(`localStorage.removeItem('directorate-checklist-hidden')`);
    await page.reload();
    await expect.poll(() => page.evaluate(`localStorage.getItem('directorate-checklist-hidden')`)).toBe('true');
    expect(await page.getByText('Hosting checklist').count()).toBe(0);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });

  it('asks for no CA while a site has a valid certificate', async () => {
    await openMenu(page, 'Settings', 'HTTPS');
    await button('Delete pebble').click();
    await button('Delete').click();
    await openMenu(page, 'Sites', 'Checklist');
    await untilStep('Certificate authority', 'Optional');
    await page.getByText('9 of 9 required steps are done.').waitFor();
  });
});

describe('the lists of all sites', () => {
  beforeAll(async () => {
    await cluster.admin.patch(`/nodes/${filer.id}`, { spec: { roles: ['app-server', 'storage', 'dns', 'mail'] } });
    for (const [path, body] of Object.entries({
      '/database-services': { name: 'main', spec: { nodeId: filer.id } },
      '/dns-services': {
        name: 'main',
        spec: {
          addresses: ['192.0.2.80'],
          nameServers: ['ns1.hosting.test', 'ns2.hosting.test'],
          contact: 'admin@hosting.test',
        },
      },
      '/mail-services': { name: 'main', spec: { hostName: 'mail.hosting.test', address: '10.77.0.25', store: 'main' } },
      '/databases': { site: 'shop', name: 'orders', spec: {} },
      '/dns-zones': { site: 'shop', name: 'shop.test', spec: { domain: 'shop.test' } },
      '/mail-domains': { site: 'shop', name: 'shop.test', spec: {} },
      '/mailboxes': { site: 'shop', name: 'info@shop.test', spec: { password: 'a password for tests only' } },
    })) {
      const answer = await cluster.admin.post(path, body);
      if (answer.status >= 300) throw new Error(answer.text);
    }
  });

  it.each([
    ['Databases', 'Databases', 'orders', 'databases'],
    ['DNS', 'Zones', 'shop.test', 'domains'],
    ['Mail', 'Domains', 'shop.test', 'mail'],
    ['Mail', 'Mailboxes', 'info@shop.test', 'mail'],
  ])('%s › %s searches for %s, and links to its site', async (entry, view, name, tab) => {
    await openMenu(page, entry, view);
    const link = page.getByRole('grid').getByRole('link', { name, exact: true });
    await link.waitFor();
    await expectFit(page, `all-${view}`);
    const search = page.getByRole('main').getByLabel(/^Search/);
    await search.fill('unknown');
    await link.waitFor({ state: 'detached' });
    await search.fill(name);
    await link.click();
    await page.waitForURL(`**/sites/*/${tab}`);
  });
});
