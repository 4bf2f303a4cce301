import { execFileSync } from 'node:child_process';
import { chmod, chown, mkdir, mkdtemp, readdir, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { CommandFailed } from '#libs/host';
import { Log } from '../shared/log.js';
import { Mutex } from '../shared/mutex.js';
import { StateDirectory } from '../shared/state-directory.js';
import { FakeClock } from '../testing/fake-clock.js';
import { ensurePassword } from './password-file.js';
import { Restic } from './restic.js';
import { saveStore, type StoreToSave } from './save-store.js';
import { StoreBackups, type StoreBackupsOptions } from './store-backups.js';
import { HOUR_MS } from '../shared/time-limit.js';

const quiet = new Log('error', () => undefined, () => new Date()); // prettier-ignore
const UID = 30_080;
const chownAll = async (path: string): Promise<void> => {
  for (const one of [path, join(path, 'html'), join(path, 'html/index.html')]) await chown(one, UID, UID);
};
const STORE = { id: 'S', name: 'main', folders: [] };
let base: string;
let root: string;
let home: string;

beforeEach(async () => {
  base = await mkdtemp(join(tmpdir(), 'directorate-backups-'));
  root = join(base, 'main');
  home = join(root, 'shop');
  await mkdir(join(home, 'html'), { recursive: true });
  await writeFile(join(home, 'html/index.html'), 'first');
  await chmod(base, 0o755);
  if (process.getuid?.() === 0) await chownAll(home);
});
afterEach(() => rm(base, { recursive: true }));

/** These tests use the restic from Debian's package. */
describe('time limits', { timeout: 300_000 }, () => {
  let clock: FakeClock;
  let restic: Restic;

  beforeEach(async () => {
    clock = new FakeClock();
    const passwordFile = join(base, 'secret/password');
    const to = { kind: 'folder', path: join(base, 'disk') } as const;
    restic = new Restic({ to, passwordFile, sshKeyFile: null }, join(base, 'state'), clock);
    expect([await ensurePassword(passwordFile), await ensurePassword(passwordFile)]).toEqual([true, false]);
    await expect(restic.createRepository('main')).rejects.toThrow('There is no directory');
    await mkdir(to.path);
    await restic.createRepository('main');
  }, 120_000);

  it('stop a restic that hangs on its disk', async () => {
    const keys = join(base, 'disk/main/keys');
    const [key = ''] = await readdir(keys);
    await rm(join(keys, key));
    execFileSync('mkfifo', [join(keys, key)]);
    const reading = restic.readRepositoryId('main');
    await vi.waitUntil(() => clock.sleeping > 0, { timeout: 60_000 });
    clock.pass(HOUR_MS);
    await expect(reading).rejects.toThrow('did not finish within 15 minutes');
  });

  it('fail only the site that creates a huge sparse file after each scan', async () => {
    await mkdir(join(root, 'blog'));
    await writeFile(join(root, 'blog/page'), 'blog');
    const locks = join(base, 'disk/main/locks');
    const save: StoreToSave['restic']['save'] = async (store, snapshot) => {
      if (snapshot.path.endsWith('/blog')) return restic.save(store, snapshot);
      const hole = join(home, `hole-${snapshot.skipped.length}`);
      await writeFile(hole, '');
      await truncate(hole, 1024 ** 4);
      const before = await readdir(locks);
      const saving = restic.save(store, snapshot);
      const isNewLock = (name: string): boolean => /^\w{64}$/.test(name) && !before.includes(name);
      await vi.waitUntil(async () => (await readdir(locks)).some(isNewLock), { timeout: 120_000 });
      clock.pass(2 * HOUR_MS);
      return saving;
    };
    const racing = { save, snapshots: (store: string) => restic.snapshots(store) };
    const { failures } = await saveStore({ restic: racing, clock, store: STORE, root, resume: false });
    expect(failures).toEqual([{ name: 'shop', reason: expect.stringContaining('within 60 minutes') as string }]);
    expect((await restic.snapshots('main')).map(({ path }) => path)).toEqual([join(root, 'blog')]);
  });
});

describe(StoreBackups.name, () => {
  const clock = new FakeClock();
  const make = async (
    restic: Partial<StoreBackupsOptions['restic']>,
    store: ReturnType<StoreBackupsOptions['stores']>[number] = STORE,
  ): Promise<StoreBackups> => {
    const backups = new StoreBackups({
      restic: {
        place: '/mnt/disk',
        readRepositoryId: () => Promise.resolve('id'),
        createRepository: () => Promise.resolve(),
        snapshots: () => Promise.resolve([]),
        save: () => Promise.resolve({ files: 3, bytes: 4_000_000, readErrors: new Map() }),
        forget: () => Promise.resolve(),
        dump: () => Promise.resolve(),
        read: () => Promise.resolve(),
        run: () => Promise.resolve(),
        setAside: () => Promise.resolve(),
        clearCache: () => Promise.resolve(),
        clock,
        ...restic,
      },
      prepare: () => Promise.resolve(),
      preparing: new Mutex(),
      schedule: () => ({ atMinute: 150, keptDays: 30 }),
      folder: new StateDirectory(base),
      records: new StateDirectory(base),
      markerId: null,
      clock,
      log: quiet,
      stores: () => [store],
      rootOf: () => root,
      onChange: () => undefined,
    });
    await backups.load();
    return backups;
  };

  it('reports the result and the time of the last successful backup, also after a restart', async () => {
    const good = await make({});
    expect(good.statusOf(STORE.id)).toMatchObject({ state: 'waiting', at: null });
    await good.make(STORE);
    const at = clock.now().toISOString();
    expect(good.statusOf(STORE.id)).toMatchObject({
      state: 'done',
      detail: 'Backed up 3 files (4 MiB) to /mnt/disk.',
      at,
    });
    clock.pass(86_400_000);
    const ending = { exitCode: 1, signal: null, output: 'Fatal: no space' };
    const failure = new CommandFailed('/usr/bin/nice: exit 1: Fatal: no space', ending);
    const bad = await make({ save: () => Promise.reject(failure) });
    await bad.make(STORE);
    expect(bad.statusOf(STORE.id)).toMatchObject({ state: 'failed', detail: 'Fatal: no space', at });
  });

  it('notices a backup that was made from the command line in the meantime', async () => {
    const agent = await make({ save: () => Promise.reject(new Error('the disk is not mounted')) });
    agent.start();
    await vi.waitFor(() => expect(agent.statusOf(STORE.id).state).toBe('failed'), { timeout: 30_000 });
    await (await make({})).make(STORE);
    clock.pass(60_000);
    await vi.waitFor(() => expect(agent.statusOf(STORE.id).state).toBe('done'), { timeout: 30_000 });
    await agent.stop();
  });

  it('reports a backup as successful even if older backups could not be pruned', async () => {
    const snapshots = Array.from({ length: 31 }, (_, age) => ({
      id: `${age}`,
      at: new Date(2026, 0, 31 - age),
      path: root,
      without: [],
    }));
    const backups = await make({
      snapshots: () => Promise.resolve(snapshots),
      forget: () => Promise.reject(new Error('locked')),
    });
    await backups.make(STORE, { newRepository: false, resume: true });
    expect(backups.statusOf(STORE.id)).toMatchObject({
      state: 'done',
      warning: 'Old backups were not removed: locked',
      detail: expect.stringContaining('not removed: locked') as string,
    });
  });
});
