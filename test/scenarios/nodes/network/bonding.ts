import type { Schemas } from '#libs/api-client';
import { mustRun } from '../../../../lab/src/index.js';
import type { ScenarioCluster } from '../../support/cluster.js';
import { NODE_A } from '../../support/machines.js';
import { eventually, PATIENCE_MS, waitUnlessEqual } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';

async function run(cluster: ScenarioCluster): Promise<void> {
  const shell = (script: string): Promise<unknown> => mustRun(cluster.machine(NODE_A), ['sh', '-ec', script]);
  const untilAlarms = (...wanted: string[]): Promise<unknown> =>
    eventually('the alarms to follow the bond', PATIENCE_MS, async () => {
      const { items } = await cluster.api.get<{ items: Schemas['AlarmView'][] }>('/alarms');
      const raised = items.filter(({ code, clearedAt }) => code === 'bond-degraded' && clearedAt === null);
      waitUnlessEqual(
        raised.map(({ message }) => message),
        wanted,
        'the alarms',
      );
      return true;
    });

  await shell(`modprobe bonding
    ip link add uplink type bond mode active-backup miimon 100
    for n in 1 2; do ip link add port$n type veth peer name switch$n; ip link set port$n master uplink; done
    ip link set uplink up; ip link set switch1 up`);
  await untilAlarms(`On ${NODE_A.name}, uplink has no link on port2.`);
  await shell('ip link set switch2 up');
  await untilAlarms();
  await shell('ip link delete port1');
  await untilAlarms(`On ${NODE_A.name}, uplink has only one member.`);
  await shell('ip link delete uplink; ip link delete port2');
  await untilAlarms();
}

export const bonding: Scenario = {
  name: 'bonding',
  about: 'a bond that loses a link or a member raises an alarm',
  run,
};
