import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import type { IpvsTablePart } from './table/ipvs-table.part.js';
import type { PoolController } from './table/pool-controller.js';

/** The loop interval while no pool needs to be recomputed. */
const IDLE_MS = 60_000;
/** The shortest loop interval. It is used while a pool is due to be recomputed but cannot be yet. */
const SHORTEST_MS = 20;

export interface DecisionLoopOptions {
  readonly part: IpvsTablePart;
  readonly pools: PoolController;
  readonly clock: Clock;
  readonly log: Log;
  /** Called after decisions have been made and written to the kernel. */
  readonly onDecided: () => void;
}

/** Recomputes a service's pool as soon as an input changes, and when its previous decision expires. */
export class DecisionLoop {
  private readonly loop: WakeableLoop;
  private readonly touched = new Set<string>();

  constructor(private readonly options: DecisionLoopOptions) {
    const { clock, log } = options;
    this.loop = new WakeableLoop({
      name: 'pool decisions',
      intervalMs: () => this.untilDueMs(),
      clock,
      log,
      work: () => this.decide(),
    });
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  /** Signals that an input of the service's decision has changed. Resolves after the new decision. */
  async touch(serviceId: string): Promise<void> {
    this.touched.add(serviceId);
    await this.loop.wake();
  }

  /** Recomputes the loop's timer after decisions were made elsewhere, because the next one may be due earlier. */
  reconsider(): void {
    void this.loop.wake();
  }

  private async decide(): Promise<void> {
    const { part, pools, onDecided } = this.options;
    const ids = new Set([...this.touched, ...pools.due()]);
    this.touched.clear();
    if (ids.size === 0) return;
    await part.refresh([...ids]).finally(onDecided);
  }

  private untilDueMs(): number {
    const dueMs = this.options.pools.nextDueMs();
    return dueMs === null
      ? IDLE_MS
      : Math.max(SHORTEST_MS, Math.min(IDLE_MS, dueMs - this.options.clock.monotonicMs()));
  }
}
