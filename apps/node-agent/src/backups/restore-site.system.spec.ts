import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import {
  chmod,
  chown,
  lstat,
  mkdir,
  readdir,
  readFile,
  readlink,
  rename,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { backupDirectory, backupList, type CommandPayload, MAIL_QUEUE_OWNER } from '#libs/contracts';
import { type Clock, systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { BackupRig, MIB, run } from '../testing/backup-rig.js';
import { FakeClock } from '../testing/fake-clock.js';
import { backupCommands } from './backup-commands.js';
import { composeBackups, findDestination } from './compose-backups.js';
import { extractPaths } from './extraction/extract-paths.js';
import { SCRATCH } from './extraction/scratch.js';
import { restoreSite, type SiteRestore } from './restore-site.js';
import { StoreBackups } from './store-backups.js';

const UID = 30_080;
const DAY = '2020-12-20';
const ODD_NAMES = ['[id].js', '[.txt', '*', '**', 'a,b', 'back\\slash', '-rf', '$HOME', 'end ', 'new\nline', 'größe'];
const SHOP = { site: 'shop', store: 'main', databaseIds: [] };
const messageOf = (name: string): string => `mail/shop.example/${name}/Maildir/cur/1:2,`;
const ignore = (): undefined => undefined;
const log = new Log('error', ignore, () => new Date());
const context = { commandId: 'command', origin: {}, progress: ignore };

let rig: BackupRig;
let home: string;

function startAgent(store = rig.store, clock: Clock = systemClock) {
  const surroundings = { folder: rig.state, document: () => null, clock, log, onChange: ignore, onPassword: ignore };
  const options = composeBackups(findDestination(rig.config, null)!, surroundings);
  const storeBackups = new StoreBackups({ ...options, stores: () => [store], rootOf: () => rig.root });
  const parts = { storeBackups, databaseBackups: null, databaseTransfers: null as never, clock, log };
  return { restic: options.restic, storeBackups, ...backupCommands(parts) };
}

async function restore(choice: Partial<CommandPayload<'backup.restore'>> = {}): Promise<string> {
  let summary = '';
  const order = { ...SHOP, backup: DAY, until: '2999-01-01T00:00:00Z', ...choice };
  await startAgent()['backup.restore'](order, { ...context, progress: (_, line) => void (summary = line) });
  return summary;
}

async function restoreDirectly(change: Partial<SiteRestore>) {
  const { restic } = startAgent();
  const snapshots = await restic.snapshots('main');
  return restoreSite({
    ...SHOP,
    restic,
    snapshots,
    root: rig.root,
    uid: UID,
    day: DAY,
    replaces: 'nothing',
    ...change,
  });
}

const describeSite = async (): Promise<string[]> =>
  (await run('find', [home, '-printf', String.raw`%P %i %m\0`])).stdout.split('\0').sort();

async function expectNoChange(attempt: () => Promise<unknown>, reason: string | RegExp): Promise<void> {
  const before = await describeSite();
  await expect(attempt()).rejects.toThrow(reason);
  expect(await describeSite()).toEqual(before);
  expect(await readdir(`${rig.root}/${SCRATCH}`).catch(() => [])).toEqual([]);
}

/** Takes away the pack with the contents of the site's files until the test ends. */
async function removePack(): Promise<string> {
  const pack = (await run('find', [`${rig.repository}/data`, '-size', '+1000k'])).stdout.trim();
  await rename(pack, `${rig.base}/pack`);
  onTestFinished(() => rename(`${rig.base}/pack`, pack));
  return pack;
}

describe.runIf(process.getuid?.() === 0)('restoring files', { timeout: 300_000 }, () => {
  beforeAll(async () => {
    vi.stubEnv('TZ', 'Asia/Tokyo');
    rig = await BackupRig.create();
    home = `${rig.root}/shop`;
    for (const site of ['shop', 'blog', MAIL_QUEUE_OWNER]) await rig.addSite(site);
    await rename(`${rig.root}/${MAIL_QUEUE_OWNER}/html`, `${rig.root}/${MAIL_QUEUE_OWNER}/deferred`);
    await mkdir(`${home}/html/many`);
    for (let index = 100; index < 350; index += 1) await writeFile(`${home}/html/many/${index}`, '');
    for (const name of ODD_NAMES) await writeFile(`${home}/html/${name}`, name);
    await symlink('../../blog/html', `${home}/html/neighbour`);
    await symlink(Buffer.from('caf\xe9', 'latin1'), `${home}/html/latin`);
    const others = ['html/a/b/one', 'html/a/b/two', 'html/locked/settings', 'logs/old', 'special/tool'];
    for (const path of [...others, messageOf('ada'), messageOf('bob')]) await rig.write('shop', path, 'saved');
    await rig.write('shop', 'html/large', randomBytes(MIB));
    await run('mkfifo', [`${home}/special/pipe`]);
    await chown(`${home}/special/tool`, 0, 0);
    for (const [path, mode] of Object.entries({ 'special/tool': 0o4755, 'html/a': 0o751, 'html/locked': 0o555 }))
      await chmod(`${home}/${path}`, mode);
    await writeFile(rig.passwordFile, 'for tests only');
    await rig.restic('init');
    // Snapshots as earlier releases made them, from before and after the site was added. In Tokyo it is the next day.
    const backUp = ['backup', rig.root, '--tag', 'directorate', '--time'];
    await rig.restic(...backUp, '2020-12-17 20:00:00', '--exclude', home);
    await rig.restic(...backUp, '2020-12-19 20:00:00');
    await run('cp', ['-a', home, `${rig.base}/saved`]);
  }, 300_000);
  beforeEach(async () => {
    await rm(home, { recursive: true });
    await run('cp', ['-a', `${rig.base}/saved`, home]);
    await rig.write('shop', 'html/index.html', 'edited');
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await rig.remove();
  });

  it('replaces only the chosen files, whatever their names are, and keeps the replaced ones', async () => {
    for (const name of ODD_NAMES) await writeFile(`${home}/html/${name}`, 'spoilt');
    const [kept] = /files-before-[\w-]+/.exec(await restore({ paths: ODD_NAMES.map((name) => `html/${name}`) })) ?? [];
    for (const name of ODD_NAMES) {
      expect(await rig.read('shop', `html/${name}`)).toBe(name);
      expect(await rig.read('shop', `${kept}/html/${name}`)).toBe('spoilt');
    }
    expect(await rig.read('shop', 'html/index.html')).toBe('edited');
    expect(await readdir(home)).toEqual([kept, 'html', 'logs', 'mail', 'special']);
  });

  it('brings back deleted parents with their modes, and writes into a read-only directory', async () => {
    for (const path of ['a', 'locked/settings']) await rm(`${home}/html/${path}`, { recursive: true });
    expect(await restore({ paths: ['html/a/b/one', 'html/locked/settings'] })).not.toContain('previous files');
    expect(await readdir(`${home}/html/a/b`)).toEqual(['one']);
    expect(await lstat(`${home}/html/a`)).toMatchObject({ uid: UID, gid: UID, mode: 0o40_751 });
    expect(await rig.read('shop', 'html/locked/settings')).toBe('saved');
    expect((await lstat(`${home}/html/locked`)).mode).toBe(0o40_555);
  });

  it("replaces a whole directory, and hands out nothing of root's", async () => {
    await rig.write('shop', 'special/newer', '');
    await restore({ paths: ['special'] });
    expect(await readdir(`${home}/special`)).toEqual(['tool']);
    expect(await lstat(`${home}/special/tool`)).toMatchObject({ uid: UID, gid: UID, mode: 0o100_755 });
  });

  it('puts the first path back if the second cannot be replaced', async () => {
    await chown(`${home}/logs`, 0, 0);
    await expect(restore({ paths: ['html/index.html', 'logs/old'] })).rejects.toThrow('logs/old cannot be replaced');
    expect(await rig.read('shop', 'html/index.html')).toBe('edited');
  });

  it('follows no link, neither in the backup nor in the site', async () => {
    await expectNoChange(() => restore({ paths: ['html/index.html', 'html/neighbour/index.html'] }), 'not followed');
    await rm(`${home}/html`, { recursive: true });
    await symlink('../blog/html', `${home}/html`);
    await expectNoChange(() => restore({ paths: ['html/index.html'] }), 'html is no longer a directory');
    const announce = (path: string) => symlink('../blog', path);
    await expect(restoreDirectly({ replaces: 'pages-and-mail', announce })).rejects.toThrow('ENOTDIR');
    await restore({ paths: ['html'] });
    expect([await rig.read('shop', 'html/index.html'), await rig.read('blog', 'html/index.html')]).toEqual([
      'shop',
      'blog',
    ]);
  });

  it('returns the messages of one mailbox only', async () => {
    for (const name of ['ada', 'bob']) await rm(`${home}/${messageOf(name)}`);
    await restore({ restores: 'mail', mailboxes: ['ada@shop.example'] });
    expect(await rig.read('shop', messageOf('ada'))).toBe('saved');
    await expect(rig.read('shop', messageOf('bob'))).rejects.toThrow('ENOENT');
    expect(await rig.read('shop', 'html/index.html')).toBe('edited');
  });

  it('never puts restored messages where the programs of the site could read them', async () => {
    await rm(`${home}/${messageOf('ada')}`);
    const seen = new Set<string>();
    const watch = setInterval(() => {
      for (const name of readdirSync(home)) if (existsSync(`${home}/${name}/mail`)) seen.add(name);
    }, 1);
    await restoreDirectly({ replaces: 'pages-and-mail' }).finally(() => clearInterval(watch));
    expect([[...seen], await rig.read('shop', messageOf('ada'))]).toEqual([[], 'saved']);
  });

  it('names a link exactly if restic has changed its target', async () => {
    const summary = await restore();
    const isChanged = (await readlink(`${home}/html/latin`, 'latin1')) !== 'caf\xe9';
    expect(summary.includes('not UTF-8: html/latin.')).toBe(isChanged);
  });

  it.each([
    ['shop', true],
    ['blog', false],
  ])('warns of unread files only if they are its own: %s', async (name, warns) => {
    const snapshots = (await startAgent().restic.snapshots('main')).map((one) => ({ ...one, incomplete: [name] }));
    const { notes } = await restoreDirectly({ snapshots, replaces: 'pages' });
    expect(notes.join().includes('could not be read')).toBe(warns);
  });

  it('leaves nothing stray after a whole store, and knows that the mail queue has no pages', async () => {
    await rename(`${home}/logs/old`, `${home}/logs/new`);
    expect(await rig.restore({ all: true })).toMatch(/^The mail queue got/m);
    expect(await readdir(`${home}/logs`)).toEqual(['new', 'old']);
    expect((await readdir(home)).join()).not.toContain('restored-');
  });

  it('can put the files next to the existing ones, named after the local day', async () => {
    const { folder, replaced } = await restoreDirectly({});
    expect(folder).toContain(`restored-${DAY}-`);
    expect(await readFile(`${folder}/html/index.html`, 'utf8')).toBe('shop');
    expect([replaced, await rig.read('shop', 'html/index.html')]).toEqual([null, 'edited']);
    await expect(restoreDirectly({ day: '2020-12-17' })).rejects.toMatchObject({
      hint: 'The oldest backup is from 2020-12-18.',
    });
  });

  it('leaves the mail out of a copy, which the programs of the site can read, and says so', async () => {
    const summary = await rig.restore({ site: 'shop', day: DAY, replaces: false });
    const [copy = ''] = /restored-[\w-]+/.exec(summary) ?? [];
    expect(await readdir(`${home}/${copy}`)).toEqual(['html', 'logs', 'special']);
    expect(summary).toContain('The copy has no mail');
    expect(await rig.restore({ site: 'blog', day: DAY, replaces: false })).not.toContain('mail');
  });

  it.each([
    [{ day: '2020-12-17' }, 'There is no backup of shop on main from 2020-12-17 or earlier.'],
    [{ day: '2020-12-19' }, 'The backup of 2020-12-18 has no site shop.'],
    [{ day: 'monday' }, 'monday is not a valid date.'],
    [{ day: '2026-02-31' }, '2026-02-31 is not a valid date.'],
    [{ day: '2027-02-29' }, '2027-02-29 is not a valid date.'],
    [{ uid: UID + 9 }, 'has no site shop'],
    [{ replaces: 'pages', paths: ['index.html'] }, 'its pages are below "html/"'],
    [{ replaces: 'mail', mailboxes: ['eve@shop.example'] }, 'has no mail of eve@shop.example'],
  ] as const)('changes nothing with %j', (change, reason) => expectNoChange(() => restoreDirectly(change), reason));

  it('browses a directory in pages', async () => {
    const browse = async (path: string, offset = 0) =>
      backupDirectory.parse(await startAgent()['backup.browse']({ ...SHOP, backup: DAY, path, offset }, context));
    expect((await browse('')).entries.map(({ name }) => name)).toEqual(['html', 'logs', 'mail', 'special']);
    const first = await browse('html/many');
    const entries = [...first.entries, ...(await browse('html/many', 200)).entries];
    expect([first.total, entries.map(({ name }) => name)]).toEqual([250, await readdir(`${home}/html/many`)]);
    await expect(browse('html/neighbour')).rejects.toThrow('has no directory');
  });

  it("gives restic's reason for a missing pack", async () => {
    const pack = await removePack();
    await expectNoChange(restore, new RegExp(`damaged.*${pack.slice(-64, -56)}`, 's'));
  });

  it("reports a wrong password, but nothing about the destination to the site's owner", async () => {
    await writeFile(rig.passwordFile, 'wrong');
    onTestFinished(() => writeFile(rig.passwordFile, 'for tests only'));
    await expectNoChange(restore, 'have another password');
    await expectNoChange(() => restore({ hidesDestination: true }), /^The backup system has a problem[^/]+$/);
  });

  it('stops when the destination hangs', async () => {
    const clock = new FakeClock();
    await run('mkfifo', [await removePack()]);
    await mkdir(`${rig.base}/target`);
    const source = { restic: startAgent(rig.store, clock).restic, repository: 'main', snapshotId: 'latest' };
    const timer = setInterval(() => clock.pass(15 * 60_000), 5000);
    onTestFinished(() => clearInterval(timer));
    await expect(extractPaths(source, [home], `${rig.base}/target`)).rejects.toThrow('sent nothing for 15 minutes');
  });

  it("deletes the half-restored copies of a killed agent or another node, which fill the site's quota", async () => {
    const path = `${home}/restored-half`;
    await rig.write('shop', 'restored-half/file', '');
    await rig.state.write('unfinished-restores.json', JSON.stringify([{ store: 'main', uid: UID, path }]));
    await mkdir(`${rig.root}/${SCRATCH}/another-boot.1.abcdef/html`, { recursive: true });
    const { storeBackups } = startAgent();
    storeBackups.start();
    await expect.poll(() => storeBackups.statusOf(rig.store.id).detail, { timeout: 100_000 }).toContain('paused');
    await storeBackups.stop();
    expect(await readdir(`${rig.root}/${SCRATCH}`)).toEqual([]);
    expect(await readdir(home)).not.toContain('restored-half');
  });

  it('lists only backups that contain the site, and none of an earlier site of its name', async () => {
    const list = async (site: string, store = rig.store) =>
      backupList.parse(await startAgent(store)['backup.list']({ ...SHOP, site }, context)).files;
    await rig.restic('backup', home, '--tag', 'directorate,backup:2020-12-21');
    expect(await list('shop')).toEqual(['2020-12-21', DAY]);
    expect(await list('blog')).toEqual([DAY, '2020-12-18']);
    const heirs = { ...rig.store, folders: rig.store.folders.map((folder) => ({ ...folder, uid: folder.uid + 9 })) };
    await chown(home, UID + 9, UID + 9);
    await rig.restic('backup', home, '--tag', 'directorate,backup:2020-12-22');
    expect(await list('shop', heirs)).toEqual(['2020-12-22']);
  });
});
