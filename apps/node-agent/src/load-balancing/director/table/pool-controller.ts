import type { DirectorVirtualService, NodeLoad } from '#libs/contracts';
import type { IpvsService } from '#libs/domain';
import {
  decidePool,
  readPoolMemory,
  type PassiveEjection,
  type PoolDecision,
  type PoolMemory,
  type ServerHealth,
} from '#libs/pool';
import type { Clock } from '../../../shared/clock.js';
import type { StateDirectory } from '../../../shared/state-directory.js';

const FILE = 'pool-memory.json';
/** Writing to disk uses at most 1/20 of the time. */
const WRITING_SHARE = 20;
const SHORTEST_PAUSE_MS = 300;

/** The inputs of a pool decision other than the document and the kernel's table. */
export interface PoolInputSources {
  health(service: DirectorVirtualService): ReadonlyMap<string, ServerHealth>;
  sorryHealth(service: DirectorVirtualService): ReadonlyMap<string, ServerHealth>;
  load(service: DirectorVirtualService): ReadonlyMap<string, NodeLoad | null>;
  ejected(service: DirectorVirtualService): ReadonlyMap<string, PassiveEjection>;
}

export interface PoolControllerOptions {
  readonly folder: StateDirectory;
  readonly clock: Clock;
  readonly sources: PoolInputSources;
  readonly onPoolChange: (service: DirectorVirtualService, decision: PoolDecision, from: PoolMemory['state']) => void;
  readonly onFault: (error: unknown) => void;
}

interface Kept {
  readonly decision: PoolDecision;
  /** When the decision expires, on the monotonic clock. Null if time alone cannot change it. */
  readonly dueMs: number | null;
}

/** Makes pool decisions and stores their state on disk, so that an agent restart does not restart a slow start. */
export class PoolController {
  private memories = new Map<string, PoolMemory>();
  private readonly kept = new Map<string, Kept>();
  private isUnsaved = false;
  private saving: Promise<void> | null = null;
  /** Cuts short the pause between two writes. */
  private pause = new AbortController();

  constructor(private readonly options: PoolControllerOptions) {}

  async load(): Promise<void> {
    const text = await this.options.folder.read(FILE);
    if (text === null) return;
    try {
      for (const [id, value] of Object.entries(JSON.parse(text) as Record<string, unknown>)) {
        const memory = readPoolMemory(value);
        if (memory !== null) this.memories.set(id, memory);
      }
    } catch (error) {
      this.options.onFault(error);
    }
  }

  decide(
    service: DirectorVirtualService,
    kernel: IpvsService | null,
    expiresQuiescentTemplates: boolean,
  ): PoolDecision {
    const { sources, clock } = this.options;
    const memory = this.memories.get(service.id) ?? null;
    const decision = decidePool(
      {
        service,
        kernel,
        expiresQuiescentTemplates,
        health: sources.health(service),
        sorryHealth: sources.sorryHealth(service),
        load: sources.load(service),
        ejected: sources.ejected(service),
        released: new Set(),
        nowMs: clock.now().getTime(),
      },
      memory,
    );
    const { nextDecisionInMs } = decision;
    this.kept.set(service.id, {
      decision,
      dueMs: nextDecisionInMs === null ? null : clock.monotonicMs() + nextDecisionInMs,
    });
    if (decision.memory !== memory) {
      this.memories.set(service.id, decision.memory);
      this.save();
    }
    if (memory !== null && memory.state !== decision.memory.state)
      this.options.onPoolChange(service, decision, memory.state);
    return decision;
  }

  decision(serviceId: string): PoolDecision | undefined {
    return this.kept.get(serviceId)?.decision;
  }

  /** Returns the monotonic time at which the next decision expires, or null if none does. */
  nextDueMs(): number | null {
    let next: number | null = null;
    for (const { dueMs } of this.kept.values()) if (dueMs !== null && (next === null || dueMs < next)) next = dueMs;
    return next;
  }

  /** Lists the services whose decision has expired. */
  due(): string[] {
    const nowMs = this.options.clock.monotonicMs();
    return [...this.kept].flatMap(([id, { dueMs }]) => (dueMs !== null && dueMs <= nowMs ? [id] : []));
  }

  /** Forgets all services but these. */
  keepOnly(serviceIds: ReadonlySet<string>): void {
    for (const id of this.kept.keys()) if (!serviceIds.has(id)) this.kept.delete(id);
    for (const id of this.memories.keys()) {
      if (serviceIds.has(id)) continue;
      this.memories.delete(id);
      this.save();
    }
  }

  /** Resolves when the current state has been written to disk. */
  async saved(): Promise<void> {
    this.pause.abort();
    while (this.saving !== null) await this.saving;
    this.pause = new AbortController();
  }

  private save(): void {
    this.isUnsaved = true;
    this.saving ??= this.write().finally(() => {
      this.saving = null;
      if (this.isUnsaved) this.save();
    });
  }

  private async write(): Promise<void> {
    const { folder, clock, onFault } = this.options;
    const begunMs = clock.monotonicMs();
    this.isUnsaved = false;
    try {
      await folder.write(FILE, JSON.stringify(Object.fromEntries(this.memories)));
    } catch (error) {
      onFault(error);
    }
    const tookMs = clock.monotonicMs() - begunMs;
    const { signal } = this.pause;
    if (!signal.aborted) await clock.sleep(Math.max(SHORTEST_PAUSE_MS, tookMs * WRITING_SHARE), signal);
  }
}
