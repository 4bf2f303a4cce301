import { setImmediate as settled } from 'node:timers/promises';

/** The wall clock at the start of every simulation. */
export const BEGINNING_MS = Date.UTC(2030, 0, 1);

/** The simulation's reference time. A step is one timer or message, plus all code that runs until the next wait. */
export class Timeline {
  nowMs = 0;
  steps = 0;
  private readonly events: { readonly atMs: number; readonly happen: () => void }[] = [];

  after(ms: number, happen: () => void): void {
    const atMs = this.nowMs + ms;
    this.events.splice(this.events.findLastIndex((event) => event.atMs <= atMs) + 1, 0, { atMs, happen });
  }

  async advance(ms: number, afterStep: () => void): Promise<void> {
    const endMs = this.nowMs + ms;
    for (;;) {
      await settled();
      afterStep();
      const event = this.events[0];
      if (event === undefined || event.atMs > endMs) break;
      this.events.shift();
      this.nowMs = event.atMs;
      this.steps++;
      event.happen();
    }
    this.nowMs = endMs;
  }
}
