import { createServer, type Server } from 'node:http';
import { generateSync } from 'otplib';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { type ApiClient, problemOf } from '../../e2e/harness/api-client.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import type { Stores } from '../../e2e/harness/stores.js';
import {
  logInAs,
  openBrowser,
  originOf,
  PATIENCE_MS,
  axeFaults,
  takePicture,
  tellPageOnFailure,
} from '../../shared/clients/browser.js';
import { LackingDirector } from '../harness/lacking-director.js';

const OWN = 'a password of their own';
/** A setting that the director's kernel does not have. */
const LACKING = 'est_nice';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let director: LackingDirector;
let receiver: Server;
let browser: Browser;
let context: BrowserContext;
let page: Page;

beforeAll(async () => {
  cluster = await TestCluster.start({
    redisTls: queueTls,
    settings: {
      DIRECTORATE_SESSION_IDLE_MINUTES: '30',
      DIRECTORATE_WEBHOOK_NETWORKS: '127.0.0.0/8',
    },
  });
  ({ stores, manager, admin } = cluster);
  await admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '192.0.2.10' } });
  const spec = { protocol: 'tcp', address: '192.0.2.80', port: 80 };
  await admin.post('/virtual-services', { name: 'shop', createAddress: true, spec });
  director = await LackingDirector.join(manager, stores, LACKING);
  receiver = createServer((request, response) => {
    request.resume();
    response.writeHead(204).end();
  }).listen(0, '127.0.0.1');
  browser = await openBrowser();
  context = await newContext();
  page = await context.newPage();
  page.setDefaultTimeout(PATIENCE_MS);
  await logInAs(page, 'admin', 'a password for tests only');
  await page.getByRole('heading', { name: 'Dashboard' }).waitFor();
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  receiver.close();
  await director.leave();
  await cluster.stop();
});

const newContext = (): Promise<BrowserContext> =>
  browser.newContext({ viewport: { width: 1280, height: 900 }, baseURL: originOf(manager.server) });

/** Opens a separate page for another user. */
async function inOwnBrowser(work: (on: Page) => Promise<void>): Promise<void> {
  const other = await newContext();
  try {
    await work(await other.newPage());
  } finally {
    await other.close();
  }
}

const row = (on: Page, name: string) => on.getByRole('row').filter({ hasText: name });

async function act(on: Page, name: string, action: string): Promise<void> {
  await on.getByRole('button', { name: `Actions: ${name}` }).click();
  await on.getByRole('menuitem', { name: action, exact: true }).click();
}

/** Returns the value of a copy-to-clipboard field. */
const copied = (on: Page, label: string): Promise<string> =>
  on.getByRole('textbox', { name: label, exact: true }).inputValue();

async function makeUser(name: string, role: string): Promise<void> {
  await admin.post('/users', { name, password: 'good for one log-in', spec: { role } });
  await manager.firstLogIn(name, 'good for one log-in', OWN);
}

describe('a token', () => {
  it('is shown once, works within its scopes, and is refused as soon as it is revoked', async () => {
    await page.goto('/panel/tokens');
    await page.getByRole('button', { name: 'Create a token' }).first().click();
    await page.getByLabel('Name').fill('ci-deploy');
    await page.getByLabel('Allowed networks').fill('127.0.0.0/8');
    expect(await axeFaults(page)).toEqual([]);
    await takePicture(page, 'token-form');
    await page.getByRole('button', { name: 'Create the token' }).click();
    await page.getByRole('heading', { name: 'Token ci-deploy' }).waitFor();
    const secret = await copied(page, 'Token');
    expect(await axeFaults(page)).toEqual([]);
    await takePicture(page, 'token-secret');
    await page.getByRole('button', { name: 'I have saved it' }).click();
    expect(await page.content()).not.toContain(secret);
    const token = admin.with(secret);
    expect((await token.get('/nodes')).status).toBe(200);
    expect(problemOf(await token.post('/addresses', { spec: { address: '192.0.2.81' } })).code).toBe('forbidden');
    await page.reload();
    await row(page, 'ci-deploy').getByText('ago').waitFor();
    await page.getByRole('button', { name: 'Revoke ci-deploy' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
    await page.getByText('Token revoked').waitFor();
    await page.getByRole('heading', { name: 'No tokens yet' }).waitFor();
    expect(problemOf(await token.get('/nodes'))).toMatchObject({ status: 401, code: 'unauthenticated' });
  });

  it('can have all scopes of its user', async () => {
    await page.goto('/panel/tokens');
    await page.getByRole('button', { name: 'Create a token' }).first().click();
    await page.getByLabel('Name').fill('everything');
    await page.getByRole('dialog').getByRole('combobox').first().selectOption('all');
    await takePicture(page, 'token-all-scopes');
    await page.getByRole('button', { name: 'Create the token' }).click();
    await page.getByRole('button', { name: 'I have saved it' }).click();
    await row(page, 'everything').getByText('All scopes of its user').waitFor();
    await takePicture(page, 'token-list');
    expect((await admin.get('/tokens')).body).toMatchObject({ items: [{ spec: { allScopes: true } }] });
  });
});

describe('a user', () => {
  it('is added with a one-time password, replaces it, is granted a service, disabled and deleted', async () => {
    await page.goto('/panel/users');
    await page.getByRole('button', { name: 'Add a user' }).click();
    await page.getByLabel('User name').fill('ada');
    await page.getByLabel('Full name').fill('Ada Lovelace');
    await takePicture(page, 'user-form');
    await page.getByRole('button', { name: 'Add the user' }).click();
    await page.getByRole('heading', { name: 'ada can log in now' }).waitFor();
    const oneTime = await copied(page, 'One-time password');
    await takePicture(page, 'user-secret');
    await page.getByRole('button', { name: 'I have saved it' }).click();
    await row(page, 'ada').getByText('One-time password').waitFor();
    await inOwnBrowser(async (own) => {
      await logInAs(own, 'ada', oneTime);
      await own.getByLabel('New password, at least 12 characters').and(own.locator(':focus')).fill('too short');
      await own.getByText('Too short by 3 characters.').waitFor();
      await own.getByLabel('New password again').fill('another');
      await own.getByText('The passwords do not match.').waitFor();
      await own.getByLabel('New password, at least 12 characters').fill(OWN);
      await own.getByLabel('New password again').fill(OWN.slice(0, -1));
      await own.getByRole('button', { name: 'Set the password' }).click();
      await own.getByText('The passwords do not match.').waitFor();
      await own.getByLabel('New password again').fill(OWN);
      await own.getByRole('button', { name: 'Set the password' }).click();
      await own.getByRole('heading', { name: 'Dashboard' }).waitFor();
    });
    await page.reload();
    await row(page, 'ada').getByText('Active').waitFor();
    await act(page, 'ada', 'Grants');
    await page.getByLabel('Add a service, a node or a site').selectOption({ label: 'shop' });
    expect(await axeFaults(page)).toEqual([]);
    await takePicture(page, 'user-grants');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await page.getByText('User saved').first().waitFor();
    const ada = await manager.logIn('ada', OWN);
    expect((await ada.get('/users/me/grants')).body).toMatchObject({ items: [{ scopes: ['services:write'] }] });
    await act(page, 'ada', 'Disable');
    await page.getByRole('dialog').getByRole('button', { name: 'Disable' }).click();
    await row(page, 'ada').getByText('Disabled').waitFor();
    expect((await ada.get('/users/me')).status).toBe(401);
    await act(page, 'ada', 'Delete');
    const remove = page.getByRole('dialog').getByRole('button', { name: 'Delete' });
    expect(await remove.isDisabled()).toBe(true);
    await page.getByLabel('Type ada to confirm').fill('ada');
    await takePicture(page, 'user-delete');
    await remove.click();
    await page.getByText('User deleted').waitFor();
    await row(page, 'ada').waitFor({ state: 'detached' });
  });

  it('is allowed to rotate tokens', async () => {
    await makeUser('deployer', 'operator');
    await page.goto('/panel/users');
    await act(page, 'deployer', 'Edit');
    await page.getByLabel('Allow token rotation').check();
    expect(await axeFaults(page)).toEqual([]);
    await takePicture(page, 'user-rotation');
    await page.setViewportSize({ width: 360, height: 900 });
    await takePicture(page, 'user-rotation-narrow');
    await page.setViewportSize({ width: 1280, height: 900 });
    await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect((await admin.get('/users?name=deployer')).body).toMatchObject({
      items: [{ spec: { mayRotateTokens: true } }],
    });
  });

  it('who is locked out gets a message, is shown as locked, and can be unlocked', async () => {
    await makeUser('guessed', 'viewer');
    // The first lock lasts five seconds, which a busy host may need to render a page. This lock lasts for minutes.
    await manager.query(`UPDATE app_user SET failed_log_ins = 11 WHERE name = 'guessed'`);
    await inOwnBrowser(async (own) => {
      const answer = own.waitForResponse(/sessions$/);
      await logInAs(own, 'guessed', 'wrong');
      await answer;
      await logInAs(own, 'guessed', OWN);
      await own.getByText('Too many failed logins').waitFor();
      await takePicture(own, 'lock-out');
      await page.goto('/panel/users');
      await row(page, 'guessed').getByText('Locked out').waitFor();
      await act(page, 'guessed', 'Unlock');
      await row(page, 'guessed').getByText('Active').waitFor();
      await logInAs(own, 'guessed', OWN);
      await own.getByRole('heading', { name: 'Dashboard' }).waitFor();
    });
  });

  it('with read-only access sees a notice, and is offered no forbidden action', async () => {
    await makeUser('looker', 'viewer');
    await inOwnBrowser(async (own) => {
      await logInAs(own, 'looker', OWN);
      await own.getByRole('heading', { name: 'Dashboard' }).waitFor();
      await own.goto('/panel/policies');
      await own.getByText('Read only').waitFor();
      await own.getByText('Used in full by').waitFor();
      expect(await own.getByRole('main').getByRole('button').allInnerTexts()).toEqual([]);
      expect(await own.getByRole('link', { name: 'Users' }).count()).toBe(0);
      await takePicture(own, 'viewer');
      await own.goto('/panel/settings');
      expect(await own.getByLabel('Services per change').isDisabled()).toBe(true);
      await own.goto('/panel/services/new');
      await own.getByText('This is for operators and admins.').waitFor();
      for (const path of ['settings/webhooks', 'users']) {
        await own.goto(`/panel/${path}`);
        await own.getByText('This is for admins only.').waitFor();
      }
      await own.keyboard.press('Control+k');
      await own.getByRole('combobox').fill('add node');
      await own.getByText('Nothing matches').waitFor();
      await own.getByRole('combobox').fill('log out');
      await own.getByRole('option', { name: 'Log out' }).waitFor();
      expect(await axeFaults(own)).toEqual([]);
    });
  });
});

describe('a second factor', () => {
  it('is set up with a QR code, required at login, and reset by an admin', async () => {
    await makeUser('careful', 'operator');
    await inOwnBrowser(async (own) => {
      await logInAs(own, 'careful', OWN);
      await own.getByRole('heading', { name: 'Dashboard' }).waitFor();
      await own.goto('/panel/account');
      await own.getByRole('button', { name: 'Set up' }).click();
      await own.getByLabel('Current password').fill(OWN);
      await own.getByRole('button', { name: 'Continue' }).click();
      await own.getByRole('img', { name: 'QR code for the authenticator app' }).waitFor();
      expect(await axeFaults(own)).toEqual([]);
      await takePicture(own, 'second-factor');
      const link = (await own.getByRole('link', { name: 'Open the app on this device' }).getAttribute('href')) ?? '';
      const secret = new URL(link).searchParams.get('secret') ?? '';
      const now = Math.floor(Date.now() / 1000);
      await own.getByLabel('Six-digit code from the app').fill(generateSync({ secret, epoch: now }));
      await own.getByRole('button', { name: 'Turn on' }).click();
      await own.getByRole('heading', { name: 'Your recovery codes' }).waitFor();
      await takePicture(own, 'recovery-codes');
      await own.getByRole('button', { name: 'I have saved it' }).click();
      await own.getByText('On: logging in requires a code').waitFor();
      await own.getByRole('button', { name: 'careful' }).click();
      await own.getByRole('menuitem', { name: 'Log out' }).click();
      await own.getByRole('button', { name: 'Log in' }).waitFor();
      await logInAs(own, 'careful', OWN);
      await own.getByLabel('Code').fill(generateSync({ secret, epoch: now + 30 }));
      await own.getByRole('button', { name: 'Log in' }).click();
      await own.getByRole('heading', { name: 'Dashboard' }).waitFor();
    });
    await page.goto('/panel/users');
    await act(page, 'careful', 'Reset the second factor');
    await page.getByRole('dialog').getByRole('button', { name: 'Reset the second factor' }).click();
    await page.getByText('The second factor is off').waitFor();
    expect((await manager.logIn('careful', OWN)).token).not.toBeNull();
  });
});

describe('undoing a change', () => {
  it('is offered for half a minute', async () => {
    await inOwnBrowser(async (own) => {
      await own.clock.install();
      await logInAs(own, 'admin', 'a password for tests only');
      await own.getByRole('link', { name: 'Addresses' }).click();
      await own.getByRole('button', { name: 'Add address' }).click();
      await own.getByRole('textbox', { name: /^Address/ }).fill('192.0.2.77');
      await own.keyboard.press('Enter');
      await own.getByRole('button', { name: 'Undo' }).waitFor();
      await own.clock.fastForward('00:31');
      await own.getByRole('button', { name: 'Undo' }).waitFor({ state: 'detached', timeout: 20_000 });
    });
  });
});

describe('an idle page', () => {
  it('warns, stays logged in on request, and logs out when nobody responds', async () => {
    await inOwnBrowser(async (own) => {
      await own.clock.install();
      await logInAs(own, 'admin', 'a password for tests only');
      await own.getByRole('heading', { name: 'Dashboard' }).waitFor();
      await own.clock.fastForward('28:30');
      await own.getByRole('heading', { name: 'Are you still there?' }).waitFor();
      await takePicture(own, 'timeout');
      await own.getByRole('button', { name: 'Stay logged in' }).click();
      await own.getByRole('heading', { name: 'Are you still there?' }).waitFor({ state: 'detached' });
      await own.clock.fastForward('31:00');
      await own.getByRole('button', { name: 'Log in' }).waitFor();
      expect(await context.cookies()).toHaveLength(1);
    });
  });
});

describe('events that arrive while the user is reading', () => {
  it('are held back, counted, and shown on request', async () => {
    await page.goto('/panel/events');
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByText('Paused – 0 new events').waitFor();
    const [service] = ((await admin.get('/virtual-services')).body as { items: { id: string }[] }).items;
    await manager.query(
      `INSERT INTO event (at, type, severity, subject_type, subject_id, subject_name, message)
       VALUES (now(), 'service-changed', 'warning', 'virtual-service', '${String(service?.id)}', 'shop', 'Somebody looked at it.')`,
    );
    await page.getByText('Paused – 1 new event').waitFor();
    await page.getByRole('button', { name: 'Show new events' }).click();
    await page.getByText('Somebody looked at it.').waitFor();
    await page.getByLabel('Kind').selectOption('foreign-found');
    await page.getByText('No matching events').waitFor();
    await page.reload();
    await page.getByText('No matching events').waitFor();
  });
});

describe('settings', () => {
  const saved = async (path: string): Promise<unknown> => (await admin.get(path)).body;

  it('for change control are edited where they are explained', async () => {
    await page.goto('/panel/settings');
    await page.getByLabel('Services per change').fill('7');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await page.getByText('Saved').waitFor();
    expect(await saved('/change-control')).toMatchObject({ spec: { maxServices: 7 } });
    await page.getByLabel('Services per change').fill('-1');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await page.getByText('must not be less than').first().waitFor();
    await page.locator('.pf-m-toast').getByText('Saved').waitFor({ state: 'detached' });
  });

  it('for the kernel show what a kernel lacks, with the name of the director', async () => {
    await page.goto('/panel/settings/directors');
    await page.getByText('Current value: 900 s (in use).').waitFor();
    await page.goto('/panel/settings/kernel');
    await page.getByText('1 (in use)').first().waitFor();
    await page.getByText('Not supported by the kernel of director-1.').waitFor();
    expect(await page.getByRole('button', { name: `Edit ${LACKING}` }).getAttribute('aria-disabled')).toBe('true');
    await page.getByRole('button', { name: 'Edit expire_nodest_conn' }).click();
    await page.getByLabel('Value').fill('0');
    await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
    await row(page, 'expire_nodest_conn').getByText('set here').waitFor();
    expect(await saved('/director-settings')).toMatchObject({ spec: { kernel: { expire_nodest_conn: '0' } } });
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
    await row(page, 'expire_nodest_conn').getByText('set here').waitFor({ state: 'detached' });
  });

  it('for webhooks show the secret once, send a test and show the response', async () => {
    await page.goto('/panel/settings/webhooks');
    await page.getByRole('button', { name: 'Add a webhook' }).click();
    await page.getByLabel('Name').fill('chat');
    await page.getByLabel('URL').fill(`${originOf(receiver)}/hook`);
    await page.getByRole('button', { name: 'Add the webhook' }).click();
    expect(await copied(page, 'Signing secret')).toMatch(/^whsec_/);
    await page.getByRole('button', { name: 'I have saved it' }).click();
    await act(page, 'chat', 'Send a test');
    await page.getByText('HTTP 204').waitFor();
    expect(await axeFaults(page)).toEqual([]);
    await takePicture(page, 'webhook-deliveries');
  });
});

describe('a policy', () => {
  it('is created from what the kernels support, made the default, and deleted', async () => {
    await page.goto('/panel/policies');
    await page.getByRole('button', { name: 'Create a policy' }).click();
    await page.getByLabel('Name').fill('sticky');
    await page.getByRole('combobox', { name: 'Scheduler' }).selectOption('rr');
    await page.getByLabel('Persistence').selectOption({ label: '30 minutes' });
    expect(await axeFaults(page)).toEqual([]);
    await takePicture(page, 'policy-form');
    await page.getByRole('dialog').getByRole('button', { name: 'Create the policy' }).click();
    await page.getByText('same server for 30 min').waitFor();
    await act(page, 'sticky', 'Edit');
    await page.getByLabel('Description').fill('shops');
    const { items } = (await admin.get('/policies')).body as { items: { id: string; name: string }[] };
    const path = `/policies/${items.find(({ name }) => name === 'sticky')?.id ?? ''}`;
    await admin.patch(path, { spec: { scheduler: 'wlc' } });
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText('scheduler: rr → wlc').waitFor();
    await page.getByRole('button', { name: 'Keep both changes' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect((await admin.get(path)).body).toMatchObject({ spec: { description: 'shops', scheduler: 'wlc' } });
    await act(page, 'sticky', 'Make default');
    await page.getByRole('dialog').getByRole('button', { name: 'Make default' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect((await admin.get('/policies/default')).body).toMatchObject({ name: 'sticky' });
    await act(page, 'default', 'Make default');
    await page.getByRole('dialog').getByRole('button', { name: 'Make default' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await act(page, 'sticky', 'Delete');
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('button', { name: 'Actions: sticky' }).waitFor({ state: 'detached' });
  });
});

describe('metrics', () => {
  it('have a table beside each chart, for keyboards and screen readers', async () => {
    await page.goto('/panel/metrics');
    const chart = page.getByRole('figure', { name: 'Bytes per second' });
    await chart.getByRole('button', { name: 'Table' }).focus();
    await page.keyboard.press('Enter');
    await chart.getByRole('columnheader', { name: 'from clients' }).waitFor();
    expect(await axeFaults(page)).toEqual([]);
    await page.getByLabel('Source', { exact: true }).selectOption({ label: 'shop' });
    await page.getByRole('button', { name: '7 days' }).click();
    await page.getByText('One value per 1').waitFor();
  });
});
