import { createHash } from 'node:crypto';
import { chmod, chown, mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { canServe, WebRig } from '../../testing/web-rig.js';
import { importSite } from '../../site-imports/files/import-site.js';

const SECRET = 'the secret';
const secrets = (...names: string[]): Record<string, string> => Object.fromEntries(names.map((name) => [name, SECRET]));
const downloads = (...names: string[]): Record<string, string> => Object.fromEntries(names.map((name) => [name, name]));
const runs = (text: string): string => `<?php echo "${text}";`;

const PRIVATE = [
  'error_log',
  'wp-admin/error_log',
  'error_log-20260101.gz',
  'php_errorlog',
  'php-errors.log',
  'wp-content/debug.log',
  'app/storage/logs/worker.log',
  'cgi-bin/form.cgi',
  'cgi-bin/lib/settings',
  'guestbook.PL',
  'old/default.aspx',
  'data/db.sqlite3',
  'data/db.sqlite3-wal',
  'php.ini',
  'wp-config.bak',
  'config.php_old',
  'handled/index.html',
  'handled/deep/page.htm',
  'handled/page.html.bak',
  'typed/page.html',
  'forced/article',
  'conditional/page.html',
  'tools/run.py',
  'django/mysite/settings.py',
  'django/mysite/data.db',
  'flask/app.py',
  'node/app.js',
  'node/config/default.json',
  'laravel/composer.json',
  'laravel/storage/app/invoice.pdf',
  'by-host/config/app.yml',
];
const PUBLIC = [
  'app.js',
  'index.html',
  'downloads/build.log',
  'downloads/install.sh',
  'downloads/get.py',
  'docs/error_log.html',
  'example.pl/page.html',
  'shared/cities.sqlite',
  'examples/hello.pl',
  'handled/style.css',
  'handled/plain/page.html',
  'forced/article.txt',
  'cpanel/page.html',
  'uploads/photo.jpg',
  'django/static/admin.js',
  'node/public/main.js',
  'laravel/public/app.css',
  'fallback/robots.txt',
];
const FILES = {
  ...secrets(...PRIVATE, 'indexed/index.cgi', 'shared/other.sqlite'),
  ...downloads(...PUBLIC),
  'index.php': runs('routed'),
  'cgi-bin/a.php': runs('ran'),
  'cpanel/a.php': runs('ran'),
  'handled/a.php': runs('ran'),
  'short.php': `<? $password = "${SECRET}"; echo "ran";`,
  'feeds/feed.php': '<?xml version="1.0"?><a><?php echo 1; ?></a>',
  'feeds/.user.ini': 'short_open_tag = Off',
  'sitemap.php': '<?xml version="1.0"?><a><?php echo 1; ?></a>',
  'shared/.htaccess': '<Files cities.sqlite>\nSetEnv DIRECTORATE_PUBLIC 1\n</Files>',
  'examples/.htaccess': 'SetEnv DIRECTORATE_PUBLIC 1',
  'indexed/.htaccess': 'DirectoryIndex index.cgi',
  'handled/.htaccess': 'AddHandler application/x-httpd-php .html htm',
  'handled/plain/.htaccess': 'RemoveHandler .html',
  'typed/.htaccess': 'RemoveHandler .html\nAddType application/x-httpd-ea-php74 .php .html',
  'forced/.htaccess': '<Files article>\nForceType application/x-httpd-php\n</Files>',
  'conditional/.htaccess': '<If "true">\nAddHandler php5-script .html\n</If>',
  'tools/.htaccess': 'AddHandler cgi-script .py',
  'cpanel/.htaccess': 'AddHandler application/x-httpd-ea-php74 .php .php7 .phtml',
  'uploads/.htaccess': 'SetHandler Do_Not_Run_Uploads',
  'django/.htaccess': 'PassengerAppRoot "/home/u/public_html/django"\nPassengerPython "/home/u/venv/bin/python"',
  'flask/passenger_wsgi.py': SECRET,
  'node/.htaccess': '<IfModule mod_passenger.c>\nPassengerAppType node\nPassengerStartupFile app.js\n</IfModule>',
  'laravel/.htaccess': 'RewriteEngine On\nRewriteRule ^(.*)$ public/$1 [L]',
  'laravel/public/.htaccess': 'RewriteEngine On',
  'laravel/server.php': runs(SECRET),
  'by-host/.htaccess':
    'RewriteEngine On\nRewriteCond %{HTTP_HOST} example$\nRewriteCond %{REQUEST_URI} !/public/\nRewriteRule ^(.*)$ /by-host/public/$1',
  'fallback/.htaccess': 'RewriteEngine On\nRewriteCond %{REQUEST_FILENAME} !-f\nRewriteRule ^(.*)$ public/$1 [L]',
};
const OLDER_FILES = {
  'sitemap.php': FILES['sitemap.php'],
  'short.php': FILES['short.php'],
  'late/index.php': `<?php echo "a"; ?><p><? $password = "${SECRET}"; ?>`,
  'quoted.php': `<?php /* ?> <? a */ $tags = '?> <? b'; echo "ran";`,
  'on/.user.ini': 'short_open_tag = On',
  'on/short.php': FILES['short.php'],
};

describe.skipIf(!canServe)('private files', () => {
  let rig: WebRig;
  const sites = new Map<string, ServedSite>();
  const site = (user: string): ServedSite => {
    const found = sites.get(user);
    if (found === undefined) throw new Error(`There is no site ${user}`);
    return found;
  };
  async function answer(user: string, path: string, headers = {}): Promise<string | number> {
    const { status, body } = await rig.get(site(user), `/${path}`, 'GET', headers);
    expect(body).not.toContain(SECRET);
    return status === 200 ? body : status;
  }
  const expectStatus = async (user: string, path: string, status: number): Promise<void> =>
    expect((await rig.get(site(user), path)).status).toBe(status);

  beforeAll(async () => {
    rig = await WebRig.create();
    sites.set('nginx', { ...(await rig.createSite('nginx', 58_241, FILES)), hasShortTags: true });
    sites.set('apache', { ...(await rig.createSite('apache', 58_242, FILES)), hasShortTags: true, usesApache: true });
    sites.set('older', await rig.createSite('older', 58_243, OLDER_FILES));
    sites.set('olderapache', { ...(await rig.createSite('olderapache', 58_246, OLDER_FILES)), usesApache: true });
    sites.set('sub', await rig.createSite('sub', 58_244, { 'index.html': 'former' }));
    sites.set('subapache', {
      ...(await rig.createSite('subapache', 58_245, { 'index.html': 'former' })),
      usesApache: true,
    });
    expect((await rig.serve(...sites.values())).failures).toEqual([]);
  });
  afterAll(() => rig.close());

  describe.each(['nginx', 'apache'])('with %s', (user) => {
    // Apache applies the rewrite rules, which lead to files that do not exist.
    const isRewritten = (path: string): boolean => user === 'apache' && /^(laravel|by-host)\//.test(path);

    it.each([...PRIVATE, 'handled/', 'indexed/', 'shared/other.sqlite', 'laravel/server.php'])(
      'refuses %s',
      async (path) => {
        expect(await answer(user, path)).toBe(isRewritten(path) ? 404 : 403);
      },
    );

    it.each(PUBLIC)('serves %s', async (path) => {
      expect(await answer(user, path)).toBe(path);
    });

    it('refuses a range and other spellings of a path', async () => {
      expect(await answer(user, 'error_log', { range: 'bytes=0-20' })).toBe(403);
      expect([await answer(user, 'x/../%65rror_log'), await answer(user, '/handled//index.html?a')]).toEqual([
        403, 403,
      ]);
    });

    it('runs PHP beside such files, and with short tags unless they are turned off', async () => {
      for (const path of ['cgi-bin/a.php', 'cpanel/a.php', 'handled/a.php', 'short.php'])
        expect(await answer(user, path), path).toBe('ran');
      expect(await answer(user, 'feeds/feed.php')).toBe('<?xml version="1.0"?><a>1</a>');
    });

    it('explains the lines that close files', async () => {
      const { notes } = await rig.part.examineHtaccess(site(user).id);
      const closing = notes.filter(({ effect, explanation }) => effect === 'closed' && explanation !== undefined);
      const rewriting = user === 'nginx' ? ['by-host', 'laravel'] : [];
      expect(closing.map(({ file }) => dirname(file)).sort()).toEqual(
        ['conditional', 'django', 'flask', 'forced', 'handled', 'node', 'tools', 'typed', ...rewriting].sort(),
      );
    });
  });

  it('passes such names to the application if there is no file', async () => {
    for (const path of ['whois/example.pl', 'wiki/error_log', 'handled/gone.html', 'cgi-bin/old.cgi'])
      expect(await answer('nginx', path), path).toBe('routed');
  });

  it.each(['notes', 'recipes', 'travel', 'default'])(
    'stay above the document root of a site named %s',
    async (user) => {
      const files = {
        ...secrets('a.txt', 'public/closed/a.txt'),
        'public/a.txt': 'public',
        'public/closed/.htaccess': 'Deny from all',
      };
      sites.set(user, { ...(await rig.createSite(user, 58_241 + sites.size, files)), documentRoot: 'public' });
      await rig.serve(...sites.values());
      await vi.waitFor(() => expectStatus(user, '/closed/a.txt', 403));
      expect(await answer(user, 'a.txt')).toBe('public');
    },
  );

  it('keeps the XML templates of a site from an earlier release working', async () => {
    expect(await answer('older', 'sitemap.php')).toBe('<?xml version="1.0"?><a>1</a>');
  });

  it.each(['older', 'olderapache'])('refuses the scripts whose code %s would show after a short tag', async (user) => {
    const paths = ['short.php', 'short.php/a', 'late/', 'quoted.php', 'on/short.php'];
    expect(await Promise.all(paths.map((path) => answer(user, path)))).toEqual([403, 403, 403, 'ran', 'ran']);
  });

  describe.each(['nginx', 'apache'])('by their mode, with %s', (user) => {
    beforeAll(async () => {
      await rig.write(site(user), {
        ...secrets('modes/backup.tar.gz', 'modes/group.txt', 'modes/inner/a.txt', 'modes/start/index.html'),
        'modes/inner/a.php': runs('ran'),
        'modes/open.txt': 'open',
        'modes/offered.zip': 'offered',
        'modes/.htaccess': `RewriteEngine on
          RewriteRule ^to-(.*) $1
          Header append Cache-Control max-age=7
          Options +Indexes
          <Files offered.zip>\nSetEnv DIRECTORATE_PUBLIC 1\n</Files>`,
      });
      const modes = {
        'backup.tar.gz': 0o600,
        'group.txt': 0o640,
        'start/index.html': 0o600,
        'offered.zip': 0o600,
        inner: 0o700,
      };
      for (const [path, mode] of Object.entries(modes)) {
        await chown(join(rig.homeOf(site(user)), 'html/modes', path), site(user).uid, site(user).uid);
        await chmod(join(rig.homeOf(site(user)), 'html/modes', path), mode);
      }
    });

    it.each(['backup.tar.gz', 'group.txt', 'inner/a.txt', 'inner/', 'start/'])('refuses %s', async (path) => {
      const file = Buffer.from(`${rig.places.www}/${user}/html/modes/${path}`).toString('base64');
      for (const headers of [{}, { range: 'bytes=0-20' }, { 'x-directorate-readable': `-${file}` }])
        expect(await answer(user, `modes/${path}`, headers)).toBe(403);
    });

    it.runIf(user === 'apache')(
      'tests the file that a rewrite leads to, and keeps scripts and offered files',
      async () => {
        const paths = ['to-backup.tar.gz', 'to-inner/a.txt', 'to-open.txt', 'inner/a.php', 'offered.zip'];
        expect(await Promise.all(paths.map((path) => answer(user, `modes/${path}`)))).toEqual([
          403,
          403,
          'open',
          'ran',
          'offered',
        ]);
        const { headers } = await rig.send(site(user), '/modes/to-open.txt');
        expect([headers['cache-control'], headers['x-directorate-file']]).toEqual(['max-age=7', undefined]);
        expect((await rig.get(site(user), '/modes/to-open.txt', 'POST')).body).toBe('open');
      },
    );
  });

  describe('of an import', () => {
    let count = 0;
    async function importFiles(
      user: string,
      files: Record<string, string>,
      links: Record<string, string> = {},
      modes: Record<string, number> = {},
    ): Promise<string> {
      const source = join(rig.root, `source-${(count += 1)}`);
      for (const [path, text] of Object.entries(files)) {
        await mkdir(dirname(join(source, path)), { recursive: true });
        await writeFile(join(source, path), text);
      }
      for (const [path, target] of Object.entries(links)) await symlink(target, join(source, path));
      for (const [path, mode] of Object.entries(modes)) await chmod(join(source, path), mode);
      const { uid } = site(user);
      await chown(join(rig.homeOf(site(user)), 'html'), uid, uid);
      const wanted = { site: site(user), source, from: 'public_html/app', www: rig.places.www, now: new Date() };
      return (await importSite(wanted)).warnings.join('\n');
    }

    it.each([
      ['sub', 403],
      ['subapache', 401],
    ])('keep the password of a parent directory in %s', async (user, status) => {
      const passwords = `ada:{SHA}${createHash('sha1').update('open').digest('base64')}\n`;
      await rig.write(site(user), { '../passwords': passwords });
      const warnings = await importFiles(user, {
        'public_html/.htaccess': `AuthType Basic\nAuthName a\nAuthUserFile ${rig.places.www}/${user}/passwords\nRequire valid-user`,
        'public_html/app/.htaccess': '\uFEFFDirectoryIndex index.html',
        'public_html/app/index.html': 'members',
        'public_html/application/.htaccess': 'Deny from all',
      });
      expect(warnings).toContain('copied to the start of its .htaccess: public_html/.htaccess\n');
      await expectStatus(user, '/', status);
      expect(await answer(user, '', { authorization: `Basic ${btoa('ada:open')}` })).toBe(
        user === 'sub' ? 403 : 'members',
      );
    });

    it.each(['sub', 'subapache'])(
      'keep the denials and handlers above, and their own exception, in %s',
      async (user) => {
        const warnings = await importFiles(user, {
          '.htaccess':
            '<FilesMatch "\\.yml$">\nRequire all denied\n</FilesMatch>\nAddHandler application/x-httpd-php .htm',
          'public_html/.htaccess': 'Require all denied\nRewriteRule ^app/secret - [F]',
          'public_html/app/.htaccess': 'Require all granted',
          'public_html/app/index.html': 'open',
          ...secrets('public_html/app/a.yml', 'public_html/app/a.htm', 'public_html/app/error_log'),
        });
        await expectStatus(user, '/', 200);
        for (const path of ['a.yml', 'a.htm', 'error_log']) expect(await answer(user, path), path).toBe(403);
        expect(warnings).toMatch(
          /Rewrite rules that deny.*such as error_log.*\.htaccess:5: Only files that end in \.php/s,
        );
      },
    );

    it.each(['sub', 'subapache'])('stay closed in %s if a parent cannot be read', async (user) => {
      const warnings = await importFiles(user, secrets('public_html/app/index.html'), {
        'public_html/.htaccess': '/gone',
      });
      expect(warnings).toContain('The site is closed');
      await expectStatus(user, '/', 403);
    });

    it.each([
      ['sub', 0o644],
      ['subapache', 0o644],
      ['sub', 0o640],
    ])('stay private by their mode in %s, if other files have mode %d', async (user, usual) => {
      const files = { 'page.html': 'page', 'index.php': runs('ran'), ...secrets('backup.tar.gz', 'old/a.txt') };
      const modes = { 'page.html': usual, 'index.php': 0o600, 'backup.tar.gz': 0o600, 'old/a.txt': usual, old: 0o700 };
      const inApp = <Value>(byName: Record<string, Value>): Record<string, Value> =>
        Object.fromEntries(Object.entries(byName).map(([name, value]) => [`public_html/app/${name}`, value]));
      expect(await importFiles(user, inApp(files), {}, inApp(modes))).toContain('not everybody may read');
      const answers = await Promise.all(Object.keys(files).map((path) => answer(user, path)));
      expect(answers).toEqual(['page', 'ran', 403, 403]);
    });

    it('get short tags if they use them, although the site has none', async () => {
      const warnings = await importFiles('older', {
        'public_html/app/index.php': '<?php require "config.php"; echo "ran";',
        'public_html/app/config.php': `<?\n$password = "${SECRET}";`,
      });
      expect(warnings).toBe('short_open_tag = On was added to .user.ini, because of config.php');
      // PHP remembers for five minutes that a directory has no .user.ini.
      await rig.port.killAllOf(new Set([site('older').uid]));
      await expect.poll(() => answer('older', 'index.php')).toBe('ran');
    });

    it('lose short tags if they have XML templates, and not for XML in a string', async () => {
      const inString = `<?php echo '<?xml version="1.0"?>', "<a/>";`;
      expect(await importFiles('nginx', { 'public_html/app/index.php': inString })).toBe('');
      await importFiles('nginx', { 'public_html/app/index.php': FILES['sitemap.php'] });
      await rig.port.killAllOf(new Set([site('nginx').uid]));
      await expect.poll(() => answer('nginx', 'index.php')).toBe('<?xml version="1.0"?><a>1</a>');
    });
  });
});
