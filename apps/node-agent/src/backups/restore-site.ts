import { randomBytes } from 'node:crypto';
import { rename } from 'node:fs/promises';
import type { RestoredFiles } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { mailboxHomeOf } from '#libs/mail';
import { formatLocalDay, parseEndOfLocalDay } from '#libs/storage';
import { asSiteUser, replacePages, type RunAsSite, statAsSite } from '../shared/site-user.js';
import { fetchFiles, type SiteOnStore, syncStore } from './extraction/fetch-files.js';
import { addMissingFiles, replacePaths } from './extraction/place-files.js';
import { measurePaths, readOwners, type RepositoryReader, RestoreRefused } from './extraction/snapshot-entries.js';
import { mergeRestoredMail, setMailAside } from './restore-mail.js';
import { coversDirectory, type Snapshot } from './snapshots.js';

export interface SiteRestore extends SiteOnStore {
  readonly restic: RepositoryReader;
  /** The store's snapshots, newest first. */
  readonly snapshots: readonly Snapshot[];
  readonly store: string;
  /**
   * A date such as `2026-12-20` selects the last backup up to the end of that day. Undefined selects the newest backup.
   */
  readonly day: string | undefined;
  /**
   * Which restored files replace the site's current files. The replaced files are kept. `pages` replaces the `html`
   * directory, and `mail` adds lost messages. `home` does both, and restores the other entries that the site has lost.
   * `nothing` puts a copy of everything but the mail next to the current files.
   */
  readonly replaces: 'nothing' | RestoredFiles | 'home';
  /** Narrows the pages to these paths below the site's directory. None of them may be inside another. */
  readonly paths?: readonly string[] | undefined;
  /** Narrows the mail to the mailboxes with these addresses. */
  readonly mailboxes?: readonly string[] | undefined;
  /** Accept the files of another site of this name. A site that is added again gets another uid. */
  readonly acceptsNamesake?: boolean;
  /** Is called when all files are fetched. If it throws, the site's files stay as they are. */
  readonly beforeReplacing?: (() => Promise<void>) | undefined;
  /** Is called with the directory for the restored files before it is created. */
  readonly announce?: (path: string) => Promise<void>;
}

export interface RestoredSite {
  readonly at: Date;
  /** The directory with the restored files that were not moved into place. Null if there are none. */
  readonly folder: string | null;
  /** The directory that holds the replaced files. Null if none were replaced. */
  readonly replaced: string | null;
  /** Whether messages were merged into the site's mailboxes. */
  readonly hasMail: boolean;
  /** Sentences that the user must read. */
  readonly notes: readonly string[];
}

const NAMESAKE = 'Warning: these files belonged to an earlier site of the same name.';
const NO_MAIL =
  'The copy has no mail, because the programs of the site could read it there. "directorate backups restore --only-mailbox" returns deleted messages.';
export const INCOMPLETE =
  'Warning: this backup lacks files of the site that could not be read. An earlier one may have them.';

/** Restores files of a site. Its current files are not touched until all restored ones are on the disk. */
export async function restoreSite(wanted: SiteRestore): Promise<RestoredSite> {
  const { restic, store, root, site, uid, replaces } = wanted;
  const { id, at, incomplete = [] } = chooseSnapshot(wanted);
  const source = { restic, repository: store, snapshotId: id };
  const home = `${root}/${site}`;
  const date = formatLocalDay(at);
  const needed = listNeededPaths(wanted, home);
  // Only the site's own `mail` is hidden from its programs and upload accounts, so a copy must not have one.
  const without = replaces === 'nothing' ? [`${home}/mail`] : [];
  const measured = await measurePaths(source, [...needed.keys(), ...without], without[0]);
  const owner = measured.found.get(home)?.uid ?? (await readOwners(source, root))[site];
  if (owner === undefined || (owner !== uid && wanted.acceptsNamesake !== true)) {
    const hint = 'The site may have been created later, or had another name. Try a later backup.';
    throw new RestoreRefused('not-found', `The backup of ${date} has no site ${site}.`, { hint });
  }
  for (const [path, lack] of needed) {
    if (lack !== null && !measured.found.has(path))
      throw new RestoreRefused('not-found', `The backup of ${date} has no ${lack} Nothing was changed.`);
  }
  return fetchFiles(source, wanted, { ...measured, without }, async ({ copy, notes }) => {
    const suffix = `${date}-${randomBytes(4).toString('hex')}`;
    const folder = `${home}/restored-${suffix}`;
    await wanted.beforeReplacing?.();
    await wanted.announce?.(folder);
    const mail = replaces === 'nothing' || replaces === 'pages' ? null : await setMailAside(copy, uid);
    // rename(2) does not follow a link of that name. From here on, only the site's user touches the files.
    await rename(copy, folder);
    const placed =
      replaces === 'nothing'
        ? { folder, replaced: null, hasMail: false }
        : await moveIntoPlace(wanted, folder, mail, suffix).finally(() => removeCopy(uid, folder));
    await syncStore(root);
    const warnings = [...(owner === uid ? [] : [NAMESAKE]), ...(incomplete.includes(site) ? [INCOMPLETE] : [])];
    const omissions = without.some((path) => measured.found.has(path)) ? [NO_MAIL] : [];
    return { at, ...placed, notes: [...warnings, ...omissions, ...notes] };
  });
}

/** Maps each absolute path to the words that report its absence, or to null if the backup need not have it. */
function listNeededPaths({ replaces, paths, mailboxes }: SiteRestore, home: string): Map<string, string | null> {
  const needed = new Map<string, string | null>();
  if (replaces === 'nothing' || replaces === 'home') return needed.set(home, null);
  if (replaces !== 'mail') {
    if (paths === undefined) needed.set(`${home}/html`, 'html directory. Choose an earlier backup.');
    for (const path of paths ?? []) needed.set(`${home}/${path}`, describeMissingPath(path));
  }
  if (replaces !== 'pages') {
    if (mailboxes === undefined) needed.set(`${home}/mail`, replaces === 'mail' ? 'mail.' : null);
    for (const address of mailboxes ?? []) needed.set(mailboxHomeOf(home, address), `mail of ${address}.`);
  }
  return needed;
}

/** Continues the sentence "The backup has no". */
export function describeMissingPath(path: string): string {
  const lack = `file or directory "${path}".`;
  if (path.includes('\uFFFD')) return `${lack} A name that is not UTF-8 can be restored only with its directory.`;
  if (path.includes('\\')) return `${lack} Separate directories with "/".`;
  if (path.split('/')[0] === 'html') return `${lack} Names are case-sensitive, and links are not followed.`;
  return `${lack} Paths start in the site's directory, so its pages are below "html/".`;
}

async function moveIntoPlace(
  { root, site, uid, replaces, paths }: SiteRestore,
  copy: string,
  mail: string | null,
  suffix: string,
): Promise<Pick<RestoredSite, 'folder' | 'replaced' | 'hasMail'>> {
  // Ignore the quota, because the site holds both its current and its restored files for a while.
  const run = asSiteUser(uid, { ignoresQuota: true });
  const home = `${root}/${site}`;
  const kept = `${home}/${paths === undefined ? 'html' : 'files'}-before-${suffix}`;
  if (paths === undefined) await movePagesIntoPlace(run, copy, home, kept);
  else if (replaces !== 'mail') await replacePaths(run, { copy, home, kept }, paths);
  if (mail !== null) await mergeRestoredMail(run, mail, home);
  if (replaces === 'home') await addMissingFiles(run, copy, home);
  // This succeeds only if nothing was replaced.
  await run('/usr/bin/rmdir', [kept]).catch(() => undefined);
  return { folder: null, replaced: (await statAsSite(run, kept)) === null ? null : kept, hasMail: mail !== null };
}

export async function removeCopy(uid: number, path: string): Promise<void> {
  const run = asSiteUser(uid, { ignoresQuota: true });
  // Make everything writable first, because rm(1) cannot empty a read-only directory.
  await run('/usr/bin/chmod', ['-R', 'u+rwX', path]).catch(() => undefined);
  await run('/usr/bin/rm', ['-rf', path]);
}

async function movePagesIntoPlace(run: RunAsSite, copy: string, home: string, replaced: string): Promise<void> {
  const pages = `${copy}/html`;
  const found = await statAsSite(run, pages);
  if (found === null) return;
  // Moving a directory to another parent needs write permission on the directory itself.
  const isReadOnly = found.isDirectory && (found.mode & 0o200) === 0;
  if (isReadOnly) await run('/usr/bin/chmod', ['u+w', pages]);
  await replacePages(run, home, pages, replaced);
  if (isReadOnly) await run('/usr/bin/chmod', ['u-w', `${home}/html`]);
}

function chooseSnapshot({ snapshots, store, root, site, day }: SiteRestore): Snapshot {
  const end = day === undefined ? null : parseEndOfLocalDay(day);
  const found = snapshots.filter((snapshot) => coversDirectory(snapshot, root, site));
  const snapshot = found.find(({ at }) => end === null || at <= end);
  if (snapshot !== undefined) return snapshot;
  const oldest = found.at(-1);
  const message = `There is no backup of ${site} on ${store}${day === undefined ? '' : ` from ${day} or earlier`}.`;
  throw new DomainError(
    'not-found',
    message,
    oldest === undefined ? {} : { hint: `The oldest backup is from ${formatLocalDay(oldest.at)}.` },
  );
}
