import type { CheckedRequest } from '#libs/sites';
import { readKind } from './request-variables.js';
import type { SiteFiles } from './site-files.js';

/** The file that a request names. */
export interface Target extends Pick<CheckedRequest, 'path' | 'file' | 'kind'> {
  readonly root: string;
  readonly stats: ReturnType<SiteFiles['stat']>;
  /** The directories on the way that exist, as URL paths from `/` on. */
  readonly directories: readonly string[];
}

/** Requests below more directories than this are refused. */
export const MAX_DEPTH = 100;

/** Finds the file for a URL path. For a path that continues after a script, such as `/a.php/b`, that is the script. */
export function findTarget(files: SiteFiles, root: string, path: string): Target {
  const script = /^.+?\.php(?=\/)/s.exec(path)?.[0];
  const file = script === undefined || readKind(files.stat(root + script)) === 'directory' ? path : script;
  const stats = files.stat(root + file);
  const kind = readKind(stats);
  const way = kind === 'directory' && !file.endsWith('/') ? `${file}/` : file;
  const directories = ['/'];
  for (let end = way.indexOf('/', 1); end > 0 && directories.length <= MAX_DEPTH; end = way.indexOf('/', end + 1)) {
    const directory = way.slice(0, end + 1);
    if (kind === 'missing' && files.stat(root + directory) === undefined) break;
    directories.push(directory);
  }
  return { root, path, file, kind, stats, directories };
}
