/** Reports whether the stores that this node mounts are working. It answers immediately, even if a store hangs. */
export interface StoreStates {
  /** Returns null if the store works, or a sentence that says why its sites cannot be served. */
  troubleWith(store: string): string | null;
}

/** The last known state of each store, by name. */
export class SeenStores implements StoreStates {
  private readonly troubles = new Map<string, string | null>();

  troubleWith(store: string): string | null {
    const trouble = this.troubles.get(store);
    return trouble === undefined ? `The store ${store} is not mounted on this node.` : trouble;
  }

  see(store: string, trouble: string | null): void {
    this.troubles.set(store, trouble);
  }

  forget(store: string): void {
    this.troubles.delete(store);
  }
}
