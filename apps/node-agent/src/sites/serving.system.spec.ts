import {
  chmod,
  chown,
  lchown,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  readlink,
  rename,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { request as askSecurely } from 'node:https';
import { request as ask, type IncomingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TLSSocket } from 'node:tls';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { MachineState, ServedSite } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { BackgroundProcesses, SpawnRunner } from '#libs/host';
import { createSelfSigned } from '#libs/pki';
import { HEALTH_PATH, type WebPlaces } from '#libs/sites';
import { systemClock } from '../shared/clock.js';
import { StateDirectory } from '../shared/state-directory.js';
import { SeenStores } from '../storage/store-states.js';
import { documentOf } from '../testing/machine-rig.js';
import { canServe, HereWithoutUsers } from '../testing/web-rig.js';
import { SiteRecords } from './site-records.js';
import { SitesPart } from './sites.part.js';
import { WaitingRoom } from './waiting-room.js';
import { WebServers } from './web-servers.js';

/** On a busy host, nginx can take a long time to load a configuration. */
const SOON = 10_000;
/** Free ports of this host, so that two test runs do not conflict. */
const ports = { http: 0, https: 0 };
const WEB_GROUP = 33;

interface Answer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  readonly certificate: string | string[] | undefined;
}

function get(host: string, path = '/', secure = false, headers: Record<string, string> = {}): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const options = { host: '127.0.0.1', path, headers: { host, ...headers }, agent: false };
    const sent = secure
      ? askSecurely({ ...options, port: ports.https, servername: host, rejectUnauthorized: false })
      : ask({ ...options, port: ports.http });
    sent.on('error', reject).on('response', (response) => {
      const certificate =
        response.socket instanceof TLSSocket ? response.socket.getPeerCertificate().subject.CN : undefined;
      let body = '';
      response.setEncoding('utf8').on('data', (text: string) => (body += text));
      response.on('end', () =>
        resolve({ status: response.statusCode ?? 0, headers: response.headers, body, certificate }),
      );
    });
    sent.end();
  });
}

/** A request whose body comes in two parts. */
function upload(host: string, method = 'POST', path = '/'): { readonly end: () => Promise<Answer> } {
  const headers = { host, 'content-length': 6 };
  const sent = ask({ host: '127.0.0.1', port: ports.http, method, path, headers, agent: false });
  const answer = new Promise<Answer>((resolve, reject) => {
    sent.on('error', reject).on('response', (response) => {
      let body = '';
      response.setEncoding('utf8').on('data', (text: string) => (body += text));
      const { headers: own, statusCode: status = 0 } = response;
      response.on('end', () => resolve({ status, headers: own, body, certificate: undefined }));
    });
  });
  sent.write('abc');
  return {
    end: () => {
      sent.end('def');
      return answer;
    },
  };
}

describe.skipIf(!canServe)('sites on a real nginx and PHP-FPM', () => {
  let root: string;
  let part: SitesPart;
  let stores: SeenStores;
  let revision = 0;
  let shop: ServedSite;
  let plain: ServedSite;
  /** The PHP processes of this site must keep running, whatever happens to the other sites. */
  let blog: ServedSite;
  const port = new HereWithoutUsers(new SpawnRunner());

  const site = (user: string, uid: number, rest: Partial<ServedSite> = {}): ServedSite => ({
    id: ulid(),
    user,
    uid,
    store: 's1',
    domains: [`${user}.example`],
    state: 'active',
    php: false,
    tls: null,
    ...rest,
  });
  const serve = (...served: ServedSite[]): ReturnType<SitesPart['reconcile']> => {
    revision += 1;
    return part.reconcile(documentOf(revision, { sections: { sites: { served } } }) satisfies MachineState);
  };
  const makePart = async (): Promise<SitesPart> => {
    const places: WebPlaces = {
      state: join(root, 'web'),
      run: join(root, 'run'),
      cache: join(root, 'cache'),
      www: join(root, 'www'),
      http: [`127.0.0.1:${ports.http}`],
      https: [`127.0.0.1:${ports.https}`],
    };
    const made = new SitesPart({
      port,
      stores,
      places,
      storesFolder: join(root, 'stores'),
      clock: systemClock,
      log: console,
      waitingRoom: new WaitingRoom(`${places.run}/waiting`, `${places.run}/pools`),
      records: new SiteRecords(new StateDirectory(root)),
      listNameServers: () => [],
      servers: new WebServers({
        port,
        processes: new BackgroundProcesses(),
        clock: systemClock,
        random: () => 0.5,
        bootId: 'boot',
        places,
        storesFolder: join(root, 'stores'),
        onChange: () => undefined,
      }),
      ownCertificate: async () => {
        const own = await createSelfSigned({ commonName: 'node-1', now: new Date(), days: 30 });
        return `${own.certificatePem}\n${own.keyPem}`;
      },
    });
    await made.load();
    return made;
  };
  const fill = async (store: string, { user, uid }: ServedSite, files: Record<string, string>): Promise<void> => {
    const home = join(root, 'stores', store, user);
    await mkdir(join(home, 'html'), { recursive: true });
    for (const [name, text] of Object.entries(files)) {
      await writeFile(join(home, 'html', name), text);
      await chown(join(home, 'html', name), uid, uid);
    }
    await chown(home, uid, WEB_GROUP);
    await chmod(home, 0o710);
  };

  /** Files of the sites that any process has open. */
  const openFiles = async (): Promise<string[]> => {
    const found = new Set<string>();
    for (const pid of await readdir('/proc')) {
      for (const fd of await readdir(`/proc/${pid}/fd`).catch(() => [])) {
        found.add(await readlink(`/proc/${pid}/fd/${fd}`).catch(() => ''));
      }
    }
    return [...found].filter((path) => ['stores', 'www'].some((name) => path.startsWith(join(root, name))));
  };

  beforeAll(async () => {
    root = await mkdtemp(join(tmpdir(), 'directorate-sites-'));
    await chmod(root, 0o755);
    [ports.http, ports.https] = [await freePort(), await freePort()];
    stores = new SeenStores();
    for (const store of ['s1', 's2']) stores.see(store, null);
    const { certificatePem, keyPem } = await createSelfSigned({ commonName: 'plain', now: new Date(), days: 30 });
    shop = site('shop', 58_001, { php: true });
    blog = site('blog', 58_003, { php: true });
    plain = site('plain', 58_002, { tls: { certificatePem, keyPem, redirect: true } });
    const page = '<?php session_start(); echo json_encode([posix_getuid(), $_SERVER["HTTP_X_FORWARDED_FOR"] ?? null,';
    const reach = ` @file_get_contents("${root}/stores/s1/plain/html/index.html") === false]);`;
    await fill('s1', shop, { 'index.php': page + reach, '.env': 'SECRET=1', 'style.css': 'body{}' });
    await fill('s1', plain, { 'index.html': 'plain', 'old.php': '<?php "source";' });
    const mirror =
      'if ($_GET) exit("$_SERVER[REQUEST_METHOD] $_SERVER[REQUEST_URI] " . file_get_contents("php://input"));';
    await fill('s1', blog, { 'index.php': `<?php ${mirror} usleep(1500000); echo "blog";` });
    const stolen = join(root, 'stores/s1/shop/html/stolen.txt');
    await symlink(join(root, 'stores/s1/plain/html/index.html'), stolen);
    await lchown(stolen, shop.uid, shop.uid);
    part = await makePart();
  }, 60_000);
  afterAll(async () => {
    await part.reconcile(null);
    await rm(root, { recursive: true });
  });

  it('serves files and PHP scripts, each as the user of its site', async () => {
    expect(await serve(shop, plain, blog)).toMatchObject({ failures: [] });
    await vi.waitFor(async () => expect((await get('shop.example')).status).toBe(200), SOON);
    const answer = await get('shop.example', '/some/pretty/path', false, { 'x-forwarded-for': '192.0.2.7' });
    expect(JSON.parse(answer.body)).toEqual([58_001, '192.0.2.7', true]);
    expect(answer.headers['set-cookie']?.[0]).toMatch(/^PHPSESSID/);
    expect(await get('shop.example', '/style.css')).toMatchObject({
      status: 200,
      headers: { 'cache-control': 'max-age=3600' },
    });
    expect(part.report().sites).toMatchObject([{ state: 'serving' }, { state: 'serving' }, { state: 'serving' }]);
  }, 30_000);

  it.each(['POST', 'PUT', 'DELETE'])('passes a %s that matches no file to index.php intact', async (method) => {
    for (const path of ['/api/posts?a=1', '/api/posts/?a=1']) {
      const answer = await upload('blog.example', method, path).end();
      expect(answer).toMatchObject({ status: 200, body: `${method} ${path} abcdef` });
    }
    expect((await upload('shop.example', method, '/style.css').end()).status).toBe(method === 'POST' ? 200 : 405);
    expect((await get('plain.example', '/nothing', true)).status).toBe(404);
  });

  it('serves no hidden files, no PHP source and no files of another site', async () => {
    expect((await get('shop.example', '/.env')).status).toBe(404);
    expect((await get('shop.example', '/stolen.txt')).body).not.toContain('plain');
    expect((await get('plain.example', '/old.php', true)).status).toBe(404);
  });

  it('answers 503 while the directory of a site is missing, and 404 only for a missing file', async () => {
    const statuses = async (): Promise<number[]> => {
      const ofPlain = ['/', '/nothing', '/film.mp4'].map((path) => get('plain.example', path, true));
      const ofShop = ['/', '/style.css', '/index.php', '/nothing.php'].map((path) => get('shop.example', path));
      return (await Promise.all([...ofPlain, ...ofShop])).map(({ status }) => status);
    };
    const homes = ['plain', 'shop'].map((user) => join(root, 'stores/s1', user));
    for (const home of homes) await rename(home, `${home}.aside`);
    try {
      expect(await statuses()).toEqual([503, 503, 503, 503, 503, 503, 503]);
      const { headers, body } = await get('shop.example', '/style.css');
      expect(headers).toMatchObject({ 'retry-after': '300', 'content-type': 'text/html' });
      expect([headers['cache-control'], body.includes('Back in a moment')]).toEqual([undefined, true]);
    } finally {
      for (const home of homes) await rename(`${home}.aside`, home);
    }
    expect(await statuses()).toEqual([200, 404, 404, 200, 200, 200, 200]);
  });

  it('caches open files only for sites that enable it, with the same responses', async () => {
    const fast = site('fast', 58_005, { keepsFilesOpen: true });
    await fill('s1', fast, { 'index.html': 'first', 'next.html': 'the second' });
    const html = join(root, 'stores/s1/fast/html');
    await serve({ ...shop, keepsFilesOpen: true }, plain, blog, fast);
    await expect.poll(async () => (await get('fast.example')).body).toBe('first');
    expect((await get('plain.example', '/', true)).body).toBe('plain');
    await expect.poll(openFiles).toEqual([join(root, 'www/fast/html/index.html')]);

    await rename(join(html, 'next.html'), join(html, 'index.html'));
    await expect.poll(async () => (await get('fast.example')).body).toBe('the second');
    expect((await get('fast.example', '/nothing')).status).toBe(404);
    expect((await get('shop.example', '/pretty/path')).body).toContain('58001');
    expect((await get('shop.example', '/stolen.txt')).body).not.toContain('plain');

    await serve(shop, plain, blog, { ...fast, state: 'paused' });
    await expect.poll(openFiles).toEqual([]);
    await serve(shop, plain, blog);
  });

  it('presents the certificate of each site, and redirects to HTTPS', async () => {
    expect(await get('plain.example', '/', true)).toMatchObject({ status: 200, body: 'plain', certificate: 'plain' });
    expect(await get('plain.example', '/a?b=c')).toMatchObject({
      status: 301,
      headers: { location: 'https://plain.example/a?b=c' },
    });
    expect(await get('nobody.example', '/', true)).toMatchObject({ status: 404, certificate: 'node-1' });
  });

  it.each(['with', 'without'])(
    'keeps serving without the agent, and is found by the next agent %s a record',
    async (record) => {
      const before = await readFile(join(root, 'web/nginx.pid'), 'utf8');
      if (record === 'without') await rm(join(root, 'web/services.json'));
      part = await makePart();
      expect((await serve(shop, plain, blog)).failures).toEqual([]);
      expect(await readFile(join(root, 'web/nginx.pid'), 'utf8')).toBe(before);
      expect((await get('shop.example')).status).toBe(200);
    },
    30_000,
  );

  it('stays healthy and answers every request while another site is added, renamed, removed', async () => {
    const fresh = site('fresh', 58_004, { php: true });
    await fill('s1', fresh, { 'index.php': '<?php echo "fresh";' });
    const end = new AbortController();
    const visit = async (path: string): Promise<unknown[]> => {
      const answers = new Set<unknown>();
      while (!end.signal.aborted) {
        const requests = Array.from({ length: 8 }, () =>
          get('shop.example', path).then(({ status }) => status, String),
        );
        for (const answer of await Promise.all(requests)) answers.add(answer);
      }
      return [...answers];
    };
    const visits = Promise.all(['/', '/style.css', HEALTH_PATH].map(visit));
    try {
      // Each change reloads the store's nginx, which closes the front's idle connections just as they may be reused.
      const interim = Array.from({ length: 8 }, (_, index) => `interim-${index}.example`);
      for (const domain of ['fresh.example', ...interim, 'renamed.example']) {
        expect((await serve(shop, plain, blog, { ...fresh, domains: [domain] })).failures).toEqual([]);
        await vi.waitFor(async () => expect((await get(domain)).body).toBe('fresh'), SOON);
      }
      await vi.waitFor(async () => expect((await get('fresh.example')).status).toBe(404), SOON);
      expect((await serve(shop, plain, blog)).failures).toEqual([]);
      await vi.waitFor(async () => expect((await get('renamed.example')).status).toBe(404), SOON);
    } finally {
      end.abort();
    }
    expect(await visits).toEqual([[200], [200], [200]]);
  }, 60_000);

  it('moves a site to another store: stops its writers, switches, and holds PHP requests', async () => {
    const paused = { ...shop, state: 'paused' as const };
    await get('shop.example');
    const slow = get('blog.example');
    const slowUpload = upload('shop.example');
    await systemClock.sleep(300);
    const writers = (await port.processesOf(new Set([shop.uid]))).map(({ pid }) => pid);
    expect(writers).not.toEqual([]);
    expect((await serve(paused, plain, blog)).failures).toEqual([]);
    const present = (await port.processesOf(new Set([shop.uid]))).map(({ pid }) => pid);
    expect(present.filter((pid) => writers.includes(pid))).toEqual([]);
    expect(await slow).toMatchObject({ status: 200, body: 'blog' });
    const patient = [get('shop.example'), slowUpload.end()];
    let answered = 0;
    for (const one of patient) void one.then(() => (answered += 1));
    expect((await get('shop.example', '/style.css')).status).toBe(200);
    await fill('s2', shop, {
      'index.php': '<?php echo "moved ", __DIR__, " ", strlen(file_get_contents("php://input"));',
    });
    expect((await serve({ ...paused, store: 's2' }, plain, blog)).failures).toEqual([]);
    expect(answered).toBe(0);
    expect((await serve({ ...shop, store: 's2' }, plain, blog)).failures).toEqual([]);
    const bodies = (await Promise.all(patient)).map(({ body }) => body);
    expect(bodies).toEqual([0, 6].map((length) => `moved ${root}/www/shop/html ${length}`));
  }, 60_000);

  it('holds the PHP requests of the last site that leaves a store', async () => {
    const paused = { ...shop, state: 'paused' as const };
    await serve({ ...paused, store: 's2' }, plain, blog);
    const patient = get('shop.example');
    await systemClock.sleep(300);
    await serve(paused, plain, blog);
    await serve(shop, plain, blog);
    expect(await patient).toMatchObject({ status: 200 });
    expect(await readdir(`${root}/run/stores`)).toEqual(['s1.checker', 's1.sock']);
  }, 60_000);

  it("answers a director's default check with the health page, unless it names a host or a path", async () => {
    await serve(plain);
    const check = async (host: string, path = '/') =>
      (await get(host, path, false, { 'user-agent': 'directorate-check' })).status;
    await expect.poll(() => check('192.0.2.1', HEALTH_PATH), { timeout: SOON }).toBe(200);
    expect([await check('192.0.2.1'), await check('[2001:db8::1]:80')]).toEqual([200, 200]);
    expect([await check('gone.example'), await check('192.0.2.1', '/a'), (await get('192.0.2.1')).status]).toEqual([
      404, 404, 404,
    ]);
  }, 60_000);

  it('shows that a site is suspended, and reports an unhealthy store to the directors', async () => {
    await serve({ ...shop, store: 's2' }, { ...plain, state: 'suspended', tls: null });
    await vi.waitFor(async () => expect((await get('plain.example')).status).toBe(503), SOON);
    await expect.poll(async () => (await get('plain.example')).body).toContain('suspended');
    expect(await get('192.0.2.1', HEALTH_PATH)).toMatchObject({ status: 200 });
    stores.see('s2', 'Its server does not answer.');
    await serve({ ...shop, store: 's2' }, plain, blog);
    expect((await get('192.0.2.1', '/', false, { 'user-agent': 'directorate-check' })).status).toBe(503);
    const health = await get('plain.example', HEALTH_PATH);
    expect(health).toMatchObject({ status: 503, body: 's2: Its server does not answer.\n' });
    await vi.waitFor(async () => expect((await get('shop.example')).body).toContain('Back in a moment'), SOON);
    await expect.poll(async () => (await get('plain.example', '/', true)).body).toBe('plain');
    stores.see('s2', null);
  }, 60_000);
});
