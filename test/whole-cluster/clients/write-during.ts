import { messageOf } from '#libs/errors';
import { eventually, expect, expectEqual, sleep } from '../../../lab/src/checks/expect.js';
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

async function keepWriting(writer: Writer, signal: AbortSignal): Promise<Attempt[]> {
  const attempts: Attempt[] = [];
  while (!signal.aborted) {
    const fromMs = Date.now();
    const key = `setup-${fromMs}`;
    const failure = await writer.write(key).then(() => null, messageOf);
    attempts.push({ kind: writer.kind, key, fromMs, toMs: Date.now(), failure });
    await sleep(writer.pauseMs);
  }
  return attempts;
}

/** Checks that the site loses nothing that it confirms during `work`. The site must be serving before and afterwards. */
export async function writeDuring(
  work: () => Promise<unknown>,
  say: (line: string) => void,
  writers = SITE_WRITERS,
): Promise<void> {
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
    expect(confirmed.length > 0, `The site confirmed no ${writer.title}.`);
    expectEqual(compareStored(confirmed, await writer.listStored()), { lost: [], doubled: [] }, `the ${writer.title}`);
  }
}
