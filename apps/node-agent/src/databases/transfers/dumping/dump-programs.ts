import { type DatabaseDefaults, listPrograms, readProgram } from '../../checkpoints/stored-programs.js';
import { quoteName, type Sql } from '../../server/sql.js';
import type { DumpNote } from './dump-notes.js';
import { renderProgram } from './dump-text.js';

export interface ProgramSource {
  /** A session in the database. No view is opened, so it may be root's. */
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
    if (program?.statement.includes('\uFFFD') === true)
      onNote({ text: `${subject} contains bytes that are not text, which the dump replaces with \uFFFD.` });
    if (program === null)
      onNote({
        text: `${subject} is not in the dump, because it belongs to another database user.`,
        isOmission: true,
        omitted: listed,
      });
    else yield renderProgram(program, defaults);
  }
}
