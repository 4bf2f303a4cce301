import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '#libs/errors';
import { eventually, expect, expectEqual } from '../../../lab/src/checks/expect.js';
import { compareStored, measureGapMs } from '../checks/observations.js';
import { RECOVERY_MS } from '../cluster/cluster.js';
import type { Attempt, ClientKind } from './attempt.js';
import { expectPage, readStored } from './visitor.js';

export interface Writer {
  /** What it writes, in the plural. */
  readonly title: string;
  readonly kind: ClientKind;
  readonly pauseMs: number;
  /** Throws unless the site confirms the write. */
  write(key: string): Promise<void>;
  listStored(): Promise<readonly string[]>;
}

export const SITE_WRITERS: readonly Writer[] = (['file', 'row'] as const).map((kind) => ({
  title: `${kind} writes`,
  kind,
  pauseMs: 1000,
  write: (key) => expectPage(`/${kind}.php?key=${key}`, 'done'),
  listStored: async () => (await readStored())[kind],
}));

/**
 * A request whose server is unplugged before it answers gets no reset, so it hangs even after the other server has taken
 * over. The writer then starts its next request after this long, as a visitor would reload the page.
 */
const PATIENCE_MS = 30_000;

async function writeOnce(writer: Writer): Promise<Attempt> {
  const fromMs = Date.now();
  const key = `setup-${fromMs}`;
  const failure = await writer.write(key).then(() => null, messageOf);
  return { kind: writer.kind, key, fromMs, toMs: Date.now(), failure };
}

/** Writes until the signal is aborted, and then waits for every request that is still open. */
export async function keepWriting(writer: Writer, signal: AbortSignal, patienceMs = PATIENCE_MS): Promise<Attempt[]> {
  const attempts: Promise<Attempt>[] = [];
  while (!signal.aborted) {
    const attempt = writeOnce(writer);
    attempts.push(attempt);
    await Promise.race([attempt, sleep(patienceMs, undefined, { ref: false })]);
    await sleep(writer.pauseMs);
  }
  return Promise.all(attempts);
}

/**
 * Checks that the site loses nothing that it confirms during `work`, and returns the failed writes. The site must be
 * serving before and afterwards.
 */
export async function writeDuring(
  work: () => Promise<unknown>,
  say: (line: string) => void,
  writers = SITE_WRITERS,
): Promise<string[]> {
  const createTable = (): Promise<boolean> => expectPage('/install.php', 'done').then(() => true);
  await eventually('the site to reach its database', RECOVERY_MS, createTable, 3000);
  const [finished, fromMs] = [new AbortController(), Date.now()];
  const results = Promise.all(
    writers.map(async (writer) => ({ writer, attempts: await keepWriting(writer, finished.signal) })),
  );
  await work().finally(() => finished.abort());
  const period = { fromMs, toMs: Date.now() };
  for (const { writer, attempts } of await results) {
    const confirmed = attempts.filter(({ failure }) => failure === null).map(({ key }) => key);
    const gapSeconds = (measureGapMs(attempts, writer.kind, period) / 1000).toFixed(1);
    say(`    ${confirmed.length} of ${attempts.length} ${writer.title} succeeded; the longest gap was ${gapSeconds} s`);
    expect(confirmed.length > 0, `The site confirmed no ${writer.title}. The first failure: ${attempts[0]?.failure}`);
    expectEqual(compareStored(confirmed, await writer.listStored()), { lost: [], doubled: [] }, `the ${writer.title}`);
  }
  return (await results)
    .flatMap(({ attempts }) => attempts.filter(({ failure }) => failure !== null))
    .map(({ kind, fromMs, failure }) => `${kind} at ${new Date(fromMs).toISOString()}: ${failure}`);
}
