import { rename, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { pipeline, type Readable } from 'node:stream';
import { createGzip } from 'node:zlib';
import type { CommandPayload, HostedDatabase } from '#libs/contracts';
import { ASK_PROVIDER, DomainError, messageOf, SERVER_UNAVAILABLE } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';
import { CommandInterrupted } from '../../shared/command-errors.js';
import type { ImportDirectory } from '../../shared/import-directory.js';
import { HOUR_MS, withTimeLimit } from '../../shared/time-limit.js';
import { until } from '../../shared/until.js';
import type { CheckpointTerms } from '../checkpoints/checkpoint-steps.js';
import { settleReceipt } from '../checkpoints/receipts.js';
import type { HostedService } from '../hosted-service.js';
import { assertWriter, type SqlAccess, withSql } from '../server/sql.js';
import { assertClientInstalled, dumpAsAdmin, isDatabaseEmpty, nameDump } from './dump-database.js';
import { summarizeNotes } from './dumping/dump-notes.js';
import { guardImport } from './guard-import.js';
import { explainUnsaved } from './load-dump.js';
import { TableLockedError } from './lock-waits.js';
import { checkDump, type CheckedDump, importDumps } from './import-dumps.js';
import { markAsOwners, removeOldOwnerDumps } from './owner-dumps.js';
import { nameUnfinished, writeDumpFile } from './temporary-dumps.js';

export interface DumpResult {
  readonly file: string;
  readonly bytes: number;
  /** What the dump lacks. */
  readonly notes: readonly string[];
}

export interface ImportResult {
  /** The dump of what the database contained before. Null if it was empty. */
  readonly previousDump: string | null;
  readonly notes: readonly string[];
}

/** Describes for the user what became of a database, such as that it was `restored`. */
export function describeImport(name: string, outcome: string, { previousDump, notes }: ImportResult): string {
  const kept = previousDump === null ? [] : [`Its previous contents are in ${previousDump}.`];
  return [`The database ${name} was ${outcome}.`, ...notes, ...kept].join(' ');
}

/** Sets a note about the dump that is written before an import apart from the notes about the imported one. */
export const markAsPrevious = (note: string): string => `Previous contents: ${note}`;

interface ReplacementOptions {
  readonly discardsDamaged?: boolean | undefined;
  /** Only the newest few dumps of the previous contents are kept for restores by the site's owner. */
  readonly isByOwner?: boolean | undefined;
  /** Set if a backup has the previous contents, so that they need not be dumped. */
  readonly isSaved?: boolean;
  /** The id by which `settle` finds the result. */
  readonly receiptId?: string | undefined;
}

const DUMP_MS = 4 * HOUR_MS;
/** A restore waits for the dump of the previous contents, and the default level is several times slower. */
const COMPRESSION = { level: 1, chunkSize: 2 ** 16 };
const CREATION_MS = 120_000;
const POLL_MS = 500;
/** After a power cut, the server first recovers its tables. */
const START_SECONDS = 600;

/** Writes dumps of databases into the node's import directory, and loads dumps from there. */
export class DatabaseTransfers {
  constructor(
    private readonly findService: (serviceId: string) => HostedService | undefined,
    private readonly files: ImportDirectory,
    private readonly clock: Clock,
  ) {}

  async dump(order: CommandPayload<'database.dump'>): Promise<DumpResult> {
    const { service, database } = await this.find(order);
    return this.writeDump(service.access(), database, nameDump(database.name, this.clock.now()));
  }

  async import(order: CommandPayload<'database.import'>, receiptId?: string): Promise<ImportResult> {
    const paths = new Map([[order.database, await this.files.pathOf(order.file)]]);
    const results = await this.load(order.serviceId, paths, {
      startsWithCopy: true,
      discardsDamaged: false,
      receiptId,
    });
    return results.get(order.database) ?? { previousDump: null, notes: [] };
  }

  /** Says what has become of an import during which the agent was stopped. It is not run again, as the site has gone on. */
  async reportInterrupted(serviceId: string, databases: readonly string[], receiptId: string): Promise<ImportResult> {
    const isServing = (): Promise<boolean> =>
      Promise.resolve(this.findService(serviceId)?.report().state === 'serving');
    await until(isServing, START_SECONDS, this.clock);
    if (await this.settle(serviceId, receiptId))
      return { previousDump: null, notes: ['The server was restarted just after the import had succeeded.'] };
    const subject = databases.length === 1 ? `${databases.join()} has its` : 'the databases have their';
    throw new CommandInterrupted(
      'import',
      `Nothing was imported, and ${subject} previous contents. Start the import again.`,
    );
  }

  /** Returns whether an import or a restore has taken effect. If it has not, it never will. */
  async settle(serviceId: string, receiptId: string): Promise<boolean> {
    const service = this.findService(serviceId);
    if (service?.report().state !== 'serving')
      throw new DomainError(
        'conflict',
        'This node does not serve the databases at the moment, so it cannot check them.',
        { forOwner: SERVER_UNAVAILABLE },
      );
    return withSql(service.access(), async (sql) => {
      await assertWriter(sql);
      return settleReceipt(sql, receiptId);
    });
  }

  /**
   * Like an import, but the tables and routines that a dump does not have are removed. `paths` has the dump of each
   * database by its name. If one of them fails, no database is changed.
   */
  replace(
    serviceId: string,
    paths: ReadonlyMap<string, string>,
    { discardsDamaged = false, receiptId, ...saving }: ReplacementOptions = {},
  ): Promise<Map<string, ImportResult>> {
    return this.load(serviceId, paths, { startsWithCopy: false, discardsDamaged, receiptId }, saving);
  }

  async guard(order: CommandPayload<'database.guard-import'>): Promise<{ readonly isImported: boolean }> {
    return { isImported: await guardImport(order, await this.find(order), this.clock) };
  }

  /** Whether the database with this id exists in the server. */
  isReady(serviceId: string, databaseId: string): boolean {
    const service = this.findService(serviceId);
    const name = service?.wanted?.databases.find(({ id }) => id === databaseId)?.name;
    return service?.report().sizes.some((size) => size.name === name) === true;
  }

  /** A command can arrive together with the document that adds its database, and overtake it. */
  async waitUntilCreated({ serviceId, database }: CommandPayload<'database.dump'>): Promise<void> {
    const isKnown = (): boolean =>
      this.findService(serviceId)?.wanted?.databases.some(({ name }) => name === database) === true;
    for (let waitedMs = 0; waitedMs < CREATION_MS && !isKnown(); waitedMs += POLL_MS) await this.clock.sleep(POLL_MS);
    await this.findService(serviceId)?.refresh();
  }

  private async load(
    serviceId: string,
    paths: ReadonlyMap<string, string>,
    terms: CheckpointTerms,
    { isByOwner = false, isSaved = false }: Pick<ReplacementOptions, 'isByOwner' | 'isSaved'> = {},
  ): Promise<Map<string, ImportResult>> {
    const dumps: CheckedDump[] = [];
    const results = new Map<string, ImportResult>();
    let service: HostedService | undefined;
    for (const [name, path] of paths) {
      const found = await this.find({ serviceId, database: name });
      service = found.service;
      dumps.push(await checkDump(service, found.database, path, terms));
    }
    if (service === undefined) return results;
    for (const { database, notes } of dumps) {
      const saving = isSaved ? Promise.resolve(null) : this.saveContents(service.access(), database, isByOwner);
      const previous = await saving.catch((error: unknown) => {
        if (!terms.discardsDamaged || error instanceof TableLockedError) explainUnsaved(error);
        const cause = isByOwner ? '.' : `: ${messageOf(error)}`;
        notes.unshift(`Its previous contents could not be dumped, and were discarded${cause}`);
        return null;
      });
      notes.push(...(previous?.notes ?? []).filter((note) => !notes.includes(note)).map(markAsPrevious));
      results.set(database.name, { previousDump: previous?.file ?? null, notes });
    }
    await importDumps(service, dumps, terms, this.clock);
    return results;
  }

  private async find(
    order: CommandPayload<'database.dump'>,
  ): Promise<{ readonly service: HostedService; readonly database: HostedDatabase }> {
    const service = this.findService(order.serviceId);
    const database = service?.wanted?.databases.find(({ name }) => name === order.database);
    if (service === undefined || database === undefined || service.report().state !== 'serving')
      throw new DomainError('conflict', `This node does not serve the database ${order.database} at the moment.`, {
        forOwner: SERVER_UNAVAILABLE,
      });
    const trouble = service.report().troubles.find(({ id }) => id === database.id);
    if (trouble !== undefined)
      throw new DomainError('conflict', trouble.message, { forOwner: `The database is not set up. ${ASK_PROVIDER}` });
    await assertClientInstalled();
    return { service, database };
  }

  /** Returns null if the database is empty. */
  private async saveContents(
    access: SqlAccess,
    database: HostedDatabase,
    isByOwner: boolean,
  ): Promise<DumpResult | null> {
    if (await isDatabaseEmpty(access, database.name)) return null;
    const fileName = nameDump(database.name, this.clock.now());
    const dump = await this.writeDump(access, database, isByOwner ? markAsOwners(fileName) : fileName);
    if (!isByOwner) return dump;
    await removeOldOwnerDumps(this.files.path, database.name, basename(dump.file));
    // The owner cannot reach the directory, and an operator imports the dump by its name.
    return { ...dump, file: basename(dump.file) };
  }

  private async writeDump(access: SqlAccess, { name }: HostedDatabase, fileName: string): Promise<DumpResult> {
    // Listing creates the directory, and checks that only root can write to it.
    await this.files.list();
    const [file, unfinished] = [join(this.files.path, fileName), join(this.files.path, nameUnfinished(fileName))];
    try {
      const output = (from: Readable): Promise<void> =>
        writeDumpFile(
          pipeline(from, createGzip(COMPRESSION), () => undefined),
          unfinished,
          { flush: true },
        );
      const notes = await withTimeLimit(this.clock, DUMP_MS, 'The dump', (signal) =>
        dumpAsAdmin({ access, name, output, signal }),
      );
      await rename(unfinished, file);
      return { file, bytes: (await stat(file)).size, notes: summarizeNotes(notes) };
    } finally {
      await rm(unfinished, { force: true });
    }
  }
}
