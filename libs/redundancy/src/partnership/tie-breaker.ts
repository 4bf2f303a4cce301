import type { Clock, Entry, LeaseStore, TieBreakerHost } from '../ports.js';
import { PREFIX } from '../state/versioned-value.js';
import { RouterWatch } from './router-watch.js';

/** A partner that still answered this long after etcd's last answer may have continued alone, and has newer data. */
const SAME_FAILURE_MS = 5000;
/** Exceeds `SAME_FAILURE_MS` plus the gap that `RouterWatch` tolerates, so the other voter cannot miss the contact. */
const CONTACT_MS = 12_000;
/** A withdrawn pledge stays binding for this long, because the other voter may not have seen the withdrawal. */
const BINDING_MS = 15_000;
/** An etcd leader that is cut off still renews leases for up to two election timeouts. */
const LATE_RENEWAL_MS = 7000;
const SILENT_AFTER_MS = 10_000;
const ISOLATED_AFTER_ROUNDS = 10;

const keyOf = (machineId: string | undefined): string => `${PREFIX}tie-breaker/${machineId ?? ''}`;

/**
 * Lets a router decide between two voters (ADR 0046). Each voter stores a pledge in etcd: it will not continue alone
 * while it reaches neither that router nor the other voter.
 */
export class TieBreaker {
  private watch: RouterWatch | null = null;
  private wantedAddress: string | undefined;
  private pledge: { readonly address: string; readonly seenMs: number } | null = null;
  private stored: Entry | undefined;
  private partnerAddress: string | undefined;

  constructor(
    private readonly machineId: string,
    private readonly host: TieBreakerHost,
    private readonly clock: Clock,
  ) {}

  /** Call with each answer of etcd, and the time at which it was requested. */
  observe(
    entries: readonly Entry[],
    askedMs: number,
    partnerId: string | undefined,
    wantedAddress: string | undefined,
  ): void {
    this.wantedAddress = wantedAddress;
    this.stored = entries.find(({ key }) => key === keyOf(this.machineId));
    this.partnerAddress = entries.find(({ key }) => key === keyOf(partnerId))?.value;
    if (this.stored !== undefined) this.pledge = { address: this.stored.value, seenMs: this.clock.monotonicMs() };
    else if (this.pledge !== null && askedMs - this.pledge.seenMs > BINDING_MS) this.pledge = null;
    const address = this.pledge?.address ?? wantedAddress;
    if (address !== this.watch?.address) {
      this.watch?.stop();
      this.watch = address === undefined ? null : new RouterWatch(address, this.host, this.clock);
    }
    this.host.setReset(false);
  }

  /** A voter pledges only while the pings work, so a dead router or a firewall does not cost it the casting vote. */
  async updatePledge(store: LeaseStore, leaseId: string | null): Promise<void> {
    const [key, address] = [keyOf(this.machineId), this.wantedAddress];
    const unchanged = [{ key, createRevision: this.stored?.createRevision ?? 0 }];
    if (address === undefined || this.findOwnTrouble() !== null) {
      if (this.stored !== undefined) await store.commit(unchanged, [{ key, value: null }]);
    } else if (leaseId !== null && this.stored?.leaseId !== leaseId) {
      this.pledge = { address, seenMs: this.clock.monotonicMs() };
      await store.commit(unchanged, [{ key, value: address, leaseId }]);
    }
  }

  /** Why this voter would not take over if the other one died now; null if it would. */
  findTrouble(): string | null {
    return this.findOwnTrouble() ?? (this.isAgreed() ? null : 'The other voter has not agreed to use the router.');
  }

  allowsCastingVote(failedMs: number): boolean {
    const sinceMs = this.clock.monotonicMs() - CONTACT_MS;
    return this.pledge === null || (failedMs <= sinceMs && this.watch?.hasHadContactSince(sinceMs) === true);
  }

  /**
   * Call after etcd has stopped. Until then, etcd may have answered the other voter although it failed this one, so the
   * contact must be counted again from the last moment at which the two were connected.
   */
  async stillAllowsCastingVote(): Promise<boolean> {
    const { clock, watch } = this;
    if (this.pledge === null || watch === null) return true;
    await clock.sleep(Math.max(0, watch.partnerMs + CONTACT_MS - clock.monotonicMs()));
    return watch.hasHadContactSince(clock.monotonicMs() - CONTACT_MS);
  }

  /** Whether a lease of this length has certainly run out on a partner that fell silent together with etcd. */
  hasOutlasted(leaseMs: number, answeredMs: number): boolean {
    return this.clock.monotonicMs() >= answeredMs + SAME_FAILURE_MS + LATE_RENEWAL_MS + leaseMs;
  }

  /** Whether the other voter has been silent ever since etcd's last answer, while the router has kept answering. */
  isWon(answeredMs: number): boolean {
    const { watch } = this;
    return (
      this.isAgreed() &&
      watch?.hasReachedRouterSince(answeredMs) === true &&
      watch.partnerMs <= answeredMs + SAME_FAILURE_MS
    );
  }

  async isStillWon(answeredMs: number): Promise<boolean> {
    await this.watch?.probe();
    return this.isWon(answeredMs);
  }

  resetIfIsolated(): void {
    this.host.setReset(this.pledge !== null && (this.watch?.silentRounds ?? 0) >= ISOLATED_AFTER_ROUNDS);
  }

  stop(): void {
    this.watch?.stop();
    this.watch = null;
    this.host.setReset(false);
  }

  private isAgreed(): boolean {
    return (
      this.wantedAddress !== undefined &&
      [this.partnerAddress, this.watch?.address].every((one) => one === this.wantedAddress)
    );
  }

  private findOwnTrouble(): string | null {
    const { watch } = this;
    const oldestMs = this.clock.monotonicMs() - SILENT_AFTER_MS;
    if (watch === null || watch.address !== this.wantedAddress) return 'The setting is not in effect yet.';
    if (watch.routerMs < oldestMs) return `${watch.address} does not answer pings, or is an address of the cluster.`;
    return watch.partnerMs < oldestMs ? 'The other voter does not answer pings.' : null;
  }
}
