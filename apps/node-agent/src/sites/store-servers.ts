import { basename } from 'node:path';
import {
  checkerSocketOf,
  sandboxDirectoryOf,
  storeLinksOf,
  storeNginxNameOf,
  storeSocketOf,
  storeSocketsOf,
  type WebPlaces,
} from '#libs/sites';
import { askSocket, httpGet } from '../daemons/probe.js';
import type { ProgramCommand } from '../daemons/supervised-program.js';
import type { MountListener } from '../storage/mount-events.js';
import { StoreDetour } from './store-detour.js';
import { type ServerHome, WebServer } from './web-server.js';

export interface StoreServersOptions {
  readonly places: WebPlaces;
  /** The directory in which this node mounts the stores. */
  readonly storesFolder: string;
}

/** What nginx needs of the node. On Debian, the last four are links into `/usr`. */
const SYSTEM_PATHS = ['/usr', '/etc', '/bin', '/sbin', '/lib', '/lib64'];
/** Longer than an unmount may take. */
const REMOUNT_MS = 21_000;
export const NGINX_TEMPORARY_FILES = '/var/lib/nginx';

/** Without `--dir`, bubblewrap would create the parents of the target for root alone. */
const bind = (option: string, source: string, target: string): string[] => ['--dir', target, option, source, target];

/** In the order in which a request passes them. */
type ServersOfStore = readonly [nginx: WebServer, checker: WebServer];

const checkerNameOf = (store: string): string => `htaccess-checker-${store}`;
/** The checker needs root only to become `www-data` and the users of the sites. */
const CHECKER_OPTIONS = ['--cap-drop', 'ALL', '--cap-add', 'CAP_SETUID', '--cap-add', 'CAP_SETGID'];

/** The nginx of each store, and its `.htaccess` checker. A store that hangs blocks only these two (ADR 0057). */
export class StoreServers implements MountListener {
  /** The stores that were unmounted, and whose nginx still has the former mount. */
  private readonly unmounted = new Set<string>();
  private readonly servers = new Map<string, ServersOfStore>();

  constructor(
    private readonly home: ServerHome,
    private readonly options: StoreServersOptions,
  ) {}

  async load(): Promise<void> {
    for (const prefix of [storeNginxNameOf(''), checkerNameOf('')])
      for (const name of this.home.records.names().filter((one) => one.startsWith(prefix)))
        this.serversOf(name.slice(prefix.length));
    for (const server of this.list().flat()) await server.load();
  }

  list(): ServersOfStore[] {
    return [...this.servers.values()];
  }

  serversOf(store: string): ServersOfStore {
    const servers = this.servers.get(store) ?? [this.createServer(store), this.createChecker(store)];
    this.servers.set(store, servers);
    return servers;
  }

  /** Stops the servers of all stores except these. */
  async keep(stores: ReadonlySet<string>): Promise<void> {
    for (const [store, servers] of this.servers) {
      if (stores.has(store)) continue;
      await this.end(store);
      const failures = await Promise.all(servers.map((server) => server.remove()));
      if (failures.flat().length === 0) this.servers.delete(store);
    }
  }

  async beforeUnmount(store: string, willReturn: boolean): Promise<void> {
    if (!willReturn) return this.end(store);
    // If the new mount fails, nginx must still let go of the former one, whose device may be needed elsewhere.
    this.unmounted.add(store);
    void this.home.clock
      .sleep(REMOUNT_MS)
      .then(() => (this.unmounted.has(store) ? this.afterMount(store) : undefined))
      // The supervisor reports an nginx that does not start.
      .catch(() => undefined);
  }

  /** A confined nginx would keep using the former mount. */
  async afterMount(store: string): Promise<void> {
    this.unmounted.delete(store);
    for (const server of this.servers.get(store)?.toReversed() ?? []) await server.replace();
  }

  private async end(store: string): Promise<void> {
    for (const server of this.servers.get(store) ?? []) await server.end();
  }

  private createChecker(store: string): WebServer {
    const { port } = this.home;
    const { places } = this.options;
    const socket = checkerSocketOf(places, store);
    const options = ['--ro-bind', process.execPath, process.execPath, ...CHECKER_OPTIONS];
    return new WebServer(this.home, {
      name: checkerNameOf(store),
      isNodeScript: true,
      probe: { ask: askSocket({ path: socket }, httpGet('/')), excusedBy: 'all' },
      killsWorkers: true,
      prepareStart: (argv) => this.confine(store, argv, options),
      isListening: async () => (await port.entries(storeSocketsOf(places))).has(basename(socket)),
    });
  }

  private createServer(store: string): WebServer {
    const { port } = this.home;
    const { places } = this.options;
    const socket = storeSocketOf(places, store);
    return new WebServer(this.home, {
      name: storeNginxNameOf(store),
      // A request without a site is refused before the store is read.
      probe: { ask: askSocket({ path: socket }, httpGet('/')), excusedBy: 'all' },
      killsWorkers: true,
      prepareStart: async (argv) => {
        // An nginx that was killed has left its socket behind.
        await port.remove(socket);
        return this.confine(store, argv);
      },
      isListening: async () => (await port.entries(storeSocketsOf(places))).has(`${store}.sock`),
      detour: new StoreDetour(places, store),
    });
  }

  /**
   * Gives nginx the view that its sites have: the store is `/srv/www`, and so is every path below `/srv/stores`. So it
   * resolves links as PHP does, and no link leads it to another store, which may hang.
   */
  private async confine(
    store: string,
    argv: ProgramCommand['argv'],
    options: readonly string[] = [],
  ): Promise<ProgramCommand['argv']> {
    const { places, storesFolder } = this.options;
    if ((await this.home.port.sandboxes(sandboxDirectoryOf(places)).findObstacle()) !== null) return argv;
    return [
      '/usr/bin/bwrap',
      ...SYSTEM_PATHS.flatMap((path) => ['--ro-bind-try', path, path]),
      '--dev',
      '/dev',
      ...[places.state, places.run, NGINX_TEMPORARY_FILES].flatMap((path) => bind('--bind', path, path)),
      ...bind('--ro-bind', storeLinksOf(places), storesFolder),
      ...bind('--ro-bind', `${storesFolder}/${store}`, places.www),
      ...options,
      '--',
      ...argv,
    ];
  }
}
