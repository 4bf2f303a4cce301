import type { Readable } from 'node:stream';
import type { ServedSite, ZipEncoding } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { MORE_SPACE, severalWebRoots, tooLargeForSite } from '#libs/sites';
import { readLines } from '../../shared/read-lines.js';
import { asSiteUser, replacePages, type RunAsSite } from '../../shared/site-user.js';
import type { LeftOut } from './contents.js';
import { type ChosenPages, readSource } from './import-source.js';
import { reportKeptNames } from './kept-names.js';
import { nameWorkDirectories, settlePages } from './page-switch.js';
import { openModes, protectPages } from './protect-pages.js';
import { LISTING_LINE_BYTES } from './source-files.js';

/** Arguments of find(1) that match the leftovers of interrupted imports: work directories unchanged for a day. */
const ABANDONED = ['-mindepth', '1', '-maxdepth', '1', '-name', '.import-*', '-mmin', '+1440'];

export interface SiteImport {
  readonly site: Pick<ServedSite, 'user' | 'uid' | 'domains'>;
  /** The path of a directory or tar archive. */
  readonly source: string;
  /** The web root in the source. Detected automatically if absent. */
  readonly from?: string | undefined;
  /** The encoding of the names in a ZIP archive. */
  readonly encoding?: ZipEncoding | undefined;
  /** The directory that contains the sites' home directories. */
  readonly www: string;
  readonly now: Date;
  /** The command that asks for the import. `settlePages` finds the import's directories by it. */
  readonly commandId?: string | undefined;
  /** How many more bytes the site may use. If null, only its quota limits it. */
  readonly roomBytes?: number | null;
  /** Completes the unpacked files in this directory before they are published. */
  readonly prepare?: (directory: string) => Promise<void>;
  /** Called after each unpacked entry. */
  readonly onEntry?: (done: number, files: number) => void;
}

export interface ImportedFiles {
  readonly entries: number;
  /** The web root in the source; empty for the whole source. */
  readonly from: string;
  /** The directory that now holds the previous pages. */
  readonly former: string;
  /** The parts of the source that were not imported. */
  readonly leftOut: readonly LeftOut[];
  /** What was done to keep files private, and what the owner has to check. */
  readonly warnings: readonly string[];
}

/**
 * Imports the pages from another hosting panel's export into a site. Everything is written as the site's user, so that
 * its quota applies and nothing can be written elsewhere. Visitors see the previous pages until the import is complete.
 */
export async function importSite(wanted: SiteImport): Promise<ImportedFiles> {
  const { site, source, from, encoding, www, now, roomBytes = null, onEntry } = wanted;
  const home = `${www}/${site.user}`;
  const { contents, choices, pages } = await readSource(source, { domains: site.domains, from, encoding });
  if (pages === null) throw severalWebRoots(choices);
  const chosen = pages.from;
  const { files, bytes } = contents.within(chosen);
  if (roomBytes !== null && bytes > roomBytes) throw tooLargeForSite(site.user, bytes, roomBytes);
  const { fresh, former } = nameWorkDirectories(home, now, wanted.commandId);
  const asUser = asSiteUser(site.uid);
  try {
    await asUser('/usr/bin/mkdir', ['-m', '0755', fresh]);
    await removeAbandonedImports(asUser, home);
    const entries = await unpack(pages, contents.dumpsIn(chosen), fresh, asUser, (done) => onEntry?.(done, files));
    if (entries === 0) throw new DomainError('invalid-input', `There is nothing in ${chosen || source}.`);
    const warnings = [
      ...(await openModes(asUser, fresh)),
      ...(await protectPages(site.uid, fresh, pages)).map(({ text }) => text),
      ...(await reportKeptNames(asUser, fresh)),
    ];
    await wanted.prepare?.(fresh);
    await replacePages(asUser, home, fresh, former);
    return { entries, from: chosen, former, leftOut: contents.besides(chosen), warnings };
  } catch (error) {
    await removeUnpacked(asUser, fresh).catch(() => undefined);
    throw explainImportError(error, site, home);
  }
}

/**
 * Finds out what an interrupted `importSite` has done, and deletes its unpublished files. Returns the name of the
 * directory with the previous pages, or null if the site still has them.
 */
export async function settleImport(
  { site, www, now }: Pick<SiteImport, 'www' | 'now'> & { readonly site: Pick<ServedSite, 'user' | 'uid'> },
  commandId: string,
): Promise<string | null> {
  const [home, asUser] = [`${www}/${site.user}`, asSiteUser(site.uid)];
  const { fresh } = nameWorkDirectories(home, now, commandId);
  const former = await settlePages(asUser, { home, fresh, commandId });
  await removeUnpacked(asUser, fresh);
  return former;
}

/** An archive can have read-only directories, which rm(1) cannot empty. */
async function removeUnpacked(asUser: RunAsSite, directory: string): Promise<void> {
  await asUser('/usr/bin/chmod', ['-R', 'u+rwX', directory]).catch(() => undefined);
  await asUser('/usr/bin/rm', ['-rf', directory]);
}

export const removeAbandonedImports = (asUser: RunAsSite, home: string): Promise<void> =>
  asUser('/usr/bin/find', [home, ...ABANDONED, '-exec', '/usr/bin/rm', '-rf', '{}', '+']).catch(() => undefined);

async function unpack(
  { from, files, directory }: ChosenPages,
  dumps: readonly LeftOut[],
  into: string,
  asUser: RunAsSite,
  onEntry: (done: number) => void,
): Promise<number> {
  const root = `${files.memberPrefix}${directory === '' ? '' : `${directory}/`}`;
  const depth = directory === '' ? 0 : root.split('/').length - 1;
  const excluded = dumps.map(
    ({ path }) => `--exclude=${tarPattern(root + path.slice(from === '' ? 0 : from.length + 1))}`,
  );
  const member = ['--anchored', ...excluded, ...(directory === '' ? [] : ['--', root.slice(0, -1)])];
  const how = ['--no-same-owner', '--no-same-permissions', '--delay-directory-restore', '--quoting-style=escape'];
  const args = [
    '-x',
    '-v',
    ...files.tarOptions,
    '-f',
    '-',
    ...how,
    '-C',
    into,
    `--strip-components=${depth}`,
    ...member,
  ];
  let entries = 0;
  const count = async (lines: Readable): Promise<void> => {
    for await (const line of readLines(lines, LISTING_LINE_BYTES)) if (!/^(\.\/)?$/.test(line)) onEntry((entries += 1));
  };
  await files.openTar((input) => asUser('/usr/bin/tar', args, { input, output: count }));
  return entries;
}

/**
 * Returns a tar(1) pattern that matches exactly this name. Bytes that are not valid UTF-8 were lost when the archive
 * was listed, so they become wildcards.
 */
const tarPattern = (name: string): string => name.replaceAll(/[\\*?[\]]/g, '\\$&').replaceAll('\uFFFD', '*');

export function explainImportError(
  error: unknown,
  { user, uid }: Pick<ServedSite, 'user' | 'uid'>,
  home: string,
): unknown {
  const words = messageOf(error);
  if (words.includes('Disk quota exceeded')) {
    return new DomainError(
      'conflict',
      `The quota of ${user} is too small for this import. Nothing was changed.`,
      MORE_SPACE,
    );
  }
  if (!words.includes('mkdir: cannot create') || !words.includes('Permission denied')) return error;
  return new DomainError('conflict', `${user} cannot write to its own directory ${home}. Nothing was changed.`, {
    hint: `Restore its ownership: chown ${uid}:${uid} ${home}`,
    cause: error,
  });
}
