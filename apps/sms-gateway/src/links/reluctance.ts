/** Longer than a provider takes to restart. */
const UNBOUND_MS = 15_000;
const ASIDE_MS = 600_000;
/** Behind all gateways that have not failed. */
const PLACES = 1000;

/** A gateway that is well but cannot bind at a provider lets the others try: the fault may be in its own way there. */
export class Reluctance {
  private readonly unboundSinceMs = new WeakMap<object, number>();
  private readonly asideUntilMs = new WeakMap<object, number>();

  /** By how many places it steps back for a link; to be asked at each beat. */
  placesFor(link: { readonly isUnbound: boolean }): number {
    const nowMs = performance.now();
    if (link.isUnbound) {
      const sinceMs = this.unboundSinceMs.get(link) ?? nowMs;
      this.unboundSinceMs.set(link, sinceMs);
      if (nowMs - sinceMs >= UNBOUND_MS) this.asideUntilMs.set(link, nowMs + ASIDE_MS);
    } else this.unboundSinceMs.delete(link);
    return nowMs < (this.asideUntilMs.get(link) ?? 0) ? PLACES : 0;
  }
}
