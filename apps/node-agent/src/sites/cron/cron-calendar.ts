import { setImmediate as nextTurn } from 'node:timers/promises';
import { CRON_CATCH_UP_SECONDS, findNextRun, type ServedCronJob, type ServedSite } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { JobRun } from '#libs/host';
import type { Log } from '../../shared/log.js';

export interface SiteJob {
  readonly site: ServedSite;
  readonly job: ServedCronJob;
}

interface Entry extends SiteJob {
  /** Undefined until it has been computed, and null if the schedule is never due. */
  nextMs: number | null | undefined;
  takenRequest: string | undefined;
}

const CATCH_UP_MS = CRON_CATCH_UP_SECONDS * 1000;

/** The jobs of the sites that are not suspended. */
export const listSiteJobs = (sites: readonly ServedSite[]): SiteJob[] =>
  sites.flatMap((site) => (site.state === 'suspended' ? [] : (site.cronJobs ?? []).map((job) => ({ site, job }))));

/** Whether a run must not start or continue. `job` is undefined if it was deleted, or its site was suspended. */
export const mustStop = (run: JobRun, job: ServedCronJob | undefined): boolean =>
  job === undefined || (job.stopRequestedAt !== undefined && run.dueMs <= Date.parse(job.stopRequestedAt));

/** Knows the jobs that may run, and which of their runs have become due. */
export class CronCalendar {
  private entries = new Map<string, Entry>();
  private sites: readonly ServedSite[] | null = null;
  private lastMs = Number.NEGATIVE_INFINITY;

  constructor(private readonly log: Pick<Log, 'warn'>) {}

  find(jobId: string): SiteJob | undefined {
    return this.entries.get(jobId);
  }

  update(sites: readonly ServedSite[]): void {
    if (sites === this.sites) return;
    this.sites = sites;
    const former = this.entries;
    this.entries = new Map();
    for (const { site, job } of listSiteJobs(sites)) {
      const known = former.get(job.id);
      const nextMs = known !== undefined && isSameSchedule(known.job, job) ? known.nextMs : undefined;
      this.entries.set(job.id, { site, job, nextMs, takenRequest: known?.takenRequest });
    }
  }

  /**
   * Returns the runs that have become due since the last call. If several runs of a job are due, as after a restart of
   * the agent, only the newest counts. A run may be returned again after the clock was set back; its claim on the
   * store keeps it from running twice.
   */
  async takeDueRuns(nowMs: number): Promise<JobRun[]> {
    const wasSetBack = nowMs < this.lastMs - CATCH_UP_MS;
    this.lastMs = nowMs;
    const due: JobRun[] = [];
    for (const entry of this.entries.values()) {
      const { site, job } = entry;
      if (wasSetBack) entry.nextMs = undefined;
      if (entry.nextMs === undefined || (entry.nextMs !== null && entry.nextMs <= nowMs)) {
        const dueMs = await this.advance(entry, nowMs);
        if (dueMs !== null) due.push({ siteId: site.id, jobId: job.id, dueMs, trigger: 'schedule' });
      }
      if (job.runRequestedAt !== undefined && job.runRequestedAt !== entry.takenRequest) {
        entry.takenRequest = job.runRequestedAt;
        const dueMs = Date.parse(job.runRequestedAt);
        if (nowMs - dueMs < CATCH_UP_MS) due.push({ siteId: site.id, jobId: job.id, dueMs, trigger: 'request' });
      }
    }
    return due;
  }

  /** Moves the job's next run into the future, and returns the newest run that it passed. */
  private async advance(entry: Entry, nowMs: number): Promise<number | null> {
    // Thousands of jobs are due in the same second, and the agent's leases must be renewed meanwhile.
    await nextTurn();
    const afterMs = entry.nextMs === undefined ? Date.parse(entry.job.scheduledSince) : (entry.nextMs ?? nowMs) - 1000;
    let newestMs: number | null = null;
    let nextMs = this.findNextMs(entry.job, Math.max(afterMs, nowMs - CATCH_UP_MS));
    while (nextMs !== null && nextMs <= nowMs) {
      newestMs = nextMs;
      nextMs = this.findNextMs(entry.job, nextMs);
    }
    entry.nextMs = nextMs;
    return newestMs;
  }

  private findNextMs({ id, schedule, timeZone }: ServedCronJob, afterMs: number): number | null {
    if (schedule === null) return null;
    try {
      return findNextRun(schedule, timeZone, new Date(afterMs))?.getTime() ?? null;
    } catch (error) {
      this.log.warn('this node cannot read the schedule of a cron job', { jobId: id, error: messageOf(error) });
      return null;
    }
  }
}

const isSameSchedule = (one: ServedCronJob, other: ServedCronJob): boolean =>
  one.schedule === other.schedule && one.timeZone === other.timeZone && one.scheduledSince === other.scheduledSince;
