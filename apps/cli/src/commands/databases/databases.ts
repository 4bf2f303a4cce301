import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import {
  asChange,
  changeQuery,
  idempotent,
  reportChange,
  type ChangeOptions,
  type ControlledOptions,
} from '../../change.js';
import { fieldColumns, STATUS_COLUMNS } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { sizeText } from '../../output/sizes.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { addOpenDatabase } from '../web-tools/web-tools.js';
import { addDatabaseServiceVerbs } from './database-services.js';
import { addDumps } from './dumps.js';

type Database = Schemas['DatabaseView'];
type User = Schemas['DatabaseUserView'];
type Removed = Schemas['RemovedDatabaseView'];

const [database, user] = [kindOf('database'), kindOf('database-user')];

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

function addDatabaseVerbs(databases: Command, sessionOf: SessionOf, prompt: Prompt): void {
  addKindCommands<Database, Database, ControlledOptions>(databases, sessionOf, {
    kind: database,
    columns: DATABASE_COLUMNS,
    flags: { ...fieldFlags(database, prompt), example: '--quota 2G' },
    help: { remove: 'remove databases; their data is kept until it is purged' },
  });
  addOpenDatabase(databases, sessionOf);
  addDumps(databases, sessionOf, prompt);
  addRemoved(databases, sessionOf);
}

function addDatabaseUserVerbs(users: Command, sessionOf: SessionOf, prompt: Prompt): void {
  addKindCommands<User, User, ControlledOptions>(users, sessionOf, {
    kind: user,
    columns: [...fieldColumns(user), ...STATUS_COLUMNS],
    flags: fieldFlags(user, prompt),
  });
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
