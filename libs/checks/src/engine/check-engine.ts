import { HealthTracker, type HealthStatus, type ProbeResult } from '../health-tracker.js';
import { identityOf } from './check-identity.js';
import type { CheckEngineOptions, CheckScheduling, CheckTask } from './check-task.js';
import { DueHeap } from './due-heap.js';
import { HostSilence, SHORTEST_SILENCE_MS } from './host-silence.js';
import { askAgainMs, lastChanceMs } from './second-opinion.js';

/** The minimum pause between two probes, even when the timeout is longer than the interval. */
const PAUSE_MS = 20;
/** The first probes of new checks are staggered by this much, so that ten thousand checks do not start in one burst. */
const START_SPACING_MS = 0.1;
/** Probes that are due within this time start together. */
const TOGETHER_MS = 4;

/** A task that subscribes to the results of a probe. */
interface User {
  readonly key: string;
  readonly question: string;
  readonly tracker: HealthTracker;
  readonly addedMs: number;
  task: CheckTask;
  watch: Watch;
}

/** A repeating probe, shared by all tasks with an identical check. */
interface Watch {
  readonly identity: string;
  readonly task: CheckTask;
  readonly users: Set<User>;
  /** Start times of the probes that are still waiting for a reply, oldest first. */
  readonly pending: number[];
  /** `asked` is the number of probes since the last successful probe. `lastMs` is when the latest probe started. */
  asked: number;
  lastMs: number;
  /** When a probe last passed. */
  passedMs: number;
  /** The duration of the last probe that passed. */
  usualMs: number;
  /** When the probe runs next. A heap entry with another time is stale. */
  dueMs: number;
}

/**
 * Schedules many checks with one timer. Intervals are measured from start to start, and identical checks share one
 * probe. A server that fails a probe or is slow to reply is probed again sooner.
 */
export class CheckEngine implements CheckScheduling {
  private readonly users = new Map<string, User>();
  private readonly watches = new Map<string, Watch>();
  private readonly due = new DueHeap<Watch>();
  private readonly hosts: HostSilence | null;
  private timer: NodeJS.Timeout | null = null;
  private timerMs = Infinity;

  constructor(private readonly options: CheckEngineOptions) {
    const { dialer, monotonicMs, isOwnAddress } = options;
    this.hosts = dialer === undefined ? null : new HostSilence(dialer, monotonicMs, isOwnAddress);
  }

  sync(tasks: readonly CheckTask[]): string[] {
    const nowMs = this.options.monotonicMs();
    const wanted = new Set<string>();
    const newKeys: string[] = [];
    let started = 0;
    for (const task of tasks) {
      wanted.add(task.key);
      const former = this.users.get(task.key);
      if (this.addTask(task, nowMs, nowMs + started * START_SPACING_MS)) started += 1;
      if (this.users.get(task.key) !== former) newKeys.push(task.key);
    }
    for (const [key, user] of this.users) {
      if (wanted.has(key)) continue;
      this.users.delete(key);
      this.leave(user);
    }
    this.hosts?.keepOnly(new Set(tasks.flatMap((task) => hostOf(task) ?? [])));
    this.arm();
    return newKeys;
  }

  status(key: string): HealthStatus | null {
    return this.users.get(key)?.tracker.status ?? null;
  }

  async runNow(key: string): Promise<ProbeResult | null> {
    const user = this.users.get(key);
    return user === undefined ? null : this.probe(user.task);
  }

  stop(): void {
    this.users.clear();
    this.watches.clear();
    this.due.clear();
    this.disarm();
  }

  /** Returns true if a first probe was scheduled for `firstMs`. */
  private addTask(task: CheckTask, nowMs: number, firstMs: number): boolean {
    const { key, check, target } = task;
    const { question, probe } = identityOf(check, target);
    const known = this.users.get(key);
    if (known?.question === question) {
      known.task = task;
      known.tracker.retune(check);
      if (known.watch.identity === probe) return false;
      this.leave(known);
      return this.join(known, probe, firstMs);
    }
    if (known !== undefined) this.leave(known);
    const tracker = new HealthTracker(check, this.options.now(), task.initialState);
    const watch = this.watches.get(probe) ?? newWatch(probe, task);
    const user: User = { key, question, tracker, addedMs: nowMs, task, watch };
    this.users.set(key, user);
    return this.join(user, probe, firstMs);
  }

  private join(user: User, identity: string, firstMs: number): boolean {
    const watch = this.watches.get(identity) ?? newWatch(identity, user.task);
    this.watches.set(identity, watch);
    user.watch = watch;
    watch.users.add(user);
    // A new subscriber needs a result promptly. No extra probe is needed for that if a probe is running or already due.
    if (watch.pending.length > 0 || watch.dueMs <= firstMs) return false;
    this.schedule(watch, firstMs);
    return true;
  }

  private leave(user: User): void {
    user.watch.users.delete(user);
    if (user.watch.users.size === 0) this.watches.delete(user.watch.identity);
  }

  private schedule(watch: Watch, dueMs: number): void {
    watch.dueMs = dueMs;
    this.due.push(dueMs, watch);
  }

  private arm(): void {
    // Most probes finish before their early retry is due. Drop those stale entries so that the timer does not fire for
    // them.
    this.due.drop(({ dueMs, item }) => item.dueMs !== dueMs);
    const nextMs = this.due.nextMs;
    if (nextMs === null || nextMs >= this.timerMs) return;
    this.disarm();
    this.timerMs = nextMs;
    const waitMs = Math.max(0, Math.ceil(nextMs - this.options.monotonicMs()));
    this.timer = setTimeout(() => {
      this.timer = null;
      this.timerMs = Infinity;
      this.startDue();
      this.arm();
    }, waitMs);
  }

  private disarm(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    this.timerMs = Infinity;
  }

  private startDue(): void {
    const nowMs = this.options.monotonicMs();
    for (let next = this.due.pop(nowMs + TOGETHER_MS); next !== undefined; next = this.due.pop(nowMs + TOGETHER_MS)) {
      const { item: watch, dueMs } = next;
      if (watch.dueMs === dueMs && this.isWanted(watch)) void this.run(watch, nowMs);
    }
  }

  private async run(watch: Watch, startedMs: number): Promise<void> {
    const { monotonicMs } = this.options;
    watch.pending.push(startedMs);
    watch.asked += 1;
    watch.lastMs = startedMs;
    this.plan(watch, startedMs);
    if (this.awaitsOnlyTimeouts(watch, startedMs)) void this.askHost(watch, startedMs);
    const result = await this.probe(watch.task);
    const place = watch.pending.indexOf(startedMs);
    // Ignore a failure if a later probe has already passed.
    if (!this.isWanted(watch) || (place === -1 && !result.ok)) return;
    const nowMs = monotonicMs();
    if (result.ok) {
      watch.pending.splice(0, place + 1);
      watch.asked = watch.pending.length;
      watch.usualMs = nowMs - startedMs;
      watch.passedMs = nowMs;
      const host = hostOf(watch.task);
      if (host !== null) this.hosts?.noteHealthy(host);
    } else watch.pending.splice(place, 1);
    for (const user of [...watch.users]) this.recordResult(user, result, nowMs);
    if (!result.ok && mayHaveDied(watch)) void this.askHost(watch, nowMs);
    this.plan(watch, nowMs);
    this.arm();
  }

  /** Whether enough probes have been sent to take the server out, and at least the last two are unanswered. */
  private awaitsOnlyTimeouts(watch: Watch, nowMs: number): boolean {
    const isLongEnough = lastChanceMs(watch.task.check.timeoutMs) >= SHORTEST_SILENCE_MS;
    return watch.pending.length > 1 && isLongEnough && watch.asked === this.fallOf(watch, nowMs);
  }

  /**
   * Pings the server's host until the last probe is due, and records a failure if the host stays silent. The server thus
   * rides out nearly as long a network outage as with its probes alone.
   */
  private async askHost(watch: Watch, begunMs: number): Promise<void> {
    const host = hostOf(watch.task);
    if (host === null || this.hosts === null) return;
    const durationMs = Math.max(SHORTEST_SILENCE_MS, lastChanceMs(watch.task.check.timeoutMs));
    const isSilent = await this.hosts.isSilent(host, durationMs);
    if (!isSilent || !this.isWanted(watch) || watch.passedMs >= begunMs) return;
    const reason = `no answer from ${host}, not even to pings`;
    const result = { ok: false, reason, latencyMs: durationMs, raw: null, isUnreachable: true, isHostSilent: true };
    for (const user of [...watch.users]) this.recordResult(user, result, this.options.monotonicMs());
  }

  /**
   * Schedules the next probe: early while the server's health is in doubt, otherwise one interval after the last start.
   */
  private plan(watch: Watch, nowMs: number): void {
    const { check } = watch.task;
    const { asked, lastMs, usualMs, pending } = watch;
    const isPending = pending.length > 0;
    const fall = asked === 0 ? 0 : this.fallOf(watch, nowMs);
    const againMs = fall === 0 ? null : askAgainMs(check, { asked, lastMs, isPending, fall, usualMs });
    if (againMs !== null) this.schedule(watch, Math.max(againMs, nowMs + (isPending ? 0 : PAUSE_MS)));
    else if (isPending) watch.dueMs = Infinity;
    else {
      const rhythmMs = check.intervalMs * (1 + (check.jitterPercent / 100) * (2 * this.options.random() - 1));
      // The interval counts from the start of the last probe, so a probe that waits for its timeout does not delay the
      // next probe.
      this.schedule(watch, Math.max(lastMs + rhythmMs, nowMs + PAUSE_MS));
    }
  }

  /** Returns the highest `fall` among the subscribers that count the server as up, or 0 if there are none. */
  private fallOf({ users }: Watch, nowMs: number): number {
    let most = 0;
    for (const { tracker, task, addedMs } of users) {
      if (tracker.isUp && nowMs - addedMs >= task.warmUpMs) most = Math.max(most, task.check.fall);
    }
    return most;
  }

  private recordResult(user: User, result: ProbeResult, nowMs: number): void {
    const { tracker, key, task } = user;
    // The `onChange` callback for an earlier subscriber may have replaced this task.
    if (this.users.get(key) !== user) return;
    const from = tracker.status.state;
    const isWarmingUp = nowMs - user.addedMs < task.warmUpMs;
    const isChanged = tracker.record(result, this.options.now(), isWarmingUp);
    if (isChanged) this.options.onChange({ key, from, status: tracker.status });
  }

  private async probe({ check, target }: CheckTask): Promise<ProbeResult> {
    try {
      return await this.options.probe(check, target);
    } catch (error) {
      const reason = `the probe failed: ${error instanceof Error ? error.message : String(error)}`;
      return { ok: false, reason, latencyMs: 0, raw: null };
    }
  }

  private isWanted(watch: Watch): boolean {
    return this.watches.get(watch.identity) === watch;
  }
}

/** The address of the server's host. Null for the checks that do not use the network themselves. */
const hostOf = ({ check, target }: CheckTask): string | null =>
  check.kind === 'program' || check.kind === 'file' ? null : (target.machineAddress ?? target.address);

/** Whether the server is down and unreachable, but it is not known yet whether its whole host is. */
const mayHaveDied = ({ users }: Watch): boolean =>
  users.values().every(({ tracker }) => !tracker.isUp) &&
  users.values().some(({ tracker: { status } }) => status.isUnreachable && !status.isHostSilent);

const newWatch = (identity: string, task: CheckTask): Watch => ({
  identity,
  task,
  users: new Set(),
  pending: [],
  asked: 0,
  lastMs: 0,
  passedMs: -Infinity,
  usualMs: 0,
  dueMs: Infinity,
});
