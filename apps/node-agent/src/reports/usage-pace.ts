import type { MachineReport } from '#libs/contracts';

/** The usage of more directories or databases than this is reported only every `PAUSE_MS`. */
const ALWAYS_REPORTED = 20;
const PAUSE_MS = 30_000;

/** Leaves the disk usage of directories and databases out of most reports, because it is long and changes slowly. */
export class UsagePace {
  /** When the usage was last reported, and for how many entries, by the id of the store or database service. */
  private readonly reported = new Map<string, { readonly atMs: number; readonly count: number }>();

  thin(report: MachineReport, nowMs: number): MachineReport {
    const stores = report.stores?.map((store) =>
      this.claimTurn(store.id, store.folders.length, nowMs) ? store : { ...store, folders: [], isUsageOmitted: true },
    );
    // The manager shows a new database as pending until it knows its size, so a new one ends the pause.
    for (const { id, sizes } of report.databaseServers ?? []) {
      if (this.reported.get(id)?.count !== sizes.length) this.reported.delete(id);
    }
    const databaseServers = report.databaseServers?.map((server) =>
      this.claimTurn(server.id, server.sizes.length, nowMs) ? server : { ...server, sizes: [], isUsageOmitted: true },
    );
    return { ...report, ...(stores && { stores }), ...(databaseServers && { databaseServers }) };
  }

  /** Returns true if this report must have the usage, and then starts the next pause. */
  private claimTurn(id: string, count: number, nowMs: number): boolean {
    const last = this.reported.get(id);
    const isRecent = last !== undefined && last.count > ALWAYS_REPORTED && nowMs - last.atMs < PAUSE_MS;
    if (isRecent && count > ALWAYS_REPORTED) return false;
    this.reported.set(id, { atMs: nowMs, count });
    return true;
  }
}
