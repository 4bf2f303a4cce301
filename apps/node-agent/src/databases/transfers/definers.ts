import { type HostedDatabase, importUserOf } from '#libs/contracts';
import {
  dropPrograms,
  readPrograms,
  recreateProgram,
  type Sessions,
  type StoredProgram,
} from '../checkpoints/stored-programs.js';

export interface DefinerChoice {
  readonly database: HostedDatabase;
  /** Returns undefined for a program that stays with the import user. */
  readonly chooseDefiner: (program: StoredProgram) => string | undefined;
}

/** The server itself writes this beginning of a definition. */
const DEFINER = /^(CREATE (?:ALGORITHM=\w+ )?DEFINER=)[`"]?(\w+)[`"]?@[`"]%[`"]/;

/**
 * Gives the views, triggers, routines and events that an import has created to the site's users. The import itself
 * cannot do that, because the privilege to name a definer would also let a dump name root.
 */
export async function assignDefiners(sessions: Sessions, choices: readonly DefinerChoice[]): Promise<void> {
  for (const { database, chooseDefiner } of choices) {
    const { name } = database;
    const present = await readPrograms(sessions, name);
    const programs = present.map((program) => {
      const user = DEFINER.exec(program.statement)?.[2] === importUserOf(database) ? chooseDefiner(program) : undefined;
      return user === undefined
        ? program
        : { ...program, statement: program.statement.replace(DEFINER, `$1\`${user}\`@\`%\``) };
    });
    const changed = new Set(programs.filter((program, index) => program !== present[index]));
    if (changed.size === 0) continue;
    // A new trigger fires last, so all triggers are created again.
    const recreated = programs.filter((program) => changed.has(program) || program.kind === 'TRIGGER');
    // Views are replaced in place, so that the views which use them stay valid.
    await dropPrograms(
      sessions.sql,
      name,
      recreated.filter(({ kind }) => kind !== 'VIEW'),
    );
    for (const program of recreated) {
      const isView = program.kind === 'VIEW';
      const statement = isView ? program.statement.replace(/^CREATE/, 'CREATE OR REPLACE') : program.statement;
      // A view is invalid if it uses one that was left out.
      if (!(await recreateProgram(sessions, name, { ...program, statement })) && !isView)
        throw new Error(`The definition of ${program.kind} ${program.name} is invalid`);
    }
  }
}
