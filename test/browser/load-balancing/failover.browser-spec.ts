import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { ApiClient } from '../../e2e/harness/api-client.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { eventually } from '../../e2e/harness/eventually.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import { SharingDirectors } from '../../e2e/harness/sharing-directors.js';
import type { Stores } from '../../e2e/harness/stores.js';
import { openBrowser, originOf, takePicture, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

const VIRTUAL_IP = '192.0.2.80';
let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let pair: SharingDirectors;
let browser: Browser;
let page: Page;

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  pair = await SharingDirectors.join(manager, stores, VIRTUAL_IP);
  await admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '192.0.2.10' } });
  await admin.post('/addresses', { spec: { address: VIRTUAL_IP } });
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await pair.leave();
  await cluster.stop();
});

describe('automatic failover in the settings', () => {
  it('can be enabled, shows which director holds the virtual IPs, and hands them over with a click', async () => {
    await page.goto('/panel/settings/directors');
    await page.getByText('Fail over virtual IPs between directors').click();
    await eventually('both directors to be told', 20_000, () =>
      Promise.resolve(pair.second.state?.sections?.failover !== undefined),
    );
    pair.first.carriesSince = new Date().toISOString();
    const row = (name: string) => page.getByRole('row', { name: new RegExp(name) });
    await row('director-1').getByText('active', { exact: true }).waitFor();
    await row('director-2').getByText('ready', { exact: true }).waitFor();
    await page.getByText('it is in no network of director-1').waitFor();
    await expectFit(page, 'failover');
    await row('director-1').getByRole('button', { name: 'Hand over' }).click();
    await row('director-2').getByText('active', { exact: true }).waitFor();
  });

  it('lets an admin declare an address outside the subnet movable', async () => {
    await page.goto('/panel/redundancy/takeover');
    await page.getByText('it is in no network of director-1').first().waitFor();
    await expectFit(page, 'immovable-address');
    await page.getByRole('button', { name: 'Edit settings' }).click();
    await page.getByLabel('Movable addresses').fill(VIRTUAL_IP);
    await expectFit(page, 'redundancy-settings');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText('Every role and shared virtual IP can fail over').waitFor();
    await page.goto('/panel/settings/directors');
  });

  it('runs a drill with a click, and shows the outage of each failover and the heartbeats', async () => {
    await page
      .getByRole('row', { name: /director-1/ })
      .getByText('ready', { exact: true })
      .waitFor();
    await page.getByRole('button', { name: 'Drill' }).click();
    await page.getByText('moved to another director and back').first().waitFor();
    pair.move(pair.second, pair.first, 'failure');
    await eventually('the certificate', 20_000, async () =>
      JSON.stringify((await admin.get('/redundancy/switches')).body).includes('failure'),
    );
    await page.goto('/panel/redundancy/switches');
    await page.getByRole('row', { name: /Failure.*Directors.*310 ms.*260.*Unknown/ }).waitFor();
    const beyond = `(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)(document.querySelector('.column-table'))`;
    expect(await page.evaluate(beyond)).toBe(0);
    await expectFit(page, 'virtual-ip-switches');
    await page.goto('/panel/redundancy/heartbeats');
    await page.getByRole('columnheader', { name: 'VRRP' }).waitFor();
  });

  it('offers mh for a new service, and says what other schedulers cost', async () => {
    await page.goto('/panel/services/new');
    await page.getByRole('button', { name: /persistence: mh, / }).click();
    await page.locator('#policy-rr').getByText('younger than two seconds').scrollIntoViewIfNeeded();
    await expectFit(page, 'schedulers-of-a-pair');
  });

  it('shows a dead director in red, where its virtual IP went, and that no spare is left', async () => {
    await page.goto('/panel/redundancy/takeover');
    await page.getByText('Every role and shared virtual IP can fail over').waitFor();
    pair.move(pair.first, pair.second, 'failure');
    pair.first.isSilent = true;
    await page.getByText(/The director director-1 has not reported/).waitFor();
    await page
      .getByRole('row', { name: /No spare director-2 Not ready director-1 Failed over from director-1/ })
      .waitFor();
    await takePicture(page, 'dead-director');
    await page.getByRole('link', { name: 'Nodes', exact: true }).click();
    await page.getByRole('heading', { name: 'Nodes', level: 1 }).waitFor();
    await page.getByRole('row', { name: 'director-1' }).locator('.mark-down').waitFor();
    await page.getByRole('row', { name: 'director-2' }).getByText(VIRTUAL_IP).waitFor();
    await takePicture(page, 'dead-director-nodes');
    await page.getByRole('link', { name: 'Dashboard' }).click();
    await page.getByText('failed over from director-1 to director-2. No spare is left.').waitFor();
    await page.getByText('The virtual IPs are on director-2.').waitFor();
    await takePicture(page, 'dead-director-dashboard');
    pair.first.isSilent = false;
    await page.getByText('No spare is left.').waitFor({ state: 'detached' });
  });

  it('loads a page that could not be fetched as soon as a manager serves again', async () => {
    await page.route('**/panel/**', (route) => route.abort());
    await page.getByRole('link', { name: 'Policies' }).click();
    await page.getByText('Waiting for the manager').first().waitFor();
    await page.unroute('**/panel/**');
    await page.getByRole('heading', { name: 'Policies', level: 1 }).waitFor();
  });

  it('disables the failover of virtual IPs temporarily', async () => {
    await page.goto('/panel/redundancy/takeover');
    await page.getByRole('button', { name: 'Disable temporarily' }).click();
    await page.getByLabel('Include virtual IPs').check();
    await page.getByRole('dialog').getByLabel('Reason').fill('new switch');
    await takePicture(page, 'disable-virtual-ips');
    await page.getByRole('button', { name: 'Disable', exact: true }).click();
    await eventually('the order', 20_000, () =>
      Promise.resolve(pair.first.state?.sections?.failover?.groups[0]?.disabledUntil !== undefined),
    );
    // Since the failover above, the second director holds the virtual IP, and it must keep it.
    expect(pair.second.state?.sections?.failover?.groups[0]).not.toHaveProperty('disabledUntil');
  });
});

describe('address providers', () => {
  it('can be added, and show the fault that a director reports', async () => {
    const dialog = page.getByRole('dialog');
    await page.goto('/panel/address-providers');
    await page.getByRole('button', { name: 'Add address provider' }).click();
    await dialog.getByLabel(/^Name/).fill('hetzner');
    await dialog.getByLabel(/^Addresses/).fill('198.51.100.7, 2001:db8:5::1');
    await dialog.getByLabel(/^Token or password/).fill('a-token');
    await dialog.getByLabel(/^Endpoint/).fill('http://127.0.0.1:9/v1');
    await expectFit(page, 'address-provider-form');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await page.getByText('No node reports on 2001:db8:5::/64.').waitFor();
    const { items } = (await admin.get('/address-providers')).body as { items: { id: string }[] };
    const nothing = { heldSince: null, confirmedAt: null, routedTo: null, checkedAt: null, correctedFrom: null };
    const fault = { code: 'bad-credentials', message: 'Hetzner Cloud rejects the token.' } as const;
    pair.first.isSilent = false;
    pair.first.routing = items.map(({ id }) => ({
      providerId: id,
      address: '198.51.100.7',
      prefixLength: 32,
      ...nothing,
      fault,
    }));
    await page.getByText('Bad credentials').waitFor();
    await expectFit(page, 'address-providers');
  });
});
