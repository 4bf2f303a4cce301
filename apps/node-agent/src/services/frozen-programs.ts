import { type BackgroundProcess, isSuspended, ProcessTree } from '#libs/host';
import type { Clock } from '../shared/clock.js';

export const FROZEN_LIMIT_SECONDS = 5;

/** Kills programs that stay suspended. Their sockets still accept connections, so their clients would wait forever. */
export class FrozenPrograms {
  private readonly frozenSinceMs = new Map<string, number>();

  constructor(private readonly clock: Pick<Clock, 'monotonicMs'>) {}

  /** Call this regularly for each running program. Returns whether the program and its children were killed. */
  async killIfFrozen(name: string, process: BackgroundProcess): Promise<boolean> {
    const nowMs = this.clock.monotonicMs();
    const sinceMs = this.frozenSinceMs.get(name) ?? nowMs;
    this.frozenSinceMs.delete(name);
    if (!(await isSuspended(process))) return false;
    if (nowMs - sinceMs < FROZEN_LIMIT_SECONDS * 1000) {
      this.frozenSinceMs.set(name, sinceMs);
      return false;
    }
    await (await ProcessTree.find(process)).kill();
    return true;
  }
}
