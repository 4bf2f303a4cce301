import type { CommandPayload } from '#libs/contracts';
import { DirectoryMirror } from '#libs/host';
import type { FeatureContext } from '../context.js';
import type { DatabaseTransfers } from '../databases/transfers/database-transfers.js';
import type { Feature } from '../feature.js';
import { ImportDirectory } from '../shared/import-directory.js';
import { AccountImports } from './accounts/account-imports.js';
import { ImportParts } from './accounts/import-parts.js';
import { settleSiteFiles } from './accounts/site-files.js';
import { CpanelBackups } from './databases/cpanel-backups.js';
import { SiteImports } from './files/site-imports.js';
import { mailImportCommands, type MailImportPart } from './mail/mail-import-commands.js';

/** Imports the files, databases and mailboxes of a site from an archive or from the backup of a hosting panel. */
export function siteImportsFeature(
  { config, document, clock, host, member }: FeatureContext,
  transfers: DatabaseTransfers,
  mail: MailImportPart,
) {
  const directory = new ImportDirectory(config.importsDir);
  const imports = new SiteImports({ folder: directory, sections: () => document()?.sections, clock });
  const cpanel = new CpanelBackups(directory, transfers, config.databasesDir);
  const parts = new ImportParts(directory, new DirectoryMirror(host.commands), member);
  const accounts = new AccountImports(directory, imports, parts, clock);
  const settlePublication = async (order: CommandPayload<'account.publish'>, commandId: string): Promise<object> => {
    const { www, uid } = await imports.waitUntilReadable(order);
    const home = { user: order.site, uid, path: `${www}/${order.site}` };
    return { former: await settleSiteFiles(home, order.importId, commandId) };
  };
  return {
    commands: {
      'account.unpack': (order) => accounts.unpack(order),
      'account.fetch': (order, context) => accounts.fetch(order, (percent, line) => context.progress(percent, line)),
      'account.read-site': (question) => accounts.readSite(question),
      'account.fetch-part': (order) => accounts.fetchPart(order),
      'account.copy-files': (order) => accounts.copyFiles(order),
      'account.publish': (order, { commandId, wasInterrupted }) =>
        wasInterrupted === true ? settlePublication(order, commandId) : accounts.publish(order, commandId),
      'account.discard': (order) => accounts.discard(order),
      'import.examine': (question) => imports.examine(question),
      'site.import': (wanted, context) =>
        context.wasInterrupted === true
          ? imports.settle(wanted, context.commandId)
          : imports.make(wanted, (percent, line) => context.progress(percent, line), context.commandId),
      'cpanel.examine': (question) => cpanel.examine(question),
      'cpanel.import': (order, context) =>
        context.wasInterrupted === true
          ? transfers.reportInterrupted(order.serviceId, order.databases, context.commandId)
          : cpanel.importDatabases(order, (percent, line) => context.progress(percent, line), context.commandId),
      ...mailImportCommands(mail, directory, clock),
    },
    exports: parts,
  } satisfies Feature;
}
