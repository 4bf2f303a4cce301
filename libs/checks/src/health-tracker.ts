/** The result of one probe. */
export interface ProbeResult {
  readonly ok: boolean;
  /** A short explanation for the admin: `connected`, `connection refused`, `no answer in 1000 ms`. */
  readonly reason: string;
  /** The server's answer to a passed probe in one word, such as `200` or `connected`. Not every kind has one. */
  readonly answer?: string | undefined;
  readonly latencyMs: number;
  /** A printable transcript of at most 4 KiB, without secrets. Null if there is nothing to show. */
  readonly raw: string | null;
  /** The probe failed because the server refused its TCP connection, or did not answer the attempt to open one. */
  readonly isUnreachable?: boolean;
  /** The server's host has also missed a series of pings. Such a result takes the server out, regardless of `fall`. */
  readonly isHostSilent?: boolean;
  /** The probe failed because the server said that it is shutting down. */
  readonly isShuttingDown?: boolean;
  /** The probe failed because the server said that it serves only cached pages. */
  readonly servesCachedPages?: boolean;
}

export interface RiseFall {
  /** The number of consecutive passes that bring a server back. */
  readonly rise: number;
  /** The number of consecutive failures that take a server out. */
  readonly fall: number;
}

/** With `first-result`, the state is unknown until the first result, which sets it regardless of rise and fall. */
export type InitialState = 'first-result' | 'up' | 'down';

export interface HealthStatus {
  readonly state: 'up' | 'down' | 'unknown';
  readonly reason: string;
  /** The reason without the count of failures, which changes with every probe of a server that is down. */
  readonly lastingReason: string;
  readonly answer?: string | undefined;
  readonly since: Date;
  /** The number of consecutive equal results, including the newest. */
  readonly consecutive: number;
  readonly lastLatencyMs: number | null;
  /** The state is `down`, and the server refused the newest probe's TCP connection or did not answer it. */
  readonly isUnreachable: boolean;
  /** The server's host has been found silent twice, seconds apart, since the last probe that passed. */
  readonly isHostSilent: boolean;
  /** The server's last answer said that it is shutting down. It may have become unreachable since. */
  readonly isShuttingDown: boolean;
  /** The server said that it serves only cached pages, in its last answer or just before it began to pass again. */
  readonly servesCachedPages: boolean;
}

const NOT_PROBED: Readonly<Record<InitialState, string>> = {
  'first-result': 'not probed yet',
  up: 'not probed yet, assumed up until then',
  down: 'not probed yet, assumed down until then',
};

/** A dead host loses its connections. One that pauses briefly, as in a live migration, only gets no new ones. */
const DEAD_AFTER_MS = 2000;

/**
 * Turns probe results into a state that does not flap: `fall` consecutive failures to go down, `rise` passes to come
 * back.
 */
export class HealthTracker {
  private state: HealthStatus['state'];
  private reason: string;
  private answer: string | undefined;
  private since: Date;
  private consecutive = 0;
  private lastLatencyMs: number | null = null;
  private isUnreachable = false;
  private isHostSilent = false;
  /** When the host was first found silent since the last probe that passed. */
  private silentSinceMs: number | null = null;
  private isShuttingDown = false;
  private servesCachedPages = false;
  private lastOk: boolean | null = null;

  constructor(
    private thresholds: RiseFall,
    now: Date,
    initialState: InitialState = 'first-result',
  ) {
    this.state = initialState === 'first-result' ? 'unknown' : initialState;
    this.reason = NOT_PROBED[initialState];
    this.since = now;
  }

  get status(): HealthStatus {
    const { state, reason: lastingReason, answer, since, consecutive, lastLatencyMs, isUnreachable } = this;
    const reason =
      state === 'down' && this.lastOk === false ? `${lastingReason} (${consecutive} in a row)` : lastingReason;
    return {
      state,
      reason,
      lastingReason,
      answer,
      since,
      consecutive,
      lastLatencyMs,
      isUnreachable,
      isHostSilent: this.isHostSilent,
      isShuttingDown: this.isShuttingDown,
      servesCachedPages: this.servesCachedPages,
    };
  }

  get isUp(): boolean {
    return this.state === 'up';
  }

  /** Applies new thresholds from the next result on, and keeps the history. */
  retune({ rise, fall }: RiseFall): void {
    this.thresholds = { rise, fall };
  }

  /**
   * Records one result, and returns true if the state or the way in which the server fails has changed. During
   * warm-up, a failure is shown but not counted.
   */
  record(result: ProbeResult, at: Date, isWarmingUp = false): boolean {
    this.answer = result.answer;
    if (isWarmingUp && !result.ok) {
      this.lastOk = null;
      this.consecutive = 0;
      this.reason = `${result.reason}, not counted while it warms up`;
      return false;
    }
    this.consecutive = result.ok === this.lastOk ? this.consecutive + 1 : 1;
    this.lastOk = result.ok;
    if (result.ok) this.silentSinceMs = null;
    else if (result.isHostSilent === true) this.silentSinceMs ??= at.getTime();
    const isLongSilent = result.isHostSilent === true && at.getTime() - (this.silentSinceMs ?? 0) >= DEAD_AFTER_MS;
    const isHostSilent = isLongSilent || (this.isHostSilent && !result.ok);
    const state = this.silentSinceMs !== null ? 'down' : this.decide(result.ok, this.consecutive);
    const isUnreachable = state === 'down' && result.isUnreachable === true;
    const isShuttingDown = result.isShuttingDown === true || (this.isShuttingDown && result.isUnreachable === true);
    // A recovering server must keep its visitors until it counts as healthy, for which its other checks may need longer.
    const isRecovering = result.ok && this.consecutive <= 2 * this.thresholds.rise;
    const servesCachedPages = result.servesCachedPages === true || (this.servesCachedPages && isRecovering);
    const isChanged =
      state !== this.state ||
      isUnreachable !== this.isUnreachable ||
      isHostSilent !== this.isHostSilent ||
      isShuttingDown !== this.isShuttingDown ||
      servesCachedPages !== this.servesCachedPages;
    if (state !== this.state) this.since = at;
    this.state = state;
    this.isUnreachable = isUnreachable;
    this.isHostSilent = isHostSilent;
    this.isShuttingDown = isShuttingDown;
    this.servesCachedPages = servesCachedPages;
    if (result.ok) this.lastLatencyMs = result.latencyMs;
    const reason = this.explain(state, result, this.consecutive);
    // Keep the old string if the text is equal, so that the garbage collector can free the thousands of new copies per
    // second early.
    if (reason !== this.reason) this.reason = reason;
    return isChanged;
  }

  private decide(ok: boolean, consecutive: number): HealthStatus['state'] {
    const { state } = this;
    if (state === 'unknown') return ok ? 'up' : 'down';
    if (ok) return state === 'down' && consecutive >= this.thresholds.rise ? 'up' : state;
    return state === 'up' && consecutive >= this.thresholds.fall ? 'down' : state;
  }

  private explain(state: HealthStatus['state'], result: ProbeResult, consecutive: number): string {
    const { rise, fall } = this.thresholds;
    if (result.ok)
      return state === 'up' ? result.reason : `${result.reason}, ${consecutive} of ${rise} needed to come back`;
    return state === 'down' ? result.reason : `${result.reason}, ${consecutive} of ${fall} until it is taken out`;
  }
}
