import { MAIL, watch } from '../group.js';
import { fitWatchdogs, LEASE_MS, untilStatusSays } from '../tie-breaking.js';
import { WRITER_ROLES } from '../../support/covered.js';
import { CLIENT } from '../../support/machines.js';
import { expect, expectEqual, type Measure, sleep } from '../../../../lab/src/checks/expect.js';
import type { Suite } from '../../support/scenario.js';
import { PAIR_IP, PairCluster } from './pair-cluster.js';
import { served, setUp, standbyDies } from './without-witness.js';

async function cutPowerOfEach(cluster: PairCluster, measure: Measure): Promise<void> {
  const [holder, standby] = cluster.sides;
  const readWatchdogs = await fitWatchdogs(cluster.roles, [holder.member, standby.member]);
  const untilArmed = (): Promise<void> => untilStatusSays(holder.api, 'second takes over by the tie-breaker');
  await cluster.cli(holder.member.ipv4, 'redundancy', 'update', '--tie-breaker', CLIENT.ipv4, '--accept-split-brain');
  await setUp(cluster);
  await served(holder, 2);
  await untilArmed();
  await standbyDies(cluster, measure);
  await untilArmed();

  const { gapMs, sources } = await watch(cluster.roles, MAIL, async () => {
    await cluster.powerOff(holder);
    await sleep(LEASE_MS);
    await served(standby, 1);
  });
  expectEqual(sources, [holder.member.ipv4, standby.member.ipv4], 'who answered');
  measure(`the holder died: the client waited ${gapMs} ms`);
  const status = await cluster.cli(PAIR_IP, 'redundancy', 'status');
  expect(status.includes('because it reached the router'), status);
  expect(status.includes('sunday'), 'the change that the holder confirmed alone is lost');
  await cluster.cli(PAIR_IP, 'redundancy', 'update', '--drill', 'none');
  await watch(cluster.roles, MAIL, async () => {
    await cluster.powerOn(holder);
    await served(standby, 2);
  });
  expectEqual(await readWatchdogs(), ['', ''], 'what was written to the watchdogs');
}

/** The client's machine plays the router. */
export const tieBreakerPower: Suite<PairCluster> = {
  name: 'pair-with-tie-breaker',
  file: 'test/scenarios/redundancy/manager-pair/tie-breaker-power.ts',
  covers: WRITER_ROLES,
  scenarios: [
    {
      name: 'tie-breaker-power',
      about: 'manager and identity on two nodes with a tie-breaker: each node loses its power in turn',
      run: cutPowerOfEach,
    },
  ],
  up: (place) => PairCluster.up(place, { name: 'ptie', hasWitness: false }),
  traces: ({ roles }) => roles.traces(),
  down: (cluster) => cluster.down(),
};
