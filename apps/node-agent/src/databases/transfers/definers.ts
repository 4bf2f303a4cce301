import { type DatabaseServer, type HostedDatabase, type HostedDatabaseUser, importUserOf } from '#libs/contracts';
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

type Accounts = Pick<DatabaseServer, 'users' | 'databases'>;

export const listWriters = (accounts: Accounts | null, database: HostedDatabase): HostedDatabaseUser[] =>
  (accounts?.users ?? []).filter(
    ({ siteId, isReadOnly, databases }) =>
      siteId === database.siteId && !isReadOnly && databases.includes(database.name),
  );

/**
 * Finds a user for a restored program whose definer is gone, if the program uses other databases of the site. The import
 * user cannot reach those, so a trigger of that user would make every write to its table fail.
 */
export function findSuccessor(
  accounts: Accounts | null,
  database: HostedDatabase,
  { statement }: StoredProgram,
): string | undefined {
  const words = new Set(statement.match(/(?<![\w-])[\w-]+(?=[`"]?\.)/g));
  const used = (accounts?.databases ?? []).filter(
    ({ id, siteId, name }) => siteId === database.siteId && id !== database.id && words.has(name),
  );
  if (used.length === 0) return undefined;
  return listWriters(accounts, database).find(({ databases }) => used.every(({ name }) => databases.includes(name)))
    ?.name;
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
    // A new trigger fires last, and a package takes its body with it, so all of these are created again.
    const recreated = programs.filter(
      (program) => changed.has(program) || ['TRIGGER', 'PACKAGE BODY'].includes(program.kind),
    );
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
