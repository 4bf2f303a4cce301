import { type DatabaseDefaults, listPrograms, readProgram } from '../../checkpoints/stored-programs.js';
import { readColumns } from '../../server/columns.js';
import { quoteName, type Sql } from '../../server/sql.js';
import type { DumpNote } from './dump-notes.js';
import { renderComment, renderProgram } from './dump-text.js';

export interface ProgramSource {
  /** A session in the database. Only `dumpViews` opens views, so for the rest it may be root's. */
  readonly sql: Sql;
  readonly database: string;
  readonly defaults: DatabaseDefaults;
  readonly onNote: (note: DumpNote) => void;
}

/** These come before the tables, because a view can call them. */
export const ROUTINES = ['FUNCTION', 'PROCEDURE', 'PACKAGE', 'PACKAGE BODY'];
/** These come after the tables, so that loading the rows runs none of them. */
export const TRIGGERS_AND_EVENTS = ['TRIGGER', 'EVENT'];

/** Yields the statements that create the programs of these kinds. */
export async function* dumpPrograms(
  { sql, database, defaults, onNote }: ProgramSource,
  kinds: readonly string[],
): AsyncGenerator<string> {
  for (const listed of await listPrograms(sql, database)) {
    if (!kinds.includes(listed.kind)) continue;
    const program = await readProgram(sql, listed);
    const subject = `The ${listed.kind.toLowerCase()} ${quoteName(listed.name)}`;
    if (program === null)
      onNote({
        text: `${subject} is not in the dump, because it belongs to another database user.`,
        omitted: listed,
      });
    else yield renderProgram(program, defaults);
  }
}

/** Yields the statements that create the views. This opens them, so the session must not be root's. */
export async function* dumpViews(
  { sql, database, defaults, onNote }: ProgramSource,
  names: readonly string[],
): AsyncGenerator<string> {
  const definitions: string[] = [];
  for (const name of names) {
    const [view, columns] = [quoteName(name), await readColumns(sql, database, name)];
    const program = await readProgram(sql, { kind: 'VIEW', name });
    if (columns.length === 0 || !program?.statement) {
      const omitted = { kind: 'VIEW', name };
      onNote({ text: `The view ${view} is broken, so the dump has it only as a comment.`, omitted });
      yield renderComment(`Broken view ${view}: ${program?.statement ?? ''}`);
      continue;
    }
    // A view can use a later one, so each begins as a placeholder with the same columns.
    const placeholder = columns.map((column) => `1 AS ${quoteName(column.name)}`).join(', ');
    yield `\nDROP TABLE IF EXISTS ${view};\nCREATE OR REPLACE VIEW ${view} AS SELECT ${placeholder};\n`;
    definitions.push(renderProgram(program, defaults));
  }
  yield* definitions;
}
