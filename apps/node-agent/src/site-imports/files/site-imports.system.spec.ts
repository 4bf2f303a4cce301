import { execFileSync } from 'node:child_process';
import { chmod, chown, mkdir, mkdtemp, readdir, readFile, rm, symlink, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ulid } from 'ulid';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { importAnswer, type ImportResult, importResult, type KeptStore } from '#libs/contracts';
import { systemClock } from '../../shared/clock.js';
import { ImportDirectory } from '../../shared/import-directory.js';
import { SiteImports } from './site-imports.js';

const UID = 30_081;
const MIB = 1024 ** 2;

/** The import runs as the site's user, which needs root. */
describe.runIf(process.getuid?.() === 0)(SiteImports.name, () => {
  let base: string;
  let imports: SiteImports;
  const told: string[] = [];
  const home = (): string => join(base, 'main/shop');
  const write = async (files: Readonly<Record<string, string | Buffer>>): Promise<void> => {
    for (const [path, content] of Object.entries(files)) {
      await mkdir(dirname(join(base, path)), { recursive: true });
      await writeFile(join(base, path), content);
    }
  };
  const pack = (name: string, folder: string, ...how: string[]): unknown =>
    execFileSync('tar', ['-czf', join(base, 'imports', name), ...how, '-C', base, folder]);
  const examine = (source: string | null, from: string | null = null) =>
    imports.examine({ domains: ['shop.example'], source, from });
  const make = (source: string, rest: object = {}): Promise<ImportResult> =>
    imports.make(
      { site: 'shop', store: 'main', domains: ['shop.example'], source, from: null, roomBytes: null, ...rest },
      (percent, line) => void told.push(`${percent} ${line}`),
    ); // prettier-ignore

  beforeEach(async () => {
    base = await mkdtemp(join(tmpdir(), 'directorate-site-imports-'));
    await chmod(base, 0o755);
    await write({ 'main/shop/html/index.html': 'former', 'imports/.hidden': '' });
    for (const path of ['', 'html', 'html/index.html']) await chown(join(home(), path), UID, UID);
    const store = { name: 'main', folders: [{ name: 'shop', uid: UID, state: 'present' }] } as unknown as KeptStore;
    imports = new SiteImports({
      folder: new ImportDirectory(join(base, 'imports')),
      sections: () => ({ stores: [{ ...store, id: ulid() }] }),
      clock: systemClock,
      keptAt: (name) => join(base, name),
    });
    told.length = 0;
    await write({
      'b/version': '1',
      'b/mysql/shop.sql': 'x'.repeat(90),
      'b/homedir/mail/1': 'letter',
      'b/homedir/public_html/index.html': 'new',
      'b/homedir/public_html/ü b/a -> b.txt': 'a',
    });
  });
  afterEach(() => rm(base, { recursive: true }));

  it('names the settings that still have a path of the former server', async () => {
    await write({
      'b/homedir/public_html/.user.ini': "auto_prepend_file = '/home/old/public_html/wordfence-waf.php'",
      'b/homedir/public_html/members/.htaccess': 'AuthUserFile "/var/www/vhosts/old/.htpasswd"',
      'b/homedir/public_html/fine/.htaccess': 'Redirect /home/old /new',
    });
    pack('shop.tar.gz', 'b');
    await make('shop.tar.gz');
    expect(told).toContain('99 Check the absolute paths in these files and links: .user.ini, members/.htaccess');
  });

  it('ends with the private files and the lines that close files', async () => {
    await write({
      'b/homedir/public_html/error_log': 'x',
      'b/homedir/public_html/.htaccess': 'RewriteEngine on\nRewriteRule ^(.*)$ public/$1',
    });
    pack('shop.tar.gz', 'b');
    const { warnings = [] } = importResult.parse(await make('shop.tar.gz'));
    expect(warnings.join('\n')).toMatch(
      /such as error_log\n\.htaccess:2: .*document root to public.*\n.*sites htaccess/,
    );
  });

  it('lists the available sources, and what would be imported and skipped', async () => {
    pack('shop.tar.gz', 'b');
    await write({ 'imports/two/a.example/html/index.html': 'a', 'imports/two/b.example/html/index.html': 'b' });
    const ready = importAnswer.parse(await examine(null));
    expect(ready.sources.map(({ name, kind }) => `${kind} ${name}`).sort()).toEqual([
      'archive shop.tar.gz',
      'folder two',
    ]);
    const { plan } = importAnswer.parse(await examine('shop.tar.gz'));
    expect(plan).toMatchObject({ from: 'b/homedir/public_html', files: 2, bytes: 4 });
    expect(plan?.leftOut).toEqual([
      { path: 'b/mysql', files: 1, bytes: 90 },
      { path: 'b/homedir/mail', files: 1, bytes: 6 },
      { path: 'b/*', files: 1, bytes: 1 },
    ]);
    expect((await examine('two')).plan).toMatchObject({ from: null, choices: ['a.example/html', 'b.example/html'] });
    expect((await examine('two', 'b.example/html')).plan).toMatchObject({ from: 'b.example/html', files: 1 });
  });

  it('replaces the pages of the site, and reports the progress and what was skipped', async () => {
    pack('shop.tar.gz', 'b');
    // Simulate an agent that was stopped during an import.
    await write({ 'main/shop/.import-old/half.html': 'half', 'main/shop/.import-new/half.html': 'half' });
    for (const name of ['.import-old', '.import-old/half.html']) await chown(join(home(), name), UID, UID);
    await utimes(join(home(), '.import-old'), 0, 0);
    const { entries, from, former, leftOut } = importResult.parse(await make('shop.tar.gz'));
    expect([entries, from, leftOut.length]).toEqual([3, 'b/homedir/public_html', 3]);
    expect(await readFile(join(home(), 'html/ü b/a -> b.txt'), 'utf8')).toBe('a');
    expect(await readFile(join(home(), former, 'index.html'), 'utf8')).toBe('former');
    expect((await readdir(home())).filter((name) => name.startsWith('.'))).toEqual(['.import-new']);
    expect(told).toContain('99 left out: b/mysql, b/homedir/mail, b/*');
  });

  it.each([
    ['what is not there', 'none.tar', 'There is no directory or file none.tar in'],
    ['a link to elsewhere', 'link', 'There is no directory or file link in'],
    ['paths that leave the site', 'up.tar', 'would be written outside the site. Create the archive again'],
    ['more than the site may have', 'bomb.tar', 'The pages need 20 MiB, but shop has only 10 MiB left.'],
    ['several sites at once', 'two', 'The source has several possible web roots: a.example/html, b.example/html.'],
  ])('changes nothing for %s', async (_what, source, reason) => {
    await write({ 'bomb/index.html': Buffer.alloc(20 * MIB), 'up/index.html': 'x' });
    await write({ 'imports/two/a.example/html/index.html': 'a', 'imports/two/b.example/html/index.html': 'b' });
    pack('bomb.tar', 'bomb');
    pack('up.tar', 'up', '-P', '--transform=s,^up,../../up,');
    await symlink('/etc', join(base, 'imports/link'));
    await expect(make(source, { roomBytes: 10 * MIB })).rejects.toThrow(reason);
    expect(await readFile(join(home(), 'html/index.html'), 'utf8')).toBe('former');
    expect(await readdir(home())).toEqual(['html']);
  });

  it('explains the ownership problem of a directory that it cannot use', async () => {
    await chown(home(), 0, 0);
    await write({ 'imports/a/index.html': 'a' });
    await expect(make('a')).rejects.toThrow(`chown ${UID}:${UID} ${home()}`);
    await expect(make('a', { site: 'blog' })).rejects.toThrow('does not have the files of blog');
    await chmod(join(base, 'imports'), 0o777);
    await expect(examine(null)).rejects.toThrow('Any user can write to');
  });

  it('gives up quickly on a source that is too large to examine', async () => {
    pack('shop.tar.gz', 'b');
    const hurried = new SiteImports({
      folder: new ImportDirectory(join(base, 'imports')),
      sections: () => undefined,
      clock: systemClock,
      patienceMs: 0,
    });
    await expect(hurried.examine({ domains: [], source: 'shop.tar.gz', from: null })).rejects.toThrow('too large');
  });
});
