import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { SITE_TABS } from '../../../apps/panel/src/pages/sites/site-tabs.js';
import { takePicture, tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { menuOf, openMenu } from '../harness/menu.js';
import { type PlayedCluster, playCluster } from '../harness/played-cluster.js';

const LAPTOP = { width: 1280, height: 720 };
const HOSTING = ['Sites', 'Databases', 'Mail', 'DNS'];
/** The pages of release 0.3, which users may have bookmarked. */
const RELEASED_PATHS = `/ /set-up /addresses /nodes /rolling /policies /nodes/add /nodes/$nodeId /nodes/$nodeId/$tab
  /services /imports /services/new /services/$id /storage /certificate-authorities
  /service-domains /database-services /sites /sites/$siteId /sms/overview /sms/messages
  /sms/messages/$messageId /sms/accounts /sms/links /sms/routes /sms/keywords /sms/campaigns
  /sms/groups /sms/monitors /sms/opt-outs /sms/usage /sms/pairs /sms/block-lists
  /redundancy/two-servers /redundancy/manager-pair /redundancy/takeover /redundancy/groups
  /redundancy/heartbeats /redundancy/switches /operations /operations/$operationId /commands
  /revisions /events /metrics /alarms /users /tokens /settings /account /audit /sessions`.split(/\s+/);

let cluster: PlayedCluster;
let page: Page;

const readMenu = (): Promise<string[]> => menuOf(page).getByRole('link').allInnerTexts();
const readMarks = (): Promise<string[]> => page.locator('nav a[aria-current=page]').allInnerTexts();
const readRoutes = (): Promise<string[]> => page.evaluate('Object.keys(__TSR_ROUTER__.routesByPath)');

async function expectMenuToFit(picture: string): Promise<void> {
  await takePicture(page, picture);
  const hidden = `((bar) => bar.scrollHeight - bar.clientHeight + bar.scrollWidth - bar.clientWidth)(document.querySelector('.pf-v6-c-page__sidebar'))`;
  expect(await page.evaluate(hidden)).toBe(0);
  const last = await menuOf(page).getByRole('link').last().boundingBox();
  expect((last?.y ?? NaN) + (last?.height ?? NaN)).toBeLessThan(LAPTOP.height);
}

async function search(words: string): Promise<void> {
  const field = page.getByRole('combobox', { name: 'Search everything' });
  if (!(await field.isVisible())) await page.keyboard.press('Control+k');
  await field.fill(words);
}

beforeAll(async () => {
  cluster = await playCluster({ web: '192.0.2.80' }, { viewport: LAPTOP });
  ({ page } = cluster);
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(() => cluster.stop());

describe('the menu', () => {
  it('has the pages of load balancing, and one entry for hosting, in a cluster that only balances', async () => {
    await expect
      .poll(readMenu)
      .toEqual(expect.arrayContaining(['Hosting', 'Addresses', 'Policies', 'Imports', 'Metrics']));
    expect((await readMenu()).filter((text) => [...HOSTING, 'SMS'].includes(text))).toEqual([]);
    await expectMenuToFit('menu-balancing');
    await search('ftp');
    await page.getByRole('option', { name: 'Add a site first' }).click();
    await page.getByRole('heading', { name: 'Hosting checklist' }).waitFor();
  });

  it('gets the pages of SMS with the first gateway, without a reload', async () => {
    const [{ id }] = ((await cluster.admin.get('/nodes')).body as { items: [{ id: string }] }).items;
    await cluster.admin.patch(`/nodes/${id}`, { spec: { roles: ['director', 'sms'] } });
    await expect.poll(readMenu).toEqual(expect.arrayContaining(['SMS', 'Messages', 'Campaigns', 'Routes', 'Pairs']));
    expect((await readMenu()).filter((text) => HOSTING.includes(text))).toEqual([]);
    await expectMenuToFit('menu-sms');
  });

  it('has fourteen entries in a cluster that does everything', async () => {
    await cluster.admin.post('/stores', {
      name: 'nas',
      spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' },
    });
    await expect.poll(readMenu).toEqual(expect.arrayContaining(HOSTING));
    expect(await readMenu()).toHaveLength(14);
    await openMenu(page, 'SMS', 'Routes');
    await expectMenuToFit('menu-everything');
  });

  it('marks one entry and one tab after a click, a reload, a search and the Back button', async () => {
    await openMenu(page, 'Mail', 'Queue');
    await expect.poll(readMarks).toEqual(['Mail', 'Queue']);
    await page.reload();
    await expect.poll(readMarks).toEqual(['Mail', 'Queue']);
    await search('ldap');
    await page.keyboard.press('Enter');
    await expect.poll(readMarks).toEqual(['Settings', 'User sources']);
    await takePicture(page, 'menu-settings');
    await page.goBack();
    await expect.poll(readMarks).toEqual(['Mail', 'Queue']);
  });

  it('keeps the URLs of earlier releases', async () => {
    expect(await readRoutes()).toEqual(expect.arrayContaining(RELEASED_PATHS));
    await page.goto('/panel/settings');
    await page.getByRole('heading', { name: 'Change control' }).waitFor();
  });
});

describe('the search', () => {
  it('finds every page of the router by its heading', { timeout: 600_000 }, async () => {
    const paths = (await readRoutes()).filter((path) => !path.includes('$') && path !== '/settings');
    expect(paths.length).toBeGreaterThan(60);
    const title = page.locator('#page-title');
    const headings = new Map<string, string>();
    for (const path of paths) {
      const before = await title.innerText();
      await page.evaluate(`__TSR_ROUTER__.navigate({ to: '${path}' })`);
      await expect.poll(() => title.innerText(), { message: path }).not.toBe(before);
      headings.set(path, await title.innerText());
    }
    const unfound = [];
    for (const [path, heading] of headings) {
      await search(heading);
      if ((await page.locator(`[data-entry="page ${path}"]`).count()) === 0) unfound.push(`${path}: ${heading}`);
    }
    expect(unfound).toEqual([]);
  });

  it('finds every tab of a site among many', async () => {
    await cluster.admin.post('/addresses', { spec: { address: '192.0.2.81' } });
    for (const name of [...Array.from({ length: 12 }, (_, at) => `blog${at}`), 'shop']) {
      const spec = { domains: [`${name}.example`], virtualIp: '192.0.2.81' };
      expect((await cluster.admin.post('/sites', { name, spec })).status).toBe(202);
    }
    for (const tab of SITE_TABS) {
      await search(`shop ${tab}`);
      await page.getByRole('option', { name: `shop.example › ${tab}`, selected: true }).waitFor();
    }
    await search('shop cron');
    await page.keyboard.press('Enter');
    await page.waitForURL('**/sites/*/cron');
  });

  it.each([
    ['backup', 'Backups › Destination'],
    ['https', 'Settings › HTTPS'],
    ['SSL', 'Settings › HTTPS'],
    ['install wordpress', 'Add a site'],
    ['ftp', '› Files'],
    ['file manager', '› Files'],
    ['phpmyadmin', 'Databases'],
    ['phpmyadmin shop', 'shop.example › Databases'],
    ['webmail', 'Mail › Mailboxes'],
    ['create a mailbox', 'Mail › Mailboxes'],
    ['error log', '› Logs'],
    ['cpanel', 'Account imports'],
    ['2fa', 'My account'],
    ['restore shop', 'shop.example › Backups'],
  ])('answers "%s" with "%s"', async (words, first) => {
    await search(words);
    expect(await page.getByRole('option', { selected: true }).innerText()).toContain(first);
  });

  it('opens the form for a new site, and then the site', async () => {
    await search('new site');
    await takePicture(page, 'search');
    await page.getByRole('option', { name: 'Add a site', selected: true }).click();
    await page.getByRole('textbox', { name: 'Domains' }).fill('found.example');
    await page.getByRole('button', { name: 'More settings' }).click();
    await page.getByLabel('Virtual IP').selectOption('192.0.2.81');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('heading', { name: 'found.example', level: 1 }).waitFor();
  });
});

describe('the pages for all sites', () => {
  it.each([
    ['databases', 'Set up the database service'],
    ['dns/name-servers', 'needs a node with the role DNS'],
    ['backups/sites', 'shop.example'],
    ['backups/manager', 'Last copy'],
    ['backups/schedule', 'has no backup destination'],
    ['alarms/notifications', 'Nobody is notified'],
  ])('%s says "%s", and fits every window', async (path, text) => {
    await page.goto(`/panel/${path}`);
    await page.getByText(text).first().waitFor();
    await expectFit(page, path);
  });
});
