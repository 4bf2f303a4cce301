import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { buildPreset } from '#libs/kinds';
import { SmsWatch } from '../../../apps/manager/src/sms/watch/sms-watch.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { bringTo, connectedLink, hearGateway } from '../../e2e/sms/admin/journal-by-hand.js';
import { newCertificate } from '../../e2e/sms/harness/certificate.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

const [FIRST, SECOND] = ['A', 'B'].map((letter) => `01J9Z3N8Q4W7Y2T5R6V0X1B3C${letter}`) as [string, string];

let cluster: TestCluster;
let browser: Browser;
let page: Page;
let beats: NodeJS.Timeout | undefined;

const button = (name: string) => page.getByRole('button', { name, exact: true });
const dialog = () => page.getByRole('dialog');
const field = (label: string) => dialog().getByLabel(label);
const save = async (): Promise<void> => {
  await dialog().getByRole('button', { name: /^Save/ }).click();
  await dialog().waitFor({ state: 'detached' });
};
const idOf = async (kind: string, name: string): Promise<string> => {
  const { items } = (await cluster.admin.get(`/sms/${kind}?q=${name}`)).body as { items: { id: string }[] };
  return items[0]?.id ?? '';
};

beforeAll(async () => {
  cluster = await TestCluster.startWithNodes([
    { id: FIRST, name: 'sms-1', role: 'sms', address: '10.77.0.51' },
    { id: SECOND, name: 'sms-2', role: 'sms', address: '10.77.0.52' },
  ]);
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(cluster.manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  clearInterval(beats);
  await browser.close();
  await cluster.stop();
});

describe('SMS dispatch', () => {
  it('starts with an account, a test link and a route', async () => {
    await page.getByRole('link', { name: 'SMS', exact: true }).click();
    await page.getByRole('link', { name: 'Next: add a link' }).waitFor();
    await page.locator('nav a[href$="/sms/accounts"]').click();
    await button('Add account').click();
    await field('Name').fill('shop');
    await field('Password').fill('pa55word');
    await field('Senders').fill('SHOP, +44 7700 900000');
    await button('More settings').click();
    await field('Allowed networks').fill('10.0.0.0/8, nowhere');
    await button('More settings').click();
    await button('Save').click();
    await field('Allowed networks').and(page.locator('[aria-invalid=true]')).waitFor();
    await dialog().getByText('Entry 2 of “Allowed networks” must be an address').waitFor();
    await expectFit(page, 'sms-account-dialog');
    await field('Allowed networks').fill('');
    await save();
    await page.getByText('SHOP, 447700900000').waitFor();
    await button('Edit shop').click();
    await field('Senders').fill('SHOP, OTHER');
    await cluster.admin.patch(`/sms/accounts/${await idOf('accounts', 'shop')}`, { spec: { messagesPerSecond: 77 } });
    await page.getByText('77', { exact: true }).waitFor();
    await button('Save').click();
    await button('Keep both changes').click();
    await page.getByRole('row', { name: /SHOP, OTHER.*77/ }).waitFor();
    await expectFit(page, 'sms-accounts');
    await page.getByRole('link', { name: 'Links', exact: true }).click();
    await button('Add link').click();
    await field('Name').fill('provider');
    await field('Host').fill('smsc.example');
    await field('Port').fill('70000');
    await page.getByText('Enter a number from 1 to 65535.').waitFor();
    await field('Port').fill('2775');
    await field('System ID').fill('me');
    await button('More settings').click();
    await field('sms-2').check();
    await field('sms-1').check();
    await expectFit(page, 'sms-link-dialog');
    await save();
    await page.getByRole('row', { name: /Being applied.*smsc.example:2775/ }).waitFor();
    await expectFit(page, 'sms-links');
    await page.getByRole('link', { name: 'Routes', exact: true }).click();
    await button('Add route').click();
    await field('Name').fill('britain');
    await field('Numbers').fill('+44');
    await field('provider').check();
    await save();
    await page.getByText('+44', { exact: true }).waitFor();
  });

  it('says where a message would go, and why not', async () => {
    const link = await idOf('links', 'provider');
    const beat = async (): Promise<void> => {
      await hearGateway(cluster.database, { machineId: FIRST, epoch: 1 }, [connectedLink(link, { state: 'standby' })]);
      await hearGateway(cluster.database, { machineId: SECOND, epoch: 2 }, [connectedLink(link)]);
    };
    await beat();
    beats = setInterval(() => void beat().catch(() => undefined), 1000);
    await page.getByLabel('Phone').fill('+44 7700 900123');
    await button('Find route').click();
    await page.getByText('The message would use route britain and link provider').waitFor();
    const spec = { prefixes: ['+44 7'], links: [{ link: 'provider' }] };
    const answer = await cluster.admin.post('/sms/routes', { name: 'mobiles', spec });
    await page.getByRole('row', { name: /britain comes first and matches all messages of mobiles/ }).waitFor();
    await expectFit(page, 'sms-routes');
    await cluster.admin.delete(`/sms/routes/${(answer.body as { object: { id: string } }).object.id}`);
  });

  it('shows who holds a link, and moves it by hand', async () => {
    await page.getByRole('link', { name: 'SMS', exact: true }).click();
    await page.getByText('sms-1: Not connected (standby)').waitFor();
    await page.getByText('None waiting').waitFor();
    await expectFit(page, 'sms-overview');
    await button('Rebalance connections').click();
    await page.getByText('The connections are spread evenly.').waitFor();
    await button('Actions: provider').click();
    await page.getByRole('menuitem', { name: 'Move to sms-1' }).click();
    await expect
      .poll(async () => (await cluster.admin.get(`/sms/links/${await idOf('links', 'provider')}`)).body as object)
      .toMatchObject({ spec: { heldBy: FIRST } });
  });

  it('accepts a certificate, warns of its expiry, and removes it', async () => {
    const { certificate } = await newCertificate();
    const alarms = async (): Promise<string> => {
      await cluster.manager.app.get(SmsWatch, { strict: false }).work();
      return (await cluster.admin.get('/alarms')).text;
    };
    const open = () => page.getByRole('main').getByRole('button', { name: 'Settings' }).click();
    await open();
    await field('Certificates (PEM)').fill(certificate.chain);
    await field('Private key').fill((await newCertificate()).certificate.key);
    await dialog().getByRole('button', { name: 'Save' }).click();
    await dialog().getByText('does not belong to the certificate').first().waitFor();
    await expectFit(page, 'sms-settings');
    await field('Private key').fill(certificate.key);
    await save();
    expect(await alarms()).toContain('The certificate of the SMS gateways expires in 9 days');
    await page.reload();
    await page.getByRole('heading', { name: 'expires in 9 days' }).waitFor();
    await open();
    expect(await field('Private key').inputValue()).toBe('');
    await field('Certificates (PEM)').fill('');
    await save();
    expect(await alarms()).not.toContain('sms-certificate');
  });

  it('sends a message, and lets an admin decide when it is in doubt', async () => {
    await page.getByRole('link', { name: 'Messages', exact: true }).click();
    await button('Send a message').click();
    await field('Phone').fill('+44 7700 900123');
    await field('Text').fill('Your code is 1234 ✓');
    await page.getByText('These characters reduce how much text fits in a message: ✓').waitFor();
    // Both clicks come before the next render, as on a busy computer.
    await dialog()
      .getByRole('button', { name: 'Send a message' })
      .evaluate((submit: { click: () => void }) => {
        submit.click();
        submit.click();
      });
    await page.getByRole('heading', { name: '+447700900123' }).waitFor();
    expect(await cluster.database.rows(`SELECT FROM sms.message WHERE recipient LIKE '%447700900123'`)).toHaveLength(1);
    const id = new URL(page.url()).pathname.split('/').at(-1) ?? '';
    await bringTo(cluster.database, id, 'uncertain', {
      machineId: SECOND,
      epoch: 2,
      linkId: await idOf('links', 'provider'),
    });
    await button('Do not resend').waitFor();
    await expectFit(page, 'sms-message');
    await button('Send again').click();
    await dialog().getByRole('button', { name: 'Send again' }).click();
    await page.getByText('admin asked for it to be resent').first().waitFor();
    await page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link').click();
    await page.getByPlaceholder('Number').fill('900123');
    await page.getByText('Your code is 1234 ✓').waitFor();
    await expectFit(page, 'sms-messages');

    await bringTo(cluster.database, id, 'uncertain', {
      machineId: FIRST,
      epoch: 7,
      linkId: await idOf('links', 'provider'),
    });
    await cluster.database.rows(
      `INSERT INTO sms.takeover (epoch, machine_id, reason, uncertain, resent, returned) VALUES (7, $1, 'silent', 1, 0, 0)`,
      [FIRST],
    );
    await page.getByRole('link', { name: 'SMS', exact: true }).click();
    await button('Send again').press('Enter');
    await dialog().getByText('arrive twice').waitFor();
    await dialog().getByRole('button', { name: 'Send again' }).click();
    await page.getByRole('link', { name: 'Waiting', exact: true }).click();
    await page.getByText('Your code is 1234 ✓').waitFor();
    expect(await page.getByLabel('State', { exact: true }).inputValue()).toBe('queued');
  });

  it('shows the warning of a received message', async () => {
    const warning = 'The header selects the unknown language 14, so letters may be wrong.';
    await cluster.database.rows(
      `INSERT INTO sms.received (id, link_id, sender, recipient, body, warning)
       VALUES ('01J9Z3N8Q4W7Y2T5R6V0X1B3C5', $1, '447700900123', '12345', 'Sisli dag', $2)`,
      [await idOf('links', 'provider'), warning],
    );
    await page.getByRole('link', { name: 'Messages', exact: true }).click();
    await page.getByText('Incoming', { exact: true }).click();
    await page.getByText(warning).waitFor();
    await expectFit(page, 'sms-received');
  });

  it('keeps keywords and block lists, and says which line of a file is wrong', async () => {
    await page.getByRole('link', { name: 'Keywords', exact: true }).click();
    await button('Add keyword').click();
    await field('Name').fill('stop');
    await field('First word').fill('STOP');
    await field('Action').selectOption('opt-out');
    await save();
    await page.getByText('Opt the phone out').waitFor();
    await expectFit(page, 'sms-keywords');
    await page.getByRole('link', { name: 'Block lists', exact: true }).click();
    await button('Add list').click();
    await field('Name').fill('complaints');
    await field('Numbers to add').fill('+44 7700 900123\n4.4791E+11');
    await dialog().getByRole('button', { name: 'Save' }).click();
    await page
      .getByText(/line 2: "4\.4791E\+11" is a number that a spreadsheet has rounded/)
      .first()
      .waitFor();
    await expectFit(page, 'sms-block-list-dialog');
    await field('Numbers to add').fill('+44 7700 900123');
    await save();
    await button('Show 1 number').waitFor();
    await expectFit(page, 'sms-block-lists');
    await button('Show 1 number').click();
    await field('Search numbers').fill('07700 9001');
    await dialog().getByText('+447700900123').waitFor();
    await expectFit(page, 'sms-blocked-numbers');
    await field('Search numbers').fill('0555');
    await dialog().getByText('No number on this list matches.').waitFor();
    await dialog().getByRole('button', { name: 'Close' }).last().click();
  });

  it('has links with receipts by HTTP, and modems with a daily limit', async () => {
    await page.getByRole('link', { name: 'Links', exact: true }).click();
    await button('Add link').click();
    await field('Name').fill('spare');
    await field('Modems on a node').check();
    await field('Devices').fill('/dev/ttyUSB0');
    await field('Driver').selectOption('gammu');
    await field('Daily limit per SIM').fill('200');
    await expectFit(page, 'sms-link-modems');
    await field('Provider by HTTP').check();
    await field('URL').fill('https://sms.example/?to={to}&ref={id}');
    await field('The provider sends receipts').check();
    await dialog().getByRole('button', { name: 'Save' }).click();
    await dialog().getByText('anybody could forge delivery receipts').first().waitFor();
    await field('Receipt key').fill('a-key-for-receipts');
    await page.getByLabel('State field of the response').fill('/messages/*/status');
    await page.getByLabel('Accepted states').fill('0');
    await expectFit(page, 'sms-link-receipts');
    await save();
    const link = await cluster.admin.get(`/sms/links/${await idOf('links', 'spare')}`);
    expect(link.body).toMatchObject({ spec: { transport: { receipts: { idField: 'id' }, receiptKey: null } } });
    expect(link.body).toMatchObject({ spec: { transport: { answer: { accepted: ['0'] } } } });
  });

  it('pairs two gateways, and changes their mode', async () => {
    await page.getByRole('link', { name: 'Pairs', exact: true }).click();
    await button('Add pair').click();
    await field('Name').fill('gateways');
    await field('Server A').selectOption('sms-1');
    await field('Server B').selectOption('sms-2');
    await field('Address').first().fill('10.99.0.5');
    await dialog().getByRole('button', { name: 'Save' }).click();
    await dialog().getByText('is in no network of sms-1').first().waitFor();
    await dialog().getByText('“Server A” names sms-1, which has not finished joining. Try again').waitFor();
    await expectFit(page, 'sms-pair-dialog');
    await field('Mode of A').selectOption('Full Data Sync');
    await save();
    await page.getByText('sms-2: Full Data Sync').waitFor();
    await expectFit(page, 'sms-pairs');
    await page
      .getByRole('button', { name: / gateways$/ })
      .and(page.locator('td button'))
      .first()
      .press('Enter');
    await field('Mode of A').selectOption('Standalone');
    await save();
    await page.getByText('sms-1: Standalone').waitFor();
  });

  it('watches a host for a contact group', async () => {
    await page.goto('/panel/sms/monitors');
    await page.getByRole('link', { name: 'First add a contact group' }).click();
    await button('Add group').click();
    await field('Name').fill('ops');
    await field('Members').fill('+44 7700 900001, On call\n+44 7700 900002');
    await expectFit(page, 'sms-group-dialog');
    await save();
    await page.getByRole('link', { name: 'Host monitors' }).click();
    await button('Add monitor').click();
    await field('Name').fill('router');
    await field('Host').fill('192.0.2.1');
    await expectFit(page, 'sms-monitor-dialog');
    await save();
    await page.getByRole('row', { name: /router.*192.0.2.1.*icmp.*ops/ }).waitFor();
    await expectFit(page, 'sms-monitors');
  });

  it('previews, sends and stops a campaign, which skips an opt-out', async () => {
    await page.getByRole('link', { name: 'Opt-outs' }).click();
    await button('Add number').click();
    await field('Number').fill('+44 7700 900702');
    await button('Opt out').click();
    await page.getByRole('row', { name: /447700900702/ }).waitFor();
    await expectFit(page, 'sms-opt-outs');
    await page.getByRole('link', { name: 'Campaigns' }).click();
    await button('New campaign').click();
    const buffer = Buffer.from('Mobile;Order\n+447700900701;<b>7</b>\n+447700900702;8');
    await dialog().locator('input[type=file]').setInputFiles({ name: 'orders.csv', mimeType: 'text/csv', buffer });
    await field('Text').fill('Order {order} is ready');
    await expectFit(page, 'sms-campaign-dialog');
    await button('Preview').click();
    await dialog().getByText('Order <b>7</b> is ready').waitFor();
    await dialog()
      .getByText(/Line 3: .*opted out/)
      .waitFor();
    await expectFit(page, 'sms-campaign-preview');
    await button('Send 1 message').click();
    await button('Stop sending').click();
    await dialog().getByRole('button', { name: 'Stop sending' }).click();
    await page.getByRole('row', { name: /cancelled/i }).waitFor();
    await expectFit(page, 'sms-campaigns');
    await page.getByRole('link', { name: 'Usage', exact: true }).click();
    await page
      .getByRole('row', { name: /Account.*shop/ })
      .first()
      .waitFor();
    await expectFit(page, 'sms-usage');
  });

  it('previews a campaign from a file of Excel on Windows once its encoding is chosen', async () => {
    await page.getByRole('link', { name: 'Campaigns' }).click();
    await button('New campaign').click();
    const buffer = Buffer.from('Mobile;Name\r\n+447700900701;Jürgen\r\n', 'latin1');
    await dialog().locator('input[type=file]').setInputFiles({ name: 'excel.csv', mimeType: 'text/csv', buffer });
    await field('Text').fill('Hello {name}');
    await button('Preview').click();
    await dialog().getByText('“File” has a damaged character in line 2').waitFor();
    await expectFit(page, 'sms-campaign-damaged');
    await field('Encoding').selectOption({ label: 'Western European (windows-1252)' });
    await dialog().getByText('+447700900701;Jürgen').waitFor();
    await expectFit(page, 'sms-campaign-encoding');
    await button('Preview').click();
    await dialog().getByText('Hello Jürgen').waitFor();
    for (let step = 0; step < 2; step++) await dialog().getByRole('button', { name: 'Cancel' }).click();
  });

  it('fills in a link from a preset, and lists unreadable receipts', async () => {
    await page.getByRole('link', { name: 'Links', exact: true }).click();
    await button('Add link').click();
    await field('Name').fill('twilio');
    await field('Provider by HTTP').check();
    await field('Preset').selectOption('Twilio');
    await field('Account SID').fill('AC123');
    await field('Public address of the gateways').fill('https://sms.example:9443');
    for (const secret of await dialog().locator('input[type=password]').all()) await secret.fill('AC123-a-long-secret');
    await expectFit(page, 'sms-link-preset');
    await save();
    const id = await idOf('links', 'twilio');
    expect((await cluster.admin.get(`/sms/links/${id}`)).body).toMatchObject({
      spec: { transport: buildPreset('twilio', 'AC123', 'https://sms.example:9443') },
    });
    await cluster.database.rows(
      `INSERT INTO sms.unmatched_receipt (link_id, provider_id, forms, receipt) VALUES ($1, 'It arrived', '{}', '{}')`,
      [id],
    );
    await page.getByRole('link', { name: 'Messages', exact: true }).click();
    await page.getByText('Unmatched receipts').click();
    await page.getByRole('row', { name: /twilio.*Cannot be read.*It arrived/ }).waitFor();
    await expectFit(page, 'sms-unmatched-receipts');
  });

  it('sends alarm notifications by SMS when that is configured', async () => {
    await page.goto('/panel/alarms');
    await button('Notifications').click();
    await field('SMS to').fill('+44 7700 900999');
    await expectFit(page, 'alarm-notification');
    await save();
    await button('Notifications').click();
    await button('Send a test to saved recipients').click();
    await dialog().getByText('Queued as SMS').waitFor();
  });

  it('sends alarms by SNMP, and escalates and mutes them', async () => {
    const receiver = createSocket('udp4').bind(0, '127.0.0.1').unref();
    await once(receiver, 'listening');
    await button('Escalation: off').click();
    await field('Additional phones').fill('+44 7700 900998');
    await button('Second path for SMS: off').click();
    await button('SNMP traps: off').click();
    await field('Receivers').fill(`127.0.0.1:${receiver.address().port}`);
    await field('Community').fill('c0mmunity');
    await field('Mute for').fill('60');
    await save();
    await page.getByText('Notifications are muted until').waitFor();
    await button('Notifications').click();
    await button('Escalation: on').waitFor();
    await button('Second path for SMS: off').click();
    await Promise.all([once(receiver, 'message'), button('Test SNMP').click()]);
    await dialog().getByText('Traps are not acknowledged').waitFor();
    await expectFit(page, 'alarm-ways');
    receiver.close();
  });
});
