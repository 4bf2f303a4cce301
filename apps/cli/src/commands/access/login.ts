import type { Command } from 'commander';
import { resolve } from 'node:path';
import { ApiProblem, unwrap, type Schemas } from '#libs/api-client';
import { writeCliConfig } from '#libs/config';
import { EXIT, OperationFailed, UsageError } from '../../exit-codes.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';

interface LoginOptions {
  readonly user: string;
  readonly code?: string;
}

/** Adds `login`, `logout`, `whoami`, `password`. */
export function addLogin(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  program
    .command('login')
    .description('log in and save the URL, CA file and token in your configuration file')
    .option('-u, --user <name>', 'user name', 'admin')
    .option(
      '--code <code>',
      'two-factor code or recovery code; if needed and omitted, it is prompted for or read from the second line of input',
    )
    .action(async (options: LoginOptions, command: Command) => {
      const session = sessionOf(command);
      const { url, caFile, file } = session.config;
      const password = await prompt.secret(`Password of ${options.user}: `);
      const body = await openSession(session, prompt, { ...options, password });
      writeCliConfig(file, { url, token: body.token, caFile: caFile === null ? null : resolve(caFile) });
      session.printer.note(`Logged in as ${body.user.name} until ${body.expiresAt}. The token is saved in ${file}.`);
      if (body.mustChangePassword)
        session.printer.note('This is a one-time password: replace it with `directorate password`.');
    });

  program
    .command('logout')
    .description('end the session and delete the saved token')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { url, caFile, file } = session.config;
      const answer = await session.api.DELETE('/api/v1/sessions/current');
      if (answer.response.status !== 401 && answer.response.status !== 404) unwrap(answer);
      writeCliConfig(file, { url, token: null, caFile });
      session.printer.note('Logged out.');
    });

  program
    .command('whoami')
    .description('show the current user')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show(unwrap(await session.api.GET('/api/v1/users/me')).body);
    });

  program
    .command('password')
    .description('change your password')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const currentPassword = await prompt.secret('Current password: ');
      const newPassword = await prompt.secret('New password: ');
      if (prompt.isInteractive && (await prompt.secret('Repeat the new password: ')) !== newPassword) {
        throw new UsageError('The new passwords do not match.');
      }
      unwrap(await session.api.POST('/api/v1/users/me/password', { body: { currentPassword, newPassword } }));
      session.printer.note('Password changed. All your other sessions have been logged out.');
    });
}

/** Logs in. The API reveals whether a two-factor code is needed only after it has accepted the password. */
async function openSession(
  session: Session,
  prompt: Prompt,
  { user: username, password, code }: LoginOptions & { readonly password: string },
): Promise<Schemas['NewSessionView']> {
  const logIn = async (own: { readonly code?: string }): Promise<Schemas['NewSessionView']> =>
    unwrap(await session.connect(null).POST('/api/v1/sessions', { body: { username, password, ...own } })).body;
  try {
    return await logIn(code === undefined ? {} : { code });
  } catch (error) {
    if (!(error instanceof ApiProblem) || error.code !== 'second-factor-required') throw error;
  }
  return logIn({ code: await codeOf(prompt) });
}

async function codeOf(prompt: Prompt): Promise<string> {
  const code = await prompt.secret('Two-factor code: ').catch(() => '');
  if (code.trim() !== '') return code.trim();
  throw new OperationFailed(
    'The password is correct, but a two-factor code is also required.',
    'Pass the code with --code, or as the second line of standard input.',
    EXIT.denied,
  );
}
