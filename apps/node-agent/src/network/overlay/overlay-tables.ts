import { WatchedTables } from '#libs/host';
import { OVERLAY_TABLES, REMOVE_OVERLAY_TABLES } from '#libs/net';

/** Keeps the overlay's nftables tables as they were written, also after a firewall has flushed all rules. */
export class OverlayTables {
  private readonly tables = new WatchedTables(OVERLAY_TABLES);
  private writtenText: string | null = null;

  write(lines: readonly string[], steps: string[]): void {
    const text = lines.join('\n');
    if (this.writtenText === text && this.tables.isIntact()) return;
    this.tables.run(lines);
    this.tables.remember();
    this.writtenText = text;
    steps.push(...OVERLAY_TABLES.map((table) => `nft add table ${table}`));
  }

  remove(): void {
    this.tables.run(REMOVE_OVERLAY_TABLES);
    this.writtenText = null;
  }
}
