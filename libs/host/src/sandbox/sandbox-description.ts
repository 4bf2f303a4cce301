import { embedFile } from '../files/embed-file.js';
import type { CommandLine } from '../processes/run-as.js';
import { FILTER_PREFIX } from './system-call-filter.js';

export const ENTER_SANDBOX_SCRIPT = embedFile(import.meta.url, './enter-sandbox.pl');

/** Inside a sandbox, the directory with the files that differ from site to site. */
export const SITE_FILES = '/run/site';
/** Inside a sandbox, the directory that has the OPcache's files in `fpm` and `cli`. */
export const SCRIPT_CACHE = '/var/cache/php';

/** What the entry program needs to know about one site. */
export interface SandboxDescription {
  readonly uid: number;
  /** The site's directory inside the sandbox. */
  readonly home: string;
  /** The site's directory on its store. */
  readonly source: string;
  /** The `cgroup.procs` files of the site. */
  readonly cgroupFiles: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Options of bwrap(1), each with its arguments. */
  readonly mounts: readonly (readonly string[])[];
  readonly files: readonly { readonly path: string; readonly mode: string; readonly lines: readonly string[] }[];
  /** The name of a directory in the home that looks empty, and cannot be changed. */
  readonly hiddenDirectory?: string;
  /** A server is replaced when one of these paths of the node gets another inode. */
  readonly watchedPaths: readonly string[];
  /**
   * The site gets an empty cache below `directory` when `key`, the text of the file `configuration`, one of `inputs`
   * or an entry in one of them changes.
   */
  readonly scriptCache: {
    readonly directory: string;
    readonly key: string;
    readonly configuration: string;
    readonly inputs: readonly string[];
  } | null;
}

export function renderRows(rows: readonly (readonly (string | number)[])[]): string {
  const broken = rows.flat().find((field) => /[\t\n]/.test(String(field)));
  if (broken !== undefined) throw new Error(`${JSON.stringify(broken)} cannot be part of a sandbox's description`);
  return rows.map((row) => `${row.join('\t')}\n`).join('');
}

/** The part of the sites' shared description that also applies on a node that cannot sandbox. */
export const FILTER_ROW = renderRows([['filter', ...FILTER_PREFIX]]);

export function renderSandboxDescription(site: SandboxDescription): string {
  const { scriptCache: cache } = site;
  return renderRows([
    ['uid', site.uid],
    ['home', site.home],
    ['source', site.source],
    ...site.cgroupFiles.map((file) => ['cgroup', file]),
    ...Object.entries(site.env).map((pair) => ['env', ...pair]),
    ...site.mounts.map((option) => ['mount', ...option]),
    ...site.files.map(({ path, mode, lines }) => ['file', path, mode, ...lines]),
    ...(site.hiddenDirectory === undefined ? [] : [['hide', site.hiddenDirectory]]),
    ...site.watchedPaths.map((path) => ['watch', path]),
    ...(cache === null
      ? []
      : [['cache', cache.directory, SCRIPT_CACHE, cache.key, cache.configuration, ...cache.inputs]]),
  ]);
}

/** The entry program. It needs `/usr/bin/perl` in front, because `/run` is mounted noexec. */
export const sandboxEntryOf = (directory: string): string => `${directory}/enter.pl`;

/**
 * Wraps a command so that it runs as the site's user in the site's home, with the site's limits, and in its sandbox if
 * the node has sandboxes. The command inherits the caller's environment, which root's programs see first.
 */
export const inSandbox = (directory: string, user: string, { program, args }: CommandLine): CommandLine => ({
  program: '/usr/bin/perl',
  args: [sandboxEntryOf(directory), user, program, ...args],
});
