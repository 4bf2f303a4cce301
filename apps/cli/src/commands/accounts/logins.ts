import type { Command } from 'commander';
import { unwrap } from '#libs/api-client';
import { asChange, type ChangeOptions, changeQuery, idempotent, reportStoredChange } from '../../change.js';
import type { SessionOf } from '../../session.js';
import type { Prompt } from '../../prompt.js';
import { accountsOf } from './find-account.js';

/** Adds `accounts save-login | remove-login | sign-in-link`. */
export function addLogins(noun: Command, sessionOf: SessionOf, prompt: Prompt): void {
  asChange(noun.command('save-login <account> <login>'))
    .description('add a login to an account, or set its password; prompts for the password')
    .option('--no-password', 'set no password, so that a new login needs a sign-in link or a password reset')
    .action(async (account: string, name: string, options: ChangeOptions & { password: boolean }, command: Command) => {
      const session = sessionOf(command);
      const id = await accountsOf(session).findId(account);
      const body = { name, ...(options.password ? { password: await prompt.secret(`Password for ${name}: `) } : {}) };
      const params = { path: { id }, header: idempotent(), query: changeQuery(options) };
      reportStoredChange(
        session,
        unwrap(await session.api.POST('/api/v1/accounts/{id}/logins', { params, body })).body,
        options,
      );
    });

  asChange(noun.command('remove-login <account> <login>'))
    .description('remove a login with its sessions and tokens')
    .action(async (account: string, name: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const { body, etag } = await accountsOf(session).find(account);
      const params = { path: { id: body.id, name }, header: { 'If-Match': etag }, query: changeQuery(options) };
      unwrap(await session.api.DELETE('/api/v1/accounts/{id}/logins/{name}', { params }));
      reportStoredChange(session, null, options, `Removed ${name}.`);
    });

  noun
    .command('sign-in-link <account>')
    .description('print a link that opens the panel as the customer; it works once, within one minute')
    .option('--login <name>', "which of the account's logins (default: the oldest)")
    .action(async (account: string, body: { readonly login?: string }, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: await accountsOf(session).findId(account) }, header: idempotent() };
      const link = unwrap(await session.api.POST('/api/v1/accounts/{id}/sign-in-links', { params, body })).body;
      session.printer.text(link.url, link);
    });
}
