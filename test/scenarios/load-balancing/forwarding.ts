import { formatEndpoint, parseCounters, parseTable, planTable, renderStep, rowOf } from '#libs/ipvs';
import type { ForwardingMethod, IpvsDriver } from '#libs/domain';
import type { ScenarioCluster } from '../support/cluster.js';
import { RESPONDER_PORT } from '../support/agent.js';
import { readRecordedRules, switchDriver, untilDriver } from '../support/ipvs-driver.js';
import { DIRECTOR, MANAGER, NODE_A, NODE_B, virtualIp } from '../support/machines.js';
import {
  eventually,
  expect,
  expectEqual,
  PATIENCE_MS,
  together,
  type Measure,
} from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { makeMarkService, makeService, removeService, untilUp } from '../support/service.js';
import { echo, macOf, whoAnswersArp } from '../support/traffic.js';

interface Way {
  readonly name: string;
  readonly method: ForwardingMethod;
  /** More fields of the real servers. */
  readonly spec?: Record<string, unknown>;
}

const WAYS: readonly Way[] = [
  { name: 'direct-routing', method: 'direct-routing' },
  { name: 'masquerading', method: 'masquerading' },
  { name: 'tunneling', method: 'tunneling' },
  { name: 'tunneling-gue', method: 'tunneling', spec: { tunnel: { type: 'gue', port: 6080 } } },
  { name: 'tunneling-gre', method: 'tunneling', spec: { tunnel: { type: 'gre' } } },
];
const MARK = 86;
const FAMILIES = ['ipv4', 'ipv6'] as const;
type Family = (typeof FAMILIES)[number];

/** One TCP service for each way and address family. */
const SERVICES = WAYS.flatMap((way, index) =>
  FAMILIES.map((family) => ({
    ...way,
    name: `forwarding-${way.name}-${family}`,
    address: virtualIp(family, index + 1),
    port: RESPONDER_PORT,
  })),
);
type Service = (typeof SERVICES)[number];

/** A probe that times out on a slow host must not change a weight, because tables are compared. */
const PATIENT_HEALTH = { initialState: 'up', checks: [{ kind: 'tcp', fall: 100 }] };

/** Keeps the lines of ipvsadm rules that belong to `SERVICES`. */
const selectRules = (text: string): string[] =>
  text.split('\n').filter((line) => SERVICES.some((service) => line.includes(`-t ${formatEndpoint(service)}`)));

const readRules = async (cluster: ScenarioCluster): Promise<string[]> => selectRules(await cluster.ipvsadm('-Sn'));

/** Polls until the counters show packets, because the kernel updates them only every two seconds. */
async function proveCounters(cluster: ScenarioCluster, address: string): Promise<number> {
  const { value } = await eventually(`packets counted for ${address}`, PATIENCE_MS, async () => {
    const stats = parseCounters(await cluster.ipvsadm('-Ln', '--stats', '--exact'));
    const row = rowOf(stats, { kind: 'address', protocol: 'tcp', address, port: RESPONDER_PORT });
    return row !== undefined && row.packetsIn > 0 && row.connections >= 2 ? row.packetsIn : undefined;
  });
  return value;
}

/** Only the director may answer for the virtual IP. */
async function proveOwner(cluster: ScenarioCluster, address: string): Promise<void> {
  const directorMac = await macOf(cluster, DIRECTOR.name);
  if (!address.includes(':')) {
    expectEqual(await whoAnswersArp(cluster, address), [directorMac], `who answers ARP for ${address}`);
    return;
  }
  const { stdout } = await cluster.client.exec(['ip', '-6', 'neigh', 'show', address, 'dev', 'eth0']);
  expect(stdout.includes(directorMac), `the neighbour of ${address} is not the director: ${stdout}`);
}

async function cleanNode(cluster: ScenarioCluster, address: string): Promise<void> {
  for (const node of [NODE_A, NODE_B]) {
    const { stdout } = await cluster.lab.machine(node.name).exec(['ip', 'addr', 'show', 'to', address]);
    expectEqual(stdout.trim(), '', `${address} on ${node.name} after the service was deleted`);
  }
}

async function proveDatagrams(cluster: ScenarioCluster, family: Family, measure: Measure): Promise<void> {
  const address = virtualIp(family, 11);
  const servers = [{ member: NODE_A }, { member: NODE_B }];
  const input = { name: `forwarding-udp-${family}`, address, port: RESPONDER_PORT, protocol: 'udp' } as const;
  const serviceId = await makeService(cluster, { ...input, method: 'direct-routing', servers });
  await echo(cluster, address, RESPONDER_PORT, 'datagram');
  measure(`UDP ${family} by direct routing: 32 bytes equal`);
  await removeService(cluster, serviceId);
}

/**
 * Checks that a node routes its replies through the director, but not its traffic to the manager. The manager must stay
 * reachable when that director is down.
 */
async function proveWayToManager(cluster: ScenarioCluster): Promise<void> {
  const node = cluster.lab.machine(NODE_A.name);
  const from = ['from', NODE_A.ipv4, 'ipproto', 'tcp'];
  const towards = async (...port: string[]): Promise<string> =>
    (await node.exec(['ip', 'route', 'get', MANAGER.ipv4, ...from, ...port])).stdout;
  expect((await towards('sport', '80')).includes(`via ${DIRECTOR.ipv4}`), 'replies of the service miss the director');
  const own = await towards('dport', String(MANAGER.apiPort));
  expect(!own.includes(' via '), `the way to the manager leads through the director: ${own}`);
}

/** Packets that the director's firewall marks are balanced, whatever their address and port. */
async function proveMark(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const address = virtualIp('ipv4', 12);
  const carrier = { name: 'forwarding-mark-carrier', address, port: 1, method: 'masquerading', servers: [] } as const;
  const carrierId = await makeService(cluster, carrier);
  const serviceId = await makeMarkService(cluster, 'forwarding-mark', MARK, [NODE_A, NODE_B]);
  const rules = `table ip scenario { chain marks { type filter hook prerouting priority mangle; ip daddr ${address} tcp dport ${RESPONDER_PORT} meta mark set ${MARK}; }; }`;
  await cluster.director.exec(['nft', rules]);
  try {
    await echo(cluster, address, RESPONDER_PORT);
    await proveWayToManager(cluster);
    measure(`firewall mark ${MARK} by masquerading: 32 bytes equal, and the manager is reached without the director`);
  } finally {
    await cluster.director.exec(['nft', 'delete', 'table', 'ip', 'scenario']);
  }
  await removeService(cluster, serviceId);
  await removeService(cluster, carrierId);
}

async function proveWay(cluster: ScenarioCluster, service: Service, measure: Measure): Promise<void> {
  const { name, address, port, method, spec = {} } = service;
  const servers = [NODE_A, NODE_B].map((member) => ({ member, spec }));
  const serviceId = await makeService(cluster, { name, address, port, method, servers, health: PATIENT_HEALTH });
  await untilUp(cluster, serviceId);
  const first = await echo(cluster, address, port);
  const second = await echo(cluster, address, port);
  const packets = await proveCounters(cluster, address);
  await proveOwner(cluster, address);
  measure(
    `${name}: 32 bytes equal twice (${first} and ${second} ms), ${packets} packets counted, only the director answers for ${address}`,
  );
}

async function proveRemoval(cluster: ScenarioCluster, { name, address }: Service): Promise<void> {
  const { id } = await cluster.api.get<{ id: string }>(`/virtual-services/by-name/${name}`);
  await removeService(cluster, id);
  await cluster.untilTable(`${name} to leave the kernel`, PATIENCE_MS, (table) => {
    return !table.includes(`${address}:`) && !table.includes(`[${address}]:`);
  });
  await cleanNode(cluster, address);
}

/** Runs all forwarding methods at once on the same nodes, to show that they do not interfere. Returns their rules. */
async function proveWays(cluster: ScenarioCluster, measure: Measure): Promise<string[]> {
  await together(SERVICES.map((service) => proveWay(cluster, service, measure)));
  // A new server has weight 0 until its node is prepared.
  await cluster.untilTable('every real server to have its weight', PATIENCE_MS, (table) => {
    return selectRules(table).filter((rule) => rule.includes(' -w 1')).length === 2 * SERVICES.length;
  });
  return readRules(cluster);
}

/** Checks that the other driver keeps the existing rules as they are, and can delete them. */
async function proveSwitch(cluster: ScenarioCluster, driver: IpvsDriver, measure: Measure): Promise<void> {
  const before = await readRules(cluster);
  await switchDriver(cluster, driver);
  // To add these services, the restarted agent compares the whole table with its document.
  await together([...FAMILIES.map((family) => proveDatagrams(cluster, family, measure)), proveMark(cluster, measure)]);
  expectEqual(await readRules(cluster), before, `the rules after the switch to ${driver}`);
  if (driver === 'ipvsadm') expectEqual(selectRules(await readRecordedRules(cluster)), [], 'the rewritten rules');
  // A service that was deleted and added again would have lost its counters.
  await Promise.all(SERVICES.map(({ address }) => proveCounters(cluster, address)));
  measure(`the switch to this driver kept all ${before.length} rules and their counters`);
  await together(SERVICES.map((service) => proveRemoval(cluster, service)));
}

/** Checks that the agent passed each of the kernel's rules to ipvsadm. */
async function proveWrittenByIpvsadm(cluster: ScenarioCluster, rules: string[], measure: Measure): Promise<void> {
  const recorded = selectRules(await readRecordedRules(cluster));
  const added = parseTable(recorded.filter((rule) => /^-[Aa] /.test(rule)).join('\n'));
  // A server may be added with weight 0, and get its weight from a later command.
  const laterSteps = planTable(parseTable(rules.join('\n')), added, { owns: () => true });
  const missing = laterSteps.map((step) => renderStep(step).join(' ')).filter((rule) => !recorded.includes(rule));
  expectEqual(missing, [], 'the rules that ipvsadm did not write');
  measure(`all ${rules.length} rules were written by ipvsadm`);
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const measureNetlink: Measure = (text) => measure(`netlink: ${text}`);
  const measureIpvsadm: Measure = (text) => measure(`ipvsadm: ${text}`);
  const byNetlink = await proveWays(cluster, measureNetlink);
  await untilDriver(cluster, 'netlink');
  await proveSwitch(cluster, 'ipvsadm', measureIpvsadm);
  const byIpvsadm = await proveWays(cluster, measureIpvsadm);
  await proveWrittenByIpvsadm(cluster, byIpvsadm, measureIpvsadm);
  expectEqual(byIpvsadm, byNetlink, 'the rules of ipvsadm, compared with those of netlink');
  await proveSwitch(cluster, 'netlink', measureNetlink);
}

export const forwarding: Scenario = {
  name: 'forwarding',
  about:
    'direct routing, masquerading, tunneling by ipip, gue and gre over IPv4 and IPv6; TCP, UDP, marks: bytes come back, counters count, nodes stay silent; with netlink and with ipvsadm',
  run,
};
