import type { ScenarioCluster } from '../support/cluster.js';
import { MANAGER, NODE_C, SPARE } from '../support/machines.js';
import { expectEqual, expectInTime, type Measure } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { SmsTraffic } from '../support/sms-traffic.js';
import { startGateways, stopGateways } from './sms.js';

const PAUSE_MS = 2000;

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const traffic = new SmsTraffic(cluster.client, cluster.api);
  const { manager, postgres } = cluster.stack;
  await startGateways(cluster, traffic);
  await traffic.untilMerged();

  // The sender uses the gateway without the bind, so every message has to be forwarded.
  const restarts = await traffic.during(SPARE.ipv4, async (untilMoreArrive) => {
    for (const server of [postgres, manager]) {
      await server.stop();
      await untilMoreArrive();
      await server.start();
      await traffic.untilMerged();
    }
  });
  measure(`PostgreSQL and the manager restart: ${restarts.text}`);
  expectEqual(restarts.refused, 0, 'refused messages');
  expectInTime('the longest pause at the provider', restarts.pauseMs, PAUSE_MS);

  const machine = cluster.lab.machine(MANAGER.name);
  const outage = await traffic.during(SPARE.ipv4, async (untilMoreArrive) => {
    await machine.exec([
      'nft',
      'table inet off { chain input { type filter hook input priority 0; iifname != lo drop; }; }',
    ]);
    try {
      await untilMoreArrive();
      for (const { name } of [NODE_C, SPARE]) {
        await traffic.killGateway(cluster.lab.machine(name));
        await untilMoreArrive();
      }
    } finally {
      await machine.exec(['nft', 'delete table inet off']);
    }
    await traffic.untilMerged();
  });
  measure(`the manager's machine is silent, and each gateway is killed: ${outage.text}`);
  traffic.expectOneBind();
  await stopGateways(cluster, traffic);
}

export const smsWithoutManager: Scenario = {
  name: 'sms-without-manager',
  about: 'SMS are accepted and sent while PostgreSQL, the manager or its machine is down',
  run,
};
