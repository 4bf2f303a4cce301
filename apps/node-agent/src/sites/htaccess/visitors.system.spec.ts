import { readdir, readFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { generationLinkOf } from '#libs/sites';
import { suspend } from '#libs/testing';
import { listChildren } from '../../testing/hangs.js';
import { NameServer } from '../../testing/name-server.js';
import { type Answer, canServe, WebRig } from '../../testing/web-rig.js';

const VISITORS = {
  bad: '198.51.100.1',
  belowBad: '198.51.100.2',
  notBad: '198.51.100.3',
  forged: '198.51.100.4',
  nameless: '198.51.100.5',
  badByIpv6: '2001:db8::1',
};
const EVERYBODY = Object.keys(VISITORS);
const BAD = ['bad', 'belowBad', 'badByIpv6'];
const allBut = (...names: string[]): string[] => EVERYBODY.filter((name) => !names.includes(name));
const requireAll = (line: string): string => `<RequireAll>\nRequire all granted\n${line}\n</RequireAll>`;

const CACHEABLE = '<?php header("X-Page-Cache-Seconds: 600"); echo hrtime(true);';
const WORDPRESS = String.raw`RewriteEngine On
  RewriteRule .* - [E=HTTP_AUTHORIZATION:%{HTTP:Authorization}]
  RewriteRule ^index\.php$ - [L]
  RewriteCond %{REQUEST_FILENAME} !-f
  RewriteRule . /index.php [L]`;
const BOT_LIST =
  'RewriteEngine On\nRewriteCond %{HTTP_USER_AGENT} scraper [OR]\nRewriteCond %{REQUEST_METHOD} HEAD\nRewriteRule .* - [F]';

let rig: WebRig;
let dns: NameServer;
let shop: ServedSite;
let other: ServedSite;

const visit = (site: ServedSite, path: string, address: string, headers = {}): Promise<Answer> =>
  rig.send(site, path, 'GET', { 'x-forwarded-for': address, ...headers });

describe.skipIf(!canServe)('an .htaccess that tells visitors apart', () => {
  beforeAll(async () => {
    dns = await NameServer.start();
    dns.addHost(VISITORS.bad, 'bad.example');
    dns.addHost(VISITORS.belowBad, 'Crawler.BAD.example');
    dns.addHost(VISITORS.notBad, 'notbad.example');
    dns.addHost(VISITORS.forged, 'forged.bad.example', '198.51.100.99');
    dns.add('PTR', `1.${'0.'.repeat(23)}8.b.d.0.1.0.0.2.ip6.arpa`, 'six.bad.example');
    dns.add('AAAA', 'six.bad.example', VISITORS.badByIpv6);
    rig = await WebRig.create();
    rig.nameServers = [dns.address];
    const headers = { address: 'X-Forwarded-For', scheme: null };
    rig.trustedProxies = [{ networks: ['127.0.0.1/32'], excludedAddresses: [], headers, users: null }];
    shop = await rig.createSite('shop', 58_281, { 'a.txt': 'a' });
    other = await rig.createSite('other', 58_282, { 'a.txt': 'a' });
    expect((await rig.serve(shop, other)).failures).toEqual([]);
  });
  afterAll(async () => {
    await rig.close();
    dns.stop();
  });

  describe('by their host names', () => {
    it.each([
      ['Deny from bad.example', allBut(...BAD)],
      ['Deny from .bad.example 198.51.100.5', allBut('belowBad', 'badByIpv6', 'nameless')],
      ['Deny from 192.0.2.1 # bad.example', EVERYBODY],
      [requireAll('Require not host other.example BAD.example'), allBut(...BAD)],
      [requireAll('<RequireNone>\nRequire host bad.example\n</RequireNone>'), allBut(...BAD)],
      [requireAll('Require not forward-dns missing.example bad.example'), allBut('bad')],
      ['Order deny,allow\nDeny from bad.example\nAllow from crawler.bad.example', allBut('bad', 'badByIpv6')],
      ['Order allow,deny\nAllow from bad.example\nDeny from crawler.bad.example', ['bad', 'badByIpv6']],
      ['Require host bad.example', BAD],
      ['Require forward-dns notbad.example six.bad.example', ['notBad', 'badByIpv6']],
      ['Require valid-user\nDeny from all\nAllow from bad.example\nSatisfy any', BAD],
    ])('applies %j', async (text, expected) => {
      await rig.write(shop, { 'rules/.htaccess': text, 'rules/a.txt': 'a' });
      const statuses: Record<string, number> = {};
      for (const [name, address] of Object.entries(VISITORS))
        statuses[name] = (await visit(shop, '/rules/a.txt', address)).status;
      expect(statuses).toEqual(Object.fromEntries(EVERYBODY.map((one) => [one, expected.includes(one) ? 200 : 403])));
    });

    it('admits no other site of the node', async () => {
      dns.addHost('127.0.0.9', 'node.hosting.example');
      await rig.write(shop, { 'own/.htaccess': 'Require host hosting.example', 'own/a.txt': 'a' });
      expect((await visit(shop, '/own/a.txt', '127.0.0.9')).status).toBe(403);
    });

    it('looks an address up once, and only for a request that reaches such a rule', async () => {
      const text = '<Files b.txt>\nDeny from 203.0.113.2 bad.example\n</Files>';
      await rig.write(shop, { 'lazy/.htaccess': text, 'lazy/a.txt': 'a', 'lazy/b.txt': 'b' });
      dns.askedNames.length = 0;
      await visit(shop, '/lazy/a.txt', '203.0.113.1');
      await visit(shop, '/lazy/b.txt', '203.0.113.2');
      expect(dns.askedNames).toEqual([]);
      await Promise.all([1, 2, 3].map(() => visit(shop, '/lazy/b.txt', '203.0.113.1')));
      await visit(shop, '/lazy/b.txt', '203.0.113.1');
      expect(dns.askedNames).toEqual(['1.113.0.203.in-addr.arpa']);
    });

    it('finds no name if DNS does not answer, and delays nobody else meanwhile', async () => {
      dns.silentFor.push('.2.0.192.in-addr.arpa');
      await rig.write(shop, {
        'deny/.htaccess': 'Deny from bad.example',
        'allow/.htaccess': 'Require host bad.example',
      });
      await rig.write(shop, { 'deny/a.txt': 'a', 'allow/a.txt': 'a' });
      const order: string[] = [];
      const record = async (name: string, answer: Promise<Answer>): Promise<number> =>
        order.push(`${name} ${(await answer).status}`);
      const slow = Array.from({ length: 10 }, (_, n) =>
        record('slow', visit(shop, '/deny/a.txt', `192.0.2.${n + 10}`)),
      );
      await expect.poll(() => dns.askedNames, { interval: 5 }).toContain('19.2.0.192.in-addr.arpa');
      dns.addHost('203.0.113.7', 'new.bad.example');
      await Promise.all([
        record('fast', visit(other, '/a.txt', '192.0.2.10')),
        record('fast', visit(shop, '/deny/a.txt', '203.0.113.7')),
        ...slow,
      ]);
      expect(order.slice(0, 2).sort()).toEqual(['fast 200', 'fast 403']);
      expect(new Set(order.slice(2))).toEqual(new Set(['slow 200']));
      expect((await visit(shop, '/allow/a.txt', '192.0.2.10')).status).toBe(403);
    });
  });

  describe('on a site with the page cache', () => {
    let siteCount = 0;
    let site: ServedSite;
    const readResult = async (path: string): Promise<unknown> =>
      (await visit(site, path, VISITORS.notBad)).headers['x-page-cache'];
    const fillCache = (path: string): Promise<void> => expect.poll(() => readResult(path)).toBe('HIT');
    const readChecks = (): Promise<string[]> => readdir(generationLinkOf(rig.places, site.user));

    async function serveSite(rules: string, files = {}, settings: Partial<ServedSite> = {}): Promise<void> {
      siteCount += 1;
      const all = { '.htaccess': rules, 'index.php': CACHEABLE, 'a.css': 'a', ...files };
      site = {
        ...(await rig.createSite(`cached${siteCount}`, 58_282 + siteCount, all)),
        usesPageCache: true,
        ...settings,
      };
      expect((await rig.serve(site)).failures).toEqual([]);
      await expect.poll(async () => (await rig.get(site, '/a.css', 'POST')).status).toBe(200);
    }

    it.each([
      ['an address', `Deny from ${VISITORS.bad}`, ['/', '/post', '/post?page=2', '/a.css']],
      ['a host name', 'Deny from bad.example', ['/post']],
      ['a browser', `${BOT_LIST}\n${WORDPRESS}`, ['/post', '/a.css']],
      ['a visitor of the script behind a path', '<Files index.php>\nDeny from bad.example\n</Files>', ['/', '/post']],
    ])('refuses %s the pages that others get from the cache', async (_what, rules, paths) => {
      await serveSite(rules);
      for (const path of paths) {
        await fillCache(path);
        for (const claim of ['', 'only', 'done page']) {
          const headers = { 'user-agent': 'scraper', 'directorate-cache-check': claim };
          expect((await visit(site, path, VISITORS.bad, headers)).status, path).toBe(403);
        }
        await fillCache(path);
      }
    });

    it('also checks a page that was rendered for a stranger, as those of WordPress are', async () => {
      const script = `<?php $isStranger = $_SERVER['HTTP_DIRECTORATE_CACHE_PASS'] === 'stranger';
        header($isStranger ? 'X-Page-Cache-Seconds: 600' : 'X-Page-Cache-Render: stranger');`;
      await serveSite(`${BOT_LIST}\n${WORDPRESS}`, { 'index.php': script });
      await fillCache('/post');
      expect((await visit(site, '/post', VISITORS.notBad, { 'user-agent': 'scraper' })).status).toBe(403);
    });

    it("runs no script for a hit, and shows the site's own error page", async () => {
      const files = {
        'index.php': `${CACHEABLE} file_put_contents(__DIR__ . '/runs', 'x', FILE_APPEND);`,
        runs: '',
        'closed.php': '<?php echo "closed";',
      };
      await serveSite('<Files index.php>\nDeny from bad.example\n</Files>', files, {
        requestSettings: { forbiddenPage: '/closed.php' },
      });
      await fillCache('/post');
      const readRuns = (): Promise<string> => readFile(`${rig.homeOf(site)}/html/runs`, 'utf8');
      const before = await readRuns();
      expect([before, await readResult('/post'), await readRuns()]).toEqual([
        expect.stringContaining('x'),
        'HIT',
        before,
      ]);
      const { status, body } = await visit(site, '/post', VISITORS.bad);
      expect([status, body.toString()]).toEqual([403, 'closed']);
    });

    it('judges a file that a script has nginx send by the rules for the script, also in the cache', async () => {
      const script = '<?php header("X-Page-Cache-Seconds: 600"); header("X-Accel-Redirect: /b.css");';
      await serveSite('Deny from bad.example\n<Files b.css>\nDeny from all\n</Files>', {
        'index.php': script,
        'b.css': 'b',
      });
      await fillCache('/download');
      expect((await visit(site, '/b.css', VISITORS.notBad)).status).toBe(403);
      expect((await visit(site, '/download', VISITORS.bad)).status).toBe(403);
    });

    it('checks no hit of a page whose rules treat all visitors alike', async () => {
      const images = 'RewriteCond %{HTTP_REFERER} thief\nRewriteRule \\.css$ - [F]';
      const scheme = 'RewriteCond %{HTTP:X-Forwarded-Proto} ftp\nRewriteRule . - [F]';
      await serveSite(`${images}\n${scheme}\n${WORDPRESS}`);
      expect([await readResult('/post'), await readResult('/post'), await readChecks()]).toEqual(['MISS', 'HIT', []]);
      await fillCache('/a.css');
      expect([await readResult('/post'), await readChecks()]).toEqual(['HIT', ['asset']]);
    });

    it('stops checking when the rule is gone', async () => {
      await serveSite('Deny from bad.example');
      await fillCache('/post');
      await rig.write(site, { '.htaccess': WORDPRESS });
      await expect.poll(readChecks).toEqual([]);
      await fillCache('/post');
      expect(await readChecks()).toEqual([]);
    });

    it('still sends its pages while they cannot be checked', async () => {
      await serveSite(BOT_LIST);
      await fillCache('/post');
      const workers = await listChildren(await rig.readPid('nginx-store-s1'));
      try {
        for (const pid of workers) await suspend(pid);
        expect(await readResult('/post')).toBe('HIT');
        rig.stores.see('s1', 'Its server does not answer.');
        await rig.reconcile();
        await expect.poll(() => rig.send(site, '/', 'POST', {}, 1000).catch(() => null)).toMatchObject({ status: 503 });
        expect(await readResult('/post')).toBe('HIT');
      } finally {
        for (const pid of workers) process.kill(pid, 'SIGCONT');
        rig.stores.see('s1', null);
        await rig.reconcile();
      }
      for (const server of rig.part.storeServers.serversOf('s1').toReversed()) {
        await server.end();
        expect(await readResult('/post')).toBe('HIT');
      }
    });
  });
});
