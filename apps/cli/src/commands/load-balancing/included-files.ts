import { readdir } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { readText, UnreadableFile } from '../../text-file.js';

/** An included file, in the form in which it is uploaded with keepalived.conf. */
interface IncludedFile {
  readonly path: string;
  readonly text: string;
}

type ReadFile = (path: string) => string;

/** Expands a path or glob pattern. `realOf` maps a path in the configuration to the path on this disk. */
async function expandGlob(
  place: string,
  globOf: (pattern: string) => RegExp | null,
  realOf: (place: string) => string,
): Promise<string[]> {
  const pattern = globOf(place);
  if (pattern === null) return [place];
  const directories = await expandGlob(dirname(place), globOf, realOf);
  const names = await Promise.all(
    directories.map(async (directory) => {
      const found = await readdir(realOf(directory)).catch(() => []);
      return found.map((name) => join(directory, name));
    }),
  );
  return names
    .flat()
    .filter((name) => pattern.test(name))
    .sort();
}

function textAt(path: string, read: ReadFile): string | null {
  try {
    return read(path);
  } catch (error) {
    if (error instanceof UnreadableFile) return null;
    throw error;
  }
}

/**
 * Collects the files that keepalived would include, under the names used in the include lines. Missing files are
 * skipped, because the import reports them. Paths below /etc/keepalived are first searched in `directory`, so that a
 * copy of the configuration can be imported from anywhere.
 */
export async function includedFiles(
  text: string,
  directory: string,
  configId?: string,
  read: ReadFile = readText,
): Promise<IncludedFile[]> {
  const reader = await import('#libs/keepalived');
  const files = new Map<string, string>();
  const sought = new Set<string>();
  const inCopy = (place: string): string => {
    const path = relative(reader.CONFIGURATION_DIRECTORY, place);
    return path.startsWith('..') ? place : join(directory, path);
  };
  for (;;) {
    const context = { files: Object.fromEntries(files), ...(configId === undefined ? {} : { configId }) };
    const missing = reader.missingIncludes(text, context).filter(({ place }) => !sought.has(place));
    if (missing.length === 0) return [...files].map(([path, content]) => ({ path, text: content }));
    for (const { place, nameOf } of missing) {
      sought.add(place);
      for (const realOf of [inCopy, (same: string) => same]) {
        const found = (await expandGlob(place, reader.globOf, realOf)).flatMap((one) => {
          const content = textAt(realOf(one), read);
          return content === null ? [] : [[nameOf(one), content] as const];
        });
        for (const [name, content] of found) files.set(name, content);
        if (found.length > 0) break;
      }
    }
  }
}
