import { lstat } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { AccountFilesResult, CommandPayload } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { embedFile, pipeFiltered, wrapCommand } from '#libs/host';
import { CommandInterrupted } from '../../shared/command-errors.js';
import { oneLine } from '../../shared/one-line.js';
import { asSiteUser, replacePages, statAsSite } from '../../shared/site-user.js';
import { explainImportError, removeAbandonedImports } from '../files/import-site.js';
import { reportKeptNames } from '../files/kept-names.js';
import { nameWorkDirectories, settlePages } from '../files/page-switch.js';
import { protectPages } from '../files/protect-pages.js';
import { type Entry, openDirectory } from '../files/source-files.js';
import { isRealDirectory, resolveInHome } from './reading/real-files.js';
import { missingCopy, type Staging } from './staging.js';

const ADAPT_HOME = embedFile(import.meta.url, './adapt-home.pl');
const STALL_SECONDS = 600;

/** What `adapt-home.pl` reports. */
const FINDINGS: Readonly<Record<string, readonly [keyof AccountFilesResult, string]>> = {
  host: ['notes', 'The database host was changed to localhost in'],
  sessions: ['notes', "The former server's session.save_path was turned off in"],
  link: ['tasks', 'These links lead to files that the site does not have:'],
  private: ['notes', 'Visitors get 403 for files that not everybody may read, such as'],
};

/** A site's directory on this node. */
export interface SiteHome {
  readonly user: string;
  readonly uid: number;
  readonly path: string;
}

const copyOf = ({ path }: SiteHome, importId: string): string => `${path}/.import-${importId}`;

/** Copies the site's share of the former home beside its `html` directory. Visitors notice nothing of it. */
export async function copySiteFiles(
  staging: Staging,
  site: SiteHome,
  order: CommandPayload<'account.copy-files'>,
  signal: AbortSignal,
): Promise<AccountFilesResult> {
  const [copy, asUser] = [copyOf(site, order.importId), asSiteUser(site.uid)];
  await assertPresent(staging, order);
  try {
    await removeSiteCopy(site, order.importId);
    await removeAbandonedImports(asUser, site.path);
    await asUser('/usr/bin/mkdir', ['-m', '0755', copy]);
    await transfer(staging.home, copy, site, order, signal);
    const found = await adaptHome(copy, site, order);
    const pages = { files: openDirectory(staging.home), parentFiles: await listParentFiles(staging.home, order.root) };
    const protection = await protectPages(site.uid, `${copy}/${order.root}`, pages, order.usesApache);
    for (const { text, needsAction } of protection) found[needsAction ? 'tasks' : 'notes'].push(text);
    found.notes.push(...(await reportKeptNames(asUser, copy)));
    return found;
  } catch (error) {
    await removeSiteCopy(site, order.importId).catch(() => undefined);
    throw explainImportError(error, site, site.path);
  }
}

/** Serves the copied files. Returns the name of the directory that keeps the previous ones, or null if there were none. */
export async function publishSiteFiles(
  site: SiteHome,
  importId: string,
  now: Date,
  commandId?: string,
): Promise<string | null> {
  const [copy, asUser] = [copyOf(site, importId), asSiteUser(site.uid)];
  if ((await statAsSite(asUser, copy))?.isDirectory !== true)
    throw new DomainError('not-found', `The copied files of ${site.user} are gone.`, { hint: 'Resume the import.' });
  const former = posix.basename(nameWorkDirectories(site.path, now, commandId).former);
  await replacePages(asUser, site.path, copy, `${site.path}/${former}`);
  return asUser('/usr/bin/rmdir', [`${site.path}/${former}`]).then(
    () => null,
    () => former,
  );
}

/** Like `publishSiteFiles`, after an interruption. The copy stays for the resumed import unless it is served. */
export async function settleSiteFiles(site: SiteHome, importId: string, commandId: string): Promise<string | null> {
  const [fresh, asUser] = [copyOf(site, importId), asSiteUser(site.uid)];
  const former = await settlePages(asUser, { home: site.path, fresh, commandId });
  if ((await statAsSite(asUser, fresh)) === null) return former;
  throw new CommandInterrupted('import', 'The site has its previous pages. Resume the import.');
}

export const removeSiteCopy = (site: SiteHome, importId: string): Promise<void> =>
  asSiteUser(site.uid)('/usr/bin/rm', ['-rf', copyOf(site, importId)]);

/** rsync(1) follows links in the directories above a path that it is given. */
async function assertPresent(
  { home }: Staging,
  { root, includes }: CommandPayload<'account.copy-files'>,
): Promise<void> {
  if (!(await isRealDirectory(home))) throw missingCopy();
  for (const directory of new Set([root, ...includes.map((path) => posix.dirname(path))]))
    if (directory !== '.' && (await resolveInHome(home, [], directory)) !== directory) throw missingCopy();
}

/**
 * Root reads, and the site's user writes, so that its quota applies and its links lead nowhere else. Files that equal
 * the live ones become hard links, so a repeated import needs time and space only for what has changed.
 */
async function transfer(
  from: string,
  to: string,
  { uid, path }: SiteHome,
  { includes, excludes }: CommandPayload<'account.copy-files'>,
  signal: AbortSignal,
): Promise<void> {
  // rsync(1) starts its receiver through a remote shell. env(1) accepts the name of the host as a variable.
  const receiver = wrapCommand({ program: '/usr/bin/env', args: [] }, { user: { uid, gid: uid }, deathSignal: 'KILL' });
  const args = [
    '-rlpt',
    '--whole-file',
    '--protect-args',
    '--info=nonreg0',
    `--timeout=${STALL_SECONDS}`,
    '--chmod=Du+rwx,Fu+r,ug-s,o-w',
    `--link-dest=${path}/html`,
    '--files-from=-',
    '--from0',
    ...excludes.map((one) => `--exclude=/${/[*?[]/.test(one) ? one.replaceAll(/[*?[\\]/g, '\\$&') : one}`),
    `--rsh=${[receiver.program, ...receiver.args].join(' ')}`,
    `${from}/`,
    `RECEIVER=site:${to}/`,
  ];
  // In a list of files, a name that starts with # or ; would be a comment.
  const input = Readable.from(includes.map((one) => `./${one}\0`));
  await pipeFiltered({ program: '/usr/bin/rsync', args, input, signal });
}

async function adaptHome(
  copy: string,
  { uid }: SiteHome,
  { root, documentRoot, homes, hostSettings }: CommandPayload<'account.copy-files'>,
): Promise<AccountFilesResult> {
  let printed = '';
  await asSiteUser(uid)('/usr/bin/perl', ['-e', ADAPT_HOME, '--', copy, root, documentRoot, ...homes], {
    input: Readable.from(hostSettings.map(({ file, offset, text: host }) => `${file}\0${offset}\0${host}\0`)),
    output: async (from) => void (printed = await text(from)),
  });
  const found: AccountFilesResult = { tasks: [], notes: [] };
  for (const [kind, [list, start]] of Object.entries(FINDINGS)) {
    const paths = printed
      .split('\0')
      .flatMap((line) => (line.startsWith(`${kind} `) ? line.slice(kind.length + 1) : []));
    if (paths.length > 0) found[list].push(oneLine(`${start} ${paths.join(', ')}`, 500));
  }
  return found;
}

async function listParentFiles(home: string, root: string): Promise<Entry[]> {
  const entries: Entry[] = [];
  const names = root.split('/');
  for (const path of names.map((_name, depth) => [...names.slice(0, depth), '.htaccess'].join('/'))) {
    const found = await lstat(join(home, path)).catch(() => null);
    if (found !== null) entries.push({ path, bytes: found.size, isRegularFile: found.isFile() });
  }
  return entries;
}
