import { stat } from 'node:fs/promises';
import {
  MAIL_SUBMITTER_SCRIPT,
  PHP_LAUNCHER_SCRIPT,
  type BackgroundProcess,
  type SitePort,
  type WebPrograms,
} from '#libs/host';
import { HEALTH_PATH, mailDirectoryOf, type WebPlaces } from '#libs/sites';
import { type Failure, throwFirstFailure } from '../machine-state/part.js';
import { createDaemonHome, type DaemonContext } from '../daemons/daemon.js';
import { askMainLoop, askSocket, httpGet } from '../daemons/probe.js';
import { StateDirectory } from '../shared/state-directory.js';
import { LoadedConfigurations } from './loaded-configurations.js';
import { StoreServers } from './store-servers.js';
import { type ServerHome, type ServerProcesses, WebServer } from './web-server.js';

export interface WebServersOptions extends DaemonContext {
  readonly port: SitePort;
  readonly processes: ServerProcesses;
  readonly places: WebPlaces;
  /** The directory in which this node mounts the stores. */
  readonly storesFolder: string;
}

/** The PHP-FPM that served all sites in release 0.2. */
const SHARED_PHP = { name: 'php-fpm', file: 'php-fpm.conf' };
const LOG_BYTES = 256 * 1024 * 1024;

/** Supervises the front nginx, the nginx of each store, the PHP launcher and the mail submitter. */
export class WebServers {
  readonly front: WebServer;
  readonly stores: StoreServers;
  readonly launcher: WebServer;
  readonly submitter: WebServer;
  private readonly home: ServerHome;
  private programs: WebPrograms = { nginx: null, phpFpm: new Map() };
  private sharedPhp: BackgroundProcess | null = null;

  constructor(options: WebServersOptions) {
    const { port, processes, places, storesFolder } = options;
    const directory = new StateDirectory(places.state);
    const home = {
      ...createDaemonHome(places.state, options),
      port,
      processes,
      directory,
      loaded: new LoadedConfigurations(directory),
      nginx: () => this.programs.nginx,
    };
    const http = { host: '127.0.0.1', port: Number(places.http[0]?.split(':').at(-1)) };
    this.home = home;
    this.front = new WebServer(home, {
      name: 'nginx',
      probe: { ask: askSocket(http, httpGet(HEALTH_PATH)), excusedBy: 'all' },
    });
    this.stores = new StoreServers(home, { places, storesFolder });
    this.launcher = new WebServer(home, {
      name: 'php-launcher',
      script: PHP_LAUNCHER_SCRIPT,
      // A connection to one of the launcher's sockets would start the PHP of a site.
      probe: { ask: askMainLoop(), excusedBy: 'main' },
    });
    this.submitter = new WebServer(home, {
      name: 'mail-submitter',
      script: MAIL_SUBMITTER_SCRIPT,
      probe: { ask: askSocket({ path: `${mailDirectoryOf(places)}/submit.sock` }), excusedBy: 'main' },
    });
  }

  async load(): Promise<void> {
    const { records, loaded, directory, processes } = this.home;
    await records.load();
    await loaded.load();
    for (const server of [this.front, this.launcher, this.submitter]) await server.load();
    await this.stores.load();
    if ((await directory.read(SHARED_PHP.file)) === null) return;
    // It serves until the launcher has taken over, and is not supervised.
    this.sharedPhp = await processes.findByFile(directory.pathOf(SHARED_PHP.file));
    await records.setProcess(SHARED_PHP.name, null);
    if (this.sharedPhp === null) await directory.remove(SHARED_PHP.file);
  }

  /** Lets the PHP-FPM that an agent of release 0.2 started finish its requests and exit. */
  async endSharedPhp(): Promise<void> {
    if (this.sharedPhp === null) return;
    await this.home.processes.signalLeader(this.sharedPhp, 'SIGQUIT');
    this.sharedPhp = null;
    await this.home.directory.remove(SHARED_PHP.file);
  }

  use(programs: WebPrograms): void {
    this.programs = programs;
  }

  /** Restarts any server that has exited or hangs. */
  async watch(): Promise<readonly Failure[]> {
    const failures: Failure[] = [];
    for (const server of this.list()) failures.push(...(await server.watch()));
    return failures;
  }

  /** Whether any nginx is still loading its configuration, or has refused to. */
  async hasOpenReload(): Promise<boolean> {
    for (const server of this.list()) if (await server.hasOpenReload()) return true;
    return false;
  }

  /** Lets the open requests end, and stops the servers. */
  async end(lastRequestsSeconds: number): Promise<void> {
    for (const server of this.list())
      if (await server.isRunning()) await server.end(server === this.front ? lastRequestsSeconds : undefined);
  }

  /** Stops all servers at once, and removes their configurations. */
  async remove(): Promise<void> {
    await this.endSharedPhp();
    for (const server of this.list()) throwFirstFailure(await server.remove());
  }

  /** Replaces all PHP-FPM masters, so that stuck workers block no new requests. Other workers finish theirs. */
  freePools(): Promise<void> {
    return this.launcher.signal('SIGUSR2');
  }

  /** Restarts the servers that an upgrade has outdated. */
  async renew(): Promise<void> {
    for (const server of this.list()) await server.renew();
  }

  async listNginxPids(): Promise<number[]> {
    const servers = [this.front, ...this.stores.list().map(([nginx]) => nginx)];
    return (await Promise.all(servers.map((server) => server.listPids()))).flat();
  }

  accessLogBytes(): Promise<number> {
    return stat(this.home.directory.pathOf('log/access.log')).then(({ size }) => size, () => 0); // prettier-ignore
  }

  /** Rotates large logs. A reload makes nginx reopen its logs as root. */
  async keepLogsSmall(): Promise<void> {
    const { port, directory } = this.home;
    const putAside = (name: string): Promise<boolean> => port.putLogAside(directory.pathOf(`log/${name}`), LOG_BYTES);
    const [hasMovedAccessLog, hasMovedErrorLog] = [await putAside('access.log'), await putAside('error.log')];
    if (hasMovedAccessLog || hasMovedErrorLog) await this.front.signal('SIGHUP');
    if (hasMovedErrorLog) for (const [nginx] of this.stores.list()) await nginx.signal('SIGHUP');
  }

  /** In the order in which a request passes them. */
  private list(): WebServer[] {
    return [this.front, ...this.stores.list().flat(), this.launcher, this.submitter];
  }
}
