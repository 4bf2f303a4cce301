import { execFileSync } from 'node:child_process';
import { copyFile, mkdir, readdir, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { databaseSocketPath, type DocumentSections, importResult, type ServedSite } from '#libs/contracts';
import { type CommandRunner, createLinuxHost, SpawnRunner } from '#libs/host';
import { PASSWORD } from '../../apps/node-agent/src/databases/testing/database-node.js';
import { foreign, TransferRig } from '../../apps/node-agent/src/databases/testing/transfer-rig.js';
import { SiteDumps } from '../../apps/node-agent/src/databases/transfers/site-dumps.js';
import {
  nameUnfinished,
  removeUnfinishedDumps,
} from '../../apps/node-agent/src/databases/transfers/temporary-dumps.js';
import { systemClock as clock } from '../../apps/node-agent/src/shared/clock.js';
import { ImportDirectory } from '../../apps/node-agent/src/shared/import-directory.js';
import { publishSiteFiles, settleSiteFiles } from '../../apps/node-agent/src/site-imports/accounts/site-files.js';
import { importSite } from '../../apps/node-agent/src/site-imports/files/import-site.js';
import { nameWorkDirectories } from '../../apps/node-agent/src/site-imports/files/page-switch.js';
import { SiteImports } from '../../apps/node-agent/src/site-imports/files/site-imports.js';
import { WordpressInstaller } from '../../apps/node-agent/src/sites/wordpress/wordpress-installer.js';
import { fetchWordpressArchive } from '../../lab/src/programs/wordpress-archive.js';

const UID = 58_412;
const SITE = { user: 'shop', uid: UID, state: 'active', domains: ['shop.example'] } as ServedSite;
const PLACE = { site: 'shop', store: 'main' };
const CACHE = join(import.meta.dirname, '../../.state');

let rig: TransferRig;
let imports: ImportDirectory;
let commandId: string;

const inNode = (path: string): string => join(rig.node.directory, path);
const inSite = (path = ''): string => inNode(`main/shop/${path}`);
const listSite = async (): Promise<string[]> => (await readdir(inSite())).toSorted();
const readPage = (): Promise<string> => readFile(inSite('html/index.html'), 'utf8');
const forOwner = (pattern: RegExp) => ({
  code: 'interrupted',
  result: { forOwner: expect.stringMatching(pattern) as string },
});

async function writeInSite(path: string, text: string): Promise<void> {
  await mkdir(join(inSite(path), '..'), { recursive: true });
  await writeFile(inSite(path), text);
  execFileSync('chown', ['-R', `${UID}:${UID}`, inSite()]);
}

/** Runs `work` until it calls `stop`. It never goes on from there, and cleans nothing up, like a killed agent. */
function runUntilKilled(work: (stop: () => Promise<never>) => Promise<unknown>): Promise<void> {
  return new Promise((resolve, reject) => {
    const stop = (): Promise<never> => new Promise(() => resolve());
    work(stop).then(() => reject(new Error('It was not stopped')), reject);
  });
}

beforeAll(async () => {
  rig = await TransferRig.create();
  await rig.start();
  await rig.node.apply(rig.server, [{ serviceId: rig.server.id, host: rig.node.address, port: rig.server.port }]);
  imports = new ImportDirectory(inNode('imports'));
  await mkdir(inNode('imports/pages'));
  await writeFile(inNode('imports/pages/index.html'), 'new');
  await mkdir(inNode('www'));
  await symlink(inSite(), inNode('www/shop'));
}, 300_000);
afterAll(() => rig.close(), 120_000);
beforeEach(async () => {
  commandId = ulid();
  await rm(inSite(), { recursive: true, force: true });
  await writeInSite('html/index.html', 'former');
});

describe('an interrupted import of pages', () => {
  const order = { ...PLACE, domains: SITE.domains, source: 'pages', from: null, roomBytes: null };
  const sections = { stores: [{ name: 'main', folders: [{ name: 'shop', uid: UID, state: 'present' }] }] };
  const startAgent = () =>
    new SiteImports({ folder: imports, sections: () => sections as DocumentSections, clock, keptAt: inNode });
  const killBeforeSwitch = () =>
    runUntilKilled((prepare) =>
      importSite({
        site: SITE,
        source: inNode('imports/pages'),
        www: inNode('main'),
        now: new Date(),
        commandId,
        prepare,
      }),
    );

  it.each([
    ['before the switch', false],
    ['between its two renames', true],
  ])('%s leaves the previous pages and nothing else, and says so', async (_when, hasMoved) => {
    await killBeforeSwitch();
    expect(await listSite()).toHaveLength(2);
    if (hasMoved) await rename(inSite('html'), nameWorkDirectories(inSite(), new Date(), commandId).former);
    await expect(startAgent().settle(order, commandId)).rejects.toMatchObject(forOwner(/has its previous pages/));
    expect([await listSite(), await readPage()]).toEqual([['html'], 'former']);
  });

  it('after the switch succeeds, and names the previous pages', async () => {
    const { former } = await startAgent().make(order, () => undefined, commandId);
    expect(importResult.parse(await startAgent().settle(order, commandId))).toMatchObject({ former });
    expect(await readPage()).toBe('new');
  });
});

it('an interrupted import of an account keeps its copy until that is served', async () => {
  const [home, importId] = [{ user: 'shop', uid: UID, path: inNode('main/shop') }, ulid()];
  await writeInSite(`.import-${importId}/index.html`, 'new');
  await expect(settleSiteFiles(home, importId, commandId)).rejects.toMatchObject(forOwner(/Resume the import/));
  expect(await readPage()).toBe('former');
  const former = await publishSiteFiles(home, importId, new Date(), commandId);
  expect([await settleSiteFiles(home, importId, commandId), await readPage()]).toEqual([former, 'new']);
});

describe('an interrupted dump leaves no unfinished file', () => {
  it('in the site', async () => {
    for (const name of ['whole.sql.gz', nameUnfinished('half.sql.gz')]) await writeInSite(`dumps/${name}`, '');
    const order = { ...PLACE, ...rig.orderFor('shop'), user: 'anna', password: PASSWORD, file: null, until: '' };
    const dumps = new SiteDumps({ sites: () => [SITE], www: inNode('www'), clock });
    await expect(dumps.settle(order)).rejects.toMatchObject(forOwner(/unchanged/));
    expect(await readdir(inSite('dumps'))).toEqual(['whole.sql.gz']);
  });

  it('in the import directory', async () => {
    const before = await readdir(imports.path);
    await rig.writeImport(nameUnfinished('half.sql.gz'), '');
    await removeUnfinishedDumps(imports.path);
    expect(await readdir(imports.path)).toEqual(before);
  });
});

describe('an interrupted installation of WordPress', { timeout: 300_000 }, () => {
  const order = {
    ...PLACE,
    source: 'wordpress.tar.gz',
    url: 'http://shop.example',
    title: 'Shop',
    database: foreign.name,
    databaseUser: 'bert',
    databasePassword: PASSWORD,
    adminName: 'admin',
    adminEmail: 'owner@shop.example',
    adminPassword: 'a password of an admin',
  };
  const runner = new SpawnRunner();
  const startAgent = (commands: CommandRunner = runner) =>
    new WordpressInstaller({
      imports,
      sites: () => [{ ...SITE, databaseServiceId: rig.server.id }],
      port: createLinuxHost().sites,
      commands,
      // The sandbox of a site leads `localhost` to this socket.
      inSandbox: (_user, { program, args }) => ({
        program,
        args: ['-d', `mysqli.default_socket=${databaseSocketPath(rig.server.id, inNode('run'))}`, ...args],
      }),
      www: inNode('www'),
      clock,
    });
  const listTables = async () =>
    (await rig.node.asUser('bert', 'SHOW TABLES FROM `foreign`')).flatMap((row) => Object.values(row));

  beforeAll(async () => {
    await mkdir(CACHE, { recursive: true });
    await copyFile(await fetchWordpressArchive(CACHE), inNode('imports/wordpress.tar.gz'));
  }, 300_000);

  it('removes its files and only its own tables, so that it can be repeated', async () => {
    await runUntilKilled((stop) => {
      const run: CommandRunner['run'] = async (command) => {
        const result = await runner.run(command);
        return result.stdout.endsWith('installed') ? stop() : result;
      };
      return startAgent({ run }).install(order, commandId, () => undefined);
    });
    expect(await listTables()).toContain('wp_posts');
    await rig.node.asUser('bert', 'CREATE TABLE `foreign`.wp_mine (id int)');
    await expect(startAgent().settle(order, commandId)).rejects.toMatchObject(
      forOwner(/previous pages. Install it again/),
    );
    expect([await listSite(), await listTables()]).toEqual([
      ['html', 'tmp'],
      ['secrets', 'wp_mine'],
    ]);

    await rig.node.asUser('bert', 'DROP TABLE `foreign`.wp_mine');
    const nextId = ulid();
    await startAgent().install(order, nextId, () => undefined);
    expect(await startAgent().settle(order, nextId), 'one that had ended').toEqual({ url: order.url });
    expect(await listTables()).toContain('wp_posts');
  });
});
