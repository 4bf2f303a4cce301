import { type Command, Option } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { idempotent } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { UsageError } from '../../exit-codes.js';
import { many, omitUnset, wholeNumber } from '../../options.js';
import { sizeText } from '../../output/sizes.js';
import type { Column } from '../../output/table.js';
import type { Printer } from '../../output/printer.js';
import type { Prompt } from '../../prompt.js';
import { type EncodingOption, encodingOption, readEncodedText, readText } from '../../text-file.js';
import { siteOf } from '../sites/lookup/find-site.js';

interface FetchOptions extends EncodingOption {
  readonly list?: string;
  readonly user?: string;
  readonly port?: number;
  readonly starttls?: boolean;
  readonly serverCa?: string;
  readonly skipFolder?: string[];
  readonly add?: boolean;
  readonly layout?: Schemas['FetchMail']['layout'];
}

const FETCH_SECONDS = 72 * 3600;
const ERASE_SECONDS = 3600;

const USAGE_COLUMNS: readonly Column<Schemas['MailboxUsageView']>[] = [
  { heading: 'ADDRESS', cell: ({ address }) => address },
  { heading: 'GENERATION', cell: ({ generation }) => generation },
  { heading: 'MESSAGES', cell: ({ messageCount }) => messageCount },
  { heading: 'SIZE', cell: ({ usedBytes }) => sizeText(usedBytes) },
  {
    heading: 'QUOTA',
    cell: ({ quotaMegabytes: quota }) =>
      quota === null ? 'deleted' : quota === 0 ? 'none' : sizeText(quota * 2 ** 20),
  },
];

/** Adds `usage`, `erase` and `fetch` to `mail mailboxes`. */
export function addMailboxTools(mailboxes: Command, sessionOf: SessionOf, prompt: Prompt): void {
  mailboxes
    .command('usage <site>')
    .description('show the size of each mailbox, and what deleted mailboxes have left')
    .action(async (site: string, _options: object, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: (await siteOf(session, site)).body.id } };
      const { body } = unwrap(await session.api.POST('/api/v1/sites/{id}/stored-mail/examine', { params }));
      session.printer.table(body, body.mailboxes, USAGE_COLUMNS);
    });
  mailboxes
    .command('erase <site> <address>')
    .description('erase the messages and webmail contacts that a removed mailbox has left')
    .option(
      '--generation <number>',
      'erase only this generation; the address may then have a newer mailbox',
      wholeNumber,
    )
    .action(async (site: string, address: string, options: { generation?: number }, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: (await siteOf(session, site)).body.id }, header: idempotent() };
      const answer = await session.api.POST('/api/v1/sites/{id}/stored-mail/erase', {
        params,
        body: { address, ...options },
      });
      const { operation } = unwrap(answer).body;
      if (operation !== null) await session.follow(operation, ERASE_SECONDS, { isBrief: session.printer.isBrief });
      session.printer.note(`Erased the messages of ${address}.`);
    });
  mailboxes
    .command('fetch <site> <host> [address]')
    .description('copy the new messages from another IMAP server into a mailbox; asks for the password there')
    .option(
      '--list <file>',
      'fetch many mailboxes: CSV lines of address, password and optional user name, or - for stdin',
    )
    .addOption(encodingOption())
    .option('--user <name>', 'the user name on the other server, if it is not the address')
    .option('--port <number>', 'by default 993, or 143 with --starttls', wholeNumber)
    .option('--starttls', 'connect without TLS, and then switch to it')
    .option('--server-ca <file>', 'trust this certificate or CA instead of the public CAs')
    .option('--skip-folder <name>', 'do not copy this mail directory; repeatable', many)
    .option('--add', 'add the mailboxes that do not exist, with the same passwords')
    .addOption(
      new Option('--layout <layout>', 'the layout of added mailboxes').choices(kindOf('mailbox').fields.layout.choices),
    )
    .action(
      async (site: string, host: string, address: string | undefined, options: FetchOptions, command: Command) => {
        const session = sessionOf(command);
        const params = { path: { id: (await siteOf(session, site)).body.id }, header: idempotent() };
        const settings = omitUnset({
          port: options.port,
          encryption: options.starttls === true ? ('starttls' as const) : undefined,
          caCertificate: options.serverCa === undefined ? undefined : readText(options.serverCa),
          skippedFolders: options.skipFolder,
          addsMailboxes: options.add,
          layout: options.layout,
        });
        const body = { host, list: await readList(address, options, prompt, session.printer), ...settings };
        const { operation } = unwrap(await session.api.POST('/api/v1/sites/{id}/import/imap', { params, body })).body;
        if (operation !== null) await session.follow(operation, FETCH_SECONDS);
      },
    );
}

async function readList(
  address: string | undefined,
  { list, user, encoding }: FetchOptions,
  prompt: Prompt,
  printer: Printer,
): Promise<string> {
  if (list !== undefined && address === undefined && user === undefined)
    return readEncodedText(list, { encoding }, printer);
  if (list !== undefined || address === undefined)
    throw new UsageError('Specify either an address, with --user if needed, or --list.');
  const cells = [address, await prompt.secret(`Password of ${user ?? address} on the other server: `), user ?? ''];
  return cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(',');
}
