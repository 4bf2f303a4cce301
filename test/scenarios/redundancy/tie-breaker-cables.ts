import { WRITER_ROLES } from '../support/covered.js';
import { CLIENT } from '../support/machines.js';
import { expectEqual, type Measure, sleep, waitUnlessEqual } from '../../../lab/src/checks/expect.js';
import type { Suite } from '../support/scenario.js';
import { Group, MAIL, STANDBY, TOLERANCE_SECONDS, until } from './group.js';
import { RoleCluster } from './role-cluster.js';
import { fitWatchdogs, LEASE_MS, untilStatusSays } from './tie-breaking.js';

const MEMBERS = [MAIL, STANDBY];

async function setUp(cluster: RoleCluster, measure: Measure): Promise<Group> {
  const setRouter = (routerAddress: string): Promise<unknown> =>
    cluster.api.change('PATCH', '/redundancy', {
      spec: { outageToleranceSeconds: TOLERANCE_SECONDS, tieBreaker: { routerAddress, acceptsSplitBrain: true } },
    });
  for (const one of MEMBERS) await cluster.run(one, 'ip', 'route', 'replace', 'default', 'via', CLIENT.ipv4);
  await setRouter(MAIL.ipv4);
  const group = await Group.up(cluster, { isPreloaded: true }, measure, [MAIL]);
  await group.untilAt(MAIL, MAIL);
  await untilStatusSays(cluster.api, 'is an address of the cluster');
  await setRouter(CLIENT.ipv4);
  return group;
}

async function cutCables(cluster: RoleCluster, measure: Measure): Promise<void> {
  const readWatchdogs = await fitWatchdogs(cluster, MEMBERS);
  const group = await setUp(cluster, measure);
  const untilArmed = async (successor: string): Promise<void> => {
    await group.untilWhole({ voterCount: 2, withHeartbeats: false });
    await untilStatusSays(cluster.api, `${successor} takes over by the tie-breaker`);
  };
  await untilArmed(STANDBY.name);

  await group.moves('all cables of the holder cut', MAIL, STANDBY, async () => {
    await cluster.cut(MAIL);
    await sleep(LEASE_MS);
    expectEqual(await group.servers(MAIL), ['nobody', 'nobody'], 'while the lease of the holder lasts');
  });
  await untilStatusSays(cluster.api, 'standby votes alone, because it reached the router');
  await until('the watchdog to start', async () => waitUnlessEqual(await readWatchdogs(), ['1', ''], 'the devices'));
  await group.stays('the former holder returns before its reset', MAIL, async () => {
    await cluster.reconnect(MAIL);
    await untilArmed(MAIL.name);
  });

  await group.stays("the holder's heartbeat cable cut", MAIL, () => cluster.cut(STANDBY, ['heartbeat']));
  await cluster.reconnect(STANDBY);
  await untilArmed(MAIL.name);
  await group.moves("the holder's cable to the router and the clients cut", MAIL, MAIL, () =>
    cluster.cut(STANDBY, ['lan']),
  );
  await group.stays('the second cable of that node cut as well', MAIL, async () => {
    await cluster.cut(STANDBY, ['heartbeat']);
    await untilStatusSays(cluster.api, 'mail votes alone, by its casting vote');
  });
  expectEqual(await readWatchdogs(), ['1V', ''], 'what was written to the watchdogs');
}

/** The client's machine plays the router. */
export const tieBreakerCables: Suite<RoleCluster> = {
  name: 'group-with-tie-breaker',
  file: 'test/scenarios/redundancy/tie-breaker-cables.ts',
  covers: WRITER_ROLES,
  scenarios: [
    {
      name: 'tie-breaker-cables',
      about: 'two nodes with a tie-breaker lose each cable and all cables; an isolated holder starts its watchdog',
      run: cutCables,
    },
  ],
  up: (place) => RoleCluster.up(place, { name: 'dtie', members: MEMBERS }),
  traces: (cluster) => cluster.traces(),
  down: (cluster) => cluster.down(),
};
