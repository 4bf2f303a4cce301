import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { SMS_CLASSES, SMS_STATES, type SmsClass, type SmsState } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import { idempotent } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { KindRequests } from '../../kinds/kind-requests.js';
import { listAll, type ListQuery } from '../../lookup.js';
import { duration, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';

const COLUMNS: readonly Column<Schemas['SmsMessageView']>[] = [
  { heading: 'ID', cell: ({ id }) => id },
  { heading: 'ACCEPTED', cell: ({ acceptedAt }) => acceptedAt },
  { heading: 'STATE', cell: ({ state, doubled }) => (doubled ? `${state} (sent twice)` : state) },
  { heading: 'TO', cell: ({ to }) => `+${to}` },
  { heading: 'FROM', cell: ({ from }) => from },
  { heading: 'ACCOUNT', cell: ({ account }) => account?.name ?? account?.id },
  { heading: 'LINK', cell: ({ link }) => link?.name ?? link?.id },
  {
    heading: 'TEXT',
    cell: ({ text }) => (text !== null && text.length > TEXT_SHOWN ? `${text.slice(0, TEXT_SHOWN)}…` : text),
  },
];
const TEXT_SHOWN = 40;
const RECEIVED: readonly Column<Schemas['SmsReceivedView']>[] = [
  { heading: 'AT', cell: ({ at }) => at },
  { heading: 'FROM', cell: ({ from, fromKind }) => (fromKind === 'international' ? `+${from}` : from) },
  { heading: 'TO', cell: ({ to }) => to },
  { heading: 'KEYWORD', cell: ({ keyword }) => keyword?.name ?? keyword?.id },
  { heading: 'TEXT', cell: ({ text }) => text },
  { heading: 'WARNING', cell: ({ warning }) => warning },
];
const STEPS: readonly Column<Schemas['SmsTransitionView']>[] = [
  { heading: 'AT', cell: ({ at }) => at },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'NODE', cell: ({ node }) => node?.name ?? node?.id },
  { heading: 'LINK', cell: ({ link }) => link?.name ?? link?.id },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

interface FindOptions {
  readonly number?: string;
  readonly text?: string;
  readonly state?: SmsState;
  readonly account?: string;
  readonly since?: number;
  readonly limit: string;
}
interface SendOptions {
  readonly from?: string;
  readonly account?: string;
  readonly class?: SmsClass;
}

/** Adds `sms messages list | show | received | send | resend | discard | cancel`. */
export function addSmsMessages(sms: Command, sessionOf: SessionOf): void {
  const noun = sms.command('messages').alias('message').description('send, search and resend messages');
  addQueries(noun, sessionOf);

  noun
    .command('send <number> <text>')
    .description('send a message, for example as a test, through any working gateway')
    .option('--from <sender>', 'sender ID (default: the first sender of the account)')
    .option('--account <name>', 'the account to send as')
    .addOption(new Option('--class <class>', 'priority class').choices(SMS_CLASSES))
    .action(async (to: string, text: string, { from, account, class: urgency }: SendOptions, command: Command) => {
      const session = sessionOf(command);
      const body = {
        to,
        text,
        ...(await accountOf(session, account)),
        ...(from === undefined ? {} : { from }),
        ...(urgency === undefined ? {} : { class: urgency }),
      };
      const answer = await session.api.POST('/api/v1/sms/messages', { params: { header: idempotent() }, body });
      const { body: sent } = unwrap(answer);
      session.printer.object(sent, {
        id: sent.id,
        state: sent.state,
        to: `+${sent.to}`,
        from: sent.from,
        parts: sent.parts,
      });
      session.printer.note(`→ Track the message with: directorate sms messages show ${sent.id}`);
    });

  for (const [verb, decision, description] of [
    ['resend', 'resend', 'resend messages that failed or are in doubt; recipients may get them twice'],
    ['discard', 'let-go', 'close messages that are in doubt without resending them'],
    ['cancel', 'cancel', 'cancel messages that are still queued'],
  ] as const) {
    const command = noun.command(`${verb} [id...]`).description(description);
    if (decision !== 'cancel') {
      command.option(
        '--failover <epoch>',
        'select all messages that this failover left in doubt; see "sms failovers"',
        wholeNumber,
      );
    }
    command.action(async (ids: string[], { failover }: { failover?: number }, own: Command) => {
      if ((ids.length === 0) === (failover === undefined))
        throw new UsageError('Specify either message ids or --failover.');
      const body = { decision, ...(failover === undefined ? { ids } : { takeover: failover }) };
      const session = sessionOf(own);
      const params = { header: idempotent() };
      const { body: result } = unwrap(await session.api.POST('/api/v1/sms/message-decisions', { params, body }));
      session.printer.object(result);
      if (result.left > 0)
        session.printer.note(`Skipped ${result.left} of the messages, because their state does not allow this action.`);
    });
  }
}

function addQueries(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('list')
    .description('search messages, newest first')
    .option('--number <number>', 'filter by recipient number, or a part of it')
    .option('--text <text>', 'filter by text that the message contains')
    .addOption(new Option('--state <state>', 'filter by state').choices(SMS_STATES))
    .option('--account <name>', 'filter by account')
    .option('--since <time>', 'only messages from this period up to now, such as 2h', duration)
    .option('--limit <count>', 'maximum number of results', '50')
    .action(async ({ number, text, state, account, since, limit }: FindOptions, command: Command) => {
      const session = sessionOf(command);
      const filter = {
        ...(number === undefined ? {} : { number }),
        ...(text === undefined ? {} : { text }),
        ...(state === undefined ? {} : { state }),
        ...(await accountOf(session, account)),
        ...(since === undefined ? {} : { since: new Date(Date.now() - since * 1000).toISOString() }),
      };
      const page = (query: ListQuery) =>
        session.api.GET('/api/v1/sms/messages', { params: { query: { ...filter, ...query } } });
      session.printer.list(await listAll(page, { limit }), COLUMNS);
    });

  noun
    .command('show <id>')
    .description('show a message with its history across all nodes')
    .action(async (id: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/sms/messages/{id}', { params: { path: { id } } }));
      session.printer.table(body, body.timeline, STEPS);
      session.printer.note(
        `${body.state}: to +${body.to} from ${body.from}${body.text === null ? '' : `: ${JSON.stringify(body.text)}`}`,
      );
      if (body.warning) session.printer.note(body.warning);
    });

  noun
    .command('received')
    .description('list incoming messages, newest first')
    .option('--number <number>', 'filter by sender number, or a part of it')
    .option('--limit <count>', 'maximum number of results', '50')
    .action(async ({ number, limit }: { number?: string; limit: string }, command: Command) => {
      const session = sessionOf(command);
      const filter = number === undefined ? {} : { number };
      const page = (query: ListQuery) =>
        session.api.GET('/api/v1/sms/received', { params: { query: { ...filter, ...query } } });
      session.printer.list(await listAll(page, { limit }), RECEIVED);
    });
}

export const accountOf = async (session: Session, name: string | undefined): Promise<{ accountId?: string }> =>
  name === undefined ? {} : { accountId: await new KindRequests(session, kindOf('sms-account')).findId(name) };
