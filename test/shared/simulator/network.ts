import type { Machine } from './machine.js';

/** Splits the nodes into two sides, and decides which side has a majority of the voters. */
export class Network {
  /** Empty if the arbiter runs on other nodes. */
  voters: readonly Machine[] = [];
  /** The nodes that reach only each other. */
  island: readonly string[] = [];

  connects(one: string, other: string): boolean {
    return this.island.includes(one) === this.island.includes(other);
  }

  reachesMajority(name: string): boolean {
    if (this.voters.length === 0) return !this.island.includes(name);
    return this.voters.filter((voter) => voter.isOn && this.connects(name, voter.name)).length * 2 > this.voters.length;
  }

  hasMajority(): boolean {
    return this.voters.some(({ name }) => this.reachesMajority(name));
  }
}
