import { Readable } from 'node:stream';
import { DomainError, messageOf, ownerMessageOf } from '#libs/errors';
import { pipeProgram, type ProcessUser, wrapCommand, errorOutputOf } from '#libs/host';
import { DefinitionsLostError, RollbackPendingError } from '../checkpoints/checkpoints.js';
import { readRowEnds } from '../server/row-ends.js';
import { type SqlAccess, withSql } from '../server/sql.js';
import { addressOptions, CLIENT_OPTIONS } from './dump-database.js';
import type { DumpTarget } from './rewriting/dump-rewriter.js';
import { BUFFER_BYTES } from './temporary-dumps.js';

export interface DumpLoad {
  readonly access: SqlAccess & { readonly password: string };
  readonly name: string;
  /** The Linux user of the client. */
  readonly runsAs: ProcessUser;
  readonly sql: AsyncIterable<Buffer>;
  readonly isRestore?: boolean;
  readonly signal?: AbortSignal;
}

const IMPORT_OPTIONS = [
  // A dump is a site's text. These keep the client from running the shell commands and reading the files in it.
  '--binary-mode',
  '--local-infile=0',
  // Otherwise the client removes the comments from routines.
  '--comments',
  '--max-allowed-packet=1G',
];
/** A backup can have rows that were inserted with the checks turned off. */
const RESTORE_OPTIONS = ['--init-command=SET check_constraint_checks = 0'];
const LOST_MAX = 20;

/** Runs the statements of a dump in one database. */
export function loadDump({ access, name, runsAs, sql, isRestore = false, ...io }: DumpLoad): Promise<void> {
  const login = [...addressOptions(access), `--user=${access.user}`, `--database=${name}`];
  const session = isRestore ? RESTORE_OPTIONS : [];
  const client = { program: '/usr/bin/mariadb', args: [...CLIENT_OPTIONS, ...IMPORT_OPTIONS, ...session, ...login] };
  return pipeProgram({
    ...wrapCommand(client, { user: runsAs, deathSignal: 'KILL' }),
    environment: { MYSQL_PWD: access.password },
    input: Readable.from(sql, { objectMode: false, highWaterMark: BUFFER_BYTES }),
    ...io,
  });
}

/** For an import that had not begun, or that ran behind a checkpoint. */
export function explainUndoneImport(file: string, cause: unknown): DomainError {
  const lost = cause instanceof DefinitionsLostError ? cause.lost.slice(0, LOST_MAX).join(', ') : '';
  const exception = lost === '' ? '' : `, but these invalid definitions could not be created again: ${lost}`;
  const outcome =
    cause instanceof RollbackPendingError
      ? 'The previous contents are kept, and are put back as soon as possible.'
      : `The previous contents are unchanged${exception}.`;
  return explainStop(file, cause, outcome);
}

/** For a customer's import that was not guarded, because the manager or the database's node is older than 0.4. */
export function explainStoppedImport(
  file: string,
  previousDump: string | null,
  cause: unknown,
  notes: readonly string[] = [],
): DomainError {
  const remains = previousDump === null ? '' : ` Its previous contents are in ${previousDump}.`;
  return explainStop(file, cause, [`The database may contain a part of the dump.${remains}`, ...notes].join(' '));
}

function explainStop(file: string, cause: unknown, outcome: string): DomainError {
  const describe = (why: string): string => `The import of ${file} stopped: ${why.replace(/\.$/, '')}. ${outcome}`;
  const forOwner = describe(findSqlError(cause) ?? ownerMessageOf(cause));
  return new DomainError('command-failed', describe(findClientError(cause)), { cause, forOwner });
}

export function explainUnsaved(cause: unknown): never {
  const describe = (why: string): string =>
    `The database was not changed, because its present contents could not be saved first${why}. If a table is damaged, drop it, or restore a backup with the option to discard damaged databases.`;
  throw new DomainError('command-failed', describe(`: ${messageOf(cause)}`), { cause, forOwner: describe('') });
}

/** The client prints the failed statement before the error. */
const findSqlError = (error: unknown): string | undefined => /^ERROR .*/m.exec(errorOutputOf(error))?.[0];

export const findClientError = (error: unknown): string => findSqlError(error) ?? messageOf(error);

export function readDumpTarget(access: SqlAccess, database: string): Promise<DumpTarget> {
  return withSql(access, async (sql) => {
    const rows = await sql('SELECT * FROM information_schema.collation_character_set_applicability');
    const [settings] = await sql('SELECT @@enforce_storage_engine AS engine, @@max_allowed_packet AS bytes');
    return {
      database,
      // Versions before 10.10 have no column with the full name.
      collations: new Set(rows.map((row) => row['FULL_COLLATION_NAME'] ?? row['COLLATION_NAME'] ?? '')),
      enforcesInnodb: settings?.['engine'] === 'InnoDB',
      rowEnds: await readRowEnds(sql),
      statementMaxBytes: Number(settings?.['bytes']),
    };
  });
}
