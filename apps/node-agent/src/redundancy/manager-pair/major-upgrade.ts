import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { findNewestPostgres, syncDirectory } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import { MANAGER } from './database-settings.js';
import { PairDatabase } from './pair-database.js';

export interface VersionChange {
  readonly from: number;
  readonly to: number;
}

/** The other node of the pair, and the connection string for its PostgreSQL. */
interface Standby {
  readonly name: string;
  readonly source: string;
}

/**
 * Moves the pair's data to the newest installed major version of PostgreSQL. A second server loads a dump, so the
 * present data is never changed, and stays in use unless every step succeeds.
 */
export class MajorUpgrade {
  private readonly draft: PairDatabase;
  /** Where the present data is for a moment, while the new data takes its place. */
  private readonly outgoingDir: string;

  constructor(
    private readonly database: PairDatabase,
    clock: Clock,
  ) {
    const { dir, port } = database.place;
    this.draft = new PairDatabase({ dir: join(dir, 'upgrade'), listenAddress: '', port }, clock, () => undefined);
    this.outgoingDir = join(dir, 'outgoing');
  }

  /** Throws if the standby could not replicate from the new version. */
  async plan(standby: Standby | null): Promise<VersionChange> {
    const [from, to] = [await this.database.server.version(), await findNewestPostgres()];
    if (from === null || to === null) throw new Error("The PostgreSQL of the pair's data is not installed.");
    if (from === to || standby === null) return { from, to };
    if ((await this.database.newestVersionAt(standby.source)) !== to) {
      throw new Error(
        `${standby.name} must have PostgreSQL ${to} as its newest version too, and a current agent. Upgrade that node first.`,
      );
    }
    return { from, to };
  }

  /** Starts an empty server of the new version. The manager can keep running. */
  async prepare(): Promise<void> {
    await this.cleanUp();
    await this.draft.makeDirectories(0);
    await this.draft.copyCertificates(this.database);
    await this.draft.create();
  }

  /** Fills the new server in one transaction. The present one must not confirm commits any more. */
  async copy(): Promise<void> {
    const { database, draft } = this;
    await draft.load(async (file) => {
      await draft.server.run('pg_dump', ['--format=custom', '-f', file, '-d', database.server.connection(MANAGER)]);
    });
    await draft.storeFiles(await database.storedFiles());
    await draft.promote();
    await draft.server.stop();
  }

  async swap(): Promise<void> {
    const { server, place } = this.database;
    await server.stop();
    try {
      await rename(server.place.dataDir, this.outgoingDir);
      await rename(this.draft.server.place.dataDir, server.place.dataDir);
      await syncDirectory(place.dir);
    } finally {
      await this.cleanUp();
    }
  }

  /** Leaves exactly one complete data directory in use, wherever an upgrade has stopped. */
  async cleanUp(): Promise<void> {
    const { database, draft, outgoingDir } = this;
    if (existsSync(outgoingDir)) {
      await (database.hasData()
        ? database.keepDirectory(outgoingDir)
        : rename(outgoingDir, database.server.place.dataDir));
    }
    await draft.server.stop();
    await rm(draft.place.dir, { recursive: true, force: true });
  }
}
