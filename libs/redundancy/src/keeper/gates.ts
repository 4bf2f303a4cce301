import { messageOf } from '#libs/errors';
import type { Clock, Gate, RoleAddress } from '../ports.js';

/** A call to the kernel that took longer has used up too much of the lease's margin. */
const SLOWEST_OPENING_MS = 200;
const OPENING_ATTEMPTS = 3;

const includes = (list: readonly RoleAddress[], { address }: RoleAddress): boolean =>
  list.some((one) => one.address === address);
const distinct = (list: readonly RoleAddress[]): RoleAddress[] => [
  ...new Map(list.map((one) => [one.address, one])).values(),
];

/** Works the gate, and knows at each moment until when each address may be open at worst. */
export class Gates {
  private guarded: readonly RoleAddress[] = [];
  private carried: readonly RoleAddress[] = [];
  private readonly opened = new Map<string, { readonly address: RoleAddress; readonly untilMs: number }>();
  private queue: Promise<unknown> = Promise.resolve();
  private arrangeFault: string | null = null;
  private openFault: string | null = null;

  constructor(
    private readonly gate: Gate,
    private readonly clock: Clock,
    private readonly wanted: () => { guarded: RoleAddress[]; carried: RoleAddress[] },
  ) {}

  /** Guards and carries what is wanted; answers why that failed, or null. */
  arrange(): Promise<string | null> {
    const done = this.queue.then(async () => {
      const isRetry = this.arrangeFault !== null;
      const guardFault = await this.guard(isRetry).then(() => null, messageOf);
      const carryFault = await this.carry(isRetry).then(() => null, messageOf);
      this.arrangeFault = guardFault ?? carryFault;
      return this.arrangeFault;
    });
    this.queue = done;
    return done;
  }

  /** Why these addresses are not as they should be; null: they are. */
  troubleWith(addresses: readonly RoleAddress[], state: 'guarded' | 'carried' | 'open'): string | null {
    const missing = addresses.find((one) => !includes(state === 'guarded' ? this.guarded : this.carried, one));
    if (missing !== undefined) {
      return `The address ${missing.address} is not set up${this.arrangeFault === null ? ' yet.' : `: ${this.arrangeFault}`}`;
    }
    if (state !== 'open' || addresses.length === 0 || this.openFault === null) return null;
    return `The gate does not open: ${this.openFault}`;
  }

  /** Opens exactly these until then. False: the kernel refused, and something may be open beyond that. */
  allow(addresses: readonly RoleAddress[], untilMs: number): boolean {
    const allowed = addresses.filter((one) => includes(this.carried, one) && includes(this.guarded, one));
    const excess = (): RoleAddress[] =>
      [...this.opened.values()]
        .filter((one) => one.untilMs > this.clock.monotonicMs())
        .filter((one) => !includes(allowed, one.address) || one.untilMs > untilMs)
        .map((one) => one.address);
    this.shut(excess().filter((one) => !includes(allowed, one)));
    const due = allowed.filter((one) => this.openFault !== null || this.opened.get(one.address)?.untilMs !== untilMs);
    if (due.length > 0) this.open(due, untilMs);
    return excess().length === 0;
  }

  /** The kernel counts from when it is told, so a process that was held up on its way there has to correct the time. */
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
      // They count as open until their time is up, and nothing is released before.
    }
  }

  private async guard(isRetry: boolean): Promise<void> {
    const guarded = distinct(this.wanted().guarded);
    if (!isRetry && JSON.stringify(guarded) === JSON.stringify(this.guarded)) return;
    this.guarded = this.guarded.filter((one) => includes(guarded, one));
    await this.gate.guard(guarded);
    // An earlier agent may have left them open, and on the interfaces.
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
