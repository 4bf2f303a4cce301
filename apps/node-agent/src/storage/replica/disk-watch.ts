import type { ReplicaPort } from '#libs/host';
import type { Clock } from '../../shared/clock.js';

const WRITE_EVERY_MS = 5000;
/** Longer than DRBD needs to drop a peer whose disk hangs: `ko-count` times `timeout`, which is 17.5 s. */
export const HUNG_MS = 20_000;
const POLL_MS = 250;

/**
 * Detects a local disk that has stopped answering, which DRBD itself never notices. The disk is hung if a test write is
 * waiting while the disk has requests and completes no write. So a full store is not hung, because the write fails at
 * once; nor is a busy one, or one that waits for the arbiter or the partner.
 */
export class DiskWatch {
  private isWriting = false;
  private nextWriteMs = 0;
  private stall: { readonly writtenKib: number; readonly sinceMs: number } | null = null;

  constructor(
    private readonly drbd: Pick<ReplicaPort, 'status' | 'testWrite'>,
    private readonly clock: Clock,
  ) {}

  /** Starts a test write if one is due, without waiting for it. */
  writeIfDue(store: string): void {
    if (this.isWriting || this.clock.monotonicMs() < this.nextWriteMs) return;
    this.isWriting = true;
    void Promise.allSettled([this.drbd.testWrite(store)]).then(() => {
      this.isWriting = false;
      this.stall = null;
      this.nextWriteMs = this.clock.monotonicMs() + WRITE_EVERY_MS;
    });
  }

  isHung(): boolean {
    const [status, nowMs] = [this.isWriting ? this.drbd.status() : null, this.clock.monotonicMs()];
    if (status === null || status.isSuspended || status.localRequests === 0) this.stall = null;
    else if (status.writtenKib !== this.stall?.writtenKib)
      this.stall = { writtenKib: status.writtenKib, sinceMs: nowMs };
    return this.stall !== null && nowMs - this.stall.sinceMs >= HUNG_MS;
  }

  /** Waits until the work has ended or the disk is hung, and returns whether the work has ended. Never rejects. */
  async awaitUnlessHung(work: Promise<unknown>): Promise<boolean> {
    const ended = new AbortController();
    void Promise.allSettled([work]).then(() => ended.abort());
    while (!ended.signal.aborted && !this.isHung()) await this.clock.sleep(POLL_MS, ended.signal);
    return ended.signal.aborted;
  }
}
