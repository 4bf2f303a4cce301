import { execFileSync } from 'node:child_process';
import { chmod, chown, mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { importSite, type ImportedFiles } from './import-site.js';

const UID = 30_078;

/** The import runs as the site's user, which needs root. */
describe.runIf(process.getuid?.() === 0)(importSite.name, () => {
  let base: string;
  let www: string;
  const site = { user: 'shop', uid: UID, domains: ['shop.example'] };
  const bring = (source: string, from?: string): Promise<ImportedFiles> =>
    importSite({ site, source: join(base, source), from, www, now: new Date('2026-12-21T10:00:00Z') });
  const write = async (files: Readonly<Record<string, string>>): Promise<void> => {
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(join(base, path)), { recursive: true });
      await writeFile(join(base, path), text, { mode: 0o600 });
    }
  };
  const page = (path = 'index.html'): Promise<string> => readFile(join(www, 'shop/html', path), 'utf8');

  beforeEach(async () => {
    base = await mkdtemp(join(tmpdir(), 'directorate-import-'));
    www = join(base, 'www');
    await chmod(base, 0o755);
    await mkdir(join(www, 'shop/html'), { recursive: true });
    await writeFile(join(www, 'shop/html/index.html'), 'former');
    for (const path of ['shop', 'shop/html', 'shop/html/index.html']) await chown(join(www, path), UID, UID);
  });
  afterEach(() => rm(base, { recursive: true }));

  it('imports a directory in the layout of another panel, and keeps the previous pages', async () => {
    await write({ 'home/public_html/index.html': 'new', 'home/public_html/ü b/a.txt': 'a', 'home/mail/x': 'x' });
    const { entries, from, former } = await bring('home');
    expect([from, entries]).toEqual(['public_html', 3]);
    expect([await page(), await page('ü b/a.txt')]).toEqual(['new', 'a']);
    expect(await readFile(join(former, 'index.html'), 'utf8')).toBe('former');
    const { uid, gid, mode } = await stat(join(www, 'shop/html/index.html'));
    expect([uid, gid, mode & 0o777]).toEqual([UID, UID, 0o644]);
  });

  it.each([
    ['shop.tar', '-c'],
    ['shop.tar.gz', '-cz'],
    ['shop.tar.xz', '-cJ'],
    ['named-wrongly.zip', '-cj'],
  ])('imports the archive %s', async (name, how) => {
    await write({ 'home/a.example/html/index.html': 'other', 'home/shop.example/html/index.html': 'own' });
    execFileSync('tar', [how, '-f', join(base, name), '-C', base, 'home']);
    expect(await bring(name)).toMatchObject({ from: 'home/shop.example/html', entries: 1 });
    expect(await page()).toBe('own');
  });

  it('imports a ZIP archive, as wordpress.org offers it', async () => {
    await write({ 'wordpress/index.html': 'own', 'wordpress/grüße.txt': '', '__MACOSX/wordpress/._index.html': '' });
    execFileSync('bsdtar', ['-caf', 'latest.zip', 'wordpress', '__MACOSX'], { cwd: base, env: { LC_ALL: 'C.UTF-8' } });
    await bring('latest.zip');
    expect(await readdir(join(www, 'shop/html'))).toEqual(['grüße.txt', 'index.html']);
    expect(await page()).toBe('own');
  });

  it.each([
    ['a wrong checksum', '--options zip:compression=store index.html; sed -i s/hello/jello/ bad.zip', 'CRC'],
    ['a password', '--options zip:encryption=aes256 --passphrase secret index.html', 'Incorrect passphrase'],
  ])('refuses a ZIP archive with %s', async (_what, making, reason) => {
    await write({ 'index.html': 'hello' });
    execFileSync('sh', ['-ec', `bsdtar -caf bad.zip ${making}`], { cwd: base });
    await expect(bring('bad.zip')).rejects.toThrow(reason);
    expect(await page()).toBe('former');
  });

  it('asks which web root is meant when that is ambiguous', async () => {
    await write({ 'home/a.example/html/index.html': 'a', 'home/b.example/html/index.html': 'b' });
    await expect(bring('home')).rejects.toThrow(
      'The source has several possible web roots: a.example/html, b.example/html.',
    );
    await bring('home', './b.example/html/');
    expect(await page()).toBe('b');
  });

  it('changes nothing if an archive has paths outside the site, is damaged or is no archive', async () => {
    await write({ 'x/index.html': 'x', 'broken.tar.gz': 'x', 'packed.zip': 'PK\u0003\u0004' });
    execFileSync('tar', ['-c', '-P', '-f', join(base, 'up.tar'), '--transform=s,^x,../../up,', '-C', base, 'x']);
    await expect(bring('up.tar')).rejects.toThrow('The archive contains ../../up/');
    await expect(bring('packed.zip')).rejects.toThrow('packed.zip');
    await expect(bring('broken.tar.gz')).rejects.toThrow('tar');
    await expect(bring('x', 'not-there')).rejects.toThrow('not-there');
    expect(await page()).toBe('former');
    expect(await readdir(join(www, 'shop'))).toEqual(['html']);
  });
});
