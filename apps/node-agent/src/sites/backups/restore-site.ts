import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { statfs } from 'node:fs/promises';
import { Readable } from 'node:stream';
import type { RestoredFiles } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { asSiteUser, replacePages, type RunAsSite, statAsSite } from '../../shared/site-user.js';
import { formatLocalDay, parseEndOfLocalDay } from './local-time.js';
import type { Restic } from './restic.js';
import { mergeRestoredMail } from './restore-mail.js';
import { coversDirectory, type Snapshot } from './snapshots.js';

/** The share of the store's free space that a restore may use, so that the other sites can still write. */
const USABLE_SHARE = 0.95;

export interface SiteRestore {
  readonly restic: Pick<Restic, 'dump'>;
  /** The store's snapshots, newest first. */
  readonly snapshots: readonly Snapshot[];
  readonly store: string;
  /** Where the store is mounted on this node, which hosts it. */
  readonly root: string;
  readonly site: string;
  readonly uid: number;
  /**
   * A date such as `2026-12-20` selects the last backup up to the end of that day. Undefined selects the newest backup.
   */
  readonly day: string | undefined;
  /**
   * Which restored files replace the site's current files. The replaced files are kept. `pages` replaces the `html`
   * directory, and `mail` adds lost messages. `home` does both, and restores the other entries that the site has lost.
   */
  readonly replaces: 'nothing' | RestoredFiles | 'home';
  /** Is called with the directory for the restored files before it is created. */
  readonly announce?: (path: string) => Promise<void>;
}

export interface RestoredSite {
  readonly at: Date;
  /** The directory with the restored files that were not moved into place. Null if there are none. */
  readonly folder: string | null;
  /** The directory that holds the replaced pages. Null if none were replaced. */
  readonly replaced: string | null;
  /** Whether messages were merged into the site's mailboxes. */
  readonly hasMail: boolean;
}

/** Restores the files of a site next to its current files, so that nothing is overwritten. */
export async function restoreSite(wanted: SiteRestore): Promise<RestoredSite> {
  const { restic, store, root, site, uid, replaces } = wanted;
  const { id, at } = chooseSnapshot(wanted);
  const home = `${root}/${site}`;
  const date = formatLocalDay(at);
  const token = randomBytes(4).toString('hex');
  const folder = `${home}/restored-${date}-${token}`;
  const replaced = `${home}/html-before-${date}-${token}`;
  // Ignore the quota, because the site holds both its current and its restored files for a while.
  const run = asSiteUser(uid, { ignoresQuota: true });
  const { bavail, bsize } = await statfs(root);
  await wanted.announce?.(folder);
  // An archive of the mail alone has no entry for the directory `mail`, which tar would open to all users.
  await run('/usr/bin/mkdir', ['-m', '0700', folder, ...(replaces === 'mail' ? [`${folder}/mail`] : [])]);
  try {
    const depth = home.split('/').filter(Boolean).length;
    const args = ['-x', '-p', '-f', '-', '--no-same-owner', '-C', folder, `--strip-components=${depth}`];
    await restic.dump(store, id, replaces === 'mail' ? `${home}/mail` : home, async (archive) => {
      // restic prints nothing if the path is missing, and the error of tar would hide that reason.
      await once(archive, 'readable');
      if (archive.readableLength === 0) return;
      const input = Readable.from(limitArchive(archive, bavail * bsize * USABLE_SHARE, store));
      await run('/usr/bin/tar', args, { input });
    });
    if (replaces === 'nothing') return { at, folder, replaced: null, hasMail: false };
    if (replaces !== 'mail') await movePagesIntoPlace(run, { home, folder, replaced, date });
  } catch (error) {
    await removeCopy(uid, folder);
    if (!/not found in snapshot/.test(messageOf(error))) throw error;
    if (replaces === 'mail') throw new DomainError('not-found', `The backup of ${date} has no mail.`, { cause: error });
    throw new DomainError('not-found', `The backup of ${date} has no site ${site}.`, {
      hint: 'The site may have been created later, or had another name. Try a later backup.',
      cause: error,
    });
  }
  if (replaces === 'home') {
    // An entry that cannot be moved stays in `folder`, which the result names.
    const move = ['-exec', '/usr/bin/mv', '-n', '-t', home, '{}', ';'];
    await run('/usr/bin/find', [folder, '-mindepth', '1', '-maxdepth', '1', ...move]);
  }
  const hasMail = replaces !== 'pages' && (await mergeRestoredMail(run, folder, home));
  const formerPages = replaces === 'mail' ? null : await keepUnlessEmpty(run, replaced);
  return { at, folder: await keepUnlessEmpty(run, folder), replaced: formerPages, hasMail };
}

export async function removeCopy(uid: number, path: string): Promise<void> {
  const run = asSiteUser(uid, { ignoresQuota: true });
  // Make everything writable first, because rm(1) cannot empty a read-only directory.
  await run('/usr/bin/chmod', ['-R', 'u+rwX', path]).catch(() => undefined);
  await run('/usr/bin/rm', ['-rf', path]);
}

/**
 * Passes the archive through, and fails if it exceeds `maxBytes`. Sparse files and hard links are restored as full
 * files, so an archive can be much larger than the site ever was.
 */
async function* limitArchive(archive: AsyncIterable<Buffer>, maxBytes: number, store: string): AsyncGenerator<Buffer> {
  let bytes = 0;
  for await (const chunk of archive) {
    bytes += chunk.length;
    if (bytes > maxBytes) {
      throw new DomainError('capacity', `The store ${store} has too little free space for the restored files.`, {
        hint: `Nothing was changed. Delete files, or enlarge the store: directorate stores update ${store} --size …`,
      });
    }
    yield chunk;
  }
}

async function movePagesIntoPlace(
  run: RunAsSite,
  { home, folder, replaced, date }: Readonly<Record<'home' | 'folder' | 'replaced' | 'date', string>>,
): Promise<void> {
  const pages = `${folder}/html`;
  const found = await statAsSite(run, pages);
  if (found === null) {
    throw new DomainError('not-found', `The backup of ${date} has no html directory. Nothing was changed.`, {
      hint: 'It was deleted before that backup: choose an earlier one with --day.',
    });
  }
  // Moving a directory to another parent needs write permission on the directory itself.
  const isReadOnly = found.isDirectory && (found.mode & 0o200) === 0;
  if (isReadOnly) await run('/usr/bin/chmod', ['u+w', pages]);
  await replacePages(run, home, pages, replaced);
  if (isReadOnly) await run('/usr/bin/chmod', ['u-w', `${home}/html`]);
}

const keepUnlessEmpty = (run: RunAsSite, directory: string): Promise<string | null> =>
  run('/usr/bin/rmdir', [directory]).then(
    () => null,
    () => directory,
  );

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
