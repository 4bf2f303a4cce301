import { eventually, PATIENCE_MS, sleep, waitUnless } from '../../../../lab/src/checks/expect.js';
import { mustRun } from '../../../../lab/src/index.js';
import { type ScenarioMember, virtualIp } from '../../support/machines.js';
import type { Scenario } from '../../support/scenario.js';
import type { DirectorPair } from './director-pair.js';

const [FIRST, SECOND] = [virtualIp('ipv4', 74), virtualIp('ipv4', 75)];
const NO_PREFERENCE = { spec: { preferredDirectorId: null } };
/** Longer than an agent and keepalived repeat an announcement. */
const ANNOUNCING_MS = 10_000;

async function untilHeld(pair: DirectorPair, director: ScenarioMember, address: string): Promise<void> {
  const isHeld = async (): Promise<boolean> => (await pair.run(director, `ip -o addr show to ${address}`)) !== '';
  await eventually(`${director.name} to hold ${address}`, PATIENCE_MS, isHeld, 500);
}

/** Returns the path of the new address. */
async function addPreferring(pair: DirectorPair, director: ScenarioMember, address: string): Promise<string> {
  const { cluster } = pair;
  const spec = { address, preferredDirectorId: cluster.nodeId(director) };
  const answer = await cluster.api.call('POST', '/addresses', { spec });
  await cluster.api.finish(answer);
  await untilHeld(pair, director, address);
  return `/addresses/${(answer.body['object'] as { id: string }).id}`;
}

/** The address joins the first group, while its former group remains on the same director. */
async function proveKept(pair: DirectorPair, path: string): Promise<void> {
  const { api, client } = pair.cluster;
  await api.finish(await api.change('PATCH', path, NO_PREFERENCE));
  await sleep(ANNOUNCING_MS);
  const isAnswering = async (): Promise<boolean> => (await client.exec(['ping', '-c1', '-W1', FIRST])).exitCode === 0;
  await eventually(`${FIRST} to answer in its new group`, PATIENCE_MS, isAnswering);
}

/** The second group ends, and the standby learns of that late, so it first takes that group over. */
async function proveAnnounced(pair: DirectorPair, path: string): Promise<void> {
  const { cluster } = pair;
  const holder = await pair.untilProtected();
  const late = pair.otherThan(holder);
  const readMac = async (director: ScenarioMember): Promise<string> =>
    /link\/ether (\S+)/.exec(await pair.run(director, 'ip link show eth0'))?.[1] ?? 'no MAC';
  await cluster.agent(late).signal('SIGSTOP');
  try {
    await cluster.api.change('PATCH', path, NO_PREFERENCE);
    for (const director of [holder, late]) await untilHeld(pair, director, SECOND);
    await sleep(ANNOUNCING_MS);
    // Without traffic, the client keeps this entry, as a router does for up to four hours.
    const entry = [SECOND, 'dev', 'eth0', 'lladdr', await readMac(late), 'nud', 'stale'];
    await mustRun(cluster.client, ['ip', 'neigh', 'replace', ...entry]);
  } finally {
    await cluster.agent(late).signal('SIGCONT');
  }
  const mac = await readMac(holder);
  await eventually(`the client to send ${SECOND} to ${holder.name}`, PATIENCE_MS, async () => {
    const { stdout } = await cluster.client.exec(['ip', 'neigh', 'show', SECOND]);
    waitUnless(stdout.includes(mac), stdout);
    return true;
  });
}

export const regrouping: Scenario<DirectorPair> = {
  name: 'regrouping',
  about: 'virtual IPs change their VRRP group: none is lost, and the clients find their holder',
  async run(pair) {
    const { api } = pair.cluster;
    const holder = await pair.untilProtected();
    const [first, second] = [await addPreferring(pair, holder, FIRST), await addPreferring(pair, holder, SECOND)];
    await proveKept(pair, first);
    await proveAnnounced(pair, second);
    for (const path of [first, second]) await api.finish(await api.change('DELETE', path));
    await pair.proveBothFamilies();
  },
};
