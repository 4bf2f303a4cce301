/** A request that `.htaccess` files decide about. Each character of its texts stands for one byte. */
export interface CheckedRequest {
  /** The decoded and normalized path of the URL. */
  readonly path: string;
  /** The path without what follows the name of a script. */
  readonly file: string;
  readonly kind: 'file' | 'directory' | 'missing';
  /**
   * Returns one of `VARIABLES`, a header for `HTTP:name` in lower case, or the kind of another file for `KIND:path`.
   * `host-names.ts` has two more variables.
   * The decision depends on nothing else, so it can be reused while these values stay the same.
   */
  readonly read: (name: string) => string;
}

/** A request, with the variables that `SetEnvIf` gives it. */
export interface Scope extends CheckedRequest {
  /** Returns undefined for a variable that is not set, and null if that is not known. */
  readonly readEnv: (name: string) => string | undefined | null;
}

/** Null stands for "unknown". A denial then applies, and an exception from a denial does not. */
export type Truth = boolean | null;
export type Test = (scope: Scope) => Truth;

export const not = (truth: Truth): Truth => (truth === null ? null : !truth);

export function some<Item>(items: readonly Item[], test: (item: Item) => Truth): Truth {
  let result: Truth = false;
  for (const item of items) {
    const truth = test(item);
    if (truth === true) return true;
    if (truth === null) result = null;
  }
  return result;
}

export const every = <Item>(items: readonly Item[], test: (item: Item) => Truth): Truth =>
  not(some(items, (item) => not(test(item))));

const VARIABLES = new Set(
  `DOCUMENT_ROOT HTTPS QUERY_STRING REDIRECT_STATUS REMOTE_ADDR REQUEST_METHOD REQUEST_SCHEME SERVER_ADDR SERVER_NAME
  SERVER_PORT SERVER_PROTOCOL THE_REQUEST`.split(/\s+/),
);

type Reader = (scope: Scope) => string | null;

/** Returns how to read one of Apache's variables, such as `HTTP_REFERER`, or null if it is not known here. */
export function findVariable(name: string): Reader | null {
  const upper = name.toUpperCase().replace(/^(REMOTE_HOST|CONN_REMOTE_ADDR)$/, 'REMOTE_ADDR');
  if (upper === 'ENV:HTTPS') return ({ read }) => (read('HTTPS') === 'on' ? 'on' : '');
  const plain = upper === 'ENV:REDIRECT_STATUS' ? 'REDIRECT_STATUS' : upper;
  if (VARIABLES.has(plain)) return ({ read }) => read(plain);
  if (upper === 'REQUEST_URI') return ({ path }) => path;
  if (upper === 'PATH_INFO') return ({ path, file }) => path.slice(file.length);
  if (/^(REQUEST|SCRIPT)_FILENAME$/.test(upper)) return ({ read, file }) => read('DOCUMENT_ROOT') + file;
  if (upper.startsWith('ENV:')) return ({ readEnv }) => orEmpty(readEnv(upper.slice(4)));
  if (!/^HTTP[:_]/.test(upper)) return null;
  const header = `HTTP:${name.slice(5).toLowerCase().replaceAll('_', '-')}`;
  return ({ read }) => read(header);
}

const orEmpty = (value: string | undefined | null): string | null => (value === undefined ? '' : value);
