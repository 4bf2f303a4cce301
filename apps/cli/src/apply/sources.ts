import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '#libs/errors';
import { UsageError } from '../exit-codes.js';
import { titleOfFile } from '../text-file.js';
import type { SourceText } from './document.js';

const DOCUMENT = /\.(ya?ml|json)$/;

/** Reads the given files, all YAML and JSON files in the given directories, and standard input for `-`. */
export function readSources(paths: readonly string[], read: (path: string) => string): SourceText[] {
  const found = paths.flatMap((path) => filesOf(path));
  if (found.length === 0) throw new UsageError(`No .yaml, .yml or .json files found in ${paths.join(', ')}.`);
  return found.map((path) => ({ name: titleOfFile(path), text: read(path) }));
}

function filesOf(path: string): string[] {
  if (path === '-' || !isDirectory(path)) return [path];
  return readdirSync(path, { withFileTypes: true })
    .filter((entry) => entry.isFile() && DOCUMENT.test(entry.name))
    .map(({ name }) => join(path, name))
    .sort();
}

function isDirectory(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch (cause) {
    throw new UsageError(`${path} cannot be read: ${messageOf(cause)}.`);
  }
}
