import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { freePort } from '#libs/testing';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { MailNode, QUEUED } from '../../e2e/harness/mail-node.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import type { Stores } from '../../e2e/harness/stores.js';
import { openBrowser, originOf, PATIENCE_MS, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';
import { openMenu } from '../harness/menu.js';
import { openSiteTab } from '../harness/site-page.js';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let browser: Browser;
let page: Page;
let nodes: [MailNode, MailNode, MailNode];

const button = (name: string) => page.getByRole('button', { name, exact: true });
const dialog = () => page.getByRole('dialog');
const save = () => dialog().getByRole('button', { name: 'Save' }).click();

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager } = cluster);
  const { admin } = cluster;
  nodes = await MailNode.joinThree(manager, stores);
  nodes[0].mailServer = { state: 'serving', detail: '', queuedCount: 1 };
  await cluster.setUp();
  await admin.patch(`/nodes/${nodes[0].machine.id}`, { spec: { roles: ['app-server', 'mail'] } });
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  // Nothing answers at this port, so the delivery check asks no real name server.
  const nameServers = `127.0.0.1:${await freePort()}`;
  await admin.post('/certificate-authorities', {
    name: 'ca',
    spec: { directoryUrl: `https://${nameServers}/`, nameServers },
  });
  await admin.post('/sites', { name: 'shop', spec: { domains: ['shop.example'] } });
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(manager.server));
  await page.goto('/panel/mail/service');
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  for (const node of nodes) await node.leave();
  await cluster.stop();
});

describe('mail in the panel', () => {
  it('sets up the service, traces a message and discards it from the queue', async () => {
    await button('Add mail service').click();
    await dialog().getByLabel('Host name').fill('mail.hosting.example');
    await dialog()
      .getByLabel(/^Address/)
      .fill('10.77.0.25');
    await dialog().getByLabel('Store').getByText('main').waitFor({ state: 'attached' });
    await save();
    await page.getByText('mail.hosting.example at 10.77.0.25, on node-1.').waitFor();
    await button('Show blocked logins').click();
    await button('Unblock 198.51.100.7').click();
    await expect
      .poll(() => nodes[0].commands.map(({ type }) => type), { timeout: PATIENCE_MS })
      .toContain('mail.lift-block');
    await button('DNS records of the host name').click();
    await page.getByText('directorate._domainkey.mail.hosting.example').waitFor();
    await expectFit(page, 'mail-service');
    await openMenu(page, 'Mail', 'Trace');
    await page.getByLabel('Address, Message-ID or queue id').fill('secret@');
    await page.keyboard.press('Enter');
    await page.getByText('to=<secret@example.org>, status=deferred').waitFor();
    await openMenu(page, 'Mail', 'Queue');
    await page.getByText('Connection refused').waitFor();
    await expectFit(page, 'mail-queue');
    await button(`Discard ${QUEUED.queueId}`).click();
    await dialog().getByRole('button', { name: 'Discard' }).click();
    await dialog().waitFor({ state: 'detached' });
    const changes = nodes[0].commands.filter(({ type }) => type === 'mail.change-queue');
    expect(changes).toMatchObject([{ payload: { action: 'delete', queueId: QUEUED.queueId } }]);
  });

  it('gives a site a mail domain, a mailbox with an out-of-office reply, and a catch-all', async () => {
    await page.goto('/panel/sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
    await openSiteTab(page, 'Mail');
    await button('Add mail domain').click();
    await save();
    await button('Mail settings of shop.example').waitFor();
    await button('Add mailbox').click();
    await dialog().getByLabel('Address').fill('ada@other.example');
    await button('More settings').click();
    await dialog().getByLabel('Out-of-office reply').fill('Away.\nBack soon.');
    await save();
    await dialog()
      .getByRole('heading', { name: /other\.example/ })
      .waitFor();
    await expectFit(page, 'mailbox-form');
    await dialog().getByLabel('Address').fill('Ada@Shop.example');
    await save();
    await dialog().getByText('cannot show it again').waitFor();
    await dialog().getByRole('button').last().click();
    await button('Add mail forwarder').click();
    await dialog().getByLabel('Address').fill('*');
    await dialog().getByLabel('Destinations').fill('ada@shop.example, ada@example.org');
    await save();
    await button('Mail settings of shop.example').click();
    await button('Send a test message').click();
    await page.getByText('It was delivered.').waitFor();
    await button('Add a new DKIM key').click();
    await page.getByText(/^directorate-\w+\._domainkey\.shop\.example$/).waitFor();
    await button('Check delivery').click();
    await page.getByText('The DNS lookup of the MX record of shop.example has failed').waitFor();
    await button('Remove the former DKIM key').waitFor();
    await expectFit(page, 'site-mail');
    await expect
      .poll(() => nodes[0].document?.sections?.mail?.domains, { timeout: PATIENCE_MS })
      .toMatchObject([
        { mailboxes: [{ reply: { text: 'Away.\nBack soon.' } }], forwarders: [{ address: '*@shop.example' }] },
      ]);
  });

  it('erases what a deleted mailbox has left, and fetches mail from another server', async () => {
    const awaitCommand = (type: string, payload: object) =>
      expect.poll(() => nodes[0].commands.at(-1), { timeout: PATIENCE_MS }).toMatchObject({ type, payload });
    await button('Show the sizes').click();
    await button('Erase the messages of gone@shop.example, generation 1').waitFor();
    await expectFit(page, 'stored-mail');
    await button('Erase the messages of gone@shop.example, generation 1').click();
    await dialog().getByRole('button', { name: 'Erase' }).click();
    await awaitCommand('mail.erase-mailbox', { address: 'gone@shop.example' });
    await button('Fetch from another server').click();
    await dialog().getByLabel('IMAP server').fill('imap.provider.example');
    await dialog().getByLabel('Logins').fill('ada@shop.example');
    await button('Fetch').click();
    await dialog().getByText('line 1 has no password').first().waitFor();
    await dialog().getByLabel('Logins').fill('ada@shop.example,secret\nnew@shop.example,a longer secret');
    await dialog().getByText('line 1 has no password').first().waitFor({ state: 'detached' });
    await dialog().getByLabel('Add the mailboxes that do not exist').check();
    await dialog().getByLabel('Layout of the new mailboxes').selectOption('slashes');
    await button('More settings').click();
    await dialog().getByLabel('Port', { exact: true }).fill('1993');
    await expectFit(page, 'fetch-mail');
    await button('Fetch').click();
    const addresses = ['ada@shop.example', 'new@shop.example'];
    await awaitCommand('mail.fetch-imap', { host: 'imap.provider.example', port: 1993, addresses });
    const layouts = `SELECT spec ->> 'layout' AS layout FROM site_object WHERE name = 'new@shop.example'`;
    expect(await manager.query(layouts)).toEqual([{ layout: 'slashes' }]);
  });
});
