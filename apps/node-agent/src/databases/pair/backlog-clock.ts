const MOST_ARRIVALS = 1000;

/** Counts the transactions up to a GTID position such as `0-7-120,1-7-3`. Strict mode numbers them in order. */
export const countTransactions = (position: string): number =>
  position.split(',').reduce((sum, gtid) => sum + Number(gtid.split('-')[2] ?? 0), 0);

/**
 * Measures for how long the oldest unapplied transaction has been on the standby. `Seconds_Behind_Master` cannot be used:
 * it is NULL once the writer is gone, and relies on timestamps that any client can set with `SET timestamp`.
 */
export class BacklogClock {
  /** When each count of received transactions was first seen, oldest first. */
  private arrivals: { readonly received: number; readonly atMs: number }[] = [];

  measureLagMs(received: number, applied: number, nowMs: number): number {
    this.arrivals = this.arrivals.filter((one) => one.received > applied && one.received <= received);
    if (received > (this.arrivals.at(-1)?.received ?? applied)) this.arrivals.push({ received, atMs: nowMs });
    if (this.arrivals.length > MOST_ARRIVALS) this.mergeClosest();
    return nowMs - (this.arrivals[0]?.atMs ?? nowMs);
  }

  /** The merged entry gets the earlier time, so that the lag is never understated. */
  private mergeClosest(): void {
    const { arrivals } = this;
    const spansMs = arrivals.map(({ atMs }, index) => (arrivals[index + 2]?.atMs ?? Infinity) - atMs);
    const index = spansMs.indexOf(Math.min(...spansMs));
    const [earlier, later] = arrivals.slice(index, index + 2);
    if (earlier && later) arrivals.splice(index, 2, { received: later.received, atMs: earlier.atMs });
  }
}
