import { messageOf } from '#libs/errors';
import type { Clock, Gate, RoleAddress } from '../ports.js';

/** A kernel call that takes longer than this has used up too much of the lease's safety margin. */
const SLOWEST_OPENING_MS = 200;
const OPENING_ATTEMPTS = 3;

const includes = (list: readonly RoleAddress[], { address }: RoleAddress): boolean =>
  list.some((one) => one.address === address);
const distinct = (list: readonly RoleAddress[]): RoleAddress[] => [
  ...new Map(list.map((one) => [one.address, one])).values(),
];

/** Controls the gate, and tracks for each address the latest time until which it may be open. */
export class Gates {
  private guarded: readonly RoleAddress[] = [];
  private carried: readonly RoleAddress[] = [];
  private readonly opened = new Map<string, { readonly address: RoleAddress; readonly untilMs: number }>();
  private queue: Promise<unknown> = Promise.resolve();
  private arrangeFault: string | null = null;
  private openFault: string | null = null;
  /**
   * While the state is `inherited`, the kernel keeps what the previous agent process left, and gates are only closed.
   * `stale` means that the kernel has not been set up by this process since.
   */
  private state: 'own' | 'inherited' | 'stale' = 'own';

  constructor(
    private readonly gate: Gate,
    private readonly clock: Clock,
    private readonly wanted: () => { guarded: RoleAddress[]; carried: RoleAddress[] },
  ) {}

  get isInherited(): boolean {
    return this.state === 'inherited';
  }

  /** Records that the previous agent process left these addresses open, until `latestMs` at most. */
  inherit(addresses: readonly RoleAddress[], latestMs: number): void {
    this.state = 'inherited';
    [this.guarded, this.carried] = [addresses, addresses];
    for (const address of addresses) this.opened.set(address.address, { address, untilMs: latestMs });
  }

  /** Call `allow` directly afterwards, so that the gates that stay open are known before the rules are rewritten. */
  takeControl(): void {
    if (this.isInherited) this.state = 'stale';
  }

  /** Guards and assigns the wanted addresses. Returns the error message if that failed, otherwise null. */
  arrange(): Promise<string | null> {
    const done = this.queue.then(async () => {
      if (this.isInherited) return null;
      const isRetry = this.arrangeFault !== null || this.state === 'stale';
      this.state = 'own';
      const guardFault = await this.guard(isRetry).then(() => null, messageOf);
      const carryFault = await this.carry(isRetry).then(() => null, messageOf);
      this.arrangeFault = guardFault ?? carryFault;
      return this.arrangeFault;
    });
    this.queue = done;
    return done;
  }

  /** Explains why the addresses are not in the given state; null if they are. */
  troubleWith(addresses: readonly RoleAddress[], state: 'guarded' | 'carried' | 'open'): string | null {
    const missing = addresses.find((one) => !includes(state === 'guarded' ? this.guarded : this.carried, one));
    if (missing !== undefined) {
      return `The address ${missing.address} is not set up${this.arrangeFault === null ? ' yet.' : `: ${this.arrangeFault}`}`;
    }
    if (state !== 'open' || addresses.length === 0 || this.openFault === null) return null;
    return `The packet filter cannot unblock the role's addresses: ${this.openFault}`;
  }

  /**
   * Opens the gate for exactly these addresses until `leaseMs`, or until their own time in `confirmedMs`. Returns
   * false if the kernel refused the change, in which case an address that should be blocked may still be open.
   */
  allow(addresses: readonly RoleAddress[], leaseMs: number, confirmedMs?: ReadonlyMap<string, number>): boolean {
    const endOf = ({ address }: RoleAddress): number => confirmedMs?.get(address) ?? leaseMs;
    const allowed = addresses.filter((one) => includes(this.carried, one) && includes(this.guarded, one));
    const excess = (): RoleAddress[] =>
      [...this.opened.values()]
        .filter((one) => one.untilMs > this.clock.monotonicMs())
        .filter((one) => !includes(allowed, one.address) || one.untilMs > endOf(one.address))
        .map((one) => one.address);
    this.shut(excess().filter((one) => !includes(allowed, one)));
    if (this.isInherited) return excess().every((one) => includes(allowed, one));
    const due = allowed.filter(
      (one) => this.openFault !== null || this.opened.get(one.address)?.untilMs !== endOf(one),
    );
    for (const untilMs of new Set(due.map(endOf)))
      this.open(
        due.filter((one) => endOf(one) === untilMs),
        untilMs,
      );
    return excess().length === 0;
  }

  /** The kernel's timer starts when the call arrives. If the call was delayed, it is repeated with a corrected time. */
  private open(addresses: readonly RoleAddress[], untilMs: number): void {
    for (let attempt = 0; attempt < OPENING_ATTEMPTS; attempt++) {
      const beforeMs = this.clock.monotonicMs();
      const forMs = Math.floor(untilMs - beforeMs);
      if (forMs <= 0) break;
      try {
        this.gate.open(addresses, forMs);
        this.openFault = null;
      } catch (error) {
        this.openFault = messageOf(error);
      }
      const tookMs = this.clock.monotonicMs() - beforeMs;
      const isLate = tookMs > SLOWEST_OPENING_MS;
      for (const address of addresses) {
        const formerMs = this.openFault === null ? 0 : (this.opened.get(address.address)?.untilMs ?? 0);
        this.opened.set(address.address, { address, untilMs: Math.max(formerMs, untilMs + (isLate ? tookMs : 0)) });
      }
      if (!isLate) return;
    }
    this.shut(addresses);
  }

  private shut(addresses: readonly RoleAddress[]): void {
    if (addresses.length === 0) return;
    try {
      this.gate.shut(addresses);
      for (const { address } of addresses) this.opened.delete(address);
    } catch {
      // The addresses count as open until their timer expires, and their role is not released before then.
    }
  }

  private async guard(isRetry: boolean): Promise<void> {
    const guarded = distinct(this.wanted().guarded);
    if (!isRetry && JSON.stringify(guarded) === JSON.stringify(this.guarded)) return;
    this.guarded = this.guarded.filter((one) => includes(guarded, one));
    await this.gate.guard(guarded);
    // A previous agent process may have left these addresses open and assigned to an interface.
    this.shut(guarded.filter((one) => !includes(this.guarded, one)));
    this.guarded = guarded;
    await this.carry(true);
  }

  private async carry(isForced: boolean): Promise<void> {
    const carried = distinct(this.wanted().carried).filter((one) => includes(this.guarded, one));
    if (!isForced && JSON.stringify(carried) === JSON.stringify(this.carried)) return;
    this.carried = this.carried.filter((one) => includes(carried, one));
    await this.gate.carry(carried);
    this.carried = carried;
  }
}
