import type { ExternalQuotas, MachineState, ObservedStore } from '#libs/contracts';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { oneLine } from '../shared/one-line.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';

const POLL_MS = 2000;
/** The pause between two checks of an unchanged store. It grows with the store, because each site takes one request. */
const pauseMsOf = ({ folders }: ExternalQuotas): number => 10_000 + 50 * folders.length;

interface ExternalQuotaLoopOptions {
  readonly document: () => MachineState | null;
  readonly clock: Clock;
  readonly log: Log;
}

interface Checked {
  readonly aim: string;
  readonly dueAtMs: number;
  readonly observed: ObservedStore;
}

/**
 * Keeps the quotas on external NFS servers as the document wants them. It is no part of the reconciler, so that a dead
 * quota service neither delays nor fails other changes.
 */
export class ExternalQuotaLoop {
  private readonly loop: WakeableLoop;
  private readonly stopping = new AbortController();
  private readonly checked = new Map<string, Checked>();

  constructor(private readonly options: ExternalQuotaLoopOptions) {
    const { clock, log } = options;
    const work = (): Promise<void> => this.checkAll();
    this.loop = new WakeableLoop({ name: 'setting external quotas', intervalMs: POLL_MS, clock, log, work });
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    this.stopping.abort();
    return this.loop.stop();
  }

  report(): ObservedStore[] {
    return [...this.checked.values()].map(({ observed }) => observed);
  }

  private async checkAll(): Promise<void> {
    const stores = this.options.document()?.sections?.externalQuotas ?? [];
    for (const id of this.checked.keys()) if (!stores.some((store) => store.id === id)) this.checked.delete(id);
    await Promise.all(stores.map((store) => this.check(store)));
  }

  private async check(store: ExternalQuotas): Promise<void> {
    const { clock } = this.options;
    const [last, aim] = [this.checked.get(store.id), JSON.stringify(store)];
    if (last?.aim === aim && clock.monotonicMs() < last.dueAtMs) return;
    const { applyExternalQuotas } = await import('./apply-external-quotas.js');
    const { trouble, folders } = await applyExternalQuotas(store, this.stopping.signal);
    if (this.stopping.signal.aborted) return;
    const state = trouble === null ? 'ready' : 'failed';
    const observed: ObservedStore = {
      id: store.id,
      state,
      detail: oneLine(trouble ?? 'The quotas of all sites are set on the NFS server.', 300),
      since: last?.observed.state === state ? last.observed.since : clock.now().toISOString(),
      totalBytes: null,
      freeBytes: null,
      folders,
      archives: [],
    };
    this.checked.set(store.id, { aim, dueAtMs: clock.monotonicMs() + pauseMsOf(store), observed });
  }
}
