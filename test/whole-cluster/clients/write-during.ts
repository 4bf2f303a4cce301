import { messageOf } from '#libs/errors';
import { eventually, expect, expectEqual, sleep } from '../../scenarios/support/scenario.js';
import { compareStored, measureGapMs } from '../checks/observations.js';
import { RECOVERY_MS } from '../cluster/cluster.js';
import type { Attempt } from './attempt.js';
import { expectPage, readStored } from './visitor.js';

const WRITE_KINDS = ['file', 'row'] as const;

async function keepWriting(kind: (typeof WRITE_KINDS)[number], signal: AbortSignal): Promise<Attempt[]> {
  const attempts: Attempt[] = [];
  while (!signal.aborted) {
    const fromMs = Date.now();
    const key = `setup-${fromMs}`;
    const failure = await expectPage(`/${kind}.php?key=${key}`, 'done').then(() => null, messageOf);
    attempts.push({ kind, key, fromMs, toMs: Date.now(), failure });
    await sleep(1000);
  }
  return attempts;
}

/** Checks that the site loses nothing that it confirms during `work`. The site must be serving before and afterwards. */
export async function writeDuring(work: () => Promise<unknown>, say: (line: string) => void): Promise<void> {
  await eventually(
    'the site to reach its database',
    RECOVERY_MS,
    async () => {
      await expectPage('/install.php', 'done');
      return true;
    },
    3000,
  );
  const [finished, fromMs] = [new AbortController(), Date.now()];
  const writers = Promise.all(WRITE_KINDS.map((kind) => keepWriting(kind, finished.signal)));
  await work().finally(() => finished.abort());
  const period = { fromMs, toMs: Date.now() };
  const [attempts, stored] = [(await writers).flat(), await readStored()];
  for (const kind of WRITE_KINDS) {
    const own = attempts.filter((attempt) => attempt.kind === kind);
    const confirmed = own.filter(({ failure }) => failure === null).map(({ key }) => key);
    const gapSeconds = (measureGapMs(own, kind, period) / 1000).toFixed(1);
    say(`  ${kind}: ${confirmed.length} of ${own.length} writes succeeded; the longest gap was ${gapSeconds} s`);
    expect(confirmed.length > 0, `The site confirmed no ${kind}.`);
    expectEqual(compareStored(confirmed, stored[kind]), { lost: [], doubled: [] }, `the writes of the kind ${kind}`);
  }
}
