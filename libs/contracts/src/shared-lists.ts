import { z } from 'zod';
import type { DocumentSections } from './sections.js';
import { line } from './values.js';

/**
 * The lists in the sections that grow with the number of sites. The manager stores each entry of such a list once for
 * all nodes and revisions, and sends a node only the entries that it lacks. `*` stands for each object in a list.
 *
 * The entries must be objects, and the list's schema must allow any length from 0 to `SHARED_LIST_MIN_CAPACITY`.
 */
const SHARED_LISTS: readonly (readonly string[])[] = [
  ['sites', 'served'],
  ['stores', '*', 'folders'],
  ['stores', '*', 'purged'],
  ['databaseServers', '*', 'databases'],
  ['databaseServers', '*', 'users'],
  ['dns', 'zones'],
  ['mail', 'domains'],
  // These do not grow, but they would be almost half of each command to an app server.
  ['uploads', 'hostKeys'],
];
export const SHARED_LIST_MIN_CAPACITY = 10_000;

/** Identifies the content of a shared list. Only the manager computes hashes; an agent just remembers them. */
export const listHash = z.string().regex(/^[\w-]{43}$/);
const listPath = line(200);

export const SERVED_SITES_PATH = 'sites/served';
export const SERVED_ZONES_PATH = 'dns/zones';

/** The hash of each shared list that is not empty, by path, such as `sites/served`. */
export const listHashes = z.record(listPath, listHash);
export type ListHashes = z.infer<typeof listHashes>;

/** How a node builds a shared list from a list that it already has, and from the entries that were sent. */
const listEdit = z.strictObject({
  base: listHash,
  /** In order: `count` entries of the base from the index `start`, or the next `count` sent entries if it is null. */
  pieces: z.array(z.strictObject({ start: z.int().min(0).nullable(), count: z.int().min(1) })),
});
export type ListEdit = z.infer<typeof listEdit>;

export const listEdits = z.record(listPath, listEdit);
export type ListEdits = z.infer<typeof listEdits>;

/** The error code with which an agent refuses an edit of a list that it does not have. */
export const UNKNOWN_BASE = 'unknown-base';

type Replace = (list: unknown, path: string) => unknown;

/** Returns a copy of a document in which each shared list is replaced by the result of `replace`. */
export function mapSharedLists<T extends { readonly sections?: DocumentSections | undefined }>(
  document: T,
  replace: Replace,
): T {
  if (document.sections === undefined) return document;
  const sections = SHARED_LISTS.reduce<unknown>(
    (value, keys) => replaceAt(value, keys, [], replace),
    document.sections,
  );
  return { ...document, sections };
}

function replaceAt(value: unknown, keys: readonly string[], path: readonly string[], replace: Replace): unknown {
  const [key, ...rest] = keys;
  if (key === undefined) return replace(value, path.join('/'));
  if (key === '*') return (value as { id: string }[]).map((one) => replaceAt(one, rest, [...path, one.id], replace));
  const parent = value as Readonly<Record<string, unknown>>;
  return parent[key] === undefined
    ? parent
    : { ...parent, [key]: replaceAt(parent[key], rest, [...path, key], replace) };
}

/** Builds the list that an edit describes. Returns null if the edit does not fit the base and the sent entries. */
export function applyListEdit<T>({ pieces }: ListEdit, base: readonly T[], sent: readonly T[]): T[] | null {
  const parts: (readonly T[])[] = [];
  let usedCount = 0;
  for (const { start, count } of pieces) {
    const part = start === null ? sent.slice(usedCount, (usedCount += count)) : base.slice(start, start + count);
    if (part.length !== count) return null;
    parts.push(part);
  }
  return usedCount === sent.length ? parts.flat() : null;
}
