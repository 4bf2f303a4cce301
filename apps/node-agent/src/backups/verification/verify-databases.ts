import { createReadStream } from 'node:fs';
import { chmod, stat } from 'node:fs/promises';
import type { HostedDatabase, HostedDatabaseUser } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { SpawnRunner } from '#libs/host';
import { withTemporaryAccount } from '../../databases/accounts/temporary-accounts.js';
import { PLAIN_SESSION } from '../../databases/checkpoints/stored-programs.js';
import { HostedService, type ServiceContext } from '../../databases/hosted-service.js';
import { type Sql, type SqlAccess, withSql } from '../../databases/server/sql.js';
import { DatabaseTransfers } from '../../databases/transfers/database-transfers.js';
import { readChecksum } from '../../databases/transfers/dumping/table-checksums.js';
import type { Clock } from '../../shared/clock.js';
import { withHalfOfFreeSpace } from '../../shared/free-space.js';
import { ImportDirectory } from '../../shared/import-directory.js';
import { Log } from '../../shared/log.js';
import { HOUR_MS } from '../../shared/time-limit.js';
import { listObjects } from '../saving/object-list.js';
import { findRowDifference, readSavedRows } from './dump-rows.js';
import { withScratchServer } from './scratch-server.js';

const SCRATCH = 'scratch';
/** An empty server, and the reserve that MariaDB needs for extending its files. */
const SERVER_BYTES = 128 * 1024 ** 2;
const CHECKSUM_MS = 4 * HOUR_MS;

export interface FetchedDump {
  readonly database: HostedDatabase;
  readonly path: string;
  /** What the database contained at the time of the backup. */
  readonly objects: readonly string[];
}

export interface SiteDumps {
  /** A temporary directory, whose files only root can read. */
  readonly directory: string;
  readonly dumps: readonly FetchedDump[];
  /** The site's users, which are the definers of its views and routines. */
  readonly users: readonly HostedDatabaseUser[];
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** An external database service, as far as a restore can see, but one that is reached through a socket. */
class ScratchService extends HostedService {
  constructor(
    context: ServiceContext,
    private readonly socketAccess: SqlAccess,
  ) {
    super(context, SCRATCH);
  }

  override access(): SqlAccess {
    return this.socketAccess;
  }
}

/** Restores the dumps of one site into a server of their own, and throws unless it has all that the live server had. */
export async function verifyDatabases(site: SiteDumps): Promise<void> {
  const { directory, dumps, clock } = site;
  let neededBytes = SERVER_BYTES;
  for (const { path } of dumps) neededBytes += (await stat(path)).size;
  // The server runs as the user mysql.
  await chmod(directory, 0o755);
  await withHalfOfFreeSpace({ directory, what: 'The test restore', neededBytes }, (full) =>
    withScratchServer(directory, clock, AbortSignal.any([site.signal, full]), async (access) => {
      await restoreDumps(site, access);
      for (const dump of dumps) {
        const difference = await findDifference(dump, access);
        if (difference !== null)
          throw new DomainError('conflict', `After a test restore of ${dump.database.name}, ${difference}.`);
      }
    }),
  );
}

async function restoreDumps({ directory, dumps, users, clock }: SiteDumps, access: SqlAccess): Promise<void> {
  const ignore = (): void => undefined;
  // In the agent's log, these steps would look like changes to the live databases.
  const log = new Log('error', ignore, () => clock.now());
  const config = { stateDir: directory, databasesDir: directory };
  const service = new ScratchService({ config, commands: new SpawnRunner(), clock, log, onChange: ignore }, access);
  service.configure({
    id: SCRATCH,
    name: SCRATCH,
    port: 0,
    memoryMegabytes: 0,
    clientAddresses: [],
    pair: null,
    external: { host: '', user: access.user, password: '' },
    databases: dumps.map(({ database }) => ({ ...database, quotaBytes: 0 })),
    users: [...users],
    purgedIds: [],
  });
  try {
    await service.refresh();
    const transfers = new DatabaseTransfers(() => service, new ImportDirectory(directory), clock);
    await transfers.replace(SCRATCH, new Map(dumps.map(({ database, path }) => [database.name, path])));
  } finally {
    await service.stop();
  }
}

async function findDifference(
  { database: { name }, path, objects }: FetchedDump,
  access: SqlAccess,
): Promise<string | null> {
  const present = new Set(await listObjects(access, name));
  const missing = objects.find((object) => !present.has(object));
  if (missing !== undefined) return `the ${missing} is missing`;
  const tables = await readSavedRows(createReadStream(path));
  const compare = async (sql: Sql): Promise<string | null> => {
    await sql(PLAIN_SESSION);
    for (const saved of tables) {
      const difference = findRowDifference(saved, await readChecksum(sql, name, saved));
      if (difference !== null) return difference;
    }
    return null;
  };
  // A dump could name a view as a table, which root must not open.
  return withTemporaryAccount(access, 'dump', [name], (reader) => withSql(reader, compare, CHECKSUM_MS));
}
