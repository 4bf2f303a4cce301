import { RESPONDER_PORT } from '../support/agent.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { DIRECTOR, NODE_A, NODE_B, virtualIp } from '../support/machines.js';
import { CLIENTS, withNeighbours } from '../support/neighbours.js';
import { eventually, expect, expectEqual, type Measure } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { removeService, untilUp } from '../support/service.js';
import { SideDoor } from '../support/side-door.js';
import { countNames, steadyVisits } from '../support/traffic.js';

const FIRST = virtualIp('ipv4', 80);
const SECOND = virtualIp('ipv4', 81);
const SIX = virtualIp('ipv6', 80);
/**
 * The service's port range. The nodes answer only on the first and last port of the range. The responder's own port is
 * the service's first port.
 */
const RANGE = { from: 20_000, to: 29_999 } as const;
const VISITS = 200;

async function make(cluster: ScenarioCluster, name: string, spec: object): Promise<string> {
  const realServers = [NODE_A, NODE_B].map((node) => ({ spec: { nodeId: cluster.nodeId(node) } }));
  const answer = await cluster.api.call('POST', '/virtual-services', { name, createAddress: true, spec, realServers });
  await cluster.api.finish(answer);
  const { id } = answer.body['object'] as { id: string };
  await untilUp(cluster, id);
  return id;
}

/** Returns the servers that answer a client at these addresses and ports. */
async function metBy(
  cluster: ScenarioCluster,
  from: string | undefined,
  places: readonly (readonly [string, number])[],
): Promise<Set<string>> {
  const met = new Set<string>();
  for (const [address, port] of places) {
    const { counts, failed, errors } = await countNames(cluster, address, port, 4, 1, from);
    expectEqual(failed, 0, `failed connections to ${address} port ${port} (${errors.join('; ')})`);
    for (const name of Object.keys(counts)) met.add(name);
  }
  return met;
}

/**
 * Checks that a client which connects to one port reaches the same server on the other ports, at each of the virtual
 * IPs.
 */
async function proveSharedPersistence(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const ports = [`tcp/${RESPONDER_PORT}`, `tcp/${RANGE.from}-${RANGE.to}`];
  const spec = { addresses: [FIRST, SECOND], ports, scheduler: 'rr', persistence: { timeoutSeconds: 300 } };
  const id = await make(cluster, 'ports', spec);
  const places = [FIRST, SECOND].flatMap((address) =>
    [RESPONDER_PORT, RANGE.from, RANGE.to].map((port) => [address, port] as const),
  );
  const holders: string[] = [];
  for (const from of CLIENTS) {
    const met = [...(await metBy(cluster, from, places))];
    expect(met.length === 1, `${from} was sent to ${met.join(' and ')}`);
    holders.push(...met);
  }
  expectEqual(new Set(holders).size, 2, 'servers that four clients are sent to');
  const table = await cluster.ipvsadm('-Sn');
  const services = table.split('\n').filter((line) => line.startsWith('-A') && line.includes('-p 300'));
  expectEqual(services.length, 1, `services in the kernel for ${RANGE.to - RANGE.from + 2} ports of two virtual IPs`);
  measure(
    `${RANGE.to - RANGE.from + 2} ports of two virtual IPs are one service; each of four clients stays: ${holders.join(', ')}`,
  );

  const outside = await countNames(cluster, FIRST, RANGE.to + 1, 1);
  expectEqual(outside.failed, 1, 'refused connections to a port behind the range');

  await cluster.director.exec(['nft', 'delete', 'table', 'inet', 'directorate']);
  const { ms } = await eventually('the marks to come back', 15_000, async () => {
    return (await countNames(cluster, FIRST, RANGE.to, 1)).failed === 0;
  });
  measure(`nft delete table: visitors are served again after ${ms} ms`);

  const visits = steadyVisits(cluster, FIRST, RESPONDER_PORT, VISITS, 40);
  await cluster.agent(DIRECTOR).kill();
  await cluster.agent(DIRECTOR).start();
  const lost = (await visits).filter(({ ok }) => !ok).length;
  expectEqual(lost, 0, 'visitors lost while the agent of the director is killed and starts again');
  measure(`agent of the director killed and started: 0 of ${VISITS} visitors lost`);
  await removeService(cluster, id);
  const rules = await cluster.director.exec(['nft', 'list', 'tables']);
  expect(!rules.stdout.includes('directorate'), `marks are left over: ${rules.stdout}`);
}

async function proveIpv6(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const id = await make(cluster, 'ports-six', { address: SIX, ports: [`tcp/${RESPONDER_PORT}`, `tcp/${RANGE.from}`] });
  const met = await metBy(cluster, undefined, [[SIX, RESPONDER_PORT], [SIX, RANGE.from]]); // prettier-ignore
  expectEqual(met.size, 2, 'servers that a client without persistence meets');
  measure(`IPv6: two ports, both servers`);
  await removeService(cluster, id);
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const doors: SideDoor[] = [];
  try {
    for (const port of [RANGE.from, RANGE.to]) {
      doors.push(...(await SideDoor.onAll(cluster, [NODE_A, NODE_B], port)).values());
    }
    await withNeighbours(cluster, async () => {
      await proveSharedPersistence(cluster, measure);
      await proveIpv6(cluster, measure);
    });
  } finally {
    await Promise.all(doors.map((door) => door.close()));
  }
}

export const ports: Scenario = {
  name: 'ports',
  about: 'ports, ranges and several virtual IPs as one service: clients keep their server at each of them',
  run,
};
