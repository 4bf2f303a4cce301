/** Reports whether the stores that this node mounts are working. It answers immediately, even if a store hangs. */
export interface StoreStates {
  /** Returns null if the store works, or a sentence that says why its sites cannot be served. */
  troubleWith(store: string): string | null;
  /** Whether a store that has trouble is expected back soon, so that requests should wait for it instead of failing. */
  isAwaited(store: string): boolean;
}

/** The last known state of each store, by name. */
export class SeenStores implements StoreStates {
  private readonly troubles = new Map<string, string | null>();
  private readonly awaited = new Set<string>();

  troubleWith(store: string): string | null {
    const trouble = this.troubles.get(store);
    return trouble === undefined ? `The store ${store} is not mounted on this node.` : trouble;
  }

  isAwaited(store: string): boolean {
    return this.awaited.has(store);
  }

  see(store: string, trouble: string | null, isAwaited = false): void {
    this.troubles.set(store, trouble);
    if (isAwaited) this.awaited.add(store);
    else this.awaited.delete(store);
  }

  forget(store: string): void {
    this.troubles.delete(store);
    this.awaited.delete(store);
  }
}
