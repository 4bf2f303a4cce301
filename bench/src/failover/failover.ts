import { join } from 'node:path';
import type { LabMachine } from '../../../lab/src/index.js';
import { RESPONDER_PORT } from '../../../test/scenarios/support/agent.js';
import { ScenarioCluster } from '../../../test/scenarios/support/cluster.js';
import { DIRECTOR, NODE_A, NODE_B, NODE_C, virtualIp } from '../../../test/scenarios/support/machines.js';
import { makeService, removeService, untilUp } from '../../../test/scenarios/support/service.js';
import type { Bench, BenchPlace } from '../bench.js';
import { CHECK, startPeer, type Peer } from './peers.js';
import { RotationWatch } from './rotation-watch.js';

interface Rival {
  readonly peerName: Peer['name'];
  readonly maxRatio: number;
}

const PEER = { machine: 'peer', address: '10.86.0.21/24', virtualIp: virtualIp('ipv4', 81) };
const OURS = { virtualIp: virtualIp('ipv4', 80) };
const LIMIT_MS = 60_000;
/** The moment of failure within the check interval shifts each result by up to a second, so many rounds are needed. */
const ROUNDS = 15;

/** Milliseconds from a server's death until it gets no new connection, one per round. */
interface FailoverTimes {
  readonly ours: number[];
  readonly peer: number[];
}

/**
 * Makes one real server fail while two directors, ours and the peer's, check it with the same interval, timeout and
 * failure count. The directors share a kernel and a network segment, and each has its own namespace.
 */
async function measure(peerName: Peer['name'], { projectDir, stateDir, say }: BenchPlace): Promise<FailoverTimes> {
  const machines = [{ name: PEER.machine, placement: 'guest' as const, addresses: [PEER.address] }];
  const cluster = await ScenarioCluster.up({ projectDir, stateDir, say, machines });
  const stops: (() => Promise<void>)[] = [];
  try {
    return await race(cluster, { peerName, dir: join(stateDir, 'lab', 'machines', PEER.machine), say, stops });
  } finally {
    for (const stop of stops.reverse()) await stop().catch(() => undefined);
    await cluster.down();
  }
}

interface Course {
  readonly peerName: Peer['name'];
  readonly dir: string;
  readonly say: (line: string) => void;
  readonly stops: (() => Promise<void>)[];
}

async function race(cluster: ScenarioCluster, { peerName, dir, say, stops }: Course): Promise<FailoverTimes> {
  const serviceId = await serviceOfOurs(cluster);
  stops.push(() => removeService(cluster, serviceId));
  const watched = async (machine: LabMachine): Promise<RotationWatch> => {
    const watch = await RotationWatch.start(machine, NODE_C.ipv4, RESPONDER_PORT);
    stops.push(() => watch.stop());
    return watch;
  };
  const machine = cluster.lab.machine(PEER.machine);
  const watches = { ours: await watched(cluster.lab.machine(DIRECTOR.name)), peer: await watched(machine) };
  const realServers = [NODE_A, NODE_B, NODE_C].map(({ ipv4 }) => ipv4);
  const service = { virtualIp: PEER.virtualIp, port: RESPONDER_PORT, realServers };
  const running = await startPeer({ name: peerName, machine, service }, dir);
  stops.push(() => running.kill('SIGKILL'));
  const times: FailoverTimes = { ours: [], peer: [] };
  const node = cluster.lab.machine(NODE_C.name);
  const names = ['ours', 'peer'] as const;
  for (let round = 1; round <= ROUNDS; round += 1) {
    // Vary the wait, so that each round hits a different phase of the check interval.
    await Promise.all(names.map((name) => watches[name].untilSettled(3000 + round * 370, LIMIT_MS)));
    const diedAt = performance.now();
    await node.exec(['ip', 'link', 'set', 'eth0', 'down']);
    const out = await Promise.all(names.map((name) => watches[name].until(false, LIMIT_MS)));
    names.forEach((name, at) => times[name].push(Math.round((out[at] ?? 0) - diedAt)));
    await node.exec(['ip', 'link', 'set', 'eth0', 'up']);
    say(`round ${round}: ours ${String(times.ours.at(-1))} ms, ${peerName} ${String(times.peer.at(-1))} ms`);
  }
  return times;
}

async function serviceOfOurs(cluster: ScenarioCluster): Promise<string> {
  const check = {
    kind: 'tcp',
    intervalMs: CHECK.intervalSeconds * 1000,
    timeoutMs: CHECK.timeoutSeconds * 1000,
    rise: 1,
    fall: CHECK.fall,
  };
  const serviceId = await makeService(cluster, {
    name: 'failover',
    address: OURS.virtualIp,
    port: RESPONDER_PORT,
    method: 'direct-routing',
    servers: [NODE_A, NODE_B, NODE_C].map((member) => ({ member })),
    spec: { health: { checks: [check] } },
  });
  await untilUp(cluster, serviceId);
  return serviceId;
}

const failoverBeside = (name: string, { peerName, maxRatio }: Rival): Bench => ({
  name,
  about: `a real server dies: how long until it gets no new connection, beside ${peerName}`,
  run: async (place) => [{ name, unit: 'ms', ...(await measure(peerName, place)), peerName, maxRatio }],
});

export const failoverBenches: readonly Bench[] = [
  failoverBeside('failover', { peerName: 'keepalived', maxRatio: 0.4 }),
  failoverBeside('failover-ld', { peerName: 'ldirectord', maxRatio: 1 }),
];
