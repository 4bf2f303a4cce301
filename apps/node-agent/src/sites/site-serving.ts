import { isDeepStrictEqual } from 'node:util';
import type { ChallengesSection, ServedProxy } from '#libs/contracts';
import { apacheNameOf, PHP_GRACE_SECONDS, renderNginx, type WebPlaces, type WebSite } from '#libs/sites';
import type { Failure } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';
import type { PhpPools } from './php/php-pools.js';
import type { PhpSocketLinks } from './php-socket-links.js';
import { until } from '../shared/until.js';
import type { ServerName, WebServers } from './web-servers.js';
import type { Web } from './web-of-sites.js';

export interface Serving {
  readonly failures: readonly Failure[];
  /** Why no site is served. Null if nginx is running. */
  readonly withoutNginx: string | null;
  /** Why no site can run PHP. Null if the launcher is running or no site needs it. */
  readonly withoutPhp: string | null;
  /** The error message for each site whose change nginx rejected or whose PHP does not start, by user name. */
  readonly refused: ReadonlyMap<string, string>;
}

/** Configures nginx and PHP-FPM, in an order that never lets nginx send a request to a pool that does not exist. */
export class SiteServing {
  /** The names of the programs that the launcher last got. */
  private launched: ReadonlySet<string> | null = null;
  /** The sites in the last configuration that nginx accepted. */
  private accepted: readonly WebSite[] = [];

  constructor(
    private readonly servers: WebServers,
    private readonly pools: PhpPools,
    private readonly links: PhpSocketLinks,
    private readonly places: WebPlaces,
    private readonly clock: Clock,
  ) {}

  async serve(
    web: Web,
    steps: string[],
    challenges?: ChallengesSection,
    proxies?: readonly ServedProxy[],
  ): Promise<Serving> {
    const nginx = renderNginx(web.sites, this.places, challenges, proxies);
    const users = web.pools.map(({ user }) => user);
    const launched = new Set([...users, ...web.apaches.map(({ user }) => apacheNameOf(user))]);
    const [ofNginx, ofPhp]: [Failure[], Failure[]] = [[], []];
    const startNginx = async (): Promise<void> => {
      const siteIn = (objection: string): string | null =>
        nginx.siteOfLine(Number(/\.conf:(\d+)/.exec(objection)?.[1] ?? 0));
      ofNginx.push(...(await this.start('nginx', nginx.text, siteIn, steps)));
    };
    const startPools = async (): Promise<void> => {
      if (launched.size === 0) return this.servers.end('php-launcher');
      ofPhp.push(
        ...(await this.start('php-launcher', await this.pools.write(web.pools, web.apaches), () => null, steps)),
      );
    };
    // Start new pools before nginx uses them, and remove old pools only after nginx has stopped using them.
    const added = [...launched].filter((name) => this.launched?.has(name) !== true);
    const isGrowing = this.launched === null || added.length > 0;
    if (isGrowing) {
      await startPools();
      if (await this.servers.isRunning('php-launcher'))
        await until(() => this.pools.areListening(added), PHP_GRACE_SECONDS, this.clock);
    }
    await this.links.point(users, web.waiting);
    await startNginx();
    if (!isGrowing) await startPools();
    await this.servers.endSharedPhp();
    await this.links.keep(users);
    await this.pools.keep(launched);
    this.launched = launched;
    return {
      failures: [...ofNginx, ...ofPhp],
      refused: new Map([...(await this.pools.readFailures()), ...this.refusedByNginx(web.sites, ofNginx)]),
      withoutNginx: await this.absence('nginx', ofNginx),
      withoutPhp: launched.size === 0 ? null : await this.absence('php-launcher', ofPhp),
    };
  }

  forget(): void {
    this.launched = null;
    this.accepted = [];
  }

  /**
   * Finds the sites that a rejected configuration would have changed. After the agent starts, the accepted state is
   * unknown, so all sites count.
   */
  private refusedByNginx(wanted: readonly WebSite[], failures: readonly Failure[]): [string, string][] {
    const refusal = failures.find(({ subject }) => subject === 'nginx');
    if (refusal === undefined) {
      this.accepted = wanted;
      return [];
    }
    const taken = new Map(this.accepted.map((site) => [site.user, site]));
    return wanted
      .filter((site) => !isDeepStrictEqual(site, taken.get(site.user)))
      .map(({ user }) => [user, refusal.message]);
  }

  private async start(
    name: ServerName,
    text: string,
    siteIn: (objection: string) => string | null,
    steps: string[],
  ): Promise<Failure[]> {
    const { hasChanged, objection } = await this.servers.configure(name, text);
    if (hasChanged) steps.push(`${name}: new configuration`);
    const failures = await this.servers.start(name);
    if (objection === null) return [...failures];
    const site = siteIn(objection);
    const what = site === null ? 'the sites' : `the site ${site}`;
    const message = `${name} rejected the new configuration of ${what} and keeps the previous one: ${objection}`;
    return [{ subject: name, message }, ...failures];
  }

  private async absence(name: ServerName, failures: readonly Failure[]): Promise<string | null> {
    if (await this.servers.isRunning(name)) return null;
    return failures.at(-1)?.message ?? `${name} is not running`;
  }
}
