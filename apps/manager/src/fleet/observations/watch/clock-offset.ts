/** A single report proves nothing, because it can have been delayed. */
const REPORTS_COMPARED = 10;
const RAISE_MS = 2000;
const CLEAR_MS = 1000;

/** Estimates how far a node's clock is ahead of the manager's, from the times in its reports. */
export class ClockOffset {
  private offsetsMs: number[] = [];

  addReport(writtenAt: Date, arrivedAt: Date): void {
    this.offsetsMs = [...this.offsetsMs, writtenAt.getTime() - arrivedAt.getTime()].slice(-REPORTS_COMPARED);
  }

  /** A delay makes the clock look behind, so the fastest report is closest to the truth. Null without enough reports. */
  get estimateMs(): number | null {
    return this.offsetsMs.length < REPORTS_COMPARED ? null : Math.max(...this.offsetsMs);
  }

  isDrifting(wasDrifting: boolean): boolean {
    const { estimateMs } = this;
    return estimateMs === null ? wasDrifting : Math.abs(estimateMs) > (wasDrifting ? CLEAR_MS : RAISE_MS);
  }
}
