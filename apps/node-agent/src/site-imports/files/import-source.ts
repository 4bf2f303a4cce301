import type { ZipEncoding } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { chooseNameOptions } from '#libs/host';
import { severalWebRoots } from '#libs/sites';
import { Contents } from './contents.js';
import { findCpanelHost, HOST_FILE } from './cpanel-hosts.js';
import { HtaccessEntries } from './htaccess-entries.js';
import { NameBudget } from './name-budget.js';
import { listArchive, listSource, readTexts, type Entry, type SourceFiles } from './source-files.js';
import { WebRoot } from './web-root.js';

/** Archives inside a backup that hold a site's files. */
const INNER_ARCHIVES = [
  // Plesk
  /(^|[/_])user-data[_\d]*\.(tzst|tgz|tar|zip)$/,
  // HestiaCP and VestaCP
  /(^|\/)domain_data\.tar\.(zst|gz)$/,
  // Older cPanel
  /(^|\/)homedir\.tar(\.gz)?$/,
  // Virtualmin
  /(^|\/)[^/_][^/_.]*\.[^/_]+_dir(\.tar(\.(gz|bz2|zst))?)?$/,
];
/** The name of an incremental Plesk backup contains two timestamps: that of the full backup and its own. */
const INCREMENT = /user-data_\d{10}_\d{10}\.\w+$/;

export interface SourceQuestion {
  readonly domains: readonly string[];
  /** The web root, if the user named it. An inner archive counts as a directory. */
  readonly from?: string | undefined;
  /** The encoding of the names in a ZIP archive. */
  readonly encoding?: ZipEncoding | undefined;
  readonly signal?: AbortSignal;
}

export interface ChosenPages {
  /** The web root in the whole source; empty for all of it. */
  readonly from: string;
  /** The directory or archive that has the web root, and the path of the web root in it. */
  readonly files: SourceFiles;
  readonly directory: string;
  /** The `.htaccess` files in the directories above the web root, as they are listed in `files`. */
  readonly parentFiles: readonly Entry[];
}

/** A directory or tar archive that another hosting panel exported. */
export interface ImportSource {
  readonly contents: Contents;
  /** The directories that could be the web root. */
  readonly choices: readonly string[];
  /** Null if the user has to pick one of `choices`. */
  readonly pages: ChosenPages | null;
}

/** Lists a source and finds its web root. It never falls back to the whole source, which may hold dumps, mail and keys. */
export async function readSource(path: string, question: SourceQuestion): Promise<ImportSource> {
  const { domains, encoding, signal } = question;
  const root = new WebRoot();
  const contents = new Contents();
  const archives = new Map<string, number>();
  const hostFiles: Entry[] = [];
  const htaccess = new HtaccessEntries();
  const budget = new NameBudget('settings files and inner archives');
  const onEntry = (entry: Entry): void => {
    const { path: name, bytes, isRegularFile } = entry;
    htaccess.see(entry);
    root.see(name);
    contents.see(name, bytes);
    const isHostFile = isRegularFile && HOST_FILE.test(name);
    const isArchive = isRegularFile && INNER_ARCHIVES.some((pattern) => pattern.test(name));
    if (isHostFile || isArchive) budget.spend(name);
    if (isHostFile) hostFiles.push(entry);
    if (isArchive) archives.set(name, bytes);
  };
  const files = await listSource(path, onEntry, signal, await chooseNameOptions(path, encoding, signal));
  const isPacked = archives.size > 0 && !root.hasIndex();
  const recorded =
    question.from === undefined ? await findRecordedRoot(files, hostFiles, [...archives.keys()], domains) : null;
  const choices =
    recorded === null ? preferOwn(isPacked ? [...archives.keys()].sort() : root.candidates(), domains) : [recorded];
  const from = question.from?.replaceAll(/^(\.?\/)+|^\.$|\/+$/g, '') ?? (choices.length > 1 ? null : choices[0]);
  if (from === undefined) throw noWebRoot('the source', 'DIRECTORY, or --from . to publish everything');
  if (from === null) return { contents, choices, pages: null };
  assertUtf8(from);
  const archive = [...archives].find(([name]) => `${from}/`.startsWith(`${name}/`));
  if (archive === undefined)
    return { contents, choices, pages: { from, files, directory: from, parentFiles: htaccess.listAbove(from) } };
  const [name, bytes] = archive;
  contents.forget(name, bytes);
  const pages = await readInnerArchive(files, name, contents, { ...question, from: from.slice(name.length + 1) });
  return { contents, choices: choices.length > 1 ? choices : [pages.from], pages };
}

/** Returns the document root that a cPanel backup records for one of the domains, or null. */
async function findRecordedRoot(
  files: SourceFiles,
  hostFiles: readonly Entry[],
  archives: readonly string[],
  domains: readonly string[],
): Promise<string | null> {
  // Other sources can have a directory `userdata`, too. Only cPanel's has the file `main`.
  if (!hostFiles.some(({ path }) => path.endsWith('/main'))) return null;
  const host = findCpanelHost(await readTexts(files, hostFiles), domains);
  if (host === null) return null;
  const home = `${host.top}homedir`;
  return `${archives.find((name) => name.startsWith(`${home}.tar`)) ?? home}/${host.root}`;
}

/** Adds the entries to `contents`. An empty `from` means that the web root has to be found. */
async function readInnerArchive(
  outer: SourceFiles,
  name: string,
  contents: Contents,
  { domains, from, signal }: SourceQuestion & { readonly from: string },
): Promise<ChosenPages> {
  if (INCREMENT.test(name)) {
    throw new DomainError('invalid-input', `${name} is an incremental backup, which has only the changed files.`, {
      hint: 'Make a full backup in Plesk and import that.',
    });
  }
  const root = new WebRoot();
  const htaccess = new HtaccessEntries();
  const onEntry = (entry: Entry): void => {
    const { path, bytes } = entry;
    htaccess.see(entry);
    root.see(path);
    contents.see(`${name}/${path}`, bytes);
  };
  const files = await listArchive(name, outer.openFile(name), onEntry, signal);
  const inSource = (directory: string): string => (directory === '' ? name : `${name}/${directory}`);
  const choices = from === '' ? preferOwn(root.candidates(), domains) : [from];
  const [directory] = choices;
  if (directory === undefined) throw noWebRoot(name, `${name}/DIRECTORY`);
  if (choices.length > 1) throw severalWebRoots(choices.map(inSource));
  assertUtf8(inSource(directory));
  return { from: inSource(directory), files, directory, parentFiles: htaccess.listAbove(directory) };
}

/** A listing has U+FFFD in place of bytes that are not UTF-8, so tar(1) cannot be asked for such a directory. */
function assertUtf8(webRoot: string): void {
  if (!webRoot.includes('\uFFFD')) return;
  throw new DomainError('invalid-input', `The path of the web root, ${webRoot}, is not UTF-8.`, {
    hint: 'Rename that directory in the source.',
  });
}

/** Narrows the candidates to the one that is named after a domain of the site, if there is exactly one. */
function preferOwn(candidates: readonly string[], domains: readonly string[]): readonly string[] {
  const names = new Set(domains);
  const isDomain = (name: string): boolean => names.has(name.toLowerCase().replace(/_dir(\..*)?$/s, ''));
  const own = candidates.filter((path) => path.split('/').some(isDomain));
  return own.length === 1 ? own : candidates;
}

const noWebRoot = (place: string, example: string): DomainError =>
  new DomainError(
    'invalid-input',
    `No web root was found in ${place}: it has no index file and no directory such as public_html or httpdocs.`,
    { hint: `Name the directory that visitors may see with --from ${example}.` },
  );
