import type { Clock } from '../../shared/clock.js';
import { finishAll } from '../../shared/finish-all.js';

const HEAD_START_MS = 60_000;

/**
 * Saves the databases first, so that the backup has every uploaded file that they refer to. The stores wait only for a
 * while, because one site's locked table must not delay the files of all sites.
 */
export async function saveDatabasesFirst(
  clock: Pick<Clock, 'sleep'>,
  saveDatabases: () => Promise<void>,
  saveStores: () => Promise<void>,
): Promise<void> {
  const saved = new AbortController();
  await finishAll([
    saveDatabases().finally(() => saved.abort()),
    clock.sleep(HEAD_START_MS, saved.signal).then(saveStores),
  ]);
}
