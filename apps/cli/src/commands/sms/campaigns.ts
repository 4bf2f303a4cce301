import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { SMS_CLASSES } from '#libs/contracts';
import { idempotent } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { UsageError } from '../../exit-codes.js';
import { listAll, type ListQuery } from '../../lookup.js';
import { omitUnset } from '../../options.js';
import { type Column, renderTable } from '../../output/table.js';
import { type EncodingOption, encodingOption, readEncodedText } from '../../text-file.js';
import { accountOf } from './messages.js';

type Plan = Schemas['SmsCampaignPlanView'];

interface SendOptions
  extends EncodingOption, Pick<Schemas['NewSmsCampaign'], 'group' | 'numberColumn' | 'from' | 'class'> {
  readonly file?: string;
  readonly account?: string;
  readonly at?: string;
  readonly dryRun?: boolean;
}

const COLUMNS: readonly Column<Schemas['SmsCampaignView']>[] = [
  { heading: 'ID', cell: ({ id }) => id },
  { heading: 'START', cell: ({ sendAt }) => sendAt },
  { heading: 'BY', cell: ({ createdBy }) => createdBy },
  { heading: 'MESSAGES', cell: ({ states }) => Object.entries(states).map(([state, count]) => `${count} ${state}`) },
  { heading: 'TEXT', cell: ({ text }) => text?.slice(0, 40) },
];
const SAMPLES: readonly Column<Plan['samples'][number]>[] = [
  { heading: 'LINE', cell: ({ line }) => line },
  { heading: 'TO', cell: ({ to }) => `+${to}` },
  { heading: 'PARTS', cell: ({ parts }) => parts },
  { heading: 'TEXT', cell: ({ text }) => text },
];
const SKIPPED: readonly Column<Plan['skipped'][number]>[] = [
  { heading: 'SKIPPED LINE', cell: ({ line }) => line },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

const describePlan = ({ id, rows, messages, parts, samples, skipped }: Plan): string =>
  [
    `Rows read: ${rows}. Skipped: ${rows - messages}. Messages: ${messages}. SMS parts: ${parts}.`,
    ...(samples.length === 0 ? [] : [renderTable(SAMPLES, samples)]),
    ...(skipped.length === 0 ? [] : [renderTable(SKIPPED, skipped)]),
    id === null ? 'Nothing was sent.' : `To stop the campaign, run: directorate sms campaigns cancel ${id}`,
  ].join('\n\n');

/** Adds `sms campaigns list | send | cancel`. */
export function addSmsCampaigns(sms: Command, sessionOf: SessionOf): void {
  const noun = sms.command('campaigns').description('send one text to a CSV file or a contact group');
  noun
    .command('list')
    .description('list the campaigns with their progress, newest first')
    .option('--limit <count>', 'maximum number of results', '20')
    .action(async (options: { limit: string }, command: Command) => {
      const session = sessionOf(command);
      const page = (query: ListQuery) => session.api.GET('/api/v1/sms/campaigns', { params: { query } });
      session.printer.list(await listAll(page, options), COLUMNS);
    });

  noun
    .command('send <text>')
    .description("send a text, in which {column} stands for each recipient's cell")
    .option('-f, --file <path>', 'CSV file with the recipients; "-" reads standard input')
    .addOption(encodingOption())
    .option('--number-column <heading>', 'the column with the recipients, if several have phone numbers')
    .option('--group <name>', 'send to a contact group instead of a file')
    .option('--from <sender>', 'sender ID (default: the first sender of the account)')
    .option('--account <name>', 'the account to send as')
    .addOption(new Option('--class <class>', 'priority class (default: bulk)').choices(SMS_CLASSES))
    .option('--at <time>', 'when to begin, such as 2026-12-24T09:00:00Z')
    .option('--dry-run', 'show the messages and the skipped rows, and send nothing')
    .action(
      async (text: string, { file, encoding, account, at: sendAt, dryRun, ...rest }: SendOptions, command: Command) => {
        if ((file === undefined) === (rest.group === undefined))
          throw new UsageError('Specify either --file or --group.');
        const session = sessionOf(command);
        const csv = file === undefined ? undefined : readEncodedText(file, { encoding }, session.printer);
        const request = {
          params: { header: idempotent() },
          body: { text, ...rest, ...omitUnset({ csv, sendAt }), ...(await accountOf(session, account)) },
        };
        const { body } = dryRun
          ? unwrap(await session.api.POST('/api/v1/sms/campaign-previews', request))
          : unwrap(await session.api.POST('/api/v1/sms/campaigns', request));
        session.printer.text(describePlan(body), body);
      },
    );

  noun
    .command('cancel <id>')
    .description('cancel all messages of a campaign that are still queued')
    .action(async (id: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(
        await session.api.POST('/api/v1/sms/campaigns/{id}/cancel', { params: { path: { id }, header: idempotent() } }),
      );
      session.printer.text(`Cancelled: ${body.decided}. No longer queued: ${body.left}.`, body);
    });
}
