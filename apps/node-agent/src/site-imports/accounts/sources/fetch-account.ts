import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { z } from 'zod';
import { type AccountSurvey, type CommandPayload, CPANEL_OBJECTS_MAX, sqlName } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { CommandFailed, embedFile } from '#libs/host';
import { writeDumpFile } from '../../../databases/transfers/temporary-dumps.js';
import { withHalfOfFreeSpace } from '../../../shared/free-space.js';
import type { ImportDirectory } from '../../../shared/import-directory.js';
import { readLines } from '../../../shared/read-lines.js';
import { SETTINGS_DIRECTORIES, SETTINGS_FILES, type SettingsTexts } from '../reading/account-settings.js';
import type { Application } from '../reading/applications.js';
import { PANEL_FILES } from '../reading/panel-files.js';
import { readAccount, surveyAccount } from '../reading/survey-account.js';
import { removeAll, Staging } from '../staging.js';
import { dumpExactly } from './exact-dump.js';
import { FormerServer } from './former-server.js';
import { writeMailSettings, writeTexts } from './unpack-backup.js';

const READ_SERVER = embedFile(import.meta.url, './read-server.sh');
const DUMP_DATABASE = embedFile(import.meta.url, './dump-database.sh');

const TEXT_BYTES_MAX = 4 * 2 ** 20;
const SETTINGS_BYTES_MAX = 16 * 2 ** 20;
const SETTINGS_PATH = new RegExp(`^(${SETTINGS_DIRECTORIES.join('|')})/[\\w*][\\w.*-]{0,250}$`);
const HOME_FILTERS = [...PANEL_FILES, '*/iworx-backup'].map((name) => `--exclude=/${name}`);
/** cPanel has an index for each mail directory, which changes all the time and is not imported. */
const MAIL_FILTERS = ['--exclude=dovecot.index*', '--include=/mail/***', '--include=/etc/***', '--exclude=*'];
/** The error numbers of MySQL's client for a socket and a port that nothing listens on. */
const CANNOT_CONNECT = /(: |ERROR )200[23]\b/;
const databaseMap = z.object({ MYSQL: z.object({ dbs: z.record(z.string(), z.unknown()) }) });

type Progress = (percent: number, line: string) => void;

/** Copies an account from a running server. A second pass transfers only the changed files, and new dumps. */
export async function fetchAccount(
  imports: ImportDirectory,
  order: CommandPayload<'account.fetch'>,
  onProgress: Progress,
  signal: AbortSignal,
): Promise<AccountSurvey> {
  const staging = new Staging(imports, order.importId);
  await staging.begin();
  try {
    return await withHalfOfFreeSpace({ directory: imports.path, what: `The account ${order.user}` }, async (full) => {
      const knownHosts = join(imports.path, '.known_hosts');
      const server = new FormerServer(order, staging.workDirectory, knownHosts, AbortSignal.any([signal, full]));
      await server.prepare();
      return copyAccount(server, staging, order, onProgress);
    });
  } finally {
    await removeAll([staging.workDirectory]);
  }
}

async function copyAccount(
  server: FormerServer,
  staging: Staging,
  order: CommandPayload<'account.fetch'>,
  onProgress: Progress,
): Promise<AccountSurvey> {
  const texts = await readServer(server, order);
  const [files, mail] = [await staging.createPart('files'), await staging.createPart('mail')];
  await removeAll(
    [files, mail].flatMap((part) => [...SETTINGS_DIRECTORIES, ...SETTINGS_FILES].map((name) => join(part, name))),
  );
  const settings = new Map([...texts].filter(([path]) => SETTINGS_FILES.includes(path) || SETTINGS_PATH.test(path)));
  await writeTexts(files, settings);
  await writeMailSettings(staging, settings);
  const [home = ''] = (texts.get('homedir_paths') ?? '').split('\n');
  const mirror = async (to: string, filters: readonly string[]): Promise<string[]> => {
    await mkdir(to, { recursive: true });
    return server.mirror(home, to, filters);
  };
  onProgress(5, `Copying the files in ${home}`);
  const unreadable = await mirror(staging.home, HOME_FILTERS);
  if (texts.has('userdata/main')) unreadable.push(...(await mirror(join(mail, 'homedir'), MAIL_FILTERS)));
  const account = await readAccount(staging, order);
  if (unreadable.length > 0)
    account.notes.push(`Files that ${order.login} may not read are missing, such as ${unreadable.join(', ')}`);
  if (!texts.has('databases'))
    account.notes.push(
      `${order.login} cannot list the databases, so only those were copied that an application's settings name.`,
    );
  // The dumps come last, so that they are as new as possible.
  const dumps = new Dumps(server, staging, account.notes);
  for (const [name, logins] of listDatabases(texts, order, account.applications)) {
    onProgress(80, `Copying the database ${name}`);
    await dumps.write(name, logins);
  }
  await dumps.replaceFormer();
  return surveyAccount(staging, account, order, {
    version: new Date().toISOString(),
    hostKey: await server.readFingerprint(),
  });
}

async function readServer(
  server: FormerServer,
  { host, user }: CommandPayload<'account.fetch'>,
): Promise<SettingsTexts> {
  const fields: string[] = [];
  let totalBytes = 0;
  await server
    .run(READ_SERVER, { account: user }, async (from) => {
      for await (const field of readLines(from, TEXT_BYTES_MAX, '\0')) {
        totalBytes += field.length + 100;
        if (totalBytes > SETTINGS_BYTES_MAX)
          throw new DomainError('invalid-input', 'The settings of the account exceed 16 MiB.');
        fields.push(field);
      }
    })
    .catch((cause: unknown) => {
      throw cause instanceof CommandFailed
        ? new DomainError('command-failed', `${host}: ${cause.output}`, { cause })
        : cause;
    });
  // Before the first zero byte, there is only the answer of a shell that runs no commands.
  const texts = new Map(
    fields.flatMap((name, index): [string, string][] => (index % 2 === 1 ? [[name, fields[index + 1] ?? '']] : [])),
  );
  if (texts.has('end')) return texts;
  throw new DomainError(
    'command-failed',
    `${host} runs no commands for this login. ${fields[0]?.slice(0, 200) ?? ''}`,
    {
      hint: 'Allow shell access for the account, or log in as root.',
    },
  );
}

/** Null stands for the login's own access to the database server. */
type DatabaseLogin = Application | null;

/**
 * Lists the account's databases, each with the logins to try. The owner of the account can write any name into a
 * configuration file, so such a database is only read with the password in that file.
 */
function listDatabases(
  texts: SettingsTexts,
  { user, login }: CommandPayload<'account.fetch'>,
  applications: readonly Application[],
): Map<string, DatabaseLogin[]> {
  const mapped = readDatabaseMap(texts.get('database-map') ?? '');
  const isOwn = (name: string): boolean => mapped?.includes(name) ?? (name === user || name.startsWith(`${user}_`));
  const own = (texts.get('databases') ?? '')
    .split('\n')
    .filter((name) => isOwn(name) && sqlName.safeParse(name).success);
  const databases = new Map<string, DatabaseLogin[]>(own.map((name) => [name, [null]]));
  // A database server may admit an admin's login by its Linux user, whatever the password.
  const usable = applications.filter(
    (one) => one.password && isOnServer(one.host?.text) && (one.user !== login || login === user),
  );
  for (const application of usable)
    databases.set(application.database, [...(databases.get(application.database) ?? []), application].slice(0, 3));
  if (databases.size <= CPANEL_OBJECTS_MAX) return databases;
  throw new DomainError('invalid-input', `The account has more than ${CPANEL_OBJECTS_MAX} databases.`);
}

/** A database on another host stays there. */
const isOnServer = (host = 'localhost'): boolean => /^(localhost|127\.0\.0\.1)(:|$)/.test(host);

function readDatabaseMap(json: string): string[] | null {
  try {
    return Object.keys(databaseMap.parse(JSON.parse(json)).MYSQL.dbs);
  } catch {
    return null;
  }
}

/** Writes the dumps of one pass. They replace those of the last pass together. */
class Dumps {
  private readonly directory: string;

  constructor(
    private readonly server: FormerServer,
    private readonly staging: Staging,
    private readonly notes: string[],
  ) {
    this.directory = join(staging.workDirectory, 'mysql');
  }

  async write(database: string, logins: readonly DatabaseLogin[]): Promise<void> {
    let reason = '';
    for (const login of logins) {
      reason = (await this.attempt(database, login, true)) ?? '';
      if (reason === '') return;
      if (
        !/event|routine|procedure|function|mysql\.proc/i.test(reason) ||
        (await this.attempt(database, login, false)) !== null
      )
        continue;
      this.notes.push(`The routines and events of the database ${database} are not imported: ${reason}`);
      return;
    }
    await removeAll([join(this.directory, `${database}.sql`)]);
    // Old copies of an application often name a database or a password that no longer exists.
    if (logins.includes(null) || !/(: |ERROR )10(44|45|49)\b/.test(reason))
      throw new DomainError('command-failed', `The database ${database} cannot be dumped: ${reason}`);
  }

  async replaceFormer(): Promise<void> {
    const target = join(await this.staging.createPart('databases'), 'mysql');
    await mkdir(this.directory, { recursive: true });
    await removeAll([target]);
    await rename(this.directory, target);
  }

  /** Returns the error of the dump program, or null. A broken connection throws. */
  private async attempt(database: string, login: DatabaseLogin, withPrograms: boolean): Promise<string | null> {
    const variables = {
      database,
      user: login?.user ?? '',
      host: login?.host?.text ?? '',
      with_programs: withPrograms ? 'yes' : '',
      ...(login === null ? {} : { MYSQL_PWD: login.password ?? '' }),
    };
    await mkdir(this.directory, { recursive: true });
    const path = join(this.directory, `${database}.sql`);
    await removeAll([path]);
    const notes: string[] = [];
    try {
      await dumpExactly({
        run: (task, output) =>
          this.server.run(DUMP_DATABASE, { ...variables, part: '', statements: '', ...task }, output),
        append: (sql) => writeDumpFile(Readable.from(sql), path, { flags: 'a' }),
        onNote: (note) => notes.push(`Database ${database}: ${note}`),
      });
      this.notes.push(...notes);
      return null;
    } catch (error) {
      if (!(error instanceof CommandFailed)) throw error;
      // A developer's copy of the settings can name a socket or a port that the server does not have. The usual database
      // server then shows whether the login is outdated, or whether the databases are down.
      if (variables.host !== '' && login !== null && CANNOT_CONNECT.test(error.output))
        return this.attempt(database, { ...login, host: null }, withPrograms);
      return error.output || error.message;
    }
  }
}
