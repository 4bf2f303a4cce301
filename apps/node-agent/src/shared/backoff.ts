export interface BackoffOptions {
  readonly firstMs: number;
  readonly maxMs: number;
  /** Returns a random number from 0 (inclusive) to 1 (exclusive). */
  readonly random: () => number;
}

/**
 * Exponential backoff up to a limit. Each delay is randomly shortened by up to half, so that agents do not retry in
 * lockstep.
 */
export class Backoff {
  private nextMs: number;

  constructor(private readonly options: BackoffOptions) {
    this.nextMs = options.firstMs;
  }

  next(): number {
    const ms = this.nextMs;
    this.nextMs = Math.min(this.options.maxMs, ms * 2);
    return ms * (1 - this.options.random() / 2);
  }

  reset(): void {
    this.nextMs = this.options.firstMs;
  }
}
