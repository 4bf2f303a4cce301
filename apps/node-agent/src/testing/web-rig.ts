import { existsSync } from 'node:fs';
import { chmod, chown, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { type IncomingHttpHeaders, type OutgoingHttpHeaders, request } from 'node:http';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { ulid } from 'ulid';
import type { ServedMailRelay, ServedProxy, ServedSite, WebToolsSection } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { BackgroundProcesses, LinuxSites, SpawnRunner, type BackgroundProcess, type BackgroundStart } from '#libs/host';
import { createSelfSigned } from '#libs/pki';
import { poolsDirectoryOf, type WebPlaces } from '#libs/sites';
import { throwFirstFailure } from '../machine-state/part.js';
import { systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { StateDirectory } from '../shared/state-directory.js';
import { PageCachePart } from '../sites/page-cache/page-cache.part.js';
import { SiteRecords } from '../sites/site-records.js';
import { SitesPart } from '../sites/sites.part.js';
import { WaitingRoom } from '../sites/waiting-room.js';
import { WebServers } from '../sites/web-servers.js';
import { SeenStores } from '../storage/store-states.js';
import { documentOf } from './machine-rig.js';
import { PendingEffects } from '../machine-state/pending-effects.js';

const WEB_GROUP = 33;

export const canServe = process.getuid?.() === 0 && existsSync('/usr/sbin/nginx') && existsSync('/usr/lib/php');

/** Uses real servers, links and files, but creates no users on the host that runs the test. */
export class HereWithoutUsers extends LinuxSites {
  /** If set, the host cannot sandbox, for this reason. */
  sandboxObstacle: string | undefined;
  private readonly made = new Map<string, number>();
  override sandboxes(directory: string): ReturnType<LinuxSites['sandboxes']> {
    const real = super.sandboxes(directory);
    const findObstacle = real.findObstacle.bind(real);
    return Object.assign(real, { findObstacle: async () => this.sandboxObstacle ?? findObstacle() });
  }
  override async accounts(): ReturnType<LinuxSites['accounts']> {
    const { users, groups } = await super.accounts();
    return { users: new Map([...users, ...this.made]), groups: new Map([...groups, ...this.made]) };
  }
  override addUser({ name, uid }: { name: string; uid: number }): Promise<void> {
    this.made.set(name, uid);
    return Promise.resolve();
  }
  override removeUser(name: string): Promise<void> {
    this.made.delete(name);
    return Promise.resolve();
  }
}

/** Starts each program in a namespace whose mounts are shared, as they are under systemd. */
class WithSharedMounts extends BackgroundProcesses {
  override start(wanted: BackgroundStart): Promise<BackgroundProcess> {
    const args = ['--mount', '--propagation', 'shared', wanted.program, ...wanted.args];
    return super.start({ ...wanted, program: '/usr/bin/unshare', args });
  }
}

export interface Page {
  readonly status: number;
  readonly body: string;
  readonly type: string | undefined;
}

export interface Answer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

/** A node's real web servers on a loopback port, with one local store. */
export class WebRig {
  readonly port = new HereWithoutUsers(new SpawnRunner());
  readonly places: WebPlaces;
  readonly clock = { ...systemClock };
  readonly effects = new PendingEffects(systemClock);
  readonly stores = new SeenStores();
  part: SitesPart;
  pageCache: PageCachePart;
  /** The relay in the next document. */
  mailRelay: ServedMailRelay | undefined;
  /** The proxies in the next document. */
  trustedProxies: ServedProxy[] = [];
  /** The tools in the next document. */
  webTools: WebToolsSection | undefined;
  /** The DNS servers of the `.htaccess` checker. */
  nameServers: string[] = [];
  private document = documentOf(0);

  private constructor(
    readonly root: string,
    readonly httpPort: number,
    readonly httpsPort: number,
    readonly proxyPorts: { readonly http: number; readonly https: number },
  ) {
    const [state, run, www] = [join(root, 'web'), join(root, 'run'), join(root, 'www')];
    const proxyProtocol = { http: [`127.0.0.1:${proxyPorts.http}`], https: [`127.0.0.1:${proxyPorts.https}`] };
    this.places = {
      state,
      run,
      www,
      cache: join(root, 'cache'),
      proxyProtocol,
      http: [`127.0.0.1:${httpPort}`],
      https: [`127.0.0.1:${httpsPort}`],
    };
    this.stores.see('s1', null);
    this.part = this.createPart();
    this.pageCache = this.createPageCache();
  }

  static async create(): Promise<WebRig> {
    // Not in /tmp, of which each site gets its own.
    const root = await mkdtemp('/run/directorate-test-');
    await chmod(root, 0o755);
    await mkdir(join(root, 'stores/s1'), { recursive: true });
    const proxyPorts = { http: await freePort(), https: await freePort() };
    const rig = new WebRig(root, await freePort(), await freePort(), proxyPorts);
    await rig.load();
    return rig;
  }

  async close(): Promise<void> {
    await this.pageCache.stop();
    await this.part.reconcile(null);
    await rm(this.root, { recursive: true });
  }

  /** Replaces the part with a new one, as a restart of the agent does. */
  async restartAgent(): Promise<void> {
    await this.pageCache.stop();
    this.part = this.createPart();
    this.pageCache = this.createPageCache();
    await this.load();
  }

  /** Creates a PHP site `USER.example` with these files in `html`. */
  async createSite(user: string, uid: number, files: Record<string, string>): Promise<ServedSite> {
    const site: ServedSite = {
      id: ulid(),
      user,
      uid,
      store: 's1',
      domains: [`${user}.example`],
      state: 'active',
      php: true,
      tls: null,
    };
    await this.write(site, files);
    await chown(this.homeOf(site), uid, WEB_GROUP);
    await chmod(this.homeOf(site), 0o710);
    return site;
  }

  async write(site: ServedSite, files: Record<string, string>): Promise<void> {
    for (const [name, content] of Object.entries(files)) {
      const path = join(this.homeOf(site), 'html', name);
      await mkdir(dirname(path), { recursive: true });
      await writeFile(path, content);
      await chown(path, site.uid, site.uid);
    }
  }

  /** Adds an empty store that works. */
  async addStore(name: string): Promise<void> {
    await mkdir(join(this.root, 'stores', name));
    this.stores.see(name, null);
  }

  homeOf({ store, user }: ServedSite): string {
    return join(this.root, 'stores', store, user);
  }

  serve(...served: ServedSite[]): ReturnType<SitesPart['reconcile']> {
    const sites = { served, ...(this.mailRelay === undefined ? {} : { mailRelay: this.mailRelay }) };
    this.document = documentOf(this.document.revision + 1, {
      sections: { sites, trustedProxies: this.trustedProxies, webTools: this.webTools },
    });
    return this.reconcile();
  }

  /** Runs the part again with the same document, as the agent does every few seconds. */
  async reconcile(): ReturnType<SitesPart['reconcile']> {
    throwFirstFailure((await this.pageCache.reconcile(this.document)).failures);
    return this.part.reconcile(this.document);
  }

  async get(site: ServedSite, path = '/', method = 'GET', moreHeaders: OutgoingHttpHeaders = {}): Promise<Page> {
    const { status, headers, body } = await this.send(site, path, method, moreHeaders);
    return { status, body: body.toString(), type: headers['content-type'] };
  }

  send(
    { user }: ServedSite,
    path: string,
    method = 'GET',
    moreHeaders: OutgoingHttpHeaders = {},
    timeoutMs?: number,
  ): Promise<Answer> {
    return new Promise((resolve, reject) => {
      const headers = { host: `${user}.example`, ...moreHeaders };
      const options = { host: '127.0.0.1', port: this.httpPort, path, method, headers, agent: false };
      const signal = timeoutMs === undefined ? undefined : AbortSignal.timeout(timeoutMs);
      request({ ...options, signal, maxHeaderSize: 2 ** 17 }, (response) => {
        const status = response.statusCode ?? 0;
        buffer(response).then((body) => resolve({ status, headers: response.headers, body }), reject);
      })
        .on('error', reject)
        .end();
    });
  }

  /** The pid of the master process of one nginx. */
  async readPid(name: string): Promise<number> {
    return Number(await readFile(join(this.places.state, `${name}.pid`), 'utf8'));
  }

  private async load(): Promise<void> {
    await this.part.load();
    await this.pageCache.load();
    this.pageCache.start();
  }

  private createPageCache(): PageCachePart {
    const { port, places, stores } = this;
    const log = new Log(
      'error',
      (line) => void process.stderr.write(`${line}\n`),
      () => new Date(),
    );
    const node = { isServing: () => this.part.isServing(), member: () => null };
    // Some specs make `clock` run fast, which would keep the loop of this part busy.
    return new PageCachePart({ ...node, port, places, stores, commands: new SpawnRunner(), clock: systemClock, log });
  }

  private createPart(): SitesPart {
    const { port, places, root, clock, stores } = this;
    const processes = new WithSharedMounts();
    const supervision = { random: () => 0.5, bootId: 'boot', places, effects: this.effects, onChange: () => undefined };
    return new SitesPart({
      port,
      stores,
      places,
      storesFolder: join(root, 'stores'),
      clock,
      log: console,
      listNameServers: () => this.nameServers,
      waitingRoom: new WaitingRoom(`${places.run}/waiting`, poolsDirectoryOf(places)),
      records: new SiteRecords(new StateDirectory(root)),
      servers: new WebServers({ port, processes, clock, storesFolder: join(root, 'stores'), ...supervision }),
      ownCertificate: async () => {
        const own = await createSelfSigned({ commonName: 'node-1', now: new Date(), days: 30 });
        return `${own.certificatePem}\n${own.keyPem}`;
      },
    });
  }
}
