import type { ServedZone } from '#libs/contracts';
import type { Clock } from '../shared/clock.js';

/**
 * The highest serial wins on a secondary, whatever its records are. A node therefore gets this long to fetch the changes
 * that it has missed. It is less than the time that a CA's challenge waits for the secondaries.
 */
const CATCH_UP_MS = 15_000;

/**
 * Remembers which signed zones need a higher serial. Knot signs a zone whenever it loads the file, but keeps the file's
 * serial, so a secondary would keep its former signatures until they expire.
 */
export class SerialRaises {
  private readonly dueAtMs = new Map<string, number>();

  constructor(private readonly clock: Clock) {}

  /** `hasRisen` is true if the zone is known to have a higher serial than before this load. */
  noteLoad(domain: string, hasRisen: boolean): void {
    if (!hasRisen || this.dueAtMs.has(domain)) this.dueAtMs.set(domain, this.clock.monotonicMs() + CATCH_UP_MS);
  }

  /** Passes the zones that are due to `raise`, which returns the domains that must be tried again later. */
  async raiseDue(
    zones: readonly ServedZone[],
    raise: (due: readonly ServedZone[]) => Promise<readonly string[]>,
  ): Promise<void> {
    const nowMs = this.clock.monotonicMs();
    const domains = new Set([...this.dueAtMs].filter(([, atMs]) => atMs <= nowMs).map(([domain]) => domain));
    if (domains.size === 0) return;
    const unraised = await raise(
      zones.filter(({ domain, signingKeyPem }) => domains.has(domain) && signingKeyPem !== null),
    );
    for (const domain of domains) this.dueAtMs.delete(domain);
    for (const domain of unraised) this.dueAtMs.set(domain, this.clock.monotonicMs() + CATCH_UP_MS);
  }
}
