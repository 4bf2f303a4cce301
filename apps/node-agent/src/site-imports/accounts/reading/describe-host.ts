import { join, posix } from 'node:path';
import type { HtaccessNote, SurveyedHost } from '#libs/contracts';
import { oneLine } from '../../../shared/one-line.js';
import { examineFiles } from '../../../sites/htaccess/examine-files.js';
import type { HomeFile, ReadConfiguration } from './applications.js';
import type { CopiedHome, FoundHost } from './find-hosts.js';
import { isPanelFile } from './panel-files.js';
import { isAtOrBelow, listRealDirectory, resolveInHome, stripHome } from './real-files.js';
import { readPhpVersion } from './virtual-hosts.js';

/** What has been read of a whole account. */
export interface AccountFiles extends ReadConfiguration {
  readonly home: CopiedHome;
  readonly hosts: readonly FoundHost[];
  readonly files: readonly HomeFile[];
  /** Each step of the reading adds what cannot be imported. */
  readonly notes: string[];
}

const REFERENCES_MAX = 50;
/** Directories of the panel in which applications also keep files that they cannot create again. */
const WITHHELD = /^(etc|mail|ssl|var|\.ssh|\.gnupg)\//;
const UNSUPPORTED_FILES: readonly (readonly [RegExp, string])[] = [
  [/^(passenger_wsgi|manage)\.py$/, 'Python'],
  [/^config\.ru$/, 'Ruby'],
  [/^(app|server)\.js$/, 'Node.js'],
  [/^index\.(cgi|pl)$/, 'CGI'],
  [/^(default|index)\.aspx?$/i, 'ASP.NET'],
];
/** Without Apache, visitors would get other pages than before. Lines about compression or expiry do not matter so much. */
const ROUTING_LINE = /^(Rewrite|Redirect|ErrorDocument|DirectoryIndex|FallbackResource)/i;
const INHERITED_LOGIN = /^[ \t]*(AuthUserFile|Allow[ \t]+from[ \t]+\d|Require[ \t]+ip)/im;

export async function describeHost(
  host: FoundHost,
  account: AccountFiles,
): Promise<Omit<SurveyedHost, 'hasCertificate'>> {
  const { root, project } = host;
  const nested = account.hosts
    .map((other) => other.project)
    .filter((other) => other !== project && isAtOrBelow(other, project));
  const isOwn = (path: string): boolean =>
    isAtOrBelow(path, project) && !nested.some((other) => isAtOrBelow(path, other));
  const htaccess = account.files.find(({ path }) => path === `${root}/.htaccess`)?.text ?? '';
  // The handler that cPanel and CloudLinux write into the file wins over the virtual host's.
  const handler = /^[ \t]*AddHandler .*/im.exec(htaccess)?.[0] ?? '';
  return {
    ...host,
    phpVersion: readPhpVersion(handler) ?? host.phpVersion,
    references: await findReferences(host, account, isOwn),
    apacheReason: await findApacheReason(root, account.files, isOwn),
    unsupported: await findUnsupported(join(account.home.directory, root), htaccess),
  };
}

/** Finds what the site needs from the rest of the home directory, such as Moodle's data or a file with passwords. */
async function findReferences(
  { root, project, domains }: FoundHost,
  { home, hosts, references, notes }: AccountFiles,
  isOwn: (path: string) => boolean,
): Promise<string[]> {
  const named = references
    .filter(({ file }) => isOwn(file) || isInherited(file, root))
    .map(({ file, path }) =>
      path.startsWith('/') ? (stripHome(path, home.homes) ?? '') : `${posix.dirname(file)}/${path}`,
    );
  const found = new Set<string>();
  for (const written of new Set(named)) {
    if (WITHHELD.test(posix.normalize(written)))
      notes.push(
        `${domains[0]} refers to ${posix.normalize(written)}, which is not imported, because the former panel owns that directory.`,
      );
    const path = await resolveInHome(home.directory, home.homes, written);
    const [top = '', ...below] = path?.split('/') ?? [];
    if (path === null || isPanelFile(top) || hosts.some((other) => isAtOrBelow(path, other.project))) continue;
    // A script needs the rest of its library, but a directory that has other sites or their passwords is too much.
    const isShared = (parent: string): boolean =>
      top === '.htpasswds' || hosts.some((other) => isAtOrBelow(other.project, parent));
    const parents = [top, ...below].map((_name, index, names) => names.slice(0, index + 1).join('/'));
    const taken = parents.find((parent) => !isShared(parent)) ?? (top === '.htpasswds' ? path : null);
    if (taken !== null && !isAtOrBelow(root, taken) && taken !== project) found.add(taken);
  }
  return [...found].slice(0, REFERENCES_MAX);
}

/** Whether this is an `.htaccess` above the document root. Apache applied it to the site, too. */
const isInherited = (file: string, root: string): boolean =>
  posix.basename(file) === '.htaccess' && root.startsWith(file.slice(0, -'.htaccess'.length));

async function findApacheReason(
  root: string,
  files: readonly HomeFile[],
  isOwn: (path: string) => boolean,
): Promise<string | null> {
  const all = files.filter(({ path }) => posix.basename(path) === '.htaccess');
  const parent = all.find(({ path, text }) => isInherited(path, root) && INHERITED_LOGIN.test(text));
  if (parent !== undefined) return oneLine(parent.path, 600);
  const own = all
    .filter(({ path }) => isAtOrBelow(path, root) && isOwn(path))
    .map(({ path, text }) => ({ directory: path.slice(root.length, -'.htaccess'.length), text }));
  const { notes } = await examineFiles(own, false);
  const withApache = notes.some(needsApache) ? (await examineFiles(own, true)).notes : [];
  const isHelped = ({ file, line }: HtaccessNote): boolean =>
    !withApache.some((one) => one.file === file && one.line === line);
  const note = notes.find((one) => needsApache(one) && isHelped(one));
  return note === undefined ? null : oneLine(`${root}/${note.file}:${note.line}`, 600);
}

const needsApache = ({ effect, text }: HtaccessNote): boolean => effect !== 'ignored' || ROUTING_LINE.test(text);

async function findUnsupported(directory: string, htaccess: string): Promise<string | null> {
  const names = await listRealDirectory(directory);
  const [, program] = /^[ \t]*Passenger(Python|Nodejs|Ruby)\b/im.exec(htaccess) ?? [];
  if (program !== undefined) return program.replace(/nodejs/i, 'Node.js');
  const hasIndex = names.some((name) => /^index\.(php|html?)$/.test(name));
  const [, kind = null] = UNSUPPORTED_FILES.find(([pattern]) => names.some((name) => pattern.test(name))) ?? [];
  return hasIndex && !names.includes('passenger_wsgi.py') ? null : kind;
}
