import { mustRun } from '../../../lab/src/index.js';
import { type Bench, type BenchPlace, type Comparison, inRounds, median } from '../bench.js';
import { environment } from '../environment.js';
import { type Configure, configureHaproxy, configureIpvsadm, createDirectorate } from './contenders.js';
import { listEndpoints, listServices, METHODS, type Service } from './services.js';
import { Testbed, type Work } from './testbed.js';
import type { Visits } from './traffic.js';

const SIZES = [10, 10_000] as const;
/** Counts of instructions vary little, so few rounds are enough. */
const ROUNDS = 3;
const SHORT = { name: 'short', connections: 1500, parallel: 128, requestBytes: 100 } as const;
/** The bulk data flows towards the server, because that is the direction that every forwarding method handles. */
const BULK = { name: 'bulk', connections: 22, parallel: 11, requestBytes: 500_000 } as const;

/** The commands that remove Directorate's additions to IPVS one after the other, to show what each costs. */
const ADDITIONS = {
  'the firewall': 'nft delete table inet directorate_firewall',
  'the marks and the loop guard': 'nft delete table inet directorate',
  'connection sync': 'ipvsadm --stop-daemon master; ipvsadm --stop-daemon backup',
};

interface Case {
  readonly size: number;
  readonly method: (typeof METHODS)[number];
  readonly load: typeof SHORT | typeof BULK;
}

const CASES: readonly Case[] = SIZES.flatMap((size) =>
  METHODS.flatMap((method) => [SHORT, BULK].map((load) => ({ size, method, load }))),
);
/** HAProxy has no forwarding methods, so it is compared only in these cases. */
const DIRECT_CASES = CASES.filter(({ method }) => method.method === 'direct-routing');

const nameCase = ({ size, method, load }: Case): string => `${method.name}-${load.name}-${size}`;
const perPacket = ({ instructions, packets }: Work): number => instructions / packets;
const perConnection =
  ({ load }: Case) =>
  ({ instructions }: Work): number =>
    instructions / load.connections;

/** Spreads the connections evenly over the services that use the forwarding method. */
function planVisits({ method, load }: Case, services: readonly Service[]): Visits {
  const all = listEndpoints(services.filter((service) => service.method === method.method));
  const endpoints = Array.from({ length: load.connections }, (_, index) =>
    Math.floor((index * all.length) / load.connections),
  );
  return { ...load, endpoints: endpoints.flatMap((index) => all[index] ?? []) };
}

async function measureCases(
  testbed: Testbed,
  configure: Configure,
  cases: readonly Case[],
  say: BenchPlace['say'],
): Promise<Map<Case, Work[]>> {
  const results = new Map<Case, Work[]>();
  for (const [size, ofSize] of Map.groupBy(cases, (one) => one.size)) {
    const services = listServices(size);
    await configure(testbed, services);
    for (const one of ofSize) {
      const rounds = await inRounds(() => testbed.measure(planVisits(one, services)), ROUNDS);
      const list = (cost: (work: Work) => number): string => rounds.map((work) => Math.round(cost(work))).join(', ');
      say(`${nameCase(one)}: ${list(perPacket)} per packet; ${list(perConnection(one))} per connection`);
      results.set(one, rounds);
    }
  }
  return results;
}

async function profile(testbed: Testbed, say: BenchPlace['say']): Promise<void> {
  // Without the marks, only the services with a single port still work.
  const services = listServices(SIZES[1]).filter(({ ports }) => ports.length === 1);
  const visits = planVisits({ size: SIZES[1], method: METHODS[0], load: SHORT }, services);
  const measure = async (): Promise<number> =>
    median((await inRounds(() => testbed.measure(visits), ROUNDS)).map(perPacket));
  let cost = await measure();
  for (const [addition, command] of Object.entries(ADDITIONS)) {
    await mustRun(testbed.director, ['sh', '-ec', command]);
    const without = await measure();
    say(`${Math.round(cost - without)} instructions per packet of a short connection go into ${addition}`);
    cost = without;
  }
}

/** Each contender gets a director of its own. They run at the same time, which does not change their counts. */
async function compare(place: BenchPlace): Promise<Comparison[]> {
  await using testbeds = new AsyncDisposableStack();
  const start = async (name: string): Promise<Testbed> => {
    const testbed = testbeds.adopt(await Testbed.up(place, name), (one) => one.down());
    await testbed.start([...new Set(listServices(SIZES[1]).flatMap(({ ports }) => ports))]);
    return testbed;
  };
  const sayAs = (name: string) => (line: string) => place.say(`  ${name}: ${line}`);
  // The first start may have to download the kernel, which the others then share.
  const first = await start('dfwd-ours');
  const measureOurs = async (): Promise<Map<Case, Work[]>> => {
    const results = await measureCases(first, createDirectorate(), CASES, sayAs('Directorate'));
    await profile(first, sayAs('Directorate'));
    return results;
  };
  const measurePeers = async (): Promise<[Map<Case, Work[]>, Map<Case, Work[]>]> => [
    await measureCases(await start('dfwd-bare'), configureIpvsadm, CASES, sayAs('ipvsadm')),
    await measureCases(await start('dfwd-proxy'), configureHaproxy, DIRECT_CASES, sayAs('HAProxy')),
  ];
  const measuring = [measureOurs(), measurePeers()] as const;
  // If one fails, the other must not start a testbed after the cleanup.
  await Promise.allSettled(measuring);
  const [ours, [bare, proxy]] = await Promise.all(measuring);
  const { ipvsadm = 'absent', haproxy = 'absent' } = environment();
  return [
    ...CASES.map((one): Comparison => ({
      name: `packet-${nameCase(one)}`,
      unit: 'instructions',
      ours: (ours.get(one) ?? []).map(perPacket),
      peer: (bare.get(one) ?? []).map(perPacket),
      peerName: `bare rules of ipvsadm ${ipvsadm}`,
      maxRatio: 1.05,
    })),
    ...DIRECT_CASES.map((one): Comparison => ({
      name: `connection-${nameCase(one)}`,
      unit: 'instructions',
      ours: (ours.get(one) ?? []).map(perConnection(one)),
      peer: (proxy.get(one) ?? []).map(perConnection(one)),
      peerName: `HAProxy ${haproxy} in TCP mode`,
      maxRatio: 0.33,
    })),
  ];
}

export const forwardingCost: Bench = {
  name: 'forwarding-cost',
  about: "a director's instructions per packet and per connection, beside bare ipvsadm rules and HAProxy",
  run: compare,
};
