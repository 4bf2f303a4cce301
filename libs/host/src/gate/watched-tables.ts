import { trackNetworkChanges } from '../network/network-news.js';
import { type Nftables, openNftables } from './nftables.js';
import { ignoreLastTransaction, trackRulesetChanges } from './ruleset-generation.js';

/**
 * Writes nftables tables, and notices if another program changes them. Listing them is expensive, so they are only
 * compared after a change of the ruleset or of the network. Removing a network device also removes its chains.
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

  /** Runs nft commands as one transaction, and returns their output. */
  run(lines: readonly string[]): string {
    this.nftables ??= openNftables();
    return this.nftables(lines);
  }

  /** Saves the current listing, with which `isIntact` compares later ones. */
  remember(): void {
    this.written = this.list();
  }

  /**
   * Works like `run`, but causes no new comparison. Use it only for changes that the compared listing omits, such as
   * the elements of sets. The lines must change something, or a later change by another program could go unnoticed.
   */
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
}
