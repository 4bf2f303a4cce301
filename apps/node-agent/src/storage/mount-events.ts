import { messageOf } from '#libs/errors';
import type { MountPort } from '#libs/host';
import { type MountStep, stagedAt } from '#libs/storage';
import type { Log } from '../shared/log.js';

/** A feature whose processes keep a store's mount in use. */
export interface MountListener {
  /**
   * Called before a store is unmounted from `/srv/stores`. The unmount waits for this call, so it must end in time even
   * if the store hangs. `willReturn` is true if the store is mounted again right afterwards.
   */
  beforeUnmount?(store: string, willReturn: boolean): Promise<void>;
  /** Called after a store has been mounted, for the first time or again. */
  afterMount?(store: string): Promise<void>;
}

/** Applies the steps for the stores that this node uses, and notifies the listeners. A failing listener stops no step. */
export class MountEvents {
  private readonly listeners: MountListener[] = [];
  /** The stores whose mount has begun, but has not been announced to the listeners. */
  private readonly unannounced = new Set<string>();

  constructor(
    private readonly mounts: Pick<MountPort, 'apply'>,
    private readonly log: Pick<Log, 'warn'>,
  ) {}

  addListener(listener: MountListener): void {
    this.listeners.push(listener);
  }

  async apply(step: MountStep, willReturn: boolean): Promise<void> {
    const { kind, store } = step;
    // No program uses a mount at its temporary path, so the listeners are notified only of the swap.
    if (step.target === stagedAt(store)) return this.mounts.apply(step);
    if (kind === 'unmount' || kind === 'swap')
      await this.notify(store, (listener) => listener.beforeUnmount?.(store, willReturn));
    if (kind !== 'unmount') this.unannounced.add(store);
    await this.mounts.apply(step);
    if (kind !== 'unmount') await this.announce(store);
  }

  /** Announces each mount once. Call it for a store that is mounted, because a mount that timed out may have succeeded. */
  async announce(store: string): Promise<void> {
    if (this.unannounced.delete(store)) await this.notify(store, (listener) => listener.afterMount?.(store));
  }

  private async notify(store: string, call: (listener: MountListener) => Promise<void> | undefined): Promise<void> {
    for (const result of await Promise.allSettled(this.listeners.map(async (listener) => call(listener)))) {
      if (result.status === 'rejected')
        this.log.warn('a program could not follow a change of its store', { store, error: messageOf(result.reason) });
    }
  }
}
