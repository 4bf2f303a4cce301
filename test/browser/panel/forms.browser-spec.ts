import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { playCluster, type PlayedCluster } from '../harness/played-cluster.js';

let admin: PlayedCluster['admin'];
let manager: PlayedCluster['manager'];
let page: PlayedCluster['page'];
let stop: PlayedCluster['stop'];

const button = (name: string) => page.getByRole('button', { name, exact: true });
const dialog = () => page.getByRole('dialog');
const field = (name: string | RegExp) => page.getByRole('textbox', { name });
const firstOf = async (path: string) => ((await admin.get(path)).body as { items: [{ id: string }] }).items[0].id;

beforeAll(async () => {
  ({ admin, manager, page, stop } = await playCluster({ shop: '192.0.2.80' }));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(() => stop());

/** Another user changes the object, and the page reloads it. */
async function meanwhile(method: 'patch' | 'put', path: string, body: object): Promise<void> {
  expect((await admin[method](path, body)).status).toBeLessThan(300);
  const read = page.waitForResponse((answer) => answer.url().includes('/api/v1/health'));
  await admin.patch(`/virtual-services/${await firstOf('/virtual-services')}`, { tags: [`t${Date.now()}`] });
  await read;
}

async function keepBoth(theirs: string, save = button('Save'), look?: () => Promise<void>): Promise<void> {
  await save.click();
  await page.getByRole('listitem').getByText(theirs).waitFor();
  await look?.();
  const saved = page.waitForResponse(
    (answer) => answer.request().method() !== 'GET' && !answer.url().includes('dryRun=true'),
  );
  await button('Keep both changes').click();
  expect((await saved).ok()).toBe(true);
}

describe('two users who edit the same object see each other’s change, and keep both', () => {
  it('for a node', async () => {
    const path = `/nodes/${await firstOf('/nodes')}`;
    await page.goto(`/panel${path}`);
    await page.getByRole('button', { name: /^Edit/ }).click();
    await field('Tags').fill('rack-1');
    await meanwhile('patch', path, { name: 'front' });
    await page.getByRole('heading', { name: 'Edit front' }).waitFor();
    await keepBoth('Name: director-1 → front', button('Save'), () => expectFit(page, 'conflict-node'));
    expect((await admin.get(path)).body).toMatchObject({ name: 'front', tags: ['rack-1'] });
  });

  it('for a user', async () => {
    await admin.post('/users', { name: 'night', password: 'good for one log-in', spec: { role: 'viewer' } });
    const path = `/users/${await firstOf('/users?q=night')}`;
    await page.goto('/panel/users');
    await button('Actions: night').click();
    await page.getByRole('menuitem', { name: 'Edit' }).click();
    await field('Full name').fill('Night shift');
    await meanwhile('patch', path, { spec: { role: 'operator' } });
    await keepBoth('Role: viewer → operator', button('Save'), () =>
      page.getByText(/admin changed it .* ago/).waitFor(),
    );
    expect((await admin.get(path)).body).toMatchObject({ spec: { role: 'operator', displayName: 'Night shift' } });
  });

  it('for the alarm recipients', async () => {
    await page.goto('/panel/alarms');
    await page.getByRole('button', { name: 'Notifications' }).click();
    await dialog()
      .getByLabel(/^Sender/)
      .fill('NOC');
    await meanwhile('patch', '/alarms/notification', { spec: { phones: ['+447700900123'] } });
    await keepBoth('447700900123');
    expect((await admin.get('/alarms/notification')).body).toMatchObject({
      spec: { sender: 'NOC', phones: ['447700900123'] },
    });
  });

  it('of the mail server for alarms', async () => {
    await page.goto('/panel/alarms');
    await page.getByRole('button', { name: 'Notifications' }).click();
    await field('E-mail to').fill('admin@shop.example');
    await field('Mail server').fill('127.0.0.1');
    await field('E-mail from').fill('directorate@shop.example');
    await dialog().getByLabel('Encryption').selectOption('starttls');
    await field('SMTP user name').fill('alarms');
    await dialog().getByLabel('SMTP password').fill('pa55word');
    await meanwhile('patch', '/alarms/notification', { spec: { enabled: false, phones: ['+447700900124'] } });
    await expectFit(page, 'alarm-mail-server');
    await keepBoth('447700900124');
    expect((await admin.get('/alarms/notification')).body).toMatchObject({
      spec: { phones: ['447700900124'], mail: { port: 587, tls: 'starttls', userName: 'alarms' } },
    });
  });

  it('for change control', async () => {
    await page.goto('/panel/settings');
    await page.getByLabel('Services per change').fill('7');
    await meanwhile('patch', '/change-control', { spec: { maxServices: 9, maxServers: 99 } });
    await keepBoth('→ 99');
    expect((await admin.get('/change-control')).body).toMatchObject({ spec: { maxServices: 7, maxServers: 99 } });
  });

  it('for a user source', async () => {
    await page.goto('/panel/settings/users');
    const form = page.getByRole('form').first();
    await form.getByRole('textbox').nth(2).fill('cn=reader,dc=example');
    await meanwhile('patch', '/user-sources', { spec: { ldap: { baseDn: 'dc=example' } } });
    await keepBoth('→ dc=example', form.getByRole('button', { name: 'Save' }));
    expect((await admin.get('/user-sources')).body).toMatchObject({
      spec: { ldap: { bindDn: 'cn=reader,dc=example', baseDn: 'dc=example' } },
    });
  });

  it('for the cluster setup', async () => {
    await page.goto('/panel/set-up');
    await field(/name/i).fill('shops');
    const spec = { topology: 'two-nic', quorumIp: '10.77.0.1', minHealthyNodes: 2 };
    await meanwhile('put', '/cluster', { name: 'main', spec });
    await keepBoth('Min healthy nodes: – → 2');
    expect((await admin.get('/cluster')).body).toMatchObject({ name: 'shops', spec });
  });
});

describe('grants, which are saved whole,', () => {
  it('do not silently overwrite another user’s change', async () => {
    const path = `/users/${await firstOf('/users?q=night')}/grants`;
    await page.goto('/panel/users');
    await button('Actions: night').click();
    await page.getByRole('menuitem', { name: 'Grants' }).click();
    await page.getByLabel('Add a service, a node or a site').selectOption({ label: 'shop' });
    await admin.put(path, { items: [{ resource: 'node', id: await firstOf('/nodes'), scopes: ['nodes:write'] }] });
    await button('Save').click();
    await page.getByText('Node front: – → nodes:write').waitFor();
    await button('Save mine instead').click();
    await dialog().waitFor({ state: 'detached' });
    expect((await admin.get(path)).body).toMatchObject({ items: [{ resource: 'virtual-service' }] });
  });
});

describe('a change that failed', () => {
  it('stays on the screen, however many follow it', async () => {
    const error = { code: 'apply-failed', message: 'The director refused it.' };
    await page.goto('/panel/addresses');
    await page.route(
      '**/api/v1/addresses?dryRun=false*',
      async (route) => {
        const { operation } = (await (await route.fetch()).json()) as { operation: { id: string } };
        const failed = { ...operation, state: 'failed', error, finishedAt: new Date().toISOString() };
        await page.route(`**/operations/${operation.id}`, (again) => again.fulfill({ json: failed }));
        await route.fulfill({ status: 202, json: { operation: failed } });
      },
      { times: 1 },
    );
    for (const last of [11, 12, 13, 14, 15]) {
      await button('Add address').click();
      await field(/^Address/).fill(`192.0.2.1${last}`);
      await page.keyboard.press('Enter');
      await page.getByRole('row', { name: `192.0.2.1${last}` }).waitFor();
    }
    expect(await page.getByText(error.message).count()).toBe(1);
  });
});

describe('a field that loses focus', () => {
  it.each([
    ['sms/accounts', /^Add/, /^Name/, 'No Name!', /^Must/],
    ['users', 'Add a user', 'User name', 'admin', 'Is taken'],
    ['policies', /^(Add|Create|New)/, /^Name/, 'default', 'Is taken'],
    ['addresses', 'Add address', /^Address/, '192.0.2.999', /^Must be an IP/],
  ])('shows its error at once, until it is changed: %s', async (path, opener, name, wrong, fault) => {
    const before = (await admin.get('/audit')).text;
    await page.goto(`/panel/${path}`);
    await page.getByRole('main').getByRole('button', { name: opener }).first().click();
    await field(name).fill(wrong);
    await page.keyboard.press('Tab');
    await dialog().getByText(fault).waitFor();
    expect(await dialog().locator('[aria-invalid=true]').count()).toBe(1);
    await field(name).fill('other');
    await dialog().getByText(fault).waitFor({ state: 'detached' });
    expect((await admin.get('/audit')).text).toBe(before);
  });
});

describe('the virtual IP of a new service', () => {
  it('defaults to the first free one, and free ones are listed first, in order', async () => {
    await admin.post('/addresses', { spec: { address: '192.0.2.99' } });
    await page.goto('/panel/services/new');
    const choice = page.getByRole('combobox', { name: /^Virtual IP/ });
    await expect.poll(() => choice.inputValue()).toBe('192.0.2.99');
    const offered = await choice.locator('option').allTextContents();
    expect([...offered.slice(0, 2), offered.at(-2)]).toEqual([
      '192.0.2.99',
      '192.0.2.111',
      expect.stringMatching(/^192.0.2.80 .*shop/),
    ]);
  });

  it('gets a remark when no director is in its network', async () => {
    const remark = page.getByText('No director is in the network of');
    await manager.query(`UPDATE machine SET addresses = '[{"address": "10.77.0.2", "prefixLength": 24}]'`);
    await page.reload();
    await page.getByRole('combobox', { name: /^Virtual IP/ }).selectOption({ label: 'A new virtual IP' });
    await field(/^New virtual IP/).fill('203.0.113.9');
    await remark.waitFor();
    await field(/^New virtual IP/).fill('10.77.0.90');
    await remark.waitFor({ state: 'detached' });
  });

  it('is the one in the link, even with an older draft, until another is chosen', async () => {
    const choice = page.getByRole('combobox', { name: /^Virtual IP/ });
    await page.goto('/panel/services/new?address=192.0.2.112');
    await expect.poll(() => choice.inputValue()).toBe('192.0.2.112');
    await choice.selectOption('192.0.2.113');
    await page.waitForURL('**/services/new');
    await page.reload();
    await expect.poll(() => choice.inputValue()).toBe('192.0.2.113');
  });
});

describe('an error in the wizard', () => {
  it('disappears when the draft is changed', async () => {
    await page.goto('/panel/services/new?address=192.0.2.80');
    await field(/^Name/).fill('late');
    await page.getByRole('spinbutton', { name: /^Port/ }).fill('81');
    await page.getByText(/^late at 192/).waitFor();
    await admin.post('/virtual-services', { name: 'late', spec: { protocol: 'tcp', address: '192.0.2.80', port: 82 } });
    await button('Create').click();
    await page.getByText('Is taken').waitFor();
    await field(/^Name/).fill('later');
    await page.getByText(/^later at 192/).waitFor();
    expect(await page.getByText('Is taken').count()).toBe(0);
  });
});
