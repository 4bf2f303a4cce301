import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { ulid } from 'ulid';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import type { BackgroundProcess, BackgroundStart } from '#libs/host';
import { DomainError } from '#libs/errors';
import { FakeHost } from '#libs/testing';
import { createSelfSigned } from '#libs/pki';
import { StateDirectory } from '../shared/state-directory.js';
import { SeenStores } from '../storage/store-states.js';
import { FakeClock } from '../testing/fake-clock.js';
import { documentOf } from '../testing/machine-rig.js';
import { SiteRecords } from './site-records.js';
import { SitesPart } from './sites.part.js';
import { WebServer } from './web-server.js';
import { WebServers } from './web-servers.js';

const CHECKER = 'htaccess-checker-s1';

/** Fake processes that run until they are stopped. */
class FakeProcesses {
  readonly running = new Map<number, string>();
  readonly asked: string[] = [];
  readonly outdated = new Set<number>();
  private pid = 100;

  start({ unit }: BackgroundStart): Promise<BackgroundProcess> {
    this.pid += 1;
    this.running.set(this.pid, unit?.name ?? '');
    return Promise.resolve({ pid: this.pid, startTime: '1' });
  }
  isAlive = ({ pid }: BackgroundProcess): Promise<boolean> => Promise.resolve(this.running.has(pid));
  exitOf = (): null => null;
  find = (): Promise<null> => Promise.resolve(null);
  findByFile = (): Promise<null> => Promise.resolve(null);
  findBehindBubblewrap = (process: BackgroundProcess): Promise<BackgroundProcess> => Promise.resolve(process);
  listChildren = (): Promise<number[]> => Promise.resolve([]);
  isOutdated = ({ pid }: BackgroundProcess): Promise<boolean> => Promise.resolve(this.outdated.delete(pid));
  signal = ({ pid }: BackgroundProcess): Promise<void> => {
    this.running.delete(pid);
    return Promise.resolve();
  };
  signalLeader(target: BackgroundProcess, signal: string): Promise<void> {
    this.asked.push(`${this.running.get(target.pid) ?? 'nobody'} ${signal}`);
    return signal === 'SIGQUIT' ? this.signal(target) : Promise.resolve();
  }
}

/** A clock whose sleeps end immediately. */
class QuickClock extends FakeClock {
  override sleep(ms: number): Promise<void> {
    this.pass(ms);
    return Promise.resolve();
  }
}

describe(SitesPart.name, () => {
  let path: string;
  let host: FakeHost;
  let processes: FakeProcesses;
  let stores: SeenStores;
  let clock: QuickClock;
  let part: SitesPart;
  let document = documentOf(1);
  let waiting: string[] = [];
  const warn = vi.fn();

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
    document = documentOf(document.revision + 1, { sections: { sites: { served } } });
    return part.reconcile(document);
  };
  const makePart = async (httpPort = 80): Promise<void> => {
    const web = join(path, 'web');
    const places = {
      state: web,
      run: '/run/web',
      cache: '/var/cache/web',
      www: '/srv/www',
      http: [String(httpPort)],
      https: ['443'],
    };
    part = new SitesPart({
      port: host.sites,
      stores,
      places,
      storesFolder: '/srv/stores',
      clock,
      log: { warn },
      waitingRoom: {
        open: (users) => Promise.resolve(void waiting.push(...users)),
        keep: (users) => Promise.resolve(void (waiting = [...users])),
      },
      records: new SiteRecords(new StateDirectory(path)),
      listNameServers: () => [],
      servers: new WebServers({
        port: host.sites,
        processes,
        clock,
        random: () => 0.5,
        bootId: 'boot',
        places,
        storesFolder: '/srv/stores',
        onChange: () => undefined,
      }),
      ownCertificate: () => Promise.resolve('own'),
    });
    await part.load();
  };
  const nginxText = (): Promise<string> => readFile(join(path, 'web/nginx.conf'), 'utf8');
  const [one, two] = [site('one', 30_001), site('two', 30_002, { php: true })];

  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-sites-'));
    await mkdir(join(path, 'web'));
    host = new FakeHost();
    processes = new FakeProcesses();
    clock = new QuickClock();
    stores = new SeenStores();
    stores.see('s1', null);
    // Create the sockets that the launcher would create.
    host.sites.paths.set('/run/web/pools/two.sock', null);
    await makePart();
  });
  afterEach(() => rm(path, { recursive: true }));

  it('changes nothing on a node that serves no sites', async () => {
    expect(await part.reconcile(documentOf(1))).toEqual({ aim: '', steps: [], failures: [] });
    expect(await part.reconcile(null)).toEqual({ aim: '', steps: [], failures: [] });
    expect(host.sites.history).toEqual([]);
    expect(await readdir(path)).toEqual(['web']);
  });

  it('creates the link, user and configuration of each site', async () => {
    expect(await serve(one, two)).toMatchObject({ failures: [] });
    expect(host.sites.paths.get('/srv/www/one')).toBe('/srv/stores/s1/one');
    expect([host.sites.users.get('one'), host.sites.users.get('two')]).toEqual([30_001, 30_002]);
    expect([...processes.running.values()].sort()).toEqual([CHECKER, 'nginx', 'nginx-store-s1', 'php-launcher']);
    expect(part.report().sites).toMatchObject([{ id: one.id, state: 'serving' }, { id: two.id, state: 'serving' }]); // prettier-ignore
  });

  it('creates site directories on an external NFS server once, and serves no site without one', async () => {
    const outside = [site('one', 30_001, { isOutside: true }), site('two', 30_002, { isOutside: true })];
    host.sites.outsideRefusal = 'The NFS server does not allow creating it.';
    const { failures } = await serve(...outside);
    expect(failures).toMatchObject([{ subject: 'site one' }, { subject: 'site two' }]);
    expect(part.report().sites).toMatchObject(
      outside.map(({ id }) => ({ id, state: 'failed', detail: 'The NFS server does not allow creating it.' })),
    );
    host.sites.outsideRefusal = null;
    expect((await serve(...outside)).failures).toEqual([]);
    await serve(...outside);
    await serve(site('three', 30_003, { isOutside: true, state: 'paused' }));
    expect(host.sites.history.filter((line) => line.includes('outside'))).toEqual([
      'mkdir outside /srv/stores/s1/one as 30001',
      'mkdir outside /srv/stores/s1/two as 30002',
    ]);
  });

  it('fails only the site whose directory on an external server belongs to another user, also in a move', async () => {
    const [taken, sound] = [site('one', 30_001, { isOutside: true }), site('two', 30_002, { isOutside: true })];
    vi.spyOn(host.sites, 'makeExternalDirectory').mockImplementation((uid) =>
      uid === taken.uid
        ? Promise.reject(new DomainError('conflict', 'It belongs to another user.'))
        : Promise.resolve(null),
    );
    expect((await serve(taken, sound)).failures).toMatchObject([{ subject: 'site one' }]);
    await serve({ ...taken, state: 'paused' }, sound);
    expect((await serve(taken, sound)).failures).toMatchObject([{ subject: 'site one' }]);
  });

  it("leaves the name of a service's user free for the service", async () => {
    const etcd = site('etcd', 30_005);
    await serve(etcd);
    expect([host.sites.users.get('etcd'), host.sites.users.get('site_etcd')]).toEqual([undefined, 30_005]);
    host.sites.users.set('etcd', 117);
    expect((await serve(etcd, one)).failures).toEqual([]);
    await serve(one);
    expect([host.sites.users.get('etcd'), host.sites.users.get('site_etcd')]).toEqual([117, undefined]);
  });

  it("goes on serving a site that release 0.2 gave the name of a service's user", async () => {
    host.sites.users.set('etcd', 30_005);
    expect((await serve(site('etcd', 30_005))).failures).toEqual([]);
    expect(host.sites.users.has('site_etcd')).toBe(false);
  });

  it('refreshes the store that sites have moved to once, before their links point there', async () => {
    stores.see('s2', null);
    await serve(one, two);
    await serve({ ...one, store: 's2' }, { ...two, store: 's2' });
    expect(host.sites.history.filter((line) => /^refresh|^link .*\/s2\//.test(line))).toEqual([
      'refresh /srv/stores/s2: one two',
      'link /srv/www/one -> /srv/stores/s2/one',
      'link /srv/www/two -> /srv/stores/s2/two',
    ]);
  });

  it('switches even if the store does not answer the refresh, and reports that', async () => {
    stores.see('s2', null);
    await serve(one);
    vi.spyOn(host.sites, 'refreshCache').mockRejectedValue(new Error('stat was killed'));
    expect((await serve({ ...one, store: 's2' })).failures).toEqual([]);
    expect(host.sites.paths.get('/srv/www/one')).toBe('/srv/stores/s2/one');
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('switching'), { store: 's2', error: 'stat was killed' });
  });

  it('resets the mode of a directory on an external server, and stops a site that made it a link', async () => {
    const outside = { ...one, isOutside: true };
    const make = vi.spyOn(host.sites, 'makeExternalDirectory');
    const passMinute = async (): Promise<unknown> => {
      clock.pass(60_000);
      const { failures } = await part.reconcile(document);
      await setImmediate();
      return failures;
    };
    await serve(outside);
    await passMinute();
    expect(make).toHaveBeenCalledTimes(1);
    host.sites.alteredPaths.add('/srv/stores/s1/one');
    expect(await passMinute()).toEqual([]);
    expect(make).toHaveBeenCalledTimes(2);
    host.sites.alteredPaths.add('/srv/stores/s1/one');
    make.mockRejectedValue(new DomainError('conflict', 'It is a symbolic link.'));
    await passMinute();
    expect(await passMinute()).toMatchObject([{ subject: 'site one', message: 'It is a symbolic link.' }]);
  });

  it('serves a site whose external directory cannot be closed, and warns for as long as it is open', async () => {
    const warning = 'It is open to other sites.';
    const others = Array.from({ length: 20 }, (_, index) => site(`other${index}`, 30_100 + index));
    const readAfterCheck = async (): Promise<unknown> => {
      for (let pass = 0; pass < 2; pass += 1) {
        clock.pass(60_000);
        await part.reconcile(document);
        await setImmediate();
      }
      return part.report().sites?.find(({ id }) => id === one.id)?.warning;
    };
    vi.spyOn(host.sites, 'makeExternalDirectory').mockResolvedValue(warning);
    host.sites.alteredPaths.add('/srv/stores/s1/one');
    expect((await serve({ ...one, isOutside: true }, ...others)).failures).toEqual([]);
    expect(part.report().sites).toContainEqual(expect.objectContaining({ id: one.id, state: 'serving', warning }));
    expect(await readAfterCheck()).toBe(warning);
    host.sites.alteredPaths.clear();
    expect(await readAfterCheck()).toBeUndefined();
    host.sites.alteredPaths.add('/srv/stores/s1/one');
    expect(await readAfterCheck()).toBe(warning);
  });

  describe('after a move', () => {
    const switchStores = async (former: ServedSite): Promise<void> => {
      stores.see('s2', null);
      await serve(former);
      await serve({ ...former, state: 'paused' });
      await serve({ ...two, state: 'paused', store: 's2' });
    };

    it('resumes the site only once the old copy is locked', async () => {
      await switchStores(two);
      const changesWhilePaused = host.sites.history.length;
      const isResumed = (): boolean =>
        host.sites.history.slice(changesWhilePaused).some((line) => line.endsWith('-> /run/web/pools/two.sock'));
      const seen: boolean[] = [];
      vi.spyOn(host.sites, 'findOpenCopies').mockImplementation((copies) => {
        expect(copies).toMatchObject([{ path: '/srv/stores/s1/two', uid: two.uid }]);
        seen.push(isResumed());
        return Promise.resolve(seen.length < 3 ? copies : []);
      });
      await serve({ ...two, store: 's2' });
      await serve({ ...two, store: 's2' });
      expect([seen, isResumed()]).toEqual([[false, false, false], true]);
    });

    it('resumes the site with a warning if the old copy does not get locked', async () => {
      await switchStores(two);
      vi.spyOn(host.sites, 'findOpenCopies').mockImplementation((copies) => Promise.resolve(copies));
      expect((await serve({ ...two, store: 's2' })).failures).toEqual([]);
      expect(warn).toHaveBeenCalledWith(expect.stringContaining('old copy'), { paths: '/srv/stores/s1/two' });
    });

    it.each([
      ['s2', ['close /srv/stores/s1/two as 30002']],
      ['s1', []],
    ])('closes the copy on an external server only if the site has left it (resumes on %s)', async (store, closed) => {
      await switchStores({ ...two, isOutside: true });
      await serve({ ...two, store, isOutside: store === 's1' });
      expect(host.sites.history.filter((line) => line.startsWith('close'))).toEqual(closed);
    });
  });

  it('removes the link and user of a deleted site, and no others', async () => {
    host.sites.users.set('bob', 1000);
    host.sites.paths.set('/srv/www/of-bob', '/home/bob/web');
    await serve(one, two);
    expect((await serve(two)).failures).toEqual([]);
    expect([...host.sites.users.keys()]).toEqual(['root', 'www-data', 'bob', 'two']);
    expect(host.sites.paths.has('/srv/www/one')).toBe(false);
    expect(host.sites.paths.get('/srv/www/of-bob')).toBe('/home/bob/web');
    expect(await nginxText()).not.toContain('one.example');
  });

  it('lists only the sites that are not served normally when there are many', async () => {
    const many = Array.from({ length: 501 }, (_, n) => site(`site-${n}`, 31_000 + n));
    await serve(...many, { ...one, state: 'suspended' });
    expect(part.report()).toMatchObject({ sites: [{ id: one.id, state: 'suspended' }], sitesOmitted: 501 });
  });

  it('changes one of 300 sites with one reload of each nginx that it concerns', async () => {
    stores.see('s2', null);
    const many = Array.from({ length: 300 }, (_, n) => site(`site-${n}`, 31_000 + n, { store: `s${1 + (n % 2)}` }));
    await serve(...many);
    for (let run = 0; run < 5; run += 1) await part.reconcile(document);
    host.sites.history.length = 0;
    processes.asked.length = 0;
    const [first, ...rest] = many;
    await serve({ ...(first ?? one), state: 'suspended' }, ...rest);
    expect(host.sites.history.filter((line) => !line.startsWith('add user'))).toEqual([
      'test /usr/sbin/nginx',
      'test /usr/sbin/nginx',
    ]);
    expect(processes.asked).toEqual(['nginx-store-s1 SIGHUP', 'nginx SIGHUP']);
  });

  it('installs a new certificate without a reload, and refuses an invalid one', async () => {
    const { certificatePem, keyPem } = await createSelfSigned({ commonName: 'one', now: new Date(), days: 3 });
    const other = await createSelfSigned({ commonName: 'one', now: new Date(), days: 3 });
    const secure = { ...one, tls: { certificatePem, keyPem, redirect: true } };
    await serve(secure);
    processes.asked.length = 0;
    expect((await serve({ ...one, tls: { ...other, redirect: true } })).failures).toEqual([]);
    expect(host.sites.shared.get(`/run/web/tls/${one.id}.pem`)).toContain(other.keyPem.trim());
    const { failures } = await serve({ ...secure, tls: { certificatePem, keyPem: other.keyPem, redirect: true } });
    expect(failures).toMatchObject([{ subject: 'site one', concerns: [one.id] }]);
    expect(failures[0]?.message).toMatch(/key belongs to another/);
    expect(host.sites.shared.get(`/run/web/tls/${one.id}.pem`)).toContain(other.keyPem.trim());
    expect(processes.asked).toEqual([]);
  });

  it('reports what occupies the UID, name or path of a site, and serves all other sites', async () => {
    host.sites.users.set('bob', 30_001);
    host.sites.users.set('three', 1000);
    host.sites.paths.set('/srv/www/four', null);
    const [three, four] = [site('three', 30_003), site('four', 30_004)];
    const { failures } = await serve(one, two, three, four);
    expect(failures.map(({ message }) => message)).toEqual([
      expect.stringContaining('belongs to the user bob'),
      expect.stringContaining('already has a user three, with the id 1000'),
      expect.stringContaining('/srv/www/four is a file or directory'),
    ]);
    expect(part.report().sites?.map(({ state }) => state)).toEqual(['failed', 'serving', 'failed', 'failed']);
    expect(await nginxText()).toMatch(/one\.example "one unavailable stay"/);
  });

  it('keeps the working configuration when nginx refuses the new one, and names the site', async () => {
    await serve(one);
    const before = await nginxText();
    const line = before.split('\n').findIndex((text) => text.includes('one.example "'));
    host.sites.objections = [null, `nginx: [emerg] conflicting parameter in /x/trial-nginx.conf:${line + 2}`];
    const { failures } = await serve(one, site('three', 30_003));
    expect(failures[0]?.message).toMatch(/nginx rejected the new configuration of the site three.*conflicting/);
    expect(await nginxText()).toBe(before);
  });

  it('ignores the warnings that nginx prints before it refuses a configuration', async () => {
    await serve(one);
    const line = (await nginxText()).split('\n').findIndex((text) => text.includes('one.example "'));
    const warning = 'nginx: [warn] the "listen ... http2" directive is deprecated in /x/trial-nginx.conf:1';
    const error = `nginx: [emerg] conflicting parameter in /x/trial-nginx.conf:${line + 2}`;
    host.sites.objections = [null, `${warning}\n${error}`];
    const { failures } = await serve(one, site('three', 30_003));
    expect(failures[0]?.message).toContain(`of the site three and keeps the previous one: ${error}`);
  });

  it('does not report a site as served until the server accepts its change', async () => {
    const states = (): string[] | undefined => part.report().sites?.map(({ state }) => state);
    const three = site('three', 30_003);
    await serve(one, two);
    host.sites.objections = ['nginx: [emerg] could not build map_hash'];
    await serve(one, { ...two, domains: ['other.example'] }, three);
    expect(states()).toEqual(['serving', 'failed', 'failed']);
    expect(part.report().sites?.[2]?.detail).toContain('could not build map_hash');
    host.sites.paths.set('/run/web/pools/three.failed', null);
    await serve(one, two, { ...three, php: true });
    expect(states()).toEqual(['serving', 'serving', 'failed']);
    host.sites.paths.delete('/run/web/pools/three.failed');
    await serve(one, two, { ...three, php: true });
    expect(states()).toEqual(['serving', 'serving', 'serving']);
  });

  it('applies ten site changes that it missed while it was down with one reload', async () => {
    const all = Array.from({ length: 10 }, (_, n) => site(`site-${n}`, 31_000 + n));
    await serve(...all.slice(0, 8));
    await makePart();
    processes.asked.length = 0;
    const now = [
      ...all.slice(2, 4).map((old) => ({ ...old, domains: [`${old.user}.test`] })),
      ...all.slice(4, 6).map((old) => ({ ...old, state: 'suspended' as const })),
      ...all.slice(6, 8).map((old) => ({ ...old, store: 's2' })),
      ...all.slice(8),
    ];
    stores.see('s2', null);
    expect((await serve(...now)).failures).toEqual([]);
    expect(processes.asked).toEqual(['nginx-store-s1 SIGHUP', 'nginx SIGHUP']);
    expect([...host.sites.users.keys()]).toEqual(['root', 'www-data', ...now.map(({ user }) => user)]);
    expect([...(await host.sites.entries('/srv/www'))]).toEqual(
      now.map(({ user, store }) => [user, `/srv/stores/${store}/${user}`]),
    );
    const text = await nginxText();
    expect(new Set(text.match(/site-\d\.(example|test)/g))).toEqual(new Set(now.flatMap(({ domains }) => domains)));
    expect(text).toContain('site-4 suspended');
  });

  it('keeps its configuration on a full disk, reports that, and resumes when space is free', async () => {
    await serve(one);
    const before = await nginxText();
    const full = vi
      .spyOn(StateDirectory.prototype, 'write')
      .mockRejectedValue(new Error('ENOSPC: no space left on device'));
    const { failures } = await serve(one, site('three', 30_003)).finally(() => full.mockRestore());
    expect(failures[0]?.message).toContain('no space left');
    expect([await nginxText(), ...processes.running.values()]).toEqual([before, CHECKER, 'nginx-store-s1', 'nginx']);
    clock.pass(10_000);
    expect((await part.reconcile(document)).failures).toEqual([]);
    expect(await nginxText()).toContain('three.example');
  });

  it('says which packages to install', async () => {
    host.sites.installed = { nginx: '/usr/sbin/nginx', phpFpm: new Map() };
    const { failures } = await serve(one, two);
    expect(failures).toEqual([
      { subject: 'PHP', message: 'PHP-FPM is not installed: apt install php-fpm', concerns: [two.id] },
    ]);
    expect(part.report().sites?.map(({ state }) => state)).toEqual(['serving', 'failed']);
    host.sites.installed = { nginx: null, phpFpm: new Map() };
    expect((await serve(one)).failures[0]?.message).toContain('apt install nginx-light');
  });

  it('runs the PHP version of each site, and fails only a site whose version is missing', async () => {
    const phpFpm = new Map(['7.4', '8.2'].map((version) => [version, `/usr/sbin/php-fpm${version}`]));
    host.sites.installed = { nginx: '/usr/sbin/nginx', phpFpm };
    const [old, future] = ['7.4', '9.0'].map((version, n) =>
      site(`v${n}`, 31_000 + n, { php: true, phpSettings: { version } }),
    );
    const { failures } = await serve(two, old ?? two, future ?? two);
    expect(failures).toMatchObject([
      { message: 'PHP 9.0 is not installed: apt install php9.0-fpm', concerns: [future?.id] },
    ]);
    const table = await readFile(join(path, 'web/php-launcher.conf'), 'utf8');
    expect(table.match(/^\w+\t\d+\t\S+/gm)).toEqual([
      'two\t30002\t/usr/sbin/php-fpm8.2',
      'v0\t31000\t/usr/sbin/php-fpm7.4',
    ]);
    expect(part.report().php?.versions).toEqual(['7.4', '8.2']);
  });

  it('changes the limits of a site without touching a server, and removes its cgroup with it', async () => {
    await serve(one, two);
    processes.asked.length = 0;
    await serve(one, { ...two, limits: { memoryMegabytes: 512 } });
    expect([...host.sites.limits]).toMatchObject([
      ['one', { memoryMegabytes: 2048 }],
      ['two', { memoryMegabytes: 512, cpuPercent: 0, processes: 256 }],
    ]);
    expect(processes.asked).toEqual([]);
    await serve(one);
    expect([...host.sites.limits.keys()]).toEqual(['one']);
  });

  it('lets PHP cache links only on a mount that shows changes of other nodes at once', async () => {
    const readSetting = () =>
      /revalidate_path\] = (\d)/.exec(host.sites.shared.get('/run/web/pools/two.conf') ?? '')?.[1];
    host.sites.longCachingMounts.add('/srv/stores/s1');
    await serve({ ...two, cachesLinks: true });
    expect(readSetting()).toBe('1');
    host.sites.longCachingMounts.clear();
    await serve({ ...two, cachesLinks: true });
    expect(readSetting()).toBe('0');
  });

  it('serves sites on a host without cgroups, and reports that their limits are not enforced', async () => {
    host.sites.cgroupProblem = 'no controllers';
    expect((await serve(two)).failures).toEqual([]);
    expect(part.report()).toMatchObject({
      sites: [{ state: 'serving' }],
      php: { unenforcedBecause: 'no controllers' },
    });
    expect(part.cgroupFilesOf('two')).toEqual([]);
  });

  it('stops the unused server from the package, and restores it when the node leaves', async () => {
    const fresh = { port: 80, pid: 7, program: 'nginx', unit: 'nginx.service', isFreshNginx: true };
    host.sites.listening = [fresh];
    expect((await serve(one)).failures).toEqual([]);
    expect(host.sites.history).toContain('nginx of the package off');
    await makePart();
    expect((await part.reconcile(null)).failures).toEqual([]);
    expect(host.sites.history.at(-1)).toBe('nginx of the package on');
    expect([...processes.running.values()]).toEqual([]);
    expect([host.sites.users.has('one'), host.sites.paths.has('/srv/www/one')]).toEqual([false, false]);
    expect((await part.reconcile(null)).steps).toEqual([]);
  });

  it('names another program that is using the port', async () => {
    host.sites.listening = [{ port: 80, pid: 7, program: 'apache2', unit: 'apache2.service', isFreshNginx: false }];
    const { failures } = await serve(one);
    expect(failures[0]?.message).toMatch(/port 80 is in use by apache2.*systemctl disable --now apache2\.service/);
    expect(part.report().sites).toMatchObject([{ state: 'failed' }]);
  });

  it('stops all processes that could write before it reports a site as paused', async () => {
    await serve(one, two);
    host.sites.running = [{ pid: 9, uid: 30_002, isPhp: false }];
    [host.sites.history.length, processes.asked.length] = [0, 0];
    expect((await serve(one, { ...two, state: 'paused' })).failures).toEqual([]);
    expect(host.sites.history).toContain('kill 30002');
    expect(host.sites.history).toContain('flush /srv/stores/s1');
    expect(waiting).toEqual(['two']);
    // The pause affects neither nginx nor the PHP processes of other sites.
    expect(host.sites.history.filter((line) => line.startsWith('test'))).toEqual([]);
    expect(processes.asked).toEqual([]);
    expect(host.sites.paths.get('/run/web/doors/two.sock')).toBe('/run/web/waiting/two.sock');
    expect(part.report().sites?.[1]).toMatchObject({ state: 'paused' });
    await serve(one, two);
    expect(host.sites.paths.get('/run/web/doors/two.sock')).toBe('/run/web/pools/two.sock');
  });

  it('reports which sites it could not stop, apart from their other failures', async () => {
    await serve(one, two);
    const tls = { certificatePem: 'unusable', keyPem: 'unusable', redirect: true };
    expect((await serve(one, { ...two, tls, state: 'paused' })).failures).toMatchObject([{ concerns: [two.id] }]);
    expect(part.report().siteStates).toEqual({ revision: document.revision, exceptions: [] });
    await serve(one, two);
    host.sites.objections = ['nginx: [emerg] could not build map_hash'];
    await serve(one, { ...two, state: 'paused', isClosed: true });
    expect(part.report().siteStates).toEqual({
      revision: document.revision,
      exceptions: [{ id: two.id, message: expect.stringContaining('could not build map_hash') as string }],
    });
  });

  it('lets requests wait for a store that is failing over, but not for ever', async () => {
    await serve(one);
    stores.see('s1', 'Its server does not answer.', true);
    await part.reconcile(document);
    expect(await nginxText()).toContain('store_s1 awaited;');
    expect(host.sites.shared.has('/run/web/health/well')).toBe(false);
    expect(part.report().sites).toMatchObject([{ state: 'failed' }]);
    stores.see('s1', 'Its server does not answer.', false);
    await part.reconcile(document);
    expect(await nginxText()).toContain('store_s1 failed;');
  });

  it('serves nothing from an unhealthy store, and reports that to the directors', async () => {
    await serve(one);
    stores.see('s1', 'Its server does not answer.');
    await part.reconcile(document);
    expect(host.sites.shared.get('/run/web/health/trouble')).toBe('s1: Its server does not answer.\n');
    expect(host.sites.shared.has('/run/web/health/well')).toBe(false);
    expect(await nginxText()).toContain('store_s1 failed;');
    expect(part.report().sites).toMatchObject([{ state: 'failed', detail: 'Its server does not answer.' }]);
  });

  it('stays in service for its other stores while no other app server reaches a store', async () => {
    let page = 's1: Its server does not answer.\n';
    const peer = createServer((_request, response) => response.end(page)).listen(0, '127.0.0.1');
    await once(peer, 'listening');
    onTestFinished(() => void peer.close());
    await makePart((peer.address() as AddressInfo).port);
    stores.see('s1', 'Its server does not answer.');
    stores.see('s2', null);
    const sites = { served: [one, { ...two, store: 's2' }], peerAddresses: ['127.0.0.1'] };
    const readGoodPage = async () => {
      await part.reconcile(documentOf(1, { sections: { sites } }));
      return host.sites.shared.get('/run/web/health/well');
    };
    const shared = page;
    for (const other of ['all stores work\n', 'this node is shutting down\n']) {
      page = shared;
      await expect.poll(readGoodPage).toBe(shared);
      page = other;
      await expect.poll(readGoodPage).toBeUndefined();
    }
  });

  it('asks the directors for no visitors while no site can run PHP', async () => {
    const start = processes.start.bind(processes);
    vi.spyOn(processes, 'start').mockImplementation((wanted) =>
      wanted.program.endsWith('perl') ? Promise.reject(new Error('Cannot allocate memory')) : start(wanted),
    );
    await serve({ ...one, php: true });
    expect(host.sites.shared.has('/run/web/health/well')).toBe(false);
  });

  it('invites visitors back only after nginx was told to serve them again', async () => {
    await serve(one);
    stores.see('s1', 'Its server does not answer.');
    await part.reconcile(document);
    const wasWellAtReload: boolean[] = [];
    vi.spyOn(processes, 'signalLeader').mockImplementation(() => {
      wasWellAtReload.push(host.sites.shared.has('/run/web/health/well'));
      return Promise.resolve();
    });
    stores.see('s1', null);
    await part.reconcile(document);
    expect([wasWellAtReload, host.sites.shared.has('/run/web/health/well')]).toEqual([[false], true]);
  });

  it('replaces PHP processes that are stuck on a store that was remounted', async () => {
    await serve(two);
    for (const seconds of [2, 20]) {
      processes.asked.length = 0;
      stores.see('s1', 'Its server does not answer.');
      await part.reconcile(document);
      await clock.sleep(seconds * 1000);
      stores.see('s1', null);
      await part.reconcile(document);
      expect(processes.asked.includes('php-launcher SIGUSR2')).toBe(seconds === 20);
    }
  });

  it('leaves PHP alone after a failover of its store, because a signal would fail the requests that waited', async () => {
    await serve(two);
    stores.see('s1', 'Its server does not answer.', true);
    await part.reconcile(document);
    await clock.sleep(40_000);
    stores.see('s1', null);
    await part.reconcile(document);
    expect(processes.asked).not.toContain('php-launcher SIGUSR2');
  });

  it('restarts a program that was upgraded', async () => {
    await serve(one);
    const pids = [...processes.running.keys()];
    for (const pid of pids) processes.outdated.add(pid);
    expect((await serve(one)).failures).toEqual([]);
    expect(processes.asked).toEqual(['nginx SIGQUIT', 'nginx-store-s1 SIGQUIT']);
    expect([...processes.running.keys()]).toEqual(pids.map((pid) => pid + pids.length));
  });

  it('fails its health page for good before a shutdown, and then stops nginx before PHP-FPM', async () => {
    await serve(one, two);
    await part.drain();
    await serve(one, two);
    expect(host.sites.shared.get('/run/web/health/trouble')).toBe('this node is shutting down\n');
    expect([host.sites.shared.has('/run/web/health/well'), processes.running.size]).toEqual([false, 4]);
    await part.stopServers();
    expect(processes.asked).toEqual([
      'nginx SIGQUIT',
      'nginx-store-s1 SIGQUIT',
      `${CHECKER} SIGQUIT`,
      'php-launcher SIGQUIT',
    ]);
    expect(processes.running.size).toBe(0);
  });

  it('does not delay the shutdown of a node that serves no sites', async () => {
    await part.drain();
    await part.stopServers();
    expect([clock.monotonicMs(), host.sites.shared.size]).toEqual([0, 0]);
  });

  it('reports its sites as served soon after nginx is back', async () => {
    await serve(one);
    // nginx dies after the supervisor's last look at it in this run, so the run has no failure.
    const isRunning = vi.spyOn(WebServer.prototype, 'isRunning').mockResolvedValue(false);
    await clock.sleep(60_000);
    expect(await part.reconcile(document)).toMatchObject({ failures: [] });
    expect(part.report().sites).toMatchObject([{ state: 'failed' }]);
    isRunning.mockRestore();
    await clock.sleep(10_000);
    await part.reconcile(document);
    expect(part.report().sites).toMatchObject([{ state: 'serving' }]);
  });

  it('restarts a server that has exited', async () => {
    await serve(one);
    await part.reconcile(document);
    processes.running.clear();
    await part.reconcile(document);
    await clock.sleep(5000);
    await part.reconcile(document);
    expect([...processes.running.values()]).toEqual(['nginx', 'nginx-store-s1', CHECKER]);
  });
});
