import { dirname } from 'node:path';
import type { ObservedPhp, ServedSite } from '#libs/contracts';
import {
  type CommandLine,
  ENTER_SANDBOX_SCRIPT,
  FILTER_ROW,
  inSandbox,
  renderSandboxDescription,
  type SandboxPort,
  type SitePort,
  type WebPrograms,
} from '#libs/host';
import {
  mailDirectoryOf,
  type PhpSurroundings,
  sandboxDirectoryOf,
  scriptCacheDirectoryOf,
  type WebPlaces,
} from '#libs/sites';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { oneLine } from '../../shared/one-line.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { SessionFileSites } from '../php/session-file-sites.js';
import { describeSandbox, listProgramVariables } from './describe-sandbox.js';

export interface SandboxesOptions {
  readonly port: SitePort;
  readonly places: WebPlaces;
  /** The directory in which this node mounts the stores. */
  readonly storesFolder: string;
  readonly cgroupFilesOf: (user: string) => readonly string[];
  readonly clock: Clock;
  readonly log: Pick<Log, 'warn'>;
}

/** Writes the entry program and the description of each site's sandbox (ADR 0056). It starts no process. */
export class Sandboxes {
  readonly places: WebPlaces;
  private readonly directory: string;
  private readonly node: SandboxPort;
  /** The text of each file that was written, by its path below the directory. */
  private readonly written = new Map<string, string>();
  private stores = new Map<string, string>();
  private longCachingMounts: ReadonlySet<string> = new Set();
  private readonly sitesWithSessionFiles: SessionFileSites;
  /** Undefined until the first sites have been applied. */
  private obstacle: string | null | undefined;

  constructor(private readonly options: SandboxesOptions) {
    this.places = options.places;
    this.directory = sandboxDirectoryOf(options.places);
    this.node = options.port.sandboxes(this.directory);
    this.sitesWithSessionFiles = new SessionFileSites(
      new StateDirectory(this.places.state),
      options.clock,
      options.log,
    );
  }

  get isAvailable(): boolean {
    return this.obstacle === null;
  }

  async apply(served: readonly ServedSite[], programs: WebPrograms, usesMailRelay: boolean): Promise<void> {
    const { port, places } = this.options;
    const scriptCacheFolder = scriptCacheDirectoryOf(places);
    // A sandbox binds the mail directory when it starts, and the relay may come later.
    for (const folder of [this.directory, mailDirectoryOf(places), dirname(scriptCacheFolder)])
      await port.makeFolder(folder);
    for (const folder of [`${this.directory}/sites`, scriptCacheFolder]) await port.makeUnlistedFolder(folder);
    this.obstacle = await this.node.findObstacle();
    this.longCachingMounts = await port.listLongCachingMounts();
    await this.sitesWithSessionFiles.keep(new Set(served.map(({ id }) => id)));
    const present = await port.entries(`${this.directory}/sites`);
    if (present.size === 0) this.written.clear();
    await this.write('enter.pl', ENTER_SANDBOX_SCRIPT);
    await this.refresh();
    const circumstances = {
      ...this.options,
      scriptCacheFolder,
      programs,
      usesMailRelay,
      isSandboxed: this.isAvailable,
    };
    for (const site of served) {
      if (!present.has(site.user)) this.written.delete(`sites/${site.user}`);
      await this.write(`sites/${site.user}`, renderSandboxDescription(describeSandbox(site, circumstances)), site.uid);
    }
    // The launcher replaces these masters too, but only after a request could have written to the old store.
    const moved = served.filter(({ user, store }) => (this.stores.get(user) ?? store) !== store);
    if (moved.length > 0) await port.letProgramsEnd(new Set(moved.map(({ uid }) => uid)));
    this.stores = new Map(served.map(({ user, store }) => [user, store]));
    for (const user of [...present.keys()].filter((name) => !this.stores.has(name))) {
      await port.remove(`${this.directory}/sites/${user}`);
      this.written.delete(`sites/${user}`);
    }
  }

  /** Passes changes of the node's files, such as `resolv.conf`, on to the sandboxes. */
  async refresh(): Promise<void> {
    if (this.obstacle !== undefined)
      await this.write('common', this.isAvailable ? await this.node.refreshNodeView() : FILTER_ROW);
  }

  async clear(): Promise<void> {
    await this.node.clear(scriptCacheDirectoryOf(this.places));
    this.written.clear();
    this.stores.clear();
    this.obstacle = undefined;
  }

  /** See `inSandbox`. The command exits with 125 if this node does not serve the site or cannot open its directory. */
  wrap(user: string, command: CommandLine): CommandLine {
    return inSandbox(this.directory, user, command);
  }

  /** Ends everything that runs on a store, gracefully at first. */
  endOn(store: string): Promise<void> {
    return this.node.endBelow(`${this.options.storesFolder}/${store}`);
  }

  /** Returns a text that changes whenever the site's servers need a new sandbox. */
  versionOf(user: string): string {
    return `${this.written.get('common') ?? ''}${this.written.get(`sites/${user}`) ?? ''}`;
  }

  /** From the next full check on, the PHP of a site with session files leaves their removal to the agent. */
  noteSessionFiles(siteId: string, hasFiles: boolean): Promise<void> {
    return this.sitesWithSessionFiles.record(siteId, hasFiles);
  }

  describeForPhp(site: ServedSite): PhpSurroundings {
    const { places, storesFolder } = this.options;
    const isSandboxed = this.isAvailable;
    // On a mount of release 0.3, only the opening of a script shows in time that another node has changed it.
    const cachesLinks = site.cachesLinks === true && !this.longCachingMounts.has(`${storesFolder}/${site.store}`);
    const variables = listProgramVariables(site, { places, isSandboxed });
    return { isSandboxed, cachesLinks, variables, hasSessionFiles: this.sitesWithSessionFiles.has(site.id) };
  }

  report(): Pick<ObservedPhp, 'unsandboxedBecause'> {
    const { obstacle } = this;
    return obstacle === undefined ? {} : { unsandboxedBecause: obstacle === null ? null : oneLine(obstacle, 300) };
  }

  private async write(name: string, text: string, group?: number): Promise<void> {
    if (this.written.get(name) === text) return;
    await this.options.port.share(`${this.directory}/${name}`, text, group);
    this.written.set(name, text);
  }
}
