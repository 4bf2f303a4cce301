import { mkdir, utimes, writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type {
  CheckTrial,
  CommandType,
  CronRunReport,
  NfsExportFindings,
  ImportAnswer,
  ImportQuestion,
  MachineReport,
  MachineState,
  ObservedCopy,
  ObservedPhp,
  SiteParts,
} from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { StorageWatch } from '../../../apps/manager/src/storage/watch/storage-watch.js';
import type { ApiClient } from '../../e2e/harness/api-client.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { eventually } from '../../e2e/harness/eventually.js';
import { HandMachine } from '../../e2e/harness/hand-machine.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import { Pebble, TestDns } from '../../shared/servers/pebble.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import type { Stores } from '../../e2e/harness/stores.js';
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
import { chooseAction, expectOwnerWords, listSiteTabs, openSiteTab } from '../harness/site-page.js';
import { triedAs } from '../../e2e/harness/played-director.js';

const SINCE = '2026-11-21T10:00:00.000Z';
const GIB = 1024 ** 3;
const SECTIONS = ['stores', 'mounts', 'sites', 'copies', 'databaseServers', 'databaseSockets', 'backupSchedule'];
const FACTS = JSON.stringify({ agentVersion: '0.4.0', sections: SECTIONS });

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let browser: Browser;
let page: Page;
/** Nodes whose store does not answer, by name. */
const hung = new Set<string>();
/** The reason why no node serves sites. It is empty while the nodes do serve them. */
let webFault = '';
/** How far the copies of moving sites have progressed. */
let copying: ObservedCopy['state'] = 'copying';
/** Whether node-1 reports its PHP and a limit that a site has reached. */
let reportsPhp = false;
/** What node-2 lacks. */
let missingPackages: string[] = [];
const reporters: (() => Promise<void>)[] = [];
/** Like real agents, the fake nodes report a change at once, and otherwise report rarely. */
const tell = () => Promise.all(reporters.map((report) => report()));
const leaving: (() => Promise<void>)[] = [];

const HTACCESS = {
  fileCount: 3,
  isComplete: true,
  noteCount: 2,
  notes: [
    { file: `wp-content/${'long-name-'.repeat(8)}/.htaccess`, line: 4, text: '<If "<b>a</b>">', effect: 'exposed' },
    {
      file: '.htaccess',
      line: 1,
      text: 'AddHandler application/x-httpd-php .html',
      effect: 'closed',
      explanation: 'Only *.php files run, so visitors get 403 for these files. Rename the scripts to .php.',
    },
  ],
};

const BACKED_UP = { state: 'done', detail: 'Backed up.', at: new Date().toISOString() } as const;
const BACKUPS = ['2026-12-20T14:05:00Z', '2026-12-20'];
const backupsOf = ({ databaseIds }: SiteParts) => ({
  files: BACKUPS,
  databases: Object.fromEntries(databaseIds.map((id) => [id, BACKUPS])),
});

const BACKED_UP_FILES: Readonly<Record<string, string[]>> = {
  '': ['html', 'mail'],
  html: ['<b>bold.php', 'index.php', `${'long-name-'.repeat(9)}.php`, 'wp-content', 'wp-login.php'],
  mail: ['shop.example'],
  'mail/shop.example': ['ada'],
};
const RESTORED = 'The previous files are in /srv/www/shop/files-before-2026-12-20-0a1b2c3d.';

function browseBackup({ path, offset }: { path: string; offset: number }): object {
  const names = BACKED_UP_FILES[path] ?? [];
  const entries = names
    .slice(offset, offset + 4)
    .map((name) => ({ name, type: name.endsWith('.php') ? 'file' : 'directory', sizeBytes: 4096, modifiedAt: SINCE }));
  return { entries, total: names.length };
}

const phpOf = (sites: readonly { readonly id: string }[]): ObservedPhp => ({
  versions: ['8.2', '8.4'],
  unenforcedBecause: null,
  hits: sites.map(({ id }) => ({ siteId: id, limit: 'memoryMegabytes', at: SINCE })),
});

/** The report of a node that has applied its whole document. */
function reportOf(name: string, state: MachineState | null): Partial<MachineReport> {
  const { stores: kept = [], mounts = [], copies = [], sites } = state?.sections ?? {};
  const isHung = hung.has(name);
  const mount = isHung
    ? ({ state: 'hung', detail: '10.77.0.30 has not answered for 12 s' } as const)
    : ({ state: 'mounted', detail: 'it works' } as const);
  return {
    appliedRevision: state?.revision ?? 0,
    sections: SECTIONS,
    missingPackages: name === 'node-2' ? missingPackages : [],
    databaseServers: (state?.sections?.databaseServers ?? []).map(({ id, databases }) => ({
      id,
      state: 'serving',
      detail: '',
      version: '10.11.18-MariaDB',
      isProtected: false,
      freeBytes: 80 * GIB,
      sizes: databases.map((database) => ({ name: database.name, bytes: GIB / 4 })),
      troubles: [],
      backup: BACKED_UP,
    })),
    stores: kept.map(({ id, folders }) => ({
      id,
      state: 'ready',
      detail: 'exported to 2 machines',
      since: SINCE,
      totalBytes: 20 * GIB,
      freeBytes: 14 * GIB,
      archives: [],
      backup: BACKED_UP,
      folders: folders.map((folder) => ({ name: folder.name, usedBytes: GIB, usedFiles: 1200 })),
    })),
    mounts: mounts.map(({ id }) => ({ id, since: SINCE, ...mount })),
    copies: copies.map(({ id, lastRound }) => ({
      id,
      lastRound,
      state: copying,
      detail: 'Its files are copied.',
      since: new Date().toISOString(),
      percent: 40,
      copiedBytes: GIB / 2,
      roundMs: 100,
    })),
    ...(reportsPhp && name === 'node-1' ? { php: phpOf(sites?.served ?? []) } : {}),
    sites: (sites?.served ?? []).map(({ id, state: wanted }) => ({
      id,
      since: SINCE,
      detail: isHung ? 'its store does not answer' : webFault,
      state: isHung || webFault !== '' ? 'failed' : wanted === 'active' ? 'serving' : wanted,
    })),
  };
}

/** The NFS server exports to the first node only. */
const told = (name: string): NfsExportFindings => ({
  server: '10.77.0.40',
  findings: [
    name === 'node-1'
      ? { code: 'may-mount', asked: 'May it mount?', verdict: 'ok', explanation: 'Yes', mend: null }
      : {
          code: 'may-mount',
          asked: 'May it mount?',
          verdict: 'error',
          explanation: 'The server refuses this address',
          mend: 'Add it to the clients of the export',
        },
  ],
});

const ready = ({ source, from }: ImportQuestion): ImportAnswer => ({
  folder: '/srv/imports',
  sources: [{ name: 'cpanel-shop.tar.gz', kind: 'archive', bytes: GIB, changedAt: SINCE }],
  plan:
    source === null
      ? null
      : {
          from,
          choices: ['homedir/public_html', 'homedir/old/html'],
          files: 812,
          bytes: GIB / 4,
          leftOut: [
            { path: 'homedir/mail', files: 4012, bytes: GIB / 2 },
            { path: 'mysql', files: 2, bytes: GIB / 8 },
          ],
        },
});

/** A failed run for each cron job whose run was requested. */
const failedRunsOf = (state: MachineState | null, nodeId: string): CronRunReport[] =>
  (state?.sections?.sites?.served ?? []).flatMap(({ id: siteId, cronJobs = [] }) =>
    cronJobs.flatMap(({ id: jobId, runRequestedAt: at }): CronRunReport[] => {
      if (at === undefined) return [];
      const output = `<b>PHP Fatal error</b> in /srv/www/shop/html/wp-content/plugins/${'long-name-'.repeat(8)}.php\n\tline 12\n`;
      const outcome = { state: 'failed', exitStatus: 255, durationMs: 1200, output } as const;
      return [
        { kind: 'cron-run', at, siteId, jobId, dueAt: at, trigger: 'request', nodeId, startedAt: at, ...outcome },
      ];
    }),
  );

async function member(name: string, roles: readonly MachineRole[], address: string): Promise<void> {
  const machine = await HandMachine.join(manager, stores, name, roles);
  const addresses = JSON.stringify([{ address, prefixLength: 24 }]);
  await manager.query(`UPDATE machine SET facts = '${FACTS}', addresses = '${addresses}' WHERE id = '${machine.id}'`);
  const redis = await machine.connect();
  let state: MachineState | null = null;
  const report = () => machine.report(redis, machine.machineReport(reportOf(name, state))).catch(() => undefined);
  reporters.push(report);
  await machine.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') ({ state } = payload as { state: MachineState });
    if (type === 'packages.install') missingPackages = [];
    const results: Partial<Record<CommandType, object>> = {
      'addresses.ask': { answers: [] },
      ...(type === 'health.trial' ? { 'health.trial': triedAs(payload as CheckTrial) } : {}),
      ...(type === 'backup.list' ? { 'backup.list': backupsOf(payload as SiteParts) } : {}),
      ...(type === 'backup.browse' ? { 'backup.browse': browseBackup(payload as never) } : {}),
      'filer.examine': told(name),
      'htaccess.examine': HTACCESS,
      'import.examine': ready(payload as ImportQuestion),
      'site.import': { from: 'html', entries: 3, former: 'html-before-2026-12-21-x', leftOut: [] },
    };
    if (type === 'backup.restore')
      await machine.report(redis, { kind: 'progress', at: SINCE, commandId, percent: 99, message: RESTORED });
    const result = results[type];
    const asked = result === undefined ? {} : { result };
    await machine.answer(redis, commandId, asked);
    if (name === 'node-1') for (const run of failedRunsOf(state, machine.id)) await machine.report(redis, run);
    await report();
  });
  const timer = setInterval(() => void report(), 2_000);
  leaving.push(async () => {
    clearInterval(timer);
    await machine.leave();
  });
}

const button = (name: string) => page.getByRole('button', { name, exact: true });
const heading = (name: string) => page.getByRole('heading', { name, level: 1 }).waitFor();
const open = (entry: string, view?: string) => openMenu(page, entry, view);
const watch = () => manager.app.get(StorageWatch, { strict: false }).work();
const firstSite = async () =>
  ((await admin.get('/sites')).body as { items: [{ id: string; spec: object; status: object }] }).items[0];

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  await member('director-1', ['director'], '10.77.0.11');
  await member('filer-1', ['storage'], '10.77.0.30');
  await member('node-1', ['app-server'], '10.77.0.21');
  await member('node-2', ['app-server'], '10.77.0.22');
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  for (const leave of leaving) await leave();
  await cluster.stop();
});

describe('storage', () => {
  it('is required before the first site, and takes two clicks to add', async () => {
    await page.goto('/panel/sites');
    await page.getByText('Sites need a store for their files first.').waitFor();
    await page.getByRole('link', { name: 'Add a store' }).click();
    await button('Add store').click();
    await page.getByRole('dialog').getByText('filer-1').waitFor({ state: 'attached' });
    await expectFit(page, 'store-dialog');
    await button('Save').click();
    await page.getByText('14 GiB of 20 GiB free').waitFor();
    await page.getByText('All 2 nodes that serve sites').waitFor();
    await expectFit(page, 'storage');
  });

  it('shows a name conflict at the field, and shows who enlarged a store in the meantime', async () => {
    await button('Add store').click();
    await page.getByRole('textbox', { name: 'Name' }).fill('main');
    await page.keyboard.press('Tab');
    await page.getByRole('dialog').getByText('Is taken').waitFor();
    await button('Cancel').click();
    await button('Actions: main').click();
    await page.getByRole('menuitem', { name: 'Grow…' }).click();
    const [{ id }] = ((await admin.get('/stores')).body as { items: [{ id: string }] }).items;
    await admin.patch(`/stores/${id}`, { spec: { sizeBytes: 30 * GIB } });
    await page.getByRole('dialog').getByRole('textbox').fill('40');
    await button('Save').click();
    await page.getByText(/^Size bytes: /).waitFor();
    await button('Keep both changes').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect((await admin.get(`/stores/${id}`)).body).toMatchObject({ spec: { sizeBytes: 40 * GIB } });
  });
});

describe('an external NFS server', () => {
  it('is tested from every node before anything is mounted', async () => {
    await open('Nodes', 'Storage');
    await button('Add store').click();
    await page.getByRole('radio', { name: 'An external NFS server' }).check();
    await page.getByLabel('NFS server addresses').fill('10.77.0.40');
    await page.getByLabel('Export path').fill('/export/www');
    await page.getByLabel('Fixed fsid').fill('7');
    const asked = page.waitForRequest('**/stores/examine');
    await button('Test the NFS server').click();
    expect((await asked).postDataJSON()).toMatchObject({ fsid: 7 });
    await page.getByText('The export cannot be used for sites yet').waitFor();
    await page.getByText('The server refuses this address. Add it to the clients of the export.').waitFor();
    const [answer, save] = await Promise.all([
      page.getByText('The export cannot be used for sites yet').boundingBox(),
      button('Save').boundingBox(),
    ]);
    expect(answer?.y).toBeLessThan((save?.y ?? 0) - 40);
    await expectFit(page, 'filer-asked');
    await button('Cancel').click();
  });
});

describe('a site', () => {
  it('is created from a domain with one click, and every node serves it', async () => {
    await open('Sites');
    await button('Add site').click();
    await page
      .getByRole('textbox', { name: 'Domains', exact: false })
      .last()
      .fill('https://Shop.example/, bücher.example');
    await page.getByLabel('Quota in GiB').fill('much');
    await page.getByText('Enter a size such as 20').waitFor();
    await expectFit(page, 'site-dialog');
    await page.getByLabel('Quota in GiB').fill('2,5 GB');
    await button('Save').click();
    await heading('shop.example');
    await page.getByText('xn--bcher-kva.example').waitFor();
    await page.getByText('1.0 GiB of 2.5 GiB').waitFor();
    await page.getByText('Serving', { exact: true }).nth(1).waitFor();
    await button('Test on every node').click();
    await page.getByText('director-1 requested the site like a visitor, and 1 of 2 nodes served it.').waitFor();
    await page.getByText('shop.example through 192.0.2.80, from the manager').waitFor();
    await expectFit(page, 'site');
    await page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link').click();
    await page.getByRole('row', { name: /shop\.example.*1\.0 GiB of 2\.5 GiB/ }).waitFor();
    await expectFit(page, 'sites');
    await chooseAction(page, 'Rolling apply…');
    await page.getByLabel('Minimum healthy nodes').fill('0');
    await expectFit(page, 'rolling-apply');
    await admin.put('/cluster', { name: 'hosting', spec: { topology: 'two-nic', quorumIp: '10.77.0.1' } });
    await button('Save').click();
    await page.getByText('Name: main → hosting').waitFor();
    const saved = page.waitForResponse((answer) => answer.request().method() === 'PUT');
    await button('Keep both changes').click();
    expect(await (await saved).json()).toMatchObject({ object: { name: 'hosting', spec: { minHealthyNodes: 0 } } });
  });

  it('says which node does not serve it, and why', async () => {
    hung.add('node-2');
    await tell();
    await page.getByRole('link', { name: 'shop.example' }).click();
    await page.getByText('Not served by node-2: its store does not answer').waitFor();
    await open('Nodes', 'Storage');
    await page.getByText('gets no response: 10.77.0.30 has not answered for 12 s').waitFor();
    await page.getByRole('heading', { name: /^main Works/ }).waitFor();
    hung.add('node-1');
    await tell();
    await page.getByRole('heading', { name: /^main Down/ }).waitFor();
    await watch();
    await page.getByRole('heading', { name: /^Danger.*cannot use the store main/ }).waitFor();
    await expectFit(page, 'storage-hung');
    hung.clear();
    await tell();
    await page.getByText('All 2 nodes that serve sites').waitFor();
  });

  it('is shown in red at the top of the dashboard when no node serves it, with a link to the list', async () => {
    webFault = 'nginx does not run';
    await tell();
    await expect
      .poll(firstSite)
      .toMatchObject({ status: { state: 'down', nodes: [{ state: 'failed' }, { state: 'failed' }] } });
    await watch();
    await watch();
    await open('Dashboard');
    const problem = page.locator('.attention-down li', { hasText: 'The site shop.example is down' });
    await problem.getByRole('link', { name: 'shop.example' }).waitFor();
    await problem.getByRole('link', { name: 'main' }).click();
    await page.getByRole('heading', { name: /^Danger.*nginx does not run/ }).waitFor();
    await page.getByTitle('The site shop.example is down').getByLabel('The cluster is down').waitFor();
    await expect.poll(() => page.title()).toMatch(/^● [1-9]\d* down – Sites/);
    const { state, parts } = (await admin.get('/health')).body as { state: string; parts: object[] };
    expect([state, parts.at(-1)]).toMatchObject(['down', { name: 'sites', state: 'down' }]);
    webFault = '';
    await tell();
    await expect.poll(firstSite).toMatchObject({ status: { nodes: [{ state: 'serving' }, { state: 'serving' }] } });
    await watch();
    expect((await admin.get('/alarms')).text).not.toContain('site-state');
  });

  it('is found by the search, and keeps the changes of two people who edit it', async () => {
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').fill('shop.ex');
    await page.getByRole('option', { name: /shop.example/ }).click();
    await chooseAction(page, 'Edit…');
    await page.getByLabel('Quota in GiB').fill('3');
    await admin.patch(`/sites/${(await firstSite()).id}`, { spec: { php: false } });
    await page.getByText('Static files only').waitFor();
    await button('Save').click();
    await page.getByText(/php: true → false/i).waitFor();
    await button('Keep both changes').click();
    await page.getByText('1.0 GiB of 3.0 GiB').waitFor();
    expect((await firstSite()).spec).toMatchObject({ php: false });
  });

  it('moves to another store, stays when the move is cancelled, and can be moved back', async () => {
    const { items } = (await admin.get('/nodes')).body as { items: { id: string; name: string }[] };
    const nodeId = items.find(({ name }) => name === 'filer-1')?.id;
    expect((await admin.post('/stores', { name: 'fast', spec: { nodeId, sizeBytes: 20 * GIB } })).status).toBe(202);
    await open('Sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
    const dialog = page.getByRole('dialog');
    const move = dialog.getByRole('button', { name: 'Move', exact: true });
    await expect
      .poll(async () => (await admin.get('/stores?q=fast')).body as object)
      .toMatchObject({ items: [{ status: { state: 'ready' } }] });
    await chooseAction(page, 'Move…');
    await dialog.getByText('1.0 GiB of 14 GiB free').waitFor();
    await expectFit(page, 'site-move');
    await move.click();
    await page.getByText('40 %, 512 MiB copied').waitFor();
    await expectFit(page, 'site-moving');
    await button('Cancel move').click();
    await page.getByText('shop.example stays on main').first().waitFor();
    await page.getByRole('heading', { name: 'Moving to fast' }).waitFor({ state: 'detached' });

    await page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link').click();
    await page.getByLabel('Select shop.example').check();
    copying = 'near';
    await button('Move…').click();
    await move.click();
    await page.getByRole('link', { name: 'shop.example' }).click();
    await page.getByRole('heading', { name: 'Old copies', exact: true }).waitFor();
    await expectFit(page, 'site-moved');
    await button('Delete now…').click();
    await dialog.getByRole('button', { name: 'Delete now…' }).click();
    await page.getByRole('heading', { name: 'Old copies', exact: true }).waitFor({ state: 'detached' });
  });

  it('moves with all sites of its store, and moves back with them', async () => {
    const dialog = page.getByRole('dialog');
    await open('Nodes', 'Storage');
    const act = async (store: string, what: string): Promise<void> => {
      await button(`Actions: ${store}`).click();
      // If a menu entry appeared or disappeared, another entry, such as "Delete", would move under the pointer.
      await page.getByRole('menuitem').nth(7).getByText('Delete…').waitFor();
      await page.getByRole('menuitem', { name: what }).click();
      if (what === 'Move its sites…') {
        const asked = page.waitForRequest((request) => request.postData()?.includes('"together":true') === true);
        await dialog.getByLabel('Switch all sites together').check();
        await asked;
        await dialog.getByText('This estimate is based on earlier moves in this cluster.').waitFor();
        await expectFit(page, 'store-move');
      }
      // Files that remain from an earlier move need no additional free space.
      await dialog.getByText(/(1\.0 GiB|0 bytes) of 14 GiB free/).waitFor();
      await dialog.getByRole('button', { name: 'Move', exact: true }).click();
    };
    const arrivedOn = (store: string) =>
      eventually(`the site to be on ${store}`, PATIENCE_MS, async () => {
        const { items } = (await admin.get('/sites')).body as { items: { spec: object; status: { move: unknown } }[] };
        return items[0]?.status.move === null && JSON.stringify(items[0].spec).includes(`"store":"${store}"`);
      });
    await act('fast', 'Move its sites…');
    await arrivedOn('main');
    await act('fast', 'Move sites back…');
    await arrivedOn('fast');
    await open('Sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
  });

  it('imports files that another panel exported', async () => {
    await chooseAction(page, 'Import…');
    const dialog = page.getByRole('dialog');
    await dialog.getByText('copy an archive or a directory to /srv/imports on filer-1').waitFor();
    await dialog.getByLabel('Source').selectOption('cpanel-shop.tar.gz');
    await dialog.getByLabel('Document root').selectOption('homedir/public_html');
    await dialog.getByText('812 files, 256 MiB').waitFor();
    await dialog.getByText('4012 files, 512 MiB').waitFor();
    await expectFit(page, 'site-import');
    await dialog.getByRole('button', { name: 'Import', exact: true }).click();
    await page.getByRole('link', { name: 'Import cpanel-shop.tar.gz into shop.example' }).waitFor();
  });

  it('gets a DNS zone, whose records are checked one by one', async () => {
    const dialog = page.getByRole('dialog');
    const save = () => dialog.getByRole('button', { name: 'Save' }).click();
    const { items } = (await admin.get('/sites')).body as { items: { spec: { virtualIp: string } }[] };
    await open('DNS', 'Name servers');
    await button('Add DNS service').click();
    await dialog.getByLabel('Addresses').fill(items[0]?.spec.virtualIp ?? '');
    await dialog.getByLabel('Name servers').fill('ns1.hosting.example, ns2.hosting.example');
    await dialog.getByLabel('Contact').fill('dns@hosting.example');
    await button('More settings').click();
    await dialog.getByLabel('Secondaries').fill('127.0.0.1@5399');
    await dialog.getByLabel('Key secret').fill('b25seSBmb3IgdGhlIHRlc3RzIG9mIHRoZSBwYW5lbA==');
    await expectFit(page, 'dns-service-form');
    await save();
    await page.getByText('ns1.hosting.example, ns2.hosting.example at').waitFor();
    await open('Sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
    await openSiteTab(page, 'Domains');
    await button('Add DNS zone').click();
    await dialog.getByLabel('Sign the zone').check();
    await dialog
      .getByLabel('Zone file')
      .fill(
        `@ MX 10 mail.example.net.\nkey._domainkey TXT "p=${'Ab'.repeat(150)}"\n@ A Parked\n@ MX 20 mx.provider.de`,
      );
    await save();
    for (const fault of [/line 3: "Parked"/, /line 4: .* no final dot/, /select “Skip faulty lines”/])
      await dialog.getByText(fault).first().waitFor();
    await expectFit(page, 'dns-zone-form');
    await dialog.getByLabel('Skip faulty lines').check();
    await save();
    await page
      .getByText(/Skipped line 3: /)
      .first()
      .waitFor();
    await button('Records of shop.example').click();
    const records = page.getByRole('region', { name: 'Records of shop.example' });
    await button('Add record').click();
    await dialog.getByLabel('Name').fill('key._domainkey');
    await dialog.getByLabel('Type').selectOption('CNAME');
    await dialog.getByLabel('Value').fill('pages.example.net');
    await save();
    await dialog.getByText('a CNAME must be the only record').first().waitFor();
    await expectFit(page, 'dns-record-form');
    await dialog.getByLabel('Name').fill('blog');
    await save();
    await records.getByText('pages.example.net.').waitFor();
    await records.getByText(/^\d+ 13 2 [\dA-F]{64}$/).waitFor();
    await records.getByRole('row', { name: /127\.0\.0\.1@5399 .*Not checked/ }).scrollIntoViewIfNeeded();
    await expectFit(page, 'site-dns');
    await button('Delete @ MX').click();
    await dialog.getByRole('button', { name: 'Delete' }).click();
    await dialog.waitFor({ state: 'detached' });
    await records.getByText('pages.example.net.').waitFor();
    await records.getByText('10 mail.example.net.', { exact: true }).waitFor({ state: 'detached' });
    expect(await records.getByText('pages.example.net.').count()).toBe(1);
  });

  it('gets an upload account with a password that is shown once, and says how to connect', async () => {
    const dialog = page.getByRole('dialog');
    const card = page.getByRole('region', { name: 'Upload accounts' });
    await open('Sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
    await openSiteTab(page, 'Files');
    await button('Add upload account').click();
    await dialog.getByLabel('Name').fill('ada');
    await dialog.getByLabel('Public keys').fill('PuTTY-User-Key-File-3: ssh-ed25519');
    await dialog.getByLabel('Public keys').blur();
    await dialog.getByText('has a private key').first().waitFor();
    await expectFit(page, 'upload-account-form');
    await dialog.getByLabel('Public keys').fill('');
    await dialog.getByLabel('Also allow FTPS').check();
    await dialog.getByRole('button', { name: 'Save' }).click();
    await dialog.getByText('cannot show it again').waitFor();
    await dialog.getByRole('button').last().click();
    await card.getByText('has not started its SFTP server yet').waitFor();
    await expectFit(page, 'site-upload-accounts');
    await button('Connect as shop.ada').click();
    expect(await dialog.getByRole('textbox').inputValue()).toMatch(/^sftp -P 2222 shop\.ada@[\d.]+$/);
    expect(await dialog.getByText(/^SHA256:/).count()).toBe(2);
    await expectFit(page, 'upload-account-connect');
    await dialog.getByRole('button', { name: 'Close' }).last().click();
    await button('Delete ada').click();
    await dialog.getByRole('button', { name: 'Delete' }).click();
    await card.getByText('No upload accounts yet.').waitFor();
  });

  it('gets a shell from an operator, and says how to connect', async () => {
    const dialog = page.getByRole('dialog');
    const card = page.getByRole('region', { name: 'Shell' });
    await page.goto('/panel/sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
    await openSiteTab(page, 'Files');
    await button('Allow shell').click();
    await dialog.getByRole('button', { name: 'Allow shell' }).click();
    await card.getByText('No upload account has a public key').waitFor();
    await button('Add upload account').click();
    await dialog.getByLabel('Name').fill('bob');
    await dialog
      .getByLabel('Public keys')
      .fill('ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHePfsLQ0nLhZcmyhs+ixoT1bCvYynQOpufkkRw6KCc7');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await card.getByText('has not started its SSH server yet').waitFor();
    expect(await card.getByRole('textbox').inputValue()).toMatch(/^ssh -p 2223 shop\.bob@[\d.]+$/);
    expect(await card.getByText(/^SHA256:/).count()).toBe(2);
    await expectFit(page, 'site-shell');
    await button('Switch shell off').click();
    await dialog.getByRole('button', { name: 'Switch shell off' }).click();
    await card.getByText('The shell is off.').waitFor();
    await button('Delete bob').click();
    await dialog.getByRole('button', { name: 'Delete' }).click();
    await page.getByText('No upload accounts yet.').waitFor();
  });

  it('gets a cron job, and shows the output of a requested run as text', async () => {
    const dialog = page.getByRole('dialog');
    // A fresh page has no notification from an earlier test, which would cover the end of the page.
    await page.goto('/panel/sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
    await openSiteTab(page, 'Cron');
    await button('Add cron job').click();
    await dialog.getByLabel('Name').fill('wp-cron');
    await dialog.getByLabel('Command').fill(`curl -fsS https://shop.example/wp-cron.php?key=${'k3'.repeat(32)}`);
    await dialog.getByLabel('Schedule').fill('every minute');
    await dialog.getByLabel('Schedule').blur();
    await dialog.getByText('it needs five fields').first().waitFor();
    await dialog.getByLabel('Schedule').fill('*/5 * * * *');
    await expectFit(page, 'cron-job-form');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await button('Runs of wp-cron').click();
    await button('Run now').click();
    await dialog.getByText('<b>PHP Fatal error</b>').waitFor();
    await dialog.getByText('on request, on node-1, exit status 255, 1.2 s').waitFor();
    await expectFit(page, 'cron-runs');
    await dialog.getByRole('button', { name: 'Close' }).last().click();
    await page.getByRole('region', { name: 'Cron jobs' }).getByText('Failed').waitFor();
    await expectFit(page, 'site-cron-jobs');
    await button('Delete wp-cron').click();
    await dialog.getByRole('button', { name: 'Delete' }).click();
    await page.getByText('No cron jobs yet.').waitFor();
  });

  it('gets PHP settings and limits, and shows a limit that it has reached', async () => {
    const dialog = page.getByRole('dialog');
    reportsPhp = true;
    await tell();
    await open('Sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
    await openSiteTab(page, 'PHP');
    await page.getByText('A process was killed at the memory limit').waitFor();
    await button('Change PHP settings…').click();
    await dialog.getByLabel('PHP version').selectOption('8.2');
    await dialog.getByLabel('Memory per request').fill('256');
    await expectFit(page, 'site-php-form');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await page.reload();
    await button('Change limits…').click();
    await dialog.getByLabel('CPU').fill('150');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await expectFit(page, 'site-php');
    const phpSettings = { version: '8.2', memoryLimitMegabytes: 256 };
    expect((await firstSite()).spec).toMatchObject({ phpSettings, limits: { cpuPercent: 150, processes: 256 } });
    reportsPhp = false;
    await tell();
  });

  it('lists the lines of its .htaccess files that are not applied, as text', async () => {
    const card = page.getByRole('region', { name: '.htaccess files' });
    await button('Check .htaccess files').click();
    await card.getByText('<If "<b>a</b>">').waitFor();
    await card.getByText('Rename the scripts to .php.').waitFor();
    await expectFit(page, 'site-htaccess');
    await tell();
  });

  it('gets a relay for its mail', async () => {
    const dialog = page.getByRole('dialog');
    await page.goto('/panel/mail/service');
    await button('Add mail relay').click();
    await dialog.getByLabel(/^Host/).fill('smtp.example.net');
    await expectFit(page, 'mail-relay-form');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await page.getByText('Sites send mail through smtp.example.net, port 587.').waitFor();
    await expectFit(page, 'sites-mail-relay');
  });

  it('gets a database and a user, and keeps the data of a deleted database until it is purged', async () => {
    const dialog = page.getByRole('dialog');
    const submit = (name: string) => dialog.getByRole('button', { name, exact: true }).click();
    await open('Databases', 'Servers');
    await button('Add database service').click();
    await dialog.getByLabel('Name').fill('main');
    await dialog.getByLabel(/^Node/).selectOption({ label: 'filer-1' });
    await expectFit(page, 'database-service-form');
    await submit('Save');
    await page.getByText('10.11.18-MariaDB').waitFor();
    await expectFit(page, 'database-services');
    await open('Sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
    await openSiteTab(page, 'Databases');
    await button('Add database').click();
    await dialog.getByLabel('Name').fill('shop_wp');
    await submit('Save');
    await page.getByRole('region', { name: 'Databases', exact: true }).getByText('Ready').waitFor();
    await button('Add database user').click();
    await dialog.getByLabel(/^Name/).fill('anna');
    await dialog.getByRole('checkbox', { name: 'shop_wp', checked: true }).waitFor();
    await submit('Save');
    await dialog.getByText('Copy this now. Directorate cannot show it again.').waitFor();
    await page.reload();
    await page.getByRole('region', { name: 'Database users' }).getByText('Ready').waitFor();
    await expectFit(page, 'site-databases');
    for (const name of ['anna', 'shop_wp']) {
      await button(`Delete ${name}`).click();
      await submit('Delete');
      await dialog.waitFor({ state: 'hidden' });
    }
    await button('Purge shop_wp').click();
    await dialog.getByRole('textbox').fill('shop_wp');
    await expectFit(page, 'database-purge');
    await submit('Purge');
    await page.getByRole('region', { name: 'Removed databases' }).waitFor({ state: 'hidden' });
  });

  it('shows its logs as text, the node whose lines are missing, and its traffic', async () => {
    const { id } = await firstSite();
    await manager.query(`INSERT INTO site_traffic SELECT '${id}', current_date - ago, 'a', 900 + 40 * ago, 70000, 9000000
      FROM generate_series(-1, 40) ago`);
    // The played nodes have no HTTPS port, so lines are added to the manager's answer.
    const text = `PHP Fatal error: <b> in /srv/www/shop/html/${'long-name-'.repeat(12)}.php\nStack trace:\n#0 {main}`;
    const lines = text.split('\n').map((line) => ({ at: SINCE, node: 'node-1', log: 'php', text: line }));
    await page.route(/\/sites\/\w+\/logs/, async (route) => {
      const answer = (await (await route.fetch()).json()) as object;
      await route.fulfill({ json: { ...answer, lines } });
    });
    onTestFinished(() => page.unrouteAll({ behavior: 'ignoreErrors' }));
    await page.reload();
    await openSiteTab(page, 'Logs');
    await page.getByText(text).waitFor();
    await page.getByText('The lines of node-2 are missing:').waitFor();
    const searched = page.waitForRequest(/logs\?log=php&search=warning/);
    await button('PHP errors').click();
    await page.getByLabel('Search the logs').fill('warning');
    await searched;
    await expectFit(page, 'site-logs');
    await openSiteTab(page, 'Overview');
    await page.getByRole('figure', { name: 'Bytes per day' }).getByText('8.6 MiB').waitFor();
    await expectFit(page, 'site-traffic');
  });

  it('is created with a database, an SFTP account and WordPress, whose passwords are shown once', async () => {
    const dialog = page.getByRole('dialog');
    await open('Sites');
    await button('Add site').click();
    await dialog.getByLabel(/^Domains/).fill('wiki.example');
    await dialog.getByLabel('Create a database and its user').check();
    await dialog.getByLabel('Create an SFTP account').check();
    await dialog.getByLabel('Install WordPress').check();
    await dialog.getByLabel('WordPress archive').fill('wordpress.tar.gz');
    await dialog.getByLabel('Mail address of the WordPress admin').fill('owner@wiki.example');
    await expectFit(page, 'new-site-wordpress');
    await button('Save').click();
    await dialog.getByText('Enter localhost as the database host').waitFor();
    expect(await dialog.getByRole('textbox', { name: 'SFTP user name' }).inputValue()).toBe('wiki.owner');
    await dialog.getByText('No app server has wordpress.tar.gz').waitFor();
    const databasePassword = await dialog.getByRole('textbox', { name: 'Database password' }).inputValue();
    await takePicture(page, 'new-site-logins');
    await dialog.locator('footer').getByRole('button').click();
    await heading('wiki.example');
    await openSiteTab(page, 'Databases');
    await page.getByRole('region', { name: 'Database users' }).getByText('Ready').waitFor();
    await openSiteTab(page, 'Overview');
    await button('Install WordPress…').click();
    await dialog.getByLabel('WordPress archive').fill('cpanel-shop.tar.gz');
    await dialog.getByLabel('Mail address').fill('owner@wiki.example');
    await dialog.getByLabel('Database name').fill('db_wiki');
    await dialog.getByLabel(/^Database password/).fill(databasePassword);
    await expectFit(page, 'install-wordpress');
    await button('Install WordPress').click();
    const adminPassword = await dialog.getByRole('textbox', { name: 'WordPress password' }).inputValue();
    await dialog.locator('footer').getByRole('button').click();
    await openSiteTab(page, 'Cron');
    await page.getByRole('region', { name: 'Cron jobs' }).getByText('php html/wp-cron.php').waitFor();
    const readCommand = async () => (await manager.query(`SELECT * FROM command WHERE type = 'wordpress.install'`))[0];
    await expect.poll(readCommand).toMatchObject({ state: 'acknowledged', payload: { url: 'http://wiki.example' } });
    const command = await readCommand();
    for (const password of [adminPassword, databasePassword]) expect(JSON.stringify(command)).not.toContain(password);
    expect((await admin.get(`/commands/${String(command?.['id'])}`)).body).toMatchObject({
      spec: { payload: { adminPassword: null, databasePassword: null } },
    });
    const path = `/sites/${page.url().split('/').at(-2) ?? ''}`;
    await open('Sites');
    expect((await admin.delete(path)).status).toBe(202);
    expect((await admin.post(`${path}/purge`, { confirm: 'wiki' })).status).toBe(202);
  });

  it('lists its backups, and restores only the chosen parts', async () => {
    const { id } = ((await admin.get('/sites?search=shop')).body as { items: [{ id: string }] }).items[0];
    await admin.post('/databases', { site: id, name: 'orders', spec: {} });
    await page.goto(`/panel/sites/${id}/backups`);
    await button('Restore 2026-12-20').scrollIntoViewIfNeeded();
    await expectFit(page, 'site-backups');
    await button('Restore 2026-12-20').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Files', { exact: true }).uncheck();
    await expectFit(page, 'site-restore');
    await dialog.getByRole('button', { name: 'Restore', exact: true }).click();
    await dialog.waitFor({ state: 'hidden' });
    expect(await manager.query(`SELECT payload FROM command WHERE type = 'backup.restore'`)).toMatchObject([
      { payload: { backup: '2026-12-20', store: null, databaseIds: [expect.any(String)] } },
    ]);
  });

  it('browses a backup, restores a file and a mailbox, and shows the result after a reload', async () => {
    await button('Browse 2026-12-20').click();
    const dialog = page.getByRole('dialog');
    for (const name of ['shop', 'mail/', 'shop.example/']) await button(name).click();
    await dialog.getByLabel('Select ada@shop.example').check();
    await dialog.getByRole('button', { name: 'shop', exact: true }).click();
    for (const name of ['html/', 'Show more (1 left)']) await button(name).click();
    await dialog.getByLabel('Select wp-login.php').check();
    await expectFit(page, 'site-backup-files');
    await button('Restore selected').click();
    await dialog.waitFor({ state: 'hidden' });
    expect(await manager.query(`SELECT payload FROM command WHERE payload ? 'paths'`)).toMatchObject([
      { payload: { paths: ['html/wp-login.php'], mailboxes: ['ada@shop.example'], databaseIds: [] } },
    ]);
    await page.reload();
    await page.getByRole('region', { name: 'Backups' }).getByText(RESTORED).nth(1).scrollIntoViewIfNeeded();
    await expectFit(page, 'site-backup-runs');
    await tell();
  });

  it('lists a new backup as soon as it is made', async () => {
    BACKUPS.push('2026-12-21');
    await button('Back up now').click();
    await button('Restore 2026-12-21').waitFor();
  });

  it('names the packages that a node lacks, and installs them', async () => {
    missingPackages = ['apache2-bin', 'php8.2-mysql'];
    await open('Sites');
    await page.getByText('node-2 needs apache2-bin, php8.2-mysql.').waitFor();
    await expectFit(page, 'missing-packages');
    await button('Install the packages').click();
    await page.getByText('Packages are missing').waitFor({ state: 'detached' });
  });

  it('is all that its customer sees, who can restore a file and turn Apache on', async () => {
    const { id } = await firstSite();
    const user = await admin.post('/users', {
      name: 'owner',
      password: 'good for one login',
      spec: { role: 'customer' },
    });
    await admin.put(`/users/${(user.body as { id: string }).id}/grants`, {
      items: [{ resource: 'site', id, scopes: ['sites:write'] }],
    });
    await manager.firstLogIn('owner', 'good for one login', 'a password of their own');
    const own = await browser.newPage({ baseURL: originOf(manager.server), reducedMotion: 'reduce' });
    onTestFinished(() => own.close());
    own.setDefaultTimeout(PATIENCE_MS);
    const refused: string[] = [];
    own.on('response', (response) => response.status() === 403 && refused.push(response.url()));
    await logInAs(own, 'owner', 'a password of their own');
    await own.getByRole('heading', { name: 'shop.example', level: 1 }).waitFor();
    const links = own.getByRole('navigation', { name: 'Main navigation' }).getByRole('link');
    expect(await links.allInnerTexts()).toEqual(['Sites', 'API tokens', 'Sessions']);
    await expectFit(own, 'customer-site');
    await openSiteTab(own, 'Backups');
    await own
      .getByRole('button', { name: /^Browse / })
      .first()
      .click();
    await own.getByLabel('Select index.php').check();
    await own.getByRole('textbox', { name: 'Path' }).fill('html/css/style.css');
    await expectOwnerWords(own);
    await own.getByRole('button', { name: 'Restore selected' }).click();
    await openSiteTab(own, 'Activity');
    await own.getByRole('list', { name: 'Activity' }).getByText(RESTORED).waitFor();
    expect(
      await manager.query(`SELECT payload -> 'paths' AS paths FROM command WHERE type = 'backup.restore'`),
    ).toContainEqual({ paths: ['html/index.php', 'html/css/style.css'] });
    for (const tab of await listSiteTabs(own).allInnerTexts()) {
      await openSiteTab(own, tab);
      await expectOwnerWords(own);
    }
    await openSiteTab(own, 'Databases');
    await own.getByRole('button', { name: 'Import orders' }).click();
    await own.getByRole('dialog').getByLabel(/^File/).fill('old.sql');
    await own.getByRole('button', { name: 'More settings' }).click();
    await own.getByRole('dialog').getByLabel('Database user').fill('orders');
    await own.getByLabel(/^Database password/).fill('a password');
    await own.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click();
    await own.getByText('not a database user of this site').first().waitFor();
    await expectFit(own, 'customer-import');
    await own.reload();
    await openSiteTab(own, 'PHP');
    await own.getByRole('button', { name: 'Change web server…' }).click();
    await own.getByLabel('Use Apache behind nginx').check();
    await expectFit(own, 'site-apache');
    await own.getByRole('button', { name: 'Save' }).click();
    await own.getByText('Apache applies these files.').waitFor();
    await takePicture(own, 'customer-apache');
    for (const name of ['API tokens', 'Sessions']) {
      await links.getByText(name).click();
      await own.getByRole('heading', { name, level: 1 }).waitFor();
    }
    expect(refused).toEqual([]);
  });

  it('is suspended, deleted, restored and purged', async () => {
    await open('Sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
    await chooseAction(page, 'Suspend');
    await page.getByRole('dialog').getByRole('button', { name: 'Suspend' }).click();
    await button('Resume').waitFor();
    await page.getByText('Suspended', { exact: true }).waitFor();
    await chooseAction(page, 'Delete…');
    await page.getByLabel('Type shop to confirm').fill('shop');
    await page.getByRole('dialog').getByRole('button', { name: 'Delete…' }).click();
    await button('Restore').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
    await page.getByRole('link', { name: 'Open site' }).waitFor();
    expect((await admin.get('/sites?state=archived')).body).toMatchObject({ items: [] });
  });
});

describe('automatic HTTPS', () => {
  it('gets a certificate authority, and shows why the names of a site wait', async () => {
    const dns = await TestDns.start();
    const pebble = await Pebble.start(dns, 80);
    onTestFinished(async () => {
      await Promise.all([pebble.stop(), dns.stop()]);
    });
    const dialog = page.getByRole('dialog');
    await open('Settings', 'HTTPS');
    await button('Add certificate authority').click();
    await dialog.getByLabel('Provider').selectOption({ label: 'Other' });
    await dialog.getByRole('textbox', { name: /^Name\W*$/ }).fill('pebble');
    await dialog.getByRole('textbox', { name: 'Directory URL' }).fill(pebble.directoryUrl);
    await dialog.getByRole('button', { name: 'More settings' }).click();
    await dialog.getByRole('textbox', { name: 'Name servers' }).fill(dns.address);
    await dialog.getByRole('textbox', { name: 'Trusted roots' }).fill(pebble.rootPem);
    await expectFit(page, 'authority-form');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('main').getByText('Ready', { exact: true }).waitFor();
    await expectFit(page, 'authorities');
    await open('Sites');
    await page.getByRole('link', { name: 'shop.example' }).click();
    await openSiteTab(page, 'Domains');
    await page.getByText('It has no DNS record. Add one for 192.0.2.80.').first().waitFor();
    await dns.point('www.shop.example', '198.51.100.7');
    await button('Check now').click();
    await page.getByText('Its A record points to 198.51.100.7').first().waitFor();
    await expectFit(page, 'site-https');
    const wait = { reason: 'pebble: too many new orders', sinceMs: 0, untilMs: Date.parse('2100-01-01T08:00Z') };
    const renewal = { atMs: 0, askAtMs: 0, explanationUrl: 'https://ca.example/incident' };
    await manager.query(
      `UPDATE automatic_certificate SET due_at = '2100-01-01', progress = progress || '${JSON.stringify({ wait, renewal })}'`,
    );
    await page.reload();
    await page.getByText('The order waits until Jan 1, 2100, 08:00:00 for pebble').waitFor();
    await page.getByRole('link', { name: 'Why the CA suggests this time' }).waitFor();
    await expectFit(page, 'site-https-limited');
    await open('Settings', 'Service domains');
    await button('Add service domain').click();
    await dialog.getByRole('textbox', { name: 'Name' }).fill('panel');
    await dialog.getByRole('textbox', { name: 'Domain' }).fill('panel.test');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await page.getByText('panel.test: It has no DNS record.').waitFor();
    await expectFit(page, 'service-domains');
    await button('Delete panel').click();
    await dialog.getByRole('button', { name: 'Delete' }).click();
    await page.getByText('No service domains yet.').waitFor();
    await open('Settings', 'HTTPS');
    await button('Delete pebble').click();
    await dialog.getByRole('button', { name: 'Delete' }).click();
    await page.getByText('No certificate authorities yet.').waitFor();
  });
});

describe('ten thousand sites', () => {
  it('are listed with a broken site from the last page first, and are searched and sorted as a whole', async () => {
    const site = await firstSite();
    const all = Array.from({ length: 10_000 }, (_, at) => ({
      ...site,
      id: `S${at}`,
      title: `s${at}.example`,
      status: {
        ...site.status,
        nodes: [],
        availability: { state: at === 9876 ? 'down' : 'working', reason: '', spare: 'ready', spareReason: '' },
      },
    }));
    const sent = new Set<string>();
    await page.route('**/api/v1/sites?*', (route) => {
      const query = new URL(route.request().url()).searchParams;
      const found = all
        .filter(({ title }) => title.includes(query.get('search') ?? ''))
        .filter(({ status }) => query.get('only') !== 'unavailable' || status.availability.state !== 'working');
      const from = Number(query.get('cursor'));
      const to = from + Number(query.get('limit'));
      const items = found.slice(from, to);
      for (const { id } of items) sent.add(id);
      return route.fulfill({ json: { items, page: { next: to < found.length ? String(to) : null } } });
    });
    await open('Sites');
    const rows = page.locator('tbody tr');
    await rows.first().getByText('s9876.example').waitFor();
    expect(await rows.count()).toBe(100);
    expect(sent.size).toBe(101);
    await takePicture(page, 'sites-paged');
    await page.getByLabel('Search domains and names').fill('s777');
    await page.getByText('11 in total').waitFor();
    expect(sent.size).toBe(112);
    await button('Site').dblclick();
    await rows.first().getByText('s7779.example').waitFor();
    expect(new URL(page.url()).search).toBe('?find=s777&sort=-site');
    await page.setViewportSize({ width: 360, height: 740 });
    await page.getByLabel('Sort by').selectOption('Site ↑');
    await rows.first().getByText('s777.example').waitFor();
    await takePicture(page, 'sites-paged-narrow');
    await page.setViewportSize({ width: 1280, height: 800 });
  });
});

describe('the dashboard', () => {
  it('shows the age of the last backup, and where it was copied', async () => {
    await page.goto('/panel/');
    await page.getByText('The manager has not been backed up yet.').waitFor();
    const folder = resolve(stores.dir, 'state/backups');
    const [file, at] = [
      resolve(folder, 'directorate-2026-01-01T02-30-00.backup'),
      new Date(Date.now() - 121 * 3_600_000),
    ];
    await mkdir(folder, { recursive: true });
    await writeFile(file, 'a backup');
    await utimes(file, at, at);
    await writeFile(resolve(folder, 'last-copy.json'), JSON.stringify({ at, to: '/mnt/elsewhere' }));
    await page.reload();
    await page.getByText('Copied to /mnt/elsewhere.').waitFor();
    await page.getByText(/^5\sd.* ago$/).waitFor();
  });
});
