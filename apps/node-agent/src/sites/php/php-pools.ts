import { renderLauncherTable, type LaunchedPool, type SitePort } from '#libs/host';
import { poolsDirectoryOf, renderPhpFpm, WEB_USER, type PhpPool, type WebPlaces } from '#libs/sites';

const IDLE_SECONDS = 300;

/** The directory with the log of each site's PHP-FPM master. */
export const phpLogDirectoryOf = ({ state }: WebPlaces): string => `${state}/log/php`;

/** Manages the files from which the launcher starts each site's PHP-FPM. */
export class PhpPools {
  private readonly directory: string;
  /** The configuration that was last written, by user. */
  private readonly written = new Map<string, string>();

  constructor(
    private readonly port: SitePort,
    private readonly places: WebPlaces,
    private readonly cgroupFilesOf: (user: string) => readonly string[],
  ) {
    this.directory = poolsDirectoryOf(places);
  }

  socketOf(user: string): string {
    return `${this.directory}/${user}.sock`;
  }

  /** Writes the configurations that have changed, and returns the launcher's table. */
  async write(pools: readonly PhpPool[]): Promise<string> {
    const present = await this.port.entries(this.directory);
    const launched: LaunchedPool[] = [];
    for (const pool of pools) {
      const { user, uid, program, settings } = pool;
      const configuration = renderPhpFpm(pool, this.places);
      if (this.written.get(user) !== configuration || !present.has(`${user}.conf`))
        await this.port.share(`${this.directory}/${user}.conf`, configuration, uid);
      this.written.set(user, configuration);
      const opcacheMegabytes = settings.opcacheMegabytes ?? null;
      launched.push({ user, uid, program, configuration, opcacheMegabytes, cgroupFiles: this.cgroupFilesOf(user) });
    }
    const logDirectory = phpLogDirectoryOf(this.places);
    const settings = { poolsDirectory: this.directory, logDirectory, webUser: WEB_USER, idleSeconds: IDLE_SECONDS };
    return renderLauncherTable(settings, launched);
  }

  /** Removes the configuration and the log of all sites except these. */
  async keep(users: ReadonlySet<string>): Promise<void> {
    for (const user of await this.usersWith('.conf')) {
      if (users.has(user)) continue;
      await this.port.remove(`${this.directory}/${user}.conf`);
      await this.port.remove(`${phpLogDirectoryOf(this.places)}/${user}.log`);
      this.written.delete(user);
    }
  }

  /** Whether the launcher has opened the socket of each of these sites, or has given up on it. */
  async areListening(users: ReadonlySet<string>): Promise<boolean> {
    const present = await this.port.entries(this.directory);
    return [...users].every((user) => present.has(`${user}.sock`) || present.has(`${user}.failed`));
  }

  /** Returns a message for each site whose PHP-FPM does not start, by user. */
  async readFailures(): Promise<[string, string][]> {
    const logs = phpLogDirectoryOf(this.places);
    return (await this.usersWith('.failed')).map((user) => [
      user,
      `its PHP-FPM does not start; see ${logs}/${user}.log`,
    ]);
  }

  private async usersWith(suffix: string): Promise<string[]> {
    const names = [...(await this.port.entries(this.directory)).keys()];
    return names.filter((name) => name.endsWith(suffix)).map((name) => name.slice(0, -suffix.length));
  }
}
