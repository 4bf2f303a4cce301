import type { Clock, TieBreakerHost } from '../ports.js';

const ROUND_MS = 500;
/** Shorter gaps between the router's answers count as lost packets. */
const LONGEST_GAP_MS = 4000;

/** Pings the router and the other voter together, and remembers when each of them answered. */
export class RouterWatch {
  partnerMs = -Infinity;
  routerMs = -Infinity;
  /** Consecutive rounds of pings without any answer. Counting seconds would mistake a frozen agent for a cut cable. */
  silentRounds = 0;
  private routerSinceMs = Infinity;
  private contactSinceMs = Infinity;
  private isStopped = false;

  constructor(
    readonly address: string,
    private readonly host: TieBreakerHost,
    private readonly clock: Clock,
  ) {
    void this.run();
  }

  stop(): void {
    this.isStopped = true;
  }

  hasReachedRouterSince(sinceMs: number): boolean {
    return this.routerSinceMs <= sinceMs && this.clock.monotonicMs() - this.routerMs <= LONGEST_GAP_MS;
  }

  /** Whether every round since then was answered by the router or by the other voter. */
  hasHadContactSince(sinceMs: number): boolean {
    const gapMs = this.clock.monotonicMs() - Math.max(this.routerMs, this.partnerMs);
    return this.contactSinceMs <= sinceMs && gapMs <= LONGEST_GAP_MS;
  }

  async probe(): Promise<void> {
    const askedMs = this.clock.monotonicMs();
    const [hasRouter, hasPartner] = await Promise.all([this.host.pingRouter(this.address), this.host.pingPartner()]);
    this.silentRounds = hasRouter || hasPartner ? 0 : this.silentRounds + 1;
    // A gap can also mean that this agent was frozen, and knows nothing about that time.
    if (this.silentRounds > 0) this.contactSinceMs = Infinity;
    else if (!this.hasHadContactSince(askedMs)) this.contactSinceMs = askedMs;
    if (hasRouter && askedMs - this.routerMs > LONGEST_GAP_MS) this.routerSinceMs = askedMs;
    if (hasRouter) this.routerMs = Math.max(this.routerMs, askedMs);
    if (hasPartner) this.partnerMs = Math.max(this.partnerMs, askedMs);
  }

  private async run(): Promise<void> {
    while (!this.isStopped) await Promise.all([this.probe(), this.clock.sleep(ROUND_MS)]);
  }
}
