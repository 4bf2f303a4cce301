import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { ObservationStore } from '../../../apps/manager/src/fleet/observations/observation-store.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import type { Stores } from '../../e2e/harness/stores.js';
import { KeepingNode, PatientArbiter } from '../../e2e/redundancy/keeping-node.js';
import {
  logInAs,
  openBrowser,
  originOf,
  PATIENCE_MS,
  takePicture,
  tellPageOnFailure,
} from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';
import { openMenu } from '../harness/menu.js';

const AVAILABLE = 'Every role and shared virtual IP can fail over';
const arbiter = new PatientArbiter();
let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let regular: KeepingNode;
let standby: KeepingNode;
let witness: KeepingNode;
let browser: Browser;
let page: Page;

const dialog = (): Locator => page.getByRole('dialog');
const card = (): Locator => page.getByRole('region', { name: 'mail', exact: true });
/** Uses the keyboard, because the toast of the last change may cover the control. */
const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).press('Enter');
const open = (view: string): Promise<void> => openMenu(page, 'High availability', view);

async function submit(name: string): Promise<void> {
  await dialog().getByRole('button', { name, exact: true }).click();
  await dialog().waitFor({ state: 'detached' });
}

const choose = async (name: string): Promise<void> => {
  await page.getByRole('button', { name: 'Actions: main' }).press('Enter');
  await page.getByRole('menuitem', { name }).press('Enter');
};

/** Returns the last reports that the manager has read from the regular node and the standby. */
const readReports = () =>
  [regular, standby].map(
    ({ machine }) => manager.app.get(ObservationStore, { strict: false }).getLatest(machine.id)?.report,
  );

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager } = cluster);
  regular = await KeepingNode.join(manager, stores, arbiter, 1);
  standby = await KeepingNode.join(manager, stores, arbiter, 2);
  await cluster.setUp();
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await Promise.all([regular, standby, witness].map((node) => node.leave()));
  await cluster.stop();
});

describe('redundancy in the panel', () => {
  it('shows the failover time that the manager calculates while the tolerance is chosen', async () => {
    await open('Failover');
    await press('Edit settings');
    await dialog().getByRole('slider').fill('120');
    const foreseen = await dialog().locator('output').innerText();
    await expectFit(page, 'redundancy-tolerance');
    await (await manager.logIn()).patch('/redundancy', { spec: { outageToleranceSeconds: 47 } });
    await page.getByText('47 s', { exact: true }).waitFor();
    await press('Save');
    await dialog()
      .getByText(/admin changed it/)
      .waitFor();
    await submit('Keep both changes');
    await page.getByText('120 s', { exact: true }).waitFor();
    await page.getByText(foreseen).waitFor();
  });

  it('creates a group after its preflight, but not with an address that another host has', async () => {
    for (const node of [regular, standby]) node.strangers.set('10.77.0.99', '02:00:00:00:00:99');
    const since = new Date().toISOString();
    const services = ['dovecot', 'postfix'].map((name) => ({ name, state: 'stopped' as const, detail: '', since }));
    regular.more = { services };
    await expect
      .poll(async () => (await (await manager.logIn()).get('/nodes')).text, { interval: 500 })
      .toContain('dovecot');
    await page.reload();
    await page.getByRole('link', { name: 'Set up a redundancy group' }).click();
    await press('Add group');
    await dialog().getByLabel('Group name').fill('office');
    await dialog().getByLabel(/^Name/).fill('mail');
    await dialog().getByLabel('Regular node').selectOption({ label: 'node-1' });
    await dialog().getByLabel('Alias addresses').fill('10.77.0.99');
    await dialog().getByRole('checkbox', { name: 'postfix' }).check();
    expect(await dialog().getByLabel('Services').inputValue()).toBe('postfix');
    await dialog()
      .getByRole('combobox', { name: /^Check/ })
      .selectOption('smtp');
    await dialog().getByLabel(/port/i).fill('25');
    await dialog().getByRole('checkbox', { name: 'node-2' }).check();
    await press('Preflight');
    await dialog().getByText('(MAC 02:00:00:00:00:99)').waitFor();
    await dialog().getByLabel('Alias addresses').fill('10.77.0.50');
    await press('Preflight');
    await dialog().getByText('node-2 has no service postfix').waitFor();
    await expectFit(page, 'redundancy-group-dialog');
    await submit('Save');
    await page.getByRole('row', { name: /mail/ }).getByRole('link', { name: 'node-1' }).waitFor();
  });

  it('switches preloading on in place', async () => {
    await press('Edit office');
    expect(await dialog().getByLabel(/port/i).inputValue()).toBe('25');
    await press('More settings');
    await dialog().getByRole('checkbox', { name: 'Preloaded' }).check();
    await dialog().getByLabel('Directories').fill('spool');
    await dialog().getByLabel('Copy every').fill('5');
    await takePicture(page, 'redundancy-group-directories');
    await submit('Save');
    await page.getByText('Preloaded').waitFor();
  });

  it('shows the age of a copy, copies on request, and uses older data only after a confirmation', async () => {
    for (const node of [regular, standby])
      await expect
        .poll(() => node.state?.sections?.identityData, { timeout: PATIENCE_MS })
        .toMatchObject([{ directories: ['spool'], syncMinutes: 5 }]);
    const sent = (type: string): Promise<unknown> =>
      manager.query(`SELECT machine_id FROM command WHERE type = '${type}'`);
    regular.reportCopy({ state: 'source' });
    standby.reportCopy({ ageSeconds: 754, failure: 'The disk is full. Free some space.' });
    await page.getByRole('row', { name: /^node-1 Source/ }).waitFor();
    await page.getByRole('row', { name: /^node-2 Complete copy 12 min The disk is full/ }).waitFor();
    await expectFit(page, 'redundancy-groups');
    await press('Use this data: mail, node-2');
    await dialog().getByRole('textbox').fill('node-2');
    await submit('Use this data');
    expect(await sent('identity-data.accept')).toEqual([{ machine_id: standby.machine.id }]);
    standby.onCommand = () => ({ result: standby.reportCopy({ ageSeconds: 3 }) });
    await press('Sync now: mail');
    await page.getByRole('row', { name: /^node-2 Complete copy 3 s/ }).waitFor();
    standby.onCommand = () => ({});
    expect(await sent('identity-data.sync')).toEqual([{ machine_id: standby.machine.id }]);
  });

  it('states the limits of two nodes, and adds a fence device whose password only the other voter gets', async () => {
    regular.voting = { partnership: { hasCastingVote: true, fenceTrouble: 'The node has no fence device.' } };
    await open('Failover');
    await page.getByText('If node-1 dies, all roles stop until you confirm').waitFor();
    await page.getByText('If node-2 stops responding, node-1 continues automatically').waitFor();
    await press('Set: Fence device of node-1');
    await dialog().getByLabel('Type').selectOption('apc');
    await dialog().getByLabel('SNMP community').waitFor();
    await expectFit(page, 'redundancy-power-strip');
    await dialog().getByLabel('Type').selectOption('redfish');
    await dialog().getByLabel('Address or host name').fill('192.0.2.101');
    await dialog().getByLabel('User name').fill('fence');
    await dialog().getByLabel('Password').fill('board secret');
    await expectFit(page, 'redundancy-fence-dialog');
    const theirs = { kind: 'redfish', host: '192.0.2.102', userName: 'other', password: 'theirs' };
    await (await manager.logIn()).put(`/redundancy/fence-devices/${regular.machine.id}`, theirs);
    await press('Save');
    await dialog().getByText('Host: – → 192.0.2.102').waitFor();
    await submit('Save mine instead');
    await expect.poll(() => standby.state?.sections?.partnership?.fence?.password).toBe('board secret');
    await expect.poll(() => regular.state?.sections?.partnership).toEqual({ fence: null, canBeFenced: true });
    for (const table of ['redundancy_settings', 'machine_state', 'command', 'audit_entry']) {
      expect(JSON.stringify(await manager.query(`SELECT * FROM ${table}`))).not.toContain('board secret');
    }
    standby.voting = { partnership: { hasCastingVote: false, fenceTrouble: null } };
    await press('Test: Fence device of node-1');
    await submit('Test');
    await page.getByText('reports that node-1 is on').waitFor();
    await page.getByText(AVAILABLE).waitFor();
    await expectFit(page, 'redundancy-two-machines');
  });

  it('explains the risk of the tie-breaker, and turns it on and off', async () => {
    await press('Set: Tie-breaker');
    await dialog().getByText('If both nodes reach the router but not each other').waitFor();
    await dialog().getByLabel('Address of the router').fill('192.0.2.1');
    await dialog().getByLabel('I accept the risk').check();
    await expectFit(page, 'redundancy-tie-breaker-dialog');
    await submit('Save');
    await expect
      .poll(() => standby.state?.sections?.partnership?.routerAddress, { timeout: PATIENCE_MS })
      .toBe('192.0.2.1');
    await page.getByText('Warning: if both nodes reach the router 192.0.2.1').waitFor();
    await expectFit(page, 'redundancy-tie-breaker');
    await press('Turn off: Tie-breaker');
    await submit('Turn off');
    await expect
      .poll(() => standby.state?.sections?.partnership?.routerAddress, { timeout: PATIENCE_MS })
      .toBeUndefined();
  });

  it('lets the last voter continue after a confirmation, and adds a witness later', async () => {
    [regular.isSilent, standby.voting] = [true, { hasQuorum: false }];
    await page.getByRole('button', { name: 'Continue with node-2 alone' }).press('Enter', { timeout: 2 * PATIENCE_MS });
    await dialog().getByRole('textbox').fill('node-2');
    await takePicture(page, 'redundancy-vote-alone');
    await submit('The power is off');
    const sent = await manager.query(`SELECT machine_id FROM command WHERE type = 'arbiter.vote-alone'`);
    expect(sent).toEqual([{ machine_id: standby.machine.id }]);
    [regular.isSilent, standby.voting] = [false, {}];
    witness = await KeepingNode.join(manager, stores, arbiter, 3);
    await press('Remove: Fence device of node-1');
    await submit('Remove');
    await page.getByText('There is no witness').waitFor({ state: 'detached' });
  });

  it('says why a role cannot be handed over, and what a node failure would cost', async () => {
    await open('Failover');
    standby.trouble = 'its disk is full';
    await card().getByText('its disk is full').waitFor();
    await press('Hand over mail');
    await dialog().getByText('its disk is full').waitFor();
    expect(await dialog().getByRole('button', { name: 'Hand over' }).isDisabled()).toBe(true);
    await submit('Cancel');
    await page.getByRole('row', { name: /^node-1 Outage Lost mail/ }).waitFor();
    await page.getByRole('row', { name: /^node-3 No outage/ }).waitFor();
    await page.getByRole('row', { name: /^mail role No spare node-1 Not ready node-2/ }).waitFor();
    await page.getByText('3 of 3 voters are voting. The majority is 2').waitFor();
    await expectFit(page, 'redundancy-takeover');
  });

  it('hands a role over, and shows the failover report', async () => {
    standby.trouble = null;
    await page.getByText(AVAILABLE).waitFor();
    await press('Hand over mail');
    await dialog().getByText('mail moves to node-2').waitFor();
    await submit('Hand over');
    await card().getByRole('link', { name: 'node-2' }).waitFor();
    await open('Failover history');
    const row = page.getByRole('row', { name: /node-1 → node-2 Handover admin \d+ 120 ms/ });
    await row.getByText('120 ms', { exact: true }).click();
    await row.getByRole('listitem').filter({ hasText: 'Stop on the former holder: ' }).waitFor();
    await expectFit(page, 'redundancy-switches');
  });

  it('shows a viewer the steps of a move inside their column', async () => {
    const admin = await manager.logIn();
    await admin.post('/users', { name: 'night-shift', password: 'good for one login', spec: { role: 'viewer' } });
    await manager.firstLogIn('night-shift', 'good for one login', 'a password of their own');
    const viewer = await browser.newPage({ baseURL: originOf(manager.server), viewport: { width: 1280, height: 800 } });
    onTestFinished(() => viewer.close());
    await logInAs(viewer, 'night-shift', 'a password of their own');
    await openMenu(viewer, 'High availability', 'Failover history');
    await viewer.getByText('120 ms', { exact: true }).click();
    const steps = viewer.locator('details[open] ol');
    const rightEdgeOf = async (part: Locator): Promise<number> => {
      const { x = Number.NaN, width = 0 } = (await part.boundingBox()) ?? {};
      return x + width;
    };
    expect(await rightEdgeOf(steps)).toBeLessThanOrEqual(await rightEdgeOf(viewer.locator('td', { has: steps })));
    expect(await rightEdgeOf(viewer.locator('table'))).toBeLessThanOrEqual(
      await rightEdgeOf(viewer.locator('.column-table')),
    );
    await expectFit(viewer, 'redundancy-switches-of-a-viewer');
  });

  it('says what a maintenance moves, and starts one that costs the majority only when told twice', async () => {
    const admin = await manager.logIn();
    await page.goto(`/panel/nodes/${standby.machine.id}`);
    await page.getByText('Voter, mail').waitFor();
    await press('Maintenance…');
    await dialog().getByText('mail node-1 takes over.').waitFor();
    await submit('Cancel');
    await admin.post(`/nodes/${regular.machine.id}/maintenance`, {});
    await page.goto(`/panel/nodes/${witness.machine.id}`);
    await press('Maintenance…');
    await dialog().getByText('Switching node-3 off would cause an outage').waitFor();
    await press('Start maintenance');
    await dialog().getByText('Without node-3, the voters have no majority').waitFor();
    await takePicture(page, 'maintenance-majority');
    await submit('Start anyway');
    await page.getByText(/Not safe to reboot\. .*loses the majority of the voters/).waitFor();
    await takePicture(page, 'maintenance-not-safe');
    for (const { machine } of [witness, regular]) await admin.delete(`/nodes/${machine.id}/maintenance`);
  });

  it('plans a rolling reboot, waits for a node that must be rebooted by hand, and cancels the run', async () => {
    await openMenu(page, 'Nodes', 'Reboots and upgrades');
    await press('Reboot nodes…');
    await dialog()
      .getByRole('listitem')
      .filter({ hasText: /^3\. node-2 .*mail moves to node-1/ })
      .waitFor();
    await takePicture(page, 'rolling-plan');
    for (const name of ['node-1', 'node-2']) await dialog().getByLabel(name).uncheck();
    await dialog().getByText('1. node-3').waitFor();
    await submit('Start rolling reboot');
    await page.getByText('Waiting for you to reboot node-3').waitFor();
    await expectFit(page, 'rolling-run');
    await press('Cancel run');
    await submit('Cancel run');
    await page.getByRole('row', { name: /node-3 .*Stopped Cancelled/ }).waitFor();
    await press('Resume…');
    await dialog().getByLabel('Skip node-3').check();
    await submit('Resume');
    await page.getByRole('heading', { name: /Rolling reboot Succeeded/ }).waitFor();
  });

  it('shows which heartbeat path is down, and where an alias answers', async () => {
    const beat = { machineId: standby.machine.id, kind: 'icmp', since: new Date().toISOString() } as const;
    regular.heartbeats = [
      { ...beat, address: '10.77.0.22', isHeard: true },
      { ...beat, address: '10.78.0.22', isHeard: false },
    ];
    await open('Heartbeats');
    await page.getByRole('row', { name: /Received ?10.77.0.22 Missing ?10.78.0.22 Degraded/ }).waitFor();
    await page.getByRole('row', { name: '10.77.0.50 mail node-2 node-1' }).waitFor();
    await expectFit(page, 'redundancy-heartbeats');
    regular.heartbeats = [];
  });

  it.each([
    ['Lock mail', 'Lock', 'Unlock mail', 'Unlock'],
    ['Disable temporarily', 'Disable', 'Enable failover', 'Enable failover'],
  ])('"%s" shows its reason until it is ended', async (begin, confirm, end, confirmEnd) => {
    await open('Failover');
    await press(begin);
    await dialog().getByLabel('Reason').fill('<b>new switch</b>');
    await submit(confirm);
    await card().getByText('<b>new switch</b>').waitFor();
    await press(end);
    await submit(confirmEnd);
    await page.getByText(AVAILABLE).waitFor();
  });

  it('shows in red at the top which role is not served', async () => {
    for (const node of [regular, standby]) node.trouble = 'postfix has ended';
    await page.getByRole('heading', { name: /^Danger.*No node serves mail/ }).waitFor();
    await takePicture(page, 'redundancy-unserved');
    for (const node of [regular, standby]) node.trouble = null;
  });

  it('adds a replica to a store after its preflight, and shows the sync progress', async () => {
    await manager.query(`UPDATE machine SET roles = '{storage}' WHERE name IN ('node-1', 'node-2')`);
    const admin = await manager.logIn();
    await admin.post('/stores', { name: 'main', spec: { nodeId: regular.machine.id, sizeBytes: 2 ** 30 } });
    await page.goto('/panel/storage');
    await choose('Add replica');
    await dialog().getByLabel('Second node').selectOption({ label: 'node-2' });
    await dialog().getByLabel('Store address').fill('10.77.0.35');
    await press('Preflight');
    await dialog().getByText('node-2 has no DRBD').waitFor();
    for (const node of [regular, standby]) node.more = { hasDrbd: true };
    await expect.poll(readReports).toMatchObject([{ hasDrbd: true }, { hasDrbd: true }]);
    await expectFit(page, 'replica-dialog');
    await submit('Add replica');
    await expect.poll(() => regular.state?.sections?.storeReplica, { timeout: PATIENCE_MS }).toBeDefined();
    const { id = '' } = regular.state?.sections?.storeReplica ?? {};
    const storeReplica = { id, isWhole: true, isInSync: false, syncPercent: 40, isHeir: false };
    regular.more = { storeReplica };
    await page.getByText('40%').waitFor();
    await page.getByText('Copying: node-1').waitFor();
    await expectFit(page, 'replica');
  });

  it('ties a role to the store, and unties it', async () => {
    await open('Failover');
    await press('Tie mail');
    await expectFit(page, 'redundancy-tie-dialog');
    await submit('Tie');
    await card().getByText('The role stays with store-main on node-1').waitFor();
    await expectFit(page, 'redundancy-tied');
    await press('Untie mail');
    await submit('Untie');
    await card().getByRole('button', { name: 'Tie mail', exact: true }).waitFor();
  });

  it('removes the replica', async () => {
    await page.goto('/panel/storage');
    await choose('Remove replica');
    await submit('Remove replica');
    await page.getByText('Being removed').waitFor();
    const { storeReplica } = regular.more;
    regular.more = { storeReplica: storeReplica && { ...storeReplica, isHeir: true } };
    await page.getByText('Being removed').waitFor({ state: 'detached' });
    await page.goto('/panel/redundancy/groups');
  });

  it('removes a group', async () => {
    await open('Groups');
    await press('Remove office');
    await dialog().getByRole('textbox').fill('office');
    await submit('Remove');
    await page.getByText('No redundancy groups yet').waitFor();
  });

  it('gives an identity a store', async () => {
    await press('Add group');
    await dialog().getByLabel('Group name').fill('phones');
    await dialog().getByLabel(/^Name/).fill('phone');
    await dialog().getByLabel('Regular node').selectOption({ label: 'node-2' });
    await dialog().getByLabel('Alias addresses').fill('10.77.0.51');
    await dialog().getByLabel('Store').selectOption('main');
    await dialog().getByRole('checkbox', { name: 'node-3' }).check();
    await takePicture(page, 'redundancy-group-store');
    await submit('Save');
    await page.getByRole('row', { name: /^phone .* main/ }).waitFor();
  });

  it('examines two nodes for a manager pair, then orders, changes and cancels the pair', async () => {
    const fit = { obstacles: [], manager: null, postgres: '15', freeBytes: 1e12 };
    regular.results.set('manager-pair.examine', fit);
    standby.results.set('manager-pair.examine', { ...fit, postgres: '17' });
    await open('Manager pair');
    await press('Set up a pair');
    await dialog().getByLabel('Primary').selectOption({ label: 'node-1' });
    await dialog().getByLabel('Secondary').selectOption({ label: 'node-2' });
    await dialog().getByLabel('Quorum IP').fill('10.77.0.5');
    await press('Preflight');
    await dialog().getByText('Both need the same PostgreSQL').waitFor();
    await takePicture(page, 'manager-pair-dialog');
    standby.results.set('manager-pair.examine', fit);
    await submit('Save');
    await press('Edit');
    await dialog().getByLabel('Fallback').selectOption('automatic');
    const other = await manager.logIn();
    const { spec } = (await other.get('/manager-pair')).body as { spec: object };
    await other.put('/manager-pair', { spec: { ...spec, stableSeconds: 600 } });
    await press('Save');
    await dialog().getByText('Stable seconds: 300 → 600').waitFor();
    await submit('Keep both changes');
    await page.getByText('Automatic', { exact: true }).waitFor();
    expect((await other.get('/manager-pair')).body).toMatchObject({ spec: { stableSeconds: 600 } });
    for (const [index, node] of [regular, standby].entries()) {
      const settings = [
        { name: 'DIRECTORATE_API_PORT', digest: 'same' },
        { name: 'DIRECTORATE_SESSION_HOURS', digest: String(index) },
      ];
      node.more = { managerPair: { keptCopies: [], version: `0.3.${index}`, settings } };
    }
    await page.getByRole('row', { name: /^node-2 .* 0\.3\.1/ }).waitFor();
    await page.getByText('The managers run the releases 0.3.0 and 0.3.1.').waitFor();
    await page.getByText('differ in DIRECTORATE_SESSION_HOURS. Make').waitFor();
    await expectFit(page, 'manager-pair');
    await press('Remove');
    await submit('Remove');
    await page.getByText('The manager is not paired').waitFor();
  });
});

it('sets up quotas on an external NFS server, and shows why they cannot be set', async () => {
  await manager.query(`UPDATE machine SET roles = '{app-server}' WHERE id = '${witness.machine.id}'`);
  const spec = { kind: 'external', servers: ['10.77.0.40'], path: '/www' };
  await (await manager.logIn()).post('/stores', { name: 'nas', spec });
  await page.goto('/panel/storage');
  await press('Actions: nas');
  await page.getByRole('menuitem', { name: 'Set up quotas' }).press('Enter');
  await dialog().getByLabel('Quota path').fill('/export/www');
  await expectFit(page, 'store-quotas-dialog');
  await submit('Save');
  await expect.poll(() => witness.state?.sections?.externalQuotas).toMatchObject([{ path: '/export/www' }]);
  const id = witness.state?.sections?.externalQuotas?.[0]?.id ?? '';
  const detail = 'The NFS server refuses to set quotas.';
  const empty = { totalBytes: null, freeBytes: null, folders: [], archives: [] };
  witness.more = { stores: [{ id, state: 'failed', detail, since: new Date().toISOString(), ...empty }] };
  await page.getByText(detail, { exact: true }).waitFor();
  await expectFit(page, 'store-quotas');
});

it('shows a bond that has lost a link on the page of its node, and as an alarm', async () => {
  const port = { mac: '02:00:00:00:00:01', hasLink: true, bond: null };
  const ports = [
    { ...port, name: 'bond0', bond: { mode: 'active-backup', members: ['eno1', 'eno2'] } },
    { ...port, name: 'eno1' },
    { ...port, name: 'eno2', mac: '02:00:00:00:00:02', hasLink: false },
  ];
  witness.resources = {
    processors: 2,
    memoryBytes: 2e9,
    memoryFreeBytes: 1e9,
    diskBytes: 9e9,
    diskFreeBytes: 8e9,
    ports,
  };
  await page.goto('/panel/alarms');
  await page.getByText('bond0 has no link on eno2').first().waitFor();
  await page.goto(`/panel/nodes/${witness.machine.id}`);
  await page.getByText('eno2 02:00:00:00:00:02 no link').waitFor();
  await expectFit(page, 'node-ports');
});
