import { randomBytes } from 'node:crypto';
import { basename } from 'node:path';
import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { type HostedDatabase, importUserOf } from '#libs/contracts';
import { findUser } from '#libs/host';
import { hashDatabasePassword } from '#libs/pki';
import type { Clock } from '../../shared/clock.js';
import { type CheckpointTerms, emptyDatabase } from '../checkpoints/checkpoint-steps.js';
import { keyOf, readDefaults, type StoredProgram } from '../checkpoints/stored-programs.js';
import type { HostedService } from '../hosted-service.js';
import { PACKET_MAX_BYTES, withPacketsOf } from '../server/packet-limit.js';
import type { Sql } from '../server/sql.js';
import { isFaultOfView } from '../server/view-errors.js';
import { assignDefiners, findSuccessor, listWriters } from './definers.js';
import { openDump } from './dump-file.js';
import { explainUndoneImport, findClientError, loadDump, readDumpTarget } from './load-dump.js';
import { type ContentsReplacement, replaceContents } from './replace-contents.js';
import { type DeferredDefinition, DeferringRewriter } from './rewriting/deferring-rewriter.js';
import { DumpRewriter, rewriteDump } from './rewriting/dump-rewriter.js';

/** A dump that has been read to its end. */
export interface CheckedDump {
  readonly database: HostedDatabase;
  readonly file: string;
  readonly readSql: () => AsyncIterable<Buffer>;
  /** The views, triggers and events that `readSql` leaves out. */
  readonly deferred: readonly DeferredDefinition[];
  readonly longestStatementBytes: number;
  /** The definers that the dump names and that are users of this database, by the type and name of their objects. */
  readonly definers: ReadonlyMap<string, string>;
  /** What was changed or left out, for the user. The import adds to it. */
  readonly notes: string[];
}

/** The errors for a table, column, function or sequence that does not exist, or that the site no longer has. */
const MISSING_OBJECT = /^ERROR (?:1054|1142|1143|1146|1305|1356|1370) /;
/** A failed login has no line number. */
const STATEMENT_ERROR = /^ERROR (\d+) \S+ at line \d+: (.*)/;
const NOTES_MAX = 80;
const FOREIGN_DEFINERS =
  'DEFINER clauses that name no user of this database were removed. Those views, triggers and routines have access to this database only.';

/** Reads a whole dump, so that a damaged or incomplete one is refused before the database is touched. */
export async function checkDump(
  service: HostedService,
  database: HostedDatabase,
  path: string,
  { startsWithCopy }: CheckpointTerms,
): Promise<CheckedDump> {
  const [file, readDump] = [basename(path), await openDump(path)];
  const target = { ...(await readDumpTarget(service.access(), database.name)), statementMaxBytes: PACKET_MAX_BYTES };
  // An import runs the statements as they are. A restore must not fail for the sake of one view or trigger.
  const Rewriter = startsWithCopy ? DumpRewriter : DeferringRewriter;
  const rewriter = new Rewriter(target);
  await finished(Readable.from(rewriteDump(readDump(), rewriter)).resume()).catch((error: unknown) => {
    throw explainUndoneImport(file, error);
  });
  const writers = listWriters(service.wanted, database).map(({ name }) => name);
  const isKnown = (user: string): boolean => writers.includes(user) || user === importUserOf(database);
  const definers = new Map([...rewriter.definers].filter(([, user]) => isKnown(user)));
  return {
    database,
    file,
    definers,
    deferred: rewriter instanceof DeferringRewriter ? rewriter.deferred : [],
    longestStatementBytes: rewriter.longestStatementBytes,
    readSql: () => rewriteDump(readDump(), new Rewriter(target)),
    notes: [...rewriter.notes, ...(definers.size < rewriter.definers.size ? [FOREIGN_DEFINERS] : [])],
  };
}

/** Loads all dumps or none. Each runs as an account that can change only its own database. */
export async function importDumps(
  service: HostedService,
  dumps: readonly CheckedDump[],
  terms: CheckpointTerms,
  clock: Clock,
): Promise<void> {
  const [access, password] = [service.access(), randomBytes(24).toString('hex')];
  // The socket of the server's own directory is closed to other users than this one.
  const runsAs = await findUser('socketPath' in access ? 'mysql' : 'nobody');
  // A dump can name a time zone, which a new server may still be loading. The upkeep logs a failure of that.
  if (service.wanted?.external === null) await service.server.timeZones.update().catch(() => undefined);
  let currentFile = dumps.map(({ file }) => file).join(', ');
  const load: ContentsReplacement['load'] = async (signal, sessions) => {
    const run: RunSql = ({ database, file }, statements) => {
      currentFile = file;
      const login = { ...access, user: importUserOf(database), password };
      return loadDump({
        access: login,
        name: database.name,
        runsAs,
        sql: statements,
        isRestore: !terms.startsWithCopy,
        signal,
      });
    };
    const longestBytes = Math.max(...dumps.map(({ longestStatementBytes }) => longestStatementBytes));
    await withPacketsOf(access, longestBytes, () => loadTables(sessions.sql, dumps, run));
    await loadDeferred(sessions.sql, dumps, run);
    const chooseSuccessor = (database: HostedDatabase, program: StoredProgram): string | undefined => {
      const user = terms.startsWithCopy ? undefined : findSuccessor(service.wanted, database, program);
      const subject = `${program.kind.toLowerCase()} ${program.name}`;
      if (user !== undefined)
        addNote(dumps, database.name, `The ${subject} uses another database, so it was given to ${user} instead.`);
      return user;
    };
    const targets = dumps.map(({ database, definers }) => ({
      database,
      chooseDefiner: (program: StoredProgram) => definers.get(keyOf(program)) ?? chooseSuccessor(database, program),
    }));
    await assignDefiners(sessions, targets);
  };
  const [databases, passwordHash] = [dumps.map(({ database }) => database), hashDatabasePassword(password)];
  const lost = await replaceContents({ ...terms, service, databases, clock, passwordHash, load }).catch(
    (error: unknown) => {
      throw explainUndoneImport(currentFile, error);
    },
  );
  for (const { database, program } of lost)
    addNote(dumps, database, `The trigger ${program.name} was removed, because it uses something that does not exist.`);
}

function addNote(dumps: readonly CheckedDump[], databaseName: string, note: string): void {
  const notes = dumps.find(({ database }) => database.name === databaseName)?.notes ?? [];
  if (notes.length < NOTES_MAX) notes.push(note);
}

type RunSql = (dump: CheckedDump, statements: AsyncIterable<Buffer>) => Promise<void>;

/** The default of a column can use a sequence of a later database. Such a dump is loaded again after the others. */
async function loadTables(sql: Sql, dumps: readonly CheckedDump[], run: RunSql): Promise<void> {
  const repeated: CheckedDump[] = [];
  for (const dump of dumps) {
    await run(dump, dump.readSql()).catch((error: unknown) => {
      if (dump === dumps.at(-1) || !MISSING_OBJECT.test(findClientError(error))) throw error;
      repeated.push(dump);
    });
  }
  for (const dump of repeated) {
    await emptyDatabase(sql, dump.database.name, await readDefaults(sql, dump.database.name));
    await run(dump, dump.readSql());
  }
}

/** A view can be invalid until the view that it uses has replaced its placeholder, so this repeats while it makes progress. */
async function loadDeferred(sql: Sql, dumps: readonly CheckedDump[], run: RunSql): Promise<void> {
  let waiting = dumps.flatMap((dump) => dump.deferred.map((definition) => ({ dump, definition, reason: '' })));
  for (let count = Infinity; waiting.length < count;) {
    count = waiting.length;
    const failed: typeof waiting = [];
    for (const { dump, definition } of waiting) {
      const { collation } = await readDefaults(sql, dump.database.name);
      await run(dump, Readable.from([Buffer.from(definition.sql, 'latin1')])).catch(async (error: unknown) => {
        const [, errno, reason = ''] = STATEMENT_ERROR.exec(findClientError(error)) ?? [];
        if (!isFaultOfView(Number(errno))) throw error;
        failed.push({ dump, definition, reason });
        // A trigger is created under the default collation of its time, and the client stopped before changing it back.
        await sql('ALTER DATABASE ?? COLLATE ?', [dump.database.name, collation]);
      });
    }
    waiting = failed;
  }
  for (const { dump, definition, reason } of waiting)
    addNote(dumps, dump.database.name, `The ${definition.subject} was left out: ${reason}.`);
}
