import { quoteName, type SqlAccess, withSql } from '../../databases/server/sql.js';
import type { DumpNote } from '../../databases/transfers/dumping/dump-notes.js';

const QUERY = `SELECT 'table or view' AS type, BINARY table_name AS name FROM information_schema.tables WHERE table_schema = ?
  UNION ALL SELECT lower(routine_type), BINARY routine_name FROM information_schema.routines WHERE routine_schema = ?
  UNION ALL SELECT 'trigger', BINARY trigger_name FROM information_schema.triggers WHERE event_object_schema = ?`;
const QUERY_MS = 300_000;

/** The file beside a dump that lists what the database contained, according to the server and not to the dump. */
export const objectListOf = (dumpPath: string): string => dumpPath.replace(/\.sql$/, '.objects.json');

/** Returns entries that consist of a type and a quoted name. Events are left out, because they can expire. Opens no view. */
export async function listObjects(access: SqlAccess, database: string): Promise<string[]> {
  const rows = await withSql(access, (sql) => sql(QUERY, [database, database, database]), QUERY_MS);
  return rows.map(({ type, name }) => `${type} ${quoteName(name ?? '')}`);
}

/** Lists the objects that a dump has left out, in the format of `listObjects`. */
export const listOmitted = (notes: readonly DumpNote[]): string[] =>
  notes
    .flatMap(({ omitted }) => omitted ?? [])
    .map(({ kind, name }) => `${kind === 'VIEW' ? 'table or view' : kind.toLowerCase()} ${quoteName(name)}`);
