import type { Schemas } from '#libs/api-client';
import type { AddressFamily } from '#libs/domain';
import { eventually, expect, expectEqual, type Measure, PATIENCE_MS } from '../../../../lab/src/checks/expect.js';
import { mustRun } from '../../../../lab/src/programs/runner.js';
import { RESPONDER_PORT } from '../../support/agent.js';
import { ScenarioCluster } from '../../support/cluster.js';
import { CLIENT, DIRECTOR, NODE_A, NODE_C, type ScenarioMember, virtualIp } from '../../support/machines.js';
import type { Suite } from '../../support/scenario.js';
import { makeService, removeService, type ServiceInput, untilUp } from '../../support/service.js';
import { echo, HeldConnections } from '../../support/traffic.js';
import { canConnect, runCli, turnOn } from './firewall-steps.js';

/** It is also the server behind the tunnel, which needs the guest's kernel. */
export const SECOND: ScenarioMember = { ...NODE_A, roles: ['director', 'app-server'] };
const common = { port: RESPONDER_PORT, servers: [{ member: NODE_C }] };
export const DIRECT: ServiceInput = {
  ...common,
  name: 'direct',
  method: 'direct-routing',
  address: virtualIp('ipv4', 1),
};
const listOthers = (udpFamily: AddressFamily): ServiceInput[] => [
  {
    ...DIRECT,
    name: 'udp',
    protocol: 'udp',
    address: virtualIp(udpFamily, 4),
    health: { checks: [{ kind: 'tcp', port: RESPONDER_PORT }] },
  },
  { ...common, name: 'tunnel', method: 'tunneling', address: virtualIp('ipv4', 2), servers: [{ member: SECOND }] },
  { ...common, name: 'nat', method: 'masquerading', address: virtualIp('ipv4', 3) },
];

export async function proveMethods(
  cluster: ScenarioCluster,
  udpFamily: AddressFamily,
  measure: Measure,
): Promise<void> {
  for (const service of [...listOthers(udpFamily), DIRECT]) {
    const id = await makeService(cluster, service);
    await untilUp(cluster, id);
    await echo(cluster, service.address, RESPONDER_PORT, service.protocol === 'udp' ? 'datagram' : 'echo');
    if (service !== DIRECT) await removeService(cluster, id);
  }
  expect(!(await canConnect(cluster.client, NODE_C.ipv4, RESPONDER_PORT)), 'a client reaches a real server directly');
  await eventually("the director to see the client's FIN", PATIENCE_MS, async () => {
    const tables = await Promise.all(
      [DIRECTOR, SECOND].map((one) => mustRun(cluster.machine(one), ['ipvsadm', '-Lnc'])),
    );
    const entries = tables
      .join('')
      .split('\n')
      .filter((line) => line.includes(`${CLIENT.ipv4}:`));
    return entries.length > 0 && entries.every((line) => !line.includes('ESTABLISHED'));
  });
  measure('direct routing, UDP, a tunnel and masquerading work, and closed connections end on the director');
}

export async function proveFailover(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  await runCli(
    cluster,
    'director-settings update --failover on --failover-advert 500 --failover-transport multicast --wait',
  );
  let holderId: string | undefined;
  await eventually(
    'one holder, and a director in sync',
    2 * PATIENCE_MS,
    async () => {
      const { groups } = await cluster.api.get<Schemas['FailoverView']>('/failover');
      const directors = groups.find((group) => JSON.stringify(group).includes(DIRECT.address))?.directors ?? [];
      holderId = directors.find(({ isCarrier }) => isCarrier)?.nodeId;
      const isProtected = groups.every((group) =>
        group.directors.some((one) => !one.isCarrier && one.isReady && one.isInSync),
      );
      return holderId !== undefined && isProtected;
    },
    1000,
  );
  const [holder, other] = holderId === cluster.nodeId(DIRECTOR) ? [DIRECTOR, SECOND] : [SECOND, DIRECTOR];
  const held = await HeldConnections.open(cluster, DIRECT.address, RESPONDER_PORT, 3);
  try {
    await eventually(
      'the connections to be synchronised',
      PATIENCE_MS,
      async () => {
        const table = await mustRun(cluster.machine(other), ['ipvsadm', '-Lnc']);
        return table.split(`ESTABLISHED ${CLIENT.ipv4}:`).length > 3;
      },
      1000,
    );
    await mustRun(cluster.machine(holder), ['ip', 'link', 'set', 'eth0', 'down']);
    await eventually(
      'the other director to forward the open connections',
      PATIENCE_MS,
      async () => {
        const counters = await mustRun(cluster.machine(other), [
          'ipvsadm',
          '-Ln',
          '--stats',
          '--exact',
          '-t',
          `${DIRECT.address}:${RESPONDER_PORT}`,
        ]);
        return Number(/^TCP +\S+ +\d+ +(\d+)/m.exec(counters)?.[1]) > 60 || held.broken.length > 0;
      },
      1000,
    );
    expectEqual(held.broken.length, 0, `broken connections (${JSON.stringify(held.broken)})`);
  } finally {
    await held.release();
  }
  measure('VRRP by multicast and connection sync pass, and open connections survive a failover');
}

/** Two directors and a real server, all with the firewall on. */
export const firewallBalancing: Suite<ScenarioCluster> = {
  name: 'firewalled-directors',
  file: 'test/scenarios/nodes/firewall/firewall-balancing.ts',
  covers: ['apps/manager/src/nodes/firewall', 'apps/node-agent/src/network/firewall'],
  scenarios: [
    {
      name: 'firewall-balancing',
      about: "every forwarding method and a failover work behind the cluster's firewall",
      spoilsCluster: true,
      run: async (cluster, measure) => {
        await turnOn(cluster);
        await proveMethods(cluster, 'ipv6', measure);
        await proveFailover(cluster, measure);
      },
    },
  ],
  up: (place) => ScenarioCluster.up({ ...place, only: { name: 'dfwb', members: [DIRECTOR, SECOND, NODE_C] } }),
  traces: (cluster) => cluster.traces(),
  down: (cluster) => cluster.down(),
};
