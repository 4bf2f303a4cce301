import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { pipeProgram } from '#libs/host';
import { expect, expectEqual, type Measure } from '../../../lab/src/checks/expect.js';
import { takePicture } from '../../shared/clients/browser.js';
import { ACCOUNT, writeCpanelSettings } from '../../shared/cpanel-backup.js';
import { provideMailService } from '../mail/mail-setup.js';
import type { HostingCluster } from '../sites/hosting-cluster.js';
import type { Scenario } from '../support/scenario.js';
import { expectVisitorSees, logInAsAdmin, withPanel } from './panel-session.js';

const { user: SITE, domain: DOMAIN, database: DATABASE, password: PASSWORD } = ACCOUNT;

const renderDump = (mark: string): string =>
  `DROP TABLE IF EXISTS note; CREATE TABLE note (mark text); INSERT INTO note VALUES ('row of ${mark}');\n`;

/** Packs a cPanel backup on the admin's computer. Its page shows the mark of the files and that of the database. */
async function packBackup({ directory }: HostingCluster, mark: string): Promise<string> {
  await writeCpanelSettings(join(directory, 'cpmove-moved'), {
    [`cp/${SITE}`]: `DNS=first.example\nDNS1=${DOMAIN}\n`,
    [`mysql/${DATABASE}.sql`]: renderDump(mark),
    'homedir/public_html/blog/index.php': `page of ${mark}, <?= (new mysqli('localhost', '${DATABASE}', '${PASSWORD}',
      '${DATABASE}'))->query('SELECT mark FROM note')->fetch_row()[0];`,
  });
  const archive = join(directory, 'cpmove-moved.tar.gz');
  await pipeProgram({ program: 'tar', args: ['-czf', archive, '-C', directory, 'cpmove-moved'] });
  return archive;
}

async function writeDump({ directory }: HostingCluster, mark: string): Promise<string> {
  const path = join(directory, 'notes.sql');
  await writeFile(path, renderDump(mark));
  return path;
}

async function expectDumpOf(path: string, mark: string): Promise<void> {
  expect(gunzipSync(await readFile(path)).includes(`row of ${mark}`), `the dump lacks the row of ${mark}`);
}

async function transferByCli(cluster: HostingCluster): Promise<void> {
  await cluster.cli('sites', 'import', SITE, await packBackup(cluster, 'the CLI'), '--cpanel', '--wait');
  await expectVisitorSees(cluster, DOMAIN, '/', 'page of the CLI, row of the CLI');

  const dumps = join(cluster.directory, 'store', SITE, 'dumps');
  await cluster.cli('files', 'upload', SITE, await writeDump(cluster, 'the owner'), 'dumps/');
  await cluster.cli('databases', 'import', SITE, DATABASE, await writeDump(cluster, 'a dump'), '--wait');
  await expectVisitorSees(cluster, DOMAIN, '/', 'row of a dump');
  expectEqual(await readFile(join(dumps, 'notes.sql'), 'utf8'), renderDump('the owner'), "the owner's own dump");
  const target = join(cluster.directory, 'downloaded.sql.gz');
  await cluster.cli('databases', 'dump', SITE, DATABASE, target);
  await expectDumpOf(target, 'a dump');
  const left = await readdir(dumps);
  expectEqual(left.length, 2, `the owner's dump and the contents before the import, among ${left.join()}`);
}

const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).first().click();

async function upload(page: Page, path: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'Upload from this computer')]);
  await chooser.setFiles(path);
}

async function importInPanel(cluster: HostingCluster, page: Page, siteId: string): Promise<void> {
  const dialog = page.getByRole('dialog');
  const openDialog = async (): Promise<void> => {
    await page.goto(`/panel/sites/${siteId}`);
    await press(page, 'More actions');
    await page.getByRole('menuitem', { name: 'Import…' }).click();
  };
  await openDialog();
  await dialog.getByLabel(/^Import the databases/).check();
  await upload(page, await packBackup(cluster, 'the panel'));
  await dialog.locator('option:checked', { hasText: 'cpmove-moved.tar.gz' }).waitFor({ state: 'attached' });
  await takePicture(page, 'upload-site-import');
  await press(page, 'Import');
  await expectVisitorSees(cluster, DOMAIN, '/', 'row of the panel');
  await openDialog();
  await dialog.getByLabel(/^Source/).selectOption('cpmove-moved.tar.gz');
  await press(page, 'Import');
  await expectVisitorSees(cluster, DOMAIN, '/', 'page of the panel');
}

async function transferDumpsInPanel(cluster: HostingCluster, page: Page, siteId: string): Promise<void> {
  const download = async (name: string | RegExp): Promise<string> => {
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name }).click()]);
    return file.path();
  };
  await page.goto(`/panel/sites/${siteId}/databases`);
  await press(page, `Import ${DATABASE}`);
  await upload(page, await writeDump(cluster, 'the operator'));
  await press(page, 'Import');
  await expectDumpOf(await download('Download previous contents'), 'the panel');
  await expectVisitorSees(cluster, DOMAIN, '/', 'row of the operator');
  await page.reload();
  await press(page, `Dump ${DATABASE}`);
  await press(page, 'Dump');
  await expectDumpOf(await download('Download'), 'the operator');

  await page.goto(`/panel/nodes/${cluster.nodes.nodeId(await cluster.untilDatabaseIsProtected())}`);
  await page.getByRole('tab', { name: 'Import directory' }).click();
  expectEqual(await readFile(await download('Download notes.sql'), 'utf8'), renderDump('the operator'), 'the upload');
  await takePicture(page, 'node-import-directory');
  await press(page, 'Delete notes.sql');
  await press(page, 'Delete');
  await page.getByText('notes.sql', { exact: true }).waitFor({ state: 'detached' });
}

/** Each upload has the name of an older backup on the nodes, and only its own plan lists its database. */
async function planAccountImports(cluster: HostingCluster, page: Page): Promise<void> {
  const packWithDatabase = async (name: string): Promise<string> => {
    await writeFile(join(cluster.directory, `cpmove-moved/mysql/${name}.sql`), renderDump(name));
    return packBackup(cluster, name);
  };
  await page.goto('/panel/account-imports');
  await press(page, 'Import an account…');
  await upload(page, await packWithDatabase('moved_second'));
  await press(page, 'Replace');
  await press(page, 'Show the plan');
  await page.getByText('moved_second').first().waitFor();
  // The site of the earlier steps has one of the account's domains, so the import ends with its plan.
  const refusal = await cluster.cliRefused('accounts', 'import', await packWithDatabase('moved_third'));
  expect(refusal.includes('Correct the plan'), refusal);
  await page.reload();
  await page.getByText('moved_third').first().waitFor();
}

async function installWordpress(cluster: HostingCluster, page: Page): Promise<void> {
  const [dialog, archive] = [page.getByRole('dialog'), join(cluster.directory, 'imports/wordpress.tar.gz')];
  await page.goto('/panel/sites');
  await press(page, 'Add site');
  await dialog.getByLabel(/^Domains/).fill('wiki.example');
  await dialog.getByLabel('Install WordPress').check();
  await dialog.getByLabel('Mail address of the WordPress admin').fill('owner@wiki.example');
  await upload(page, archive);
  await press(page, 'Save');
  await expectVisitorSees(cluster, 'wiki.example', '/', 'Hello world!');
  await cluster.cli('sites', 'add', 'news.example', '--with-wordpress', archive, '--admin-email', 'owner@news.example');
  await expectVisitorSees(cluster, 'news.example', '/', 'Hello world!');
}

async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  await provideMailService(cluster);
  const { id } = await cluster.create<{ id: string }>('/sites', { name: SITE, spec: { domains: [DOMAIN] } });
  await cluster.untilServedByHttps(id);
  await transferByCli(cluster);
  measure('the CLI uploads a cPanel backup and a dump, and downloads a dump');
  await withPanel(cluster, async (page) => {
    await logInAsAdmin(cluster, page);
    await importInPanel(cluster, page, id);
    await transferDumpsInPanel(cluster, page, id);
    measure('the panel does the same');
    await planAccountImports(cluster, page);
    await installWordpress(cluster, page);
    measure('both upload the backup of an account, and the archive of WordPress');
  });
}

export const adminUploads: Scenario<HostingCluster> = {
  name: 'admin-uploads',
  about: "backups, dumps and WordPress get from the admin's computer to the nodes that need them",
  run,
};
