import { join } from 'node:path';
import {
  type CommandPayload,
  CPANEL_OBJECTS_MAX,
  CPANEL_ZONES_MAX_LENGTH,
  type CpanelAccount,
  sqlName,
} from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { SITES_FOLDER } from '#libs/sites';
import { fitNotes } from '../../shared/fit-notes.js';
import { isolateParser } from '../../shared/isolate-parser.js';
import { findCpanelHost, HOST_FILE } from '../files/cpanel-hosts.js';
import type { ImportDirectory } from '../../shared/import-directory.js';
import { NameBudget } from '../files/name-budget.js';
import { type Entry, listSource, readTexts, type SourceFiles } from '../files/source-files.js';
import { withDumpDirectory, writeDumpFile } from '../../databases/transfers/temporary-dumps.js';
import { type DatabaseTransfers, describeImport } from '../../databases/transfers/database-transfers.js';
import type { readCpanelSettings } from './cpanel-settings.js';

/** A backup has at most one top directory. The customer's own files are in `homedir`, and never count. */
const SETTINGS_FILE = /^(?!homedir\/)([^/]+\/)?(mysql\.sql(-auth\.json)?|(cron|dnszones)\/[^/]+)$/;
const DUMP_FILE = /^(?!homedir\/)(?:[^/]+\/)?mysql\/([^/]+)\.(sql|create)$/;
/** These dumps belong to cPanel's webmail. */
export const WEBMAIL_DATABASES = ['roundcube', 'horde'];

/** Counts the dumps with names that are not allowed, too. */
const DUMPS_MAX = 10 * CPANEL_OBJECTS_MAX;

export const parseSettings = isolateParser<typeof readCpanelSettings>(
  'readCpanelSettings',
  'the grants and the crontab of the backup',
);

function assertFewEnough(source: string, ...lists: (readonly unknown[])[]): void {
  if (lists.every(({ length }) => length <= CPANEL_OBJECTS_MAX)) return;
  const message = `${source} has more than ${CPANEL_OBJECTS_MAX} databases, database users or cron jobs.`;
  throw new DomainError('invalid-input', message);
}

interface Backup {
  readonly files: SourceFiles;
  readonly settings: readonly Entry[];
  /** The path of each database's dump, by its name. */
  readonly dumps: ReadonlyMap<string, string>;
  /** The size of each database's dump, which is 0 if that has failed. */
  readonly dumpBytes: ReadonlyMap<string, number>;
}

/** Reads the databases, their users, the cron jobs and the DNS zones from the full backup of a cPanel account. */
export class CpanelBackups {
  constructor(
    private readonly directory: ImportDirectory,
    private readonly transfers: DatabaseTransfers,
    private readonly databasesDir: string,
  ) {}

  async examine({ source, site, domains }: CommandPayload<'cpanel.examine'>): Promise<CpanelAccount> {
    const { files, settings, dumpBytes } = await this.open(source);
    const texts = await readTexts(files, settings);
    const host = findCpanelHost(texts, domains);
    // This also keeps a mistyped name from giving one customer's data to another.
    if (host === null)
      throw new DomainError(
        'invalid-input',
        `${source} is not a full backup of a cPanel account that has the domain ${domains.join(' or ')}.`,
      );
    const textOf = (name: string): string => texts.get(host.top + name) ?? '';
    const databases = [...dumpBytes.keys()].filter((name) => sqlName.safeParse(name).success).sort();
    assertFewEnough(source, databases);
    const [, crontab = ''] = [...texts].find(([path]) => path.startsWith(`${host.top}cron/`)) ?? [];
    const { users, cronJobs, ...read } = await parseSettings(
      { grants: textOf('mysql.sql'), authJson: textOf('mysql.sql-auth.json'), crontab },
      databases,
      { ...host, pages: `${SITES_FOLDER}/${site}/html` },
    );
    assertFewEnough(source, users, cronJobs);
    const refused = [...dumpBytes.keys()].filter((name) => !databases.includes(name));
    const zones = domains
      .map((domain) => ({ domain, text: textOf(`dnszones/${domain}.db`) }))
      .filter(({ text }) => text !== '');
    const doZonesFit = zones.length <= CPANEL_OBJECTS_MAX && JSON.stringify(zones).length <= CPANEL_ZONES_MAX_LENGTH;
    const notes = [
      ...(doZonesFit ? [] : ['The DNS zones were skipped, because they are too large. Import their files one by one.']),
      ...refused.map((name) => `The database ${name} was skipped, because this name is not allowed.`),
      ...read.notes,
    ];
    return {
      databases,
      dumpBytes: Object.fromEntries(databases.map((name) => [name, dumpBytes.get(name) ?? 0])),
      users,
      cronJobs,
      zones: doZonesFit ? zones : [],
      notes: fitNotes(notes, CPANEL_OBJECTS_MAX),
    };
  }

  async importDatabases(
    { source, serviceId, databases }: CommandPayload<'cpanel.import'>,
    onProgress: (percent: number, line: string) => void,
    receiptId?: string,
  ): Promise<{ notes: string[] }> {
    const { files, dumps } = await this.open(source);
    const notes: string[] = [];
    await withDumpDirectory(this.databasesDir, async (directory) => {
      const paths = new Map<string, string>();
      for (const database of databases) {
        const [member, path] = [dumps.get(database), join(directory, `${database}.sql`)];
        if (member === undefined) throw new DomainError('not-found', `${source} has no dump of ${database}.`);
        await files.openFile(member)((sql) => writeDumpFile(sql, path));
        await this.transfers.waitUntilCreated({ serviceId, database });
        paths.set(database, path);
      }
      for (const [name, result] of await this.transfers.replace(serviceId, paths, { receiptId })) {
        const line = describeImport(name, 'imported', result);
        onProgress(100, line);
        if (result.previousDump !== null || result.notes.length > 0) notes.push(line);
      }
    });
    return { notes };
  }

  private async open(source: string): Promise<Backup> {
    const settings: Entry[] = [];
    const dumps = new Map<string, string>();
    const dumpBytes = new Map<string, number>();
    const budget = new NameBudget('settings files');
    const files = await listSource(await this.directory.pathOf(source), (entry) => {
      if (!entry.isRegularFile) return;
      const [, database, ending] = DUMP_FILE.exec(entry.path) ?? [];
      if (database !== undefined && !WEBMAIL_DATABASES.includes(database)) {
        if (ending === 'sql') dumps.set(database, entry.path);
        dumpBytes.set(database, ending === 'sql' ? entry.bytes : (dumpBytes.get(database) ?? 0));
      }
      if (dumpBytes.size > DUMPS_MAX) assertFewEnough(source, [...dumpBytes]);
      if (!SETTINGS_FILE.test(entry.path) && !HOST_FILE.test(entry.path)) return;
      budget.spend(entry.path);
      settings.push(entry);
    });
    return { files, settings, dumps, dumpBytes };
  }
}
