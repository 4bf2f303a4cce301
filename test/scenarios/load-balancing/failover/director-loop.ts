import { SCHEDULERS } from '#libs/domain';
import { eventually, expect, expectEqual, type Measure, sleep } from '../../../../lab/src/checks/expect.js';
import { RESPONDER_PORT } from '../../support/agent.js';
import { ScenarioCluster } from '../../support/cluster.js';
import { DIRECTOR_FAILOVER } from '../../support/covered.js';
import { type ScenarioMember, virtualIp } from '../../support/machines.js';
import type { Suite } from '../../support/scenario.js';
import { untilUp } from '../../support/service.js';
import { countNames, DatagramStream, expectNoClientErrors, HeldConnections } from '../../support/traffic.js';
import { FIRST, otherThan, POLL_MS, READY_MS, SECOND, ServingDirectors } from './serving-directors.js';

interface Service {
  readonly name: string;
  readonly address: string;
  readonly spec: Readonly<Record<string, unknown>>;
  readonly server?: object;
}

const TCP = { protocol: 'tcp', port: RESPONDER_PORT, scheduler: 'rr' };
const tunnel = (settings: object): object => ({ forwardingMethod: 'tunneling', tunnel: settings });
const KINDS = [
  { name: 'udp', spec: { ...TCP, protocol: 'udp' } },
  { name: 'marked', spec: { kind: 'ports', ports: [`tcp/${RESPONDER_PORT}`], scheduler: 'rr' } },
  { name: 'persistent', spec: { ...TCP, persistence: { timeoutSeconds: 600 } } },
  { name: 'ipip', spec: TCP, server: tunnel({ type: 'ipip' }) },
  { name: 'gre', spec: TCP, server: tunnel({ type: 'gre' }) },
  { name: 'gue', spec: TCP, server: tunnel({ type: 'gue', port: 6080 }) },
];
const SERVICES: readonly Service[] = [
  // Debian's kernel does not include `twos`.
  ...SCHEDULERS.filter((scheduler) => scheduler !== 'twos').map((scheduler, index) => ({
    name: `scheduler-${scheduler}`,
    address: virtualIp('ipv4', 1 + index),
    spec: { ...TCP, scheduler },
  })),
  ...(['ipv4', 'ipv6'] as const).flatMap((family) =>
    KINDS.map((kind, index) => ({ ...kind, name: `${kind.name}-${family}`, address: virtualIp(family, 30 + index) })),
  ),
];
/** Frequent checks of so many services would keep the emulated guest busy. */
const HEALTH = { checks: [{ kind: 'tcp', port: RESPONDER_PORT, intervalMs: 20_000, timeoutMs: 15_000, rise: 1 }] };
const BOTH = [FIRST.name, SECOND.name];
let nextSourcePort = 20_000;

function findService(name: string): Service {
  const service = SERVICES.find((one) => one.name === name);
  expect(service !== undefined, `there is no service ${name}`);
  return service;
}

async function createServices(cluster: ScenarioCluster): Promise<void> {
  const failover = { isEnabled: true, advertMilliseconds: 1000 };
  await cluster.api.change('PATCH', '/director-settings', { spec: { failover } });
  const ids: string[] = [];
  for (const { name, address, spec, server } of SERVICES) {
    const realServers = [FIRST, SECOND].map(({ ipv4, ipv6 }) => ({
      spec: { address: address.includes(':') ? ipv6 : ipv4, forwardingMethod: 'direct-routing', ...server },
    }));
    const service = { name, createAddress: true, spec: { ...spec, address, health: HEALTH }, realServers };
    const { status, body } = await cluster.api.call<{ object: { id: string } }>('POST', '/virtual-services', service);
    expect(status < 300, `${name}: ${JSON.stringify(body)}`);
    ids.push(body.object.id);
  }
  for (const id of ids) await untilUp(cluster, id, READY_MS);
}

async function askByUdp(cluster: ScenarioCluster, address: string, sourcePort = nextSourcePort++): Promise<string> {
  const stream = await DatagramStream.open(cluster, address, RESPONDER_PORT, sourcePort);
  await stream.close();
  return stream.holder;
}

/** Returns the names of the servers that answer a few new connections. */
async function visit(cluster: ScenarioCluster, { name, address, spec }: Service): Promise<string[]> {
  if (spec['protocol'] === 'udp') return [await askByUdp(cluster, address), await askByUdp(cluster, address)];
  const { counts, errors } = await countNames(cluster, address, RESPONDER_PORT, 8, 2);
  expectNoClientErrors(errors, `${name}: ${errors.join(', ')}`);
  return Object.keys(counts).sort();
}

/** A provider that routes the address keeps sending the clients to the former holder for a while. */
async function proveFormerHolder(pair: ServingDirectors, measure: Measure): Promise<void> {
  const { cluster } = pair;
  const service = findService('scheduler-rr');
  const former = await pair.untilProtected();
  await pair.routeTo(former);
  const held = await HeldConnections.open(cluster, service.address, RESPONDER_PORT, 6);
  try {
    const { status, body } = await cluster.api.call('POST', `/nodes/${cluster.nodeId(former)}/hand-over`);
    expect(status === 200, `handover: ${JSON.stringify(body)}`);
    await pair.untilHeldBy(otherThan(former));
    await sleep(5000);
    expectEqual(await visit(cluster, service), BOTH, 'the servers that the former holder uses');
    await pair.routeTo(otherThan(former));
    await sleep(5000);
    expectEqual([held.broken, Object.values(held.counts)], [[], [3, 3]], 'broken and open connections');
  } finally {
    await held.release();
  }
  measure('the former holder keeps balancing, and 6 connections survive the late change of the route');
}

async function proveOwnClients(pair: ServingDirectors, measure: Measure): Promise<void> {
  const standby = otherThan(await pair.untilProtected());
  const urls = [findService('scheduler-rr').address, `[${findService('marked-ipv6').address}]`]
    .flatMap((host) => [host, host])
    .map((host) => `http://${host}:${RESPONDER_PORT}/`);
  const answers = await pair.run(standby, `curl --silent --show-error --max-time 20 ${urls.join(' ')}`);
  expectEqual(answers, `${standby.name}\n`.repeat(urls.length), 'the answers to a client on the standby');
  measure('the standby serves its own clients');
}

async function proveBalancedOnce(pair: ServingDirectors, measure: Measure): Promise<void> {
  const neverForwarded = new Set(SERVICES.map(({ name }) => name));
  for (const director of [FIRST, SECOND]) {
    const other = otherThan(director);
    await pair.routeTo(director);
    const before = await pair.countBalanced(other);
    for (const service of SERVICES) {
      if ((await visit(pair.cluster, service)).includes(other.name)) neverForwarded.delete(service.name);
      expectEqual((await pair.countBalanced(other)) - before, 0, `packets of ${service.name} that were balanced again`);
    }
  }
  expectEqual([...neverForwarded], [], 'services that never used the other director');
  measure(`two holders, no packet balanced twice: ${SERVICES.map(({ name }) => name).join(', ')}`);
}

/** Without sync, each director schedules the same flow on its own, until each one's entry names the other. */
async function proveOpposedEntries(
  pair: ServingDirectors,
  { name, address }: Service,
  measure: Measure,
): Promise<void> {
  const sourcePort = nextSourcePort++;
  for (const director of [FIRST, SECOND]) {
    await pair.routeTo(director);
    // Round robin picks the other director next if it has just picked this one.
    if ((await askByUdp(pair.cluster, address)) !== director.name) await askByUdp(pair.cluster, address);
    expectEqual(await askByUdp(pair.cluster, address, sourcePort), otherThan(director).name, `the server of ${name}`);
  }
  measure(`${name}: answered although the directors' connection entries name each other`);
}

/** Shows that the checks above fail without the guard, and that the agent restores it. */
async function proveGuardIsNeeded(pair: ServingDirectors, unguarded: ScenarioMember, measure: Measure): Promise<void> {
  const { cluster } = pair;
  const chain = 'chain inet directorate input_before_ipvs';
  await pair.routeTo(otherThan(unguarded));
  await cluster.agent(unguarded).signal('SIGSTOP');
  try {
    await pair.run(unguarded, `nft flush ${chain}`);
    const before = await pair.countBalanced(unguarded);
    await countNames(cluster, findService('scheduler-rr').address, RESPONDER_PORT, 8, 8);
    const packets = (await pair.countBalanced(unguarded)) - before;
    expect(packets > 0, 'no packet was balanced again without the guard');
    measure(`without the guard, ${packets} packets of 8 connections are balanced again`);
  } finally {
    await cluster.agent(unguarded).signal('SIGCONT');
  }
  const isRestored = async (): Promise<boolean> => (await pair.run(unguarded, `nft list ${chain}`)).includes('goto');
  await eventually('the agent to restore the guard', READY_MS, isRestored, POLL_MS);
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const pair = new ServingDirectors(
    cluster,
    SERVICES.map(({ address }) => address),
  );
  await createServices(cluster);
  await proveOwnClients(pair, measure);
  await proveFormerHolder(pair, measure);
  await pair.block('meta l4proto vrrp');
  for (const director of [FIRST, SECOND]) await pair.untilHeldBy(director);
  await proveBalancedOnce(pair, measure);
  await pair.block('udp dport 8848');
  for (const name of ['udp-ipv4', 'udp-ipv6']) await proveOpposedEntries(pair, findService(name), measure);
  await proveGuardIsNeeded(pair, SECOND, measure);
}

export const directorLoop: Suite<ScenarioCluster> = {
  name: 'serving-directors',
  file: 'test/scenarios/load-balancing/failover/director-loop.ts',
  covers: [...DIRECTOR_FAILOVER, 'apps/node-agent/src/load-balancing/director', 'libs/net'],
  scenarios: [
    {
      name: 'director-loop',
      about: 'two directors that are also real servers hold the same addresses: no packet is balanced twice',
      spoilsCluster: true,
      run,
    },
  ],
  up: (place) => ScenarioCluster.up({ ...place, only: { name: 'dloop', members: [FIRST, SECOND] } }),
  traces: (cluster) => cluster.traces(),
  down: (cluster) => cluster.down(),
};
