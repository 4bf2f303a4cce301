import { isAbsolute, relative, resolve } from 'node:path/posix';

/** The default directory of keepalived.conf. Relative paths and ${_PWD} are resolved against it. */
export const CONFIGURATION_DIRECTORY = '/etc/keepalived';

const WILDCARD = /[*?[{]/;
/** Limits the wildcards in a pattern: more would make matching slow, and real configurations do not need them. */
const STARS_MAX = 8;

/**
 * Converts a glob(7) pattern such as `*.conf` or `[0-9]?-{web,mail}.conf` to a regular expression for a whole path.
 * Returns null if the text is not a usable pattern.
 */
export function globOf(pattern: string): RegExp | null {
  const stars = pattern.match(/\*+/g)?.length ?? 0;
  if (!WILDCARD.test(pattern) || stars > STARS_MAX) return null;
  let depth = 0;
  const parts = pattern.matchAll(/\\(.)|(\*+)|\[([!^]?)(\]?[^\]/]*)\]|(.)/gs);
  const source = [...parts].map(([whole, quoted, star, not, set, char = '']) => {
    if (quoted !== undefined) return RegExp.escape(quoted);
    if (star !== undefined) return '[^/]*';
    if (set !== undefined)
      return set === '' ? RegExp.escape(whole) : `[${not === '' ? '' : '^/'}${set.replaceAll(/[\\\][^]/g, '\\$&')}]`;
    if (char === '?') return '[^/]';
    if (char === '{') depth += 1;
    if (depth === 0 || !/[{},]/.test(char)) return RegExp.escape(char);
    if (char === '}') depth -= 1;
    return char === '{' ? '(?:' : char === ',' ? '|' : ')';
  });
  try {
    // A wildcard at the start of a name does not match hidden files.
    return new RegExp(`^${source.join('').replaceAll(/(^|\/)(?=\[\^\/\])/g, '$1(?!\\.)')}$`, 's');
  } catch {
    return null;
  }
}

/** A file whose content replaces an `include` line. */
export interface IncludedText {
  /** The path as the caller supplied it. */
  readonly path: string;
  readonly text: string;
}

/** Finds files among those supplied with the import, the way keepalived would find them on disk. */
export class IncludedFiles {
  private readonly places: readonly (IncludedText & { readonly place: string })[];

  constructor(private readonly files: Readonly<Record<string, string>>) {
    this.places = Object.entries(files)
      .map(([path, text]) => ({ path, text, place: resolve(CONFIGURATION_DIRECTORY, path) }))
      .sort((one, other) => (one.place < other.place ? -1 : 1));
  }

  /** Returns the files that an `include` in the given directory reads; empty if no matching file was supplied. */
  find(path: string, directory: string): readonly IncludedText[] {
    const named = Object.hasOwn(this.files, path) ? this.files[path] : undefined;
    if (named !== undefined) return [{ path, text: named }];
    const place = resolve(directory, path);
    const pattern = globOf(place);
    return this.places.filter((one) => one.place === place || pattern?.test(one.place) === true);
  }
}

/** An `include` whose file was not supplied. */
export interface MissingInclude {
  /** The absolute path or pattern where keepalived would search for the file. */
  readonly place: string;
  /** Returns the name under which a file found at that path should be supplied. */
  readonly nameOf: (place: string) => string;
}

export const missingInclude = (path: string, directory: string): MissingInclude => ({
  place: resolve(directory, path),
  nameOf: (place) => (isAbsolute(path) ? place : relative(CONFIGURATION_DIRECTORY, place)),
});
