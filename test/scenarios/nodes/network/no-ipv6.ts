import type { Schemas } from '#libs/api-client';
import { SMS_PORTS } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { eventually, expect, type Measure, PATIENCE_MS, waitUnless } from '../../../../lab/src/checks/expect.js';
import { mustRun } from '../../../../lab/src/programs/runner.js';
import { ScenarioCluster } from '../../support/cluster.js';
import { DIRECTOR, NODE_C, type ScenarioMember, virtualIp } from '../../support/machines.js';
import type { Suite } from '../../support/scenario.js';
import { echo } from '../../support/traffic.js';
import { DIRECT, proveFailover, proveMethods, SECOND } from '../firewall/firewall-balancing.js';
import { canConnect, runCli, turnOn } from '../firewall/firewall-steps.js';

const SERVER: ScenarioMember = { ...NODE_C, placement: 'guest' };

async function proveGateway(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  await runCli(cluster, `nodes update ${SERVER.name} --roles app-server,sms --wait`);
  const health = `http://${SERVER.ipv4}:${SMS_PORTS.http}/health`;
  await eventually(
    'the SMS gateway to serve',
    2 * PATIENCE_MS,
    async () => (await cluster.client.exec(['curl', '-fsS', '--max-time', '10', health])).exitCode === 0,
    2000,
  );
  expect(await canConnect(cluster.client, SERVER.ipv4, SMS_PORTS.smpp), 'the gateway does not listen for SMPP');
  await runCli(cluster, `nodes update ${SERVER.name} --roles app-server --wait`);
  measure('an SMS gateway answers by HTTP and listens for SMPP');
}

async function untilHealthy(cluster: ScenarioCluster): Promise<void> {
  await eventually(
    'all nodes to be up',
    PATIENCE_MS,
    async () => {
      const { items } = await cluster.api.get<{ items: Schemas['NodeView'][] }>('/nodes');
      for (const { name, status } of items) waitUnless(status.state === 'up', `${name}: ${status.reason}`);
      return true;
    },
    1000,
  );
}

/** Adding an IPv6 virtual IP must fail with a message that names the kernel argument, and must not disturb IPv4. */
async function proveIpv6Explained(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const address = virtualIp('ipv6', 9);
  const outcome = await runCli(cluster, `addresses add ${address} --wait`).then(() => 'it succeeded', messageOf);
  expect(outcome.includes('ipv6.disable=1'), `adding an IPv6 address must fail with its cause: ${outcome}`);
  await echo(cluster, DIRECT.address, DIRECT.port, 'echo');
  await runCli(cluster, `addresses remove ${address} --wait`);
  await untilHealthy(cluster);
  measure('an IPv6 virtual IP fails with its cause, and IPv4 is still served');
}

/** Many guides on hardening a server recommend the kernel argument `ipv6.disable=1`. */
export const ipv4OnlyKernel: Suite<ScenarioCluster> = {
  name: 'ipv4-only',
  file: 'test/scenarios/nodes/network/no-ipv6.ts',
  covers: ['apps/node-agent/src/network', 'libs/host/src/network', 'libs/net'],
  scenarios: [
    {
      name: 'no-ipv6',
      about: 'an SMS gateway, the firewall, every forwarding method and a failover work on a kernel without IPv6',
      spoilsCluster: true,
      run: async (cluster, measure) => {
        await mustRun(cluster.director, ['test', '!', '-e', '/proc/net/if_inet6']);
        await untilHealthy(cluster);
        await proveGateway(cluster, measure);
        await turnOn(cluster);
        await proveMethods(cluster, 'ipv4', measure);
        await untilHealthy(cluster);
        await proveIpv6Explained(cluster, measure);
        await proveFailover(cluster, measure);
      },
    },
  ],
  up: (place) =>
    ScenarioCluster.up({ ...place, isIpv4Only: true, only: { name: 'dip4', members: [DIRECTOR, SECOND, SERVER] } }),
  traces: (cluster) => cluster.traces(),
  down: (cluster) => cluster.down(),
};
