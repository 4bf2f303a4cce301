import { Option, type Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { SMS_ALPHABETS, SMS_CLASSES, type SmsClass } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import type { ControlledOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { commaList, omitUnset, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';

type Account = Schemas['SmsAccountView'];

const kind = kindOf('sms-account');

const COLUMNS: readonly Column<Account>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'ENABLED', cell: ({ spec }) => spec.enabled },
  { heading: 'CLASS', cell: ({ spec }) => spec.class },
  { heading: 'SENDERS', cell: ({ spec }) => (spec.senders.length === 0 ? 'any' : spec.senders) },
  { heading: 'PER SECOND', cell: ({ spec }) => spec.messagesPerSecond ?? 'any' },
  { heading: 'FROM', cell: ({ spec }) => (spec.networks.length === 0 ? 'anywhere' : spec.networks) },
];

interface AccountOptions extends ControlledOptions, Pick<Account['spec'], 'alphabet' | 'callbackHosts'> {
  readonly apis?: Account['spec']['compatibleApis'];
  readonly httpPort?: number;
  readonly shortCodes?: boolean;
  readonly senders?: string[];
  readonly networks?: string[];
  readonly class?: SmsClass;
  readonly perSecond?: number;
  readonly perDay?: number;
  readonly binds?: number;
  readonly callback?: string;
  readonly mailPort?: number;
  readonly enable?: boolean;
  readonly disable?: boolean;
  readonly password?: boolean;
}

const asAccount = (command: Command): Command =>
  command
    .option('--senders <senders>', 'allowed sender IDs, comma-separated; the first is the default', commaList)
    .option('--networks <networks>', 'allowed client networks, comma-separated, such as 10.0.0.0/8', commaList)
    .addOption(new Option('--class <class>', "priority class of the account's messages").choices(SMS_CLASSES))
    .option('--per-second <count>', 'maximum messages per second; 0 for no limit', wholeNumber)
    .option('--per-day <count>', 'maximum messages per day; 0 for no limit', wholeNumber)
    .option('--binds <count>', 'maximum concurrent SMPP connections', wholeNumber)
    .option(
      '--apis <names>',
      'HTTP APIs of other products that the account may use: kannel, ozeki, sendquick',
      commaList,
    )
    .option(
      '--callback-hosts <hosts>',
      'hosts that a callback URL in a message may point to, as HOST or HOST:PORT',
      commaList,
    )
    .option(
      '--http-port <port>',
      'further port on which gateways serve HTTP, such as 13013; 0 disables it',
      wholeNumber,
    )
    .addOption(new Option('--alphabet <name>', 'what data_coding 0 means in SMPP binds').choices(SMS_ALPHABETS))
    .option('--short-codes', 'allow messages to short codes, which may cost premium rates')
    .option('--no-short-codes', 'refuse messages to short codes (the default)')
    .option('--callback <url>', 'URL that receives receipts and replies; prompts for the signing secret')
    .option(
      '--mail-port <port>',
      'port on which gateways accept messages by email, such as 2525; 0 disables it',
      wholeNumber,
    );

/** Adds `sms accounts list | show | add | update | remove`. */
export function addSmsAccounts(sms: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = sms
    .command('accounts')
    .alias('account')
    .description('manage the accounts that send messages by SMPP and HTTP');
  addKindCommands<Account, Account, AccountOptions>(noun, sessionOf, {
    kind,
    columns: COLUMNS,
    help: {
      add: 'add an account; prompts for its password',
      update: 'change an account without closing its connections',
      remove: 'remove accounts that have no pending messages',
    },
    flags: {
      declare: (command, verb) => {
        asAccount(command);
        if (verb === 'add') return;
        command
          .option('--password', 'prompt for a new password')
          .option('--enable', 'allow the account to send again')
          .option('--disable', "close the account's connections and reject its messages");
      },
      toSpec: async ({ name, options, present }) => {
        const question = `${present === null ? 'Password' : 'New password'} for ${name}: `;
        const password =
          present === null || options.password === true ? { password: await prompt.secret(question) } : {};
        return { ...(await specOf(options, prompt)), ...password };
      },
      example: '--per-second 50',
    },
  });
}

async function specOf(options: AccountOptions, prompt: Prompt): Promise<Schemas['SmsAccountSpec']> {
  const { senders, networks, class: urgency, perSecond, perDay, binds, callback, mailPort, enable, disable } = options;
  const { apis: compatibleApis, callbackHosts, httpPort, alphabet, shortCodes: allowsShortCodes } = options;
  return {
    ...omitUnset({
      compatibleApis,
      callbackHosts,
      alphabet,
      allowsShortCodes,
      httpPort: httpPort === 0 ? null : httpPort,
    }),
    ...(senders === undefined ? {} : { senders }),
    ...(networks === undefined ? {} : { networks }),
    ...(urgency === undefined ? {} : { class: urgency }),
    ...(perSecond === undefined ? {} : { messagesPerSecond: perSecond === 0 ? null : perSecond }),
    ...(perDay === undefined ? {} : { messagesPerDay: perDay === 0 ? null : perDay }),
    ...(binds === undefined ? {} : { mostBinds: binds }),
    ...(callback === undefined
      ? {}
      : { callback: { url: callback, secret: await prompt.secret(`Signing secret for callbacks: `) } }),
    ...(mailPort === undefined ? {} : { mailPort: mailPort === 0 ? null : mailPort }),
    ...(enable === true ? { enabled: true } : {}),
    ...(disable === true ? { enabled: false } : {}),
  };
}
