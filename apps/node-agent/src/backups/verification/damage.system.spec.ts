import { randomBytes } from 'node:crypto';
import { link, mkdir, readdir, readFile, rename, rm, stat, symlink, truncate, writeFile } from 'node:fs/promises';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { StateDirectory } from '../../shared/state-directory.js';
import { BackupRig, run } from '../../testing/backup-rig.js';
import type { BackupOptions } from '../nightly-backups.js';
import { StoreBackups } from '../store-backups.js';
import type { AskedVerification } from './verification-run.js';

const PHOTO = randomBytes(200_000).toString('hex');
let rig: BackupRig;
let options: BackupOptions;
let backups: StoreBackups;

const open = (change: Partial<BackupOptions> = {}) =>
  new StoreBackups({ ...options, ...change, stores: () => [rig.store], rootOf: () => rig.root });
const verify = async (asked: Partial<AskedVerification> = {}) =>
  (
    await backups.verify(rig.store.id, {
      keys: null,
      readsAll: false,
      discardsDamaged: false,
      onProgress: () => undefined,
      ...asked,
    })
  ).join(' ');
const readRecord = () => backups.verifications.get(rig.store.id);

async function listBySize(directory: string): Promise<string[]> {
  const paths = (await readdir(directory, { recursive: true })).filter((name) => /\w{64}$/.test(name));
  const files = await Promise.all(
    paths.map(async (path) => ({ path, size: (await stat(`${directory}/${path}`)).size })),
  );
  return files.sort((one, other) => other.size - one.size).map(({ path }) => `${directory}/${path}`);
}
const findFile = async (type: string, rank = 0) => (await listBySize(`${rig.repository}/${type}`))[rank]!;

async function corrupt(path: string): Promise<void> {
  await writeFile(path, (await readFile(path)).fill('x', 50, 60));
}

async function expectRestorable(): Promise<void> {
  await rm(`${rig.root}/shop/html/photo`);
  await rig.restore({ site: 'shop' });
  expect(await rig.read('shop', 'html/photo')).toBe(PHOTO);
}

describe.runIf(process.getuid?.() === 0)('the verification of a store', { timeout: 400_000 }, () => {
  beforeEach(async () => {
    rig = await BackupRig.create();
    await rig.addSite('shop');
    await rig.write('shop', 'html/photo', PHOTO);
    options = rig.composeOptions();
    backups = open();
    await backups.make(rig.store);
  }, 200_000);
  afterEach(() => rig.remove());

  it('restores odd files, and shows a newer site as never backed up, also after a failover', async () => {
    const html = `${rig.root}/shop/html`;
    await writeFile(Buffer.from(`${html}/caf\xe9\xe2\x82 \n"x"`, 'latin1'), '');
    await symlink('/nowhere', `${html}/link`);
    await link(`${html}/photo`, `${html}/twin`);
    await run('mkfifo', [`${html}/pipe`]);
    await backups.make(rig.store);
    await rig.addSite('blog');
    const records = new StateDirectory(`${rig.base}/other-node`);
    await records.prepare();
    backups = open({ records });
    backups.start();
    await vi.waitUntil(() => readRecord().revision, { timeout: 100_000 });
    expect(readRecord().parts).toMatchObject([
      { backedUpAt: expect.any(String) as string, verifiedAt: null },
      { key: 'blog', backedUpAt: null },
    ]);
    expect(await verify()).toBe('');
    expect(readRecord().parts).toMatchObject([{ verifiedAt: expect.any(String) as string }, { verifiedAt: null }]);
    expect((await run('find', [rig.state.pathOf('verification'), '-type', 'f'])).stdout).toBe('');
    await backups.stop();
  });

  it('notices a restore that succeeds without a file', async () => {
    const read = options.restic.read.bind(options.restic);
    vi.spyOn(options.restic, 'read').mockImplementation(async (store, args, rest) => {
      await read(store, args, rest);
      if (args[0] === 'restore') await rm(`${args[args.indexOf('--target') + 1]}${rig.root}/shop/html/photo`);
    });
    expect(await verify()).toContain('(3 entries with 4 bytes) differ');
  });

  it('does not take too little space for damage', async () => {
    const scratch = rig.state.pathOf('verification');
    await mkdir(scratch, { recursive: true });
    await run('mount', ['-t', 'tmpfs', '-o', 'size=500k', 'scratch', scratch]);
    const failures = await verify().finally(() => run('umount', [scratch]));
    expect(failures).toMatch(/shop is not verified: .* half of the free space/);
    expect(readRecord()).toMatchObject({ damage: null, parts: [{ verifiedAt: null }] });
  });

  it.each([
    ['missing', (path: string) => rm(path)],
    ['cut short', (path: string) => truncate(path, 1000)],
  ])('makes the next backup restorable if a pack is %s', async (_name, damage) => {
    await damage(await findFile('data'));
    await rig.backUp();
    await backups.load();
    expect(readRecord().damage?.state).toBe('repaired');
    await expectRestorable();
  });

  it.each(['data', 'index', 'snapshots'])(
    'repairs a corrupt file in %s, and ends the alarm at the next request',
    async (type) => {
      await corrupt(await findFile(type));
      expect(await verify()).toBe('');
      expect(readRecord().damage?.state).toBe('repaired');
      await verify({ keys: [] });
      expect(readRecord().damage).toBeNull();
      await expectRestorable();
    },
  );

  it('removes no file that looked corrupt only once', async () => {
    const packs = await listBySize(`${rig.repository}/data`);
    const misread = [await findFile('snapshots'), await findFile('data')];
    const runRestic = options.restic.run.bind(options.restic);
    vi.spyOn(options.restic, 'run').mockImplementation(async (store, args, rest) => {
      const path = args[0] === 'check' ? misread.shift() : undefined;
      if (path === undefined) return runRestic(store, args, rest);
      const intact = await readFile(path);
      await corrupt(path);
      await runRestic(store, args, rest).finally(() => writeFile(path, intact));
    });
    expect(await verify({ readsAll: true, keys: [] })).toContain('read differently each time');
    expect(await listBySize(`${rig.repository}/data`)).toEqual(packs);
    expect([await verify({ keys: [] }), readRecord().damage]).toEqual(['', null]);
  });

  it("does not blame the repository for this node's corrupt cache", async () => {
    const cache = rig.state.pathOf(`backups/cache/${await options.restic.readRepositoryId('main')}`);
    for (const path of await listBySize(cache)) await corrupt(path);
    await backups.make(rig.store);
    expect(backups.statusOf(rig.store.id)).toMatchObject({ state: 'done', verification: { damage: null } });
  });

  it('keeps a backup that lacks data, which is whole again once the pack is put back', async () => {
    const pack = await findFile('data');
    await rename(pack, `${rig.base}/pack`);
    await rm(`${rig.root}/shop/html/photo`);
    expect(await verify()).toMatch(/these lack data: \d{4}-.*--discard-damaged/);
    await rename(`${rig.base}/pack`, pack);
    expect([await verify({ keys: [] }), readRecord().damage]).toEqual(['', null]);
    expect(await backups.listSnapshots(rig.store)).toHaveLength(2);
  });

  it('discards a backup whose directories are lost on request', async () => {
    await corrupt(await findFile('data', 1));
    // restic 0.18 would recover the directories from this node's cache.
    await options.restic.clearCache('main');
    await rig.write('shop', 'html/new', 'new');
    expect(await verify()).toContain('these lack data');
    expect([await verify({ discardsDamaged: true, keys: [] }), readRecord().damage]).toEqual(['', null]);
    expect(await rig.restic('check', '--read-data')).toContain('no errors');
    await expectRestorable();
  });

  it("refuses no site's backup while it checks and prunes", async () => {
    const [failures, { summary }] = await Promise.all([
      verify({ readsAll: true }),
      backups.backUpSite('main', 'shop', '2026-12-20T14:05:00Z'),
    ]);
    expect([failures, summary]).toEqual(['', expect.stringContaining('Backed up 2 files')]);
    const snapshot = { path: rig.root, without: [], skipped: [], parentId: undefined, limitMs: 200_000 };
    await Promise.all([options.restic.forget('main', [], false), options.restic.save('main', snapshot)]);
  });
});
