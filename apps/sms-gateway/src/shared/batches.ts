interface Waiting<Item, Result> {
  readonly item: Item;
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
}

export interface BatchLimits {
  readonly most: number;
  /** The maximum number of concurrent batches. With 1, items are processed in the order in which they were added. */
  readonly atATime: number;
}

/** Collects items while earlier batches are running. Batches grow with the load, which lowers the cost per item. */
export class Batches<Item, Result> {
  private waiting: Waiting<Item, Result>[] = [];
  private running = 0;
  private isCalled = false;
  private last: Promise<unknown> = Promise.resolve();

  /** `send` must return a result for each item, in the same order. */
  constructor(
    private readonly send: (items: readonly Item[]) => Promise<readonly Result[]>,
    private readonly limits: BatchLimits,
  ) {}

  get size(): number {
    return this.waiting.length + this.running;
  }

  add(item: Item): Promise<Result> {
    const done = new Promise<Result>((resolve, reject) => this.waiting.push({ item, resolve, reject }));
    this.last = done;
    this.soon();
    return done;
  }

  /** Resolves when all items added so far are done. Valid only when `atATime` is 1. */
  async settled(): Promise<void> {
    await this.last.catch(() => undefined);
  }

  /** Rejects the items that are in no batch yet. */
  rejectWaiting(error: Error): void {
    for (const { reject } of this.waiting.splice(0)) reject(error);
  }

  private soon(): void {
    if (this.isCalled || this.running >= this.limits.atATime) return;
    this.isCalled = true;
    setImmediate(() => {
      this.isCalled = false;
      while (this.waiting.length > 0 && this.running < this.limits.atATime) void this.run();
    });
  }

  private async run(): Promise<void> {
    const batch = this.waiting.splice(0, this.limits.most);
    this.running += 1;
    try {
      const results = await this.send(batch.map(({ item }) => item));
      for (const [place, { resolve }] of batch.entries()) resolve(results[place] as Result);
    } catch (error) {
      for (const { reject } of batch) reject(error);
    } finally {
      this.running -= 1;
      if (this.waiting.length > 0) this.soon();
    }
  }
}
