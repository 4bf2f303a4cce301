import type { ObservedPhp, ServedSite } from '#libs/contracts';
import {
  type CommandLine,
  ENTER_SANDBOX_SCRIPT,
  inSandbox,
  renderSandboxDescription,
  type SandboxPort,
  type SitePort,
  type WebPrograms,
} from '#libs/host';
import { mailDirectoryOf, sandboxDirectoryOf, scriptCacheDirectoryOf, type WebPlaces } from '#libs/sites';
import { oneLine } from '../../shared/one-line.js';
import { describeSandbox, listProgramVariables } from './describe-sandbox.js';

export interface SandboxesOptions {
  readonly port: SitePort;
  readonly places: WebPlaces;
  /** The directory in which this node mounts the stores. */
  readonly storesFolder: string;
  readonly cgroupFilesOf: (user: string) => readonly string[];
}

/** Writes the entry program and the description of each site's sandbox (ADR 0056). It starts no process. */
export class Sandboxes {
  private readonly directory: string;
  private readonly node: SandboxPort;
  /** The text of each file that was written, by its path below the directory. */
  private readonly written = new Map<string, string>();
  private stores = new Map<string, string>();
  /** Undefined until the first sites have been applied. */
  private obstacle: string | null | undefined;

  constructor(private readonly options: SandboxesOptions) {
    this.directory = sandboxDirectoryOf(options.places);
    this.node = options.port.sandboxes(this.directory);
  }

  get isAvailable(): boolean {
    return this.obstacle === null;
  }

  async apply(served: readonly ServedSite[], programs: WebPrograms, usesMailRelay: boolean): Promise<void> {
    const { port, places } = this.options;
    const scriptCacheFolder = scriptCacheDirectoryOf(places);
    // A sandbox binds the mail directory when it starts, and the relay may come later.
    for (const folder of [this.directory, `${this.directory}/sites`, mailDirectoryOf(places), scriptCacheFolder])
      await port.makeFolder(folder);
    this.obstacle = await this.node.findObstacle();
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
      await this.write('common', this.isAvailable ? await this.node.refreshNodeView() : '');
  }

  async clear(): Promise<void> {
    await this.node.clear();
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

  listVariables(site: ServedSite): Record<string, string> {
    return listProgramVariables(site, { places: this.options.places, isSandboxed: this.isAvailable });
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
