import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { LostItem, RecoveryOrder } from '#libs/contracts';
import { systemClock } from '../shared/clock.js';
import { Restic } from '../backups/restic.js';
import { BackupRig, run } from '../testing/backup-rig.js';
import { Attempt, type Progress } from './attempt.js';
import { BackupRepository } from './backup-repository.js';
import { StoreRecovery } from './store-recovery.js';

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 });

const SITES = ['shop', 'blog', 'post'];
let rig: BackupRig;
let restic: Restic;
let original: string;

const shell = async (script: string): Promise<string> =>
  (await run('bash', ['-ec', `cd ${rig.root}; ${script}`])).stdout;
const describeShop = (): Promise<string> => shell(`find shop -mindepth 1 -printf '%p %y %m %U %n %l %Ts\\n' | sort`);
const lost = (name: string): LostItem => ({ name, createdAt: '2020-01-01T00:00:00Z' });

async function recover(change: Partial<RecoveryOrder> = {}, store = rig.store): Promise<Progress> {
  const terms = { attemptId: store.id, day: null, acceptsDataLoss: false, pausesBackups: true };
  const order: RecoveryOrder = { id: store.id, kind: 'store', ...terms, items: SITES.map(lost), ...change };
  const attempt = new Attempt(order, new AbortController().signal);
  const recovery = new StoreRecovery(attempt, store, (name) => join(rig.base, 'stores', name));
  await recovery.restore(await BackupRepository.open(restic, store.name, attempt.signal));
  await recovery.finish();
  return attempt.describeOutcome();
}

beforeAll(async () => {
  rig = await BackupRig.create();
  const access = { to: { kind: 'folder', path: rig.disk }, passwordFile: rig.passwordFile, sshKeyFile: null } as const;
  restic = new Restic(access, join(rig.base, 'restic'), systemClock);
  for (const name of [...SITES, 'gone']) await rig.addSite(name);
  await shell(`cd shop; touch empty $'caf\\xe9'; ln html/index.html twin; ln -s html www; mkdir -m 2555 fixed`);
  for (const name of ['shop', 'post']) await rig.write(name, 'mail/info/cur/old', 'old');
  await shell('rm post/html/*; mkdir .archived; mv gone .archived/gone-2026-01-01');
  await rig.saveDocument([{ ...rig.store, folders: rig.store.folders.slice(0, 3) }]);
  original = await describeShop();
  await rig.backUp();
});
beforeEach(async () => {
  await rm(rig.root, { recursive: true });
  for (const { name, uid } of rig.store.folders.slice(0, 3)) {
    await mkdir(join(rig.root, name, 'html'), { recursive: true });
    await shell(`chown -R ${uid}:${uid} ${name}`);
  }
});
afterAll(() => rig.remove());

it('restores whole directories and deleted sites from a read-only disk, with one run of restic restore', async () => {
  await run('mount', ['--bind', '-o', 'ro', rig.disk, rig.disk]);
  onTestFinished(async () => {
    await run('umount', [rig.disk]);
  });
  const read = vi.spyOn(restic, 'read');
  const folders = rig.store.folders.map((one) => (one.name === 'gone' ? { ...one, state: 'archived' as const } : one));
  const outcome = await recover({ items: [...SITES, 'gone'].map(lost) }, { ...rig.store, folders });
  expect(outcome.detail).toContain('Directories restored: 4 of 4, from the backup of');
  expect(await describeShop()).toBe(original);
  expect(await shell('cat .archived/gone-*/html/index.html')).toBe('gone');
  expect(read.mock.calls.map(([, [command]]) => command)).toEqual(['ls', 'restore']);
});

it('names a site whose backup lacks unreadable files', async () => {
  const snapshots = (await restic.snapshots(rig.store.name)).map((one) => ({ ...one, incomplete: ['blog'] }));
  vi.spyOn(restic, 'snapshots').mockResolvedValueOnce(snapshots);
  expect((await recover()).warning).toContain('and are missing: blog.');
});

it('completes a half restored site, keeps live data, and changes nothing the second time', async () => {
  await shell('ln -s html shop/www; touch shop/twin');
  await rig.write('shop', 'mail/info/cur/new', 'new');
  await rig.write('blog', 'html/index.html', 'live');
  expect(await recover()).toMatchObject({
    failedNames: [],
    warning: 'Left unchanged, because they were restored earlier or never lost their data: blog.',
  });
  expect(await readdir(join(rig.root, 'shop/mail/info/cur'))).toEqual(['new', 'old']);
  expect(await shell('cat shop/www/index.html blog/html/index.html')).toBe('shoplive');
  await shell('rm post/mail/info/cur/old');
  expect((await recover()).detail).toBe('Directories restored: 0 of 3.');
  expect(existsSync(join(rig.root, 'post/mail/info/cur/old'))).toBe(false);
});

it('fails a site without a backup up to the day, but not one that is newer than all backups', async () => {
  const items = [lost('shop'), { name: 'blog', createdAt: new Date().toISOString() }];
  const outcome = await recover({ items, day: '2021-01-01' });
  expect(outcome).toMatchObject({ failedNames: ['shop'], warning: 'Empty, because no backup has them: blog.' });
  expect(await recover({ items, day: '2021-01-01', acceptsDataLoss: true })).toMatchObject({ failedNames: [] });
});

it('finds a site that has moved since its last backup', async () => {
  await restic.createRepository('second');
  await shell('mkdir -p ../second/blog/html');
  await recover({ items: [{ ...lost('blog'), formerStore: 'main' }] }, { ...rig.store, name: 'second' });
  expect(await shell('cat ../second/blog/html/index.html')).toBe('blog');
});

it('lets backups resume, which do not hide the backup of a site that is still missing', async () => {
  await recover({ items: ['shop', 'post'].map(lost) });
  const folders = rig.store.folders.slice(0, 3);
  await rig.saveDocument([
    { ...rig.store, folders: folders.map((one) => ({ ...one, awaitsRecovery: one.name === 'blog' })) },
  ]);
  onTestFinished(() => rig.saveDocument([{ ...rig.store, folders }]));
  await rig.backUp();
  expect(await restic.snapshots('main')).toHaveLength(2);
  await recover();
  expect(await rig.read('blog', 'html/index.html')).toBe('blog');
});

it('names the site that does not fit into the store, and restores the others', async () => {
  await recover();
  await rig.write('blog', 'html/large', randomBytes(300_000));
  await rig.backUp();
  await run('mount', ['-t', 'tmpfs', '-o', 'size=200k,mode=755', 'small', rig.root]);
  onTestFinished(async () => {
    await run('umount', [rig.root]);
  });
  await shell('mkdir -p {shop,blog,post}/html');
  expect((await recover()).detail).toMatch(/2 of 3.*Not restored: blog\. The store has too little free space/);
});

it('names the site whose backup is damaged, leaves it empty, and restores the others', async () => {
  await shell(`rm -r {shop,blog,post}/*
    dd if=/dev/zero of=$(find ${rig.repository}/data -type f -size +250k) bs=1k seek=100 count=1 conv=notrunc`);
  const outcome = await recover();
  expect(outcome.failedNames).toEqual(['blog']);
  expect(outcome.detail).toMatch(/2 of 3.*Not restored: blog\. .*damaged/);
  expect(await shell('find blog .restoring -mindepth 1; cat shop/html/index.html')).toBe('shop');
});
