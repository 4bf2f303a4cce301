import { DomainError } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';

/** A dump that writes less than this in one period is slow. */
const PERIOD_BYTES = 1024 ** 2;
const PERIOD_MS = 2000;
/** Each running dump takes a process and a connection. */
const MAX_RUNNING = 16;

export interface DumpQueue<Database> {
  readonly clock: Clock;
  /** The databases of each site. */
  readonly sites: readonly (readonly Database[])[];
  /** A dump that writes nothing for this long is stopped. */
  readonly stallMs: number;
  readonly measureBytes: (database: Database) => Promise<number>;
  /** Rejects only if the whole backup must stop. */
  readonly dump: (database: Database, signal: AbortSignal) => Promise<void>;
  /** Saves the dumps that have finished. */
  readonly flush: () => Promise<void>;
  /** Resolves when no dumps are being saved. */
  readonly waitForFlush: () => Promise<void>;
}

/**
 * Dumps one site after another. A site whose dump is slow, because of a lock or an endless function in a view, continues
 * in the background, and the other sites are dumped and saved without it.
 */
export async function runDumpQueue<Database>(queue: DumpQueue<Database>): Promise<void> {
  const failure = new AbortController();
  const fail = (error: unknown): void => failure.abort(error);
  const running = new Set<Promise<void>>();
  for (const databases of queue.sites) {
    if (running.size >= MAX_RUNNING) await Promise.race(running);
    await queue.waitForFlush();
    await new Promise<void>((startNext) => {
      const site = dumpSite(queue, databases, failure.signal, startNext)
        .catch(fail)
        .finally(() => {
          running.delete(site);
          startNext();
        });
      running.add(site);
    });
  }
  const flush = async (): Promise<void> => {
    if (!failure.signal.aborted) await queue.flush().catch(fail);
  };
  await Promise.all([flush(), ...[...running].map((site) => site.then(flush))]);
  failure.signal.throwIfAborted();
}

async function dumpSite<Database>(
  { clock, stallMs, measureBytes, dump }: DumpQueue<Database>,
  databases: readonly Database[],
  failure: AbortSignal,
  onSlow: () => void,
): Promise<void> {
  const watchProgress = async (database: Database, ended: AbortController): Promise<void> => {
    let [formerBytes, grewAtMs] = [0, clock.monotonicMs()];
    while (clock.monotonicMs() - grewAtMs < stallMs) {
      await clock.sleep(PERIOD_MS, ended.signal);
      const bytes = await measureBytes(database);
      if (ended.signal.aborted) return;
      if (bytes - formerBytes < PERIOD_BYTES) onSlow();
      if (bytes > formerBytes) [formerBytes, grewAtMs] = [bytes, clock.monotonicMs()];
    }
    const message = `The dump made no progress for ${stallMs / 60_000} minutes. A table may be locked, or a view may call a function that never ends.`;
    ended.abort(new DomainError('command-timeout', message));
  };
  for (const database of databases) {
    failure.throwIfAborted();
    const ended = new AbortController();
    void watchProgress(database, ended);
    await dump(database, AbortSignal.any([failure, ended.signal])).finally(() => ended.abort());
  }
}
