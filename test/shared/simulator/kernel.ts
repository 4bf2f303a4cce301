import type { Gate, RoleAddress } from '#libs/redundancy';
import type { Timeline } from './timeline.js';

const namesOf = (addresses: readonly RoleAddress[]): string[] => addresses.map(({ address }) => address);

/** The addresses and the gate of a node. They outlive the node's agent. */
export class Kernel implements Gate {
  refuses = false;
  /** An injected defect, to prove that the random exploration finds it. */
  lingersMs = 0;
  carried: string[] = [];
  private guarded: string[] = [];
  private readonly openUntilMs = new Map<string, number>();

  constructor(private readonly time: Timeline) {}

  answering(): string[] {
    const isOpen = (address: string): boolean => (this.openUntilMs.get(address) ?? 0) > this.time.nowMs;
    return this.carried.filter((address) => !this.guarded.includes(address) || isOpen(address));
  }

  powerOff(): void {
    this.carried = [];
    this.guarded = [];
    this.openUntilMs.clear();
  }

  guard(addresses: readonly RoleAddress[]): Promise<void> {
    this.obey();
    this.guarded = namesOf(addresses);
    this.carried = this.carried.filter((address) => this.guarded.includes(address));
    return Promise.resolve();
  }

  carry(addresses: readonly RoleAddress[]): Promise<void> {
    this.obey();
    this.carried = namesOf(addresses);
    return Promise.resolve();
  }

  open(addresses: readonly RoleAddress[], forMs: number): void {
    this.obey();
    for (const { address } of addresses) this.openUntilMs.set(address, this.time.nowMs + forMs + this.lingersMs);
  }

  shut(addresses: readonly RoleAddress[]): void {
    this.obey();
    for (const { address } of addresses) this.openUntilMs.delete(address);
  }

  announce(): Promise<void> {
    return Promise.resolve();
  }

  private obey(): void {
    if (this.refuses) throw new Error('the kernel refuses');
  }
}
