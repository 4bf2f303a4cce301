import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, readlink, rename, rm, writeFile } from 'node:fs/promises';
import type { OutgoingHttpHeaders } from 'node:http';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { CACHED_PAGES_NOTICE, type ServedSite } from '#libs/contracts';
import { generationLinkOf, HEALTH_PATH, pagesDirectoryOf, parseAccessLine, storeSocketOf } from '#libs/sites';
import { listChildren } from '../../testing/hangs.js';
import { canServe, WebRig } from '../../testing/web-rig.js';

const run = promisify(execFile);

/** Sends the headers in `?h[]=`, and a body that is different each time and shows what PHP knew of the visitor. */
const PAGE = `<?php
foreach ($_GET['h'] ?? ['X-Page-Cache-Seconds: 600'] as $line) header($line, false);
if (is_file('status')) http_response_code((int) file_get_contents('status'));
if (isset($_GET['slow']) && file_put_contents('runs', '+', FILE_APPEND)) sleep(4);
while (is_file('hold') && touch('held')) { usleep(20000); clearstatcache(); }
echo json_encode(['id' => uniqid('', true), 'cookie' => $_SERVER['HTTP_COOKIE'] ?? ''], JSON_PRETTY_PRINT), str_repeat(' ', 2000);`;
const PERMIT = 'X-Page-Cache-Seconds: 600';
/** Asks for a stranger's pass, which gets the headers in `?h[]=`. Shows what PHP knew of the visitor. */
const TWO_PASSES = `<?php
$pass = $_SERVER['HTTP_DIRECTORATE_CACHE_PASS'] ?? 'uncached';
if ($pass === 'visitor') exit(header('X-Page-Cache-Render: stranger'));
if ($pass === 'stranger') foreach ($_GET['h'] as $line) header($line);
echo json_encode([$pass, getenv('REMOTE_ADDR'), getenv('HTTP_X_FORWARDED_FOR'), getenv('HTTP_CF_IPCOUNTRY')]);`;

describe.skipIf(!canServe)('the page cache', { timeout: 120_000 }, () => {
  let rig: WebRig;
  let shop: ServedSite;
  let blog: ServedSite;
  let pages = 0;

  /** Returns the path of a page that nobody has requested yet. */
  const newPage = (...headers: string[]) =>
    `/page-${(pages += 1)}${headers.map((line, index) => `${index === 0 ? '?' : '&'}h[]=${encodeURIComponent(line)}`).join('')}`;
  const read = async (path: string, headers: OutgoingHttpHeaders = {}, site = shop, method = 'GET') =>
    (await rig.send(site, path, method, headers)).body.toString();
  const isStored = async (path: string, headers: OutgoingHttpHeaders = {}, site = shop) =>
    (await read(path, headers, site)) === (await read(path, headers, site));
  /** Returns a page that is in the cache. After a reload, workers with the former settings still answer for a moment. */
  const store = async (site = shop, ...headers: string[]) => {
    const path = newPage(...headers);
    const readHit = async () => {
      const answer = await rig.send(site, path);
      return answer.headers['x-page-cache'] === 'HIT' && answer.body.toString();
    };
    return { path, body: await vi.waitUntil(readHit, { timeout: 60_000 }) };
  };
  const inHtml = (name: string, site = shop) => join(rig.homeOf(site), 'html', name);
  const purgeAs = ({ user }: ServedSite, target = '$DIRECTORATE_PURGE_FILE') => {
    const { program, args } = rig.part.sandboxes.wrap(user, { program: 'sh', args: ['-c', `touch "${target}"`] });
    return run(program, [...args]);
  };

  beforeAll(async () => {
    rig = await WebRig.create();
    const files = {
      'index.php': PAGE,
      'style.css': 'body{}',
      'passes.php': TWO_PASSES,
      'headers.php': `<?php header('${PERMIT}'); echo json_encode(getallheaders());`,
      'feed.php': `<?php header('ETag: "1"'); isset($_SERVER['HTTP_IF_NONE_MATCH']) ? http_response_code(304) : print 'news';`,
      'purge.php': '<?php touch(getenv("DIRECTORATE_PURGE_FILE"));',
    };
    shop = { ...(await rig.createSite('shop', 58_601, files)), usesPageCache: true };
    blog = { ...(await rig.createSite('blog', 58_602, files)), usesPageCache: true };
    await run('chown', [String(shop.uid), inHtml('')]);
    await mkdir(pagesDirectoryOf(rig.places), { recursive: true });
    await run('mount', ['-t', 'tmpfs', '-o', 'size=300m', 'tmpfs', pagesDirectoryOf(rig.places)]);
    expect((await rig.serve(shop, blog)).failures).toEqual([]);
  });
  afterAll(async () => {
    await run('umount', ['--lazy', pagesDirectoryOf(rig.places)]);
    await rig.close();
  });

  it.each([
    [[PERMIT]],
    [[PERMIT, 'Vary: Accept-Encoding, Cookie']],
    [['Cache-Control: public, max-age=60']],
    [['Cache-Control: max-age=0', 'Cache-Control: s-maxage=86400, stale-if-error=86400']],
    [[PERMIT, 'Cache-Control: max-age=0, must-revalidate']],
  ])('stores a page with the headers %j', async (headers) => {
    expect(await isStored(newPage(...headers))).toBe(true);
  });

  it.each([
    [['X-Other: 1']],
    [['Cache-Control: max-age=60']],
    [['X-Accel-Expires: 60']],
    [['Expires: Fri, 01 Jan 2100 00:00:00 GMT']],
    [['X-Page-Cache-Seconds: 0']],
    [['Cache-Control: public, max-age=60, s-maxage=0']],
    [['Cache-Control: public, max-age=60, s-maxage=60']],
    [['Cache-Control: public, max-age=60, must-revalidate']],
    [['Cache-Control: s-maxage=60, stale-if-error=60', 'Cache-Control: Proxy-Revalidate']],
    [[PERMIT, 'Set-Cookie: cart=1']],
    [[PERMIT, 'Cache-Control: public', 'Cache-Control: Private']],
    [[PERMIT, 'Cache-Control: no-store']],
    [[PERMIT, 'Vary: Accept, User-Agent']],
    [[PERMIT, 'Vary: Accept-Language']],
    [[PERMIT, 'Status: 404']],
    [[PERMIT, 'Location: /elsewhere']],
    [['Cache-Control: public, max-age=60', 'Vary: Accept-Encoding', 'Vary: X-Tenant', 'Vary: Cookie']],
  ])('stores no page with the headers %j', async (headers) => {
    expect(await isStored(newPage(...headers))).toBe(false);
  });

  it.each([
    { cookie: 'wordpress_logged_in_0a=admin' },
    { cookie: '_ga=GA1; wp_woocommerce_session_0a=7' },
    { cookie: '_ga=GA1,session=7' },
    { cookie: 'my_ga=1' },
    { authorization: 'Bearer secret' },
    { 'x-api-key': 'secret' },
    { 'x-requested-with': 'XMLHttpRequest' },
    { 'x-http-method-override': 'DELETE' },
    { 'content-type': 'application/json' },
  ])('neither stores nor uses a page for a request with %j', async (headers) => {
    const path = newPage();
    const personal = await read(path, headers);
    const anonymous = await read(path);
    expect(new Set([personal, anonymous, await read(path, headers)]).size).toBe(3);
    expect(await read(path)).toBe(anonymous);
  });

  it('keeps the date of a stored page, so that browsers and CDNs know its age', async () => {
    const { path } = await store();
    const { date = '' } = (await rig.send(shop, path)).headers;
    await expect.poll(() => Date.now() - Date.parse(date)).toBeGreaterThan(2000);
    expect((await rig.send(shop, path)).headers).toMatchObject({ 'x-page-cache': 'HIT', date });
  });

  describe('for an application that asks to render a page as for a stranger', () => {
    const visitor = { 'x-forwarded-for': '198.51.100.7', 'cf-ipcountry': 'DE' };
    const pathWith = (header: string) => `/passes.php?h[]=${encodeURIComponent(header)}`;

    it('stores a page whose request says nothing about the visitor’s address', async () => {
      const answers = [await rig.send(shop, pathWith(PERMIT), 'GET', visitor), await rig.send(shop, pathWith(PERMIT))];
      const page = JSON.stringify(['stranger', '192.31.196.1', false, false]);
      expect(answers.map(({ headers, body }) => [headers['x-page-cache'], body.toString()])).toEqual([
        ['MISS', page],
        ['HIT', page],
      ]);
    });

    it.each(['X-Other: 1', 'Status: 403', 'Status: 503', 'Location: /soon', 'X-Page-Cache-Render: stranger'])(
      'gives the visitor a page of their own if the stranger gets %s',
      async (header) => {
        const { status, body } = await rig.send(shop, pathWith(header), 'GET', visitor);
        expect([status, JSON.parse(body.toString())]).toEqual([200, ['uncached', '127.0.0.1', '198.51.100.7', 'DE']]);
      },
    );

    it('does not let a visitor claim to be the stranger', async () => {
      const claim = { ...visitor, 'directorate-cache-pass': 'stranger' };
      const path = `${pathWith(PERMIT)}&claimed`;
      for (const headers of [{ ...claim, cookie: 'login=1' }, claim]) await read(path, headers);
      expect(await read(path)).not.toContain('198.51.100.7');
    });
  });

  it('ignores the cookies of analytics, and hides them from a page that it may store', async () => {
    const [path, cookie] = [newPage(), '_ga=GA1.1.5; _ga_ABC=GS1; _fbp=fb.1'];
    const first = await read(path, { cookie });
    expect([JSON.parse(first), await read(path)]).toEqual([expect.objectContaining({ cookie: '' }), first]);
    expect(await read(path, { cookie }, shop, 'POST')).toContain(cookie);
  });

  it.each([
    { accept: 'application/activity+json' },
    { accept: 'text/html,application/json' },
    { 'x-forwarded-host': 'evil.example' },
    { 'x-forwarded-proto': 'https' },
    { host: 'shop.example:81' },
    { origin: 'https://other.example' },
    { 'user-agent': 'Mozilla/5.0 (iPhone) Mobile/15E148' },
    { 'sec-ch-ua-mobile': '?1' },
  ])('keeps the page for %j away from desktop browsers', async (headers) => {
    const path = newPage();
    const [firefox, chrome] = ['text/html,application/xhtml+xml,*/*;q=0.8', 'text/html,image/avif,*/*;q=0.8'];
    const other = await read(path, { accept: firefox, ...headers });
    const page = await read(path, { accept: firefox });
    expect([page === other, await read(path, { accept: chrome, 'sec-ch-ua-mobile': '?0' })]).toEqual([false, page]);
  });

  it.each(['X-Forwarded-Host', 'X-Forwarded-Ssl', 'Origin', 'Accept', 'X-Original-Url', 'X-Api-Key'])(
    'stores no page that a second line of %s has shaped',
    async (name) => {
      const path = `/headers.php?${name}`;
      for (const values of [['', 'forged'], ['forged']]) await read(path, { [name]: values });
      expect(await read(path)).not.toContain('forged');
    },
  );

  it('answers a visitor who has the current copy with 304, and stores no such answer', async () => {
    await rig.write(shop, { 'big.png': 'x'.repeat(3_000_000), 'small.css': 'p{}', 'small.txt': 'text' });
    for (const path of ['/feed.php', '/big.png', '/small.css', '/small.txt']) {
      const { headers, body } = await rig.send(shop, path, 'GET', { cookie: 'login=1' });
      const conditional = await rig.send(shop, path, 'GET', { 'if-none-match': headers.etag });
      const plain = await rig.send(shop, path);
      expect([path, conditional.status, plain.status, plain.body.length]).toEqual([path, 304, 200, body.length]);
    }
  });

  it('stores no 304 that follows failed attempts to reach the store', async () => {
    const socket = storeSocketOf(rig.places, shop.store);
    let connections = 0;
    // Ends every second connection, as a reload does with one that was kept open.
    const flaky = createServer((front) => {
      connections += 1;
      if (connections % 2 === 1) front.destroy();
      else pipeline(front, connect(`${socket}.real`), front, () => undefined);
    });
    await rename(socket, `${socket}.real`);
    try {
      await once(flaky.listen({ path: socket, writableAll: true }), 'listening');
      await rig.write(shop, { 'first.css': 'p{}', 'second.css': 'p{}', 'third.css': 'p{}' });
      for (const path of ['/first.css', '/second.css', '/third.css']) {
        await rig.part.storeServers.serversOf(shop.store)[0].signal('SIGHUP');
        await sleep(1000);
        connections = 0;
        const conditional = await rig.send(shop, path, 'GET', { 'if-none-match': '*' });
        expect([path, conditional.status, (await rig.send(shop, path)).status]).toEqual([path, 304, 200]);
      }
    } finally {
      flaky.close();
      await rename(`${socket}.real`, socket);
    }
  });

  it('asks PHP only twice for an image that takes longer than three seconds', async () => {
    expect((await rig.send(shop, '/slow.png?slow')).status).toBe(200);
    expect(await readFile(inHtml('runs'), 'utf8')).toBe('++');
  });

  it.each(['leak.pdf', 'leak.png'])('does not send the deleted file %s while PHP renders its 404', async (name) => {
    await rig.write(shop, { [name]: 'leaked' });
    await expect.poll(async () => (await rig.send(shop, `/${name}`)).headers['x-page-cache']).toBe('HIT');
    await writeFile(inHtml('status'), '404');
    try {
      await rm(inHtml(name));
      await expect.poll(async () => (await rig.send(shop, `/${name}`)).status).toBe(404);
      await writeFile(inHtml('hold'), '');
      const first = read(`/${name}`);
      await expect.poll(() => existsSync(inHtml('held'))).toBe(true);
      const second = read(`/${name}`);
      await Promise.race([second, sleep(200)]);
      await rm(inHtml('hold'));
      expect(await Promise.all([first, second])).not.toContain('leaked');
    } finally {
      for (const file of ['status', 'hold', 'held']) await rm(inHtml(file), { force: true });
    }
  });

  it('sends a compressed page only to those who accept it', async () => {
    const path = newPage();
    const packed = await rig.send(shop, path, 'GET', { 'accept-encoding': 'gzip, deflate, br' });
    expect(packed.headers).toMatchObject({ vary: 'Accept-Encoding', 'x-page-cache': 'MISS' });
    expect(Object.keys(packed.headers).filter((name) => /accel|directorate|seconds/.test(name))).toEqual([]);
    const again = await rig.send(shop, path, 'GET', { 'accept-encoding': 'gzip' });
    expect([again.headers['x-page-cache'], gunzipSync(again.body)]).toEqual(['HIT', gunzipSync(packed.body)]);
    expect(await read(path, { 'accept-encoding': 'gzip;q=0, br' })).toContain('"id"');
  });

  it('stores nothing for a site that has not turned it on, or that has Apache', async () => {
    for (const other of [{ usesPageCache: false }, { usesApache: true }]) {
      const { path, body } = await store(blog);
      await rig.serve(shop, { ...blog, ...other });
      await expect.poll(async () => (await rig.send(blog, path)).headers['x-page-cache']).toBeUndefined();
      expect(await isStored('/index.php', {}, blog)).toBe(false);
      await rig.serve(shop, blog);
      await expect.poll(() => isStored(path, {}, blog)).toBe(true);
      expect(await read(path, {}, blog)).not.toBe(body);
    }
  });

  it.each([
    ['its PHP', () => read('/purge.php')],
    ['one of its commands', () => purgeAs(shop)],
    ['the manager', () => rig.serve((shop = { ...shop, pagesPurgedAt: new Date().toISOString() }), blog)],
    ['a change of its settings', () => rig.serve((shop = { ...shop, domains: [...shop.domains, 'a.example'] }), blog)],
  ])('purges a site, and no other, for %s', async (_, purge) => {
    const [own, other] = [await store(), await store(blog)];
    await purge();
    await expect.poll(() => read(own.path)).not.toBe(own.body);
    expect(await read(other.path, {}, blog)).toBe(other.body);
  });

  it('lets no site purge another', async () => {
    await expect(purgeAs(blog, `${rig.places.run}/purge/shop`)).rejects.toThrow(/touch/);
  });

  it('does not keep a page that PHP began before a purge', async () => {
    const [known, path] = [await store(), newPage()];
    await writeFile(inHtml('hold'), '');
    const slow = read(path);
    await expect.poll(() => existsSync(inHtml('held'))).toBe(true);
    await rm(inHtml('held'));
    const generation = await readlink(generationLinkOf(rig.places, 'shop'));
    await purgeAs(shop);
    await expect.poll(() => readlink(generationLinkOf(rig.places, 'shop'))).not.toBe(generation);
    await rm(inHtml('hold'));
    expect([await slow, known.body]).not.toContain(await slow.then(() => read(path)));
  });

  it('keeps its pages when the agent restarts, except those that were purged meanwhile', async () => {
    const [own, other] = [await store(), await store(blog)];
    await rig.pageCache.stop();
    await purgeAs(shop);
    await rig.restartAgent();
    await rig.reconcile();
    await expect.poll(() => read(own.path)).not.toBe(own.body);
    expect(await read(other.path, {}, blog)).toBe(other.body);
  });

  it('starts empty on a node whose nginx has been down', async () => {
    const { path, body } = await store();
    await rig.part.stopServers();
    await rig.restartAgent();
    await rig.reconcile();
    const page = await rig.send(shop, path);
    expect([page.status, page.body.toString() === body]).toEqual([200, false]);
  });

  it('answers with an expired page while PHP fails, as it does without its database', async () => {
    const path = newPage('X-Page-Cache-Seconds: 1');
    await read(path);
    await writeFile(inHtml('status'), '500');
    try {
      await expect
        .poll(() => rig.send(shop, path))
        .toMatchObject({ status: 200, headers: { 'x-page-cache': 'STALE' } });
      expect((await rig.send(shop, path, 'GET', { cookie: 'login=1' })).status).toBe(500);
    } finally {
      await rm(inHtml('status'));
    }
  });

  it('serves pages and their styles while the store hangs, and lets other requests wait', async () => {
    const fresh = await store();
    const [expiring = '', ...probes] = Array.from({ length: 31 }, () => newPage('X-Page-Cache-Seconds: 1'));
    const expired = await read(expiring);
    for (const path of [...probes, '/style.css']) await read(path);
    const stateOf = async (path: string) => (await rig.send(shop, path)).headers['x-page-cache'];
    const readBriefly = (path: string) => rig.send(shop, path, 'GET', {}, 1000).catch(() => null);
    const workers = await listChildren(await rig.readPid('nginx-store-s1'));
    for (const pid of workers) process.kill(pid, 'SIGSTOP');
    try {
      // The agent has not noticed the hang yet.
      await expect.poll(() => stateOf('/style.css')).toBe('STALE');
      expect(await read(fresh.path)).toBe(fresh.body);
      rig.stores.see('s1', 'Its server does not answer.', true);
      await rig.reconcile();
      // Until nginx has reloaded, the first visitor of each expired page waits.
      await expect.poll(() => readBriefly(probes.pop() ?? '')).toMatchObject({ headers: { 'x-page-cache': 'STALE' } });
      expect([await read(expiring), await read('/style.css')]).toEqual([expired, 'body{}']);
      const health = await rig.get(shop, HEALTH_PATH);
      expect([health.status, health.body]).toEqual([503, expect.stringContaining(CACHED_PAGES_NOTICE)]);
      const waiting = [rig.get(shop, newPage()), rig.get(shop, fresh.path, 'POST')];
      expect(await readBriefly(newPage())).toBeNull();

      rig.stores.see('s1', 'Its server does not answer.');
      await rig.reconcile();
      await expect.poll(() => readBriefly(newPage())).toMatchObject({ status: 503 });
      expect([await read(expiring), (await rig.get(shop, '/', 'POST')).status]).toEqual([expired, 503]);
      for (const pid of workers) process.kill(pid, 'SIGCONT');
      expect(await Promise.all(waiting)).toMatchObject([{ status: 200 }, { status: 200 }]);
    } finally {
      for (const pid of workers) process.kill(pid, 'SIGCONT');
      rig.stores.see('s1', null);
      await rig.reconcile();
    }
    await expect.poll(() => stateOf(expiring)).toBe('EXPIRED');
  });

  it('shows an uploaded file within seconds, and passes large files and ranges through', async () => {
    await rig.write(shop, { 'new.css': 'first', 'photo.png': 'x'.repeat(3_000_000) });
    expect(await read('/new.css')).toBe('first');
    await rig.write(shop, { 'new.css': 'the second' });
    await expect.poll(() => read('/new.css')).toBe('the second');
    await read('/photo.png');
    expect((await rig.send(shop, '/photo.png')).headers['x-page-cache']).toBe('MISS');
    expect(await rig.send(shop, '/photo.png', 'GET', { range: 'bytes=5-7' })).toMatchObject({ status: 206 });
    await rm(inHtml('new.css'));
    await expect.poll(() => read('/new.css?h[]=X-Other:1')).toContain('"id"');
  });

  it('keeps the pages of other sites through a flood of URLs and a storm of purges', async () => {
    const { path, body } = await store(blog);
    const loop = 'while (true) touch(getenv("DIRECTORATE_PURGE_FILE"));';
    const { program, args } = rig.part.sandboxes.wrap('shop', { program: 'php', args: ['-r', loop] });
    const storm = spawn(program, [...args], { stdio: 'ignore' });
    try {
      // More URLs than a site's cache has keys.
      const urls = `http://127.0.0.1:${rig.httpPort}/style.css?[1-10000]`;
      const { stdout } = await run('curl', ['--silent', '--header', 'Host: shop.example', urls]);
      expect(stdout).toBe('body{}'.repeat(10_000));
      expect(await read(path, {}, blog)).toBe(body);
      await purgeAs(blog);
      await expect.poll(() => read(path, {}, blog)).not.toBe(body);
      // A generation is kept for ten seconds, and lasts for at least 150 ms.
      expect((await readdir(`${rig.places.run}/generations`)).length).toBeLessThan(100);
    } finally {
      storm.kill();
      await once(storm, 'exit');
    }
  });

  it('serves whole pages while its disk is full, and after an admin has deleted its files', async () => {
    const { path, body } = await store(blog);
    const filler = join(pagesDirectoryOf(rig.places), 'blog/filler');
    await run('dd', ['if=/dev/zero', `of=${filler}`, 'bs=1M']).catch(() => undefined);
    await expect.poll(() => isStored(newPage()).catch(() => true)).toBe(false);
    expect([(await read(newPage())).length > 2000, await read(path, {}, blog)]).toEqual([true, body]);
    await rm(join(pagesDirectoryOf(rig.places), 'blog'), { recursive: true });
    await expect.poll(() => isStored(newPage(), {}, blog).catch(() => false)).toBe(true);
  });

  it('logs which pages were hits, and leaves files out of that count', async () => {
    const path = newPage();
    for (const one of [path, path, `/style.css?${path}`]) await read(one, {}, blog);
    await read(path, { cookie: 'login=1' }, blog);
    const listResults = async () => {
      const { stdout } = await run('grep', ['-F', `${path} `, `${rig.places.state}/log/access.log`]);
      return stdout
        .trim()
        .split('\n')
        .map((line) => parseAccessLine(line)?.cacheResult ?? 'file')
        .sort();
    };
    await expect.poll(listResults).toEqual(['file', 'hit', 'miss', 'miss']);
  });
});
