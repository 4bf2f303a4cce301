import { SMS } from '../support/covered.js';
import { CLIENT, MANAGER, type ScenarioMember } from '../support/machines.js';
import { expectEqual, type Measure } from '../../../lab/src/checks/expect.js';
import type { Suite } from '../support/scenario.js';
import { SmsTraffic } from '../support/sms-traffic.js';
import { RoleCluster } from '../redundancy/role-cluster.js';

/** The first gateway runs on the manager's machine, and there is no third node. */
const FIRST: ScenarioMember = {
  name: MANAGER.name,
  ipv4: MANAGER.ipv4,
  ipv6: MANAGER.ipv6,
  roles: ['sms'],
  placement: 'host',
};
const SECOND: ScenarioMember = { ...FIRST, name: 'sms-b', ipv4: '10.86.0.42', ipv6: 'fd86::42' };

async function run(cluster: RoleCluster, measure: Measure): Promise<void> {
  const { api, stack } = cluster;
  const traffic = new SmsTraffic(cluster.machine(CLIENT), api);
  await traffic.start([cluster.nodeId(FIRST), cluster.nodeId(SECOND)], true);
  await api.run('POST', '/sms-pairs', {
    body: {
      name: 'gateways',
      spec: { nodeAId: cluster.nodeId(FIRST), nodeBId: cluster.nodeId(SECOND), mode: 'data-sync' },
    },
  });
  const sendThrough = async (
    survivor: ScenarioMember,
    what: string,
    fail: () => Promise<unknown>,
    repair: () => Promise<unknown>,
  ): Promise<void> => {
    await traffic.untilMerged();
    const { refused, text } = await traffic.during(survivor.ipv4, async (untilMoreArrive) => {
      await fail();
      await untilMoreArrive();
      await repair();
      await traffic.untilMerged();
    });
    measure(`${what}, sending through ${survivor.name}: ${text}`);
    expectEqual(refused, 0, 'refused messages');
  };

  for (const side of [FIRST, SECOND]) {
    await sendThrough(
      side,
      'the link between the locations is cut',
      () => cluster.separate(FIRST, SECOND),
      () => cluster.run(FIRST, 'nft', 'delete table inet apart'),
    );
  }
  await api.run('POST', '/sms/groups', { body: { name: 'ops', spec: { members: [{ number: '+447700900998' }] } } });
  await api.run('POST', '/sms/monitors', { body: { name: 'branch', spec: { host: SECOND.ipv4, group: 'ops' } } });
  await sendThrough(
    FIRST,
    'the second location is lost',
    async () => {
      await cluster.powerOff(SECOND);
      await traffic.untilTextArrives('DOWN branch');
    },
    () => cluster.powerOn(SECOND),
  );

  await traffic.untilTextArrives('UP branch');
  await api.change('PATCH', '/alarms/notification', { spec: { enabled: true, phones: ['+447700900999'] } });
  const loseManager = async (): Promise<void> => {
    await cluster.cut(FIRST);
    await stack.kill();
    await cluster.powerOff(FIRST);
    await traffic.untilTextArrives('no response from any manager');
    measure('the second gateway has sent the alarm that no manager is running');
  };
  await sendThrough(SECOND, "the manager's location is lost", loseManager, async () => {
    await cluster.powerOn(FIRST);
    await stack.start();
  });
}

export const smsLocations: Suite<RoleCluster> = {
  name: 'sms-locations',
  file: 'test/scenarios/sms/sms-two-locations.ts',
  covers: SMS,
  scenarios: [
    {
      name: 'sms-two-locations',
      about: 'two gateways and no third machine: each keeps sending when the other is lost',
      run,
    },
  ],
  up: (place) => RoleCluster.up(place, { name: 'locations', members: [FIRST, SECOND] }),
  traces: async (cluster) =>
    `${JSON.stringify(await cluster.api.get('/sms/status').catch(String))}\n${await cluster.traces()}`,
  down: (cluster) => cluster.down(),
};
