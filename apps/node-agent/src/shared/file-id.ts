import { statSync } from 'node:fs';

/** Returns a text that changes when a package update replaces the file. Undefined if the file does not exist. */
export function readFileId(path: string): string | undefined {
  const file = statSync(path, { throwIfNoEntry: false });
  return file && `${file.ino} ${file.mtimeMs}`;
}
