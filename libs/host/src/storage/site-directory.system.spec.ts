import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, chown, lstat, mkdir, mkdtemp, readFile, rename, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { NO_MAIL_GROUP } from '#libs/contracts';
import { createLinuxHost } from '../host.js';
import { readMailAccess } from './mail-directory.js';
import { readOwnership, WEB_GROUP } from './site-directory.js';

const [UID, OTHER_UID] = [30_077, 30_078];
/** The kernel's clock for file times lags by a few milliseconds. */
const TICK_MS = 50;

describe.runIf(process.getuid?.() === 0)('the directory of a site on a hosted store', { timeout: 60_000 }, () => {
  const { storeServer } = createLinuxHost();
  let target: string;
  let home: string;

  const succeedsAs = (uid: number, line: string): boolean =>
    spawnSync('sh', ['-c', line], { uid, gid: uid, cwd: target }).status === 0;
  const apply = (kind: 'reset-folders' | 'lock-folders' | 'close-mail' | 'open-mail'): Promise<void> =>
    storeServer.apply({ kind, target, folders: [{ name: 'shop', uid: UID }], reason: '' });
  const observe = async (): Promise<unknown> => readOwnership(await lstat(home));

  beforeEach(async () => {
    target = await mkdtemp(join(tmpdir(), 'directorate-site-directory-'));
    home = join(target, 'shop');
    await chmod(target, 0o755);
    await mkdir(home, { mode: 0o710 });
    await chown(home, UID, WEB_GROUP);
    execFileSync('sh', ['-c', 'mkdir html; echo first >html/orders'], { uid: UID, gid: UID, cwd: home });
  });
  afterEach(() => rm(target, { recursive: true }));

  it('is closed again after the site has opened it', async () => {
    expect(await observe()).toEqual({ uid: UID, access: 'site' });
    expect([succeedsAs(UID, 'chmod 755 shop'), succeedsAs(OTHER_UID, 'cat shop/html/orders')]).toEqual([true, true]);
    expect(await observe()).toEqual({ uid: UID, access: 'other' });
    await apply('reset-folders');
    expect(succeedsAs(OTHER_UID, 'cat shop/html/orders')).toBe(false);
    expect(await observe()).toEqual({ uid: UID, access: 'site' });
  });

  it('cannot be written or unlocked by the site as an old copy, and works again after a move back', async () => {
    await apply('lock-folders');
    expect(await observe()).toEqual({ uid: UID, access: 'locked' });
    const attempts = ['echo lost >>shop/html/orders', 'touch shop/new', 'chmod 777 shop', 'mv shop mine'];
    expect(attempts.filter((line) => succeedsAs(UID, line))).toEqual([]);
    await apply('reset-folders');
    expect(succeedsAs(UID, 'echo second >>shop/html/orders')).toBe(true);
    expect(await readFile(join(home, 'html/orders'), 'utf8')).toBe('first\nsecond\n');
  });

  it('keeps upload accounts out of its mail, but not the mail servers, and follows no link for that', async () => {
    const succeedsAsUpload = (line: string): boolean =>
      spawnSync('sh', ['-c', line], { uid: UID, gid: NO_MAIL_GROUP, cwd: home }).status === 0;
    await symlink('html', join(home, 'mail'));
    expect(await readMailAccess(home)).toEqual({});
    await expect(apply('close-mail')).rejects.toThrow('ENOTDIR');
    expect(succeedsAs(UID, 'rm shop/mail; mkdir -p shop/mail/one')).toBe(true);
    expect(await readMailAccess(home)).toEqual({ isMailClosed: false });
    await apply('close-mail');
    expect(await readMailAccess(home)).toEqual({ isMailClosed: true });
    expect(['ls mail/one', 'chmod 777 mail', 'ls html'].filter(succeedsAsUpload)).toEqual(['ls html']);
    expect(succeedsAs(UID, 'mkdir shop/mail/two && rmdir shop/mail/one')).toBe(true);
    await apply('open-mail');
    expect(succeedsAs(UID, 'touch -d 2020-01-01 shop/mail')).toBe(true);
  });

  it('is still known as the site’s if locking was interrupted', async () => {
    await chown(home, 0, UID);
    expect(await observe()).toEqual({ uid: UID, access: 'other' });
  });

  describe('as an old copy that is to be deleted', () => {
    let unchangedSince: string;

    const remove = async (): Promise<void> => {
      await apply('lock-folders');
      await mkdir(join(target, '.archived'));
      await rename(home, join(target, '.archived/shop-1'));
      await storeServer.apply({ kind: 'delete-archive', target, archive: 'shop-1', unchangedSince, reason: '' });
    };

    beforeEach(async () => {
      await mkdir(join(target, 'other'));
      await symlink(join(target, 'other'), join(home, 'link'));
      await sleep(TICK_MS);
      unchangedSince = new Date().toISOString();
      await sleep(TICK_MS);
    });

    it('is deleted if it is unchanged, without what its links lead to', async () => {
      await mkdir(join(target, 'other/new'));
      await remove();
      expect(['.archived/shop-1', 'other/new'].map((path) => existsSync(join(target, path)))).toEqual([false, true]);
    });

    it('is kept if a file was written after the move, whatever date the file has', async () => {
      expect(succeedsAs(UID, 'echo late >>shop/html/orders; touch -d 2020-01-01 shop/html/orders')).toBe(true);
      await expect(remove()).rejects.toThrow(/changed after the move.*html\/orders/);
      expect(await readFile(join(target, '.archived/shop-1/html/orders'), 'utf8')).toBe('first\nlate\n');
    });
  });
});
