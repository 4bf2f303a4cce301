import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { idempotent } from '../../change.js';
import { fieldColumns, STATUS_COLUMNS } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { isLocalPath, uploadSource } from '../sites/files/transfers.js';
import { siteOf } from '../sites/lookup/find-site.js';
import { addDomainVerbs } from './mail-domains.js';
import { addMailRelayVerbs } from './mail-relays.js';
import { addMailServiceVerbs, addQueueVerbs, requireMailService } from './mail-services.js';
import { addMailboxTools } from './mailbox-tools.js';

const IMPORT_SECONDS = 6 * 3600;

/** Adds `mail`. */
export function addMail(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const mail = program.command('mail').description('manage mailboxes, mail domains, the queue and the mail servers');
  const addNoun = (name: string, description: string): Command => mail.command(name).description(description);
  addMailDomainVerbs(addNoun('domains', 'manage the domains for which sites have mail'), sessionOf, prompt);
  addMailboxVerbs(addNoun('mailboxes', 'manage the mailboxes of sites'), sessionOf, prompt);
  addForwarderVerbs(addNoun('forwarders', 'manage forwarders and catch-all addresses'), sessionOf, prompt);
  mail.commandsGroup('Delivery and logins:');
  addQueueVerbs(mail, sessionOf);
  mail.commandsGroup('Servers:');
  addMailServiceVerbs(addNoun('services', "manage the cluster's mail servers"), sessionOf, prompt);
  addMailRelayVerbs(addNoun('relays', 'manage the SMTP server through which sites send mail'), sessionOf, prompt);
}

function addObjectVerbs(
  type: 'mail-domain' | 'mailbox' | 'mail-forwarder',
  noun: Command,
  sessionOf: SessionOf,
  prompt: Prompt,
): void {
  const kind = kindOf(type);
  const columns: Column<Schemas['MailboxView']>[] = [...fieldColumns(kind), ...STATUS_COLUMNS];
  addKindCommands(noun, sessionOf, { kind, columns, flags: fieldFlags(kind, prompt) });
}

function addMailDomainVerbs(domains: Command, sessionOf: SessionOf, prompt: Prompt): void {
  addObjectVerbs('mail-domain', domains, sessionOf, prompt);
  addDomainVerbs(domains, sessionOf);
}

function addForwarderVerbs(forwarders: Command, sessionOf: SessionOf, prompt: Prompt): void {
  addObjectVerbs('mail-forwarder', forwarders, sessionOf, prompt);
}

function addMailboxVerbs(mailboxes: Command, sessionOf: SessionOf, prompt: Prompt): void {
  addObjectVerbs('mailbox', mailboxes, sessionOf, prompt);
  addMailboxTools(mailboxes, sessionOf, prompt);
  mailboxes
    .command('import <site> <source>')
    .description('import the mailboxes, messages and forwarders of a full cPanel backup')
    .action(async (site: string, source: string, _options: object, command: Command) => {
      const session = sessionOf(command);
      const { id } = (await siteOf(session, site)).body;
      await importMail(session, id, isLocalPath(source) ? await uploadToMailNode(session, source) : source);
    });
}

async function uploadToMailNode(session: Session, local: string): Promise<string> {
  const { holder, reason } = (await requireMailService(session)).status;
  if (holder === null) throw new DomainError('conflict', `No node runs the mail service. ${reason}`);
  return uploadSource(session, local, holder, {});
}

/** Always waits, because the log of the operation says what was skipped. */
export async function importMail(session: Session, id: string, source: string): Promise<void> {
  const params = { path: { id }, header: idempotent() };
  const { operation } = unwrap(
    await session.api.POST('/api/v1/sites/{id}/import/mail', { params, body: { source } }),
  ).body;
  if (operation !== null) await session.follow(operation, IMPORT_SECONDS);
}
