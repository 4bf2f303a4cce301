import type { Page, Route } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { ApiClient } from '../../e2e/harness/api-client.js';
import { tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { playCluster } from '../harness/played-cluster.js';
import type { PlayedDirector } from '../../e2e/harness/played-director.js';

const MAC = '52:54:00:12:34:56';

let admin: ApiClient;
let director: PlayedDirector;
let stop: () => Promise<void>;
let page: Page;

const button = (name: string) => page.getByRole('button', { name, exact: true });
const pick = (name: string) => page.getByText(name, { exact: true }).click();
const unfold = (title: string) => page.getByRole('button', { name: new RegExp(`^${title}:`) }).click();
const services = async (): Promise<{ name: string; key: string; spec: object }[]> =>
  ((await admin.get('/virtual-services')).body as { items: { name: string; key: string; spec: object }[] }).items;

beforeAll(async () => {
  ({ admin, director, page, stop } = await playCluster({ shop: '192.0.2.80' }));
  await admin.post('/addresses', { spec: { address: '192.0.2.82' } });
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(() => stop());

describe('a list that turns out to be empty', () => {
  it('shows its Add button only after loading, so that the button does not move under a click', async () => {
    const lists = {
      '/redundancy/groups': 'redundancy-groups',
      '/storage': 'stores',
      '/sites': 'sites',
      '/sms/accounts': 'sms/accounts',
    };
    const add = page.getByRole('main').getByText(/^Add /);
    for (const [path, list] of Object.entries(lists)) {
      const held: Route[] = [];
      await page.route(`**/api/v1/${list}?*`, (route) => void held.push(route));
      await page.goto(`/panel${path}`);
      await page.getByRole('main').getByRole('progressbar').waitFor();
      await expect.poll(() => held.length).toBeGreaterThan(0);
      expect(await add.count(), path).toBe(0);
      await page.unrouteAll();
      await Promise.allSettled(held.map((route) => route.continue()));
      await add.first().waitFor();
    }
  });
});

describe('the address of a service', () => {
  it('can be several ports on several virtual IPs, typed in everyday notation', async () => {
    await page.goto('/panel/services/new');
    await pick('HTTP and HTTPS');
    await page.getByRole('textbox', { name: /^Name/ }).fill('portal');
    const ports = page.getByRole('textbox', { name: 'Ports' });
    expect(await ports.inputValue()).toBe('80, 443');
    await ports.fill('80, 443, http');
    await page.getByText('http is not a port. Enter a value such as 80, 50000-50100 or udp/53.').waitFor();
    expect(await button('Create').isDisabled()).toBe(true);
    await ports.fill('80, 443, udp/443, 8000-8010');
    await page.getByText('this port is taken by shop').waitFor();
    expect(await page.getByLabel('192.0.2.80').isDisabled()).toBe(true);
    await page.getByLabel('192.0.2.82').check();
    const further = page.getByRole('textbox', { name: 'New virtual IPs' });
    await further.fill('2001:db8::81');
    await page.getByText('The addresses must be all IPv4 or all IPv6.').waitFor();
    await further.fill('192.0.2.81');
    await unfold('Health check');
    await page.getByText('Servers are checked on the first port, tcp/80').waitFor();
    await unfold('Planned changes');
    await page.getByText('--ports tcp/80,tcp/443,udp/443,tcp/8000-8010').waitFor();
    await expectFit(page, 'ports-review');
    await button('Create').click();
    await page.getByRole('heading', { name: 'portal', level: 1 }).waitFor();
    await page.getByText('In ipvsadm').waitFor();
    await expectFit(page, 'ports-details');
    const made = (await services()).find(({ name }) => name === 'portal');
    expect(made?.spec).toMatchObject({
      kind: 'ports',
      addresses: ['192.0.2.82', '192.0.2.81'],
      ports: ['tcp/80', 'tcp/443', 'udp/443', 'tcp/8000-8010'],
    });
    await button('Edit').click();
    await page.getByRole('dialog').getByLabel('Ports').fill('80, 443');
    await expectFit(page, 'ports-edit');
    await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.goto('/panel/services');
    await page.getByRole('row', { name: '192.0.2.82,192.0.2.81 tcp/80,443' }).waitFor();
    await expectFit(page, 'ports-list');
  });

  it('can be forced even though another host has the address', async () => {
    director.holders.set('192.0.2.90', MAC).set('192.0.2.91', MAC);
    await page.goto('/panel/addresses');
    await button('Add address').click();
    await page.getByRole('dialog').getByRole('textbox', { name: 'Address' }).fill('192.0.2.90');
    await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
    await page.getByText(`(MAC ${MAC})`).first().waitFor();
    await expectFit(page, 'address-taken');
    await button('Use it anyway').click();
    await page.getByRole('row', { name: '192.0.2.90' }).waitFor();

    await page.goto('/panel/services/new');
    await pick('HTTP');
    await page.getByRole('combobox', { name: 'Virtual IP' }).selectOption('A new virtual IP');
    await page.getByRole('textbox', { name: 'New virtual IP' }).fill('192.0.2.91');
    await button('Use it anyway').click();
    await unfold('Planned changes');
    await page.getByRole('region', { name: 'Planned changes', exact: true }).waitFor();
    await button('Create').click();
    await page.getByRole('heading', { name: 'http', level: 1 }).waitFor();
  });
});

describe('a service that is just being applied', () => {
  it('is blue wherever states are shown, and does not count as a problem', async () => {
    director.isBusy = true;
    const spec = { protocol: 'tcp', address: '192.0.2.80', port: 9000 };
    await admin.post('/virtual-services', { name: 'fresh', spec, realServers: [{ spec: { address: '10.77.0.21' } }] });
    const applying = page.locator('.mark-applying');
    await page.goto('/panel/services');
    await page.getByRole('row', { name: 'fresh' }).locator(applying).waitFor();
    await expectFit(page, 'applying-list');
    await page.getByRole('link', { name: 'fresh' }).click();
    await applying.first().waitFor();
    await page.goto('/panel/');
    await page.locator('.service-tile', { hasText: 'fresh' }).locator(applying).waitFor();
    expect(await page.locator('.lines', { hasText: 'fresh' }).locator('.mark').count()).toBe(0);
    const directors = page.locator('.tiles > *', { has: page.getByRole('heading', { name: 'Directors' }) });
    await directors.locator('.mark-up').waitFor();
    await directors.getByText('1 of 1').waitFor();
    await expectFit(page, 'applying-dashboard');
    director.isBusy = false;
    await page.locator('.service-tile', { hasText: 'fresh' }).locator('.mark-up').waitFor();
  });
});
