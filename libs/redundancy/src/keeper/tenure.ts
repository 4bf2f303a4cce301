import type { Win } from '../board/board.js';
import { writeRecord } from '../board/write-record.js';
import type { LeaseStore, Term } from '../ports.js';
import type { Session } from './session.js';

interface Won {
  readonly roleId: string;
  readonly epoch: number;
  readonly record: string | null;
  readonly win: Win;
  readonly session: Session;
  readonly beganMs: number;
}

/** A term as the keeper knows it. */
export class Tenure {
  /** What the driver is given of it. */
  readonly term: Term;
  /** The addresses that the seat has for certain: confirmed, and left out of nothing that was sent since. */
  addresses: readonly string[] = [];
  /** The services that the driver has started; null: it is starting. */
  services: string | null = null;
  endedMs: number | null = null;
  private readonly abort = new AbortController();
  private writes: Promise<unknown> = Promise.resolve();

  constructor(
    store: LeaseStore,
    readonly won: Won,
  ) {
    const { roleId, epoch, record, session } = won;
    this.term = {
      epoch,
      record,
      signal: this.abort.signal,
      writeRecord: (next) => {
        const written = this.writes.then(() => {
          this.abort.signal.throwIfAborted();
          return writeRecord(store, { seatId: session.seatId, roleId, epoch }, next);
        });
        this.writes = Promise.allSettled([written]);
        return written;
      },
    };
  }

  isOver(): boolean {
    return this.endedMs !== null;
  }

  tellDriver(reason: string): void {
    this.abort.abort(new Error(reason));
  }
}
