import { LONG_LEASE_SECONDS, trustedMs } from '../decisions/lease-times.js';
import type { RestartNote } from '../state/restart-note.js';
import type { ElectorOptions } from './options.js';
import { Pause } from './pause.js';

interface Lease {
  readonly id: string;
  /** A second lease, for the reservation. It is renewed with the first, but is too long for etcd to revoke it early. */
  readonly longId: string;
  readonly seconds: number;
  trustedUntilMs: number;
  /** etcd no longer has this lease. Its trusted time remains valid, because other nodes respect the reservation. */
  isLost: boolean;
  /** The previous agent process obtained this lease. */
  readonly isInherited?: boolean;
}

type Ports = Pick<ElectorOptions, 'store' | 'clock'>;

const RENEWAL_MS = 500;
const URGENT_RENEWAL_MS = 200;
const URGENT_BELOW_MS = 1500;
/** Renewals overlap only when less time than this is left, because each one adds to the load of a slow arbiter. */
const OVERLAP_BELOW_MS = 5000;

async function grant({ store, clock }: Ports, seconds: number): Promise<Lease> {
  const sentMs = clock.monotonicMs();
  const [id, longId] = await Promise.all([store.grant(seconds), store.grant(LONG_LEASE_SECONDS)]);
  return { id, longId, seconds, trustedUntilMs: sentMs + trustedMs(seconds), isLost: false };
}

/** Renews the lease of this agent's claim independently of all other work, and tracks how long it can be trusted. */
export class Session {
  /**
   * True if a write of the claim was sent but not confirmed. The arbiter may have applied the write, or may apply it
   * later.
   */
  isInDoubt = false;
  /** True once the claim has been written. If the claim is missing afterwards, its lease has expired or was revoked. */
  hasClaim = false;
  isOver = false;
  private isRenewing = true;
  private openRenewals = 0;
  /** Earlier leases that the claim may still be attached to. */
  private former: Lease[] = [];
  private readonly pause: Pause;

  private constructor(
    private readonly ports: Ports,
    private lease: Lease,
    private readonly onChange: () => void,
    readonly claimId = lease.id,
  ) {
    this.pause = new Pause(ports.clock);
    void this.keepAlive();
  }

  static async open(ports: Ports, seconds: number, onChange: () => void): Promise<Session> {
    return new Session(ports, await grant(ports, seconds), onChange);
  }

  /** Continues the session of the previous agent process. */
  static inherit(ports: Ports, { claimId, lease }: RestartNote, onChange: () => void): Session {
    const session = new Session(ports, { ...lease, isLost: false, isInherited: true }, onChange, claimId);
    session.hasClaim = true;
    return session;
  }

  get leaseId(): string {
    return this.lease.id;
  }

  get longLeaseId(): string {
    return this.lease.longId;
  }

  get leaseSeconds(): number {
    return this.lease.seconds;
  }

  get isLeaseLost(): boolean {
    return this.lease.isLost;
  }

  /** True until this process has written the claim on a lease of its own. */
  get isInherited(): boolean {
    return this.leases().some(({ isInherited }) => isInherited === true);
  }

  hasLongLease(longLeaseId: string | null | undefined): boolean {
    return this.leases().some(({ longId }) => longId === longLeaseId);
  }

  describe(): Pick<RestartNote, 'claimId' | 'lease'> {
    const { id, longId, seconds } = this.lease;
    return { claimId: this.claimId, lease: { id, longId, seconds, trustedUntilMs: this.trustedUntilMs() } };
  }

  trustedUntilMs(): number {
    return this.isOver ? -Infinity : Math.min(...this.leases().map((lease) => lease.trustedUntilMs));
  }

  isTrusted(): boolean {
    return this.leftMs() > 0;
  }

  /**
   * Changes the lease time. The length of an etcd lease is fixed, so this requests a new lease. An inherited lease is
   * always replaced: the casting vote may be bound to it, and the previous process may already have released that vote.
   */
  async resize(seconds: number): Promise<void> {
    if (seconds !== this.lease.seconds || this.lease.isInherited === true) await this.replaceLease(seconds);
  }

  /** Until the claim is confirmed on the new lease, the earliest expiry of all leases applies. */
  async replaceLease(seconds = this.lease.seconds): Promise<void> {
    const next = await grant(this.ports, seconds);
    this.former.push(this.lease);
    this.lease = next;
  }

  /** Stops renewing the lease, because renewals of its long lease would only keep other nodes waiting. */
  markLost(longLeaseId: string): void {
    for (const lease of this.leases()) if (lease.longId === longLeaseId) lease.isLost = true;
  }

  /** Call after the claim was written on the newest lease. That write invalidates all writes sent before it. */
  confirm(): void {
    this.former = [];
    this.isInDoubt = false;
    this.hasClaim = true;
  }

  /**
   * Renews the leases, and never rejects. If the arbiter does not respond, the time for which a lease is trusted is not
   * extended.
   */
  async renew(): Promise<void> {
    this.openRenewals += 1;
    await Promise.allSettled(
      this.leases().map(async (lease) => {
        if (!lease.isLost) {
          const sentMs = this.ports.clock.monotonicMs();
          const isAlive = await this.ports.store.renew(lease.longId, lease.id);
          if (isAlive) lease.trustedUntilMs = Math.max(lease.trustedUntilMs, sentMs + trustedMs(lease.seconds));
          else lease.isLost = true;
        }
        this.onChange();
      }),
    );
    this.openRenewals -= 1;
  }

  end(): void {
    this.isOver = true;
    this.stopRenewing();
  }

  /** The lease stays trusted for the time that the arbiter has already confirmed. */
  stopRenewing(): void {
    this.isRenewing = false;
    this.pause.wake();
  }

  /** Releases everything that the claim holds. If the request does not reach the arbiter, the leases expire instead. */
  async revoke(): Promise<void> {
    await Promise.allSettled(
      this.leases().flatMap(({ id, longId }) => [longId, id].map((one) => this.ports.store.revoke(one))),
    );
  }

  private async keepAlive(): Promise<void> {
    while (this.isRenewing) {
      const leftMs = this.leftMs();
      await this.pause.wait(leftMs > 0 && leftMs < URGENT_BELOW_MS ? Math.min(URGENT_RENEWAL_MS, leftMs) : RENEWAL_MS);
      // Stop renewing an untrusted lease. Otherwise a node that can send but not receive would keep its roles forever,
      // behind a shut gate.
      if (!this.isTrusted()) this.onChange();
      else if (this.openRenewals === 0 || this.leftMs() < OVERLAP_BELOW_MS) void this.renew();
    }
  }

  private leftMs(): number {
    return this.trustedUntilMs() - this.ports.clock.monotonicMs();
  }

  private leases(): Lease[] {
    return [...this.former, this.lease];
  }
}
