import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { asControlledChange, type ControlledOptions, reportChange } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { forEachOf } from '../../each.js';
import { fieldColumns } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { isSizeField } from '../../kinds/size-flags.js';
import { megabytesText } from '../../output/sizes.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import { addAccountImports } from '../site-imports/accounts.js';
import { type Account, accountsOf } from './find-account.js';
import { addLogins } from './logins.js';
import { addOrder } from './order.js';

const STATE_VERBS = [
  ['suspend', 'suspended', 'suspend accounts with all their sites'],
  ['resume', 'active', 'resume accounts, and the sites that were suspended with them'],
  ['terminate', 'terminated', 'terminate accounts; their sites are archived until you purge them'],
] as const;

const showTotal = ({ used, limit }: Schemas['AccountTotalView'], format: (count: number) => string = String): string =>
  limit === null ? format(used) : `${format(used)}/${format(limit)}`;

const USAGE_HEADINGS: Readonly<Record<keyof Schemas['AccountUsageView'], string>> = {
  diskMegabytes: 'QUOTAS',
  storedMegabytes: 'STORED',
  trafficMegabytes: 'TRAFFIC',
  sites: 'SITES',
  domains: 'DOMAINS',
  databases: 'DATABASES',
  mailDomains: 'MAIL DOMAINS',
  mailboxes: 'MAILBOXES',
  mailForwarders: 'FORWARDERS',
  uploadAccounts: 'UPLOADS',
  cronJobs: 'CRON JOBS',
};

const USAGE_COLUMNS: readonly Column<Account>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  ...Object.entries(USAGE_HEADINGS).map(([total, heading]) => ({
    heading,
    cell: ({ status }: Account) =>
      showTotal(status.usage[total as keyof typeof USAGE_HEADINGS], isSizeField(total) ? megabytesText : String),
  })),
];

/** Adds `accounts list | show | add | update | remove | order | suspend | resume | terminate | usage`, and the logins. */
export function addAccounts(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const kind = kindOf('account');
  const noun = program.command('accounts').description('manage the accounts of customers');
  addKindCommands<Account, Account, ControlledOptions>(noun, sessionOf, {
    kind,
    flags: fieldFlags(kind, prompt),
    columns: [
      ...fieldColumns(kind),
      { heading: 'SITES', cell: ({ status }) => showTotal(status.usage.sites) },
      { heading: 'LOGINS', cell: ({ status }) => status.logins },
    ],
    help: {
      add: 'add an account without a site or a login',
      update: 'change the plan or other settings of an account',
      remove: 'remove accounts that have no sites, together with their logins',
    },
  });
  addOrder(noun, sessionOf, prompt);
  addAccountImports(noun, sessionOf, prompt);

  for (const [verb, state, description] of STATE_VERBS) {
    const command = asControlledChange(noun.command(`${verb} <name...>`)).description(description);
    if (state !== 'active') command.option('--reason <text>', 'why; the customer can read this');
    command.action(async (names: string[], options: ControlledOptions & { readonly reason?: string }) => {
      const session = sessionOf(command);
      const accounts = accountsOf(session);
      const spec = { state, ...(options.reason === undefined ? {} : { suspendReason: options.reason }) };
      await forEachOf(names, async (name) => {
        await reportChange(session, await accounts.patch(await accounts.find(name), spec, options), options);
      });
    });
  }

  noun
    .command('usage [name]')
    .description('show what one account or all accounts use of their plans')
    .action(async (name: string | undefined, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const accounts = accountsOf(session);
      const items = name === undefined ? (await accounts.list({})).items : [(await accounts.find(name)).body];
      session.printer.list({ items }, USAGE_COLUMNS);
      for (const account of items)
        for (const sentence of account.status.excess) session.printer.note(`${account.name}: ${sentence}`);
    });

  addLogins(noun, sessionOf, prompt);
}
