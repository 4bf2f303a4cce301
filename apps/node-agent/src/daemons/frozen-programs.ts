import { type BackgroundProcess, isSuspended, ProcessTree } from '#libs/host';
import type { Clock } from '../shared/clock.js';

const LIMIT_SECONDS = 5;
/** For programs whose restart is costly, such as a database that must then recover. A snapshot tool may still thaw them. */
export const LONG_FREEZE_SECONDS = 120;

/** Kills programs that stay suspended. Their sockets still accept connections, so their clients would wait forever. */
export class FrozenPrograms {
  private readonly frozenSinceMs = new Map<string, number>();

  constructor(
    private readonly clock: Pick<Clock, 'monotonicMs'>,
    readonly limitSeconds = LIMIT_SECONDS,
  ) {}

  /** Call this regularly for each running program. Returns whether the program and its children were killed. */
  async killIfFrozen(name: string, process: BackgroundProcess): Promise<boolean> {
    const nowMs = this.clock.monotonicMs();
    const sinceMs = this.frozenSinceMs.get(name) ?? nowMs;
    this.frozenSinceMs.delete(name);
    if (!(await isSuspended(process))) return false;
    if (nowMs - sinceMs < this.limitSeconds * 1000) {
      this.frozenSinceMs.set(name, sinceMs);
      return false;
    }
    await (await ProcessTree.find(process)).kill();
    return true;
  }

  /** For callers that check a program only while it is silent. Otherwise, two brief freezes would count as one long one. */
  noteAnswer(name: string): void {
    this.frozenSinceMs.delete(name);
  }
}
