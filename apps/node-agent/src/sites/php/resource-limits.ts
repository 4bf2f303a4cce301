import {
  DEFAULT_SITE_LIMITS,
  MAX_LIMIT_HITS,
  SITE_LIMIT_NAMES,
  type LimitHit,
  type ObservedPhp,
  type ServedSite,
  type SiteLimitName,
  type SiteLimits,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { MAIL_LIMIT_TAG, type CgroupCounters, type CgroupPort, type SitePort } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import { oneLine } from '../../shared/one-line.js';

const SAMPLE_MS = 5000;
/** With more sites, each is sampled less often. */
const SITES_PER_SAMPLE = 100;
const KEEP_HITS_MS = 24 * 3_600_000;
/** A site that stays at a limit changes the node's report only this often. */
const REPEAT_MS = 60_000;
/** What a site's PHP log says when the site reaches a limit that the kernel does not enforce. */
const LOG_LINES: Partial<Record<SiteLimitName, string>> = {
  phpWorkers: 'max_children setting',
  mailsPerHour: MAIL_LIMIT_TAG,
};
const NO_COUNTS: CgroupCounters = { memoryMegabytes: 0, cpuPercent: 0, processes: 0 };

export const limitsOf = ({ limits }: Pick<ServedSite, 'limits'>): SiteLimits =>
  ({ ...DEFAULT_SITE_LIMITS, ...limits }) as SiteLimits;

interface Watched {
  readonly siteId: string;
  /** The limits that the site's cgroup has, as JSON. Null if they still have to be set. */
  applied: string | null;
  counters: CgroupCounters;
  logBytes: number;
}

/** Sets the limits of each site's cgroup, and notices when a site reaches one of its limits. */
export class ResourceLimits {
  private readonly watched = new Map<string, Watched>();
  private hits: readonly LimitHit[] = [];
  private unenforcedBecause: string | null = null;
  private unsampled: string[] = [];
  private sampledAtMs = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly cgroups: CgroupPort,
    private readonly port: Pick<SitePort, 'readLog'>,
    private readonly logDirectory: string,
    private readonly clock: Clock,
  ) {}

  /** Gives a cgroup to each site, because each can run commands. Returns the error of each site that got none, by site id. */
  async apply(sites: readonly ServedSite[]): Promise<[string, string][]> {
    const users = new Set(sites.map(({ user }) => user));
    for (const user of this.watched.keys()) if (!users.has(user)) this.watched.delete(user);
    await this.cgroups.keep(users);
    this.unenforcedBecause = sites.length === 0 ? null : await this.cgroups.prepare();
    const faults: [string, string][] = [];
    for (const site of sites) {
      const watched = this.watched.get(site.user) ?? (await this.watch(site));
      const wanted = JSON.stringify(site.limits ?? {});
      if (this.unenforcedBecause !== null || watched.applied === wanted) continue;
      try {
        await this.cgroups.limit(site.user, limitsOf(site));
        watched.applied = wanted;
      } catch (error) {
        faults.push([site.id, `its limits cannot be set: ${messageOf(error)}`]);
      }
    }
    return faults;
  }

  /** The files through which a process joins the site's cgroup. Empty if the site has none. */
  cgroupFilesOf(user: string): readonly string[] {
    return this.unenforcedBecause === null && this.watched.has(user) ? this.cgroups.joinFiles(user) : [];
  }

  /** Checks the next few sites for limits that they have reached. Does nothing if it was called a moment ago. */
  async sample(): Promise<void> {
    if (this.clock.monotonicMs() - this.sampledAtMs < SAMPLE_MS) return;
    this.sampledAtMs = this.clock.monotonicMs();
    if (this.unsampled.length === 0) this.unsampled = [...this.watched.keys()];
    for (const user of this.unsampled.splice(0, SITES_PER_SAMPLE)) {
      const watched = this.watched.get(user);
      if (watched === undefined) continue;
      for (const limit of await this.findReached(user, watched)) this.record(watched.siteId, limit);
    }
    this.hits = this.hits.filter((hit) => this.ageOf(hit) < KEEP_HITS_MS);
  }

  report(): Pick<ObservedPhp, 'unenforcedBecause' | 'hits'> {
    const reason = this.unenforcedBecause;
    return { unenforcedBecause: reason === null ? null : oneLine(reason, 300), hits: [...this.hits] };
  }

  /** Starts from the present counts, because the time of what happened before the agent started is unknown. */
  private async watch({ id, user }: ServedSite): Promise<Watched> {
    const counters = (await this.cgroups.readCounters(user)) ?? NO_COUNTS;
    const { size } = await this.port.readLog(this.logOf(user), null);
    const watched = { siteId: id, applied: null, counters, logBytes: size };
    this.watched.set(user, watched);
    return watched;
  }

  private async findReached(user: string, watched: Watched): Promise<SiteLimitName[]> {
    const counters = this.unenforcedBecause === null ? await this.cgroups.readCounters(user) : null;
    // If somebody has removed the group, the next full check creates it again.
    if (counters === null) watched.applied = null;
    const before: Partial<SiteLimits> = watched.counters;
    const after: Partial<SiteLimits> = counters ?? NO_COUNTS;
    const { text, size } = await this.port.readLog(this.logOf(user), watched.logBytes);
    [watched.counters, watched.logBytes] = [counters ?? NO_COUNTS, size];
    return SITE_LIMIT_NAMES.filter((limit) => {
      const line = LOG_LINES[limit];
      return line === undefined ? (after[limit] ?? 0) > (before[limit] ?? 0) : text.includes(line);
    });
  }

  private record(siteId: string, limit: SiteLimitName): void {
    const former = this.hits.find((hit) => hit.siteId === siteId && hit.limit === limit);
    if (former !== undefined && this.ageOf(former) < REPEAT_MS) return;
    const others = this.hits.filter((hit) => hit !== former);
    this.hits = [{ siteId, limit, at: this.clock.now().toISOString() }, ...others].slice(0, MAX_LIMIT_HITS);
  }

  private ageOf({ at }: LimitHit): number {
    return this.clock.now().getTime() - Date.parse(at);
  }

  private logOf(user: string): string {
    return `${this.logDirectory}/${user}.log`;
  }
}
