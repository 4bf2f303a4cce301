import { type BackgroundProcess, type ProcessActivity, ProcessTree, readActivity, readProcessState } from '#libs/host';
import type { Clock } from '../shared/clock.js';
import type { Probe, ProbeResult } from './probe.js';

const PAUSE_MS = { afterAnswer: 5000, afterMiss: 1000 };
/** After a miss the probe waits longer, so that a program that is only overloaded can still answer. */
const TIMEOUT_MS = { first: 5000, afterMiss: 30_000 };
const REPORTED_AFTER_MS = 10_000;
/** Finding a program's children reads all processes, so misses in quick succession are counted together. */
const COUNT_EVERY_MS = 2000;
/** The timers of an idle program use less than this share of a CPU. */
const BUSY_CPU_SHARE = 0.02;

/** A series of misses. */
interface Silence {
  countedAtMs: number;
  activity: ProcessActivity | null;
  unexcusedMs: number;
  busyMs: number;
}

/** What is known about one process of the program. */
interface Run {
  readonly process: BackgroundProcess;
  hasAnswered: boolean;
  probeDueAtMs: number;
  suspendedSinceMs: number | null;
  silence: Silence | null;
}

/**
 * Finds out whether a program hangs, and then kills it. The sockets of a hung program still accept connections, so its
 * clients would wait for ever. ADR 0048 gives the reasons for the rules.
 */
export class HangWatch {
  private hasAnswered = false;
  private silentSinceMs: number | null = null;
  /** Each kill that brought no answer doubles the limit, because the cause may lie elsewhere, such as in a firewall. */
  private killsSinceAnswer = 0;
  private run: Run | null = null;

  constructor(
    private readonly probe: Probe,
    private readonly clock: Clock,
  ) {}

  /** Whether the first answer is still expected. The replacement of a failed process does not count as starting. */
  isStarting(): boolean {
    return !this.hasAnswered && this.killsSinceAnswer === 0;
  }

  /** Whether the program has not answered for long enough to be reported, with or without an excuse. */
  isSilent(): boolean {
    return this.silentSinceMs !== null && this.clock.monotonicMs() - this.silentSinceMs >= REPORTED_AFTER_MS;
  }

  /**
   * Call this regularly. It probes in the background, so that a hung program delays nothing else. Returns why the
   * program was killed with all its children, or null.
   */
  async killIfHung(process: BackgroundProcess): Promise<string | null> {
    const state = await readProcessState(process);
    if (state === null) return null;
    const run = this.runOf(process);
    const nowMs = this.clock.monotonicMs();
    run.suspendedSinceMs = state === 'T' ? (run.suspendedSinceMs ?? nowMs) : null;
    const hang = this.describeHang(run, nowMs);
    if (hang === null) {
      if (nowMs >= run.probeDueAtMs) void this.ask(run, TIMEOUT_MS[run.silence === null ? 'first' : 'afterMiss']);
      return null;
    }
    this.run = null;
    this.killsSinceAnswer += 1;
    await (await ProcessTree.find(process)).kill();
    return hang;
  }

  /** Probes now, and waits for the result. */
  isAnswering(process: BackgroundProcess): Promise<boolean> {
    return this.ask(this.runOf(process), TIMEOUT_MS.first);
  }

  /** Records that the main process has answered a request other than the probe, which also ends a suspension. */
  recordAnswer(process: BackgroundProcess): void {
    const run = this.runOf(process);
    run.suspendedSinceMs = null;
    this.endSilence(run);
  }

  /** Call this when the program is stopped on purpose. */
  reset(): void {
    this.hasAnswered = false;
    this.silentSinceMs = null;
    this.killsSinceAnswer = 0;
    this.run = null;
  }

  private runOf(process: BackgroundProcess): Run {
    if (this.run?.process.pid !== process.pid || this.run.process.startTime !== process.startTime)
      this.run = { process, hasAnswered: false, probeDueAtMs: -Infinity, suspendedSinceMs: null, silence: null };
    return this.run;
  }

  private describeHang({ suspendedSinceMs, silence }: Run, nowMs: number): string | null {
    const { suspendedSeconds, silentSeconds } = this.probe;
    if (suspendedSinceMs !== null && nowMs - suspendedSinceMs >= suspendedSeconds * 1000)
      return `killed because it was suspended for ${suspendedSeconds} s`;
    const limitSeconds = silentSeconds * 2 ** this.killsSinceAnswer;
    if (silence !== null && silence.unexcusedMs >= limitSeconds * 1000)
      return `killed because it did not answer for ${limitSeconds} s`;
    return null;
  }

  private async ask(run: Run, timeoutMs: number): Promise<boolean> {
    const askedAtMs = this.clock.monotonicMs();
    const timeout = new AbortController();
    run.probeDueAtMs = Infinity;
    void this.clock.sleep(timeoutMs, timeout.signal).then(() => timeout.abort());
    const result = await this.probe.ask(timeout.signal, run.process).catch((): ProbeResult => 'excused');
    timeout.abort();
    if (run !== this.run) return false;
    if (result === 'answered') {
      this.endSilence(run);
      return true;
    }
    this.silentSinceMs ??= askedAtMs;
    // If the agent cannot read the processes, it cannot rule out an excuse.
    await this.countMiss(run, result).catch(() => (run.silence = null));
    run.probeDueAtMs = askedAtMs + PAUSE_MS.afterMiss;
    return false;
  }

  private endSilence(run: Run): void {
    this.hasAnswered = true;
    this.silentSinceMs = null;
    this.killsSinceAnswer = 0;
    run.hasAnswered = true;
    run.silence = null;
    run.probeDueAtMs = this.clock.monotonicMs() + PAUSE_MS.afterAnswer;
  }

  private async countMiss(run: Run, result: ProbeResult): Promise<void> {
    const nowMs = this.clock.monotonicMs();
    const silence = (run.silence ??= { countedAtMs: nowMs, activity: null, unexcusedMs: 0, busyMs: 0 });
    // Only the time of one probe counts, so that a pause of the whole machine is not blamed on the program.
    const passedMs = Math.min(nowMs - silence.countedAtMs, TIMEOUT_MS.afterMiss);
    if (passedMs < COUNT_EVERY_MS) return;
    silence.countedAtMs = nowMs;
    const activity = await readActivity(await this.listExcusingPids(run.process));
    const isStartingOrStopping = !run.hasAnswered || result === 'closed';
    const isBusy = isStartingOrStopping && hasWorked(silence.activity ?? activity, activity, passedMs);
    const isRecovering = isBusy && result === 'closed' && this.probe.recoversWhileClosed === true;
    if (isBusy && !isRecovering) silence.busyMs += passedMs;
    const isExcused =
      result === 'excused' ||
      activity.isWaitingForStorage ||
      activity.isBeingDebugged ||
      isRecovering ||
      (isBusy && silence.busyMs <= this.probe.busySeconds * 1000);
    silence.activity = activity;
    silence.unexcusedMs = isExcused ? 0 : silence.unexcusedMs + passedMs;
  }

  private async listExcusingPids(process: BackgroundProcess): Promise<number[]> {
    const { excusedBy, sessionPrograms } = this.probe;
    if (excusedBy === 'all') return (await ProcessTree.find(process)).pids(sessionPrograms);
    return excusedBy === 'main' ? [process.pid] : [];
  }
}

const hasWorked = (before: ProcessActivity, now: ProcessActivity, passedMs: number): boolean =>
  now.isRunnable || now.storageBytes > before.storageBytes || now.cpuMs - before.cpuMs >= passedMs * BUSY_CPU_SHARE;
