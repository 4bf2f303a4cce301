import { type Command, Option } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { asChange, changeQuery, idempotent, reportChange, WAIT_OPTION, type ChangeOptions } from '../../change.js';
import { fieldColumns } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { many } from '../../options.js';
import { sizeText } from '../../output/sizes.js';
import { type Column, safeText } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { siteOf } from '../sites/lookup/find-site.js';

interface PartOptions extends ChangeOptions {
  readonly files: boolean;
  readonly databases?: string | false;
}

interface RestoreOptions extends PartOptions, Pick<Schemas['RestoreSiteBackup'], 'mail' | 'zones' | 'discardDamaged'> {
  readonly settings: boolean;
  readonly onlyPath?: string[];
  readonly onlyDatabase?: string[];
  readonly onlyMailbox?: string[];
}

interface SiteParams {
  readonly path: { readonly id: string };
  readonly header: ReturnType<typeof idempotent>;
}

const COLUMNS: readonly Column<Schemas['SiteBackupView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'FILES', cell: ({ hasFiles }) => (hasFiles ? 'yes' : 'no') },
  { heading: 'DATABASES', cell: ({ databases }) => databases.join(', ') || null },
];

const ENTRY_COLUMNS: readonly Column<Schemas['BackupEntryView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'TYPE', cell: ({ type }) => type },
  { heading: 'SIZE', cell: ({ type, sizeBytes }) => (type === 'file' ? sizeText(sizeBytes) : null) },
  { heading: 'MODIFIED', cell: ({ modifiedAt }) => modifiedAt },
];

const onlyOption = (flags: string, what: string): Option =>
  new Option(flags, `restore only ${what}; repeatable`).argParser(many).conflicts(['files', 'databases', 'mail']);

const withPartOptions = (command: Command): Command =>
  command
    .option('--no-files', "leave out the site's files")
    .option('--databases <names>', 'include only these databases, comma-separated')
    .option('--no-databases', "leave out the site's databases");

function chooseParts({ files, databases }: PartOptions): Schemas['SitePartsChoice'] {
  // A restore leaves out the files of a backup without them, unless it is asked for them.
  const chosenFiles = files ? {} : { files };
  if (databases === undefined) return chosenFiles;
  return { ...chosenFiles, databases: databases === false ? [] : databases.split(',').map((name) => name.trim()) };
}

function chooseRestoredParts(options: RestoreOptions): Omit<Schemas['RestoreSiteBackup'], 'backup'> {
  const { onlyPath: paths, onlyDatabase: databases, onlyMailbox: mailboxes } = options;
  if ((paths ?? databases ?? mailboxes) === undefined) return chooseParts(options);
  return { files: false, databases: databases ?? [], ...(paths && { paths }), ...(mailboxes && { mailboxes }) };
}

async function listFiles(session: Session, site: string, backup: string, path = ''): Promise<void> {
  const { id } = (await siteOf(session, site)).body;
  const items: Schemas['BackupEntryView'][] = [];
  for (let offset: number | null = 0; offset !== null;) {
    const body: Schemas['BrowseSiteBackup'] = { backup, path, offset };
    const request = { params: { path: { id }, header: idempotent() }, body };
    const page = unwrap(await session.api.POST('/api/v1/sites/{id}/backups/files/examine', request)).body;
    items.push(...page.entries);
    offset = page.nextOffset;
  }
  session.printer.list({ items }, ENTRY_COLUMNS);
}

async function findParams(session: Session, site: string): Promise<SiteParams> {
  return { path: { id: (await siteOf(session, site)).body.id }, header: idempotent() };
}

/** Adds `backups list | files | create | restore | undo`. */
export function addSiteBackupVerbs(backups: Command, sessionOf: SessionOf): void {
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
  backups
    .command('files <site> <backup> [directory]')
    .description("list a directory in a backup, by default the site's directory")
    .action((site: string, backup: string, directory: string | undefined, _options: unknown, command: Command) =>
      listFiles(sessionOf(command), site, backup, directory),
    );
  withPartOptions(backups.command('create <site>'))
    .description('back up a site now')
    .option(...WAIT_OPTION)
    .action(async (site: string, options: PartOptions, command: Command) => {
      const session = sessionOf(command);
      const request = { params: await findParams(session, site), body: chooseParts(options) };
      await reportChange(session, unwrap(await session.api.POST('/api/v1/sites/{id}/backups', request)).body, options);
    });
  asChange(withPartOptions(backups.command('restore <site> <backup>')))
    .description("replace a site's files, databases and settings with those of a backup")
    .addOption(onlyOption('--only-path <path>', 'this file or directory, such as html/index.php'))
    .addOption(onlyOption('--only-database <name>', 'this database'))
    .addOption(onlyOption('--only-mailbox <address>', 'this mailbox and its deleted messages'))
    .option('--no-settings', 'keep the current settings, cron jobs and redirects')
    .option('--mail', 'also bring back deleted messages, forwarders, and mailboxes with their former passwords')
    .option('--zones', 'also give the DNS zones the records that they had')
    .option('--discard-damaged', 'replace a database even if its current contents cannot be dumped first')
    .action(async (site: string, backup: string, options: RestoreOptions, command: Command) => {
      const { mail = false, zones = false, discardDamaged = false } = options;
      const session = sessionOf(command);
      const params = { ...(await findParams(session, site)), query: changeQuery(options) };
      const request = {
        params,
        body: {
          ...chooseRestoredParts(options),
          backup,
          mail,
          zones,
          discardDamaged,
          ...(!options.settings && { settings: false }),
        },
      };
      const answer = await session.api.POST('/api/v1/sites/{id}/backups/restore', request);
      await reportChange(session, unwrap(answer).body, options);
    });
  asChange(backups.command('undo <site>'))
    .description('give a site back what its last restore replaced')
    .action(async (site: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = { ...(await findParams(session, site)), query: changeQuery(options) };
      const answer = await session.api.POST('/api/v1/sites/{id}/backups/undo', { params });
      await reportChange(session, unwrap(answer).body, options);
    });
}

export function addScheduleVerbs(schedules: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const kind = kindOf('backup-schedule');
  addKindCommands(schedules, sessionOf, { kind, columns: fieldColumns(kind), flags: fieldFlags(kind, prompt) });
}
