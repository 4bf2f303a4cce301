import type { ReplicaPort } from '#libs/host';
import type { DrbdStatus } from '#libs/storage';
import type { Clock } from '../../shared/clock.js';
import { findWriteFault } from '../write-fault.js';

const WRITE_EVERY_MS = 5000;
const POLL_MS = 250;

/** Something that can hold a write up, and for how long it may do so. */
interface Obstacle {
  readonly limitMs: number;
  readonly message: string;
}

const HUNG_DISK: Obstacle = {
  // Longer than DRBD needs to drop a peer whose disk hangs: `ko-count` times `timeout`, which is 17.5 s.
  limitMs: 20_000,
  message:
    'The disk of the store has completed no write for 20 s. See dmesg, then repair the disk or restart the node.',
};
const FROZEN_FILE_SYSTEM: Obstacle = {
  limitMs: 8000,
  message:
    'The file system of the store has taken no write for 8 s. If a snapshot has left it frozen, thaw it with fsfreeze --unfreeze.',
};
/** After DRBD 8.4 has suspended and resumed its writes, one can stay open until a reboot. It is probably a flush. */
const LOST_WRITE: Obstacle = {
  limitMs: 20_000,
  message:
    'DRBD has not finished a write for 20 s, and waits neither for its disk nor for its partner. Restart the node.',
};

/** Returns what a waiting write waits for on this node, or null if it waits for the arbiter or the partner. */
function findObstacle({ isSuspended, localRequests, openRequests, peerDisk }: DrbdStatus): Obstacle | null {
  if (isSuspended) return null;
  if (localRequests > 0) return HUNG_DISK;
  if (openRequests === 0) return FROZEN_FILE_SYSTEM;
  return peerDisk === 'DUnknown' ? LOST_WRITE : null;
}

/**
 * Uses test writes to detect what DRBD itself never notices: a hung disk, and a frozen or broken file system. A store
 * that completes other writes is only busy.
 */
export class DiskWatch {
  /** Why the last test write failed. Not every kernel shows in its mount table that a file system has stopped writing. */
  writeFault: string | null = null;
  private hang: string | null = null;
  private isWriting = false;
  private nextWriteMs = 0;
  private stall: { readonly obstacle: Obstacle; readonly writtenKib: number; readonly sinceMs: number } | null = null;

  constructor(
    private readonly drbd: Pick<ReplicaPort, 'status' | 'testWrite'>,
    private readonly clock: Clock,
  ) {}

  /** Starts a test write if one is due, without waiting for it. */
  writeIfDue(store: string): void {
    if (!this.isWriting && this.clock.monotonicMs() >= this.nextWriteMs) void this.write(store);
  }

  /** Returns why the store hangs, or null if it does not. Only the end of the test write ends a hang. */
  findHang(): string | null {
    if (!this.isWriting) return this.judgeStall();
    this.hang ??= this.judgeStall();
    return this.hang;
  }

  /** Returns null when the work has ended, or the reason as soon as the store hangs. Never rejects. */
  async awaitEndOrHang(work: Promise<unknown>): Promise<string | null> {
    const ended = new AbortController();
    void Promise.allSettled([work]).then(() => ended.abort());
    while (!ended.signal.aborted) {
      const hang = this.findHang();
      if (hang !== null) return hang;
      await this.clock.sleep(POLL_MS, ended.signal);
    }
    return null;
  }

  private judgeStall(): string | null {
    const status = this.drbd.status();
    const obstacle = status && findObstacle(status);
    // A hung disk or a frozen file system can be recognised only while a test write waits. A write that DRBD has lost
    // is reported at any time, because it also blocks the unmount.
    if (status === null || obstacle === null || (!this.isWriting && obstacle !== LOST_WRITE)) {
      this.stall = null;
      return null;
    }
    const nowMs = this.clock.monotonicMs();
    if (obstacle !== this.stall?.obstacle || status.writtenKib !== this.stall.writtenKib)
      this.stall = { obstacle, writtenKib: status.writtenKib, sinceMs: nowMs };
    return nowMs - this.stall.sinceMs >= obstacle.limitMs ? obstacle.message : null;
  }

  private async write(store: string): Promise<void> {
    this.isWriting = true;
    // A stall counts from now, not from the next check.
    this.judgeStall();
    this.writeFault = await findWriteFault(this.drbd.testWrite(store));
    this.isWriting = false;
    this.stall = null;
    this.hang = null;
    this.nextWriteMs = this.clock.monotonicMs() + WRITE_EVERY_MS;
  }
}
