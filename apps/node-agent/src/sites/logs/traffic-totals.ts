import { randomUUID } from 'node:crypto';
import { type DailyTraffic, type SiteTrafficAnswer, TRAFFIC_DAYS_ON_NODE } from '#libs/contracts';
import type { AccessEntry } from '#libs/sites';

const DAY_MS = 86_400_000;

const dayOf = (atMs: number): string => new Date(atMs).toISOString().slice(0, 10);

/** The requests and bytes that this node has served for each site on each of the last days. */
export class TrafficTotals {
  /** A cursor from an earlier run of the agent is not comparable, so its sender gets all totals. */
  private readonly runId = randomUUID();
  private revision = 0;
  private readonly days = new Map<string, { readonly total: DailyTraffic; revision: number }>();

  constructor(totals: readonly DailyTraffic[] = []) {
    for (const total of totals) this.days.set(`${total.siteId} ${total.day}`, { total, revision: 0 });
  }

  add(siteId: string, requests: readonly AccessEntry[]): void {
    this.revision += 1;
    let [dayNumber, total]: [number, DailyTraffic | null] = [0, null];
    for (const { atMs, receivedBytes, sentBytes, cacheResult } of requests) {
      if (total === null || Math.floor(atMs / DAY_MS) !== dayNumber) {
        [dayNumber, total] = [Math.floor(atMs / DAY_MS), this.touch(siteId, dayOf(atMs))];
      }
      total.requests += 1;
      total.receivedBytes += receivedBytes;
      total.sentBytes += sentBytes;
      if (cacheResult === undefined) continue;
      total.pageRequests = (total.pageRequests ?? 0) + 1;
      total.cacheHits = (total.cacheHits ?? 0) + Number(cacheResult === 'hit');
    }
  }

  /** Returns the totals that have changed since the answer with this cursor. */
  listChanged(cursor: string): SiteTrafficAnswer {
    const [runId, revision] = cursor.split(' ');
    const known = runId === this.runId ? Number(revision) : -1;
    return {
      cursor: `${this.runId} ${this.revision}`,
      totals: [...this.days.values()].filter((one) => one.revision > known).map(({ total }) => ({ ...total })),
    };
  }

  forgetOldDays(now: Date): void {
    const oldest = dayOf(now.getTime() - TRAFFIC_DAYS_ON_NODE * DAY_MS);
    for (const [key, { total }] of this.days) if (total.day < oldest) this.days.delete(key);
  }

  private touch(siteId: string, day: string): DailyTraffic {
    const key = `${siteId} ${day}`;
    const total = this.days.get(key)?.total ?? { siteId, day, requests: 0, receivedBytes: 0, sentBytes: 0 };
    this.days.set(key, { total, revision: this.revision });
    return total;
  }
}
