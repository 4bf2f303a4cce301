import { createHash } from 'node:crypto';
import {
  CRON_CATCH_UP_SECONDS,
  CRON_OUTPUT_BYTES,
  CRON_TIME_LIMIT_MAX_SECONDS,
  type ServedSite,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { CommandLine, CronRunners, JobRun, Runner, RunnerLog, RunnerOrder } from '#libs/host';
import type { EffectSink } from '../../machine-state/pending-effects.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import type { StoreStates } from '../../storage/store-states.js';
import { CronCalendar, listSiteJobs, mustStop, type SiteJob } from './cron-calendar.js';
import { describeLostRuns, describeOwnRun, describeRun, type RunReport } from './run-reports.js';

export interface CronSchedulerOptions {
  /** This node and the sites that it serves. Null if it is no member of a cluster. */
  readonly node: () => { readonly nodeId: string; readonly sites: readonly ServedSite[] } | null;
  readonly runners: CronRunners;
  readonly stores: StoreStates;
  /** The directory with a link to each site's home directory. */
  readonly www: string;
  readonly inSandbox: (user: string, command: CommandLine) => CommandLine;
  readonly report: (run: RunReport) => void;
  /** Resolves when the reports so far would survive a crash of the agent. */
  readonly reportsSaved: () => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

/** A run that this node will try to claim, or whose progress on another node it will check. */
interface Attempt {
  readonly run: JobRun;
  readonly mode: RunnerOrder['mode'];
  readonly notBeforeMs: number;
  /** Why the run has not been claimed so far. */
  obstacle: string | null;
}

interface Active {
  readonly runner: Runner;
  readonly mode: Attempt['mode'];
  /** What has been reported. After the end of a run, its runner stays for as long as it has background processes. */
  reported: 'nothing' | 'start' | 'end';
  reportedOutput?: string | null;
}

const TICK_MS = 1000;
/**
 * The nodes try a run at different moments within this time, which spreads the jobs over them. A node's delay is the
 * same for all runs of a job, so that a job which takes most of its interval is not skipped.
 */
const SPREAD_MS = { schedule: 8000, request: 2000 } as const;
const RETRY_MS = 15_000;
const CHECK_MS = 30_000;
const GIVE_UP_SECONDS = { claim: CRON_CATCH_UP_SECONDS, check: 2 * CRON_TIME_LIMIT_MAX_SECONDS } as const;
/** Limits the runners that wait for a store, so that a hung NFS server does not make them pile up. */
const MAX_CLAIMING = 100;

const keyOf = ({ jobId, dueMs, trigger }: JobRun): string => `${jobId} ${dueMs} ${trigger}`;

/**
 * Runs the sites' cron jobs without the manager. Every app server tries every due run, and a claim on the site's store
 * lets exactly one of them have it. The other nodes check on the run until it ends, and report it if it is lost.
 */
export class CronScheduler {
  private readonly calendar: CronCalendar;
  private readonly loop: WakeableLoop;
  private readonly attempts = new Map<string, Attempt>();
  private readonly active = new Map<string, Active>();

  constructor(private readonly options: CronSchedulerOptions) {
    const { clock, log } = options;
    this.calendar = new CronCalendar(log);
    this.loop = new WakeableLoop({ name: 'cron', intervalMs: TICK_MS, clock, log, work: () => this.tick() });
  }

  async load(): Promise<void> {
    for (const runner of await this.options.runners.findLeftovers()) {
      this.active.set(keyOf(runner.run), { runner, mode: 'check', reported: 'nothing' });
    }
  }

  start(): void {
    this.loop.start();
  }

  /** Starts no more runs. Runs in progress continue, and the next agent reports them. */
  stop(): Promise<void> {
    return this.loop.stop();
  }

  /** Makes the confirmation of a new document wait until the runs that it stops have ended. */
  expectStops(effects: EffectSink): void {
    if (this.active.size === 0) return;
    const jobs = new Map(listSiteJobs(this.options.node()?.sites ?? []).map(({ job }) => [job.id, job]));
    const stopping = [...this.active].filter(([, { runner }]) => mustStop(runner.run, jobs.get(runner.run.jobId)));
    if (stopping.length === 0) return;
    void this.loop.wake();
    effects.expect('A run of a cron job has not stopped yet.', () => !stopping.some(([key]) => this.active.has(key)));
  }

  async tick(): Promise<void> {
    const node = this.options.node();
    if (node === null) return;
    const { nodeId, sites } = node;
    this.calendar.update(sites);
    await this.collect(nodeId);
    this.plan(await this.calendar.takeDueRuns(this.nowMs()), nodeId);
    let freeSlots = MAX_CLAIMING - [...this.active.values()].filter(({ reported }) => reported === 'nothing').length;
    for (const [key, attempt] of this.attempts) {
      const found = this.calendar.find(attempt.run.jobId);
      if (found === undefined || mustStop(attempt.run, found.job)) this.attempts.delete(key);
      else if (this.nowMs() - attempt.run.dueMs > GIVE_UP_SECONDS[attempt.mode] * 1000) this.giveUp(attempt);
      else if (attempt.notBeforeMs <= this.nowMs() && !this.active.has(key)) {
        attempt.obstacle = this.findObstacle(found.site, freeSlots);
        if (attempt.obstacle !== null) continue;
        freeSlots -= 1;
        await this.launch(attempt, found, nodeId);
      }
    }
  }

  /** A new scheduled run replaces the job's waiting one, so that a job does not run many times in a row after an outage. */
  private plan(due: readonly JobRun[], nodeId: string): void {
    const scheduledJobIds = new Set(due.filter(({ trigger }) => trigger === 'schedule').map(({ jobId }) => jobId));
    for (const attempt of this.attempts.values()) {
      const { jobId, trigger } = attempt.run;
      if (attempt.mode === 'claim' && trigger === 'schedule' && scheduledJobIds.has(jobId)) this.giveUp(attempt);
    }
    for (const run of due) {
      const hash = createHash('sha256').update(`${nodeId} ${run.jobId}`).digest().readUInt32BE();
      // A request has the manager's time, which may be ahead of this node's clock.
      const notBeforeMs = Math.min(run.dueMs, this.nowMs()) + (hash % SPREAD_MS[run.trigger]);
      this.attempts.set(keyOf(run), { run, mode: 'claim', notBeforeMs, obstacle: null });
    }
  }

  private findObstacle(site: ServedSite, freeSlots: number): string | null {
    if (site.awaitsRecovery === true) return 'The data of the site had not been recovered yet.';
    if (site.state === 'paused') return 'The site was paused for a move or a restore.';
    const trouble = this.options.stores.troubleWith(site.store);
    return trouble ?? (freeSlots > 0 ? null : 'Too many cron jobs were waiting for their stores.');
  }

  private async launch({ run, mode }: Attempt, { site, job }: SiteJob, nodeId: string): Promise<void> {
    const { runners, www, inSandbox } = this.options;
    this.attempts.delete(keyOf(run));
    try {
      const runner = await runners.start({
        run,
        mode,
        nodeId,
        home: `${www}/${site.user}`,
        command: job.command,
        timeZone: job.timeZone,
        timeLimitSeconds: job.timeLimitSeconds,
        outputBytes: CRON_OUTPUT_BYTES,
        inSandbox: (command) => inSandbox(site.user, command),
      });
      this.active.set(keyOf(run), { runner, mode, reported: 'nothing' });
    } catch (error) {
      this.retry(run, mode, RETRY_MS, messageOf(error));
    }
  }

  private async collect(nodeId: string): Promise<void> {
    const { runners, reportsSaved } = this.options;
    const exited: Runner[] = [];
    for (const [key, active] of this.active) {
      const { runner } = active;
      const { isAlive, log } = await runners.inspect(runner);
      const isOwn = log.stage === 'claimed' || log.stage === 'skipped';
      if (isOwn || !isAlive) this.reportProgress(active, log, isAlive, isOwn ? nodeId : null);
      if (isAlive) {
        const { job } = this.calendar.find(runner.run.jobId) ?? {};
        if (log.startedMs !== null && mustStop(runner.run, job)) await runners.stop(runner);
        continue;
      }
      this.active.delete(key);
      exited.push(runner);
      if (!isOwn) this.followUp(active, log);
    }
    // Until then, a runner's log is the only record of its run.
    if (exited.length > 0) await reportsSaved();
    for (const runner of exited) await runners.forget(runner);
  }

  /** `ownerId` is this node's id if it has claimed the run, and null otherwise. */
  private reportProgress(active: Active, log: RunnerLog, isAlive: boolean, ownerId: string | null): void {
    const { report } = this.options;
    const { run } = active.runner;
    const progress = isAlive && log.end === null && log.stage !== 'skipped' ? 'start' : 'end';
    const hasNewOutput = log.outputSoFar !== null && log.outputSoFar !== active.reportedOutput;
    if (progress === active.reported && !hasNewOutput) return;
    if (active.reported === 'nothing') for (const lost of describeLostRuns(run, log)) report(lost);
    if (ownerId !== null) report(describeOwnRun(run, log, isAlive, ownerId));
    active.reported = progress;
    active.reportedOutput = log.outputSoFar;
  }

  private followUp({ runner: { run }, mode }: Active, log: RunnerLog): void {
    if (log.stage === 'undecided') this.retry(run, mode, RETRY_MS, log.errors.join('\n') || 'The runner was killed.');
    else if (log.busy.some(({ dueMs, trigger }) => dueMs === run.dueMs && trigger === run.trigger))
      this.retry(run, 'check', CHECK_MS, null);
  }

  private retry(run: JobRun, mode: Attempt['mode'], afterMs: number, obstacle: string | null): void {
    if (this.attempts.has(keyOf(run))) return;
    this.attempts.set(keyOf(run), { run, mode, notBeforeMs: this.nowMs() + afterMs, obstacle });
  }

  /** Another node may have had the run all the same. The manager then prefers that node's report. */
  private giveUp({ run, mode, obstacle }: Attempt): void {
    this.attempts.delete(keyOf(run));
    if (mode === 'claim' && obstacle !== null) this.options.report(describeRun(run, 'missed', null, obstacle));
  }

  private nowMs(): number {
    return this.options.clock.now().getTime();
  }
}
