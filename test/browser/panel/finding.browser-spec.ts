import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import type { AlarmCode } from '../../../apps/manager/src/records/alarms/alarm.js';
import { AlarmsService } from '../../../apps/manager/src/records/alarms/alarms.service.js';
import { RoleAlarmWatch } from '../../../apps/manager/src/redundancy/roles/watch/alarm-watch.js';
import { tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit, manyServers } from '../harness/looks.js';
import { playCluster, type PlayedCluster } from '../harness/played-cluster.js';
import { addNodes } from '../../e2e/harness/played-director.js';

const NOBODY = '01JXYZ00000000000000000000';

let cluster: PlayedCluster;
let page: PlayedCluster['page'];

const heading = (name: string) => page.getByRole('heading', { name }).first().waitFor();
/** Creates the given number of events with the message, followed at the same moment by `hay` other events. */
const happen = (count: number, message: string, hay = 0) =>
  cluster.manager.query(
    `INSERT INTO event (at, type, severity, subject_type, subject_id, subject_name, message)
     SELECT now(), 'service-changed', 'info', 'virtual-service', '${NOBODY}', 'old', CASE WHEN n > ${count} THEN 'Hay.' ELSE '${message}' END
     FROM generate_series(1, ${count + hay}) AS n`,
  );

beforeAll(async () => {
  const services = Object.fromEntries(Array.from({ length: 14 }, (_, at) => [`web-${at + 1}`, `192.0.2.${at + 80}`]));
  cluster = await playCluster(services, { timezoneId: 'Asia/Kolkata', locale: 'en-US' });
  ({ page } = cluster);
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(() => cluster.stop());

describe('the dashboard of a large cluster', () => {
  it('collapses healthy services', async () => {
    await page.getByRole('button', { name: 'Up: 2 more' }).waitFor();
    expect(await page.locator('.service-tile').count()).toBe(12);
    await page.getByText('No alarms.').waitFor();
  });

  it('shows an unreachable rack in one line, and lists all its nodes on request', async () => {
    await addNodes(
      cluster.stores,
      Array.from({ length: 12 }, (_, at) => `10.77.1.${at + 1}`),
    );
    const line = page.locator('.attention li');
    await line.getByText(/^node-1 has not reported yet\.Same problem: node-2, .* 5 more$/).waitFor();
    expect(await line.count()).toBe(1);
    await expectFit(page, 'dashboard-rack');
    await line.getByRole('button', { name: '5 more' }).click();
    await line.getByRole('link', { name: 'node-12' }).click();
    await heading('node-12');
  });
});

describe('the page header', () => {
  const raise = (code: AlarmCode, name: string) => {
    const { app } = cluster.manager;
    const subject = { type: 'writer-role', id: name, name } as const;
    const alarm = { code, severity: 'error', message: `${name} has failed.`, hint: 'Look at it.', subject } as const;
    return app
      .get(Transactor, { strict: false })
      .run((tx) => app.get(AlarmsService, { strict: false }).raise(tx, alarm));
  };

  it('counts each outage that /health reports as an outage', async () => {
    // If it ran, the manager's alarm check would clear the alarms of roles that do not exist.
    await cluster.manager.app.get(RoleAlarmWatch, { strict: false }).onApplicationShutdown();
    await raise('role-drill', 'drill');
    await page.goto('/panel/');
    await page.locator('.attention li', { hasText: 'drill has failed.' }).waitFor();
    await page.getByLabel(/^The cluster is/).waitFor();
    expect(await page.getByLabel('The cluster is down').count()).toBe(0);
    expect(await page.title()).toBe('Dashboard – main');
    await raise('role-unserved', 'one');
    await raise('role-unserved', 'two');
    await page.getByLabel('The cluster is down').waitFor();
    await expect.poll(() => page.title()).toBe('● 2 down – Dashboard – main');
  });
});

describe('traffic figures', () => {
  it('have their units', async () => {
    await page.route('**/api/v1/statistics?*', async (route) => {
      const answer = (await (await route.fetch()).json()) as { values: Record<string, unknown[]> };
      const values = Object.entries(answer.values).map(([name, all]) => [name, all.map(() => 59.3)] as const);
      await route.fulfill({ json: { ...answer, values: Object.fromEntries(values) } });
    });
    await page.goto('/panel/metrics');
    await page.getByRole('figure', { name: 'New connections' }).getByText('59.3/s').waitFor();
    await page
      .getByRole('figure', { name: 'Bytes' })
      .getByText(/from clients 59.3 ?B\/s/)
      .waitFor();
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });

  it('combine the servers beyond the first 24 into one share, so that the shares add up', async () => {
    const realServers = Array.from({ length: 26 }, (_, at) => ({ spec: { address: `10.77.2.${at + 1}` } }));
    const wish = { name: 'wide', spec: { protocol: 'tcp', address: '192.0.2.80', port: 81 }, realServers };
    const { object } = (await cluster.admin.post('/virtual-services', wish)).body as { object: { id: string } };
    await page.route(/statistics.*metrics=connections$/, (route) =>
      route.fulfill({ json: { values: { connections: [route.request().url().includes('real-server') ? 1 : 100] } } }),
    );
    await page.goto(`/panel/services/${object.id}`);
    await page.getByRole('tab', { name: 'Traffic' }).click();
    const shares = page.getByRole('list', { name: 'Connections per server' }).getByRole('listitem');
    await shares.filter({ hasText: '2 others' }).getByText('76 (76 %)').waitFor();
    expect(await shares.count()).toBe(25);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });
});

describe('a log', () => {
  it('is searched and sorted far beyond its first page', async () => {
    await happen(1, 'A needle.', 1200);
    await page.goto('/panel/events');
    await page.getByText('100 of the newest 100').waitFor();
    await page.getByLabel('Find in this list').fill('needle');
    await page.getByText('A needle.').waitFor();
    await page.goto('/panel/events?sort=message');
    await page.locator('tbody tr').first().getByText('A needle.').waitFor();
  });

  it('misses no event of a burst during a search', async () => {
    await page.goto('/panel/events?find=needle');
    await page.getByText('A needle.').waitFor();
    await happen(1, 'A second needle.', 300);
    await page.getByText('A second needle.').waitFor();
  });

  it('of audit entries is searched by subject and by user', async () => {
    await page.goto('/panel/audit');
    await page.getByLabel('Find by subject').fill('web-13');
    await expect
      .poll(async () => (await page.locator('tbody tr').allInnerTexts()).every((row) => row.includes('web-13')))
      .toBe(true);
    await page.reload();
    await page
      .getByRole('row', { name: /web-13/ })
      .first()
      .waitFor();
    await page.getByLabel('User name').fill('nobody');
    await page.getByText('Nothing matches the filter.').waitFor();
  });

  it('of operations shows no progress bar for a finished operation', async () => {
    await page.goto('/panel/operations?state=succeeded');
    const row = page.getByRole('row', { name: /web-14/ });
    await row.waitFor();
    expect(await row.getByRole('progressbar').count()).toBe(0);
  });
});

describe('a time', () => {
  it('is shown in the viewer’s time zone and in 24-hour format, even within a sentence', async () => {
    await happen(1, 'Locked until 2026-03-01 14:30 UTC, silent since 14:30:10 UTC.');
    await page.goto('/panel/events');
    await page.getByText('Locked until Mar 1, 2026, 20:00:00, silent since 20:00:10.').waitFor();
    await page
      .getByRole('banner')
      .getByText(/^Times: Asia\/(Kolkata|Calcutta)$/)
      .waitFor();
    expect(await page.getByRole('main').innerText()).not.toMatch(/\b[AP]M\b|UTC/);
  });
});

describe('an object that does not exist', () => {
  it.each([
    ['nodes', 'node'],
    ['sites', 'site'],
    ['operations', 'operation'],
    ['sms/messages', 'message'],
  ])('is reported as missing, with a link back: %s', async (path, kind) => {
    await page.goto(`/panel/${path}/${NOBODY}`);
    await heading(`There is no such ${kind}`);
    await page.getByRole('link', { name: `All ${kind}s` }).click();
    await page.waitForURL(`**/panel/${path}`);
  });

  it('leaves no state or button on its page, and is not requested repeatedly', async () => {
    const { items } = (await cluster.admin.get('/nodes?q=node-12')).body as { items: [{ id: string }] };
    const path = `/nodes/${items[0].id}`;
    await page.goto(`/panel${path}`);
    await heading('node-12');
    await cluster.manager.query(`DELETE FROM machine WHERE id = '${items[0].id}'`);
    await heading('node-12 was deleted');
    expect(await page.getByRole('main').getByRole('button').count()).toBe(0);
    await expectFit(page, 'node-gone');
    // Without the event stream, no event makes the page reload its data.
    await page.route('**/events/stream*', (route) => route.abort());
    await page.reload();
    await heading('There is no such node');
    await expect(page.waitForRequest(`**/api/v1${path}`, { timeout: 5_000 })).rejects.toThrow('Timeout');
    await page.unroute('**/events/stream*');
  });
});

describe('the selected view', () => {
  it('is part of the URL of the metrics page', async () => {
    await page.goto('/panel/metrics');
    await page.getByRole('main').getByRole('combobox').first().selectOption({ label: 'web-3' });
    await page.reload();
    await page.locator('option:checked', { hasText: 'web-3' }).waitFor({ state: 'attached' });
  });

  it('can be found by searching for its name', async () => {
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').fill('scheduler web-3');
    await page.getByRole('option', { name: /web-3/ }).first().waitFor();
    await page.keyboard.press('Escape');
  });

  it('is marked in the navigation, however far down that is', async () => {
    await page.goto('/panel/tokens');
    const current = page.getByRole('navigation', { name: 'Main navigation' }).locator('[aria-current=page]');
    await expect.poll(async () => (await current.boundingBox())?.y).toBeLessThan(760);
  });

  it('can be opened in another tab through its link', async () => {
    const link = page.getByRole('link', { name: 'Nodes', exact: true });
    expect(await link.getAttribute('href')).toBe('/panel/nodes');
    const opened = page.context().waitForEvent('page');
    await link.click({ modifiers: ['Control'] });
    await (await opened).getByRole('heading', { name: 'Nodes', exact: true }).waitFor();
    await (await opened).close();
    expect(page.url()).toMatch(/tokens$/);
  });

  it('is not covered by the navigation on a phone', async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    await page.goto('/panel/');
    await page.getByRole('button', { name: 'Main navigation' }).click();
    await page.getByRole('link', { name: 'Nodes', exact: true }).click();
    await page.getByRole('navigation', { name: 'Main navigation' }).waitFor({ state: 'hidden' });
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.getByRole('columnheader', { name: 'Load per CPU' }).waitFor();
  });

  it('settles after a fling through 10,000 servers on a slow device', async () => {
    await page.route('**/api/v1/virtual-services?*', manyServers);
    await page.goto('/panel/services?list=servers&servers-find=10.99.');
    await page.getByText(/^10000 of /).waitFor();
    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Emulation.setCPUThrottlingRate', { rate: 10 });
    await page.evaluate(`(async (list) => {
      while (list.scrollTop < 44_000) await new Promise((next) => requestAnimationFrame(() => next((list.scrollTop += 1100))));
    })(document.querySelector('.long-table'))`);
    await page.locator('[aria-rowindex="1002"]').getByText('10.99.3.232:').waitFor();
  });
});
