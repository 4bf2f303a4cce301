import { DomainError } from '#libs/errors';
import type { CommandHandlers } from '../../commands/command-handlers.js';
import type { MailPart } from '../../mail/mail.part.js';
import type { ImportDirectory } from '../../shared/import-directory.js';
import { explaining } from '../files/site-imports.js';
import { examineCpanelMail, importCpanelMail } from './cpanel-mailboxes.js';

export function mailImportCommands(part: Pick<MailPart, 'requireServedPlan'>, imports: ImportDirectory) {
  return {
    'mail.examine-cpanel': (question) => explaining(() => examineCpanelMail(imports, question)),
    'mail.import-cpanel': (order) =>
      explaining(async () => {
        const site = part.requireServedPlan().domains.find(({ siteId }) => siteId === order.siteId)?.site;
        if (site === undefined || site.isOnHold)
          throw new DomainError('conflict', 'The mailboxes of the site cannot be written now. Repeat the import.');
        return { mailboxCount: await importCpanelMail(imports, order, site) };
      }),
  } satisfies Partial<CommandHandlers>;
}
