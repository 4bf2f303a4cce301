import type { Clock } from '../ports.js';

/** The rest between two passes of a loop; a wake-up that comes during a pass skips the next rest. */
export class Pause {
  private bell = new AbortController();

  constructor(private readonly clock: Clock) {}

  async take(ms: number): Promise<void> {
    if (!this.bell.signal.aborted) await this.clock.sleep(ms, this.bell.signal);
    if (this.bell.signal.aborted) this.bell = new AbortController();
  }

  wake(): void {
    this.bell.abort('woken');
  }
}
