import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { changeQuery, idempotent, reportChange } from '../../change.js';
import { fieldColumns, STATUS_COLUMNS } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { KindRequests } from '../../kinds/kind-requests.js';
import { sizeText } from '../../output/sizes.js';
import { type Column, safeText } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { asRollover, RECORD_COLUMNS, reportFindings, type RolloverOptions, toRollover } from './delivery.js';

type Service = Schemas['MailServiceView'];

const kind = kindOf('mail-service');

const COLUMNS: readonly Column<Service>[] = [
  ...fieldColumns(kind),
  { heading: 'NODE', cell: ({ status }) => status.holder },
  { heading: 'QUEUED', cell: ({ status }) => status.queuedCount },
  { heading: 'CERTIFICATE', cell: ({ status }) => status.certificate.state },
  ...STATUS_COLUMNS,
];

const QUEUE_COLUMNS: readonly Column<Schemas['QueuedMessageView']>[] = [
  { heading: 'ID', cell: ({ queueId }) => queueId },
  { heading: 'ARRIVED', cell: ({ at }) => at },
  { heading: 'SIZE', cell: ({ sizeBytes }) => sizeText(sizeBytes) },
  { heading: 'SENDER', cell: ({ sender }) => sender },
  { heading: 'RECIPIENTS', cell: ({ recipients }) => recipients },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

const BLOCK_COLUMNS: readonly Column<Schemas['LoginBlockView']>[] = [
  { heading: 'IP ADDRESS', cell: ({ address }) => address },
  { heading: 'MAILBOX', cell: ({ account }) => account ?? 'all' },
  { heading: 'UNTIL', cell: ({ until }) => until },
];

/** Returns a function that adds a verb which acts on the cluster's only mail service. */
const createVerbAdder =
  (noun: Command, sessionOf: SessionOf) =>
  (
    usage: string,
    description: string,
    action: (session: Session, params: { path: { id: string } }, word: string | undefined) => Promise<void>,
  ): void => {
    const verb = noun.command(usage).description(description);
    verb.action(async () => {
      const session = sessionOf(verb);
      await action(session, { path: { id: (await requireMailService(session)).id } }, verb.args[0]);
    });
  };

/** Adds the verbs of `mail services`. */
export function addMailServiceVerbs(noun: Command, sessionOf: SessionOf, prompt: Prompt): void {
  addKindCommands(noun, sessionOf, { kind, columns: COLUMNS, flags: fieldFlags(kind, prompt) });
  const addVerb = createVerbAdder(noun, sessionOf);
  addVerb('records', 'list the DNS records that the host name needs', async (session) => {
    session.printer.list({ items: (await requireMailService(session)).status.records }, RECORD_COLUMNS);
  });
  addVerb(
    'check',
    'look up what would hinder the mail of all domains, and fail on a problem',
    async (session, params) => {
      reportFindings(session, unwrap(await session.api.POST('/api/v1/mail-services/{id}/checks', { params })).body);
    },
  );
  asRollover(noun.command('rotate-key'))
    .description("start or finish the rollover of the host name's DKIM key")
    .action(async (options: RolloverOptions, command: Command) => {
      const session = sessionOf(command);
      const { id } = await requireMailService(session);
      const request = {
        params: { path: { id }, header: idempotent(), query: changeQuery(options) },
        body: toRollover(options),
      };
      const { body } = unwrap(await session.api.POST('/api/v1/mail-services/{id}/dkim-rollover', request));
      await reportChange(session, body, options);
    });
}

/** Adds `mail queue | retry | discard | blocks | unblock | trace`. */
export function addQueueVerbs(noun: Command, sessionOf: SessionOf): void {
  const addVerb = createVerbAdder(noun, sessionOf);
  addVerb('queue', 'list the messages that wait for delivery', async (session, params) => {
    printQueue(session, unwrap(await session.api.POST('/api/v1/mail-services/{id}/queue/examine', { params })).body);
  });
  addVerb(
    'retry [id]',
    'try again now to deliver one message of the queue, or all',
    async (session, params, queueId) => {
      const body = queueId === undefined ? {} : { queueId };
      printQueue(
        session,
        unwrap(await session.api.POST('/api/v1/mail-services/{id}/queue/retry', { params, body })).body,
      );
    },
  );
  addVerb(
    'discard <id>',
    'delete a message from the queue, without notifying its sender',
    async (session, params, queueId = '') => {
      const body = { queueId };
      printQueue(
        session,
        unwrap(await session.api.POST('/api/v1/mail-services/{id}/queue/discard', { params, body })).body,
      );
    },
  );
  addVerb('blocks', 'list the IP addresses that cannot log in after wrong passwords', async (session, params) => {
    printBlocks(session, unwrap(await session.api.POST('/api/v1/mail-services/{id}/blocks/examine', { params })).body);
  });
  addVerb('unblock <ip-address>', 'let a blocked IP address log in again', async (session, params, address = '') => {
    const answer = await session.api.POST('/api/v1/mail-services/{id}/blocks/lift', { params, body: { address } });
    printBlocks(session, unwrap(answer).body);
  });
  addVerb(
    'trace <text>',
    'show what happened to the messages with this address, Message-ID or queue id',
    async ({ api, printer }, params, text = '') => {
      const { body } = unwrap(await api.POST('/api/v1/mail-services/{id}/trace', { params, body: { text } }));
      const lines = body.lines.map((line) => safeText(`${line.at} ${line.node} ${line.text}`));
      printer.text(lines.length === 0 ? 'No message in the logs mentions this.' : lines.join('\n'), body);
      for (const gap of body.gaps) printer.note(safeText(`A log is missing: ${gap}`));
    },
  );
}

export async function findMailService(session: Session): Promise<Service | undefined> {
  return (await new KindRequests<Service>(session, kind).list({})).items[0];
}

function printBlocks({ printer }: Session, view: Schemas['LoginBlocksView']): void {
  printer.table(view, view.blocks, BLOCK_COLUMNS);
  if (view.blocks.length === 0) printer.note('No IP address is blocked.');
}

export async function requireMailService(session: Session): Promise<Service> {
  const service = await findMailService(session);
  if (service === undefined) throw new DomainError('not-found', 'The cluster has no mail service.');
  return service;
}

function printQueue({ printer }: Session, queue: Schemas['MailQueueView']): void {
  printer.table(queue, queue.messages, QUEUE_COLUMNS);
  if (queue.total === 0) printer.note('The queue is empty.');
  else if (queue.total > queue.messages.length) printer.note(`The queue has ${queue.total} messages in all.`);
}
