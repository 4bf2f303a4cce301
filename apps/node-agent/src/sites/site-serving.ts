import { isDeepStrictEqual } from 'node:util';
import type { ChallengesSection, ServedProxy } from '#libs/contracts';
import {
  apacheNameOf,
  type FrontTool,
  PHP_GRACE_SECONDS,
  renderFrontNginx,
  renderStoreNginx,
  type WebPlaces,
  type WebSite,
} from '#libs/sites';
import type { Failure } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';
import { renderCheckerProgram } from './htaccess/checker-program.js';
import type { PhpPools } from './php/php-pools.js';
import type { PhpSocketLinks } from './php-socket-links.js';
import { until } from '../shared/until.js';
import type { WebServer } from './web-server.js';
import type { WebServers } from './web-servers.js';
import type { Web } from './web-of-sites.js';

export interface Serving {
  readonly failures: readonly Failure[];
  /** Why no site is served. Null if nginx is running. */
  readonly withoutNginx: string | null;
  /** Why the nginx of a working store is not running, by the store's name. */
  readonly withoutStoreNginx: ReadonlyMap<string, string>;
  /** Why no site can run PHP. Null if the launcher is running or no site needs it. */
  readonly withoutPhp: string | null;
  /** The error message for each site whose change nginx rejected or whose PHP does not start, by user name. */
  readonly refused: ReadonlyMap<string, string>;
  /** Why nginx still serves a site with its former configuration, by user name. */
  readonly outdated: ReadonlyMap<string, string>;
}

/** Configures nginx and PHP-FPM, in an order that never lets nginx send a request to a server that does not exist. */
export class SiteServing {
  /** The names of the programs that the launcher last got. */
  private launched: ReadonlySet<string> | null = null;
  /** The sites in the last configuration that passed nginx's test. */
  private tested: readonly WebSite[] = [];
  /** The sites in the last configuration that nginx is known to have loaded. */
  private accepted: readonly WebSite[] = [];

  constructor(
    private readonly servers: WebServers,
    private readonly pools: PhpPools,
    private readonly links: PhpSocketLinks,
    private readonly places: WebPlaces,
    private readonly clock: Clock,
    private readonly listNameServers: () => readonly string[],
  ) {}

  async serve(
    web: Web,
    steps: string[],
    challenges?: ChallengesSection,
    proxies?: readonly ServedProxy[],
    tools?: readonly FrontTool[],
  ): Promise<Serving> {
    const { front, launcher } = this.servers;
    if (!(await this.servers.hasOpenReload())) this.accepted = this.tested;
    const users = web.pools.map(({ user }) => user);
    const launched = new Set([...users, ...web.apaches.map(({ user }) => apacheNameOf(user))]);
    const ofPhp: Failure[] = [];
    const startPools = async (): Promise<void> => {
      if (launched.size === 0) return launcher.end();
      ofPhp.push(...(await start(launcher, await this.pools.write(web.pools, web.apaches), steps)));
    };
    // Start new pools before nginx uses them, and remove old pools only after nginx has stopped using them.
    const added = [...launched].filter((name) => this.launched?.has(name) !== true);
    const isGrowing = this.launched === null || added.length > 0;
    if (isGrowing) {
      await startPools();
      if (await launcher.isRunning()) await until(() => this.pools.areListening(added), PHP_GRACE_SECONDS, this.clock);
    }
    await this.links.point(users, web.waiting);
    const ofStores = await this.startStoreServers(web, steps);
    const nginx = renderFrontNginx(web.sites, this.places, challenges, proxies, tools);
    const ofFront = await start(front, nginx.text, steps, nginx.siteOfLine);
    const ofNginx = [...ofStores.failures, ...ofFront];
    if (!isGrowing) await startPools();
    await this.servers.endSharedPhp();
    await this.links.keep(users);
    await this.pools.keep(launched);
    this.launched = launched;
    const outdated = new Map(this.refusedByNginx(web.sites, ofNginx));
    return {
      failures: [...ofNginx, ...ofPhp],
      refused: new Map([...(await this.pools.readFailures()), ...outdated]),
      outdated,
      withoutNginx: await explainAbsence(front, ofFront),
      withoutStoreNginx: ofStores.absences,
      withoutPhp: launched.size === 0 ? null : await explainAbsence(launcher, ofPhp),
    };
  }

  /**
   * Stops the nginx of each store without sites. Call this after the waiting requests have been released, because those
   * of a moved site are open in the nginx of its former store.
   */
  async stopUnusedStoreServers({ sites, moving }: Web): Promise<void> {
    if (moving.size === 0) await this.servers.stores.keep(new Set(sites.map(({ store }) => store)));
  }

  forget(): void {
    this.launched = null;
    this.tested = [];
    this.accepted = [];
  }

  /**
   * Finds the sites that a rejected configuration would have changed. After the agent starts, the accepted state is
   * unknown, so all sites count.
   */
  private refusedByNginx(wanted: readonly WebSite[], failures: readonly Failure[]): [string, string][] {
    const refusal = failures.find(({ subject }) => subject.startsWith('nginx'));
    if (refusal === undefined) {
      this.tested = wanted;
      return [];
    }
    const taken = new Map(this.accepted.map((site) => [site.user, site]));
    return wanted
      .filter((site) => !isDeepStrictEqual(site, taken.get(site.user)))
      .map(({ user }) => [user, refusal.message]);
  }

  /** A site that moves is known to the nginx of every store, so that the front can switch at any moment. */
  private async startStoreServers(
    { sites, moving }: Web,
    steps: string[],
  ): Promise<{ readonly failures: readonly Failure[]; readonly absences: ReadonlyMap<string, string> }> {
    const failures: Failure[] = [];
    const absences = new Map<string, string>();
    for (const [store, state] of new Map(sites.map((site) => [site.store, site.storeState]))) {
      const [server, checker] = this.servers.stores.serversOf(store);
      // An nginx that started now would keep seeing the empty mount point.
      if (state !== 'working' && !(await server.isRunning())) continue;
      const own = sites.filter((site) => site.store === store || moving.has(site.user));
      const program = await renderCheckerProgram(store, this.places, this.listNameServers());
      const ofChecker = await start(checker, program, steps);
      const ofServer = await start(server, renderStoreNginx(store, own, this.places), steps);
      const absence = (await explainAbsence(server, ofServer)) ?? (await explainAbsence(checker, ofChecker));
      failures.push(...ofChecker, ...ofServer);
      if (absence !== null) absences.set(store, absence);
    }
    return { failures, absences };
  }
}

async function start(
  server: WebServer,
  text: string,
  steps: string[],
  siteOfLine: (line: number) => string | null = () => null,
): Promise<Failure[]> {
  const { name } = server;
  const { hasChanged, objection } = await server.configure(text);
  if (hasChanged) steps.push(`${name}: new configuration`);
  const failures = await server.start();
  if (objection === null) return [...failures];
  // nginx prints its warnings first, and they also name lines of the configuration.
  const error = /^.*\[emerg\].*/m.exec(objection)?.[0] ?? objection;
  const site = siteOfLine(Number(/\.conf:(\d+)/.exec(error)?.[1] ?? 0));
  const what = site === null ? 'the sites' : `the site ${site}`;
  const message = `${name} rejected the new configuration of ${what} and keeps the previous one: ${error}`;
  return [{ subject: name, message }, ...failures];
}

async function explainAbsence(server: WebServer, failures: readonly Failure[]): Promise<string | null> {
  if (await server.isRunning()) return null;
  return failures.at(-1)?.message ?? `${server.name} is not running`;
}
