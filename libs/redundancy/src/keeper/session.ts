import { trustedMs } from '../decisions/lease-times.js';
import type { KeeperOptions } from './options.js';
import { Pause } from './pause.js';

interface Lease {
  readonly id: string;
  readonly seconds: number;
  trustedUntilMs: number;
}

type Ports = Pick<KeeperOptions, 'store' | 'clock'>;

const RENEWAL_MS = 500;
const URGENT_RENEWAL_MS = 200;
const URGENT_BELOW_MS = 1500;

async function grant({ store, clock }: Ports, seconds: number): Promise<Lease> {
  const sentMs = clock.monotonicMs();
  return { id: await store.grant(seconds), seconds, trustedUntilMs: sentMs + trustedMs(seconds) };
}

/** Keeps the lease of this agent's seat alive, whatever else is slow, and knows until when it can be trusted. */
export class Session {
  readonly seatId: string;
  /** A change of the seat was sent and not confirmed: it may have landed, or land yet. */
  isInDoubt = false;
  /** The seat has been written: if it is missing, the lease has ended. */
  isSeated = false;
  isOver = false;
  /** The seat may still hang on one of these. */
  private former: Lease[] = [];
  private readonly pause: Pause;

  private constructor(
    private readonly ports: Ports,
    private lease: Lease,
    private readonly onChange: () => void,
  ) {
    this.seatId = lease.id;
    this.pause = new Pause(ports.clock);
    void this.keepAlive();
  }

  static async open(ports: Ports, seconds: number, onChange: () => void): Promise<Session> {
    return new Session(ports, await grant(ports, seconds), onChange);
  }

  get leaseId(): string {
    return this.lease.id;
  }

  trustedUntilMs(): number {
    return this.isOver ? -Infinity : Math.min(...this.leases().map((lease) => lease.trustedUntilMs));
  }

  isTrusted(): boolean {
    return this.leftMs() > 0;
  }

  /** A lease has one length for life. Until the seat is confirmed on the new one, the earliest end counts. */
  async resize(seconds: number): Promise<void> {
    if (seconds === this.lease.seconds) return;
    const next = await grant(this.ports, seconds);
    this.former.push(this.lease);
    this.lease = next;
  }

  /** The seat was written on the newest lease, which voids every change that was sent before. */
  confirm(): void {
    this.former = [];
    this.isInDoubt = false;
    this.isSeated = true;
  }

  /** Never rejects: an answer that is missing leaves the end where it was. */
  async renew(): Promise<void> {
    await Promise.allSettled(
      this.leases().map(async (lease) => {
        const sentMs = this.ports.clock.monotonicMs();
        const isAlive = await this.ports.store.renew(lease.id);
        if (isAlive) lease.trustedUntilMs = Math.max(lease.trustedUntilMs, sentMs + trustedMs(lease.seconds));
        else if (this.leases().includes(lease)) this.end();
        this.onChange();
      }),
    );
  }

  end(): void {
    this.isOver = true;
    this.pause.wake();
  }

  /** Frees all that the seat holds. If the arbiter does not hear it, the leases run out. */
  async revoke(): Promise<void> {
    await Promise.allSettled(this.leases().map(({ id }) => this.ports.store.revoke(id)));
  }

  private async keepAlive(): Promise<void> {
    while (!this.isOver) {
      const leftMs = this.leftMs();
      await this.pause.take(leftMs > 0 && leftMs < URGENT_BELOW_MS ? Math.min(URGENT_RENEWAL_MS, leftMs) : RENEWAL_MS);
      // A machine that is heard but hears nothing would otherwise keep its roles for ever, behind a shut gate.
      if (this.isTrusted()) void this.renew();
      else this.onChange();
    }
  }

  private leftMs(): number {
    return this.trustedUntilMs() - this.ports.clock.monotonicMs();
  }

  private leases(): Lease[] {
    return [...this.former, this.lease];
  }
}
