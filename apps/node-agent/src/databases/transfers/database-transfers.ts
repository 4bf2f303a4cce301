import { randomBytes } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { rename, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import type { CommandPayload, HostedDatabase } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { findUser } from '#libs/host';
import { hashDatabasePassword } from '#libs/pki';
import type { Clock } from '../../shared/clock.js';
import type { ImportDirectory } from '../../sites/import/import-directory.js';
import { importUserOf } from '../accounts/plan-accounts.js';
import type { HostedService } from '../hosted-service.js';
import { withSql, type Sql, type SqlAccess } from '../server/sql.js';
import { assertClientInstalled, dumpDatabase, inspectDatabase, nameDump } from './dump-database.js';
import { openDump } from './dump-file.js';
import { DumpRewriter, rewriteDump } from './dump-rewriter.js';
import { explainStoppedImport, explainUnsaved, loadDump, readCollations } from './load-dump.js';

export interface DumpResult {
  readonly file: string;
  readonly bytes: number;
}

export interface ImportResult {
  /** The dump of what the database contained before. Null if it was empty. */
  readonly previousDump: string | null;
  readonly notes: readonly string[];
}

const CREATION_MS = 120_000;
const POLL_MS = 500;
const DROP_MS = 600_000;

/** Writes dumps of databases into the node's import directory, and loads dumps from there. */
export class DatabaseTransfers {
  constructor(
    private readonly findService: (serviceId: string) => HostedService | undefined,
    private readonly files: ImportDirectory,
    private readonly clock: Clock,
  ) {}

  async dump(order: CommandPayload<'database.dump'>): Promise<DumpResult> {
    const { service, database } = await this.find(order);
    return this.writeDump(service.access(), database);
  }

  async import(order: CommandPayload<'database.import'>): Promise<ImportResult> {
    return this.load(order, await this.files.pathOf(order.file), { emptiesFirst: false, discardsDamaged: false });
  }

  /** Like an import, but the tables and routines that the dump does not have are removed. */
  replace(
    order: CommandPayload<'database.dump'>,
    path: string,
    { discardsDamaged = false }: { readonly discardsDamaged?: boolean | undefined } = {},
  ): Promise<ImportResult> {
    return this.load(order, path, { emptiesFirst: true, discardsDamaged });
  }

  /** A command can arrive together with the document that adds its database, and overtake it. */
  async waitUntilCreated({ serviceId, database }: CommandPayload<'database.dump'>): Promise<void> {
    const isKnown = (): boolean =>
      this.findService(serviceId)?.wanted?.databases.some(({ name }) => name === database) === true;
    for (let waitedMs = 0; waitedMs < CREATION_MS && !isKnown(); waitedMs += POLL_MS) await this.clock.sleep(POLL_MS);
    await this.findService(serviceId)?.refresh();
  }

  /** Loads the dump as an account that can access only this database. */
  private async load(
    order: CommandPayload<'database.dump'>,
    path: string,
    { emptiesFirst, discardsDamaged }: Readonly<Record<'emptiesFirst' | 'discardsDamaged', boolean>>,
  ): Promise<ImportResult> {
    const readDump = await openDump(path);
    const { service, database } = await this.find(order);
    const access = service.access();
    const warnings: string[] = [];
    const previousDump = await this.saveContents(access, database).catch((error: unknown) => {
      if (!discardsDamaged) explainUnsaved(error);
      warnings.push(`Its previous contents could not be dumped, and were discarded: ${messageOf(error)}`);
      return null;
    });
    const rewriter = new DumpRewriter(await readCollations(access));
    const password = randomBytes(24).toString('hex');
    service.importHashes.set(database.id, hashDatabasePassword(password));
    try {
      if (emptiesFirst) await emptyDatabase(access, database);
      await service.refresh();
      // The socket of the server's own directory is closed to other users than this one.
      const runsAs = await findUser('socketPath' in access ? 'mysql' : 'nobody');
      const login = { ...access, user: importUserOf(database), password };
      await loadDump({ access: login, name: database.name, runsAs, sql: rewriteDump(readDump(), rewriter) });
    } catch (error) {
      const cause = isOverQuota(service, database) ? new Error('The database is over its quota') : error;
      throw explainStoppedImport(basename(path), previousDump, cause);
    } finally {
      service.importHashes.delete(database.id);
      await service.refresh();
    }
    return { previousDump, notes: [...warnings, ...rewriter.notes] };
  }

  private async find(
    order: CommandPayload<'database.dump'>,
  ): Promise<{ readonly service: HostedService; readonly database: HostedDatabase }> {
    const service = this.findService(order.serviceId);
    const database = service?.wanted?.databases.find(({ name }) => name === order.database);
    if (service === undefined || database === undefined || service.report().state !== 'serving')
      throw new DomainError('conflict', `This node does not serve the database ${order.database} at the moment.`);
    const trouble = service.report().troubles.find(({ id }) => id === database.id);
    if (trouble !== undefined) throw new DomainError('conflict', trouble.message);
    await assertClientInstalled();
    return { service, database };
  }

  /** Returns the path of a new dump, or null if the database is empty. */
  private async saveContents(access: SqlAccess, database: HostedDatabase): Promise<string | null> {
    const { isEmpty } = await inspectDatabase(access, database.name);
    return isEmpty ? null : (await this.writeDump(access, database)).file;
  }

  private async writeDump(access: SqlAccess, { name }: HostedDatabase): Promise<DumpResult> {
    // Listing creates the directory, and checks that only root can write to it.
    await this.files.list();
    const fileName = nameDump(name, this.clock.now());
    const [file, unfinished] = [join(this.files.path, fileName), join(this.files.path, `.${fileName}`)];
    try {
      await dumpDatabase({
        access,
        name,
        brokenViews: (await inspectDatabase(access, name)).brokenViews,
        output: (from) => pipeline(from, createGzip(), createWriteStream(unfinished, { mode: 0o600, flush: true })),
      });
      await rename(unfinished, file);
    } finally {
      await rm(unfinished, { force: true });
    }
    return { file, bytes: (await stat(file)).size };
  }
}

const isOverQuota = (service: HostedService, { name, quotaBytes }: HostedDatabase): boolean =>
  quotaBytes > 0 && service.report().sizes.some((size) => size.name === name && size.bytes > quotaBytes);

/** The database keeps its default collation, and its users keep their privileges. */
async function emptyDatabase(access: SqlAccess, { name }: HostedDatabase): Promise<void> {
  const empty = async (sql: Sql): Promise<void> => {
    // The server must give up before the client does. Otherwise it could drop the tables after the restore has failed.
    await sql('SET SESSION lock_wait_timeout = 60');
    await sql('USE ??', [name]);
    const [current] = await sql('SELECT @@collation_database AS name');
    await sql('CREATE OR REPLACE DATABASE ?? COLLATE ?', [name, current?.['name'] ?? '']);
  };
  await withSql(access, empty, DROP_MS);
}
