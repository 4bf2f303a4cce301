import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFile, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { APACHE_PORTS, apacheAddressOf } from '#libs/sites';
import { canServe, WebRig } from '../../testing/web-rig.js';
import { LogFiles } from '../logs/log-files.js';

const ECHO = '<?php echo "ran $_SERVER[SCRIPT_NAME]", $_SERVER["PATH_INFO"] ?? "";';
const toHttpsIf = (condition: string) =>
  `RewriteEngine on\nRewriteCond ${condition}\nRewriteRule ^ https://%{HTTP_HOST}%{REQUEST_URI} [R=301,L]`;

/** Each of these directories gets `a.txt`, `index.php` and this `.htaccess`. */
const directoriesOf = ({ www, run }: WebRig['places']) => ({
  plain: '',
  'by-https': toHttpsIf('%{HTTPS} !=on'),
  'by-port': toHttpsIf('%{SERVER_PORT} !=443'),
  'by-header': toHttpsIf('%{HTTP:X-Forwarded-Proto} !=https'),
  members: `AuthType Basic\nAuthName Members\nAuthUserFile ${www}/shop/passwords\nRequire valid-user`,
  office: 'Require ip 127.0.0.7',
  fallback: 'FallbackResource /fallback/index.php',
  errors: 'ErrorDocument 404 /errors/a.txt',
  routes: 'RewriteEngine on\nRewriteCond %{REQUEST_FILENAME} !-f\nRewriteRule ^(.*)$ /routes/index.php/$1 [L]',
  cpanel: 'AddHandler application/x-httpd-ea-php74 .php\nphp_value memory_limit 1G',
  foreign: '<FilesMatch "\\.php$">\nSetHandler application/x-lsphp74\n</FilesMatch>',
  uploads: 'php_flag engine off',
  broken: 'RewriteRule',
  borrowed: `<Files *.php>\nSetHandler "proxy:unix:${run}/doors/other.sock|fcgi://other"\n</Files>`,
});

describe.skipIf(!canServe)('a site with Apache', () => {
  let rig: WebRig;
  let shop: ServedSite;
  let other: ServedSite;

  async function visit(path: string, ...options: string[]) {
    const url = path.startsWith('/') ? `https://shop.example${path}` : path;
    const ports = [`shop.example:80:127.0.0.1:${rig.httpPort}`, `shop.example:443:127.0.0.1:${rig.httpsPort}`];
    const route = ['--noproxy', '*', ...ports.flatMap((one) => ['--connect-to', one])];
    const args = ['-sk', ...route, '-w', '%{stderr}%{http_code} %{redirect_url}', ...options, url];
    const { stdout, stderr } = await promisify(execFile)('curl', args);
    return { status: stderr.trim(), body: stdout };
  }
  async function answer(path: string, ...options: string[]) {
    const { status, body } = await visit(path, ...options);
    return status === '200' ? body : status;
  }
  const listApaches = async () => (await rig.port.processesOf(new Set([shop.uid]))).filter(({ isApache }) => isApache);

  beforeAll(async () => {
    rig = await WebRig.create();
    const files = Object.entries(directoriesOf(rig.places)).flatMap(([name, text]): [string, string][] => [
      [`${name}/.htaccess`, text],
      [`${name}/a.txt`, `in ${name}`],
      [`${name}/index.php`, ECHO],
    ]);
    shop = await rig.createSite('shop', 58_221, {
      ...Object.fromEntries(files),
      '../passwords': `ada:{SHA}${createHash('sha1').update('open').digest('base64')}\n`,
      '.env': 'secret',
      'config.php.bak': ECHO,
      'server.php': '<?php echo json_encode($_SERVER + ["body" => strlen(file_get_contents("php://input"))]);',
      'headers.php': '<?php for ($n = 0; $n < 10; $n++) header("X-Tags-$n: " . str_repeat("a", 5000)); echo "sent";',
      'large.bin': 'x'.repeat(3_000_000),
    });
    shop.usesApache = true;
    other = { ...(await rig.createSite('other', 58_222, { 'index.php': ECHO, 'a.txt': 'private' })), usesApache: true };
    await symlink(join(rig.homeOf(other), 'html/a.txt'), join(rig.homeOf(shop), 'html/link.txt'));
    expect((await rig.serve(shop, other)).failures).toEqual([]);
  });
  afterAll(() => rig.close());

  it.each(['by-https', 'by-port', 'by-header'])('is redirected to HTTPS once, %s', async (name) => {
    expect(await answer(`http://shop.example/${name}/a.txt`)).toBe(`301 https://shop.example/${name}/a.txt`);
    expect(await answer(`/${name}/a.txt`)).toBe(`in ${name}`);
  });

  it.each([
    ['/plain', '301 https://shop.example/plain/'],
    ['/plain/', 'ran /plain/index.php'],
    ['/plain/index.php/dav/.hidden', 'ran /plain/index.php/dav/.hidden'],
    ['/fallback/gone', 'ran /fallback/index.php'],
    ['/fallback/gone.php', 'ran /fallback/index.php'],
    ['/routes/article/7', 'ran /routes/index.php/article/7'],
    ['/cpanel/', 'ran /cpanel/index.php'],
    ['/foreign/index.php', '403'],
    ['/foreign/', '403'],
    ['/uploads/', '403'],
    ['/config.php.bak', '403'],
    ['/.env', '404'],
    ['/members/.htaccess', '404'],
    ['/.directorate-apache', '404'],
  ])('answers %s with %s', async (path, expected) => {
    expect(await answer(path)).toBe(expected);
  });

  it('accepts a long URL and many cookies, and sends long headers', async () => {
    const cookies = ['--http1.1', '-H', `Cookie: a=${'c'.repeat(15_000)}`];
    expect(await answer(`/headers.php?${'q'.repeat(15_000)}`, ...cookies)).toBe('sent');
  });

  it('shows its own error page for a missing script', async () => {
    expect(await visit('/errors/gone.php')).toEqual({ status: '404', body: 'in errors' });
  });

  it('asks for a password for static files, too', async () => {
    expect(await answer('/members/a.txt')).toBe('401');
    expect(await answer('/members/a.txt', '-u', 'ada:open')).toBe('in members');
  });

  it("admits by the visitor's address, which neither a visitor nor a local user can forge", async () => {
    const forged = ['-H', 'X-Directorate-Client: 127.0.0.7', '-H', 'X-Forwarded-For: 127.0.0.7'];
    expect(await answer('/office/a.txt', '--interface', '127.0.0.7')).toBe('in office');
    expect(await answer('/office/a.txt', ...forged)).toBe('403');
    for (const [scheme, port] of Object.entries(APACHE_PORTS))
      expect(await answer(`${scheme}://${apacheAddressOf(shop.uid)}:${port}/office/a.txt`, ...forged)).toBe('403');
  });

  it('shows PHP the request as the visitor sent it', async () => {
    const upload = ['--data-binary', `@${rig.homeOf(shop)}/html/large.bin`, '-H', 'Content-Type: text/plain'];
    const chunked = ['--http1.1', '-H', 'Transfer-Encoding: chunked'];
    const visitor = ['--interface', '127.0.0.7', '-H', 'Authorization: Bearer t'];
    const text = await answer('/server.php?a=%20%2F', ...visitor, ...upload, ...chunked);
    expect(JSON.parse(text)).toMatchObject({
      HTTPS: 'on',
      SERVER_PORT: '443',
      SERVER_NAME: 'shop.example',
      REMOTE_ADDR: '127.0.0.7',
      REQUEST_URI: '/server.php?a=%20%2F',
      HTTP_AUTHORIZATION: 'Bearer t',
      body: 3_000_000,
    });
    expect(text).not.toContain('X_DIRECTORATE');
  });

  it('reaches neither the files nor the PHP of another site', async () => {
    expect((await rig.get(other, '/')).body).toBe('ran /index.php');
    expect([await answer('/link.txt'), await answer('/borrowed/index.php')]).toEqual(['403', '503']);
  });

  it('finds the cause of status 500 in its error log', async () => {
    expect(await answer('/broken/a.txt')).toBe('500');
    const question = {
      siteId: shop.id,
      logs: ['error' as const],
      search: 'broken',
      afterMs: 0,
      untilMs: 9e15,
      limit: 9,
    };
    const [line] = await new LogFiles(`${rig.places.state}/log`).search('shop', question);
    expect(line?.text).toContain('broken/.htaccess: RewriteRule');
  });

  it('is told only about the lines that Apache cannot apply either', async () => {
    const { notes } = await rig.part.examineHtaccess(shop.id);
    expect(notes.map(({ file, effect }) => `${file} ${effect}`)).toEqual([
      'foreign/.htaccess closed',
      'cpanel/.htaccess ignored',
    ]);
  });

  it('keeps its Apache through a restart of the agent and a pause, in which PHP requests wait', async () => {
    const before = await listApaches();
    await rig.restartAgent();
    expect((await rig.serve({ ...shop, state: 'paused' }, other)).failures).toEqual([]);
    const ended = vi.fn();
    const waiting = answer('/plain/').finally(ended);
    await vi.waitFor(async () => {
      const sockets = await readFile('/proc/net/unix', 'utf8');
      expect(sockets.split(`${rig.places.run}/waiting/`).length).toBeGreaterThan(2);
    });
    expect(await answer('/plain/a.txt')).toBe('in plain');
    expect(ended).not.toHaveBeenCalled();
    await rig.serve(shop, other);
    expect(await waiting).toBe('ran /plain/index.php');
    expect(await listApaches()).toEqual(before);
  });

  it('gets a new Apache after a crash, without the agent', async () => {
    await rig.port.killAllOf(new Set([shop.uid]));
    await expect.poll(() => answer('/plain/')).toBe('ran /plain/index.php');
  });

  it('follows a new document root, and hides its scripts when PHP is turned off', async () => {
    const before = await listApaches();
    await rig.serve({ ...shop, documentRoot: 'plain', php: false }, other);
    await expect
      .poll(async () => (await listApaches()).filter(({ pid }) => before.some((one) => one.pid === pid)))
      .toEqual([]);
    await expect.poll(() => answer('/a.txt')).toBe('in plain');
    expect([await answer('/index.php'), await answer('/')]).toEqual(['403', '403']);
  });

  it('is served by nginx with its closed paths, and names the package, on a node without Apache', async () => {
    vi.spyOn(rig.port, 'programs').mockResolvedValue({ ...(await rig.port.programs()), apache: undefined });
    const { failures } = await rig.serve(shop, other);
    expect(failures).toMatchObject([{ message: expect.stringContaining('apt install apache2-bin') as string }]);
    await expect.poll(listApaches).toEqual([]);
    await vi.waitFor(async () => {
      await rig.reconcile();
      expect([await answer('/plain/'), await answer('/members/a.txt')]).toEqual(['ran /plain/index.php', '403']);
    });
  });
});
