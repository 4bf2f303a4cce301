import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import type { CommandEnvelope } from '#libs/contracts';
import { NO_NETWORK_SETTINGS } from '#libs/net';
import type { ApiClient } from '../../e2e/harness/api-client.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import type { Stores } from '../../e2e/harness/stores.js';
import { KeepingNode, PatientArbiter } from '../../e2e/redundancy/keeping-node.js';
import { openBrowser, originOf, takePicture, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

const BOND = { name: 'bond0', members: ['eth0', 'eth1'] };
const orders: CommandEnvelope[] = [];
let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let node: KeepingNode;
let browser: Browser;
let page: Page;

const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  node = await KeepingNode.join(manager, stores, new PatientArbiter(), 1);
  node.onCommand = (order) => {
    if (!order.type.startsWith('network.')) return {};
    orders.push(order);
    const settings = { ...NO_NETWORK_SETTINGS, bonds: [BOND] };
    const pending = order.type === 'network.change' ? { settings, rollbackAt: new Date().toISOString() } : null;
    node.more.networkSettings = { confirmed: settings, pending };
    return { result: { ...node.more.networkSettings, steps: [] } };
  };
  await admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '10.77.0.1' } });
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await node.leave();
  await cluster.stop();
});

it('refuses bad input', async () => {
  for (const [change, words] of [
    [undefined, '/change'],
    [{ addAddresses: [] }, 'must add or remove'],
    [{ removeBond: 'two words' }, 'not a network device name'],
    [{ removeAddresses: ['10.77.0.1'] }, 'an address of the cluster'],
  ] as const) {
    expect((await admin.post(`/nodes/${node.machine.id}/network/changes`, { change })).text).toContain(words);
  }
  expect(orders).toEqual([]);
});

it('creates and confirms a bond, and undoes a change of address', async () => {
  node.more.networkSettings = { confirmed: NO_NETWORK_SETTINGS, pending: null };
  await page.goto(`/panel/nodes/${node.machine.id}/network`);
  await click('Add bond');
  await page.getByLabel('Ports').fill('eth0, eth1');
  await click('Apply');
  await page.getByRole('button', { name: 'Confirm change' }).waitFor();
  await expectFit(page, 'node-network');
  await click('Confirm change');
  await click('Edit 10.77.0.21');
  await page.getByRole('dialog').getByLabel('Address').fill('10.77.0.29');
  await takePicture(page, 'node-network-address');
  await click('Apply');
  await click('Undo change');
  await page.getByRole('button', { name: 'Undo change' }).waitFor({ state: 'detached' });
  const addAddresses = [{ device: 'eth0', address: '10.77.0.29', prefixLength: 24 }];
  expect(orders).toMatchObject([
    { payload: { change: { setBond: BOND }, confirmWithinSeconds: 120 } },
    { type: 'network.confirm' },
    { payload: { change: { addAddresses, removeAddresses: ['10.77.0.21'] } } },
    { type: 'network.undo' },
  ]);
  expect((await admin.get('/audit')).text).toContain('network.confirm');
});

it("asks for a new address when a node's own address is entered as an alias", async () => {
  const { spec } = (await admin.get(`/nodes/${node.machine.id}`)).body as Schemas['NodeView'];
  const [{ address }] = spec.addresses as [Schemas['NodeAddressView']];
  await expect.poll(async () => (await admin.get(`/nodes/${node.machine.id}/network`)).text).toContain(`"${address}"`);
  await page.goto('/panel/redundancy/groups');
  await click('Add group');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Group name').fill('office');
  await dialog.getByLabel(/^Name/).fill('mail');
  await dialog.getByLabel('Regular node').selectOption({ label: 'node-1' });
  await dialog.getByLabel('Alias addresses').fill(address);
  await dialog.getByLabel('New address of node-1').fill('203.0.113.9');
  await click('Preflight');
  await dialog.getByText(`another address in the network of ${address}`).first().waitFor();
  await expectFit(page, 'redundancy-address-swap');
});

it('refuses that swap to a token that may change groups but not nodes', async () => {
  const expiresAt = new Date(Date.now() + 3_600_000).toISOString();
  const made = await admin.post('/tokens', { name: 'groups', spec: { scopes: ['cluster:write'], expiresAt } });
  const spec = { identities: [{ name: 'mail', nodeId: node.machine.id, addresses: ['10.77.0.21'] }] };
  const answer = await admin
    .with((made.body as { secret: string }).secret)
    .post('/redundancy-groups/with-address-swap?newNodeAddress=10.77.0.121', { name: 'office', spec });
  expect([answer.status, answer.text]).toEqual([403, expect.stringContaining('nodes:write')]);
});
