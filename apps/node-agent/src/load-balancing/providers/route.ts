import type { AddressProvider, ObservedRouting, RoutingFault } from '#libs/contracts';
import { formatNetwork } from '#libs/domain';
import type { Clock } from '../../shared/clock.js';
import type { PartitionState } from '../failover/partition-check.js';
import { type Destination, type Pace, ProviderError } from './clients/provider-client.js';
import { Retries } from './retries.js';

/** How long a correction is reported, and counts towards damping. */
const CORRECTION_MEMORY_MS = 15 * 60_000;
/** The pause before each further correction. If two holders both corrected at once, the address would never rest. */
const CORRECTION_PAUSES_MS = [0, 0, 30_000, 60_000, 120_000];
const LONGEST_PAUSE_MS = 240_000;

/**
 * - `checking`: this node holds the network, and the provider may already route it here.
 * - `misrouted`: the provider must be asked to move it.
 * - `verifying`: the provider has reported success, which a reading must confirm.
 */
type Phase = 'standby' | 'checking' | 'misrouted' | 'moving' | 'verifying' | 'routed';

/** What this node knows about one network, and what it has to do next. It makes no calls. */
export class Route {
  phase: Phase = 'standby';
  /** Grows with each phase, so that the result of a call from an earlier phase can be ignored. */
  version = 0;
  destination: Destination | null = null;
  private phaseBeganMs = 0;
  private heldSince: string | null = null;
  private confirmedAt: string | null = null;
  private checkedAt: string | null = null;
  private readFault: ProviderError | null = null;
  private strandedAddress: string | undefined;
  private corrections: { readonly atMs: number; readonly from: string }[] = [];
  private dampedUntilMs = 0;
  private side: PartitionState = 'neutral';
  private readonly moves: Retries;

  constructor(
    public network: AddressProvider['networks'][number],
    private readonly clock: Clock,
  ) {
    this.moves = new Retries(clock);
  }

  isHeldAmong(held: ReadonlySet<string>): boolean {
    return held.has(this.network.usedAddresses[0] ?? '');
  }

  /** Follows the addresses that this node holds. Returns whether it has gained or lost the network. */
  updateHolding(held: ReadonlySet<string>): boolean {
    const isHeld = this.isHeldAmong(held);
    this.strandedAddress = isHeld ? undefined : this.network.usedAddresses.find((address) => held.has(address));
    if (isHeld === (this.phase !== 'standby')) return false;
    this.heldSince = isHeld ? this.clock.now().toISOString() : null;
    this.retryNow();
    if (isHeld) this.enter(this.destination?.isHere === false ? 'misrouted' : 'checking');
    else this.enter('standby');
    return true;
  }

  /** Whether this node is a standby, and has no fault whose end it should notice soon. */
  get isIdle(): boolean {
    return this.phase === 'standby' && this.readFault === null && this.checkedAt !== null;
  }

  /** Earlier results say nothing about new credentials. */
  forgetCheck(): void {
    this.checkedAt = null;
    this.readFault = null;
    this.retryNow();
  }

  private retryNow(): void {
    this.moves.reset();
    this.endDamping();
  }

  endDamping(): void {
    this.dampedUntilMs = 0;
  }

  get failedMoves(): number {
    return this.moves.failureCount;
  }

  isMoveDue(): boolean {
    return this.phase === 'misrouted' && this.moves.isDue() && !this.isYielding();
  }

  /** Follows this director's side of a partition. Returns whether the side has changed. */
  updateSide(side: PartitionState): boolean {
    const former = this.side;
    this.side = side;
    return side !== former;
  }

  /** Whether the network is left with the server that took it. In a partition, the side that can serve must win. */
  private isYielding(): boolean {
    if (this.phase !== 'misrouted' || this.side === 'claiming') return false;
    const wasTakenAway = this.confirmedAt !== null;
    return wasTakenAway && (this.side === 'isolated' || this.clock.monotonicMs() < this.dampedUntilMs);
  }

  enter(phase: Phase): void {
    this.phase = phase;
    this.version += 1;
    this.phaseBeganMs = this.clock.monotonicMs();
    if (phase === 'routed') this.confirmedAt ??= this.clock.now().toISOString();
    if (phase === 'standby') this.confirmedAt = null;
  }

  recordFailedMove(error: unknown, pace: Pace): void {
    this.moves.recordFailure(error, pace);
    this.enter('misrouted');
  }

  recordReading(result: Destination | ProviderError, pace: Pace): void {
    this.readFault = result instanceof ProviderError ? result : null;
    if (result instanceof ProviderError) {
      if (this.phase === 'checking' || this.phase === 'verifying') this.recordFailedMove(result, pace);
      return;
    }
    this.destination = result;
    this.checkedAt = this.clock.now().toISOString();
    if (this.phase === 'standby' || this.phase === 'moving') return;
    if (!result.isHere) this.recordWrongDestination(result.name ?? 'no server', pace);
    else if (this.phase !== 'routed') {
      this.retryNow();
      this.enter('routed');
    }
  }

  private recordWrongDestination(name: string, pace: Pace): void {
    if (this.phase === 'verifying') {
      const message = `The provider reported success, but routes ${formatNetwork(this.network)} to ${name}.`;
      this.recordFailedMove(new ProviderError('not-moved', message), pace);
      return;
    }
    if (this.phase === 'routed') {
      const atMs = this.clock.monotonicMs();
      const recent = this.listRecentCorrections();
      this.dampedUntilMs = atMs + (CORRECTION_PAUSES_MS[recent.length] ?? LONGEST_PAUSE_MS);
      this.corrections = [...recent, { atMs, from: name }].slice(-CORRECTION_PAUSES_MS.length);
    }
    this.enter('misrouted');
  }

  /** The corrections are forgotten together, after a quiet period. */
  private listRecentCorrections(): Route['corrections'] {
    const lastMs = this.corrections.at(-1)?.atMs ?? -Infinity;
    return this.clock.monotonicMs() - lastMs < CORRECTION_MEMORY_MS ? this.corrections : [];
  }

  report(pace: Pace): Omit<ObservedRouting, 'providerId'> {
    const { heldSince, confirmedAt, checkedAt, network } = this;
    return {
      address: network.address,
      prefixLength: network.prefixLength,
      heldSince,
      confirmedAt: this.phase === 'routed' ? confirmedAt : null,
      checkedAt,
      routedTo: this.destination?.name ?? null,
      correctedFrom: this.listRecentCorrections().at(-1)?.from ?? null,
      fault: this.readFault ?? this.findOwnFault(pace) ?? this.moves.fault(),
    };
  }

  private findOwnFault({ slowAfterMs }: Pace): RoutingFault | null {
    const [name, nowMs] = [formatNetwork(this.network), this.clock.monotonicMs()];
    if (this.strandedAddress !== undefined) {
      const message = `This node holds ${this.strandedAddress}, but ${name} moves as a whole and follows ${this.network.usedAddresses[0] ?? ''}. Keep both on one node, or use another network.`;
      return { code: 'split', message };
    }
    if (this.isYielding()) {
      const message = `${name} keeps being moved to ${this.destination?.name ?? 'no server'}, so this node waits before it takes it back. Check that the directors reach each other, and that no other program moves it.`;
      return { code: 'contested', message };
    }
    if (this.phase === 'moving' && nowMs - this.phaseBeganMs > slowAfterMs)
      return { code: 'slow', message: `The move of ${name} takes more than ${slowAfterMs / 1000} s.` };
    return null;
  }
}
