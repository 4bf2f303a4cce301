import { type Nftables, openNftables } from '#libs/host';
import { OVERLAY_TABLES, REMOVE_OVERLAY_TABLES } from '#libs/net';

/** Keeps the overlay's nftables tables as they were written, also after a firewall has flushed all rules. */
export class OverlayTables {
  private nftables: Nftables | undefined;
  private written: { readonly text: string; readonly listing: string | null } | null = null;

  write(lines: readonly string[], steps: string[]): void {
    const text = lines.join('\n');
    if (this.written?.text === text && this.written.listing === this.list()) return;
    this.run(lines);
    this.written = { text, listing: this.list() };
    steps.push(...OVERLAY_TABLES.map((table) => `nft add table ${table}`));
  }

  remove(): void {
    this.run(REMOVE_OVERLAY_TABLES);
    this.written = null;
  }

  /** Returns null if a table is missing. */
  private list(): string | null {
    try {
      return OVERLAY_TABLES.map((table) => this.run([`list table ${table}`])).join('');
    } catch {
      return null;
    }
  }

  private run(lines: readonly string[]): string {
    this.nftables ??= openNftables();
    return this.nftables(lines);
  }
}
