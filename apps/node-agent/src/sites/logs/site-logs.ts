import { join } from 'node:path';
import { z } from 'zod';
import {
  dailyTraffic,
  type ServedSite,
  type SiteLogAnswer,
  type SiteLogQuestion,
  type SiteTrafficAnswer,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type AccessEntry, type LogEntry, parseAccessLine, parseErrorLine } from '#libs/sites';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import { FollowedLog, logPosition } from './followed-log.js';
import { type CollectedLog, LogFiles } from './log-files.js';
import { TrafficTotals } from './traffic-totals.js';

export interface SiteLogsOptions {
  /** nginx's log directory. */
  readonly directory: string;
  /** Undefined while this node serves no sites. */
  readonly sites: () => readonly ServedSite[] | undefined;
  readonly onRequests?: (site: ServedSite, requests: readonly AccessEntry[]) => void;
  readonly clock: Clock;
  readonly log: Log;
}

/** The positions and the totals are saved together, so that no request is counted twice after a crash. */
const savedState = z.object({ access: logPosition, error: logPosition, totals: z.array(dailyTraffic) });
const STATE_FILE = 'collected.json';
const COLLECT_MS = 5000;
const SAVE_MS = 60_000;
/** A backlog is read over several rounds, so that a question or a stop does not wait for all of it. */
const CHUNKS_PER_ROUND = 40;

interface SiteIndex {
  readonly sites: readonly ServedSite[];
  readonly byUser: ReadonlyMap<string, ServedSite>;
  readonly byDomain: ReadonlyMap<string, ServedSite>;
}

/** Splits nginx's shared logs by site, counts each site's traffic, and answers the manager's questions about both. */
export class SiteLogs {
  private readonly state: StateDirectory;
  private readonly files: LogFiles;
  private readonly followed: Readonly<Record<CollectedLog, FollowedLog>>;
  private readonly loop: WakeableLoop;
  private traffic = new TrafficTotals();
  private index: SiteIndex | null = null;
  private hasBacklog = false;
  private canWrite = true;
  private unsavedSinceMs: number | null = null;

  constructor(private readonly options: SiteLogsOptions) {
    const { directory, clock, log } = options;
    this.state = new StateDirectory(directory);
    this.files = new LogFiles(directory);
    this.followed = {
      access: new FollowedLog(join(directory, 'access.log')),
      error: new FollowedLog(join(directory, 'error.log')),
    };
    const intervalMs = (): number => (this.hasBacklog ? 0 : COLLECT_MS);
    this.loop = new WakeableLoop({ name: 'collecting logs', intervalMs, clock, log, work: () => this.collect() });
  }

  async load(): Promise<void> {
    try {
      const text = await this.state.read(STATE_FILE);
      if (text === null) return;
      const { access, error, totals } = savedState.parse(JSON.parse(text));
      [this.followed.access.position, this.followed.error.position] = [access, error];
      this.traffic = new TrafficTotals(totals);
    } catch (error) {
      this.options.log.warn('the traffic of the sites is counted again from the log', { error: messageOf(error) });
    }
  }

  start(): void {
    this.loop.start();
  }

  async stop(): Promise<void> {
    await this.loop.stop();
    if (this.unsavedSinceMs !== null) await this.tolerate(this.save());
  }

  async search(question: SiteLogQuestion): Promise<SiteLogAnswer> {
    await this.loop.wake();
    const site = this.options.sites()?.find(({ id }) => id === question.siteId);
    return { lines: site === undefined ? [] : await this.files.search(site.user, question) };
  }

  async listTraffic(cursor: string): Promise<SiteTrafficAnswer> {
    await this.loop.wake();
    return this.traffic.listChanged(cursor);
  }

  private async collect(): Promise<void> {
    this.hasBacklog = false;
    const sites = this.options.sites();
    if (sites === undefined) return;
    if (this.index?.sites !== sites) {
      this.index = indexSites(sites);
      await this.files.keep(this.index.byUser);
    }
    const { byUser, byDomain } = this.index;
    await this.follow('access', async (lines) => {
      const requests = lines.flatMap((line) => parseAccessLine(line) ?? []);
      for (const [site, own] of groupBySite(requests, ({ user }) => byUser.get(user))) {
        this.traffic.add(site.id, own);
        this.options.onRequests?.(site, own);
        await this.tolerate(this.files.append(site.user, 'access', own));
      }
    });
    await this.follow('error', async (lines) => {
      const errors = lines.flatMap((line) => parseErrorLine(line) ?? []);
      for (const [site, own] of groupBySite(errors, ({ host }) => findSiteOfHost(byDomain, host))) {
        await this.tolerate(this.files.append(site.user, 'error', own));
      }
    });
    const unsavedMs = this.options.clock.monotonicMs() - (this.unsavedSinceMs ?? Infinity);
    if (unsavedMs >= SAVE_MS) await this.tolerate(this.save());
  }

  private async follow(log: CollectedLog, take: (lines: readonly string[]) => Promise<void>): Promise<void> {
    for (let chunk = 0; chunk < CHUNKS_PER_ROUND; chunk++) {
      const lines = await this.followed[log].readLines();
      if (lines === null) return;
      this.unsavedSinceMs ??= this.options.clock.monotonicMs();
      await take(lines);
    }
    this.hasBacklog = true;
  }

  private async save(): Promise<void> {
    const { access, error } = this.followed;
    this.unsavedSinceMs = null;
    this.traffic.forgetOldDays(this.options.clock.now());
    const { totals } = this.traffic.listChanged('');
    await this.state.write(STATE_FILE, JSON.stringify({ access: access.position, error: error.position, totals }));
  }

  /** On a full disk, lines are dropped and the traffic is still counted. Only the first failure in a row is logged. */
  private async tolerate(write: Promise<void>): Promise<void> {
    try {
      await write;
      this.canWrite = true;
    } catch (error) {
      if (this.canWrite) this.options.log.warn('cannot write the logs of the sites', { error: messageOf(error) });
      this.canWrite = false;
    }
  }
}

/** If two sites have the same domain, nginx serves the first. */
const indexSites = (sites: readonly ServedSite[]): SiteIndex => ({
  sites,
  byUser: new Map(sites.map((site) => [site.user, site])),
  byDomain: new Map(sites.toReversed().flatMap((site) => site.domains.map((domain) => [domain, site]))),
});

/** Like nginx, prefers the exact name, and then the longest wildcard. */
function findSiteOfHost(byDomain: SiteIndex['byDomain'], host: string): ServedSite | undefined {
  const wildcards = [...host.slice(0, 253).matchAll(/\./g)].map(({ index }) => `*${host.slice(index)}`);
  return [host, ...wildcards].map((name) => byDomain.get(name)).find((site) => site !== undefined);
}

function groupBySite<Entry extends LogEntry>(
  entries: readonly Entry[],
  siteOf: (entry: Entry) => ServedSite | undefined,
): Map<ServedSite, Entry[]> {
  const groups = new Map<ServedSite, Entry[]>();
  for (const entry of entries) {
    const site = siteOf(entry);
    if (site === undefined) continue;
    const group = groups.get(site) ?? [];
    group.push(entry);
    groups.set(site, group);
  }
  return groups;
}
