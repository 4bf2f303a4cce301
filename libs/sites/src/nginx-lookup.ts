import { word } from './word.js';
import { depthOf, foldCase } from './requests/rule-input.js';

/** The value that a lookup has for one path of one site. */
export interface PathEntry {
  readonly user: string;
  readonly path: string;
  readonly value: string;
}

interface Lookup {
  /** The variable that is defined, without `$directorate_`. */
  readonly name: string;
  /** The variable with the decoded path. */
  readonly subject: string;
  /** The value if no entry matches. */
  readonly fallback: string;
  readonly isVolatile?: boolean;
}

/** Renders a map. `lines` are its entries, without the semicolon. */
export const renderMap = (source: string, name: string, lines: readonly string[], isVolatile = false): string[] => [
  `map "${source}" $directorate_${name} {`,
  ...(isVolatile ? ['  volatile;'] : []),
  ...lines.map((line) => `  ${line};`),
  '}',
];

/** nginx removes the first backslash, which keeps a user from being read as a keyword. It expands no `$` in a key. */
const toKey = ({ user, path }: PathEntry): string =>
  `"\\\\${word(user)}${foldCase(path).replaceAll(/["\\]/g, '\\$&')}"`;

function renderTable(lookup: Lookup, pattern: string, entries: readonly PathEntry[]): string[] {
  const { name, subject, fallback, isVolatile } = lookup;
  // An undo can bring back a second rule for a path, and nginx refuses a key that is listed twice.
  const lines = [...new Map(entries.map((entry) => [toKey(entry), entry.value]))].map(
    ([key, value]) => `${key} "${value}"`,
  );
  return [
    ...renderMap(subject, `${name}_key`, ['default /', `"~(?s)${pattern}" $lookup_key`], isVolatile),
    ...renderMap(`$directorate_user$directorate_${name}_key`, name, [`default "${fallback}"`, ...lines], isVolatile),
  ];
}

/** Renders a lookup of the whole path, which ignores a slash at its end. */
export const renderExactLookup = (lookup: Lookup, entries: readonly PathEntry[]): string[] =>
  renderTable(lookup, String.raw`^(?<lookup_key>.*[^/]|)/?\z`, entries);

/**
 * Renders a lookup of the longest prefix, as one hash table for each depth. Patterns would be tried one after the other,
 * and a map for each site would slow down all sites, because nginx clears a slot for every variable in every request.
 */
export function renderPrefixLookup(lookup: Lookup, entries: readonly PathEntry[]): string[] {
  const depths = [...new Set([0, ...entries.map(({ path }) => depthOf(path))])].sort((a, b) => a - b);
  const nameAt = (index: number): string => (index === depths.length - 1 ? lookup.name : `${lookup.name}_${index}`);
  return depths.flatMap((depth, index) =>
    renderTable(
      { ...lookup, name: nameAt(index), fallback: index === 0 ? lookup.fallback : `$directorate_${nameAt(index - 1)}` },
      `^(?<lookup_key>(?:/[^/]++){${depth}})`,
      entries.filter(({ path }) => depthOf(path) === depth),
    ),
  );
}
