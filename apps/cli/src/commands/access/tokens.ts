import { type Command, Option } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asChange, changeQuery, idempotent, reportStoredChange, type ChangeOptions } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { idOf, listAll, type ListOptions, type ListQuery } from '../../lookup.js';
import { forEachOf } from '../../each.js';
import { asList, commaList, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';

const COLUMNS: readonly Column<Schemas['TokenView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'STATE', cell: ({ status }) => status.state },
  { heading: 'EXPIRES', cell: ({ spec }) => spec.expiresAt },
  { heading: 'LAST USED', cell: ({ status }) => status.lastUsedAt },
  { heading: 'SCOPES', cell: ({ spec }) => (spec.allScopes ? 'all scopes of its user' : spec.scopes) },
];
const DAY_MS = 86_400_000;

interface AddOptions extends ChangeOptions {
  readonly scopes?: string[];
  readonly allScopes?: boolean;
  readonly days: number;
}

/** Adds `tokens list | add | remove`. */
export function addTokens(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('tokens').description('manage API tokens for automation');

  asList(noun.command('list'))
    .description('list your tokens')
    .option('--all', 'list the tokens of all users')
    .action(async (options: ListOptions & { readonly all?: boolean }, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(pageOf(session, options.all === true), options), COLUMNS);
    });

  asChange(noun.command('add <name>'))
    .description('create a token; its secret is shown only once')
    .option('--scopes <scopes>', 'comma-separated scopes, such as services:read,services:write', commaList)
    .addOption(
      new Option('--all-scopes', 'all your scopes, including those that later releases add').conflicts('scopes'),
    )
    .option('--days <count>', 'days until the token expires', wholeNumber, 90)
    .action(async (name: string, options: AddOptions, command: Command) => {
      const access = accessOf(options);
      const session = sessionOf(command);
      const expiresAt = new Date(Date.now() + options.days * DAY_MS).toISOString();
      const answer = await session.api.POST('/api/v1/tokens', {
        params: { header: idempotent(), query: changeQuery(options) },
        body: { name, spec: { ...access, expiresAt } },
      });
      const token = unwrap(answer).body;
      reportStoredChange(session, token, options);
      if (token.spec.expiresAt < expiresAt)
        session.printer.note(`The token expires at ${token.spec.expiresAt}, with the token that has created it.`);
    });

  asChange(noun.command('remove <name...>'))
    .description('revoke tokens, and the tokens that they have created')
    .action(async (names: string[], options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const id = await idOf('token', name, pageOf(session, false));
        const { body: token, etag } = unwrap(
          await session.api.GET('/api/v1/tokens/{id}', { params: { path: { id } } }),
        );
        const params = { path: { id }, header: { 'If-Match': etag }, query: changeQuery(options) };
        unwrap(await session.api.DELETE('/api/v1/tokens/{id}', { params }));
        reportStoredChange(session, null, options, `Revoked ${token.name}.`);
      });
    });
}

function accessOf({ scopes, allScopes }: AddOptions): Pick<Schemas['TokenSpec'], 'scopes' | 'allScopes'> {
  if (allScopes === true) return { allScopes };
  if (scopes === undefined) throw new UsageError('A token needs scopes: list them with --scopes, or use --all-scopes.');
  // The API validates the scopes and names the unknown ones.
  return { scopes: scopes as Schemas['Scope'][] };
}

const pageOf = (session: Session, all: boolean) => (query: ListQuery) =>
  session.api.GET('/api/v1/tokens', { params: { query: { ...query, all: all ? 'true' : 'false' } } });
