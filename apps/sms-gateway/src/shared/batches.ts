interface Waiting<Item, Result> {
  readonly item: Item;
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
}

export interface BatchLimits {
  readonly most: number;
  /** Batches under way at a time; with one, everything is done in the order in which it came. */
  readonly atATime: number;
}

/** Gathers what comes while former batches are under way: the more there is to do, the less each one costs. */
export class Batches<Item, Result> {
  private waiting: Waiting<Item, Result>[] = [];
  private running = 0;
  private isCalled = false;
  private last: Promise<unknown> = Promise.resolve();

  /** `send` gives a result for each item, in their order. */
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

  /** Resolves when everything that was added before is done; for batches one at a time. */
  async settled(): Promise<void> {
    await this.last.catch(() => undefined);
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
