import type { Page } from 'playwright-core';
import {
  eventually,
  expect,
  expectEqual,
  type Measure,
  PATIENCE_MS,
  waitUnlessEqual,
} from '../../../lab/src/checks/expect.js';
import { logInAs, takePicture } from '../../shared/clients/browser.js';
import { RESPONDER, RESPONDER_PORT } from '../support/agent.js';
import { ClientBrowser } from '../support/client-browser.js';
import { ScenarioCluster } from '../support/cluster.js';
import { BALANCING } from '../support/covered.js';
import { kernelService, kernelWeights } from '../support/kernel.js';
import { DIRECTOR, MANAGER, NODE_A, NODE_B, NODE_C, type ScenarioMember, virtualIp } from '../support/machines.js';
import { CLIENTS, NEWCOMERS, withNeighbours } from '../support/neighbours.js';
import {
  addTestedNode,
  beginService,
  button,
  dialog,
  inDialog,
  pick,
  removeNode,
  testNode,
} from '../support/panel-steps.js';
import type { Suite } from '../support/scenario.js';
import { countNames, expectNoClientErrors } from '../support/traffic.js';

/** Direct routing needs IPVS only on the director, so the nodes run on the faster host. */
const onHost = (member: ScenarioMember): ScenarioMember => ({ ...member, placement: 'host' });
const [A, B, C] = [onHost(NODE_A), onHost(NODE_B), onHost(NODE_C)];

interface Stage {
  readonly cluster: ScenarioCluster;
  readonly page: Page;
  readonly measure: Measure;
}

/** A service as the director's kernel must have it. */
interface Balanced {
  readonly name: string;
  readonly address: string;
  readonly scheduler: string;
  readonly persistenceSeconds: number;
  readonly nodes: readonly ScenarioMember[];
}

/**
 * This service follows the default policy, which soon becomes round robin. With `wlc`, a node that is added later gets
 * all connections until it has caught up.
 */
const WEB: Balanced = {
  name: 'web',
  address: virtualIp('ipv4', 1),
  scheduler: 'rr',
  persistenceSeconds: 0,
  nodes: [A, B, C],
};
/** This service has a policy and a persistence of its own, and leaves a node out. */
const SHOP: Balanced = {
  name: 'shop',
  address: virtualIp('ipv4', 2),
  scheduler: 'wrr',
  persistenceSeconds: 300,
  nodes: [A, B],
};

async function untilInKernel({ cluster }: Stage, wanted: Balanced): Promise<void> {
  const { name, address, scheduler, persistenceSeconds, nodes } = wanted;
  await eventually(`${name} to be in the kernel`, PATIENCE_MS, async () => {
    const config = (await kernelService(cluster, address, RESPONDER_PORT))?.config;
    const weights = Object.entries(await kernelWeights(cluster, address, RESPONDER_PORT));
    waitUnlessEqual(
      [config?.scheduler, config?.persistence?.timeoutSeconds ?? 0, weights.map((pair) => pair.join(' ')).sort()],
      [scheduler, persistenceSeconds, nodes.map((node) => `${node.name} 1`)],
      'the scheduler, the persistence and the weights',
    );
    return true;
  });
}

/** Returns the nodes that answered the connections of one client, all of which must succeed. */
async function visit({ cluster }: Stage, { name, address }: Balanced, from?: string): Promise<string[]> {
  const { counts, errors } = await countNames(cluster, address, RESPONDER_PORT, 30, 1, from);
  expectNoClientErrors(errors, `connections to ${name} failed: ${errors.join(', ')}`);
  return Object.keys(counts).sort();
}

/** Checks the kernel's table, and that clients reach all of the service's nodes and no other. */
async function expectServed(stage: Stage, service: Balanced, clients = CLIENTS): Promise<void> {
  await untilInKernel(stage, service);
  const reached = new Set<string>();
  for (const from of clients) {
    const names = await visit(stage, service, from);
    const isPersistent = service.persistenceSeconds > 0;
    expect((names.length === 1) === isPersistent, `${from} was sent to ${names.join(', ')} by ${service.name}`);
    for (const name of names) reached.add(name);
  }
  expectEqual(
    [...reached].sort(),
    service.nodes.map(({ name }) => name),
    `the nodes that answered for ${service.name}`,
  );
}

async function expectGone({ cluster }: Stage, { name, address }: Balanced): Promise<void> {
  await cluster.untilTable(`${name} to leave the kernel`, PATIENCE_MS, (table) => !table.includes(`${address}:`));
  expectEqual((await countNames(cluster, address, RESPONDER_PORT, 2)).counts, {}, `who answered for ${name}`);
}

async function setUpManager({ cluster, page, measure }: Stage): Promise<void> {
  await logInAs(page, 'admin', cluster.adminPassword);
  await page.getByRole('link', { name: 'Settings', exact: true }).click();
  await page.getByRole('radio', { name: 'One network' }).check();
  await page.getByRole('radio', { name: `${MANAGER.quorumIp}/24` }).check();
  await page.getByText(/ of .* free in \//).waitFor();
  await takePicture(page, 'guide-setup');
  await button(page, 'Complete').click();
  await page.getByText('The manager is set up.').waitFor();
  measure('the manager is set up');
}

async function addNode({ cluster, page }: Stage, member: ScenarioMember): Promise<void> {
  await testNode(cluster, page, member);
  expectEqual(await cluster.api.byName('/nodes', member.name), null, `${member.name} after its test`);
  await addTestedNode(page, member);
  await eventually(`${member.name} to connect to the quorum IP`, PATIENCE_MS, async () => {
    const { stdout } = await cluster.machine(member).exec(['ss', '-Htn', 'dst', MANAGER.quorumIp]);
    return stdout.includes('ESTAB');
  });
  if (member === DIRECTOR) return;
  await page.getByText(`No virtual service sends clients to ${member.name} yet.`).waitFor();
  await takePicture(page, `guide-added-${member.name}`);
  await button(page, `Start ${RESPONDER}`).click();
  await eventually(`${member.name} to answer`, PATIENCE_MS, async () => {
    return (await countNames(cluster, member.ipv4, RESPONDER_PORT, 1)).failed === 0;
  });
}

async function addPolicy({ page }: Stage, name: string, scheduler: string, persistence: string): Promise<void> {
  await page.goto('/panel/policies');
  await button(page, 'Create a policy').click();
  await dialog(page).getByRole('textbox', { name: /^Name/ }).fill(name);
  await dialog(page)
    .getByRole('combobox', { name: /^Scheduler/ })
    .selectOption(scheduler);
  await dialog(page)
    .getByRole('combobox', { name: /^Persistence/ })
    .selectOption({ label: persistence });
  await inDialog(page, 'Create the policy').click();
  await button(page, `Actions: ${name}`).waitFor();
}

async function makeDefault({ page }: Stage, policy: string): Promise<void> {
  await button(page, `Actions: ${policy}`).click();
  await page.getByRole('menuitem', { name: 'Make default' }).click();
  await dialog(page).getByText(`This changes the running service ${WEB.name}.`).waitFor();
  await inDialog(page, 'Make default').click();
}

async function finishService(stage: Stage, service: Balanced): Promise<void> {
  const { page } = stage;
  await page.getByText(/^\d of \d would pass now, checked from /).waitFor();
  for (const { name } of service.nodes) await pick(page, '.pf-v6-c-switch', page.getByLabel(`Use ${name}`));
  await page.getByText(new RegExp(`^${service.name} at `)).waitFor();
  await button(page, 'Create').click();
  await page.getByText(`All ${service.nodes.length} real servers answer.`).first().waitFor();
  await expectServed(stage, service);
}

async function addServices(stage: Stage): Promise<void> {
  const { page, measure } = stage;
  await beginService(page, WEB.name, WEB.address, RESPONDER_PORT);
  await finishService(stage, { ...WEB, scheduler: 'wlc' });
  await addPolicy(stage, 'even', WEB.scheduler, 'Off');
  await makeDefault(stage, 'even');
  await expectServed(stage, WEB);
  measure('a service follows the default policy, and spreads each client over all nodes');

  await addPolicy(stage, 'weighted', SHOP.scheduler, 'Off');
  await beginService(page, SHOP.name, SHOP.address, RESPONDER_PORT);
  await page.getByRole('combobox', { name: 'Policy' }).selectOption('weighted');
  await page.getByRole('button', { name: /^Scheduler and persistence/ }).click();
  await page.getByRole('radio', { name: /^5 minutes/ }).check();
  await takePicture(page, 'guide-service');
  await finishService(stage, SHOP);
  measure('a service with a policy, persistence and two chosen nodes keeps each client on one of them');
}

async function replaceNode(stage: Stage): Promise<void> {
  const { page, measure } = stage;
  const removed = new AbortController();
  const visitMeanwhile = async (): Promise<void> => {
    while (!removed.signal.aborted) await visit(stage, WEB);
  };
  await Promise.all([visitMeanwhile(), removeNode(page, C).finally(() => removed.abort())]);
  await expectServed(stage, { ...WEB, nodes: [A, B] });
  measure('a node is removed, and no connection fails meanwhile');

  await addNode(stage, C);
  await button(page, 'Add to services…').click();
  await dialog(page).getByRole('checkbox', { name: WEB.name }).check();
  await takePicture(page, 'guide-add-to-services');
  await inDialog(page, 'Add').click();
  await page.getByText(`${C.name} is a real server of ${WEB.name}.`).waitFor();
  await untilAllAnswer(stage, WEB);
  await expectServed(stage, WEB);
  measure('the node is added again, and the next steps on the page put it back to work');
}

async function untilAllAnswer({ page }: Stage, { name, nodes }: Balanced): Promise<void> {
  await page.goto('/panel/services');
  await page.getByRole('link', { name, exact: true }).first().click();
  await page.getByText(`All ${nodes.length} real servers answer.`).first().waitFor();
}

async function undoDeletion(stage: Stage, service: Balanced, clients = CLIENTS): Promise<void> {
  const { page } = stage;
  await page.goto('/panel/revisions');
  await page
    .getByRole('button', { name: /^Actions for revision/ })
    .first()
    .click();
  await page.getByRole('menuitem', { name: 'Undo' }).click();
  await dialog(page).getByText(`Brings back the virtual service ${service.name}`).first().waitFor();
  await takePicture(page, `guide-undo-${service.name}`);
  await inDialog(page, 'Undo').click();
  await dialog(page).waitFor({ state: 'hidden' });
  await untilAllAnswer(stage, service);
  await expectServed(stage, service, clients);
}

async function deleteServices(stage: Stage): Promise<void> {
  const { cluster, page, measure } = stage;
  const readTable = async (): Promise<string[]> => (await cluster.ipvsadm('-Sn')).split('\n').sort();
  const before = await readTable();
  await page.goto('/panel/services');
  await page.getByRole('checkbox', { name: `Select ${SHOP.name}` }).check();
  await button(page, 'Delete selected services').click();
  await dialog(page).getByText(`tcp ${SHOP.address}:${RESPONDER_PORT}`).first().waitFor();
  await dialog(page).getByLabel('Type delete to confirm').fill('delete');
  await inDialog(page, 'Delete 1 service').click();
  await expectGone(stage, SHOP);
  await expectServed(stage, WEB);
  await undoDeletion(stage, SHOP, NEWCOMERS);
  expectEqual(await readTable(), before, "the kernel's table after the undo");
  measure('a selected service is deleted, and serves as before after the undo');

  await untilAllAnswer(stage, WEB);
  await button(page, 'Delete').click();
  expect(await dialog(page).getByLabel('Drain first, then delete').isChecked(), 'the drain is not preselected');
  await dialog(page).getByLabel(`Type ${WEB.name} to confirm`).fill(WEB.name);
  await page.keyboard.press('Enter');
  await expectGone(stage, WEB);
  await undoDeletion(stage, WEB);
  expectEqual(await readTable(), before, "the kernel's table after the undo of the drain");
  measure('a service is drained and deleted, and serves as before after one undo');
}

async function changeDefaultPolicy(stage: Stage): Promise<void> {
  const { measure } = stage;
  await addPolicy(stage, 'sticky', WEB.scheduler, '30 minutes');
  await makeDefault(stage, 'sticky');
  await expectServed(stage, { ...WEB, persistenceSeconds: 1800 }, NEWCOMERS);
  await expectServed(stage, SHOP, NEWCOMERS);
  measure('a new default policy reaches the service that follows it, and not the other');
}

/** The procedures of InterWorx's Clustering Guide, from a manager that is not set up yet. */
async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const browser = await ClientBrowser.open(cluster);
  const stage = { cluster, page: browser.page, measure };
  browser.page.setDefaultTimeout(PATIENCE_MS);
  const followGuide = async (): Promise<void> => {
    await setUpManager(stage);
    for (const member of [DIRECTOR, A, B, C]) await addNode(stage, member);
    measure('a director and three nodes are tested and added by their keys, and connect to the quorum IP');
    await addServices(stage);
    await replaceNode(stage);
    await deleteServices(stage);
    await changeDefaultPolicy(stage);
  };
  await withNeighbours(cluster, () => browser.tells(followGuide)).finally(() => browser.close());
}

export const blankCluster: Suite<ScenarioCluster> = {
  name: 'blank',
  file: 'test/scenarios/load-balancing/interworx-guide.ts',
  covers: [
    ...BALANCING,
    'apps/manager/src/changes',
    'apps/manager/src/nodes',
    'apps/panel/src/load-balancing',
    'apps/panel/src/pages/load-balancing',
    'apps/panel/src/pages/nodes',
  ],
  scenarios: [
    {
      name: 'interworx-guide',
      about: "InterWorx's procedures in the panel: setup, nodes, services, policies, a deletion and its undo",
      run,
    },
  ],
  up: (place) => ScenarioCluster.up({ ...place, isBlank: true, only: { name: 'diwx', members: [DIRECTOR, A, B, C] } }),
  traces: (cluster) => cluster.traces(),
  down: (cluster) => cluster.down(),
};
