import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { asChange, changeQuery, idempotent, reportChange, WAIT_OPTION, type ChangeOptions } from '../../../change.js';
import type { SessionOf } from '../../../cli.js';
import { fieldColumns } from '../../../kinds/field-columns.js';
import { fieldFlags } from '../../../kinds/field-flags.js';
import { addKindCommands } from '../../../kinds/kind-commands.js';
import { type Column, safeText } from '../../../output/table.js';
import type { Prompt } from '../../../prompt.js';
import type { Session } from '../../../session.js';
import { siteOf } from '../lookup/find-site.js';

interface PartOptions extends ChangeOptions {
  readonly files: boolean;
  readonly databases?: string | false;
}

type RestoreOptions = PartOptions & Pick<Schemas['RestoreSiteBackup'], 'mail' | 'zones' | 'discardDamaged'>;

interface SiteParams {
  readonly path: { readonly id: string };
  readonly header: ReturnType<typeof idempotent>;
}

const COLUMNS: readonly Column<Schemas['SiteBackupView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'FILES', cell: ({ hasFiles }) => (hasFiles ? 'yes' : 'no') },
  { heading: 'DATABASES', cell: ({ databases }) => databases.join(', ') || null },
];

const withPartOptions = (command: Command): Command =>
  command
    .option('--no-files', "leave out the site's files")
    .option('--databases <names>', 'include only these databases, comma-separated')
    .option('--no-databases', "leave out the site's databases");

function chooseParts({ files, databases }: PartOptions): Schemas['SitePartsChoice'] {
  if (databases === undefined) return { files };
  return { files, databases: databases === false ? [] : databases.split(',').map((name) => name.trim()) };
}

async function findParams(session: Session, site: string): Promise<SiteParams> {
  return { path: { id: (await siteOf(session, site)).body.id }, header: idempotent() };
}

/** Adds `sites backups` and `sites backup-schedules`. */
export function addSiteBackups(sites: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const backups = sites.command('backups').description('back up and restore the files and databases of a site');
  backups
    .command('list <site>')
    .description("list a site's backups")
    .action(async (site: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = await findParams(session, site);
      const { body } = unwrap(await session.api.POST('/api/v1/sites/{id}/backups/examine', { params }));
      session.printer.table(body, body.backups, COLUMNS);
      for (const warning of body.warnings) session.printer.note(safeText(warning));
    });
  withPartOptions(backups.command('create <site>'))
    .description('back up a site now')
    .option(...WAIT_OPTION)
    .action(async (site: string, options: PartOptions, command: Command) => {
      const session = sessionOf(command);
      const request = { params: await findParams(session, site), body: chooseParts(options) };
      await reportChange(session, unwrap(await session.api.POST('/api/v1/sites/{id}/backups', request)).body, options);
    });
  asChange(withPartOptions(backups.command('restore <site> <backup>')))
    .description("replace a site's pages and databases with those of a backup; the current ones are kept")
    .option('--mail', 'also bring back deleted messages, forwarders, and mailboxes with their former passwords')
    .option('--zones', 'also give the DNS zones the records that they had')
    .option('--discard-damaged', 'replace a database even if its current contents cannot be dumped first')
    .action(async (site: string, backup: string, options: RestoreOptions, command: Command) => {
      const { mail = false, zones = false, discardDamaged = false } = options;
      const session = sessionOf(command);
      const params = { ...(await findParams(session, site)), query: changeQuery(options) };
      const request = { params, body: { ...chooseParts(options), backup, mail, zones, discardDamaged } };
      const answer = await session.api.POST('/api/v1/sites/{id}/backups/restore', request);
      await reportChange(session, unwrap(answer).body, options);
    });

  const kind = kindOf('backup-schedule');
  const schedules = sites
    .command('backup-schedules')
    .description('set when sites are backed up, and how long backups are kept');
  addKindCommands(schedules, sessionOf, { kind, columns: fieldColumns(kind), flags: fieldFlags(kind, prompt) });
}
