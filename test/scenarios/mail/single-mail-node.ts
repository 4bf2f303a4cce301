import { eventually, expect, expectEqual, PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import { MailTraffic } from '../../shared/clients/mail-traffic.js';
import { CLIENT } from '../support/machines.js';
import type { Scenario, Suite } from '../support/scenario.js';
import { FIRST, MAILBOX, MailNodesCluster, SECOND } from './mail-nodes-cluster.js';

const SMTP_TIMEOUT_SECONDS = 10;
/** More than the senders can have under way when a node stops. */
const MESSAGES_BETWEEN = 5;

async function rebootWithoutManager({ nodes }: MailNodesCluster, traffic: MailTraffic): Promise<void> {
  await nodes.stack.kill();
  await nodes.powerOff(FIRST);
  await nodes.powerOn(FIRST);
  await traffic.untilAccepted(MESSAGES_BETWEEN);
  await nodes.stack.start();
}

async function addStandby(cluster: MailNodesCluster): Promise<void> {
  await cluster.nodes.join(SECOND);
  await cluster.setMailRole(SECOND, true);
  await cluster.untilStatus('up', FIRST);
  expect(await cluster.runsEtcd(FIRST), 'the writer role has no arbiter');
}

async function leaveSecondAlone(cluster: MailNodesCluster): Promise<void> {
  await cluster.setMailRole(FIRST, false);
  await eventually('etcd to stop', PATIENCE_MS, async () => !(await cluster.runsEtcd(SECOND)));
}

/** The first node cannot see the address of the second, so only the manager keeps it from using the queue. */
async function moveFromCutOffNode(cluster: MailNodesCluster): Promise<void> {
  await cluster.nodes.cut(SECOND);
  await cluster.setMailRole(FIRST, true);
  await cluster.setMailRole(SECOND, false);
  await cluster.untilStatus('down', null, `waits until ${SECOND.name} confirms`);
  expectEqual(await cluster.listOwners(), [SECOND.name], 'the owners of the address during the cut');
  await cluster.nodes.reconnect(SECOND);
}

async function replaceLostNode(cluster: MailNodesCluster): Promise<void> {
  await cluster.nodes.powerOff(FIRST);
  await cluster.untilStatus('unknown', null, 'silent');
  await cluster.setMailRole(SECOND, true);
  const { api } = cluster.nodes;
  await api.finish(
    await api.change('DELETE', `/nodes/${cluster.nodes.nodeId(FIRST)}?force=true&confirm=${FIRST.name}`),
  );
  await cluster.untilStatus('up', SECOND);
  await cluster.nodes.powerOn(FIRST);
}

const STEPS = [
  { title: 'a reboot without the manager', act: rebootWithoutManager, holder: FIRST },
  { title: 'a second mail node', act: addStandby, holder: FIRST },
  { title: 'back to one node', act: leaveSecondAlone, holder: SECOND },
  { title: 'a move from a node that is cut off', act: moveFromCutOffNode, holder: FIRST },
  { title: 'the loss of the node', act: replaceLostNode, holder: SECOND },
];

const singleMailNode: Scenario<MailNodesCluster> = {
  name: 'single-mail-node',
  about: 'mail runs on one node without etcd, gains and loses a standby, and moves: every accepted message arrives',
  async run(cluster, measure) {
    await cluster.addService();
    await cluster.untilStatus('up', FIRST);
    expect(!(await cluster.runsEtcd(FIRST)), 'a single node runs etcd');
    const traffic = new MailTraffic(cluster.nodes.machine(CLIENT), MAILBOX, SMTP_TIMEOUT_SECONDS);
    try {
      await traffic.untilAccepted(MESSAGES_BETWEEN);
      for (const { title, act, holder } of STEPS) {
        const beganMs = performance.now();
        await act(cluster, traffic);
        await cluster.untilStatus('up', holder);
        await traffic.untilAccepted(MESSAGES_BETWEEN);
        expectEqual(await cluster.listOwners(), [holder.name], `the owners of the address after ${title}`);
        measure(`${title}: done after ${Math.round((performance.now() - beganMs) / 1000)} s`);
      }
    } finally {
      await traffic.stop();
    }
    await cluster.untilQueueIsEmpty();
    measure(await traffic.verify());
  },
};

/** The mail service while its nodes change. It needs no guest. */
export const mailNodes: Suite<MailNodesCluster> = {
  name: 'mail-nodes',
  file: 'test/scenarios/mail/single-mail-node.ts',
  covers: ['apps/manager/src/mail', 'apps/node-agent/src/mail'],
  scenarios: [singleMailNode],
  up: (place) => MailNodesCluster.up(place),
  traces: ({ nodes }) => nodes.traces(),
  down: (cluster) => cluster.down(),
};
