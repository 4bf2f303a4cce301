import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFailed } from 'vitest';
import { WEB_TOOL_UIDS, WEB_TOOLS } from '#libs/contracts';
import { inSandbox, SpawnRunner } from '#libs/host';
import { toolsDirectoryOf } from '#libs/sites';
import { asSiteUser } from '../../../apps/node-agent/src/shared/site-user.js';
import { requireAccepted } from '../../e2e/harness/hosting-provider.js';
import {
  CHROMIUM,
  logInAs,
  originOf,
  PATIENCE_MS,
  takePicture,
  tellPageOnFailure,
} from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { ToolCluster } from './tool-cluster.js';

const [ADMINER, WEBMAIL] = ['https://db.hosting.example/', 'https://webmail.hosting.example/'];
const PASSWORD = 'a password of the mailbox';
const NEW_PASSWORD = String.raw`größer "als" <b>'&%u+\0$`;
const SOON = { timeout: 120_000, interval: 1000 };

let tools: ToolCluster;
let browser: Browser;
let context: BrowserContext;
let page: Page;
const ids: Record<string, string> = {};

const admin = () => tools.cluster.admin;
const see = (text: string | RegExp) => page.getByText(text).filter({ visible: true }).first().waitFor();
/** In Roundcube, the name of a button starts with its icon. */
const press = (name: string) => page.getByRole('button', { name: new RegExp(`^\\W*${name}$`) }).click();
const readPage = (url: string) => page.goto(url).then(() => page.locator('body').innerText());
const createLink = async (database: string) =>
  ((await admin().post(`/databases/${ids[database]}/link`, {})).body as { url: string }).url;

async function switchAppServer(): Promise<void> {
  await page.waitForLoadState('networkidle');
  tools.switchAppServer();
}

async function runSql(statements: string): Promise<string> {
  await page.goto(`${ADMINER}shop/?db=shop_wp&sql=${encodeURIComponent(statements)}`);
  await switchAppServer();
  await Promise.all([page.waitForEvent('load'), press('Execute')]);
  return page.locator('#content').innerText();
}

async function logIn(name: string, password: string): Promise<void> {
  await context.clearCookies({ domain: 'webmail.hosting.example' });
  await page.goto(`${WEBMAIL}?_user=${name}@shop.example`);
  await page.locator('#rcmloginpwd').fill(password);
  await Promise.all([page.waitForEvent('load'), press('Login')]);
}

describe.runIf(process.getuid?.() === 0)('Adminer and Roundcube on two app servers', { timeout: 480_000 }, () => {
  beforeAll(async () => {
    tools = await ToolCluster.start();
    const add = async (path: string, site: string, name: string, spec = {}) =>
      (ids[name] = await requireAccepted(admin().post(path, { site, name, spec })));
    for (const site of ['shop', 'blog']) await add('/databases', site, `${site}_wp`);
    await add('/mail-domains', 'shop', 'shop.example');
    for (const name of ['info', 'sales'])
      await add('/mailboxes', 'shop', `${name}@shop.example`, { password: PASSWORD });
    const { items } = (await admin().get('/sites')).body as { items: { id: string; name: string }[] };
    for (const { id, name } of items) ids[name] = id;
    const resolver = `--host-resolver-rules=MAP *.hosting.example 127.0.0.1:${tools.port}`;
    browser = await chromium.launch({
      executablePath: CHROMIUM,
      args: ['--disable-gpu', '--no-proxy-server', resolver],
    });
    context = await browser.newContext({
      baseURL: originOf(tools.cluster.manager.server),
      ignoreHTTPSErrors: true,
      reducedMotion: 'reduce',
    });
    context.setDefaultTimeout(PATIENCE_MS);
    page = await context.newPage();
    await logInAs(page, 'admin', 'a password for tests only');
    await page.getByRole('navigation', { name: 'Main navigation' }).waitFor();
  }, 480_000);
  beforeEach(() => {
    tellPageOnFailure(page);
    onTestFailed(async () => {
      for (const { web } of tools.appServers)
        for (const name of WEB_TOOLS)
          process.stderr.write(
            (await readFile(`${web.root}/web-tools/log/${name}.log`, 'utf8').catch(String)).slice(-1500),
          );
    });
  });
  afterAll(async () => {
    await browser.close();
    await tools.stop();
  }, 240_000);

  it.each([
    ['Adminer', 'databases', 'Open database shop_wp', ADMINER, 'Database: shop_wp'],
    ['Webmail', 'mail', 'Webmail for info@shop.example', WEBMAIL, 'Login'],
  ])('sets up and opens %s from the panel', async (title, tab, button, url, greeting) => {
    await page.goto(`/panel/sites/${ids['shop']}/${tab}`);
    await press(button);
    await see(`${title} is not set up`);
    await takePicture(page, `${title} missing`);
    await page.getByRole('link', { name: 'Open the settings' }).click();
    await page.getByRole('button', { name: `Set up ${title}` }).click();
    await page.getByRole('dialog').getByLabel('Host name').fill(new URL(url).host);
    await press('Save');
    await page.getByRole('region', { name: title }).getByText('Running').waitFor(SOON);
    await expectFit(page, `${title} card`);

    await page.goto(`/panel/sites/${ids['shop']}/${tab}`);
    const [opened] = await Promise.all([context.waitForEvent('page'), press(button)]);
    await opened.getByText(greeting, { exact: true }).waitFor();
    expect(opened.url()).toContain(url);
    expect(await opened.evaluate('window.opener')).toBeNull();
    await opened.setViewportSize({ width: 360, height: 720 });
    await takePicture(opened, `${title} on a phone`);
    await opened.close();
  });

  it('opens a database once with each link, and keeps the sessions of two sites apart', async () => {
    await page.goto(await createLink('shop_wp'));
    await see('Database: shop_wp');
    const link = await createLink('blog_wp');
    await page.goto(link);
    await see('Database: blog_wp');
    expect(await readPage(`${ADMINER}shop/`)).toMatch(/^(?![^]*(blog_wp|webmail_))[^]*shop_wp/);
    await page.goto(`${ADMINER}blog/`);
    await press('Logout');
    await see('You are logged out');
    await switchAppServer();
    await page.goto(link);
    await see('This link has expired');
    expect(await readPage(`${ADMINER}blog/`)).toContain('The session has ended');
  });

  it('runs a form of one app server on the other, with the rights of the site alone', async () => {
    await runSql(
      `CREATE TABLE posts (title text); INSERT INTO posts VALUES ('Grüße'); CREATE VIEW titles AS SELECT * FROM posts`,
    );
    expect(await readPage(`${ADMINER}shop/?db=shop_wp&select=titles`)).toContain('Grüße');
    await takePicture(page, 'adminer');
    expect(await runSql('CREATE TABLE blog_wp.posts (title text)')).toContain('CREATE command denied');
  });

  it('lets no request choose another server or account', async () => {
    expect(await readPage(`${ADMINER}shop/?sqlite=&db=other.db`)).toContain('Other servers cannot be opened');
    expect(await readPage(`${ADMINER}shop/?server=127.0.0.1:${tools.port}&username=root`)).toContain(
      `adminer_${ids['shop']?.toLowerCase()}`,
    );
  });

  it("lets no site store a version that breaks Adminer's pages for the others", async () => {
    await page.goto(await createLink('blog_wp'));
    await see('Database: blog_wp');
    const post = `fetch('?script=version', { method: 'POST', body: new URLSearchParams('version[]=9&signature[]=9') })`;
    const status = await page.evaluate(`${post}.then(({ status }) => status)`);
    expect(await readPage(`${ADMINER}shop/?db=shop_wp`)).toContain('Database: shop_wp');
    expect(status).toBe(403);
  });

  it('ends the session of a user who has lost the site, and no other session', async () => {
    const [oneTime, spec] = ['good for one login', { role: 'customer' }];
    const userId = await requireAccepted(admin().post('/users', { name: 'bert', password: oneTime, spec }));
    const grant = (items: object[]) => requireAccepted(admin().put(`/users/${userId}/grants`, { items }));
    await grant([{ resource: 'site', id: ids['blog'], scopes: ['sites:write'] }]);
    const owner = await tools.cluster.manager.firstLogIn('bert', oneTime, 'a password of their own');
    await page.goto(((await owner.post(`/databases/${ids['blog_wp']}/link`, {})).body as { url: string }).url);
    await see('Database: blog_wp');
    await grant([]);
    await expect.poll(() => readPage(`${ADMINER}blog/`), SOON).toContain('The session has ended');
    await takePicture(page, 'adminer ended');
    await switchAppServer();
    expect(await readPage(`${ADMINER}blog/`)).toContain('The session has ended');
    expect(await readPage(`${ADMINER}shop/?db=shop_wp`)).toContain('Database: shop_wp');
  });

  it("refuses the panel's cookie, and the forms of other hosts", async () => {
    await context.addCookies([{ name: '__Host-directorate', value: 'a-session', url: ADMINER, secure: true }]);
    expect(await readPage(`${ADMINER}shop/`)).toContain('Log out of the panel first');
    await context.clearCookies({ name: '__Host-directorate' });
    await page.goto('https://site.hosting.example/');
    await page.setContent(`<form method="post" action="${ADMINER}shop/"><button name="logout">Send</button></form>`);
    await press('Send');
    await see('403 Forbidden');
  });

  it("hides the node from each tool, and each tool's socket and secrets from other users", async () => {
    const [{ web }] = tools.appServers as [ToolCluster['appServers'][number]];
    for (const name of WEB_TOOLS) {
      const directory = `${toolsDirectoryOf(web.places)}/${name}`;
      const probe = { program: '/bin/sh', args: ['-c', 'id -u; test -e "$0" || echo hidden', web.root] };
      const { stdout } = await new SpawnRunner().run(inSandbox(directory, `directorate_${name}`, probe));
      expect(stdout).toBe(`${WEB_TOOL_UIDS[name]}\nhidden\n`);
      for (const file of ['home/php.sock', 'files/settings.json'])
        await expect(asSiteUser(30_000)('/usr/bin/stat', [`${directory}/${file}`])).rejects.toThrow(
          'Permission denied',
        );
    }
  });

  it('changes the out-of-office reply and the password of a mailbox', async () => {
    await logIn('info', PASSWORD);
    await press('Settings');
    await page.getByText('Out of office').click();
    const reply = { replySubject: 'Away <b>', replyText: 'Zurück am Montag.\n</textarea> &amp; "bye"' };
    await page.getByLabel('Subject').fill(reply.replySubject);
    await page.getByRole('textbox', { name: 'Message', exact: true }).fill(reply.replyText);
    await switchAppServer();
    await press('Save');
    await see('The reply is on');
    await takePicture(page, 'out-of-office');
    expect(await page.getByRole('textbox', { name: 'Message', exact: true }).inputValue()).toBe(reply.replyText);
    expect((await admin().get(`/mailboxes/${ids['info@shop.example']}`)).body).toMatchObject({ spec: reply });

    await page.goto(`${WEBMAIL}?_task=settings&_action=plugin.password`);
    await page.locator('#curpasswd').fill(PASSWORD);
    for (const field of ['#newpasswd', '#confpasswd']) await page.locator(field).fill(NEW_PASSWORD);
    await press('Save');
    await see('Successfully saved');
    await expect.poll(() => logIn('info', NEW_PASSWORD).then(() => page.title()), SOON).toContain('Inbox');
  });

  it('sends and reads a message with a large attachment while the manager is unreachable', async () => {
    tools.isManagerReachable = false;
    expect(await readPage(`${WEBMAIL}?_task=settings&_action=plugin.out-of-office`)).toContain('unavailable right now');
    // rspamd compiles its rules first.
    const { world } = tools.mail;
    const greet = () =>
      world.runClient(['swaks', '-s', '10.77.0.25', '-f', 'friend@remote.example', '-q', 'MAIL'], world.node);
    await expect.poll(greet, { ...SOON, timeout: 360_000 }).toContain('250 2.1.0');
    await page.goto(`${WEBMAIL}?_task=mail&_action=compose&_to=sales@shop.example&_subject=Prices&_body=Attached`);
    const file = { name: 'prices.bin', mimeType: 'application/octet-stream', buffer: randomBytes(3 * 2 ** 20) };
    await page.locator('#uploadformInput').setInputFiles(file);
    await page.locator('#attachment-list .attachment-size').waitFor();
    await switchAppServer();
    await press('Send');
    await page.waitForURL((url) => !url.search.includes('compose'));

    await logIn('sales', PASSWORD);
    await expect
      .poll(() => readPage(`${WEBMAIL}?_task=mail&_action=show&_mbox=INBOX&_uid=1`), SOON)
      .toContain('Prices');
    await takePicture(page, 'webmail');
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByText(file.name).click()]);
    expect((await buffer(await download.createReadStream())).equals(file.buffer)).toBe(true);
    tools.isManagerReachable = true;
  });

  it('stops a client that guesses before the mail service blocks the app server', async () => {
    const ofUser = await context.cookies(WEBMAIL);
    for (let guess = 0; guess < 11; guess += 1) await logIn('sales', `guess ${guess}`);
    await see('Too many failed login attempts');
    await logIn('info', NEW_PASSWORD);
    expect(await page.title()).toContain('Inbox');
    expect(await tools.mail.commands['mail.list-blocks']({})).toEqual({ blocks: [] });
    await context.addCookies(ofUser);
    await page.goto(WEBMAIL);
    await see('Prices');
  });

  it('lets a user in after a site on the app server has guessed passwords', async () => {
    const { world } = tools.mail;
    const guess = (index: number) => world.runClient(['curl', '-k', '-u', `info@shop.example:guess-${index}`, 'imaps://10.77.0.25'], world.node); // prettier-ignore
    await Promise.all(Array.from({ length: 11 }, (_, index) => guess(index)));
    await expect.poll(async () => (await tools.mail.commands['mail.list-blocks']({})).blocks, SOON).toHaveLength(1);
    await logIn('info', NEW_PASSWORD);
    expect(await page.title()).toContain('Inbox');
  });

  it("ends a session after a new password, and hides a former user's identities until they are asked for", async () => {
    const IDENTITIES = `${WEBMAIL}?_task=settings&_action=identities`;
    const expectEnd = () =>
      expect.poll(() => page.goto(IDENTITIES).then(() => page.title()), SOON).toContain('Welcome');
    const readIdentities = () => logIn('info', PASSWORD).then(() => readPage(IDENTITIES));
    const { databases } = tools;
    await databases.asRoot(`UPDATE webmail_${databases.report().id.toLowerCase()}.identities SET name = 'Former User'`);
    expect(await readPage(IDENTITIES)).toContain('Former User');
    await requireAccepted(admin().patch(`/mailboxes/${ids['info@shop.example']}`, { spec: { password: PASSWORD } }));
    await expectEnd();

    expect(await readIdentities()).toContain('Former User');
    await requireAccepted(admin().delete(`/mailboxes/${ids['info@shop.example']}`));
    const again = { site: 'shop', name: 'info@shop.example', spec: { password: PASSWORD } };
    const id = await requireAccepted(admin().post('/mailboxes', again));
    await expectEnd();
    await expect.poll(readIdentities, SOON).toMatch(/^(?![^]*Former User)[^]*info@shop\.example/);
    await requireAccepted(admin().patch(`/mailboxes/${id}`, { spec: { generation: 1, password: NEW_PASSWORD } }));
    await expect
      .poll(() => logIn('info', NEW_PASSWORD).then(() => readPage(IDENTITIES)), SOON)
      .toContain('Former User');
  });

  it('ends the open sessions of a suspended site', async () => {
    await requireAccepted(admin().patch(`/sites/${ids['shop']}`, { spec: { state: 'suspended' } }));
    await expect.poll(() => readPage(`${ADMINER}shop/?db=shop_wp&select=posts`), SOON).toContain('account is locked');
    await expect
      .poll(() => page.goto(`${WEBMAIL}?_task=addressbook`).then(() => page.title()), SOON)
      .toContain('Welcome');
    await logIn('info', NEW_PASSWORD);
    await see('Login failed');
  });

  it("keeps the views that Adminer created, and webmail's users, when the tools are turned off", async () => {
    const { items } = (await admin().get('/service-domains')).body as { items: { id: string }[] };
    for (const { id } of items) await requireAccepted(admin().delete(`/service-domains/${id}`));
    await expect.poll(() => tools.appServers.flatMap((server) => server.tools.observed), SOON).toEqual([]);
    await expect.poll(() => readPage(WEBMAIL), SOON).toContain('No such site');
    const { databases } = tools;
    expect(await databases.asRoot('SELECT * FROM shop_wp.titles')).toEqual([{ title: 'Grüße' }]);
    expect(await databases.asRoot(`SELECT 1 FROM webmail_${databases.report().id.toLowerCase()}.users`)).toHaveLength(
      3,
    );
  });
});
