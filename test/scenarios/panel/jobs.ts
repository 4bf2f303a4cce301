import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { eventually, expect, expectEqual, PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import { mustRun } from '../../../lab/src/index.js';
import { takePicture } from '../../shared/clients/browser.js';
import { SiteClient } from '../../shared/clients/site-client.js';
import { MAIL } from '../mail/mail-setup.js';
import type { HostingCluster } from '../sites/hosting-cluster.js';
import { DEVICES, expectVisitorSees } from './panel-session.js';

export const SITE = 'bakery';
export const DOMAIN = `${SITE}.example`;

/** The owner of the site during one job, which starts on the site's page. */
export class Owner {
  clicks = 0;

  constructor(
    readonly cluster: HostingCluster,
    readonly page: Page,
    /** It is part of the names of all that the jobs create, so that each device has to do its own work. */
    readonly device: string,
  ) {}

  async click(target: Locator): Promise<void> {
    this.clicks += 1;
    await target.click();
  }

  press(name: string | RegExp, within: Page | Locator = this.page): Promise<void> {
    return this.click(within.getByRole('button', { name, exact: true }).first());
  }

  openTab(name: string): Promise<void> {
    return this.click(
      this.page.getByRole('navigation', { name: 'Site sections' }).getByRole('link', { name, exact: true }),
    );
  }

  /** Choosing the file in the system's dialog counts as a click too. */
  async chooseFile(button: string, name: string, text: string): Promise<void> {
    const [chooser] = await Promise.all([this.page.waitForEvent('filechooser'), this.press(button)]);
    this.clicks += 1;
    await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  }

  async openTool(name: RegExp, within: Page | Locator): Promise<Page> {
    const control = within.getByRole('button', { name }).or(within.getByRole('link', { name }));
    const [tool] = await Promise.all([this.page.context().waitForEvent('page'), this.click(control.first())]);
    // A new tab has the size of the browser's context, and not that of its opener.
    await tool.setViewportSize(this.page.viewportSize() ?? DEVICES.laptop);
    return tool;
  }

  expectVisitorSees(path: string, wanted: string): Promise<void> {
    return expectVisitorSees(this.cluster, DOMAIN, path, wanted);
  }
}

async function uploadFile(owner: Owner): Promise<void> {
  await owner.openTab('Files');
  await owner.chooseFile('Upload', `${owner.device}.html`, 'Open on Sundays');
  await owner.page.getByText('1 file uploaded.').waitFor();
  await owner.page.getByRole('button', { name: `${owner.device}.html`, exact: true }).waitFor();
  await owner.expectVisitorSees(`/${owner.device}.html`, 'Open on Sundays');
}

async function importDump(owner: Owner): Promise<void> {
  const { page, device } = owner;
  await owner.openTab('Databases');
  await owner.press(`Import ${SITE}`);
  const dump = `DROP TABLE IF EXISTS offer; CREATE TABLE offer (name text); INSERT INTO offer VALUES ('${device} rolls');`;
  await owner.chooseFile('Upload from this computer', `${device} (1).sql`, dump);
  await owner.press('Import', page.getByRole('dialog'));
  await page.getByText('The dump was imported.').waitFor();
  await owner.expectVisitorSees('/offer.php', `${device} rolls`);
}

async function downloadDump(owner: Owner): Promise<void> {
  const { page, device } = owner;
  await owner.openTab('Databases');
  await owner.press(`Dump ${SITE}`);
  await owner.press('Dump', page.getByRole('dialog'));
  const link = page.getByRole('dialog').getByRole('link', { name: 'Download' });
  const [download] = await Promise.all([page.waitForEvent('download'), owner.click(link)]);
  expect(gunzipSync(await readFile(await download.path())).includes(`${device} rolls`), 'the dump lacks the row');
}

async function lookIntoDatabase(owner: Owner): Promise<void> {
  await owner.openTab('Databases');
  const adminer = await owner.openTool(/^Open database/, owner.page);
  await owner.click(adminer.locator('#content a[href$="select=offer"]').first());
  await adminer.getByText(`${owner.device} rolls`).waitFor();
  await closeTool(owner, adminer, 'adminer');
}

async function readNewMailbox(owner: Owner): Promise<void> {
  const { cluster, page, device } = owner;
  const [dialog, address] = [page.getByRole('dialog'), `${device}@${DOMAIN}`];
  await owner.openTab('Mail');
  await owner.press('Add mailbox');
  await dialog.getByRole('textbox', { name: 'Address' }).fill(device);
  await owner.press('Save', dialog);
  const password = await dialog.getByRole('textbox', { name: 'Password' }).and(page.locator('[readonly]')).inputValue();
  const message = join(cluster.directory, 'message');
  await writeFile(message, `From: ${address}\r\nTo: ${address}\r\nSubject: An order\r\n\r\nTwelve rolls, please.\r\n`);
  const route = ['--cacert', cluster.ca.rootFile, '--resolve', `${MAIL.hostName}:465:${MAIL.address}`];
  const envelope = ['--user', `${address}:${password}`, '--mail-from', address, '--mail-rcpt', address];
  const send = ['curl', '-sS', ...route, ...envelope, '--upload-file', message, `smtps://${MAIL.hostName}`];
  await eventually(
    'the mailbox to accept a message',
    PATIENCE_MS,
    () => mustRun(cluster.client, send).then(() => true),
    5000,
  );
  await takePicture(page, `owner-${device}-mailbox`);
  const webmail = await owner.openTool(/^Webmail/, dialog);
  await webmail.locator('#rcmloginpwd').fill(password);
  await webmail.keyboard.press('Enter');
  const row = webmail.locator('#messagelist').getByText('An order');
  await webmail.waitForURL(/_task=mail/);
  await eventually('the message to be listed', PATIENCE_MS, async () => {
    await webmail.reload({ waitUntil: 'networkidle' });
    return row.isVisible();
  });
  await owner.click(row);
  await webmail.frameLocator('#messagecontframe').getByText('Twelve rolls, please.').waitFor();
  await closeTool(owner, webmail, 'webmail');
}

async function closeTool({ page, device }: Owner, tool: Page, name: string): Promise<void> {
  const listCookies = async (of: Page): Promise<string[]> =>
    (await page.context().cookies(of.url())).map(({ value }) => value);
  const [ofPanel, ofTool] = [await listCookies(page), await listCookies(tool)];
  expect(ofPanel.length > 0 && !ofTool.some((value) => ofPanel.includes(value)), `${name} gets the panel's cookies`);
  await takePicture(tool, `owner-${device}-${name}`);
  await tool.close();
}

async function findPhpError(owner: Owner): Promise<void> {
  const { cluster, page, device } = owner;
  expectEqual(
    (await new SiteClient(cluster, DOMAIN).request(`/broken.php?oven=${device}`)).status,
    500,
    'the broken page',
  );
  await owner.openTab('Logs');
  await owner.press('PHP errors');
  await page.getByText(new RegExp(`The ${device} oven is cold[^]*Stack trace[^]*thrown in`)).waitFor();
}

async function restoreFile(owner: Owner): Promise<void> {
  const { cluster, page, device } = owner;
  await cluster.writePage(await cluster.findSite(SITE), 'prices.html', 'overwritten');
  await owner.expectVisitorSees('/prices.html', 'overwritten');
  await owner.openTab('Backups');
  await owner.press(/^Browse /);
  await owner.click(page.getByRole('checkbox', { name: 'Select prices.html' }));
  await owner.press('Restore selected');
  await owner.expectVisitorSees('/prices.html', 'the prices');
  await page.getByText('The previous files are in').first().waitFor();
  await owner.expectVisitorSees(`/${device}.html`, 'Open on Sundays');
}

export const JOBS: Readonly<Record<string, (owner: Owner) => Promise<void>>> = {
  'upload a file': uploadFile,
  'import a dump': importDump,
  'download a dump': downloadDump,
  'look into the database': lookIntoDatabase,
  'make a mailbox and read it': readNewMailbox,
  'find a PHP error': findPhpError,
  'restore one file': restoreFile,
};
