import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Locator, Page } from 'playwright-core';
import type { ApiClient } from '../../e2e/harness/api-client.js';
import { eventually } from '../../e2e/harness/eventually.js';
import type { Stores } from '../../e2e/harness/stores.js';
import { PATIENCE_MS, takePicture, tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit, focusAt, manyServers, outdated, resize, slowly, TRIED } from '../harness/looks.js';
import { playCluster } from '../harness/played-cluster.js';
import { addNodes, type PlayedDirector } from '../../e2e/harness/played-director.js';

interface Service {
  readonly id: string;
  readonly name: string;
  readonly key: string;
  readonly spec: { readonly scheduler: string };
  readonly realServers: readonly {
    readonly id: string;
    readonly spec: { readonly address: string; readonly port: number; readonly weight: number };
  }[];
}

let stores: Stores;
let admin: ApiClient;
let director: PlayedDirector;
let stop: () => Promise<void>;
let page: Page;
const faults: string[] = [];

const services = async (): Promise<readonly Service[]> =>
  ((await admin.get('/virtual-services')).body as { items: Service[] }).items;
const serviceOf = async (name: string): Promise<Service> => {
  const found = (await services()).find((service) => service.name === name);
  if (found === undefined) throw new Error(`No service ${name}`);
  return found;
};
const button = (name: string) => page.getByRole('button', { name, exact: true });
const dialog = () => page.getByRole('dialog');
/** Chooses a card; its radio button lies under a label that covers the whole card. */
const pick = (place: Page | Locator, name: string | RegExp) =>
  place.locator('.pf-v6-c-card', { has: page.getByRole('radio', { name, exact: true }) }).click();
/** The input of a switch lies under its visible part. */
const flip = (node: string) => page.locator('.pf-v6-c-switch', { has: page.getByLabel(`Use ${node}`) }).click();
const inDialog = (name: string) => dialog().getByRole('button', { name, exact: true });

async function act(server: string, what: string): Promise<void> {
  await page.getByRole('button', { name: `Actions for ${server}` }).click();
  await page.getByRole('menuitem', { name: what }).click();
}

async function open(name: string): Promise<void> {
  await page.goto(`/panel/services/${(await serviceOf(name)).id}`);
  await page.getByRole('heading', { name, exact: true, level: 1 }).waitFor();
}

beforeAll(async () => {
  ({ stores, admin, director, page, stop } = await playCluster({
    shop: '192.0.2.80',
    blog: '192.0.2.81',
    mail: '192.0.2.82',
  }));
  page.on('console', (message) => {
    if (message.type() === 'error') faults.push(message.text());
  });
  page.on('pageerror', ({ message }) => faults.push(message));
});
afterAll(() => stop());
beforeEach(() => {
  tellPageOnFailure(page);
  faults.length = 0;
});

describe('load balancing in the panel', () => {
  it('adds a service on one page, shows errors at their fields, and previews every command', async () => {
    await page.goto('/panel/services');
    await addNodes(stores, ['2001:db8::11', '2001:db8::21']);
    await button('Add service').click();
    await page.getByText('Still missing: a name.').waitFor();
    await page.getByRole('radio', { name: 'HTTPS', exact: true }).check();
    await page.getByRole('textbox', { name: /^Name/ }).fill('portal');
    await page.getByRole('spinbutton', { name: /^Port/ }).fill('70000');
    await page.getByText('A port is a number from 1 to 65535.').first().waitFor();
    await page.getByRole('spinbutton', { name: /^Port/ }).fill('443');
    await page.getByRole('textbox', { name: /^New virtual IP/ }).fill('10.77.0.1');
    await page
      .getByText(/is the quorum IP/i)
      .first()
      .waitFor();
    await page.getByRole('textbox', { name: /^New virtual IP/ }).fill('2001:db8::443/64');
    await page.getByRole('button', { name: /^Scheduler and persistence: wlc/ }).click();
    await pick(page, /^Maglev hashing/);
    await page.locator('#persistence-custom').check();
    await page.getByLabel('Seconds', { exact: true }).fill('99999999');
    await page.getByText('Enter a number from 1 to 2678400.').waitFor();
    await page.getByLabel('30 minutes').check();
    await page.getByRole('button', { name: /^Health check: HTTPS/ }).click();
    await page.getByText('The default is the virtual IP.').waitFor();
    await page.getByLabel('Path').fill('healthz');
    await page.getByText(/^Must begin with/).waitFor();
    expect(await button('Create').getAttribute('aria-disabled')).toBe('true');
    expect(await page.getByText('Trace').count()).toBe(0);
    await takePicture(page, 'wizard-fault');
    await page.getByLabel('Path').fill('/healthz');
    await page.getByLabel('Fall').fill('5');
    await page.getByText('1 of 2 would pass now, checked from director-1.').waitFor();
    await page.getByRole('row', { name: 'Response from node-21' }).getByText('would pass now').waitFor();
    await button('Response from node-11').click();
    await dialog().getByText('HTTP/1.1 404 Not Found').waitFor();
    await takePicture(page, 'wizard-answer');
    await page.keyboard.press('Escape');
    for (const server of ['2001:db8::31', '10.77.0.31', 'a mistake']) {
      await page.getByLabel('A server outside the cluster').fill(server);
      await button('Add this server').click();
    }
    await page.getByText('This is not an IP address.').waitFor();
    await page.getByRole('row', { name: '10.77.0.31' }).locator('.pf-m-error').waitFor();
    await button('Remove 10.77.0.31').click();
    await page.getByText('No result yet for 1 server.').waitFor();
    await page.getByLabel('Weight of 2001:db8::31').fill('3');
    await button('Run the check again').click();
    await page
      .getByRole('row', { name: /Response from .*::31/ })
      .getByText('would fail now')
      .waitFor();
    await page.getByText('0 of 1 would pass now').waitFor();
    await expectFit(page, 'wizard');
    await page.getByRole('button', { name: /^Planned changes/ }).click();
    const plan = page.getByLabel('Planned changes', { exact: true });
    await plan.getByText('ipvsadm -A -t [2001:db8::443]:443 -s mh -p 1800').waitFor();
    await plan.getByText('ipvsadm -a -t [2001:db8::443]:443 -r [2001:db8::31]:443 -g -w 3').waitFor();
    await page.getByText(`directorate virtual-services add portal 'tcp/[2001:db8::443]:443'`).waitFor();
    expect((await services()).map(({ name }) => name)).not.toContain('portal');
    await plan.scrollIntoViewIfNeeded();
    await expectFit(page, 'wizard-review');
    await button('Create').click();
    await page.getByRole('heading', { name: 'portal', exact: true, level: 1 }).waitFor();
    await page.getByText('Its real server answers.').first().waitFor();
    expect(await serviceOf('portal')).toMatchObject({
      key: 'tcp [2001:db8::443]:443',
      spec: {
        scheduler: 'mh',
        persistence: { timeoutSeconds: 1800 },
        health: { checks: [{ kind: 'https', target: '/healthz', fall: 5 }] },
      },
      realServers: [{ spec: { address: '2001:db8::31', weight: 3 } }],
    });
    expect(faults.filter((fault) => !/status of 40[09]/.test(fault))).toEqual([]);
  });

  it('explains the state of a service, compares it with the kernel, and runs its check', async () => {
    await open('shop');
    await page.getByText('10.77.0.21:80').waitFor();
    await expectFit(page, 'service');
    await page.getByRole('tab', { name: 'Why?' }).click();
    await page.getByRole('group', { name: 'Packet path' }).getByText('10.77.0.21:80').waitFor();
    await page.reload();
    const well = page.getByRole('button', { name: 'Healthy servers: 2 of 2' });
    await well.waitFor();
    expect(await page.locator('.chain').count()).toBe(0);
    await well.click();
    await page.getByText('TCP to 10.77.0.21 connected in 1 ms.').waitFor();
    await page.getByRole('tab', { name: 'Desired vs. actual' }).click();
    await page.getByText('The kernel matches the desired state').waitFor();
    await page.route(/statistics.*real-server/, (route) =>
      route.fulfill({ json: { values: { connections: [60, 8] } } }),
    );
    await page.getByRole('tab', { name: 'Traffic' }).click();
    const shares = page.getByRole('list', { name: 'Connections per server' });
    await shares.getByRole('listitem').filter({ hasText: '10.77.0.21:80' }).getByText('68 (50 %)').waitFor();
    await page.getByText('Servers reply directly to the clients').waitFor();
    const bytes = page.getByRole('figure', { name: 'Bytes' });
    await bytes.getByText('from clients').waitFor();
    expect(await bytes.getByText('to clients').count()).toBe(0);
    await page.getByRole('button', { name: 'Table' }).first().click();
    await page.getByRole('tab', { name: 'Servers' }).click();
    await act('10.77.0.21:80', 'Run the check now');
    await dialog().getByText('220 played.example ESMTP').waitFor();
    await inDialog('Close').last().click();
    expect(faults).toEqual([]);
  });

  it('shows the refusal at its field, keeps what was typed, and undoes a change', async () => {
    await open('shop');
    await act('10.77.0.21:80', 'Edit…');
    await dialog().getByLabel('Weight').fill('7');
    await dialog().getByLabel('Upper threshold').fill('70000');
    await inDialog('Save').click();
    await dialog().locator('.pf-v6-c-form .pf-m-error').first().waitFor();
    expect(await dialog().getByLabel('Weight').inputValue()).toBe('7');
    await dialog().getByLabel('Upper threshold').fill('0');
    await inDialog('Save').click();
    await dialog().waitFor({ state: 'hidden' });
    const weights = async (): Promise<number[]> =>
      (await serviceOf('shop')).realServers.map(({ spec }) => spec.weight).sort();
    expect(await weights()).toEqual([1, 7]);
    await button('Undo').waitFor();
    expect((await button('Undo').boundingBox())?.y).toBeGreaterThan(600);
    const toast = await page.locator('.pf-m-toast').boundingBox();
    expect((await button('Actions for 10.77.0.22:80').boundingBox())?.x).toBeGreaterThan(
      (toast?.x ?? Infinity) + (toast?.width ?? 0),
    );
    await takePicture(page, 'toast');
    // This change comes from the same account, but not from this tab.
    await admin.patch(`/virtual-services/${(await serviceOf('mail')).id}`, { tags: ['later'] });
    await button('Undo').click();
    await dialog().getByText('weight 1 → 7').waitFor();
    await inDialog('Undo').click();
    await eventually('the weight to be back', 10_000, async () => (await weights()).join() === '1,1');
    await dialog().waitFor({ state: 'hidden' });
    expect(await button('Undo').count()).toBe(0);
    faults.splice(0, faults.length, ...faults.filter((fault) => !fault.includes('400')));
    expect(faults).toEqual([]);
  });

  it('rolls back an unconfirmed change automatically, and keeps a confirmed one', async () => {
    await open('shop');
    await button('Edit').click();
    await dialog().getByRole('tab', { name: 'Scheduler' }).click();
    await pick(dialog(), /^Round robin/);
    await dialog().getByLabel('Undo automatically unless I confirm').selectOption('60');
    await inDialog('Save').click();
    await page.getByText(/rolls back in 0:\d\d unless you confirm it/).waitFor();
    await button('Confirm').click();
    await page.getByText(/rolls back in/).waitFor({ state: 'hidden' });
    expect((await serviceOf('shop')).spec.scheduler).toBe('rr');
    await page.getByRole('link', { name: 'Policies' }).click();
    await page.getByText(/shop \(overrides [^)]*scheduler/).waitFor();
  });

  it('shows beside the button who saved first and what they changed, and keeps both changes', async () => {
    const { id } = await serviceOf('blog');
    await open('blog');
    await button('Edit').click();
    await dialog().getByRole('tab', { name: 'Scheduler' }).click();
    await pick(dialog(), /^Weighted round robin/);
    expect(
      (await admin.patch(`/virtual-services/${id}`, { spec: { persistence: { timeoutSeconds: 777 } } })).status,
    ).toBe(202);
    await inDialog('Save').click();
    await dialog()
      .getByText(/admin changed it/)
      .waitFor();
    await dialog().getByText(/777/).first().waitFor();
    await takePicture(page, 'conflict');
    await inDialog('Keep both changes').click();
    await dialog().waitFor({ state: 'hidden' });
    expect(await serviceOf('blog')).toMatchObject({ spec: { scheduler: 'wrr', persistence: { timeoutSeconds: 777 } } });
    const former = { spec: { scheduler: 'wlc', persistence: null } };
    const back = await admin.patch(`/virtual-services/${id}`, former, { 'if-match': '*', prefer: 'wait=10' });
    expect(back.status).toBeLessThan(300);
  });

  it('keeps the changes of two people to one server', async () => {
    const { id, realServers } = await serviceOf('blog');
    const path = `/virtual-services/${id}/real-servers/${realServers.find(({ spec }) => spec.address === '10.77.0.21')?.id ?? ''}`;
    await open('blog');
    await act('10.77.0.21:80', 'Edit…');
    await dialog().getByLabel('Upper threshold').fill('500');
    await admin.patch(path, { spec: { weight: 2 } });
    await inDialog('Save').click();
    await inDialog('Keep both changes').click();
    await dialog().waitFor({ state: 'hidden' });
    expect((await admin.get(path)).body).toMatchObject({ spec: { weight: 2, upperThreshold: 500 } });
  });

  it('collects changes, shows what they do together, and applies them as one', async () => {
    await page.goto('/panel/services');
    await button('Batch changes').click();
    await page.getByText('0 pending changes').waitFor();
    for (const name of ['shop', 'blog']) {
      await page.getByRole('link', { name, exact: true }).click();
      await button('Edit').click();
      await dialog().getByRole('tab', { name: 'Scheduler' }).click();
      await pick(dialog(), /^Least connections/);
      await inDialog('Add to the pending changes').click();
      await dialog().waitFor({ state: 'hidden' });
      await page.getByRole('link', { name: 'Load balancing' }).first().click();
    }
    await page.getByText('2 pending changes').waitFor();
    expect((await serviceOf('blog')).spec.scheduler).toBe('wlc');
    await button('Review and apply').click();
    await dialog().getByText('ipvsadm -E -t 192.0.2.81:80 -s lc').waitFor();
    await dialog().locator('.lines').getByText('scheduler wlc → lc').waitFor();
    await expectFit(page, 'pending');
    await inDialog('Apply').click();
    await dialog().waitFor({ state: 'hidden' });
    expect([(await serviceOf('shop')).spec.scheduler, (await serviceOf('blog')).spec.scheduler]).toEqual(['lc', 'lc']);
  });

  it('drains a server live, and brings it back', async () => {
    director.connections.set('10.77.0.21', 4);
    await open('blog');
    await page.getByText('4 active, 0 inactive').waitFor();
    await page.keyboard.press('Control+k');
    await dialog().getByRole('combobox').fill('drain blog');
    await page.getByRole('option', { name: 'blog: drain 10.77.0.21:80' }).click();
    await dialog().getByText('4 open connections are affected.').waitFor();
    await inDialog('Packet path: affected links').click();
    await dialog().locator('.topology-broken').waitFor();
    await expectFit(page, 'drain');
    await inDialog('Start drain').click();
    const card = page.locator('.drain');
    await card.getByText('0 of 1 empty').waitFor();
    await card.getByText('4 active, 0 inactive, 0 persistent clients').waitFor();
    director.connections.set('10.77.0.21', 0);
    await card.getByText('1 of 1 empty').waitFor();
    await page.getByText('1 real server answers. 1 more is set to accept no new connections.').waitFor();
    await page.locator('.pf-m-toast').getByRole('progressbar').waitFor({ state: 'detached' });
    director.isBusy = true;
    await button('Return to service').click();
    await card.getByText('0 of 1 back').waitFor();
    director.isBusy = false;
    await card.waitFor({ state: 'hidden' });
  });

  it('removes a server when its connections have ended', async () => {
    director.connections.set('10.77.0.22', 2);
    await open('blog');
    await act('10.77.0.22:80', 'Remove…');
    await dialog().getByLabel('Drain time limit').selectOption('3600');
    await expectFit(page, 'remove');
    await inDialog('Drain, then remove').click();
    // While a dialog is open, nothing behind it has a role.
    await dialog().waitFor({ state: 'hidden' });
    await page.locator('.drain').getByText('0 of 1 empty').waitFor();
    director.connections.set('10.77.0.22', 0);
    await page.getByRole('button', { name: 'Actions for 10.77.0.22:80' }).waitFor({ state: 'hidden' });
    expect((await serviceOf('blog')).realServers.length).toBe(1);
  });

  describe('deleting a service that has connections', () => {
    beforeAll(async () => {
      const spec = { protocol: 'tcp', address: '192.0.2.83', port: 80 };
      const realServers = [{ spec: { address: '10.77.0.31' } }, { spec: { address: '10.77.0.32' } }];
      await admin.post('/virtual-services', { name: 'old', createAddress: true, spec, realServers });
      director.connections.set('10.77.0.31', 6);
    });

    it('keeps the input while the page refreshes on a slow device', async () => {
      await open('old');
      const slow = await page.context().newCDPSession(page);
      try {
        await slow.send('Emulation.setCPUThrottlingRate', { rate: 4 });
        await page.route(TRIED, slowly);
        await button('Delete').click();
        await dialog().getByLabel('Drain time limit').selectOption('0');
        const name = dialog().getByLabel('Type old to confirm');
        await name.fill('ol');
        await dialog().getByText('Clients will no longer be able to reach old.').waitFor();
        const patched = admin.patch(`/virtual-services/${(await serviceOf('old')).id}`, { tags: ['renewed'] });
        await Promise.all([page.waitForResponse(TRIED), patched]);
        await page.keyboard.type('d');
        expect(await name.inputValue()).toBe('old');
        expect(await dialog().getByLabel('Drain time limit').inputValue()).toBe('0');
        await page.keyboard.press('Enter');
        await dialog().waitFor({ state: 'hidden' });
      } finally {
        await page.unroute(TRIED);
        await slow.send('Emulation.setCPUThrottlingRate', { rate: 1 });
      }
    });

    it('shows the drain’s progress, cancels it, and deletes automatically when no connection is left', async () => {
      const card = page.locator('.drain');
      await card.getByRole('heading', { name: /^Drain old and delete it/ }).waitFor();
      await card.getByText('1 of 2 empty').waitFor();
      await card.getByText('6 active, 0 inactive, 0 persistent clients').waitFor();
      await expectFit(page, 'drain-service');
      await button('Cancel, do not delete').click();
      await card.waitFor({ state: 'hidden' });
      const closeWarning = page.getByRole('button', { name: /^Close Warning/ });
      await closeWarning.first().waitFor();
      // A success notification would have disappeared by then.
      await page.waitForTimeout(5_000);
      await closeWarning.first().click();
      await button('Delete').click();
      await dialog().getByText('Clients will no longer be able to reach old.').waitFor();
      expect(await dialog().getByLabel('Drain first, then delete').isChecked()).toBe(true);
      await dialog().getByText('192.0.2.83 stays as a free virtual IP').waitFor();
      const [typed, submit] = await Promise.all([
        dialog().getByLabel('Type old to confirm').boundingBox(),
        inDialog('Drain, then delete').boundingBox(),
      ]);
      expect((typed?.y ?? Infinity) + (typed?.height ?? 0)).toBeLessThan(submit?.y ?? 0);
      await expectFit(page, 'delete');
      expect(await inDialog('Drain, then delete').isDisabled()).toBe(true);
      await dialog().getByLabel('Type old to confirm').fill('old');
      await inDialog('Drain, then delete').click();
      await card.getByText('1 of 2 empty').waitFor();
      director.connections.set('10.77.0.31', 0);
      await page.getByRole('heading', { name: 'old was deleted' }).waitFor();
      expect((await services()).map(({ name }) => name)).not.toContain('old');
      const [list, revisions] = await Promise.all(
        ['All services', 'Revisions'].map((name) => page.getByRole('main').getByRole('link', { name }).boundingBox()),
      );
      expect((revisions?.x ?? 0) - (list?.x ?? 0) - (list?.width ?? 0)).toBeGreaterThan(8);
      await focusAt(page, 'old');
    });
  });

  it('deletes at once after the name is typed, despite a late impact preview or a concurrent edit', async () => {
    const { id } = await serviceOf('mail');
    await open('mail');
    await page.route(TRIED, slowly);
    await page.route(TRIED, outdated, { times: 1 });
    await button('Delete').click();
    await dialog().getByLabel('Delete now').check();
    await dialog().getByLabel('Also delete 192.0.2.82').check();
    await dialog().getByLabel('Type mail to confirm').fill('mail');
    await page.keyboard.press('Enter');
    await dialog().getByText('This will be submitted as soon as the impact is known').waitFor();
    expect((await admin.patch(`/virtual-services/${id}`, { spec: { scheduler: 'rr' } })).status).toBe(202);
    await page.getByRole('heading', { name: 'Load balancing', level: 1 }).waitFor();
    await focusAt(page, 'Load balancing');
    await page.unroute(TRIED);
    await eventually('the service to be gone', 10_000, async () =>
      (await services()).every(({ name }) => name !== 'mail'),
    );
    await eventually(
      'its virtual IP to be gone',
      PATIENCE_MS,
      async () => !JSON.stringify((await admin.get('/addresses')).body).includes('192.0.2.82'),
    );
  });

  it('edits and deletes many services at once', async () => {
    const persistence = { timeoutSeconds: 60, prefixLength: 24 };
    await admin.patch(`/virtual-services/${(await serviceOf('blog')).id}`, { spec: { persistence } });
    await page.goto('/panel/services');
    await page.getByLabel('Select blog').check();
    await page.getByLabel('Select portal').check();
    await button('Edit selected').click();
    await dialog().getByLabel('Persistence').selectOption('3600');
    await inDialog('Save').click();
    await dialog().waitFor({ state: 'hidden' });
    expect(await serviceOf('blog')).toMatchObject({ spec: { persistence: { ...persistence, timeoutSeconds: 3600 } } });
    await page.getByLabel('Select blog').check();
    await page.getByLabel('Select portal').check();
    await button('Delete selected services').click();
    await dialog().getByText('tcp 192.0.2.81:80').waitFor();
    await dialog().getByLabel('Type delete to confirm').fill('delete');
    await inDialog('Delete 2 services').click();
    await dialog().waitFor({ state: 'hidden' });
    expect((await services()).map(({ name }) => name)).toEqual(['shop']);
  });

  it('lists revisions, compares and restores them', async () => {
    await page.goto('/panel/revisions');
    await page.getByRole('button', { name: 'Actions for revision 1', exact: true }).waitFor();
    await page.getByText('shop: scheduler wlc → rr').waitFor();
    await page.getByText('Apply 2 changes').last().waitFor();
    await expectFit(page, 'revisions');
    const newest = page.getByRole('button', { name: /^Actions for revision/ }).first();
    await newest.click();
    await page.getByRole('menuitem', { name: 'Show changes' }).click();
    await dialog()
      .getByRole('grid', { name: /^Differences between revisions/ })
      .getByText('removed')
      .first()
      .waitFor();
    await inDialog('Close').last().click();
    await newest.click();
    await page.getByRole('menuitem', { name: 'Undo' }).click();
    await dialog().getByText('ipvsadm -A -t 192.0.2.81:80').first().waitFor();
    await inDialog('Undo').click();
    await dialog().waitFor({ state: 'hidden' });
    expect((await services()).map(({ name }) => name).sort()).toEqual(['blog', 'portal', 'shop']);
  });

  it('imports an existing configuration, shows what would change, and skips a service', async () => {
    await page.goto('/panel/imports');
    await button('Import a configuration').first().click();
    await dialog().getByLabel('Source').selectOption('ipvsadm-save');
    await dialog()
      .getByLabel('Text')
      .fill('-A -t 192.0.2.200:80 -s rr\n-a -t 192.0.2.200:80 -r 10.77.0.31:80 -m -w 1\n');
    await inDialog('Import').click();
    await page.getByText('Not in the kernel').waitFor();
    await page.getByText('ipvsadm -A -t 192.0.2.200:80 -s rr').waitFor();
    await expectFit(page, 'imports');
    await button('Skip').click();
    await button('Watch again').click();
    await button('Adopt').click();
    await dialog().getByText('No director has this service yet').waitFor();
    await dialog().getByRole('textbox', { name: 'Name' }).fill('taken-over');
    await inDialog('Adopt').click();
    await dialog().waitFor({ state: 'hidden' });
    expect((await serviceOf('taken-over')).key).toBe('tcp 192.0.2.200:80');

    await button('Import a configuration').first().click();
    await dialog().getByLabel('Source').selectOption('ipvsadm-save');
    await dialog().getByLabel('Text').fill('-A -t 192.0.2.200:80 -s wlc\n');
    await inDialog('Import').click();
    await page.getByRole('link', { name: 'Open taken-over' }).waitFor();
    expect(await button('Adopt').count()).toBe(0);
    await expectFit(page, 'imports-taken');
  });

  it.each(['services', 'operations', 'revisions', 'commands', 'events', 'audit', 'addresses', 'nodes'])(
    'keeps the table of %s inside a tablet and a small laptop',
    async (path) => {
      await page.goto(`/panel/${path}`);
      await page.locator('tbody tr').first().waitFor();
      for (const width of [768, 1280]) {
        await resize(page, width, 800);
        await expect
          .poll(() =>
            page.evaluate(
              `(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)(document.querySelector('.column-table'))`,
            ),
          )
          .toBe(0);
      }
      await takePicture(page, `table-${path}`);
    },
  );

  it('scrolls and filters 10,000 real servers, and renders only the visible ones', async () => {
    await page.route('**/api/v1/virtual-services?*', manyServers);
    await page.goto('/panel/services');
    await page.getByRole('tab', { name: 'Real servers' }).click();
    await page.getByText(/^100\d\d servers$/).waitFor();
    const rows = page.locator('.long-row');
    expect(await rows.count()).toBeLessThan(80);
    await page.evaluate(`document.querySelector('.long-table').scrollTo(0, 1e9)`);
    await page.getByText('10.99.39.15:').waitFor();
    const isInOrder = `[...document.querySelectorAll('.long-row')].every((row, at, [first]) => row.ariaRowIndex - first.ariaRowIndex === at)`;
    await expect.poll(() => page.evaluate(isInOrder)).toBe(true);
    expect(await rows.count()).toBeLessThan(80);
    const filter = page.getByLabel('Find by address, node, state or method');
    await filter.fill('10.99.7.100');
    await page.getByText(/^1 of 100\d\d servers$/).waitFor();
    await page.getByText('10.99.7.100:').waitFor();
    await filter.fill('10.99.');
    await button('Server').dblclick();
    await page.locator('[aria-rowindex="2"]').getByText('10.99.39.15:').waitFor();
    await takePicture(page, 'table-long');
    expect(new URL(page.url()).search).toBe('?list=servers&servers-find=10.99.&servers-sort=-server');
    await filter.fill('');
    await page.getByText(/^100\d\d servers$/).waitFor();
    await page.unroute('**/api/v1/virtual-services?*');
  });

  it('adds an HTTP service on three nodes in six clicks, and keeps the draft across a reload', async () => {
    await admin.post('/addresses', { spec: { address: '192.0.2.99', prefixLength: 24 } }, { prefer: 'wait=10' });
    await addNodes(stores, ['10.77.0.41', '10.77.0.42', '10.77.0.43']);
    await page.goto('/panel/services');
    await button('Add service').click();
    await page.getByText('HTTP', { exact: true }).click();
    for (const node of ['node-41', 'node-42']) await flip(node);
    await page.reload();
    await page.getByText('Your earlier draft has been restored.').waitFor();
    await page.goBack();
    await page.getByRole('heading', { name: 'Load balancing', level: 1 }).waitFor();
    await page.goForward();
    await page.getByText('Your earlier draft has been restored.').waitFor();
    await takePicture(page, 'wizard-draft');
    await page.getByLabel('Method of node-41').selectOption({ label: 'NAT (masquerading)' });
    await page.getByLabel('Port of node-41').fill('8080');
    await flip('node-43');
    await page.getByText(/^http at 192\.0\.2\.\d+ port 80: 3 servers\.$/).waitFor();
    expect((await button('Create').boundingBox())?.y).toBeLessThan(800);
    await button('Create').click();
    await page.getByRole('heading', { name: 'http', exact: true, level: 1 }).waitFor();
    expect((await serviceOf('http')).realServers.map(({ spec }) => spec.port).sort()).toEqual([80, 80, 8080]);
    await page.goto('/panel/services/new');
    await page.getByText('Still missing: a name.').waitFor();
  });

  it('finds a virtual IP among many by its description', async () => {
    for (let host = 111; host <= 119; host += 1) {
      await admin.post('/addresses', { spec: { address: `192.0.2.${host}`, description: `Customer ${host}` } });
    }
    await page.goto('/panel/services/new');
    const choice = page.getByRole('combobox', { name: /^Virtual IP/ });
    await page.getByLabel('Filter virtual IPs').fill('customer 117');
    await choice.selectOption('192.0.2.117');
    await expect
      .poll(() => choice.locator('option').allInnerTexts())
      .toEqual(['192.0.2.117 (Customer 117)', 'A new virtual IP']);
    await takePicture(page, 'wizard-addresses');
  });

  it('stops all balancing after a confirmation, and starts it again', async () => {
    const notice = page.getByText('No director forwards any traffic.');
    await page.goto('/panel/services');
    await button('Stop balancing').click();
    await dialog().getByRole('textbox').fill('stop');
    await inDialog('Stop balancing').click();
    await dialog().waitFor({ state: 'detached' });
    await notice.waitFor();
    await expectFit(page, 'balancing-stopped');
    await button('Start balancing').press('Enter');
    await inDialog('Start balancing').click();
    await notice.waitFor({ state: 'detached' });
  });
});
