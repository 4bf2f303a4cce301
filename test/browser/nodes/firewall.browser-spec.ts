import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import { KeepingNode, PatientArbiter } from '../../e2e/redundancy/keeping-node.js';
import { openBrowser, originOf, takePicture, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

const PATIENCE = { timeout: 30_000 };
let cluster: TestCluster;
let node: KeepingNode;
let browser: Browser;
let page: Page;

const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const readSection = () => node.state?.sections?.firewall;
const readStatus = async () => (await cluster.admin.get('/firewall-status')).body as Schemas['FirewallStatusView'];
const addRule = (name: string, spec: object, query = '') =>
  cluster.admin.post(`/firewall-rules${query}`, { name, spec });

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  node = await KeepingNode.join(cluster.manager, cluster.stores, new PatientArbiter(), 1);
  node.results.set('firewall.examine', {
    sshPorts: [22],
    cutOff: [{ program: 'node_exporter', protocol: 'tcp', address: '*', port: 9100, isOpenToMembers: false }],
    missingCommands: ['ufw allow proto tcp from 10.77.0.1 to any port 7480'],
  });
  await cluster.admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '10.77.0.1' } });
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(cluster.manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await node.leave();
  await cluster.stop();
});

it.each([
  [{ ports: ['9100'] }, 'must name a protocol'],
  [{ ports: ['tcp/70000'] }, 'must name a protocol'],
  [{ sources: ['office.example'] }, 'must be an IP address'],
  [{ sources: ['10.0.0.0/33'] }, 'must be an IP address'],
  [{ interface: 'two words' }, 'must be an interface name'],
  [{ roles: ['web'] }, 'app-server'],
])('refuses the rule %j', async (spec, words) => {
  expect((await addRule('bad', { ports: ['all'], ...spec })).text).toContain(words);
});

it('shows what is cut off, and accepts the confirmation only once the rules are in effect', async () => {
  await page.goto('/panel/firewall');
  await click('Turn on');
  await page.getByRole('dialog').getByText('node_exporter').waitFor();
  await takePicture(page, 'firewall-turn-on');
  await click('Save');
  await expect.poll(() => readSection()?.trial?.seconds, PATIENCE).toBeGreaterThanOrEqual(120);

  await click('Add firewall rule');
  await page.getByRole('dialog').getByLabel('Name').fill('metrics');
  await page.getByRole('dialog').getByLabel('Ports').fill('9100/tcp');
  await click('Save');
  await page.getByText('Rule metrics').waitFor();
  await click('Confirm');
  await page.getByText('not in effect on node-1').waitFor();

  node.more.firewall = { state: 'unconfirmed', sshPorts: [22], trialId: readSection()?.trial?.id };
  await page.getByText('tcp/22').waitFor();
  await click('Confirm');
  await expect.poll(() => readSection()?.trial, PATIENCE).toBeUndefined();
  await click('Check nodes');
  await page.getByText('node_exporter').waitFor();
  await expectFit(page, 'firewall');
});

it('lets only one risky change wait, and needs no confirmation for its undo', async () => {
  const block = { action: 'block', ports: ['all'], sources: ['203.0.113.0/24'] };
  expect((await addRule('scanner', block, '?dryRun=true')).text).toContain('block tcp/1-65535 from 203.0.113.0/24');
  expect((await addRule('scanner', block)).text).toContain('could lock you out');
  expect((await addRule('second', block)).text).toContain('revision-unconfirmed');
  await cluster.admin.post(`/revisions/${(await readStatus()).unconfirmedRevision}/undo`, {});
  expect(await readStatus()).toMatchObject({ enabled: true, unconfirmedRevision: null });
});

it('turns off at once, and on again only with a confirmation', async () => {
  await page.reload();
  await click('Edit settings');
  await page.getByRole('dialog').getByLabel('Enabled').uncheck();
  await click('Save');
  await expect.poll(readSection, PATIENCE).toBeUndefined();
  await click('Turn on');
  await click('Save');
  await expect.poll(() => readSection()?.trial, PATIENCE).toBeDefined();
});
