import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import {
  asChange,
  changeQuery,
  idempotent,
  reportSaved,
  reportStoredChange,
  type ChangeOptions,
} from '../../change.js';
import type { SessionOf } from '../../session.js';
import { listAll, type ListOptions } from '../../lookup.js';
import { forEachOf } from '../../each.js';
import { asList } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import { userOf, usersPage } from './find-user.js';
import { addGrants } from './grants.js';

const COLUMNS: readonly Column<Schemas['UserView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'ROLE', cell: ({ spec }) => spec.role },
  { heading: 'ACCOUNT', cell: ({ spec }) => spec.account },
  { heading: 'ENABLED', cell: ({ spec }) => spec.enabled },
  { heading: 'DISPLAY NAME', cell: ({ spec }) => spec.displayName },
  { heading: 'LAST LOGIN', cell: ({ status }) => status.lastLogInAt },
];

interface AddOptions extends ChangeOptions {
  readonly role: Schemas['UserRole'];
  readonly displayName?: string;
  readonly email?: string;
  readonly account?: string;
}
interface UpdateOptions extends ChangeOptions {
  readonly role?: Schemas['UserRole'];
  readonly displayName?: string;
  readonly email?: string;
  readonly account?: string;
  readonly enable?: boolean;
  readonly disable?: boolean;
  readonly password?: boolean;
  readonly tokenRotation?: boolean;
}

/** Adds `users list | show | add | update | remove | grants | grant | revoke`. */
export function addUsers(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = program.command('users').description('manage users and their permissions');

  asList(noun.command('list'))
    .description('list the users')
    .action(async (options: ListOptions, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(usersPage(session), options), COLUMNS);
    });

  noun
    .command('show <name>')
    .description('show one user')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show((await userOf(session, name)).body);
    });

  asChange(noun.command('add <name>'))
    .description('add a user; prompts for a password, which must be changed at the first login')
    .requiredOption('--role <role>', 'customer, viewer, operator or admin')
    .option('--display-name <text>', 'full name')
    .option('--email <address>', "where a customer's password reset links go; '' for the account's address")
    .option('--account <name>', "make the customer a login of this account; '' for none")
    .action(async (name: string, options: AddOptions, command: Command) => {
      const session = sessionOf(command);
      const password = await prompt.secret(`Password for ${name}: `);
      const spec = { ...changesOf(options), role: options.role };
      const params = { header: idempotent(), query: changeQuery(options) };
      const answer = await session.api.POST('/api/v1/users', { params, body: { name, password, spec } });
      reportSaved(session, unwrap(answer).body, options, `the user ${name}`);
    });

  asChange(noun.command('update <name>'))
    .description("change a user's role, display name or password, or disable the user")
    .option('--role <role>', 'customer, viewer, operator or admin')
    .option('--display-name <text>', 'full name')
    .option('--email <address>', "where a customer's password reset links go; '' for the account's address")
    .option('--account <name>', "make the customer a login of this account; '' for none")
    .option('--enable', 'allow the user to log in')
    .option('--disable', "block the user and all of the user's tokens")
    .option('--token-rotation', "let the user's tokens create tokens that outlive them")
    .option('--no-token-rotation', 'make new tokens end with the token that creates them')
    .option('--password', "prompt for a new password; this revokes the user's tokens")
    .action(async (name: string, options: UpdateOptions, command: Command) => {
      const session = sessionOf(command);
      const { body: user, etag } = await userOf(session, name);
      const password = options.password === true ? await prompt.secret(`New password for ${name}: `) : undefined;
      const answer = await session.api.PATCH('/api/v1/users/{id}', {
        params: { path: { id: user.id }, header: { 'If-Match': etag }, query: changeQuery(options) },
        body: { spec: changesOf(options), ...(password === undefined ? {} : { password }) },
      });
      reportSaved(session, unwrap(answer).body, options, `the user ${name}`);
    });

  asChange(noun.command('remove <name...>'))
    .description('remove users and their tokens')
    .action(async (names: string[], options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const { body: user, etag } = await userOf(session, name);
        const params = { path: { id: user.id }, header: { 'If-Match': etag }, query: changeQuery(options) };
        unwrap(await session.api.DELETE('/api/v1/users/{id}', { params }));
        reportStoredChange(session, null, options, `Removed ${user.name}.`);
      });
    });

  addGrants(noun, sessionOf);
}

function changesOf({
  role,
  displayName,
  email,
  account,
  enable,
  disable,
  tokenRotation,
}: UpdateOptions): Schemas['UserSpecPatch'] {
  return {
    ...(role === undefined ? {} : { role }),
    ...(displayName === undefined ? {} : { displayName }),
    ...(email === undefined ? {} : { email }),
    ...(account === undefined ? {} : { account: account || null }),
    ...(tokenRotation === undefined ? {} : { mayRotateTokens: tokenRotation }),
    ...(enable === true ? { enabled: true } : {}),
    ...(disable === true ? { enabled: false } : {}),
  };
}
