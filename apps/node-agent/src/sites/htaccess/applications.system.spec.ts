import { chown, symlink, lchown } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { canServe, WebRig } from '../../testing/web-rig.js';

const ECHO = '<?php echo rtrim("$_SERVER[SCRIPT_NAME] $_SERVER[PATH_INFO]$_SERVER[QUERY_STRING]");';
const scripts = (...names: string[]): Record<string, string> => Object.fromEntries(names.map((name) => [name, ECHO]));
const files = (...names: string[]): Record<string, string> => Object.fromEntries(names.map((name) => [name, name]));

const WORDPRESS = {
  ...scripts(
    'index.php',
    'wp-login.php',
    'wp-admin/index.php',
    'blog/index.php',
    'en/shop/index.php',
    'wp-content/index.php',
  ),
  ...scripts(
    'wp-content/uploads/evil.php',
    'wp-includes/load.php',
    'wp-content/plugins/spam/spam.php',
    'staging/index.php',
  ),
  ...files('wp-includes/a.js', 'wp-content/uploads/a.png', 'wp-content/plugins/spam/spam.css', 'staging/open/a.txt'),
  ...files(
    'wp-content/uploads/paid/book.pdf',
    'wp-content/uploads/paid/a.txt',
    'wp-content/bäck up/db.sql',
    '../shared/a.txt',
  ),
  ...files('wp-content/uploads/a.avif'),
  'headers.php': '<?php header("X-Cache-Tags: " . str_repeat("a", 50000)); echo "sent";',
  'warnings.php': '<?php for ($n = 0; $n < 2000; $n++) trigger_error("Old plugin $n", E_USER_WARNING); echo "ran";',
  'sizes.php': '<?php echo strlen($_SERVER["QUERY_STRING"]), " ", strlen($_SERVER["HTTP_COOKIE"] ?? "");',
  'host.php': '<?php echo $_SERVER["HTTP_HOST"];',
  '.htaccess': String.raw`<IfModule mod_rewrite.c>
    RewriteRule !^wp-includes/ - [S=1]
    RewriteRule \.php$ - [F,L]
    RewriteRule ^old$ /new [R=301,L]
    RewriteCond %{REQUEST_FILENAME} !-f
    RewriteRule . /index.php [L]
    </IfModule>`,
  'wp-content/uploads/.htaccess': '<Files *.php>\ndeny from all\n</Files>',
  'wp-content/uploads/paid/.htaccess': 'deny from all',
  'wp-content/bäck up/.htaccess': 'Require all denied',
  'wp-content/plugins/spam/.htaccess':
    'Require all denied\n<FilesMatch "^spam\\.(css|js)$">\nRequire all granted\n</FilesMatch>',
  'staging/.htaccess': 'AuthType Basic\nAuthUserFile /x\nRequire valid-user',
  'staging/open/.htaccess': 'Order allow,deny\nAllow from all',
  '../shared/.htaccess': 'Require all denied',
};
const CLOUD = {
  ...scripts('index.php', 'remote.php'),
  ...files('dist/main.mjs', 'data/ada/files/a.txt', 'lib/a.json', 'x.php.d/.env'),
  '.htaccess': 'RewriteRule ^(?:config|lib)/.* - [R=404,L]',
  'data/.htaccess':
    '<IfModule !mod_authz_core.c>\nAllow from all\n</IfModule>\n<IfModule mod_authz_core.c>\nRequire all denied\n</IfModule>',
};
const LARAVEL = { ...scripts('public/index.php', 'config/app.php'), ...files('.env', 'storage/logs/laravel.log') };
const DRUPAL = {
  ...scripts(
    'web/index.php',
    'web/update.php',
    'web/core/install.php',
    'web/core/lib/a.php',
    'web/sites/default/files/a.php',
  ),
  ...files('composer.json', 'web/core/core.services.yml', 'web/core/misc/a.js', 'web/web.config'),
  'web/.htaccess': String.raw`<FilesMatch "\.(module|.*sql|tpl(\.php)?|yml)(~|\.sw[op])?$|^(\.(?!well-known).*|web\.config)$|^#.*#$">
    Require all denied
    </FilesMatch>
    RewriteCond %{REQUEST_URI} !/core/[^/]*\.php$
    RewriteRule "^(.+/.*|autoload)\.php($|/)" - [F]`,
};

describe.skipIf(!canServe)('applications on nginx', { timeout: 60_000 }, () => {
  let rig: WebRig;
  const sites = new Map<string, ServedSite>();
  const site = (user: string): ServedSite => {
    const found = sites.get(user);
    if (found === undefined) throw new Error(`There is no site ${user}`);
    return found;
  };
  const answer = async (user: string, path: string, method?: string): Promise<string | number> => {
    const { status, body } = await rig.get(site(user), path, method);
    return status === 200 ? body : status;
  };

  beforeAll(async () => {
    rig = await WebRig.create();
    sites.set('wp', await rig.createSite('wp', 58_201, WORDPRESS));
    sites.set('cloud', await rig.createSite('cloud', 58_202, CLOUD));
    sites.set('drupal', { ...(await rig.createSite('drupal', 58_203, DRUPAL)), documentRoot: 'web' });
    sites.set('laravel', { ...(await rig.createSite('laravel', 58_204, LARAVEL)), documentRoot: 'public' });
    const home = rig.homeOf(site('wp'));
    await symlink(join(home, 'shared'), join(home, 'html/linked'));
    await lchown(join(home, 'html/linked'), 58_201, 58_201);
    await chown(join(home, 'shared'), 58_201, 58_201);
    expect((await rig.serve(...sites.values())).failures).toEqual([]);
  }, 60_000);
  afterAll(() => rig.close(), 60_000);

  it.each([
    ['wp', '/2026/hello/?a=1', '/index.php a=1'],
    ['wp', '/blog/hello/?a=1', '/blog/index.php a=1'],
    ['wp', '/blog/2026/hello/', '/blog/index.php'],
    ['wp', '/en/shop/cart', '/en/shop/index.php'],
    ['wp', '/wp-content/uploads/missing.png', '/index.php'],
    ['wp', '/robots.txt', '/index.php'],
    ['wp', '/wp-sitemap.xml', '/index.php'],
    ['wp', '/.well-known/webfinger?resource=ada', '/index.php resource=ada'],
    ['wp', '/team/wp-login.php?a=1', '/wp-login.php a=1'],
    ['wp', '/team/wp-admin', 301],
    ['wp', '/team/wp-admin/', '/wp-admin/index.php'],
    ['wp', '/team/wp-includes/a.js', 'wp-includes/a.js'],
    ['wp', '/team/missing.php', '/index.php'],
    ['cloud', '/.well-known/caldav', 301],
    ['wp', '/.well-known/caldav', '/index.php'],
    ['cloud', '/remote.php/dav/files/ada/.gitignore', '/remote.php /dav/files/ada/.gitignore'],
    ['cloud', '/x.php.d/.env', 404],
    ['cloud', '/missing.php/.env', '/index.php'],
    ['drupal', '/update.php/selection', '/update.php /selection'],
    ['drupal', '/sites/default/files/styles/a.jpg?itok=1', '/index.php itok=1'],
    ['drupal', '/composer.json', '/index.php'],
    ['laravel', '/orders/7?page=2', '/index.php page=2'],
    ['laravel', '/index.php/orders/7', '/index.php /orders/7'],
    ['laravel', '/storage/logs/laravel.log', '/index.php'],
  ])('routes %s %s', async (user, path, expected) => {
    expect(await answer(user, path)).toBe(expected);
  });

  it('passes WebDAV methods to the application, and serves JavaScript modules as such', async () => {
    expect(await answer('cloud', '/remote.php/dav/uploads/1/.file', 'MOVE')).toBe('/remote.php /dav/uploads/1/.file');
    expect([await answer('cloud', '/', 'PROPFIND'), await answer('wp', '/blog/', 'OPTIONS')]).toEqual([
      '/index.php',
      '/blog/index.php',
    ]);
    expect((await rig.get(site('cloud'), '/dist/main.mjs')).type).toMatch(/javascript/);
  });

  it('lets browsers show AVIF images', async () => {
    expect((await rig.get(site('wp'), '/wp-content/uploads/a.avif')).type).toBe('image/avif');
  });

  it('answers although a page sends long headers or logs thousands of warnings', async () => {
    expect([await answer('wp', '/headers.php'), await answer('wp', '/warnings.php')]).toEqual(['sent', 'ran']);
  });

  it('accepts a long URL, and a visitor with many cookies', async () => {
    const { body } = await rig.get(site('wp'), `/sizes.php?${'q'.repeat(15_000)}`, 'GET', {
      cookie: 'c'.repeat(15_000),
    });
    expect(body).toBe('15000 15000');
  });

  it('gives PHP the host name for which the site was chosen', async () => {
    expect(await answer('wp', '/host.php')).toBe('wp.example');
    expect(await answer('cloud', 'http://wp.example/host.php')).toBe('wp.example');
  });

  it.each([
    ['wp', '/wp-content/uploads/paid/book.pdf'],
    ['wp', '/wp-content/uploads/paid/a.txt'],
    ['wp', '//wp-content/uploads/x/../%70aid/a.txt'],
    ['wp', '/team/wp-content/uploads/paid/a.txt'],
    ['wp', '/wp-content/uploads/evil.php'],
    ['wp', '/wp-content/uploads/evil.php/a.png'],
    ['wp', '/wp-content/b%C3%A4ck%20up/db.sql'],
    ['wp', '/wp-content/plugins/spam/spam.php'],
    ['wp', '/wp-includes/load.php'],
    ['wp', '/staging/'],
    ['wp', '/staging/open/a.txt'],
    ['wp', '/linked/a.txt'],
    ['cloud', '/data/ada/files/a.txt'],
    ['cloud', '/lib/a.json'],
    ['drupal', '/core/core.services.yml'],
    ['drupal', '/core/lib/a.php'],
    ['drupal', '/sites/default/files/a.php'],
  ])('refuses %s %s, which an .htaccess denies', async (user, path) => {
    expect(await answer(user, path)).toBe(403);
  });

  it('serves what the same files allow', async () => {
    for (const name of ['wp-content/uploads/a.png', 'wp-content/plugins/spam/spam.css'])
      expect(await answer('wp', `/${name}`)).toBe(name);
    expect(await answer('drupal', '/core/install.php')).toBe('/core/install.php');
    expect(await answer('drupal', '/core/misc/a.js')).toBe('web/core/misc/a.js');
  });

  it('lists the lines that are not applied', async () => {
    expect(await rig.part.examineHtaccess(site('wp').id)).toEqual({
      fileCount: 8,
      isComplete: true,
      noteCount: 2,
      notes: [
        { file: 'staging/.htaccess', line: 3, text: 'Require valid-user', effect: 'closed' },
        {
          file: '.htaccess',
          line: 4,
          text: 'RewriteRule ^old$ /new [R=301,L]',
          effect: 'ignored',
          explanation: expect.stringContaining('not sent to this page') as string,
        },
      ],
    });
  });

  it('closes only the directory of a file that cannot be translated, and applies the end of a long file', async () => {
    await rig.write(site('laravel'), {
      ...files('public/a.txt', 'public/odd/a.txt', 'public/long/a.txt'),
      'public/odd/.htaccess': `<Files ${'['.repeat(900_000)}>\nDeny from all\n</Files>`,
      'public/long/.htaccess': `${'# A long list of addresses\n'.repeat(20_000)}Deny from all`,
    });
    const { notes } = await rig.part.examineHtaccess(site('laravel').id);
    expect(notes).toMatchObject([{ file: 'odd/.htaccess', line: 1, effect: 'closed' }]);
    expect(notes[0]?.explanation).toContain('longer than 8 KB');
    expect(await answer('laravel', '/odd/a.txt')).toBe(403);
    expect([await answer('laravel', '/long/a.txt'), await answer('laravel', '/a.txt')]).toEqual([403, 'public/a.txt']);
  });
});
