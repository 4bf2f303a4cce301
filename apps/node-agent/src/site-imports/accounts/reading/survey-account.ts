import { X509Certificate } from 'node:crypto';
import { lstat } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type AccountSiteSecrets,
  type AccountSurvey,
  type CommandPayload,
  CPANEL_OBJECTS_MAX,
  domainName,
  IMPORTED_PATHS_MAX,
  sqlName,
} from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { hashDatabasePassword } from '#libs/pki';
import { fitNotes } from '../../../shared/fit-notes.js';
import { isolateParser } from '../../../shared/isolate-parser.js';
import { parseSettings, WEBMAIL_DATABASES } from '../../databases/cpanel-backups.js';
import type { Staging } from '../staging.js';
import {
  type AccountOwner,
  listSettingsIn,
  readOwner,
  readSettings,
  selectLinkableHomes,
  type SettingsTexts,
} from './account-settings.js';
import type { Application, readConfiguration } from './applications.js';
import { type AccountFiles, describeHost } from './describe-host.js';
import { findHosts } from './find-hosts.js';
import { depthOf, listLinks, measurePaths, readHomeFiles } from './home-files.js';
import { listLostFeatures } from './lost-features.js';
import { isPanelFile } from './panel-files.js';
import { isAtOrBelow, isHomePath, listRealDirectory, resolveInHome } from './real-files.js';
import { surveyMail } from './survey-mail.js';

export type ReadingOrder = Pick<CommandPayload<'account.unpack'>, 'token' | 'roots' | 'paths'>;

/** The settings and the home directory of an account, before its databases are looked at. */
export interface ReadAccount extends AccountFiles {
  readonly texts: SettingsTexts;
  readonly owner: AccountOwner;
}

const parseConfiguration = isolateParser<typeof readConfiguration>(
  'readConfiguration',
  "the applications' configuration files",
);

export async function readAccount(staging: Staging, { roots }: ReadingOrder): Promise<ReadAccount> {
  const texts = await readSettings(staging.pathOf('files'));
  const [owner, notes] = [readOwner(texts), [] as string[]];
  const home = { directory: staging.home, homes: owner.homes };
  const hosts = await findHosts(home, texts, roots, notes);
  const files = await readHomeFiles(staging.home, hosts.map(({ root }) => `${root}/index.php`).filter(isHomePath));
  const read = await parseConfiguration(files, owner.homes);
  const applications = read.applications.toSorted((one, other) => distanceOf(one, hosts) - distanceOf(other, hosts));
  const references = [...read.references, ...(await listLinks(staging.home))];
  return { texts, owner, notes, home, hosts, files, applications, references };
}

/** How far a file is from the top of a site. Copies that are no longer used are further away, and may have old passwords. */
function distanceOf({ file }: Application, hosts: AccountFiles['hosts']): number {
  const above = hosts
    .flatMap(({ root, project }) => [root, project])
    .filter((directory) => isAtOrBelow(file, directory));
  return above.length === 0 ? Number.MAX_SAFE_INTEGER : depthOf(file) - Math.max(...above.map(depthOf));
}

/** Describes the account for the manager, keeps its secrets for later, and marks the copy as complete. */
export async function surveyAccount(
  staging: Staging,
  account: ReadAccount,
  order: ReadingOrder,
  source: Pick<AccountSurvey, 'version' | 'hostKey'>,
): Promise<AccountSurvey> {
  const { texts, owner, notes } = account;
  const hosts: AccountSurvey['hosts'] = [];
  for (const host of account.hosts)
    hosts.push({
      ...(await describeHost(host, account)),
      hasCertificate: findCertificate(texts, host.domains) !== null,
    });
  const entries = await listEntries(staging.home, notes);
  const named = await Promise.all(order.paths.map((path) => resolveInHome(staging.home, owner.homes, path)));
  const extra = order.paths.filter((path, index) => named[index] === path && !isPanelFile(path.split('/')[0] ?? ''));
  const used = hosts.flatMap(({ project, references }) => [project, ...references]);
  const sizes = await measurePaths(staging.home, [...new Set([...entries, ...used, ...extra])]);
  const databases = await listDumps(staging, notes);
  const names = databases.map(({ name }) => name);
  const [, crontab = ''] = listSettingsIn(texts, 'cron')[0] ?? [];
  const settings = await parseSettings(
    { grants: texts.get('mysql.sql') ?? '', authJson: texts.get('mysql.sql-auth.json') ?? '', crontab },
    names,
    { home: owner.homes[0] ?? '', root: '', pages: '' },
    addUsersOfApplications([], account.applications, names).map(({ name }) => name),
  );
  const users = addUsersOfApplications(settings.users, account.applications, names);
  notes.push(...settings.notes, ...(await listLostFeatures(staging, account)));
  const domains = hosts.flatMap((host) => host.domains);
  const survey: AccountSurvey = {
    ...source,
    // cPanel creates this directory for each backup.
    madeAt: ((await lstat(join(staging.pathOf('files'), 'cp')).catch(() => null))?.mtime ?? new Date()).toISOString(),
    user: owner.user,
    email: owner.email,
    homes: selectLinkableHomes(owner.homes),
    hosts,
    entries,
    sizes: [...sizes].map(([path, bytes]) => ({ path, bytes })),
    applications: account.applications
      .slice(0, IMPORTED_PATHS_MAX)
      .map(({ password: _password, ...application }) => application),
    databases,
    databaseUsers: users.map(({ passwordHash: _hash, ...user }) => user),
    mail: await surveyMail(staging, texts, account),
    zones: domains.filter((domain) => texts.has(`dnszones/${domain}.db`) && domainName.safeParse(domain).success),
    cronJobs: settings.cronJobs.map(({ command }) => locateJob(command, owner.homes, [...sizes.keys()], domains)),
    notes: fitNotes(notes, CPANEL_OBJECTS_MAX),
  };
  assertFewEnough(survey);
  const { cronJobs } = settings;
  await staging.finish({
    version: source.version,
    token: order.token,
    users,
    cronJobs,
    passwordHash: owner.passwordHash,
  });
  return survey;
}

function assertFewEnough({ hosts, databases, databaseUsers, cronJobs, zones, mail }: AccountSurvey): void {
  const lists = { databases, 'database users': databaseUsers, 'cron jobs': cronJobs, zones, 'mail domains': mail };
  const [what] = Object.entries(lists).find(([, { length }]) => length > CPANEL_OBJECTS_MAX) ?? [];
  const crowded = hosts.some(({ domains }) => domains.length > CPANEL_OBJECTS_MAX)
    ? 'domains with one document root'
    : what;
  if (crowded !== undefined)
    throw new DomainError('invalid-input', `The account has more than ${CPANEL_OBJECTS_MAX} ${crowded}.`);
}

async function listEntries(home: string, notes: string[]): Promise<string[]> {
  // Each site that has a part of `public_html` gets its own link `www`.
  const hasWwwLink = (await resolveInHome(home, [], 'www')) === 'public_html';
  const names = (await listRealDirectory(home)).filter((name) => !isPanelFile(name) && !(name === 'www' && hasWwwLink));
  const entries = names.filter(isHomePath).slice(0, IMPORTED_PATHS_MAX / 2);
  if (entries.length < names.length)
    notes.push(
      `${names.length - entries.length} entries directly in the home directory are not imported: it has too many, or their names are not UTF-8.`,
    );
  return entries;
}

/** cPanel writes `NAME.create` first, and only warns if the dump then fails. `files` are those in the directory `mysql`. */
function listUndumped(files: readonly string[]): string[] {
  const present = new Set(files);
  return files
    .flatMap((file) => /^(.+)\.create$/.exec(file)?.[1] ?? [])
    .filter((name) => !present.has(`${name}.sql`) && !WEBMAIL_DATABASES.includes(name));
}

async function listDumps(staging: Staging, notes: string[]): Promise<AccountSurvey['databases']> {
  const directory = join(staging.pathOf('databases'), 'mysql');
  const databases: AccountSurvey['databases'] = [];
  const files = await listRealDirectory(directory);
  for (const file of files.filter((name) => name.endsWith('.sql'))) {
    const [name, found] = [file.slice(0, -'.sql'.length), await lstat(join(directory, file)).catch(() => null)];
    if (WEBMAIL_DATABASES.includes(name)) continue;
    if (found?.isFile() === true && sqlName.safeParse(name).success) databases.push({ name, bytes: found.size });
    else notes.push(`The database ${name} is not imported, because this name is not allowed.`);
  }
  // The manager treats an empty dump as an obstacle.
  const undumped = listUndumped(files).filter((name) => sqlName.safeParse(name).success);
  return [...databases, ...undumped.map((name) => ({ name, bytes: 0 }))];
}

/** MySQL 8 stores hashes that MariaDB cannot check, and a server may show no grants, but applications have the password. */
function addUsersOfApplications(
  granted: AccountSiteSecrets['users'],
  applications: readonly Application[],
  databases: readonly string[],
): AccountSiteSecrets['users'] {
  const added = new Map<string, AccountSiteSecrets['users'][number]>();
  for (const { user: name, password, database } of applications) {
    if (name === null || !password || !databases.includes(database) || granted.some((user) => user.name === name))
      continue;
    const user = added.get(name) ?? {
      name,
      passwordHash: hashDatabasePassword(password),
      isReadOnly: false,
      databases: [],
    };
    if (!user.databases.includes(database)) user.databases.push(database);
    added.set(name, user);
  }
  return [...granted, ...added.values()];
}

function locateJob(
  command: string,
  homes: readonly string[],
  paths: readonly string[],
  domains: readonly string[],
): AccountSurvey['cronJobs'][number] {
  const words = command.split(/[\s'";&|<>()=]+/);
  const relative = words.map((word) =>
    homes.reduce((rest, home) => rest.replace(`${home}/`, ''), word).replace(/^www\//, 'public_html/'),
  );
  const used = paths.filter((path) => relative.some((word) => isAtOrBelow(word, path)));
  const requested = words.map((word) => /^(?:https?:\/\/)?(?:www\.)?([^/:?]*)/.exec(word.toLowerCase())?.[1]);
  return {
    path: used.sort((one, other) => other.length - one.length)[0] ?? null,
    domain: domains.find((domain) => requested.includes(domain)) ?? null,
  };
}

/** Finds a certificate from a CA that is still valid for the first domain. cPanel names the file after the virtual host. */
export function findCertificate(
  texts: SettingsTexts,
  [domain = '']: readonly string[],
): AccountSiteSecrets['certificate'] {
  for (const [, text] of listSettingsIn(texts, 'apache_tls')) {
    const blocks = text.length > 60_000 ? [] : (text.match(/-----BEGIN [A-Z ]+-----[^-]+-----END [A-Z ]+-----/g) ?? []);
    const chain = blocks.filter((block) => block.includes('CERTIFICATE'));
    const key = blocks.find((block) => block.includes('PRIVATE KEY') && block.length < 12_000);
    if (key !== undefined && isValidFor(chain[0] ?? '', domain)) return { chain: chain.join('\n'), key };
  }
  return null;
}

function isValidFor(pem: string, domain: string): boolean {
  try {
    const certificate = new X509Certificate(pem);
    const isCurrent = Date.parse(certificate.validTo) > Date.now();
    return isCurrent && certificate.issuer !== certificate.subject && certificate.checkHost(domain) !== undefined;
  } catch {
    return false;
  }
}
