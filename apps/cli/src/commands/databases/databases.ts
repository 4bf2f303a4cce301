import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import {
  asChange,
  changeQuery,
  idempotent,
  reportChange,
  WAIT_OPTION,
  type ChangeAnswer,
  type ChangeOptions,
  type ControlledOptions,
} from '../../change.js';
import type { SessionOf } from '../../cli.js';
import { fieldColumns, STATUS_COLUMNS } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { KindRequests } from '../../kinds/kind-requests.js';
import { sizeText } from '../../output/sizes.js';
import { type Column, safeText } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session } from '../../session.js';
import { addOpenDatabase } from '../web-tools/web-tools.js';
import { addDatabaseServiceVerbs } from './database-services.js';

type Database = Schemas['DatabaseView'];
type User = Schemas['DatabaseUserView'];
type Removed = Schemas['RemovedDatabaseView'];

/** The results of the operations that dump and import. */
interface Transferred {
  readonly file?: string;
  readonly previousDump?: string | null;
  readonly notes?: readonly string[];
}

const [database, user] = [kindOf('database'), kindOf('database-user')];

const USER_OPTION = [
  '--database-user <name>',
  'log in as this user, and use the directory "dumps" of the site instead; a grant needs this',
] as const;

const DATABASE_COLUMNS: readonly Column<Database>[] = [
  ...fieldColumns(database),
  { heading: 'SIZE', cell: ({ status }) => sizeText(status.sizeBytes) },
  {
    heading: 'QUOTA',
    cell: ({ spec }) => (spec.quotaMegabytes === 0 ? null : sizeText(spec.quotaMegabytes * 2 ** 20)),
  },
  ...STATUS_COLUMNS,
];

const REMOVED_COLUMNS: readonly Column<Removed>[] = [
  { heading: 'SITE', cell: ({ site }) => site },
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'SIZE', cell: ({ sizeBytes }) => sizeText(sizeBytes) },
];

/** Adds `databases`. */
export function addDatabases(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const databases = program
    .command('databases')
    .alias('database')
    .description('manage databases, their users and the MariaDB servers');
  addDatabaseVerbs(databases, sessionOf, prompt);
  databases.commandsGroup('Users and servers:');
  addDatabaseUserVerbs(databases.command('users').description('manage the database users of sites'), sessionOf, prompt);
  addDatabaseServiceVerbs(databases.command('services').description('manage the MariaDB servers'), sessionOf, prompt);
}

export function addDatabaseVerbs(databases: Command, sessionOf: SessionOf, prompt: Prompt): void {
  addKindCommands<Database, Database, ControlledOptions>(databases, sessionOf, {
    kind: database,
    columns: DATABASE_COLUMNS,
    flags: { ...fieldFlags(database, prompt), example: '--quota 2G' },
    help: { remove: 'remove databases; their data is kept until it is purged' },
  });
  addOpenDatabase(databases, sessionOf);
  addTransfers(databases, sessionOf, prompt);
  addRemoved(databases, sessionOf);
}

export function addDatabaseUserVerbs(users: Command, sessionOf: SessionOf, prompt: Prompt): void {
  addKindCommands<User, User, ControlledOptions>(users, sessionOf, {
    kind: user,
    columns: [...fieldColumns(user), ...STATUS_COLUMNS],
    flags: fieldFlags(user, prompt),
  });
}

function addTransfers(databases: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const transfer = async (command: Command, site: string, name: string, file: string | null): Promise<void> => {
    const session = sessionOf(command);
    const params = { path: { id: await new KindRequests(session, database, site).findId(name) }, header: idempotent() };
    const { databaseUser, ...options } = command.opts<ChangeOptions & { databaseUser?: string }>();
    const send = async (): Promise<ChangeAnswer> => {
      const { api } = session;
      if (databaseUser === undefined) {
        if (file === null) return unwrap(await api.POST('/api/v1/databases/{id}/dump', { params })).body;
        return unwrap(await api.POST('/api/v1/databases/{id}/import', { params, body: { file } })).body;
      }
      const body = { user: databaseUser, password: await prompt.secret(`Password of ${databaseUser}: `) };
      if (file === null) return unwrap(await api.POST('/api/v1/databases/{id}/site-dumps', { params, body })).body;
      const request = { params, body: { ...body, file } };
      return unwrap(await api.POST('/api/v1/databases/{id}/site-dumps/import', request)).body;
    };
    const operation = await reportChange(session, await send(), options);
    const { file: dump, previousDump, notes = [] } = (operation?.result ?? {}) as Transferred;
    if (dump !== undefined) session.printer.note(safeText(`The dump is in ${dump}.`));
    for (const note of notes) session.printer.note(safeText(note));
    if (typeof previousDump === 'string')
      session.printer.note(safeText(`The previous contents are in ${previousDump}.`));
  };
  databases
    .command('dump <site> <name>')
    .description('write a dump into the import directory of the node that serves the database')
    .option(...USER_OPTION)
    .option(...WAIT_OPTION)
    .action((site: string, name: string, _options: unknown, command: Command) => transfer(command, site, name, null));
  databases
    .command('import <site> <name> <file>')
    .description('load a .sql or .sql.gz file from the import directory of the node that serves the database')
    .option(...USER_OPTION)
    .option(...WAIT_OPTION)
    .action((site: string, name: string, file: string, _options: unknown, command: Command) =>
      transfer(command, site, name, file),
    );
}

function addRemoved(databases: Command, sessionOf: SessionOf): void {
  databases
    .command('removed [site]')
    .description('list the removed databases whose data is still kept')
    .action(async (site: string | undefined, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.list({ items: await listRemoved(session, site) }, REMOVED_COLUMNS);
    });

  asChange(databases.command('purge <name>'))
    .description('permanently delete the data of a removed database')
    .requiredOption('--confirm <name>', 'repeat the name of the database to confirm')
    .action(async (name: string, options: ChangeOptions & { confirm: string }, command: Command) => {
      const session = sessionOf(command);
      const removed = (await listRemoved(session)).find((one) => one.name === name);
      if (removed === undefined)
        throw new DomainError('not-found', `There is no removed database ${name}.`, {
          hint: 'Remove the database first.',
        });
      const params = { path: { id: removed.id }, header: idempotent(), query: changeQuery(options) };
      const body = { confirm: options.confirm };
      const answer = await session.api.POST('/api/v1/removed-databases/{id}/purge', { params, body });
      await reportChange(session, unwrap(answer).body, options);
    });
}

async function listRemoved(session: Session, site?: string): Promise<Removed[]> {
  const params = { query: site === undefined ? {} : { site } };
  return unwrap(await session.api.GET('/api/v1/removed-databases', { params })).body.items;
}
