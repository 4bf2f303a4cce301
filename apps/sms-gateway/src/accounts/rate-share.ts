import { Rate } from '../shared/rate.js';

/** A list or a submit_multi brings the messages of a whole second at once. */
const BURST_SECONDS = 1;

/**
 * One gateway's share of an account's messages per second: what the others leave, or a part in proportion to its demand
 * when all together want too much. No message waits for another gateway.
 */
export class RateShare {
  /** Demand at all other gateways. */
  elsewhere = 0;
  private here = 0;
  private tries = 0;
  private sinceMs: number;
  private readonly rate: Rate;

  constructor(
    private limit: number,
    private readonly nowMs: () => number,
  ) {
    this.rate = new Rate(limit, nowMs, BURST_SECONDS);
    this.sinceMs = nowMs();
  }

  take(limit: number): boolean {
    const { here, elsewhere } = this;
    this.limit = limit;
    this.tries += 1;
    this.rate.change(elsewhere === 0 ? limit : Math.max(limit - elsewhere, (limit * here) / (here + elsewhere)));
    return this.rate.take();
  }

  /** The demand here since the last call; at most the limit, so that a client gains nothing by trying without a pause. */
  measure(): number {
    const nowMs = this.nowMs();
    this.here = Math.min(this.limit, Math.ceil((this.tries * 1000) / Math.max(1000, nowMs - this.sinceMs)));
    [this.tries, this.sinceMs] = [0, nowMs];
    return this.here;
  }
}
