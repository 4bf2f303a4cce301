import { messageOf } from '#libs/errors';
import type { Machine } from '../../install/support/machine.js';
import { eventually, expect, expectEqual, sleep } from '../../scenarios/support/scenario.js';
import { compareStored, measureGapMs } from '../checks/observations.js';
import type { Attempt } from '../clients/attempt.js';
import { expectPage, readStored } from '../clients/visitor.js';
import { RECOVERY_MS, type WholeCluster } from './cluster.js';
import { OUTAGE_TOLERANCE_SECONDS, ROLE_ADDRESSES, VRRP_ADVERT_MS } from './layout.js';

const WRITE_KINDS = ['file', 'row'] as const;

async function readJoinKey(machine: Machine): Promise<string> {
  const [key = ''] = /dk1\.\S+/.exec(await machine.run('directorate-agent setup')) ?? [];
  return key;
}

/** The drill is left out, because the trial `switchover` moves the same roles while all clients watch. */
async function makeHighlyAvailable(cluster: WholeCluster): Promise<void> {
  const hosts = `${await readJoinKey(cluster.servers[1])} --witness ${await readJoinKey(cluster.witness)}`;
  const addresses = [ROLE_ADDRESSES.manager, ROLE_ADDRESSES['store-main'], ROLE_ADDRESSES['database-main']].join(',');
  const times = `--outage-tolerance ${OUTAGE_TOLERANCE_SECONDS}s --failover-advert ${VRRP_ADVERT_MS}`;
  await cluster.cli(`ha enable ${hosts} --addresses ${addresses} ${times} --accept-warnings --skip-drill --wait`);
  cluster.managerAddress = ROLE_ADDRESSES.manager;
}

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

/** Turns the single server into a pair, and checks that the site loses nothing that it confirms meanwhile. */
export async function addSecondServer(cluster: WholeCluster, say: (line: string) => void): Promise<void> {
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
  await makeHighlyAvailable(cluster).finally(() => finished.abort());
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
