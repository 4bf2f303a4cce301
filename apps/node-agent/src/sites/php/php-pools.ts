import { renderLauncherTable, sandboxEntryOf, type LaunchedPool, type SitePort } from '#libs/host';
import {
  apacheCertificateOf,
  apacheNameOf,
  poolsDirectoryOf,
  renderApache,
  renderPhpFpm,
  sandboxDirectoryOf,
  WEB_USER,
  type PhpPool,
  type SiteApache,
  type WebPlaces,
} from '#libs/sites';

const IDLE_SECONDS = 300;

/** The directory with the log of each site's PHP-FPM master. */
export const phpLogDirectoryOf = ({ state }: WebPlaces): string => `${state}/log/php`;

/** Manages the files from which the launcher starts each site's PHP-FPM and Apache. */
export class PhpPools {
  private readonly directory: string;
  /** The configuration that was last written, by user. */
  private readonly written = new Map<string, string>();

  constructor(
    private readonly port: SitePort,
    private readonly places: WebPlaces,
    private readonly sandboxes: { readonly isAvailable: boolean; versionOf(user: string): string },
  ) {
    this.directory = poolsDirectoryOf(places);
  }

  /** The names under which ss(8) may list a site's socket. The second is that of release 0.3. */
  listSocketNames({ user, uid }: Pick<PhpPool, 'user' | 'uid'>): string[] {
    return [`${this.directory}/${uid}.bound`, `${this.directory}/${user}.sock`];
  }

  /** Writes the configurations that have changed, and returns the launcher's table. */
  async write(pools: readonly PhpPool[], apaches: readonly SiteApache[]): Promise<string> {
    const { run } = this.places;
    const launched: LaunchedPool[] = [
      ...pools.map((pool) => ({
        ...pool,
        configuration: renderPhpFpm(pool, this.places),
        opcacheMegabytes: pool.settings.opcacheMegabytes ?? null,
        sandboxVersion: this.sandboxes.versionOf(pool.user),
        readPaths: [`${this.directory}/${pool.user}.conf`],
      })),
      ...apaches.map((apache) => ({
        ...apache,
        user: apacheNameOf(apache.user),
        configuration: renderApache(apache, this.places),
        opcacheMegabytes: null,
        sandboxVersion: this.sandboxes.versionOf(apache.user),
        // Apache follows the link to the site's PHP, which leads elsewhere while the site is paused.
        readPaths: [this.directory, `${run}/doors`, `${run}/waiting`, apacheCertificateOf(this.places)],
      })),
    ];
    const present = await this.port.entries(this.directory);
    for (const { user, uid, configuration } of launched) {
      if (this.written.get(user) !== configuration || !present.has(`${user}.conf`))
        await this.port.share(`${this.directory}/${user}.conf`, configuration, uid);
      this.written.set(user, configuration);
    }
    const logDirectory = phpLogDirectoryOf(this.places);
    const settings = { poolsDirectory: this.directory, logDirectory, webUser: WEB_USER, idleSeconds: IDLE_SECONDS };
    const sandboxEntry = sandboxEntryOf(sandboxDirectoryOf(this.places));
    return renderLauncherTable({ ...settings, sandboxEntry, hasSandboxes: this.sandboxes.isAvailable }, launched);
  }

  /** Removes the configuration and the log of all programs except these. */
  async keep(users: ReadonlySet<string>): Promise<void> {
    for (const user of await this.usersWith('.conf')) {
      if (users.has(user)) continue;
      await this.port.remove(`${this.directory}/${user}.conf`);
      await this.port.remove(`${phpLogDirectoryOf(this.places)}/${user}.log`);
      this.written.delete(user);
    }
  }

  /** Whether each of these programs accepts connections, or the launcher has given up on it. */
  async areListening(names: readonly string[]): Promise<boolean> {
    const present = await this.port.entries(this.directory);
    const pids = await this.port.entries(`${this.directory}/apache`);
    return names.every(
      (name) => present.has(`${name}.sock`) || pids.has(`${name}.pid`) || present.has(`${name}.failed`),
    );
  }

  /** Returns a message for each site whose PHP-FPM or Apache does not start, by user. */
  async readFailures(): Promise<[string, string][]> {
    const logs = phpLogDirectoryOf(this.places);
    return (await this.usersWith('.failed')).map((name) => {
      const [user = ''] = name.split('.');
      return [user, `its ${name === user ? 'PHP-FPM' : 'Apache'} does not start; see ${logs}/${name}.log`];
    });
  }

  private async usersWith(suffix: string): Promise<string[]> {
    const names = [...(await this.port.entries(this.directory)).keys()];
    return names.filter((name) => name.endsWith(suffix)).map((name) => name.slice(0, -suffix.length));
  }
}
