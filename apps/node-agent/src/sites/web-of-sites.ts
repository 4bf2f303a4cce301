import { databaseSocketPath, type ServedSite } from '#libs/contracts';
import type { PhpPool, PhpSurroundings, SiteApache, SiteMode, StoreState, WebSite } from '#libs/sites';
import { isBeingMoved, servesCachedPages } from '../shared/site-states.js';
import { limitsOf } from './php/resource-limits.js';

export interface SiteCircumstances {
  /** Why a site cannot be served, by its id. */
  readonly faults: ReadonlyMap<string, string>;
  readonly stateOfStore: (store: string) => StoreState;
  /** Returns the path of the site's PHP-FPM, or null if its version is not installed. */
  readonly phpProgramOf: (site: ServedSite) => string | null;
  /** Returns null if the site does not use Apache, or if Apache is not installed. */
  readonly apacheOf: (site: ServedSite) => Pick<SiteApache, 'program' | 'key'> | null;
  readonly usesMailRelay: boolean;
  readonly hasPostfix?: boolean | undefined;
  /** The name of the cluster's own mail service, if it has one. */
  readonly mailHostName?: string | undefined;
  /** What a site's PHP has to know about its sandbox. By default, it has none. */
  readonly sandboxOf?: (site: ServedSite) => PhpSurroundings;
  /** Whether the site's certificate file has been written. */
  readonly hasCertificate: (siteId: string) => boolean;
}

export interface Web {
  readonly sites: readonly WebSite[];
  readonly pools: readonly PhpPool[];
  readonly apaches: readonly SiteApache[];
  /** The users of paused sites, whose PHP requests wait until the site resumes. */
  readonly waiting: readonly string[];
  /** The users of the sites that are about to move, or have just moved, to another store. */
  readonly moving: ReadonlySet<string>;
  /** Errors about domains that an earlier site already has, by the id of the later site. */
  readonly doubles: ReadonlyMap<string, string>;
}

/** Works out what nginx and PHP-FPM should serve, given the current state of the sites and their stores. */
export function webOfSites(served: readonly ServedSite[], circumstances: SiteCircumstances): Web {
  const owners = new Map<string, string>();
  const doubles = new Map<string, string>();
  const sites: WebSite[] = [];
  const pools: PhpPool[] = [];
  const apaches: SiteApache[] = [];
  const waiting: string[] = [];
  for (const site of served) {
    const domains = [...new Set(site.domains)].filter((domain) => {
      const owner = owners.get(domain);
      if (owner === undefined) owners.set(domain, site.user);
      else doubles.set(site.id, `${domain} already belongs to the site ${owner}; remove it from one of the two sites`);
      return owner === undefined;
    });
    const hasCertificate = site.tls !== null && circumstances.hasCertificate(site.id);
    const settings = site.phpSettings ?? {};
    const { uploadLimitMegabytes } = settings;
    const runsPrograms = site.state !== 'suspended' && !circumstances.faults.has(site.id);
    const apache = runsPrograms ? planApache(site, circumstances) : null;
    if (apache !== null) apaches.push(apache);
    sites.push({
      user: site.user,
      domains,
      mode: modeOf(site, circumstances),
      store: site.store,
      storeState: circumstances.stateOfStore(site.store),
      ...(servesCachedPages(site) ? { usesPageCache: true } : {}),
      certificate: hasCertificate ? site.id : null,
      redirect: site.tls?.redirect ?? false,
      uncoveredDomains: site.tls?.uncoveredDomains,
      acmeThumbprint: site.acmeThumbprint,
      // Drop `keepsFilesOpen` while a site is paused. A site is paused before it moves, and this makes nginx close the
      // files on the old store.
      ...(site.keepsFilesOpen === true && site.state === 'active' ? { keepsFilesOpen: true } : {}),
      ...(site.documentRoot === undefined ? {} : { documentRoot: site.documentRoot }),
      ...(uploadLimitMegabytes === undefined ? {} : { uploadLimitMegabytes }),
      ...planShortTags(site, circumstances),
      ...(apache === null ? {} : { apache }),
      ...planMailClients(site, circumstances),
      requestSettings: site.requestSettings,
      redirects: site.redirects,
      protectedDirectories: site.protectedDirectories,
    });
    // A site keeps its PHP pool while it is paused or its store is unavailable, so that the requests that wait for
    // it are not lost.
    const runsPhp = site.php && runsPrograms;
    const program = circumstances.phpProgramOf(site);
    if (!runsPhp || program === null) continue;
    const database =
      site.databaseServiceId === undefined ? {} : { databaseSocket: databaseSocketPath(site.databaseServiceId) };
    pools.push({
      user: site.user,
      uid: site.uid,
      program,
      workers: limitsOf(site).phpWorkers,
      settings,
      hasShortTags: site.hasShortTags,
      usesMailRelay: circumstances.usesMailRelay,
      hasPostfix: circumstances.hasPostfix,
      ...database,
      ...circumstances.sandboxOf?.(site),
    });
    if (site.state === 'paused') waiting.push(site.user);
  }
  const moving = new Set(served.filter(isBeingMoved).map(({ user }) => user));
  return { sites, pools, apaches, waiting, moving, doubles };
}

function planShortTags(site: ServedSite, { phpProgramOf }: SiteCircumstances): Pick<WebSite, 'shortTagsFromPhp'> {
  const version = site.php && site.hasShortTags !== true ? /[\d.]+$/.exec(phpProgramOf(site) ?? '')?.[0] : undefined;
  return version === undefined ? {} : { shortTagsFromPhp: version };
}

const planMailClients = (
  { mailDomains: domains }: ServedSite,
  { mailHostName: hostName }: SiteCircumstances,
): Pick<WebSite, 'mail'> => (domains === undefined || hostName === undefined ? {} : { mail: { hostName, domains } });

function planApache(site: ServedSite, { apacheOf }: SiteCircumstances): SiteApache | null {
  const apache = apacheOf(site);
  if (apache === null) return null;
  const { user, uid, php, documentRoot, requestSettings, protectedDirectories } = site;
  const { processes, phpWorkers } = limitsOf(site);
  // Threads count against the limit on processes, twice while Apache is replaced.
  const threads = Math.min(phpWorkers * 2, Math.ceil(processes / 8));
  return { ...apache, user, uid, threads, hasPhp: php, documentRoot, requestSettings, protectedDirectories };
}

function modeOf(site: ServedSite, { faults, phpProgramOf }: SiteCircumstances): SiteMode {
  const { id, state, php } = site;
  if (state === 'suspended') return 'suspended';
  if (site.awaitsRecovery === true || site.isClosed === true || faults.has(id)) return 'unavailable';
  if (!php) return 'static';
  return phpProgramOf(site) === null ? 'paused' : 'php';
}
