import { RESPONDER_PORT } from '../support/agent.js';
import type { OperationView } from '../support/api.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { OutOfTime } from '../../../lab/src/checks/failures.js';
import { kernelWeights, untilWeights } from '../support/kernel.js';
import { NODE_A, NODE_B, NODES, virtualIp, type ScenarioMember } from '../support/machines.js';
import { NEWCOMERS, withNeighbours } from '../support/neighbours.js';
import { eventually, expect, expectEqual, type Measure, PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { makeService, realServerId, removeService, untilUp } from '../support/service.js';
import { countNames, expectNoClientErrors, HeldConnections } from '../support/traffic.js';

const ADDRESS = virtualIp('ipv4', 67);
const HELD = 6;
const LIMIT_MS = 30_000;
/**
 * The drain deadline is longer than any wait, so that a drain ends because of the mode under test and never because of
 * its deadline.
 */
const DEADLINE_SECONDS = 3600;
const REST_SECONDS = 2;

interface DrainServer {
  readonly activeConnections: number;
  readonly pinnedClients: number;
  readonly emptyInSeconds: number | null;
}
interface DrainView {
  readonly id: string;
  readonly state: string;
  readonly servers: readonly DrainServer[];
}

async function startDrain(cluster: ScenarioCluster, body: Record<string, unknown>): Promise<DrainView> {
  const answer = await cluster.api.call<{ operation: OperationView; object: DrainView }>('POST', '/drains', body);
  expect(answer.status === 202, `drain: ${answer.status} ${JSON.stringify(answer.body)}`);
  return answer.body.object;
}

const drainState = (cluster: ScenarioCluster, id: string): Promise<DrainView> => cluster.api.get(`/drains/${id}`);

async function untilDrain(cluster: ScenarioCluster, id: string, ...states: string[]): Promise<number> {
  const { ms } = await eventually(`the drain to be ${states.join(' or ')}`, LIMIT_MS, async () => {
    const now = await drainState(cluster, id);
    if (!states.includes(now.state)) throw new Error(JSON.stringify(now));
    return true;
  });
  return ms;
}

async function release(cluster: ScenarioCluster, id: string, serviceId: string): Promise<void> {
  const answer = await cluster.api.call('POST', `/drains/${id}/release`);
  expect(answer.status < 300, `release: ${answer.status} ${JSON.stringify(answer.body)}`);
  await untilDrain(cluster, id, 'finished');
  await untilUp(cluster, serviceId, LIMIT_MS);
}

/** Returns the node to which persistence binds a client with an open connection. */
async function holderOf(held: HeldConnections): Promise<ScenarioMember> {
  const [name] = Object.keys(held.counts);
  const member = NODES.find((node) => node.name === name);
  expect(member !== undefined && Object.keys(held.counts).length === 1, `held by ${JSON.stringify(held.counts)}`);
  return Promise.resolve(member);
}

async function proveGraceful(cluster: ScenarioCluster, serviceId: string, measure: Measure): Promise<void> {
  const held = await HeldConnections.open(cluster, ADDRESS, RESPONDER_PORT, HELD);
  const member = await holderOf(held);
  const serverId = await realServerId(cluster, serviceId, member);
  const subject = { virtualServiceId: serviceId, realServerId: serverId };
  const drain = await startDrain(cluster, {
    subject,
    mode: 'graceful',
    deadlineSeconds: DEADLINE_SECONDS,
    hold: 'until-released',
  });
  await untilWeights(cluster, ADDRESS, RESPONDER_PORT, 'weight 0', LIMIT_MS, (weights) => weights[member.name] === 0);
  const { value: progress } = await eventually('the drain to count connections', LIMIT_MS, async () => {
    const { servers } = await drainState(cluster, drain.id);
    return (servers[0]?.activeConnections ?? 0) >= HELD && (servers[0]?.pinnedClients ?? 0) > 0
      ? servers[0]
      : undefined;
  });
  const again = await countNames(cluster, ADDRESS, RESPONDER_PORT, 4);
  expectEqual(Object.keys(again.counts), [member.name], 'who serves the pinned client while it drains gracefully');
  expectEqual(held.broken.length, 0, 'connections that a graceful drain broke');
  measure(
    `graceful: weight 0; ${progress.activeConnections} connections and ${progress.pinnedClients} pinned client shown, the pinned client still served there, none of ${HELD} broken`,
  );

  const firm = await cluster.api.change('PATCH', `/drains/${drain.id}`, { mode: 'firm' });
  expect(firm.status < 300, `firm: ${firm.status} ${JSON.stringify(firm.body)}`);
  const { ms } = await eventually('the pinned client to move', LIMIT_MS, async () => {
    const seen = await countNames(cluster, ADDRESS, RESPONDER_PORT, 2);
    return seen.failed === 0 && seen.counts[member.name] === undefined;
  });
  expectEqual(held.broken.length, 0, 'connections that a firm drain broke');
  measure(`firm: the pinned client's new connections go elsewhere after ${ms} ms, none of ${HELD} held ones broken`);
  await held.release();
  await untilDrain(cluster, drain.id, 'drained');
  measure('its connections ended: the drain says drained');
  await release(cluster, drain.id, serviceId);
}

async function proveImmediate(cluster: ScenarioCluster, serviceId: string, measure: Measure): Promise<void> {
  const held = await HeldConnections.open(cluster, ADDRESS, RESPONDER_PORT, HELD, NEWCOMERS[0]);
  const member = await holderOf(held);
  const serverId = await realServerId(cluster, serviceId, member);
  const subject = { virtualServiceId: serviceId, realServerId: serverId };
  const drain = await startDrain(cluster, {
    subject,
    mode: 'immediate',
    deadlineSeconds: DEADLINE_SECONDS,
    hold: 'until-released',
  });
  const { ms } = await eventually('the held connections to be cut', LIMIT_MS, () =>
    Promise.resolve(held.broken.length === HELD),
  );
  const seen = await countNames(cluster, ADDRESS, RESPONDER_PORT, 4, 1, NEWCOMERS[0]);
  expect(seen.counts[member.name] === undefined, `after it: ${JSON.stringify(seen)}`);
  expectNoClientErrors(seen.errors, `after it: ${JSON.stringify(seen)}`);
  measure(`immediate: all ${HELD} connections cut after ${ms} ms, new ones served elsewhere`);
  await held.release();
  await untilDrain(cluster, drain.id, 'drained');
  await release(cluster, drain.id, serviceId);
}

/** Checks that a drain is blocked when the remaining nodes lack the capacity. */
async function proveCapacity(cluster: ScenarioCluster, serviceId: string, measure: Measure): Promise<void> {
  const held = await HeldConnections.open(cluster, ADDRESS, RESPONDER_PORT, HELD, NEWCOMERS[1]);
  const member = await holderOf(held);
  const other = member === NODE_A ? NODE_B : NODE_A;
  const path = `/virtual-services/${serviceId}/real-servers`;
  const otherId = await realServerId(cluster, serviceId, other);
  const limit = { spec: { upperThreshold: 2, lowerThreshold: 1 } };
  await cluster.api.finish(await cluster.api.change('PATCH', `${path}/${otherId}`, limit));
  const subject = { virtualServiceId: serviceId, realServerId: await realServerId(cluster, serviceId, member) };
  const { ms } = await eventually('the drain to be refused for capacity', LIMIT_MS, async () => {
    const answer = await cluster.api.call('POST', '/drains?dryRun=true', {
      subject,
      mode: 'graceful',
      deadlineSeconds: 60,
    });
    return answer.status === 409 && answer.body['code'] === 'capacity' ? answer.body : undefined;
  });
  measure(`capacity: a drain that ${other.name} (at most 2 connections) could not carry is refused (${ms} ms)`);
  const free = { spec: { upperThreshold: 0, lowerThreshold: 0 } };
  await cluster.api.finish(await cluster.api.change('PATCH', `${path}/${otherId}`, free));
  await held.release();
}

/** Checks that at most two of three nodes are drained at once, and that each is drained in turn. */
async function proveGroup(cluster: ScenarioCluster, serviceId: string, measure: Measure): Promise<void> {
  const nodeIds = NODES.map((node) => cluster.nodeId(node));
  const drain = await startDrain(cluster, {
    subject: { nodeIds, atOnce: 2 },
    mode: 'firm',
    deadlineSeconds: 60,
    onDeadline: 'force',
    hold: { seconds: REST_SECONDS },
    ignoreCapacity: true,
  });
  const rested = new Set<string>();
  let most = 0;
  let [lastPollMs, longestGapMs] = [performance.now(), 0];
  const isFinished = async (): Promise<boolean> => {
    const weights = await kernelWeights(cluster, ADDRESS, RESPONDER_PORT);
    longestGapMs = Math.max(longestGapMs, performance.now() - lastPollMs);
    lastPollMs = performance.now();
    const resting = NODES.filter(({ name }) => (weights[name] ?? 0) === 0).map(({ name }) => name);
    resting.forEach((name) => rested.add(name));
    most = Math.max(most, resting.length);
    expect(most <= 2, `${most} nodes rested at once`);
    return (await drainState(cluster, drain.id)).state === 'finished';
  };
  await eventually('the group drain to finish', PATIENCE_MS, isFinished, 150);
  if (rested.size < NODES.length && longestGapMs > REST_SECONDS * 1000) {
    throw new OutOfTime(`a node's turn may have been missed: ${Math.round(longestGapMs)} ms between two polls`);
  }
  expectEqual(rested.size, NODES.length, 'nodes that had their turn');
  await untilUp(cluster, serviceId);
  measure(`group: three nodes, two at a time: each rested, never more than ${most} at once`);
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const serviceId = await makeService(cluster, {
    name: 'drain',
    address: ADDRESS,
    port: RESPONDER_PORT,
    method: 'direct-routing',
    servers: [{ member: NODE_A }, { member: NODE_B }],
    spec: { persistence: { timeoutSeconds: 300 } },
  });
  await untilUp(cluster, serviceId);
  await proveGraceful(cluster, serviceId, measure);
  await withNeighbours(cluster, async () => {
    await proveImmediate(cluster, serviceId, measure);
    await proveCapacity(cluster, serviceId, measure);
  });
  await removeService(cluster, serviceId);

  const groupId = await makeService(cluster, {
    name: 'drain-group',
    address: ADDRESS,
    port: RESPONDER_PORT,
    method: 'direct-routing',
    servers: NODES.map((member) => ({ member })),
  });
  await untilUp(cluster, groupId);
  await proveGroup(cluster, groupId, measure);
  await removeService(cluster, groupId);
}

export const drain: Scenario = {
  name: 'drain',
  about: 'graceful, firm, immediate; pinned clients, capacity guard, a group two at a time',
  run,
};
