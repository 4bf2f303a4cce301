import { readdirSync, readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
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

  beforeAll(async () => {
    rig = await WebRig.create();
    const create = async (user: string, uid: number): Promise<ServedSite> => ({
      ...(await rig.createSite(user, uid, { 'index.php': '' })),
      hasShortTags: true,
    });
    sites = [await create('nginx', 58_271), { ...(await create('apache', 58_272)), usesApache: true }];
    expect((await rig.serve(...sites)).failures).toEqual([]);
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
});
