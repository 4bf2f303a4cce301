import type { Term } from '#libs/redundancy';
import type { Arbiter } from './arbiter.js';
import type { Machine } from './machine.js';

/**
 * Checks that each epoch has one writer, epochs grow, each address has one open gate, and no acknowledged command is
 * lost. An epoch may pass from one agent process to the next only on the same node.
 */
export class Invariants {
  readonly acknowledged: number[] = [];
  /** The node that started each role in each epoch. */
  readonly writers = new Map<string, { readonly name: string; readonly term: object }>();
  private newest: { readonly machine: Machine; readonly epoch: number } | undefined;
  private readonly epochs = new Map<string, number>();
  private violation: string | undefined;

  writes(machine: Machine, roleId: string, term: Term): void {
    const key = `${roleId} in epoch ${term.epoch}`;
    const first = this.writers.get(key) ?? { name: machine.name, term };
    const isResumed = term.isResumed === true && first.name === machine.name;
    if (first.term !== term && !isResumed) this.violation = `two writers of ${key}: ${first.name} and ${machine.name}`;
    this.writers.set(key, { name: machine.name, term });
    const highest = this.epochs.get(roleId) ?? 0;
    if (term.epoch < highest) this.violation ??= `${key} comes after epoch ${highest}`;
    this.epochs.set(roleId, term.epoch);
  }

  promotes(machine: Machine, epoch: number): void {
    if (epoch > (this.newest?.epoch ?? 0)) this.newest = { machine, epoch };
    this.findLoss();
  }

  acknowledges(command: number): void {
    this.acknowledged.push(command);
    this.findLoss();
  }

  /** A watchdog may only reset a node that has already stopped serving. */
  resets({ name, kernel }: Machine): void {
    if (kernel.answering().length > 0) this.violation = `${name} starts its watchdog while it serves`;
  }

  /** Throws if an invariant is broken. Returns the node on which each address is open. */
  check(machines: Iterable<Machine>): Map<string, string> {
    const open = new Map<string, string>();
    for (const { name, kernel } of machines) {
      for (const address of kernel.answering()) {
        const other = open.get(address);
        if (other !== undefined) this.violation = `two open gates for ${address}: ${other} and ${name}`;
        open.set(address, name);
      }
    }
    if (this.violation !== undefined) throw new Error(this.violation);
    return open;
  }

  /** Throws if an address is open that the arbiter would give to another node, whether or not any node wants it now. */
  checkReservations(open: ReadonlyMap<string, string>, arbiter: Arbiter): void {
    const reservations = arbiter.read('roles/reservation/');
    for (const [address, name] of open) {
      if (
        !reservations.some(({ value }) => value.startsWith(`{"machineId":"${name}"`) && value.includes(`"${address}"`))
      )
        throw new Error(`${address} is open on ${name} without a reservation`);
    }
  }

  private findLoss(): void {
    const kept = new Set(this.newest?.machine.database.commands);
    if (this.acknowledged.some((command) => !kept.has(command))) this.violation = 'an acknowledged command is lost';
  }
}
