import type { Schemas } from '#libs/api-client';
import { AGENT_PORT } from '#libs/contracts';
import { eventually, expect, type Measure, PATIENCE_MS } from '../../../../lab/src/checks/expect.js';
import { mustRun } from '../../../../lab/src/programs/runner.js';
import { ScenarioCluster } from '../../support/cluster.js';
import { MANAGER, NODE_C, type ScenarioMember, SPARE } from '../../support/machines.js';
import type { Suite } from '../../support/scenario.js';
import { canConnect, runCli, turnOn, untilAllNodes } from './firewall-steps.js';

const MANAGER_NODE: ScenarioMember = { ...MANAGER, roles: ['witness'], placement: 'host' };
const NEW_ADDRESS = '10.86.0.133';

async function proveTurningOn(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const agent = cluster.agent(MANAGER_NODE);
  const runDoctor = async (): Promise<string> =>
    (await agent.machine.exec(agent.argv('doctor'), { env: agent.environment })).stdout;
  const findings = await runDoctor();
  expect(/open to everyone.*\(Queue\).*\(Agent\)/.test(findings), `doctor names no open ports: ${findings}`);
  const refusal = await cluster.client.exec([...cluster.cliArgv, 'firewall', 'enable']);
  expect(
    refusal.exitCode !== 0 && refusal.stderr.includes('tcp/8080'),
    `no warning of the responder: ${refusal.stderr}`,
  );
  await turnOn(cluster);
  for (const address of [MANAGER.ipv4, MANAGER.ipv6]) {
    expect(await canConnect(cluster.machine(NODE_C), address, AGENT_PORT), `a member cannot reach ${address}`);
    expect(!(await canConnect(cluster.client, address, AGENT_PORT)), `a stranger reaches the agent at ${address}`);
  }
  expect((await runDoctor()).includes('no cluster port is open'), 'doctor still finds open ports');
  measure('turned on after a warning; the cluster ports are closed to strangers');
}

async function proveRollback(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const isPanelOpen = (): Promise<boolean> => canConnect(cluster.client, MANAGER.quorumIp, MANAGER.apiPort);
  await runCli(cluster, 'firewall update --panel-sources 198.51.100.0/24 --confirm-within 30');
  await eventually('the admin to be locked out', PATIENCE_MS, async () => !(await isPanelOpen()));
  await cluster.agent(MANAGER_NODE).kill();
  const { ms } = await eventually('the panel to open again', PATIENCE_MS, isPanelOpen);
  await cluster.agent(MANAGER_NODE).start();
  await untilAllNodes(cluster, 'on');
  expect(await isPanelOpen(), 'the restriction came back with the agent');
  measure(`locked out of the panel, and its agent killed: open again after ${ms} ms`);
}

async function proveMembers(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  await cluster.agent(NODE_C).kill();
  const renumber = `ip address del ${NODE_C.ipv4}/24 dev eth0; ip address del ${NODE_C.ipv6}/64 dev eth0; ip address add ${NEW_ADDRESS}/24 dev eth0`;
  await mustRun(cluster.machine(NODE_C), ['sh', '-ec', renumber]);
  await eventually(
    'the node to be down',
    PATIENCE_MS,
    async () => {
      const { nodes } = await cluster.api.get<Schemas['FirewallStatusView']>('/firewall-status');
      return nodes.some(({ state }) => state === 'unknown');
    },
    1000,
  );
  const spareId = await cluster.join(SPARE);
  await cluster.agent(NODE_C).start({ env: { DIRECTORATE_AGENT_ADDRESSES: NEW_ADDRESS } });
  await untilAllNodes(cluster, 'on');
  const isSpareAccepted = (): Promise<boolean> => canConnect(cluster.machine(SPARE), NEW_ADDRESS, AGENT_PORT);
  expect(await isSpareAccepted(), 'the node that was down does not accept the new member');
  await eventually('the new address to be a member', PATIENCE_MS, () =>
    canConnect(cluster.machine(NODE_C), SPARE.ipv4, AGENT_PORT),
  );
  measure('a host joined while a node was down, and that node returned with another address');

  await cluster.api.finish(await cluster.api.change('DELETE', `/nodes/${spareId}?drainSeconds=1`));
  await eventually('the removed node to be shut out', PATIENCE_MS, async () => !(await isSpareAccepted()));
  expect(await canConnect(cluster.client, SPARE.ipv4, AGENT_PORT), 'the removed node has kept its firewall');
  await runCli(cluster, 'firewall disable --wait');
  expect(await isSpareAccepted(), 'the firewall is still on');
  measure('a removed node is shut out, and has no firewall any more');
}

/** A manager that is also a node, a member and a latecomer. */
export const firewallMembers: Suite<ScenarioCluster> = {
  name: 'firewalled-members',
  file: 'test/scenarios/nodes/firewall/firewall-members.ts',
  covers: ['apps/manager/src/nodes', 'apps/node-agent/src/network/firewall'],
  scenarios: [
    {
      name: 'firewall-members',
      about: 'the firewall follows joins, new addresses and removals, and rolls a lockout back',
      spoilsCluster: true,
      run: async (cluster, measure) => {
        await cluster.enlist(MANAGER_NODE);
        for (const prove of [proveTurningOn, proveRollback, proveMembers]) await prove(cluster, measure);
      },
    },
  ],
  up: (place) => ScenarioCluster.up({ ...place, only: { name: 'dfwm', members: [NODE_C, SPARE] } }),
  traces: (cluster) => cluster.traces(),
  down: (cluster) => cluster.down(),
};
