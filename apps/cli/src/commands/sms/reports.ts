import { type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { idempotent } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { listAll, type ListQuery } from '../../lookup.js';
import { type Column } from '../../output/table.js';

const USAGE: readonly Column<Schemas['SmsUsageRow']>[] = (
  ['day', 'kind', 'name', 'messages', 'parts', 'cost'] as const
).map((field) => ({ heading: field.toUpperCase(), cell: (row) => row[field] }));
const OPT_OUTS: readonly Column<Schemas['SmsOptOutView']>[] = [
  { heading: 'NUMBER', cell: ({ number }) => number },
  { heading: 'SINCE', cell: ({ at }) => at },
  { heading: 'REASON', cell: ({ text }) => text },
];
const RECEIPTS: readonly Column<Schemas['SmsUnmatchedReceiptView']>[] = [
  { heading: 'AT', cell: ({ at }) => at },
  { heading: 'LINK', cell: ({ link }) => link },
  { heading: 'PROBLEM', cell: ({ problem }) => problem },
  { heading: 'RECEIPT', cell: ({ text }) => text },
];

function printCsv({ printer }: ReturnType<SessionOf>, csv: string): void {
  printer.text(csv.replaceAll('\r\n', '\n').trimEnd(), { csv });
}

/** Adds `sms usage | unmatched-receipts | opt-outs`. */
export function addSmsReports(sms: Command, sessionOf: SessionOf): void {
  sms
    .command('usage')
    .description('count the messages and parts of each account and link by day')
    .option('--since <day>', 'the first day, such as 2026-12-01 (default: 30 days before the last)')
    .option('--until <day>', 'the last day (default: today)')
    .option('--csv', 'print CSV for a spreadsheet')
    .action(async ({ csv, ...query }: { since?: string; until?: string; csv?: boolean }, command: Command) => {
      const session = sessionOf(command);
      if (csv)
        printCsv(
          session,
          unwrap(await session.api.GET('/api/v1/sms/usage/export', { params: { query }, parseAs: 'text' })).body,
        );
      else {
        const { body } = unwrap(await session.api.GET('/api/v1/sms/usage', { params: { query } }));
        session.printer.table(body, body.rows, USAGE);
      }
    });

  sms
    .command('unmatched-receipts')
    .description('list the receipts that could not be read or matched to a message')
    .option('--limit <count>', 'maximum number of results', '50')
    .action(async (options: { limit: string }, command: Command) => {
      const session = sessionOf(command);
      const page = (query: ListQuery) => session.api.GET('/api/v1/sms/unmatched-receipts', { params: { query } });
      session.printer.list(await listAll(page, options), RECEIPTS);
    });

  addOptOuts(sms.command('opt-outs').description('show and correct the numbers that have opted out'), sessionOf);
}

function addOptOuts(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('list')
    .description('list the numbers that have opted out, newest first')
    .option('--number <number>', 'filter by number, or a part of it')
    .option('--limit <count>', 'maximum number of results', '50')
    .action(async ({ limit, ...filter }: { number?: string; limit: string }, command: Command) => {
      const session = sessionOf(command);
      const page = (query: ListQuery) =>
        session.api.GET('/api/v1/sms/opt-outs', { params: { query: { ...filter, ...query } } });
      session.printer.list(await listAll(page, { limit }), OPT_OUTS);
    });

  noun
    .command('export')
    .description('print all numbers that have opted out as CSV')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      printCsv(session, unwrap(await session.api.GET('/api/v1/sms/opt-outs/export', { parseAs: 'text' })).body);
    });

  for (const [verb, optedOut, description] of [
    ['opt-out', true, 'stop all messages to a number'],
    ['opt-in', false, 'allow messages to a number again'],
  ] as const) {
    noun
      .command(`${verb} <number>`)
      .description(description)
      .action(async (number: string, _options: unknown, command: Command) => {
        const session = sessionOf(command);
        const { body } = unwrap(
          await session.api.POST('/api/v1/sms/opt-out-changes', {
            params: { header: idempotent() },
            body: { number, optedOut },
          }),
        );
        session.printer.text(`${body.number} ${optedOut ? 'gets no more messages' : 'can get messages again'}.`, body);
      });
  }
}
