import { readdirSync } from 'node:fs';
import { extname, join, relative } from 'node:path';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.md': 'text/markdown; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.woff2': 'font/woff2',
};

export interface BuiltFile {
  /** The path below the directory, as it appears in a URL. */
  readonly name: string;
  readonly path: string;
  /** The media type. */
  readonly type: string;
}

/** Lists the files of the built panel or manual. A request can only choose from this list, and never names a path. */
export function listBuiltFiles(directory: string): BuiltFile[] {
  return readdirSync(directory, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => ({
      name: relative(directory, path),
      path,
      type: TYPES[extname(path)] ?? 'application/octet-stream',
    }));
}
