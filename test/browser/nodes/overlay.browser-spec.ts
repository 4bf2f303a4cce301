import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import { KeepingNode, PatientArbiter } from '../../e2e/redundancy/keeping-node.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

let cluster: TestCluster;
let first: KeepingNode;
let second: KeepingNode;
let browser: Browser;
let page: Page;

const soon = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 30_000, interval: 200 });
const keyOf = (number: number): string => Buffer.alloc(32, number).toString('base64');
const open = (name: string): Promise<void> => page.getByRole('button', { name }).click();
const submit = (name: string): Promise<void> => page.getByRole('dialog').getByRole('button', { name }).click();
const readOverlay = async () => (await cluster.admin.get('/cluster/overlay')).body as Schemas['OverlayView'];

function report(node: KeepingNode, number: number, state: 'up' | 'down'): void {
  const { id: nodeId, name } = (node === first ? second : first).machine;
  node.more.overlay = { publicKey: keyOf(number), fault: null, links: [{ nodeId, name, state }] };
  node.more.addresses = [
    { device: 'eth0', address: `10.77.0.2${number}`, prefixLength: 24, mac: null, managed: false },
    { device: 'dnet0', address: `10.20.30.${number}`, prefixLength: 24, mac: null, managed: false },
  ];
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  const arbiter = new PatientArbiter();
  first = await KeepingNode.join(cluster.manager, cluster.stores, arbiter, 1);
  second = await KeepingNode.join(cluster.manager, cluster.stores, arbiter, 2);
  await cluster.admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '10.77.0.1' } });
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(cluster.manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await Promise.all([first.leave(), second.leave()]);
  await cluster.stop();
});

it('stores nothing in a dry run', async () => {
  const { text } = await cluster.admin.post('/cluster/overlay/enable?dryRun=true', {});
  expect(text).toContain('create dnet0 with the address 10.213.74.2');
  expect(await readOverlay()).toMatchObject({ state: 'off' });
});

it('turns the overlay on, in a network that no node uses', async () => {
  await page.goto('/panel/set-up');
  await open('Turn the overlay on');
  await page.getByRole('dialog').getByLabel('Network').fill('10.77.0.0/24');
  await submit('Turn the overlay on');
  await page.getByText('overlaps 10.77.0.21/24').first().waitFor();
  await page.getByRole('dialog').getByLabel('Network').fill(' 10.20.30.5 ');
  await submit('Turn the overlay on');
  await soon(() => expect(second.state?.sections?.overlay).toMatchObject({ hostNumber: 2, peers: [] }));
  expect(await readOverlay()).toMatchObject({ state: 'connecting', network: '10.20.30.0/24' });
});

it('passes the keys on, and names a node that is not reached', async () => {
  report(first, 1, 'down');
  report(second, 2, 'up');
  await soon(() =>
    expect(second.state?.sections?.overlay?.peers).toMatchObject([{ publicKey: keyOf(1), endpoints: ['10.77.0.21'] }]),
  );
  await page.getByText('Allow UDP port 7485 between the nodes').first().waitFor();
  await expectFit(page, 'overlay');
  report(first, 1, 'up');
  await soon(async () => expect(await readOverlay()).toMatchObject({ state: 'up' }));
});

it('turns the overlay off', async () => {
  await open('Turn the overlay off');
  await submit('Turn the overlay off');
  await soon(() => expect(first.state?.sections?.overlay).toBeUndefined());
});
