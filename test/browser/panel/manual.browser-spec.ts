import { once } from 'node:events';
import { createServer } from 'node:http';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import supertest from 'supertest';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { standbyAnswers } from '../../../apps/manager/src/platform/lease/standby-answers.js';
import type { TestCluster } from '../../e2e/harness/cluster.js';
import { addOwnedSite, startProvider } from '../../e2e/harness/hosting-provider.js';
import { logInAs, openBrowser, originOf, PATIENCE_MS, takePicture } from '../../shared/clients/browser.js';
import { expectFit, resize } from '../harness/looks.js';

const REPORT_VIOLATIONS = `addEventListener('securitypolicyviolation', (event) => {
  console.error('blocked by the policy:', event.violatedDirective, event.blockedURI);
})`;

let cluster: TestCluster;
let origin: string;
let browser: Browser;
let context: BrowserContext;
let page: Page;
let siteId: string;
/** Requests to other hosts, violations of the Content Security Policy, and errors of the manual's pages. */
let faults: string[];

const readHelpLink = (): Promise<string | null> =>
  page.getByRole('link', { name: 'Manual for this page' }).getAttribute('href');
const navigate = (to: string): Promise<unknown> => page.evaluate(`__TSR_ROUTER__.navigate({ to: '${to}' })`);

async function search(words: string): Promise<void> {
  await page.keyboard.press('/');
  await page.keyboard.type(words);
  await page.keyboard.press('Enter');
  await page.getByRole('status').getByText(words).waitFor();
}

beforeAll(async () => {
  cluster = await startProvider();
  ({ id: siteId } = await addOwnedSite(cluster, 'shop'));
  origin = originOf(cluster.manager.server);
  browser = await openBrowser();
});
beforeEach(async () => {
  faults = [];
  context = await browser.newContext({ baseURL: origin, viewport: { width: 1280, height: 800 } });
  context.setDefaultTimeout(PATIENCE_MS);
  await context.addInitScript(REPORT_VIOLATIONS);
  context.on('request', (request) => {
    if (!request.url().startsWith(`${origin}/`) && !request.url().startsWith('file:')) faults.push(request.url());
  });
  context.on('weberror', (error) => faults.push(error.error().message));
  context.on('console', (message) => {
    if (message.type() === 'error' && message.page()?.url().includes('/manual/') === true) faults.push(message.text());
  });
  page = await context.newPage();
});
afterEach(async () => {
  await context.close();
  expect(faults).toEqual([]);
});
afterAll(async () => {
  await browser.close();
  await cluster.stop();
});

describe('the manual', () => {
  it('tells an admin who cannot log in what to do', async () => {
    await page.goto('/');
    await page.getByRole('link', { name: 'Manual' }).waitFor();
    await takePicture(page, 'login-with-manual');
    await page.getByRole('link', { name: 'Manual' }).click();
    await expect(page.locator(':target').innerText()).resolves.toBe('Forgotten passwords');
    await page.getByText('If no admin can log in').waitFor();
  });

  it('finds a section, leads to it, and returns to the results', async () => {
    await page.goto('/manual');
    await search('dnssec');
    await page.getByRole('searchbox').fill('undo a restore');
    await page.getByRole('status').getByText('undo a restore').waitFor();
    await expectFit(page, 'manual-search', ['best-practice']);
    await page.getByRole('link', { name: 'Backup and restore › Undoing a restore' }).click();
    await page.waitForURL('**/manual/backup.html#undoing-a-restore');
    const top = (await page.locator(':target').boundingBox())?.y;
    expect(top).toBeGreaterThan((await page.getByRole('banner').boundingBox())?.height ?? NaN);
    expect(top).toBeLessThan(200);
    await page.goBack();
    await page.getByRole('status').getByText('undo a restore').waitFor();
  });

  it('shows what was searched for as text', async () => {
    await page.goto(`/manual/search.html?q=${encodeURIComponent('<xyzzyq>')}`);
    await page.getByText('Nothing was found for “<xyzzyq>”.').waitFor();
  });

  it.each(['index', 'user-guide', 'configuration'])(
    'has an accessible page %s that fits every window',
    async (name) => {
      await page.goto(`/manual/${name}.html`);
      await expectFit(page, `manual-${name}`, ['best-practice']);
    },
  );

  it('opens its contents on a phone', async () => {
    await page.goto('/manual/backup.html');
    await resize(page, 360, 740);
    const contents = page.getByRole('navigation', { name: 'Contents' });
    expect(await contents.isVisible()).toBe(false);
    await page.getByRole('button', { name: 'Contents' }).click();
    await takePicture(page, 'manual-contents-narrow');
    await contents.getByRole('link', { name: 'The manager', exact: true }).click();
    await page.waitForURL('**/backup.html#the-manager');
    expect(await contents.isVisible()).toBe(false);
  });

  it('can be read and searched from a disk, while the manager is down', async () => {
    await page.goto(pathToFileURL('dist/manual/adr/index.html').href);
    await search('all servers are lost');
    await page.getByRole('link', { name: 'Disaster recovery › All servers are lost' }).click();
    await expect(page.locator(':target').innerText()).resolves.toBe('All servers are lost');
  });

  it('can be read and searched on a standby manager', async () => {
    const standby = createServer(standbyAnswers(() => 'manager-1')).listen(0, '127.0.0.1');
    const activeOrigin = origin;
    onTestFinished(() => {
      origin = activeOrigin;
      standby.close();
    });
    await once(standby, 'listening');
    origin = originOf(standby);
    await page.goto(origin);
    await expectFit(page, 'standby-with-manual');
    await page.getByRole('link', { name: 'Manual' }).click();
    await page.waitForURL(`${origin}/manual/`);
    await search('all servers are lost');
    await page.getByRole('link', { name: 'Disaster recovery › All servers are lost' }).click();
    await expect(page.locator(':target').innerText()).resolves.toBe('All servers are lost');
    const [own, active] = await Promise.all(
      [standby, cluster.manager.server].map((server) => supertest(server).get('/manual/')),
    );
    expect(own?.headers['content-security-policy']).toBe(active?.headers['content-security-policy']);
  });

  it("is sent compressed, once, and under the panel's policy", async () => {
    const get = (path: string) => supertest(cluster.manager.server).get(path);
    const { headers } = await get('/manual/assets/search-entries.js').set('accept-encoding', 'gzip');
    expect(headers['content-encoding']).toBe('gzip');
    expect(headers['content-security-policy']).toBe((await get('/panel/')).headers['content-security-policy']);
    const repeat = (path: string) => get(path).set('if-none-match', headers['etag'] ?? '');
    expect((await repeat('/manual/assets/search-entries.js')).status).toBe(304);
    expect((await repeat('/manual/adr/')).status).toBe(200);
    for (const path of ['gone.html', '..%2f..%2fpackage.json', '%00']) {
      const { status, text } = await get(`/manual/${path}`);
      expect([status, text], path).toEqual([404, expect.stringContaining('The manual has no such page')]);
    }
  });
});

describe("the panel's link to the manual", () => {
  it('leads from every route of the router to a section that exists', { timeout: 600_000 }, async () => {
    await logInAs(page, 'admin', 'a password for tests only');
    await page.getByRole('heading', { name: 'Dashboard' }).waitFor();
    await expectFit(page, 'dashboard-with-manual');
    const routes = await page.evaluate<string[]>('Object.keys(__TSR_ROUTER__.routesByPath)');
    expect(routes.length).toBeGreaterThan(60);
    const faulty = [];
    for (const route of routes) {
      await navigate('/no-such-page');
      await expect.poll(readHelpLink).toBe('/manual/');
      await navigate(route.replace('$tab', 'activity').replaceAll(/\$\w+/g, siteId));
      await expect.poll(readHelpLink, { message: `${route} has no section` }).not.toBe('/manual/');
      const [path = '', anchor] = (await readHelpLink())?.split('#') ?? [];
      const { status, text } = await supertest(cluster.manager.server).get(path);
      if (status !== 200 || (anchor !== undefined && !text.includes(` id="${anchor}"`))) faulty.push(route);
    }
    expect(faulty).toEqual([]);
    await navigate(`/sites/${siteId}/backups`);
    await expect.poll(readHelpLink).toBe('/manual/backup.html#restoring-a-site');
  });

  it("leads a site's owner to the page for owners, in a new tab", async () => {
    await logInAs(page, 'shop', 'a password of their own');
    await page.getByRole('heading', { name: 'shop.example', level: 1 }).waitFor();
    await navigate(`/sites/${siteId}/cron`);
    await expect.poll(readHelpLink).toBe('/manual/sites.html#cron-jobs');
    await navigate(`/sites/${siteId}/backups`);
    await expect.poll(readHelpLink).toBe('/manual/site-owners.html#restore-a-backup');
    await expectFit(page, 'owner-with-manual');
    const [manual] = await Promise.all([
      context.waitForEvent('page'),
      page.getByRole('link', { name: 'Manual for this page' }).click(),
    ]);
    await expect(manual.locator(':target').innerText()).resolves.toBe('Restore a backup');
  });
});
