import { execFileSync } from 'node:child_process';
import { chmod, chown, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { importSite, type ImportedFiles } from './import-site.js';

const UID = 30_083;
const USER_DATA = 'backup_user-data_2612010300.tzst';

interface Tree {
  /** A nested tree is packed as an archive with this name. */
  readonly [path: string]: string | Tree;
}

const pleskSubscription = (page: string): Tree => ({
  'backup_info_2612010300.xml': 'passwords',
  'databases/shop_1/backup_sqldump_2612010300.tzst': { shop: 'customers' },
  [USER_DATA]: { 'httpdocs/index.html': page, 'error_docs/404.html': '404', '.ssh/id_rsa': 'key' },
});
const under = (directory: string, tree: Tree): Tree =>
  Object.fromEntries(Object.entries(tree).map(([path, content]) => [`${directory}/${path}`, content]));

/** The import runs as the site's user, which needs root. */
describe.runIf(process.getuid?.() === 0).each(['source', 'source.tar'])('importing a backup from %s', (source) => {
  let base: string;
  const html = (): string => join(base, 'www/shop/html');
  const published = async (): Promise<string[]> => (await readdir(html(), { recursive: true })).sort();
  const page = (): Promise<string> => readFile(join(html(), 'index.html'), 'utf8');

  async function writeTree(directory: string, tree: Tree): Promise<void> {
    for (const [name, content] of Object.entries(tree)) {
      const path = join(directory, name);
      await mkdir(dirname(path), { recursive: true });
      if (typeof content === 'string') {
        await writeFile(path, content, { mode: 0o600 });
        continue;
      }
      const inner = await mkdtemp(join(base, 'inner-'));
      await writeTree(inner, content);
      const packing = name.endsWith('zst') ? ['--zstd'] : name.endsWith('.tar') ? [] : ['-z'];
      execFileSync('tar', ['-c', ...packing, '-f', path, '-C', inner, ...(await readdir(inner))]);
    }
  }

  async function importTree(tree: Tree, from?: string): Promise<ImportedFiles> {
    await writeTree(join(base, 'source'), tree);
    execFileSync('tar', ['-c', '-f', join(base, 'source.tar'), '-C', join(base, 'source'), '.']);
    const site = { user: 'shop', uid: UID, domains: ['shop.example'] };
    return importSite({ site, source: join(base, source), from, www: join(base, 'www'), now: new Date(0) });
  }

  beforeEach(async () => {
    base = await mkdtemp(join(tmpdir(), 'directorate-backups-'));
    await chmod(base, 0o755);
    await mkdir(html(), { recursive: true });
    await writeFile(join(html(), 'index.html'), 'former');
    for (const path of [dirname(html()), html()]) await chown(path, UID, UID);
  });
  afterEach(() => rm(base, { recursive: true }));

  it.each<[string, Tree]>([
    ['a Plesk subscription', pleskSubscription('own')],
    [
      'a Plesk server',
      {
        ...under('resellers/r/clients/c/domains/shop.example', pleskSubscription('own')),
        ...under('domains/other.example', pleskSubscription('other')),
      },
    ],
    ['Plesk with only the document root', { 'backup_user-data_1708080700.tgz': { 'index.html': 'own' }, 'a.xml': 'x' }],
    [
      'HestiaCP',
      {
        'web/shop.example/domain_data.tar.zst': { 'public_html/index.html': 'own', 'private/a': 'x' },
        'web/shop.example/hestia/shop.example.key': 'key',
        'db/shop/shop.mysql.sql.zst': 'customers',
      },
    ],
    ['an older cPanel', { 'cpmove-u/homedir.tar': { 'public_html/index.html': 'own' }, 'cpmove-u/shadow': 'x' }],
    ['Virtualmin', { 'shop.example_dir': { 'public_html/index.html': 'own' }, 'shop.example_ssl_key': 'key' }],
    ['a home with web/', { 'web/shop.example/public_html/index.html': 'own', 'web/shop.example/private/a': 'x' }],
    ['a copy of /var/www', { 'var/www/html/index.html': 'own', 'var/www/shop.sql': 'customers' }],
  ])('publishes only the web root of %s', async (_panel, tree) => {
    const { leftOut } = await importTree(tree);
    expect([await published(), await page()]).toEqual([['index.html'], 'own']);
    expect(leftOut).not.toEqual([]);
  });

  it('lists what it left out, inside and outside of the inner archive', async () => {
    const { from, leftOut } = await importTree(pleskSubscription('own'));
    expect(from).toBe(`${USER_DATA}/httpdocs`);
    expect(leftOut.map(({ path }) => path).sort()).toEqual([
      '*',
      `${USER_DATA}/.ssh`,
      `${USER_DATA}/error_docs`,
      'databases',
    ]);
  });

  it('asks which subscription is meant, and accepts the archive or a directory in it', async () => {
    const tree = { ...under('a.example', pleskSubscription('a')), ...under('b.example', pleskSubscription('b')) };
    await expect(importTree(tree)).rejects.toThrow(`a.example/${USER_DATA}, b.example/${USER_DATA}`);
    await importTree({}, `b.example/${USER_DATA}`);
    expect(await page()).toBe('b');
    await importTree({}, `a.example/${USER_DATA}/error_docs`);
    expect(await published()).toEqual(['404.html']);
  });

  it.each<[string, Tree, string]>([
    ['an unknown layout', { 'config.xml': 'passwords', 'files.bin': 'x' }, 'No web root'],
    ['an inner archive without pages', { [USER_DATA]: { '.ssh/id_rsa': 'key' } }, 'No web root'],
    ['an inner ZIP archive', { 'backup_user-data_2612010300.zip': 'PK\u0003\u0004' }, 'is a ZIP archive'],
    ['a damaged inner archive', { [USER_DATA]: 'x'.repeat(500_000) }, 'tar'],
    [
      'an incremental backup',
      { 'backup_user-data_2612010300_2612020300.tzst': { 'httpdocs/index.html': 'changed' } },
      'incremental',
    ],
    ['a home with a stray index', { 'index.html': 'x', 'public_html/index.html': 'y', 'mail/1': 'z' }, 'public_html'],
  ])('refuses %s and changes nothing', async (_what, tree, reason) => {
    await expect(importTree(tree)).rejects.toThrow(reason);
    expect([await published(), await page()]).toEqual([['index.html'], 'former']);
  });

  it('does not follow a link that is named like an inner archive', async () => {
    await writeTree(base, { 'elsewhere.tgz': { 'httpdocs/index.html': 'not yours' }, 'source/a.xml': 'x' });
    await symlink(join(base, 'elsewhere.tgz'), join(base, 'source', USER_DATA));
    await expect(importTree({})).rejects.toThrow('No web root');
  });

  it('imports files without an index page when their path is given', async () => {
    await importTree({ 'manual.pdf': 'x' }, '.');
    expect(await published()).toEqual(['manual.pdf']);
  });

  it.each(['', 'public_html/'])('leaves out database dumps among the pages in "%s"', async (root) => {
    const dumps = ['backups/monday/db.sql', 'shop [1].SQL.gz', 'wp-content/mysql.sql'];
    const files = [...dumps, 'index.html', 'install/schema.sql'];
    const { leftOut } = await importTree(Object.fromEntries(files.map((path) => [`${root}${path}`, 'x'])));
    expect((await published()).filter((path) => path.includes('.'))).toEqual(['index.html', 'install/schema.sql']);
    expect(leftOut.map(({ path }) => path).sort()).toEqual(dumps.map((path) => `${root}${path}`));
  });
});
