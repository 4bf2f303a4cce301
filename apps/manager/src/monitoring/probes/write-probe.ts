import { Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { isWriteRefusal } from '../../platform/database/sql-state.js';
import { Transactor } from '../../platform/database/transactor.js';

const EVERY_MS = 5000;
const HUNG_MS = 20_000;

/**
 * A new table always needs new disk blocks, whereas an update may still fit into an existing page of a full disk. The
 * commit does not wait for a standby, because a missing standby is not a fault of this database.
 */
const TEST_WRITE = `SET LOCAL synchronous_commit = local;
  CREATE TEMPORARY TABLE write_probe ON COMMIT DROP AS SELECT generate_series(1, 4000)`;

/** Tests whether the database accepts writes. PostgreSQL keeps answering reads when its disk is full. */
@Injectable()
export class WriteProbe extends BackgroundLoop {
  private lastRefusal: string | null = null;
  private runningSinceMs: number | null = null;

  constructor(private readonly transactor: Transactor) {
    super(EVERY_MS, EVERY_MS, 'A test write to the database failed');
  }

  /** Returns why the database accepts no writes, or null if it accepts them. */
  refusal(): string | null {
    const isHung = this.runningSinceMs !== null && performance.now() - this.runningSinceMs > HUNG_MS;
    return isHung ? `a test write has not finished within ${HUNG_MS / 1000} s` : this.lastRefusal;
  }

  async work(): Promise<void> {
    this.runningSinceMs = performance.now();
    try {
      await this.transactor.reader.query(TEST_WRITE);
      this.lastRefusal = null;
    } catch (error) {
      if (isWriteRefusal(error)) this.lastRefusal = messageOf(error);
      throw error;
    } finally {
      this.runningSinceMs = null;
    }
  }
}
