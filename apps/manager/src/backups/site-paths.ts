import { invalidInput } from '../platform/http/problems/validation.pipe.js';

/**
 * Converts a path as a user types it into one below the site's directory, which itself is the empty string. It accepts
 * the paths that SFTP, PHP's error messages and a shell on a node show.
 */
export function toSitePath(typed: string, site: string, pointer: string): string {
  const refuse = (message: string): Error => invalidInput([{ pointer, message }]);
  if (/[\0\p{Cs}]/u.test(typed)) throw refuse('contains a character that no file name can have');
  if (/^[a-z]+:\/\//i.test(typed)) throw refuse('is a URL. Give the path of the file, such as html/index.php');
  const names = typed.split('/').filter((name) => name !== '' && name !== '.');
  if (names.includes('..')) throw refuse('must not contain ".."');
  const path = names.join('/');
  if (/^~(\/|$)/.test(typed)) return names.slice(1).join('/');
  if (!typed.startsWith('/')) return path;
  const [prefix, owner] = /^srv\/(?:www|(?:exported-)?stores\/[^/]+)\/([^/]+)\/?/.exec(path) ?? [];
  if (prefix === undefined) return names.slice(names[0] === site ? 1 : 0).join('/');
  if (owner !== site) throw refuse(`is not in the directory of ${site}`);
  return path.slice(prefix.length);
}

/** Converts the paths of a restore, and drops those that another one includes. */
export function toRestoredPaths(typed: readonly string[], site: string): string[] {
  const paths = typed.map((one, index) => {
    const pointer = `/paths/${index}`;
    const path = toSitePath(one, site, pointer);
    if (path === '')
      throw invalidInput([{ pointer, message: "is the site's whole directory. Name something in it, such as html" }]);
    if (path.split('/')[0] === 'mail')
      throw invalidInput([{ pointer, message: 'would remove newer mail. Restore the mailbox by its address instead' }]);
    return path;
  });
  return [...new Set(paths)].filter((path) => !paths.some((other) => path.startsWith(`${other}/`)));
}
