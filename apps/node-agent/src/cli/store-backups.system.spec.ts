import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chmod, link, readdir, readFile, rename, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { KeptStore, StoreDirectory } from '#libs/contracts';
import { BackupRig, MIB, run } from '../testing/backup-rig.js';

const GIB = 1024 * MIB;
let rig: BackupRig;

/** `name` is in Latin-1, so that it can be invalid as UTF-8. */
async function addSparseFile(site: string, name: string, bytes: number): Promise<void> {
  const path = Buffer.from(join(rig.root, site, 'html', name), 'latin1');
  await writeFile(path, '');
  await truncate(path, bytes);
}

async function mountDisk(size: string): Promise<void> {
  await run('mount', ['-t', 'tmpfs', '-o', `size=${size}`, 'backups', rig.disk]);
}

/** The command line of release 0.2. */
const backUpAsRelease02 = (time: string): Promise<string> =>
  rig.restic('backup', rig.root, '--tag', 'directorate', '--host', 'main', '--one-file-system', '--time', time);

const listSnapshotDays = async (): Promise<string[]> =>
  (JSON.parse(await rig.restic('snapshots', '--json')) as { time: string }[]).map(({ time }) => time.slice(0, 10));

describe.runIf(process.getuid?.() === 0)('backups of stores', { timeout: 300_000 }, () => {
  beforeEach(async () => {
    rig = await BackupRig.create();
    await rig.addSite('shop', 8 * MIB);
    await rig.addSite('blog');
  });
  afterEach(async () => {
    await run('umount', [rig.disk]).catch(() => undefined);
    await rig.remove();
  });

  it('restores the lost mail of a site beside the mail that has arrived since', async () => {
    const maildir = 'mail/shop.example/ada/Maildir';
    await rig.write('shop', `${maildir}/cur/old`, 'old');
    await rig.backUp();
    await rm(join(rig.root, 'shop/mail'), { recursive: true });
    await rig.write('shop', `${maildir}/new/recent`, 'recent');
    await rig.restore({ all: true });
    expect([await rig.read('shop', `${maildir}/cur/old`), await rig.read('shop', `${maildir}/new/recent`)]).toEqual([
      'old',
      'recent',
    ]);
  });

  describe('sparse files', () => {
    it('skips and names a file above the quota, and backs up everything else', async () => {
      await addSparseFile('shop', 'hole', 64 * MIB);
      await addSparseFile('shop', 'small-hole', MIB);
      expect(await rig.backUp()).toContain('Skipped 1 sparse file: shop/html/hole.');
      await rig.restore({ all: true });
      expect(await readdir(join(rig.root, 'shop/html'))).toEqual(['index.html', 'small-hole']);
      expect(await rig.read('blog', 'html/index.html')).toBe('blog');
    });

    it('skips files that exceed the quota only together, whatever their names are', async () => {
      const names = ['a$HOME', '[x]*?', 'new\nline', 'space ', 'caf\xe9', 'back\\slash'];
      for (const name of names) await addSparseFile('shop', name, 7 * MIB);
      await addSparseFile('shop', 'fits', 6 * MIB);
      await rig.write('shop', 'html/cafe', 'a similar name');
      expect(await rig.backUp()).toContain('Skipped 6 sparse files');
      await rig.restore({ site: 'shop' });
      expect(await readdir(join(rig.root, 'shop/html'))).toEqual(['cafe', 'fits', 'index.html']);
    });

    it('limits a site without a quota, too', async () => {
      await addSparseFile('blog', 'hole', GIB + MIB);
      expect(await rig.backUp()).toContain('Skipped 1 sparse file: blog/html/hole.');
    });

    it('gives a site whose hard links multiply its size a snapshot of its own', async () => {
      await rig.write('blog', 'html/0', Buffer.alloc(MIB));
      for (let index = 1; index < 1100; index += 1) {
        await link(join(rig.root, 'blog/html/0'), join(rig.root, `blog/html/${index}`));
      }
      expect(await rig.backUp()).not.toContain('Skipped');
      const snapshots = JSON.parse(await rig.restic('snapshots', '--json')) as { paths: string[] }[];
      expect(snapshots.flatMap(({ paths }) => paths)).toEqual([rig.root, join(rig.root, 'blog')]);
    });

    it('fails only the site with too many sparse files, and keeps its last backup', async () => {
      await rig.backUp();
      for (let index = 0; index < 1100; index += 1) await addSparseFile('shop', `hole-${index}`, 1024 * GIB);
      await rig.write('blog', 'html/index.html', 'newer');
      await expect(rig.backUp()).rejects.toThrow(/shop: it has more than 1000 sparse files/);
      await rig.restore({ all: true });
      expect(await readdir(join(rig.root, 'shop/html'))).toEqual(['index.html']);
      expect(await rig.read('blog', 'html/index.html')).toBe('newer');
    });
  });

  describe('restoring', () => {
    it('restores a deleted html directory', async () => {
      await rig.backUp();
      await rm(join(rig.root, 'shop/html'), { recursive: true });
      expect(await rig.restore({ site: 'shop' })).not.toContain('html-before');
      expect(await rig.read('shop', 'html/index.html')).toBe('shop');
    });

    it('restores the first of two backups of a day by its name', async () => {
      await rig.backUp();
      await rig.write('shop', 'html/index.html', 'defaced');
      await rig.backUp();
      const { hint } = (await rig.restore({ site: 'shop', backup: 'x' }).catch((error: unknown) => error)) as {
        hint: string;
      };
      await rig.restore({ site: 'shop', backup: /([\d-]{10})\.$/.exec(hint)?.[1] });
      expect(await rig.read('shop', 'html/index.html')).toBe('shop');
    });

    it('restores a read-only html directory with its permissions', async () => {
      await chmod(join(rig.root, 'shop/html/index.html'), 0o440);
      await chmod(join(rig.root, 'shop/html'), 0o555);
      await rig.backUp();
      await rig.restore({ site: 'shop' });
      expect((await stat(join(rig.root, 'shop/html'))).mode & 0o777).toBe(0o555);
      expect((await stat(join(rig.root, 'shop/html/index.html'))).mode & 0o777).toBe(0o440);
    });

    it('says so when html was deleted before the backup', async () => {
      await rename(join(rig.root, 'shop/html'), join(rig.root, 'shop/other'));
      await rig.backUp();
      await expect(rig.restore({ site: 'shop' })).rejects.toThrow('has no html directory');
      expect(await readdir(join(rig.root, 'shop'))).toEqual(['other']);
    });

    it('temporarily raises the quota of the site for the copy that is kept', async () => {
      await rig.backUp();
      await rig.write('shop', 'html/large', randomBytes(5 * MIB));
      expect(await rig.restore({ site: 'shop' })).toMatch(/quota is raised by 6 MiB until \d{4}-/);
    });

    it('stops before it fills the store', async () => {
      await run('mount', ['-t', 'tmpfs', '-o', 'size=4m,mode=755', 'store', rig.root]);
      try {
        await rig.write('blog', 'html/large', randomBytes(3 * MIB));
        await rig.backUp();
        await expect(rig.restore({ site: 'blog' })).rejects.toThrow('too little free space');
        expect(await readdir(join(rig.root, 'blog'))).toEqual(['html']);
      } finally {
        await run('umount', [rig.root]);
      }
    });

    it('recovers a lost node without first backing up its empty store', async () => {
      await rig.write('shop', 'private/key', 'outside of html');
      await rig.backUp();
      const password = await readFile(rig.passwordFile);
      for (const path of [rig.root, rig.state.path, rig.passwordFile]) await rm(path, { recursive: true });
      await rig.state.prepare();
      await rig.saveDocument();
      for (const site of ['shop', 'blog']) await rig.write(site, 'html/placeholder', '');

      await expect(rig.backUp()).rejects.toThrow(`Put your copy of the password in ${rig.passwordFile}`);
      await writeFile(rig.passwordFile, password);
      await expect(rig.backUp()).rejects.toThrow('directorate nodes recover');
      await rig.restore({ all: true });
      expect(await rig.read('shop', 'html/index.html')).toBe('shop');
      expect(await rig.read('shop', 'private/key')).toBe('outside of html');
      expect(await rig.read('blog', 'html/index.html')).toBe('blog');
      await rig.backUp({ resume: true });
      await rig.backUp();
    });

    it('works with the restic command of the manual', async () => {
      await rig.backUp();
      const manual = await readFile('docs/backup.md', 'utf8');
      const [, words = ''] = /restic -r \S+ (restore [^`\n]*)/.exec(manual) ?? [];
      const target = join(rig.base, 'target');
      await rig.restic(
        ...words.replace('/srv/recovered', target).replace('/srv/exported-stores/main', rig.root).split(' '),
      );
      expect(await readFile(join(target, rig.root, 'shop/html/index.html'), 'utf8')).toBe('shop');
    });

    it('restores and ages out the snapshots of release 0.2', async () => {
      await writeFile(rig.passwordFile, 'for tests only');
      await rig.restic('init');
      for (const day of ['2020-01-01', '2020-01-02']) {
        await rig.write('shop', 'html/index.html', day);
        await backUpAsRelease02(`${day} 12:00:00`);
      }
      await rig.restore({ site: 'shop', day: '2020-01-01' });
      expect(await rig.read('shop', 'html/index.html')).toBe('2020-01-01');
      await rig.backUp({ resume: true });
      expect(await listSnapshotDays()).toEqual(['2020-01-02', expect.not.stringMatching(/^2020/)]);
    });
  });

  describe('restoring a moved site', () => {
    /** The store `old`, which has a directory of `shop` too. */
    const oldStore = (mark: Partial<StoreDirectory>): KeptStore => ({
      ...rig.store,
      id: '01K0C0NTRACT0F8T0RAGE00002',
      name: 'old',
      fsid: 2,
      folders: rig.store.folders.slice(0, 1).map((folder) => ({ ...folder, ...mark })),
    });

    it('replaces the pages that visitors get, and leaves the old copy alone', async () => {
      const oldRoot = join(rig.base, 'stores/old');
      await run('cp', ['-a', rig.root, oldRoot]);
      await rig.saveDocument([oldStore({ isCopy: true }), rig.store]);
      await rig.backUp();
      await rig.write('shop', 'html/index.html', 'defaced');
      await rig.restore({ site: 'shop' });
      expect(await rig.read('shop', 'html/index.html')).toBe('shop');
      await rig.restore({ all: true });
      expect(await readdir(join(oldRoot, 'shop'))).toEqual(['html']);
    });

    it('is refused on a node that has only the old copy', async () => {
      await rig.saveDocument([oldStore({ isCopy: true })]);
      await expect(rig.restore({ site: 'shop' })).rejects.toThrow('has only a copy of shop');
    });

    it('is refused if a manager of release 0.2 does not say which directory is the copy', async () => {
      await rig.saveDocument([oldStore({}), rig.store]);
      await expect(rig.restore({ site: 'shop' })).rejects.toThrow('on the stores old and main');
    });
  });

  describe('the backup disk', () => {
    it('gets no second repository in its empty mount point, unless the admin asks for one', async () => {
      await mountDisk('16m');
      await rig.backUp();
      await run('umount', [rig.disk]);
      await expect(rig.backUp()).rejects.toThrow(/repository .* is missing.*--new-repository/);
      expect(await readdir(rig.disk)).toEqual([]);
      await rig.backUp({ newRepository: true });
      await rig.backUp();
    });

    it('is reported missing on a node that release 0.2 backed up, even for a new store', async () => {
      const at = '2026-01-01T02:30:00.000Z';
      const record = { begunAt: at, isGood: true, goodAt: at, detail: '' };
      await rig.state.write('store-backups.json', JSON.stringify({ [rig.store.id]: record }));
      const added = { ...rig.store, id: '01K0C0NTRACT0F8T0RAGE00002', name: 'added', fsid: 2, folders: [] };
      await rig.saveDocument([added, rig.store]);
      await expect(rig.backUp()).rejects.toThrow(/added failed.*is missing[^]*main failed.*is missing/);
      expect(await readdir(rig.disk)).toEqual([]);
    });

    it('is distinguished from another disk, and both can be used in turn', async () => {
      await rig.backUp();
      await rename(rig.repository, join(rig.base, 'first'));
      await rig.restic('init');
      await expect(rig.backUp()).rejects.toThrow('is not the one');
      await rig.backUp({ newRepository: true });
      await rm(rig.repository, { recursive: true });
      await rename(join(rig.base, 'first'), rig.repository);
      await rig.backUp();
    });

    it('allows a restore when it is completely full, and is reported as full', async () => {
      await mountDisk('2m');
      await rig.backUp();
      await expect(writeFile(join(rig.disk, 'filler'), Buffer.alloc(2 * MIB))).rejects.toThrow('ENOSPC');
      await rig.restore({ site: 'shop' });
      await expect(rig.backUp()).rejects.toThrow(/is full\. Free some space/);
    });

    it('gets space from expired snapshots when it is too full for the next backup', async () => {
      await mountDisk('8m');
      await writeFile(rig.passwordFile, 'for tests only');
      await rig.restic('init');
      await rig.write('blog', 'html/large', randomBytes(5 * MIB));
      await backUpAsRelease02('2020-01-01 12:00:00');
      await rm(join(rig.root, 'blog/html/large'));
      for (const day of ['2020-01-02', '2020-01-03']) await backUpAsRelease02(`${day} 12:00:00`);
      await rig.write('blog', 'html/large', randomBytes(5 * MIB));
      await expect(rig.backUp({ resume: true })).rejects.toThrow('is full');
      await rig.backUp({ resume: true });
    });

    it('is usable despite stale locks from a power cut', async () => {
      await rig.backUp();
      for (const day of ['2020-01-01', '2020-01-02']) await backUpAsRelease02(`${day} 12:00:00`);
      const locks = join(rig.repository, 'locks');
      const child = spawn('restic', ['--no-cache', '-r', rig.repository, '-p', rig.passwordFile, 'backup', '--stdin']);
      onTestFinished(() => void child.kill('SIGKILL'));
      await vi.waitUntil(async () => (await readdir(locks)).some((name) => /^\w{64}$/.test(name)), { timeout: 60_000 });
      child.kill('SIGKILL');
      await once(child, 'close');
      await writeFile(join(locks, 'a'.repeat(64)), '');
      await rig.restore({ site: 'shop' });
      await rig.backUp();
      expect(await listSnapshotDays()).not.toContain('2020-01-01');
    });
  });
});
