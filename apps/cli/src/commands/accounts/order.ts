import type { Command } from 'commander';
import { unwrap } from '#libs/api-client';
import { asChange, type ChangeOptions, changeQuery, isAwaited, reportChange, secondsOf } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { EXIT, OperationFailed } from '../../exit-codes.js';
import type { Prompt } from '../../prompt.js';

/** Shorter than the client's timeout for a request. */
const WAIT_STEP_SECONDS = 10;

interface OrderOptions extends ChangeOptions {
  readonly plan?: string;
  readonly email?: string;
  readonly externalId?: string;
  readonly login?: string;
  readonly password?: boolean;
  readonly takeOver?: boolean;
}

/** Adds `accounts order`. */
export function addOrder(noun: Command, sessionOf: SessionOf, prompt: Prompt): void {
  asChange(noun.command('order <name> <domain>'))
    .description('create an account with a login and a site; repeating the command changes nothing')
    .option('--plan <name>', 'the plan that limits the account')
    .option('--email <address>', "the customer's contact address")
    .option('--external-id <text>', 'the ID of the account in a billing system')
    .option('--login <name>', 'the name of the login (default: the name of the account)')
    .option('--password', 'prompt for a password; without one, the customer needs a sign-in link or a reset')
    .option('--take-over', 'take the domain and all names in it from the sites that have them')
    .action(async (name: string, domain: string, options: OrderOptions, command: Command) => {
      const session = sessionOf(command);
      const { wait: _wait, dryRun: _dryRun, password: isAsked, takeOver, ...fields } = options;
      const password =
        isAsked === true ? { password: await prompt.secret(`Password for ${options.login ?? name}: `) } : {};
      const body = { name, domain, ...fields, ...password, ...(takeOver === true && { takesOverDomain: true }) };
      const isWaiting = isAwaited(options);
      const deadlineMs = Date.now() + (isWaiting ? secondsOf(options.wait ?? true) * 1000 : 0);
      const send = async () => {
        const seconds = Math.min(WAIT_STEP_SECONDS, Math.ceil((deadlineMs - Date.now()) / 1000));
        const params = { query: changeQuery(options), header: seconds > 0 ? { Prefer: `wait=${seconds}` } : {} };
        const answer = await session.api.POST('/api/v1/account-orders', { params, body });
        return { ...unwrap(answer).body, isPending: answer.response.status === 202 };
      };
      const { isPending, ...first } = await send();
      let last = { ...first, isPending };
      const isSuspended = (): boolean => last.object?.status.sites.every(({ state }) => state !== 'active') === true;
      while (last.isPending && !isSuspended() && Date.now() < deadlineMs) last = await send();
      if (isWaiting && last.isPending)
        throw new OperationFailed(
          `The account ${name} exists, but its site is not served.`,
          last.hint,
          EXIT.stillRunning,
        );
      // The first answer says what was created, and the last one how the site is now.
      const { hint: _outdated, ...created } = first;
      await reportChange(session, isWaiting && isPending ? { ...created, object: last.object } : first, options);
    });
}
