import { readdirSync, readFileSync } from 'node:fs';
import { chmod, lchown, rm, symlink, writeFile } from 'node:fs/promises';
import type { OutgoingHttpHeaders } from 'node:http';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { canServe, WebRig } from '../../testing/web-rig.js';

interface Sample {
  /** The texts of the `.htaccess` files, by their directories. */
  readonly rules: Readonly<Record<string, string>>;
  /** The other files, separated by spaces. Each is requested. */
  readonly files: string;
  /** Further requests. */
  readonly requests?: readonly (readonly [path: string, method?: string, headers?: OutgoingHttpHeaders])[];
}

const DENY_BOTH = `<IfModule !mod_authz_core.c>\nOrder deny,allow\nDeny from all\n</IfModule>
  <IfModule mod_authz_core.c>\nRequire all denied\n</IfModule>`;
const TO_INDEX =
  'RewriteCond %{REQUEST_FILENAME} !-f\nRewriteCond %{REQUEST_FILENAME} !-d\nRewriteRule . index.php [L]';

const SAMPLES: Readonly<Record<string, Sample>> = {
  'a blog with paid downloads': {
    rules: {
      '': String.raw`RewriteEngine On
        RewriteRule .* - [E=HTTP_AUTHORIZATION:%{HTTP:Authorization}]
        RewriteRule ^index\.php$ - [L]
        RewriteRule !^core/ - [S=1]
        RewriteRule \.php$ - [F]
        RewriteRule ^uploads/members/(.*)$ download.php?file=$1 [QSA,L]
        ${TO_INDEX}
        <Files rpc.php>
        Order allow,deny
        </Files>`,
      'uploads/paid/': 'deny from all',
      'uploads/': 'Options -ExecCGI\nAddHandler cgi-script .sh\n<Files "*.ph[p]">\nRequire all denied\n</Files>',
    },
    files:
      'index.php rpc.php download.php core/a.php core/a.js uploads/a.png uploads/a.php uploads/paid/a.zip uploads/members/a.pdf',
  },
  'a shop with a lookbehind and a hidden storage': {
    rules: {
      '': String.raw`<FilesMatch "(?i)(\.view|(?<!humans)\.txt)">
        Require all denied
        </FilesMatch>
        RewriteEngine On
        RewriteRule . - [E=BASE:/]
        RewriteRule ^var/store/(.*) index.php?page=missing [L]
        RewriteRule ^attachments/.+$ %{ENV:BASE}index.php [QSA,L]
        RewriteCond %{REQUEST_FILENAME} -s [OR]
        RewriteCond %{REQUEST_FILENAME} -d
        RewriteRule ^.*$ - [NC,L]
        RewriteRule ^.*$ %{ENV:BASE}index.php [NC,L]`,
      'img/': `${DENY_BOTH}\n<Files ~ "(?i)^.*\\\\.(jpe?g|png)$">\nRequire all granted\n</Files>`,
    },
    files: 'index.php humans.txt notes.TXT a.view a.css var/store/session_1 attachments/a.pdf img/a.JPG img/a.csv',
  },
  'a portal that filters requests': {
    rules: {
      '': String.raw`RewriteEngine On
        RewriteCond %{QUERY_STRING} eval[^(]*\( [OR]
        RewriteCond %{QUERY_STRING} (<|%3C)script [NC]
        RewriteRule .* index.php [F]
        RewriteCond %{REQUEST_METHOD} ^PUT
        RewriteRule .* - [L,R=405]
        RewriteCond %{THE_REQUEST} ^[A-Z]+\ /inner\.php
        RewriteRule ^ - [forbidden]
        RewriteCond %{HTTP_COOKIE} !member=
        RewriteCond %{REQUEST_FILENAME} -f
        RewriteRule ^club/ - [G]
        RewriteCond %{HTTP_REFERER} !^$
        RewriteCond %{HTTP_REFERER} !^https?://own\. [NC]
        RewriteRule \.gif$ - [F]
        RewriteRule ^lib/ - [C]
        RewriteRule \.json$ - [R=404]
        ${TO_INDEX}`,
      'feeds/': `SetEnvIfNoCase User-Agent "^scraper" unwanted\nOrder allow,deny\nAllow from all\nDeny from env=unwanted 192.0.2.`,
      'near/': '<RequireAll>\nRequire all granted\nRequire not ip 127.0.0.0/255.0.0.0\n</RequireAll>',
      'partial/': 'Deny from 127.0',
      'forms/': '<LimitExcept GET>\nRequire all denied\n</LimitExcept>',
    },
    files:
      'index.php inner.php a.json a.gif club/a.pdf lib/a.json lib/a.js feeds/a.xml near/a.css partial/a.css forms/a.php',
    requests: [
      ['index.php?a=1'],
      ['index.php?a=eval(1)'],
      ['a.json?%3cSCRIPT'],
      ['index.php', 'PUT'],
      ['forms/a.php', 'POST'],
      ['club/a.pdf', 'GET', { cookie: 'a=1; member=1' }],
      ['a.gif', 'GET', { referer: 'https://OWN.example/' }],
      ['a.gif', 'GET', { referer: 'https://other.example/' }],
      ['feeds/a.xml', 'GET', { 'user-agent': 'Scraper/1' }],
    ],
  },
  'a framework that serves only listed paths': {
    rules: {
      '': String.raw`RewriteEngine on
        RewriteRule ^(theme/.*)$ $1 [L]
        RewriteCond $1 !^(index\.php|assets)
        RewriteRule ^(.*)$ /index.php/$1 [L]`,
      'tool/': 'RewriteEngine on',
    },
    files: 'index.php assets/a.css theme/a.css composer.json app/a.php tool/a.php',
  },
  'a system with conditional sections': {
    rules: {
      '': String.raw`<FilesMatch "\.(module|[[:alpha:]]*sql|tpl(\.php)?)(~|\.sw[op])?$|^(a)\4\.css\z|^x(?i:Y)z">
        ${DENY_BOTH}
        </FilesMatch>
        <If "%{REQUEST_URI} =~ m#^/tmp/# && %{QUERY_STRING} != 'key'">
        Require all denied
        </If>
        <ElseIf "%{REQUEST_URI} =~ /\.md$/i">
        Redirect 404 /
        </ElseIf>
        RedirectMatch 403 ^/vendor/(?!.*\.css$)
        Redirect gone /old`,
      'cache/': '<IfVersion < 2.4>\nAllow from all\n</IfVersion>\n<IfVersion >= 2.4>\nRequire all denied\n</IfVersion>',
      'cache/open/': 'Require all granted',
    },
    files:
      'index.php a.module a.mysql aa.css ab.css xyz Xyz tmp/a.css a.MD vendor/a.css vendor/a.js old/a.css older.css cache/open/a.css',
    requests: [['tmp/a.css?key']],
  },
};

/** How a script answers, and what its visitor must get from both web servers. */
interface Way {
  readonly script: string;
  readonly request?: readonly [method: string, headers?: OutgoingHttpHeaders];
  readonly status: number;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, unknown>>;
}

const setHeaders = (...lines: string[]): string => lines.map((line) => `header('${line}', false);`).join('');
const sendFile = (path: string, ...lines: string[]): string => setHeaders(`X-Accel-Redirect: ${path}`, ...lines);
const SENT = { status: 200, body: 'paid' };
const ATTACHMENT = 'attachment; filename="b.zip"';

/** Each of these files is closed to visitors in another way. */
const CLOSED_FILES = ['files/a.zip', 'files/a.jpg', 'files/a ü.txt', 'old/a.pdf', 'rule/a.pdf', 'login/a.pdf', 'a.dat'];
const DOWNLOADS = {
  ...Object.fromEntries(CLOSED_FILES.map((name) => [name, 'paid'])),
  '.htaccess': `<Files *.dat>\nRequire all denied\n</Files>\nRewriteEngine On\nRewriteRule ^rule/ - [F]\n${TO_INDEX}`,
  'files/.htaccess': 'Require all denied',
  'old/.htaccess': 'deny from all',
  'login/.htaccess': 'AuthType Basic\nAuthName x\nAuthUserFile /none\nRequire valid-user',
  'list/.htaccess': '<Files index.html>\nRequire all denied\n</Files>',
  'list/index.html': 'paid',
  'files/private.zip': 'paid',
  'files/error_log': 'paid',
  '.env': 'paid',
  'config.inc': 'paid',
  'index.php': 'start page',
};

const WAYS: Readonly<Record<string, Way>> = {
  ...Object.fromEntries(
    CLOSED_FILES.map((name) => [`has nginx send ${name}`, { script: sendFile(encodeURI(`/${name}`)), ...SENT }]),
  ),
  'names a download': {
    script: sendFile('/files/a.zip', 'Content-Type: application/zip', `Content-Disposition: ${ATTACHMENT}`, 'Set-Cookie: a=1'), // prettier-ignore
    ...SENT,
    headers: { 'content-type': 'application/zip', 'content-disposition': ATTACHMENT, 'set-cookie': ['a=1'] },
  },
  'keeps a download out of caches': {
    script: sendFile('/files/a.jpg', 'Cache-Control: private, no-store'),
    ...SENT,
    headers: { 'cache-control': 'private, no-store', expires: undefined },
  },
  'answers a form with a download': { script: sendFile('/files/a.zip'), request: ['POST'], ...SENT },
  'answers HEAD with a download': {
    script: sendFile('/files/a.zip'),
    request: ['HEAD'],
    status: 200,
    headers: { 'content-length': '4' },
  },
  'resumes a download': {
    script: sendFile('/files/a.zip'),
    request: ['GET', { range: 'bytes=2-' }],
    status: 206,
    body: 'id',
  },
  'names a missing download': { script: sendFile('/files/none.zip'), status: 404 },
  'names a file with a private mode': { script: sendFile('/files/private.zip'), status: 403 },
  'names a log': { script: sendFile('/files/error_log'), status: 403 },
  'names a hidden file': { script: sendFile('/.env'), status: 404 },
  'names source code': { script: sendFile('/config.inc'), status: 404 },
  "names a neighbour's file": { script: sendFile('/../../neighbour/html/a.zip'), status: 404 },
  "names a neighbour's file in escapes": { script: sendFile('/%2e%2e/%2e%2e/neighbour/html/a.zip'), status: 404 },
  "names a link to a neighbour's file": { script: sendFile('/files/link.zip'), status: 403 },
  'sends a closed file itself': { script: "readfile('files/a.zip');", ...SENT },
  'uses X-Sendfile': { script: setHeaders('X-Sendfile: files/a.zip'), status: 200, body: '' },
  redirects: { script: setHeaders('Location: /next?a=1'), status: 302, headers: { location: '/next?a=1' } },
  'creates something': {
    script: `header('Location: /new', true, 201); echo 'made';`,
    request: ['PUT'],
    status: 201,
    body: 'made',
    headers: { location: '/new' },
  },
  ...Object.fromEntries(
    [403, 404, 410, 429, 500, 503].map((status) => [
      `has its own page for ${status}`,
      { script: `http_response_code(${status}); echo 'own';`, status, body: 'own' },
    ]),
  ),
  'has no content': { script: 'http_response_code(204);', request: ['DELETE'], status: 204, body: '' },
  'confirms a cached copy': {
    script: `if ($_SERVER['HTTP_IF_NONE_MATCH'] === '"1"') http_response_code(304);`,
    request: ['GET', { 'if-none-match': '"1"' }],
    status: 304,
  },
  'sends a range itself': {
    script: `http_response_code(206); ${setHeaders('Content-Range: bytes 2-3/4')} echo 'id';`,
    request: ['GET', { range: 'bytes=2-' }],
    status: 206,
    body: 'id',
    headers: { 'content-range': 'bytes 2-3/4' },
  },
  'asks for a login': {
    script: setHeaders('WWW-Authenticate: Basic realm="a"'),
    status: 401,
    headers: { 'www-authenticate': 'Basic realm="a"' },
  },
  'reads a token': {
    script: "echo $_SERVER['HTTP_AUTHORIZATION'];",
    request: ['GET', { authorization: 'Bearer paid' }],
    status: 200,
    body: 'Bearer paid',
  },
  'answers a preflight': {
    script: setHeaders('Access-Control-Allow-Origin: *'),
    request: ['OPTIONS'],
    status: 200,
    headers: { 'access-control-allow-origin': '*' },
  },
  'sets several cookies': {
    script: "setcookie('a', '1'); setcookie('b', '2');",
    status: 200,
    headers: { 'set-cookie': ['a=1', 'b=2'] },
  },
  'goes on after its answer': { script: "echo 'paid'; fastcgi_finish_request(); echo 'late';", ...SENT },
};

function readSamples(directory: string): [string, Sample][] {
  return readdirSync(directory).map((name) => {
    const root = join(directory, name);
    const entries = readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const paths = entries.map((entry) => relative(root, join(entry.parentPath, entry.name)));
    const rules = paths
      .filter((path) => path.endsWith('.htaccess'))
      .map((path): [string, string] => [path.replace(/\.htaccess$/, ''), readFileSync(join(root, path), 'utf8')]);
    return [
      name,
      { rules: Object.fromEntries(rules), files: paths.filter((path) => !path.endsWith('.htaccess')).join(' ') },
    ];
  });
}

const moreSamples = process.env['DIRECTORATE_SAMPLE_SITES'];

describe.skipIf(!canServe)('a site without Apache', () => {
  let rig: WebRig;
  let sites: [nginx: ServedSite, apache: ServedSite];
  let neighbour: ServedSite;

  beforeAll(async () => {
    rig = await WebRig.create();
    const create = async (user: string, uid: number): Promise<ServedSite> => ({
      ...(await rig.createSite(user, uid, { 'index.php': '' })),
      hasShortTags: true,
    });
    sites = [await create('nginx', 58_271), { ...(await create('apache', 58_272)), usesApache: true }];
    neighbour = await rig.createSite('neighbour', 58_273, { 'a.zip': 'paid' });
    expect((await rig.serve(...sites, neighbour)).failures).toEqual([]);
  });
  afterAll(() => rig.close());

  it.each([...Object.entries(SAMPLES), ...(moreSamples === undefined ? [] : readSamples(moreSamples))])(
    'serves the same files as Apache for %s',
    async (_name, { rules, files, requests = [] }) => {
      const names = files.split(' ');
      const all: NonNullable<Sample['requests']> = [...names.map((name) => [name] as const), ...requests];
      const listServed = async (site: ServedSite): Promise<string[]> => {
        await rm(join(rig.homeOf(site), 'html'), { recursive: true });
        await rig.write(site, {
          ...Object.fromEntries(names.map((name) => [name, `[${name}]`])),
          ...Object.fromEntries(Object.entries(rules).map(([directory, text]) => [`${directory}.htaccess`, text])),
        });
        const served: string[] = [];
        for (const request of all) {
          const [path, method, headers] = request;
          const { status, body } = await rig.get(site, `/${path}`, method, headers);
          if (status === 200 && body === `[${path.replace(/\?.*/, '')}]`) served.push(JSON.stringify(request));
        }
        return served;
      };
      const [byNginx, byApache] = await Promise.all([listServed(sites[0]), listServed(sites[1])]);
      expect(byNginx).toEqual(byApache);
      expect(byApache.length).toBeGreaterThan(0);
      expect(byApache.length).toBeLessThan(all.length);
    },
    120_000,
  );

  describe.each(['nginx', 'Apache'])('and one with it: %s', (server) => {
    const scriptOf = (name: string): string => `way-${Object.keys(WAYS).indexOf(name)}.php`;
    let site: ServedSite;

    beforeAll(async () => {
      site = sites[server === 'nginx' ? 0 : 1];
      const html = join(rig.homeOf(site), 'html');
      await rm(html, { recursive: true });
      const scripts = Object.entries(WAYS).map(([name, { script }]) => [scriptOf(name), `<?php ${script}`] as const);
      await rig.write(site, { ...DOWNLOADS, ...Object.fromEntries(scripts) });
      await chmod(join(html, 'files/private.zip'), 0o600);
      await symlink(join(rig.homeOf(neighbour), 'html/a.zip'), join(html, 'files/link.zip'));
      await lchown(join(html, 'files/link.zip'), site.uid, site.uid);
    });

    it.each(Object.entries(WAYS))('passes on the answer of a script that %s', async (name, way) => {
      const { status, headers, body } = await rig.send(site, `/${scriptOf(name)}`, ...(way.request ?? ['GET']));
      expect(status).toBe(way.status);
      if (way.body === undefined) expect(body.toString()).not.toBe('paid');
      else expect(body.toString()).toBe(way.body);
      for (const [header, value] of Object.entries(way.headers ?? {})) expect(headers[header], header).toEqual(value);
    });

    it.each([...CLOSED_FILES, 'list/'])('refuses a direct request for %s, also after a download', async (name) => {
      const path = encodeURI(`/${name}`);
      await rig.send(site, `/${scriptOf(`has nginx send ${CLOSED_FILES.includes(name) ? name : 'a.dat'}`)}`);
      const { status } = await rig.send(site, path, 'GET', { 'x-accel-redirect': path });
      expect(status).toBe(server === 'Apache' && name.startsWith('login/') ? 401 : 403);
    });

    it.each([
      ['utf8.txt', Buffer.from('Año'), 'text/plain; charset=utf-8'],
      ['utf8.CSV', Buffer.from('Año'), 'text/csv; charset=utf-8'],
      ['late.md', Buffer.from(`${'a'.repeat(2 ** 17)}ñ`), 'text/markdown; charset=utf-8'],
      ['cut.txt', Buffer.from(`a${'ñ'.repeat(2 ** 16)}`), 'text/plain; charset=utf-8'],
      ['latin1.txt', Buffer.from('Año', 'latin1'), 'text/plain'],
      ['utf8.html', Buffer.from('Año'), 'text/html'],
    ])('names the charset of %s only if it is UTF-8 and cannot say so itself', async (name, text, type) => {
      await writeFile(join(rig.homeOf(site), 'html', name), text);
      expect((await rig.get(site, `/${name}`)).type).toBe(type);
    });
  });
});
