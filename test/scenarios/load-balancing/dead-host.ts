import { eventually, expect, expectEqual, expectInTime, type Measure, sleep } from '../../../lab/src/checks/expect.js';
import { mustRun } from '../../../lab/src/index.js';
import { RESPONDER_PORT } from '../support/agent.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { DIRECTOR, NODE_A, NODE_C, virtualIp } from '../support/machines.js';
import type { Scenario } from '../support/scenario.js';
import { makeService, removeService, type ServiceInput, untilUp } from '../support/service.js';
import { countNames, expectNoClientErrors, HeldConnections } from '../support/traffic.js';

const HEALTH = { checks: [{ kind: 'tcp', intervalMs: 1000, timeoutMs: 1000, rise: 1, fall: 2 }] };
const SERVERS = [{ member: NODE_A }, { member: NODE_C }];
const COMMON = { port: RESPONDER_PORT, method: 'direct-routing', servers: SERVERS, health: HEALTH } as const;
const DIRECT: ServiceInput = { ...COMMON, name: 'dead-direct', address: virtualIp('ipv4', 141) };
/** The services that reset the connections of a dead host. */
const RESETTING: readonly ServiceInput[] = [
  DIRECT,
  { ...COMMON, name: 'dead-ipv6', address: virtualIp('ipv6', 141) },
  { ...COMMON, name: 'dead-masqueraded', address: virtualIp('ipv4', 142), method: 'masquerading' },
  {
    ...COMMON,
    name: 'dead-persistent',
    address: virtualIp('ipv4', 143),
    // This scheduler always picks the highest weight, so the client sticks to the host that dies.
    scheduler: 'fo',
    servers: [{ member: NODE_A }, { member: NODE_C, weight: 2 }],
    spec: { persistence: { timeoutSeconds: 300 } },
  },
];
const KEEPING: ServiceInput = {
  ...COMMON,
  name: 'dead-quiesced',
  address: virtualIp('ipv4', 144),
  health: { ...HEALTH, onFailure: 'quiesce' },
};
const CONNECTIONS = 4;
/** From the death to the last reset. The checks need up to 1.9 s to find the host silent, and 3 s to confirm it. */
const RESET_LIMIT_MS = 7000;

/** Runs `work` while the node drops the incoming packets that match. */
async function whileDropping(cluster: ScenarioCluster, match: string, work: () => Promise<void>): Promise<void> {
  const node = cluster.lab.machine(NODE_C.name);
  const table = `table inet fault { chain in { type filter hook prerouting priority -500; ${match} drop; }; }`;
  await mustRun(node, ['nft', table]);
  try {
    await work();
  } finally {
    await mustRun(node, ['nft', 'delete table inet fault']);
  }
}

const isQuiescent = (table: string, { address }: ServiceInput): boolean =>
  table.includes(`-t ${address}:${RESPONDER_PORT} -r ${NODE_C.ipv4}:${RESPONDER_PORT} -g -w 0`);

/** Returns the id of the newest event that says that a server is down. */
async function findLastRemoval(cluster: ScenarioCluster): Promise<string | undefined> {
  const { items } = await cluster.api.get<{ items: { id: string; message: string }[] }>('/events?type=health-changed');
  return items.find(({ message }) => message.includes('→ down'))?.id;
}

async function proveSteadiness(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const before = await findLastRemoval(cluster);
  const agent = cluster.agent(DIRECTOR);
  const busy = await cluster.lab.machine(NODE_C.name).spawn(['timeout', '30', 'sh', '-c', 'while :; do :; done']);
  await whileDropping(cluster, 'numgen random mod 100 0', async () => {
    // A director that gets no CPU for longer than the timeout must not blame its servers.
    for (let round = 0; round < 8; round += 1) {
      await agent.signal('SIGSTOP');
      await sleep(1300);
      await agent.signal('SIGCONT');
      await sleep(1100 + round * 130);
    }
  }).finally(() => busy.kill());
  expectEqual(await findLastRemoval(cluster), before, 'the last event of a server going down');
  measure('1 % packet loss, a busy server and a stalling director take no server out');
}

async function proveOverload(cluster: ScenarioCluster, held: HeldConnections, measure: Measure): Promise<void> {
  const before = await findLastRemoval(cluster);
  // This is what a kernel does when the server's queue of connections is full.
  await whileDropping(cluster, `tcp dport ${RESPONDER_PORT} tcp flags syn`, async () => {
    await cluster.untilTable('the overloaded server to get weight 0', 15_000, (table) => isQuiescent(table, DIRECT));
    await sleep(RESET_LIMIT_MS);
  });
  expect((await findLastRemoval(cluster)) !== before, 'no event reports the overloaded server');
  expectEqual(held.broken.length, 0, 'the connections that the overload broke');
  measure('a server that accepts no connections gets weight 0, and keeps those that it has');
}

async function proveDeath(
  cluster: ScenarioCluster,
  waiting: ReadonlyMap<ServiceInput, HeldConnections>,
  measure: Measure,
): Promise<void> {
  const onNode = new Map(waiting.entries().map(([service, held]) => [service, held.counts[NODE_C.name] ?? 0]));
  const diedAt = Date.now();
  // Some of these connections send their first SYN to the dead host.
  const late = await Promise.all(RESETTING.map(({ address }) => countNames(cluster, address, RESPONDER_PORT, 4, 4)));
  expectNoClientErrors(
    late.flatMap(({ errors }) => errors),
    `connections that began just after the death: ${JSON.stringify(late)}`,
  );
  measure(`connections that began just after the death are answered within ${Date.now() - diedAt} ms`);
  for (const [service, held] of waiting.entries().filter(([one]) => one !== KEEPING)) {
    const count = onNode.get(service) ?? 0;
    expect(count > 0, `${service.name} had no connection to the host`);
    await eventually(`the waiting clients of ${service.name} to be reset`, 15_000, () =>
      Promise.resolve(held.broken.length >= count),
    );
    const ms = Math.max(...held.broken.map(({ at }) => at - diedAt));
    expectInTime(`the resets of ${service.name}`, ms, RESET_LIMIT_MS);
    expectEqual(held.counts[NODE_A.name] ?? 0, CONNECTIONS - count, `the other connections of ${service.name}`);
    measure(`${service.name}: ${count} waiting clients are reset ${ms} ms after the death`);
  }
  expect(isQuiescent(await cluster.ipvsadm('-Sn'), KEEPING), `${KEEPING.name} must keep the server at weight 0`);
  expectEqual(waiting.get(KEEPING)?.broken.length, 0, `the broken connections of ${KEEPING.name}`);
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const ids = new Map<ServiceInput, string>();
  const waiting = new Map<ServiceInput, HeldConnections>();
  const untilAllUp = (): Promise<unknown> => Promise.all(ids.values().map((id) => untilUp(cluster, id)));
  try {
    for (const service of [...RESETTING, KEEPING]) ids.set(service, await makeService(cluster, service));
    await untilAllUp();
    for (const service of ids.keys())
      waiting.set(service, await HeldConnections.openIdle(cluster, service.address, RESPONDER_PORT, CONNECTIONS));
    await proveSteadiness(cluster, measure);
    for (const held of waiting.values().take(1)) await proveOverload(cluster, held, measure);
    await cluster.untilTable('the server to return', 15_000, (table) =>
      table
        .split('\n')
        .every((line) => !line.includes(' -w 0') || !ids.keys().some(({ address }) => line.includes(address))),
    );
    await whileDropping(cluster, '', () => proveDeath(cluster, waiting, measure));
    await eventually('the host to get connections again', 60_000, async () => {
      const { counts } = await countNames(cluster, DIRECT.address, RESPONDER_PORT, 4);
      return counts[NODE_C.name] !== undefined;
    });
    await untilAllUp();
  } finally {
    for (const held of waiting.values()) await held.release();
  }
  for (const id of ids.values()) await removeService(cluster, id);
}

export const deadHost: Scenario = {
  name: 'dead-host',
  about: 'the clients that wait for a dead host are reset, and those of a busy host are not',
  run,
};
