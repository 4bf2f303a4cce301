import { formatEndpoint, parseCounters, parseTable, planTable, renderStep, rowOf } from '#libs/ipvs';
import type { ForwardingMethod, IpvsDriver } from '#libs/domain';
import { mustRun } from '../../../lab/src/index.js';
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
  waitUnlessEqual,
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

const datagramAddress = (family: Family): string => virtualIp(family, 11);
const MARKED_ADDRESS = virtualIp('ipv4', 12);

/** The options that name each service with real servers in a rule of ipvsadm. */
const KEYS = [
  ...SERVICES.map((service) => `-t ${formatEndpoint(service)}`),
  ...FAMILIES.map((family) => `-u ${formatEndpoint({ address: datagramAddress(family), port: RESPONDER_PORT })}`),
  `-f ${MARK}`,
];

const selectRules = (text: string): string[] =>
  text.split('\n').filter((line) => KEYS.some((key) => `${line} `.includes(`${key} `)));

const readRules = async (cluster: ScenarioCluster): Promise<string[]> => selectRules(await cluster.ipvsadm('-Sn'));

/** Returns the names of the services that have not counted both of their connections. */
async function listUncounted(cluster: ScenarioCluster): Promise<string[]> {
  const stats = parseCounters(await cluster.ipvsadm('-Ln', '--stats', '--exact'));
  const isCounted = ({ address, port }: Service): boolean => {
    const row = rowOf(stats, { kind: 'address', protocol: 'tcp', address, port });
    return row !== undefined && row.packetsIn > 0 && row.connections >= 2;
  };
  return SERVICES.filter((service) => !isCounted(service)).map(({ name }) => name);
}

/** Polls until the counters show packets, because the kernel updates them only every two seconds. */
async function proveCounters(cluster: ScenarioCluster): Promise<void> {
  await eventually('packets to be counted', PATIENCE_MS, async () => {
    waitUnlessEqual(await listUncounted(cluster), [], 'the services without counted packets');
    return true;
  });
}

/** Only the director may answer for the virtual IP. */
async function proveOwner(cluster: ScenarioCluster, address: string, directorMac: string): Promise<void> {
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
  await echo(cluster, datagramAddress(family), RESPONDER_PORT, 'datagram');
  measure(`UDP ${family} by direct routing: 32 bytes equal`);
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
  const rules = `table ip scenario { chain marks { type filter hook prerouting priority mangle; ip daddr ${MARKED_ADDRESS} tcp dport ${RESPONDER_PORT} meta mark set ${MARK}; }; }`;
  await cluster.director.exec(['nft', rules]);
  try {
    await echo(cluster, MARKED_ADDRESS, RESPONDER_PORT);
    await proveWayToManager(cluster);
    measure(`firewall mark ${MARK} by masquerading: 32 bytes equal, and the manager is reached without the director`);
  } finally {
    await cluster.director.exec(['nft', 'delete', 'table', 'ip', 'scenario']);
  }
}

async function proveWay(cluster: ScenarioCluster, { name, address, port }: Service, measure: Measure): Promise<void> {
  const first = await echo(cluster, address, port);
  const second = await echo(cluster, address, port);
  measure(`${name}: 32 bytes equal twice (${first} and ${second} ms)`);
}

async function proveRemoval(cluster: ScenarioCluster, { name, address }: Service): Promise<void> {
  await cluster.untilTable(`${name} to leave the kernel`, PATIENCE_MS, (table) => {
    return !table.includes(`${address}:`) && !table.includes(`[${address}]:`);
  });
  await cleanNode(cluster, address);
}

/** Creates all services, and returns their ids. */
async function makeServices(cluster: ScenarioCluster): Promise<string[]> {
  const members = [NODE_A, NODE_B];
  const ways = SERVICES.map(async ({ spec = {}, ...service }) => {
    const servers = members.map((member) => ({ member, spec }));
    const serviceId = await makeService(cluster, { ...service, servers, health: PATIENT_HEALTH });
    await untilUp(cluster, serviceId);
    return serviceId;
  });
  const datagrams = FAMILIES.map((family) =>
    makeService(cluster, {
      name: `forwarding-udp-${family}`,
      address: datagramAddress(family),
      port: RESPONDER_PORT,
      protocol: 'udp',
      method: 'direct-routing',
      servers: members.map((member) => ({ member })),
    }),
  );
  const carrier = { name: 'forwarding-mark-carrier', address: MARKED_ADDRESS, port: 1, servers: [] };
  return Promise.all([
    ...ways,
    ...datagrams,
    makeService(cluster, { ...carrier, method: 'masquerading' }),
    makeMarkService(cluster, 'forwarding-mark', MARK, members),
  ]);
}

/** Uses all forwarding methods on the same nodes, to show that they do not interfere. Returns their rules. */
async function proveTraffic(cluster: ScenarioCluster, driver: IpvsDriver, measure: Measure): Promise<string[]> {
  await cluster.untilTable('both real servers of every service to have their weight', PATIENCE_MS, (table) => {
    return selectRules(table).filter((rule) => rule.includes(' -w 1')).length === 2 * KEYS.length;
  });
  const measureDriver: Measure = (text) => measure(`${driver}: ${text}`);
  // One client at a time, because on a slow host a burst of clients runs into their timeout.
  for (const service of SERVICES) await proveWay(cluster, service, measureDriver);
  for (const family of FAMILIES) await proveDatagrams(cluster, family, measureDriver);
  await proveMark(cluster, measureDriver);
  const directorMac = await macOf(cluster, DIRECTOR.name);
  await together(SERVICES.map(({ address }) => proveOwner(cluster, address, directorMac)));
  await proveCounters(cluster);
  await untilDriver(cluster, driver);
  measureDriver('the packets are counted, and only the director answers for the virtual IPs');
  return readRules(cluster);
}

/** Checks that the other driver keeps the existing rules as they are. */
async function proveSwitch(
  cluster: ScenarioCluster,
  driver: IpvsDriver,
  rules: string[],
  measure: Measure,
): Promise<void> {
  await switchDriver(cluster, driver);
  expectEqual(await readRules(cluster), rules, `the rules after the switch to ${driver}`);
  // A service that was deleted and added again would have lost its counters.
  expectEqual(await listUncounted(cluster), [], `the services that lost their counters in the switch to ${driver}`);
  measure(`the switch to ${driver} kept all ${rules.length} rules and their counters`);
}

/** Checks that the agent passed each of the kernel's rules to ipvsadm. */
async function proveWrittenByIpvsadm(cluster: ScenarioCluster, rules: string[], measure: Measure): Promise<void> {
  const recorded = selectRules(await readRecordedRules(cluster));
  const steps = planTable(parseTable(rules.join('\n')), [], { owns: () => true });
  expectEqual(steps.length, rules.length, 'the number of steps that create the rules');
  // A server may be added with weight 0, and get its weight from a later edit.
  const isRecorded = (rule: string): boolean => recorded.includes(rule) || recorded.includes(rule.replace(/^-a/, '-e'));
  const missing = steps.map((step) => renderStep(step).join(' ')).filter((rule) => !isRecorded(rule));
  expectEqual(missing, [], 'the rules that ipvsadm did not write');
  measure(`all ${rules.length} rules were written by ipvsadm`);
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const serviceIds = await makeServices(cluster);
  const rules = await proveTraffic(cluster, 'netlink', measure);

  await proveSwitch(cluster, 'ipvsadm', rules, measure);
  expectEqual(selectRules(await readRecordedRules(cluster)), [], 'the rules that the switch wrote');
  // The agent restores deleted rules, which is much quicker than creating the services again.
  await mustRun(cluster.director, ['ipvsadm', '-R'], { stdin: KEYS.map((key) => `-D ${key}\n`).join('') });
  expectEqual(await proveTraffic(cluster, 'ipvsadm', measure), rules, 'the rules that ipvsadm restored');
  await proveWrittenByIpvsadm(cluster, rules, measure);

  await proveSwitch(cluster, 'netlink', rules, measure);
  await together(serviceIds.map((serviceId) => removeService(cluster, serviceId)));
  await together(SERVICES.map((service) => proveRemoval(cluster, service)));
}

export const forwarding: Scenario = {
  name: 'forwarding',
  about:
    'direct routing, masquerading, tunneling by ipip, gue and gre over IPv4 and IPv6; TCP, UDP, marks: bytes come back, counters count, nodes stay silent; with netlink and with ipvsadm',
  run,
};
