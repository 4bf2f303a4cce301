import type { CommandPayload, CommandType } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { mailPathsOf } from '#libs/mail';
import type { ImportDirectory } from '../site-imports/files/import-directory.js';
import { explaining } from '../site-imports/files/site-imports.js';
import { examineCpanelMail, importCpanelMail } from '../site-imports/mail/cpanel-mailboxes.js';
import { traceMessages } from './mail-logs.js';
import type { MailPart, MailPartOptions } from './mail.part.js';
import { sendTestMessage } from './test-message.js';

type MailCommandType = Extract<CommandType, `mail.${string}`>;
export type MailCommands = { readonly [T in MailCommandType]: (payload: CommandPayload<T>) => Promise<unknown> };

export function mailCommands(
  part: MailPart,
  imports: ImportDirectory,
  tools: Pick<MailPartOptions, 'places' | 'runner' | 'clock'>,
): MailCommands {
  return {
    'mail.list-queue': async () => {
      part.requireServedPlan();
      return part.queue.list();
    },
    'mail.change-queue': async (change) => {
      part.requireServedPlan();
      await part.queue.change(change);
      return {};
    },
    'mail.trace': ({ text }) => traceMessages(mailPathsOf(tools.places), text, tools.clock.now()),
    'mail.test': async ({ domain }) => sendTestMessage(part.requireServedPlan(), domain, tools),
    'mail.examine-cpanel': (question) => explaining(() => examineCpanelMail(imports, question)),
    'mail.import-cpanel': (order) =>
      explaining(async () => {
        const site = part.requireServedPlan().domains.find(({ siteId }) => siteId === order.siteId)?.site;
        if (site === undefined || site.isOnHold)
          throw new DomainError('conflict', 'The mailboxes of the site cannot be written now. Repeat the import.');
        return { mailboxCount: await importCpanelMail(imports, order, site) };
      }),
  };
}
