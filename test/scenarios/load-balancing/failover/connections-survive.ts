import { parseConnection } from '#libs/ipvs';
import { RESPONDER_PORT } from '../../support/agent.js';
import { CLIENT, type ScenarioMember } from '../../support/machines.js';
import { eventually, expect, expectEqual, type Measure, sleep } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { type DirectorPair, VIRTUAL_IPS } from './director-pair.js';

const { ipv4, ipv6, inTurn, persistent, marked } = VIRTUAL_IPS;
/**
 * Connections that are opened long before the failure. The silent connections among them survive only through the bulk
 * resync, because no scheduler finds their server again, and the kernel does not sync them again.
 */
const OLD = [
  `${ipv4},100,slow`,
  `${ipv6},60,slow`,
  `${inTurn},20,silent`,
  `${persistent},20,silent`,
  `${marked},20,silent`,
];
/** Connections that are opened just before the failure, so that connection sync has not sent all of them yet. */
const YOUNG = [`${ipv4},20,slow`, `${ipv6},20,slow`];
const ALL = 260;
const TEMPLATES = 2;

interface Holder {
  alive(): Promise<number>;
  release(): Promise<void>;
}

async function hold({ cluster }: DirectorPair, groups: readonly string[], measure: Measure): Promise<Holder> {
  const counts: number[] = [];
  const running = await cluster.client.spawn(
    [process.execPath, cluster.program('holder'), String(RESPONDER_PORT), ...groups],
    {
      onLine: (line, stream) => {
        if (stream === 'stdout') counts.push(Number(line));
        else measure(line);
      },
    },
  );
  const next = async (): Promise<number> =>
    (await eventually('a count of the connections', 60_000, () => Promise.resolve(counts.shift()), 10)).value;
  await next();
  return { alive: () => running.kill('SIGHUP').then(next), release: () => running.kill('SIGKILL') };
}

/** The client's established connections and templates in a director's kernel, each with its server. */
async function entriesOn(pair: DirectorPair, director: ScenarioMember): Promise<string[]> {
  return (await pair.run(director, 'cat /proc/net/ip_vs_conn'))
    .split('\n')
    .flatMap((line) => parseConnection(line) ?? [])
    .filter(({ clientAddress }) => clientAddress === CLIENT.ipv4 || clientAddress === CLIENT.ipv6)
    .filter(({ state, clientPort }) => state === 'ESTABLISHED' || clientPort === 0)
    .map((one) => `${one.protocol} ${one.clientPort} ${one.virtualAddress} ${one.realServerAddress}`);
}

/**
 * Resets a director's kernel to its state after a boot. Connection entries outlive their services, so a server is added
 * and removed to make the kernel purge them.
 */
async function wipe(pair: DirectorPair, director: ScenarioMember): Promise<void> {
  await pair.run(
    director,
    'ipvsadm --stop-daemon master; ipvsadm --stop-daemon backup; echo 1 > /proc/sys/net/ipv4/vs/expire_nodest_conn',
  );
  await eventually('an empty table', 30_000, async () => {
    await pair.run(director, `ipvsadm -A -t ${ipv4}:1 -s rr; ipvsadm -a -t ${ipv4}:1 -r ${CLIENT.ipv4}; ipvsadm -C`);
    return (await entriesOn(pair, director)).length === 0;
  });
  await pair.run(director, `ip addr flush dev eth0; ip addr add ${director.ipv4}/24 dev eth0`);
}

async function proveResync(pair: DirectorPair, back: ScenarioMember, measure: Measure): Promise<void> {
  const [theirs, own] = [await entriesOn(pair, pair.otherThan(back)), await entriesOn(pair, back)];
  expectEqual(theirs.length, ALL + TEMPLATES, 'entries of the active director');
  expectEqual(
    theirs.filter((entry) => !own.includes(entry)),
    [],
    `entries that ${back.name} lacks`,
  );
  // A server counts a connection only if the kernel found its service, by the address or by the mark.
  const counts = [...(await pair.run(back, 'cat /proc/net/ip_vs')).matchAll(/Route +\d+ +(\d+)/g)];
  const bound = counts.reduce((sum, [, active]) => sum + Number(active), 0);
  expect(bound >= ALL, `only ${bound} connections are bound to their servers`);
  measure(`${back.name} came back with an empty table, and has all ${ALL} connections and ${TEMPLATES} templates`);
}

async function run(pair: DirectorPair, measure: Measure): Promise<void> {
  const holders = [await hold(pair, OLD, measure)];
  const proveAll = async (when: string): Promise<void> => {
    const alive = (await Promise.all(holders.map((one) => one.alive()))).reduce((sum, count) => sum + count);
    measure(`${alive} of ${ALL} connections live after ${when}`);
    expectEqual(alive, ALL, `connections after ${when}`);
  };
  try {
    await sleep(3000);
    const dead = await pair.untilProtected();
    const heir = pair.otherThan(dead);
    holders.push(await hold(pair, YOUNG, measure));
    await pair.cut(dead);
    try {
      await pair.machine(dead).killAll();
      await pair.untilCarriedBy(heir);
      await proveAll(`the death of ${dead.name}`);
      await wipe(pair, dead);
      await eventually('the manager to miss it', 60_000, async () => (await pair.group())?.isProtected === false, 1000);
    } finally {
      await pair.reconnect(dead);
      await pair.cluster.agent(dead).start();
    }
    expectEqual((await pair.untilProtected()).name, heir.name, 'who has the addresses after the return');
    await proveResync(pair, dead, measure);
    const { connectionsKept, connectionsLost } = await pair.certificateOf(dead, () => pair.handOver(heir));
    await proveAll(`the return to ${dead.name}`);
    expectEqual([connectionsKept, connectionsLost], [ALL, 0], 'kept and lost by the certificate');
  } finally {
    await Promise.all(holders.map((one) => one.release()));
  }
}

export const connectionsSurvive: Scenario<DirectorPair> = {
  name: 'connections-survive',
  about: `${ALL} connections (IPv6, persistent, marked) outlive a director's death and its return with an empty table`,
  run,
};
