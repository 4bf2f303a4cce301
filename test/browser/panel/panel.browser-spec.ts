import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import type { MachineReport, MachineState, ObservedRealServer } from '#libs/contracts';
import type { ApiClient } from '../../e2e/harness/api-client.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { eventually } from '../../e2e/harness/eventually.js';
import { HandMachine } from '../../e2e/harness/hand-machine.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import type { Stores } from '../../e2e/harness/stores.js';
import {
  logInAs,
  openBrowser,
  originOf,
  PATIENCE_MS,
  axeFaults,
  takePicture,
  tellPageOnFailure,
} from '../../shared/clients/browser.js';
import { FrozenLine } from '../harness/frozen-line.js';
import { Keys } from '../harness/keys.js';
import { settledFaults } from '../harness/looks.js';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let director: HandMachine;
let browser: Browser;
let context: BrowserContext;
let page: Page;
let state: MachineState | null = null;
let timer: NodeJS.Timeout;
let deadServer = '';
const objects = new Map<string, string>();

/** The report of a director that has applied its whole document. One server may be down. */
function report(): Partial<MachineReport> {
  return {
    appliedRevision: state?.revision ?? 0,
    schedulers: ['rr', 'wlc'],
    virtualServices: (state?.director?.virtualServices ?? []).map(({ id, key, config, realServers }) => ({
      id,
      key,
      config,
      presence: 'ours',
      counters: null,
      pool: null,
      realServers: realServers.map((server): ObservedRealServer => {
        const isDead = server.address === deadServer || deadServer === 'all';
        const health = { state: isDead ? 'down' : 'up', reason: isDead ? 'connection refused' : 'connected' } as const;
        return {
          id: server.id,
          address: server.address,
          port: server.port,
          role: 'pool',
          config: { ...server.config, weight: isDead ? 0 : server.config.weight },
          health: { ...health, since: '2026-11-21T10:00:00.000Z', consecutive: 3, lastLatencyMs: 1 },
          checks: [],
          causes: [],
          drain: null,
          activeConnections: 5,
          inactiveConnections: 2,
          persistentConnections: 0,
          counters: null,
        };
      }),
    })),
  };
}

const services = async (): Promise<readonly { readonly name: string }[]> =>
  ((await admin.get('/virtual-services')).body as { items: { name: string }[] }).items;

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  director = await HandMachine.join(manager, stores, 'director-1', ['director']);
  const redis = await director.connect();
  await director.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') ({ state } = payload as { state: MachineState });
    await director.answer(redis, commandId);
  });
  timer = setInterval(() => void director.report(redis, director.machineReport(report())).catch(() => undefined), 400);
  await cluster.setUp();
  const made = await admin.post(
    '/virtual-services',
    {
      name: 'shop',
      createAddress: true,
      spec: { protocol: 'tcp', address: '192.0.2.80', port: 80 },
      realServers: [{ spec: { address: '10.77.0.21' } }, { spec: { address: '10.77.0.22' } }],
    },
    { prefer: 'wait=10' },
  );
  expect(made.status).toBe(201);
  const first = async (path: string): Promise<string> =>
    ((await admin.get(path)).body as { items: { id: string }[] }).items[0]?.id ?? '';
  objects.set(':service', await first('/virtual-services'));
  objects.set(':node', await first('/nodes'));
  browser = await openBrowser();
  context = await browser.newContext({ viewport: { width: 1280, height: 800 }, baseURL: originOf(manager.server) });
  page = await context.newPage();
  page.setDefaultTimeout(PATIENCE_MS);
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  clearInterval(timer);
  await browser.close();
  await director.leave();
  await cluster.stop();
});

describe('the panel', () => {
  it('says why a login is refused, and accepts the right one without a reload', async () => {
    await page.goto('/');
    expect(await page.getByRole('button', { name: 'Log in' }).isEnabled()).toBe(true);
    await logInAs(page, 'admin', 'wrong');
    await page.getByText('The user name or the password is wrong.').waitFor();
    await takePicture(page, 'login');
    expect(await axeFaults(page)).toEqual([]);
    await logInAs(page, 'admin', 'a password for tests only');
    await page.getByRole('heading', { name: 'Dashboard' }).waitFor();
    const cookies = await context.cookies();
    expect(cookies).toMatchObject([{ httpOnly: true, sameSite: 'Strict' }]);
  });

  it('says that it is loading before any of its files has arrived', async () => {
    const tab = await context.newPage();
    await tab.route('**/assets/**', () => undefined);
    await tab.goto('/panel/', { waitUntil: 'commit' });
    await tab.getByText('Loading Directorate…').waitFor();
    await expect
      .poll(() => tab.evaluate(`performance.getEntriesByName('first-contentful-paint').length > 0`))
      .toBe(true);
    await tab.close();
  });

  it('shows more contrast where the system asks for it', async () => {
    await page.goto('/panel/services');
    await page.locator('#page-title').waitFor();
    const line = (): Promise<string> =>
      page.evaluate<string>(
        `getComputedStyle(document.documentElement).getPropertyValue('--pf-t--global--border--color--default')`,
      );
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme, contrast: null });
      // The page learns of the change a moment later, and until then shows the contrast of the previous round.
      await expect.poll(() => page.locator('html.pf-v6-theme-high-contrast').count()).toBe(0);
      const usual = await line();
      await page.emulateMedia({ colorScheme, contrast: 'more' });
      await expect.poll(line).not.toBe(usual);
      expect.soft(await settledFaults(page), colorScheme).toEqual([]);
      await takePicture(page, `contrast-${colorScheme}`);
    }
    await page.emulateMedia({ colorScheme: null, contrast: null });
  });

  it('shows without a reload that a server died, and why', async () => {
    await page.goto('/panel/services');
    await page.getByTitle('All 2 real servers answer.').waitFor();
    expect(await page.getByText('All 2 real servers answer.').count()).toBe(0);
    deadServer = '10.77.0.22';
    await page.getByText('1 of 2 real servers answer.').first().waitFor();
    await page.getByRole('tab', { name: 'Real servers' }).click();
    await page.getByText('connection refused').first().waitFor();
    expect(await page.locator('tbody tr').first().innerText()).toContain(deadServer);
    expect((await page.locator('tbody .mark-down').boundingBox())?.height).toBeLessThan(30);
    await page.getByLabel('Show only').selectOption('Down (1)');
    await page.reload();
    await page.getByText('1 of 2 servers').waitFor();
    await page.getByRole('tab', { name: 'Services' }).click();
    deadServer = '';
    await page.getByTitle('All 2 real servers answer.').waitFor();
  });

  it('shows an outage in red on the first screen, and its broken links on a phone', async () => {
    deadServer = 'all';
    await page.goto('/panel/');
    const outage = page.locator('.attention-down li', { hasText: /No real server answers.*connection refused/ });
    expect((await outage.boundingBox())?.y).toBeLessThan(400);
    await expect.poll(() => page.title()).toBe('● 1 down – Dashboard – main');
    await outage.getByRole('link', { name: 'shop' }).click();
    await page.getByRole('tab', { name: 'Why?' }).click();
    const way = page.getByRole('group', { name: 'Packet path' });
    await way.locator('.topology-broken').nth(1).waitFor();
    await takePicture(page, 'why');

    await page.setViewportSize({ width: 360, height: 740 });
    const server = way.getByRole('link', { name: '10.77.0.22:80' });
    await server.click({ trial: true });
    await takePicture(page, 'why-narrow');
    expect((await server.boundingBox())?.height).toBeGreaterThan(20);
    const head = page.getByRole('banner');
    await head.getByText('main', { exact: true }).waitFor();
    expect((await head.boundingBox())?.height).toBeLessThan(80);
    await page.setViewportSize({ width: 1280, height: 800 });
    deadServer = '';
    await page.getByText('All 2 real servers answer.').waitFor();
  });

  it('shows all history under Activity, and does not save the setup on a stray click', async () => {
    await page.getByRole('link', { name: 'Activity' }).click();
    const views = page.getByRole('navigation', { name: 'Activity' });
    await views.getByRole('link', { name: 'Audit log' }).click();
    await page.getByRole('heading', { name: 'Audit log', level: 1 }).waitFor();
    expect(await views.getByRole('link').count()).toBe(5);
    const alarms = page.getByRole('navigation', { name: 'Main navigation' }).getByRole('link', { name: 'Alarms' });
    expect(await alarms.getAttribute('href')).toBe('/panel/alarms');
    await page.getByRole('navigation', { name: 'Main navigation' }).getByRole('link').last().click();
    const save = page.getByRole('button', { name: 'Save' });
    expect(await save.getAttribute('aria-disabled')).toBe('true');
    expect(await page.evaluate(`getComputedStyle(document.querySelector('input[type=text]')).outlineOffset`)).toBe(
      '0px',
    );
    await page.getByText(/\d+ % used/).waitFor();
    await page.getByLabel('One network').check();
    await page.locator('[name=quorum-ip]:enabled:not(:checked)').first().click();
    await save.click();
    await page.getByRole('dialog', { name: 'the quorum IP?' }).getByRole('button', { name: 'Cancel' }).click();
  });

  it('reports an unknown URL, and survives a page that crashes', async () => {
    await page.goto('/panel/nowhere');
    await page.getByRole('heading', { name: 'Page not found' }).waitFor();
    await page.goto('/panel/services/01JXYZ00000000000000000000');
    await page.getByRole('heading', { name: 'There is no such service' }).waitFor();
    await page.route('**/api/v1/policies?*', (route) => route.fulfill({ json: { items: [{}] } }));
    await page.getByRole('link', { name: 'Policies' }).click();
    await page.getByRole('heading', { name: 'This page failed to load' }).waitFor();
    await page.getByRole('link', { name: 'Nodes' }).click();
    await page.getByRole('heading', { name: 'Nodes', level: 1 }).waitFor();
    await page.unroute('**/api/v1/policies?*');
  });

  it('keeps the last hour of a service however often another one flaps', async () => {
    const columns = 'INSERT INTO event (at, type, severity, subject_type, subject_id, subject_name, message)';
    const kind = `'service-state-changed', 'info', 'virtual-service'`;
    await manager.query(
      `${columns} VALUES (now() - interval '2 hours', ${kind}, '${objects.get(':service') ?? ''}', 'shop', 'shop is up: well')`,
    );
    await manager.query(
      `${columns} SELECT now(), ${kind}, '01JXYZ00000000000000000000', 'other', 'other is down: flaps' FROM generate_series(1, 600)`,
    );
    await page.goto('/panel/');
    await page.getByRole('img', { name: /^shop: up in [3-6]\d of the last 60 minutes$/ }).waitFor();
  });

  it('shows no minute as green in which no manager ran', async () => {
    await expect
      .poll(async () => {
        const { unwatched } = (await admin.get('/health')).body as { unwatched: object[] };
        // This is repeated, because a check that the manager is running at the same time would overwrite it.
        if (unwatched.length === 0) await manager.query(`UPDATE watch SET looked_at = now() - interval '50 minutes'`);
        return unwatched.length;
      })
      .toBeGreaterThan(0);
    await page.getByRole('img', { name: /^shop: up in 1?\d of the last 60 minutes$/ }).waitFor();
  });

  it('lists the services that a director balances on the director’s page', async () => {
    await page.goto(`/panel/nodes/${objects.get(':node') ?? ''}/services`);
    await page
      .getByRole('grid', { name: 'Virtual services that this director balances' })
      .getByRole('link', { name: 'shop' })
      .waitFor();
    expect(await page.getByText('No virtual service uses this node').count()).toBe(0);
  });

  it('keeps the chosen tab in sight on a phone', async () => {
    await page.goto('/panel/settings/manager');
    await page.setViewportSize({ width: 360, height: 740 });
    try {
      const tab = page.getByRole('navigation', { name: 'Settings' }).getByRole('link', { name: 'Manager' });
      await expect
        .poll(() => tab.boundingBox().then((box) => (box === null ? NaN : box.x + box.width)))
        .toBeLessThan(360);
    } finally {
      await page.setViewportSize({ width: 1280, height: 800 });
    }
  });

  it('opens the menu of a real server at its button', async () => {
    await page.goto(`/panel/services/${objects.get(':service') ?? ''}`);
    await page.getByRole('tab', { name: 'Servers' }).click();
    const anchor = page.getByRole('button', { name: 'Actions for 10.77.0.21:80' });
    await anchor.click();
    const menu = page.getByRole('menu');
    await menu.waitFor();
    const [button, list] = [await anchor.boundingBox(), await menu.boundingBox()];
    if (button === null || list === null) throw new Error('The menu or its button cannot be seen');
    expect(Math.abs(list.x + list.width - (button.x + button.width))).toBeLessThan(40);
    expect(
      Math.min(Math.abs(list.y - button.y - button.height), Math.abs(list.y + list.height - button.y)),
    ).toBeLessThan(20);
    await page.keyboard.press('Escape');
    await menu.waitFor({ state: 'hidden' });
  });

  it('moves through the search results with the arrow keys', async () => {
    const faults: string[] = [];
    const note = ({ message }: Error): void => void faults.push(message);
    page.on('pageerror', note);
    await page.goto('/panel/');
    await page.locator('#page-title').waitFor();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').waitFor();
    const chosen = page.getByRole('option', { selected: true });
    const first = await chosen.textContent();
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowUp']) await page.keyboard.press(key);
    expect(await chosen.textContent()).not.toBe(first);
    await page.keyboard.type('metrics');
    await page.getByRole('option', { name: /Metrics/, selected: true }).waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Metrics', level: 1 }).waitFor();
    page.off('pageerror', note);
    expect(faults).toEqual([]);
  });

  it('detects a dead connection that was never closed, and reconnects automatically', async () => {
    const line = await FrozenLine.to(Number(new URL(originOf(manager.server)).port));
    const own = await browser.newContext({ baseURL: line.origin });
    const behind = await own.newPage();
    await logInAs(behind, 'admin', 'a password for tests only');
    await behind.getByRole('heading', { name: 'Dashboard' }).waitFor();
    await behind.getByText('Live', { exact: true }).waitFor();
    const fetched = `performance.getEntriesByType('resource').map(({ name }) => name).join()`;
    await expect.poll(() => behind.evaluate(fetched)).toContain('user-menu');
    line.freeze();
    await behind.getByText('The connection to the manager is lost').first().waitFor({ timeout: 30_000 });
    expect(await behind.getByText('Live', { exact: true }).count()).toBe(0);
    expect(
      await behind.evaluate(
        `getComputedStyle(document.querySelector('.tiles').closest('.pf-v6-c-page__main-section')).filter`,
      ),
    ).toBe('grayscale(1)');
    await behind.getByRole('heading', { name: 'Dashboard' }).waitFor();
    await behind.getByRole('heading', { name: 'Topology' }).scrollIntoViewIfNeeded();
    expect((await behind.getByText(/No updates since \d\d:\d\d:\d\d/).boundingBox())?.y).toBeGreaterThan(0);
    await behind.getByRole('banner').getByRole('button', { name: 'admin' }).click();
    await behind.getByRole('menuitem', { name: 'Log out' }).waitFor();
    line.thaw();
    await behind.getByText('Live', { exact: true }).waitFor({ timeout: 30_000 });
    await own.close();
    await line.close();
  }, 300_000);

  it('lets a user whose session expired log in over the page, and keeps their input', async () => {
    const own = await browser.newContext({ baseURL: originOf(manager.server) });
    const typing = await own.newPage();
    typing.setDefaultTimeout(PATIENCE_MS);
    await logInAs(typing, 'admin', 'a password for tests only');
    await typing.getByRole('heading', { name: 'Dashboard' }).waitFor();
    await typing.goto('/panel/addresses');
    await typing.getByRole('button', { name: 'Add address' }).click();
    await typing.getByRole('textbox', { name: /^Address/ }).fill('192.0.2.77');
    await own.clearCookies();
    await typing.getByRole('heading', { name: 'Your session ended' }).waitFor();
    await takePicture(typing, 'session-ended');
    expect(await axeFaults(typing)).toEqual([]);
    // The dialog behind the login has been rendered again in the meantime.
    expect(await typing.getByRole('button', { name: 'Log in' }).count()).toBe(1);
    await typing.getByLabel(/^Password/).fill('a password for tests only');
    await typing.keyboard.press('Enter');
    await typing.getByRole('heading', { name: 'Your session ended' }).waitFor({ state: 'detached' });
    expect(await typing.getByRole('textbox', { name: /^Address/ }).inputValue()).toBe('192.0.2.77');
    await own.close();
  });

  it('lets a user log out by keyboard alone', async () => {
    await page.goto('/panel/');
    await page.locator('#page-title').waitFor();
    await page.keyboard.press('Tab');
    expect(await page.evaluate('document.activeElement?.textContent')).toBe('Skip to content');
    await page.getByRole('button', { name: 'admin' }).focus();
    await page.keyboard.press('Enter');
    await page.getByRole('menuitem', { name: 'Log out' }).focus();
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Log in' }).waitFor();
  });

  it('is used by keyboard alone: log in, add a service, delete it', async () => {
    const context = await browser.newContext({ baseURL: originOf(manager.server) });
    const keys = new Keys(await context.newPage());
    await keys.page.goto('/');
    await keys.to(/^User name/, 'admin');
    await keys.to(/^Password/, 'a password for tests only');
    await keys.page.keyboard.press('Enter');
    await keys.page.getByRole('heading', { name: 'Dashboard' }).waitFor();
    await keys.page.keyboard.press('Control+k');
    await keys.page.getByRole('dialog').getByRole('combobox').waitFor();
    await keys.page.keyboard.type('add service');
    await keys.page.getByRole('option', { name: /Add a virtual service/, selected: true }).waitFor();
    await keys.page.keyboard.press('Enter');
    await keys.page.getByRole('heading', { name: 'Add service', level: 1 }).waitFor();
    await keys.to(/^Name/, 'keys');
    await keys.to(/^Port/, '7000');
    await keys.to(/^New virtual IP/, '192.0.2.90');
    await keys.press(/^Planned changes/, 'Enter');
    await keys.page.getByText('ipvsadm -A -t 192.0.2.90:7000').first().waitFor();
    await keys.press(/^Create$/, 'Enter');
    await keys.page.getByRole('heading', { name: 'keys', exact: true, level: 1 }).waitFor();
    expect((await services()).find(({ name }) => name === 'keys')).toMatchObject({
      spec: { health: { checks: [{ kind: 'tcp' }] } },
    });
    await keys.press(/^Delete$/, 'Enter');
    await keys.to(/^Type keys to confirm/, 'keys');
    await keys.page.keyboard.press('Enter');
    await keys.page.getByRole('heading', { name: 'Load balancing', level: 1 }).waitFor();
    await eventually('the service to be gone', 10_000, async () =>
      (await services()).every(({ name }) => name !== 'keys'),
    );
    await context.close();
  });
});
