// @ts-check
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Makes a directory unless it exists. It appears whole or not at all, also if two runs make it at the same time.
 *
 * @param {string} directory
 * @param {(work: string) => Promise<string>} make Gets a temporary directory, and returns the result within it.
 * @returns {Promise<string>}
 */
export async function keepDirectory(directory, make) {
  if (existsSync(directory)) return directory;
  mkdirSync(dirname(directory), { recursive: true });
  const work = mkdtempSync(join(dirname(directory), '.new-'));
  try {
    renameSync(await make(work), directory);
  } catch (error) {
    if (!existsSync(directory)) throw error;
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
  return directory;
}
