import { readFile, rm } from 'node:fs/promises';
import { listListenAddresses, type MailPlaces, type MailPlan } from '#libs/mail';
import type { Term } from '#libs/redundancy';
import type { EffectSink } from '../machine-state/pending-effects.js';
import type { Clock } from '../shared/clock.js';
import { replaceFile } from '../shared/run-files.js';
import { findFullSites } from './free-space.js';
import type { MailQueue } from './mail-queue.js';
import type { MailServers } from './mail-servers.js';
import type { MailboxUsage } from './mailbox-usage.js';
import { removeStaleLocks, STALE_LOCK_MS } from './stale-locks.js';

const PROGRAMS = ['dovecot', 'postfix'] as const;
/**
 * When the queue is flushed after a start. The second time is for the messages that a dead holder had locked, which the
 * NFS server releases only when that node's lease has ended.
 */
const FLUSH_AFTER_MS = [0, 30_000];
/**
 * When stale locks are removed after a start. The first search misses a former holder's lock that is dated after the
 * start, as happens if the NFS server's clock is ahead. By the second search, that lock is old enough.
 */
const UNLOCK_AFTER_MS = [0, STALE_LOCK_MS + 60_000];
/** A site can also be restored while the service runs. */
const UNLOCK_MS = 3_600_000;
/** After a start, the regular checks of the queue and the mailboxes wait, so that the waiting senders go first. */
const CHECK_AFTER_MS = 5000;
const COUNT_MS = 60_000;
const MEASURE_MS = 15 * 60_000;
/** Smaller steps cause no reload of Dovecot, because its wait is then as short as the reload. */
const TOLERATED_CLOCK_STEP_MS = 3000;

/** Postfix and Dovecot must restart if one of these changes: their addresses, the queue's store or the host name. */
const placementOf = (service: MailPlan['service']): string =>
  `${listListenAddresses(service).join()} ${service.store.name} ${service.hostName}`;

export interface MailHolderParts {
  readonly servers: MailServers;
  readonly queue: MailQueue;
  readonly usage: Pick<MailboxUsage, 'measureAll'>;
  readonly places: MailPlaces;
  readonly clock: Clock;
}

/** Runs Postfix and Dovecot while this node is the only mail node, or holds the role of the mail service. */
export class MailHolder {
  /** Null until the queue has been counted. */
  queuedCount: number | null = null;
  isActive = false;
  /** Moving the role would not help with this, because every node uses the same store. */
  isQueueFull = false;
  /** The names of the sites whose mail must be refused, because it would pile up in the queue that all sites share. */
  fullSites: readonly string[] = [];
  /** While the queue cannot be attached, Dovecot is not started early, or it would restart at every attempt. */
  private hasQueueFailed = false;
  /** What the programs were started with. Null on a standby. */
  private placement: string | null = null;
  /**
   * The monotonic time at which this agent started Postfix and Dovecot. If they survived a restart of the agent, it
   * stays at minus infinity, so that none of their locks counts as older than their start.
   */
  private startedAtMs = -Infinity;
  private flushesAtMs: number[] = [];
  private unlocksAtMs: number[] = [];
  private countAtMs = 0;
  private measureAtMs = 0;
  /** The time of day minus the monotonic time, which changes only when the clock is set. Null on a standby. */
  private clockOffsetMs: number | null = null;

  constructor(private readonly parts: MailHolderParts) {}

  /** Resolves when the programs answer. Programs that an earlier agent has started are not interrupted. */
  async activate(
    service: MailPlan['service'],
    { signal, finishStep }: Pick<Term, 'signal' | 'finishStep'>,
  ): Promise<void> {
    const { servers, clock } = this.parts;
    const trouble = await this.keepRunning(service, finishStep);
    if (trouble !== null) throw new Error(trouble);
    for (const program of PROGRAMS) await servers.waitForAnswer(program, signal);
    finishStep?.('Start the mail servers');
    this.isActive = true;
    this.flushesAtMs = FLUSH_AFTER_MS.map((delayMs) => clock.monotonicMs() + delayMs);
    this.unlocksAtMs = UNLOCK_AFTER_MS.map((delayMs) => clock.monotonicMs() + delayMs);
    const hasStartedPrograms = Number.isFinite(this.startedAtMs);
    this.countAtMs = this.measureAtMs = clock.monotonicMs() + (hasStartedPrograms ? CHECK_AFTER_MS : 0);
  }

  /** Returns why mail is not being served, or null. */
  async serve(plan: MailPlan): Promise<string | null> {
    const trouble = await this.keepRunning(plan.service);
    await this.reloadAfterClockStep();
    const [silence] = PROGRAMS.flatMap((program) => this.parts.servers.findTrouble(program) ?? []);
    this.startUpkeep(plan);
    return trouble ?? silence?.reason ?? null;
  }

  async deactivate(): Promise<void> {
    [this.isActive, this.isQueueFull, this.queuedCount] = [false, false, null];
    this.fullSites = [];
    this.placement = null;
    this.clockOffsetMs = null;
    await this.parts.servers.stopServing();
  }

  /** Makes the answer to the manager wait if the next call of `serve` has to restart the programs for these settings. */
  expectRestartFor(service: MailPlan['service'], effects: EffectSink): void {
    const [{ servers }, wanted] = [this.parts, placementOf(service)];
    if (this.placement === null || this.placement === wanted) return;
    effects.expect('The mail servers have not restarted yet.', async () => {
      if (this.placement !== wanted) return this.placement === null;
      return (await servers.isAnswering('dovecot')) && servers.isAnswering('postfix');
    });
  }

  private async keepRunning(service: MailPlan['service'], finishStep?: Term['finishStep']): Promise<string | null> {
    const { servers, places, clock } = this.parts;
    const [record, placement] = [`${places.run}/placement`, placementOf(service)];
    const isSame = (await readFile(record, 'utf8').catch(() => null)) === placement;
    if (!isSame || (!this.isActive && !(await servers.isRunning('postfix')))) {
      await rm(record, { force: true });
      await servers.stopServing();
      this.startedAtMs = clock.monotonicMs();
      await this.attachQueue(service);
      finishStep?.('Wait for the store, and check the queue');
      await replaceFile(record, placement);
    }
    this.placement = placement;
    return servers.serve(service);
  }

  /** The queue waits for its store, which often fails over at the same time. The other programs start meanwhile. */
  private async attachQueue(service: MailPlan['service']): Promise<void> {
    const { servers, queue } = this.parts;
    const starting = this.hasQueueFailed ? null : servers.startWithoutQueue(service);
    try {
      await queue.attach(service).finally(() => starting);
      this.hasQueueFailed = false;
    } catch (error) {
      this.hasQueueFailed = true;
      await servers.stopServing();
      throw error;
    }
  }

  /**
   * When the clock is set back, Dovecot starts no new process until the lost time has passed, for at most three
   * minutes. A reload ends that wait.
   */
  private async reloadAfterClockStep(): Promise<void> {
    const { servers, clock } = this.parts;
    const offsetMs = clock.now().getTime() - clock.monotonicMs();
    const stepBackMs = (this.clockOffsetMs ?? offsetMs) - offsetMs;
    this.clockOffsetMs = offsetMs;
    if (stepBackMs > TOLERATED_CLOCK_STEP_MS) await servers.reload('dovecot');
  }

  /** Flushes and measures the queue, and ends stuck deliveries, in the background. A failure waits for the next turn. */
  private startUpkeep(plan: MailPlan): void {
    const { servers, queue, clock } = this.parts;
    const nowMs = clock.monotonicMs();
    if ((this.flushesAtMs[0] ?? Infinity) <= nowMs) {
      this.flushesAtMs.shift();
      queue.change({ action: 'retry', queueId: null }).catch(() => undefined);
    }
    const [unlockAtMs = Infinity, nextUnlockAtMs = nowMs + UNLOCK_MS] = this.unlocksAtMs;
    if (unlockAtMs <= nowMs) {
      this.unlocksAtMs = [nextUnlockAtMs];
      void removeStaleLocks(plan, nowMs - this.startedAtMs);
    }
    if (this.measureAtMs <= nowMs) {
      this.measureAtMs = nowMs + MEASURE_MS;
      void this.parts.usage.measureAll(plan);
    }
    if (this.countAtMs > nowMs) return;
    this.countAtMs = nowMs + COUNT_MS;
    void Promise.allSettled([
      queue.measure().then(async ({ total, bytesByDomain }) => {
        this.queuedCount = total;
        this.fullSites = await findFullSites(plan, bytesByDomain);
      }),
      queue.hasSpace(plan.service).then((hasSpace) => (this.isQueueFull = !hasSpace)),
      queue.flushIfPostdated(plan.service),
      servers.endStuckDeliveries(),
    ]);
  }
}
