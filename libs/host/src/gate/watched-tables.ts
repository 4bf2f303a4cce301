import { trackNetworkChanges } from '../network/network-news.js';
import { type Nftables, openNftables } from './nftables.js';
import { ignoreLastTransaction, trackRulesetChanges } from './ruleset-generation.js';

/**
 * Writes nftables tables, and notices if another program changes them. Listing tables is expensive, so they are only
 * compared after another transaction than `update`, or after a change of the network: a device takes its chains along.
 */
export class WatchedTables {
  private nftables: Nftables | undefined;
  private readonly hasNetworkChanged = trackNetworkChanges();
  private readonly hasRulesetChanged = trackRulesetChanges();
  private written: string | null = null;
  private wasIntact = false;

  /** `tables` are given as `FAMILY NAME`. `withoutUpdates` removes from a listing what `update` changes. */
  constructor(
    private readonly tables: readonly string[],
    private readonly withoutUpdates = (listing: string): string => listing,
  ) {}

  write(lines: readonly string[]): void {
    this.run(lines);
  }

  /** Takes the tables as they are now for what they are meant to be. */
  remember(): void {
    this.written = this.list();
  }

  /** Runs a transaction that changes something, but only the elements of sets or what `withoutUpdates` removes. */
  update(lines: readonly string[]): void {
    this.run(lines);
    ignoreLastTransaction();
  }

  isIntact(): boolean {
    if (this.written === null) return false;
    const changes = [this.hasRulesetChanged(), this.hasNetworkChanged()];
    if (changes.includes(true) || !this.wasIntact) this.wasIntact = this.list() === this.written;
    return this.wasIntact;
  }

  /** Returns null if a table is missing. */
  private list(): string | null {
    try {
      // One at a time: nftables 1.0.6 fetches only one table for all list commands of a batch.
      return this.withoutUpdates(this.tables.map((table) => this.run([`list table ${table}`])).join(''));
    } catch {
      return null;
    }
  }

  private run(lines: readonly string[]): string {
    this.nftables ??= openNftables();
    return this.nftables(lines);
  }
}
