// @ts-check
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { Refusal } from '../project.mjs';

export const LEDGER = 'test/ledger.json';

/**
 * `stopped` means that the time limit ended a unit which was taking longer than expected. That counts as no result, but
 * its duration keeps the unit out of slices that are too short for it.
 *
 * @typedef {{ result: 'passed' | 'failed' | 'stopped', commit: string, seconds: number }} Entry
 */
/** @typedef {Record<string, Entry>} Ledger The last result of each unit that has ever run, by the unit's id. */

/**
 * @param {string} file
 * @returns {Ledger}
 */
export function readLedger(file) {
  if (!existsSync(file)) return {};
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    throw new Refusal(`${file} is not valid JSON (${String(error)}). After a merge conflict, keep either side.`);
  }
}

/**
 * Stores one result, and drops those of units that no longer exist. The file is read again first, because a run in
 * another checkout may share it. Each unit has one line, so that git can merge the results of two branches.
 *
 * @param {string} file
 * @param {string} id
 * @param {Entry} entry
 * @param {(id: string) => boolean} isKnown
 */
export function recordResult(file, id, entry, isKnown) {
  const lines = Object.entries({ ...readLedger(file), [id]: entry })
    .filter(([key]) => isKnown(key))
    .map(([key, value]) => `  ${JSON.stringify(key)}: ${JSON.stringify(value)}`)
    .sort();
  const unfinished = `${file}.${process.pid}`;
  writeFileSync(unfinished, `{\n${lines.join(',\n')}\n}\n`);
  renameSync(unfinished, file);
}
