/** Follows the guides from two empty hosts to the replacement of a dead server. Only addresses and keys are filled in. */
import type { Grounds } from '../../install/support/grounds.js';
import { Machine } from '../../install/support/machine.js';
import { USER_MODE_LINUX } from '../../install/support/user-mode-boot.js';
import { type Examples, guideCommand, listCommands } from '../../scenarios/support/guides.js';
import { expect, expectEqual } from '../../scenarios/support/scenario.js';
import { SITE_WRITERS } from '../clients/write-during.js';
import { baseOf, RECOVERY_MS, WholeCluster } from '../cluster/cluster.js';
import { installWitness, removeLastRun, saveCredentials } from '../cluster/install.js';
import { OUTAGE_TOLERANCE_SECONDS, REPLACEMENT, ROLE_ADDRESSES, SERVERS, VRRP_ADVERT_MS } from '../cluster/layout.js';
import { readJoinKey } from '../cluster/second-server.js';
import { slowHealthChecks } from '../cluster/setup.js';
import { obtainCertificate, publishSite } from '../cluster/site.js';
import { cutEachPower, pullAllCables, pullEachCable, rebootActive } from './failures.js';
import { describeMemory } from './memory.js';
import { VisitedPair } from './visited-pair.js';
import { expectFenced, untilResetByWatchdog, useFenceDevices, useTieBreaker } from './without-witness.js';
import { hostWordpress } from './wordpress.js';

type Say = (line: string) => void;

const NETWORK = { '10.0.0.': '10.77.0.' };
const LONG_RUN = { timeoutMs: 6 * RECOVERY_MS };
const ENABLE_WITH_WITNESS =
  "directorate ha enable 'KEY' --witness 'WITNESS-KEY' --addresses 10.0.0.5,10.0.0.6,10.0.0.7";

const fromDeployment = (beginning: string, keys: Examples = {}): string =>
  guideCommand('deployment.md', beginning, { ...NETWORK, ...keys });
const fromTwoServers = (beginning: string, keys: Examples = {}): string =>
  guideCommand('two-servers.md', beginning, { ...NETWORK, ...keys });

async function installServer(grounds: Grounds, { name, address }: Pick<Machine, 'name' | 'address'>): Promise<Machine> {
  const machine = await Machine.make(name, address, baseOf(grounds));
  await machine.receive(grounds.packages);
  if (name !== REPLACEMENT.name) await machine.run('apt install fence-agents');
  await machine.run(`${fromDeployment('apt install')} && sync`);
  await machine.installKernel(USER_MODE_LINUX);
  return machine;
}

async function installHosts(grounds: Grounds): Promise<[Machine, Machine, Machine]> {
  await removeLastRun();
  return Promise.all([installServer(grounds, SERVERS[0]), installServer(grounds, SERVERS[1]), installWitness(grounds)]);
}

async function setUpFirstServer(first: Machine): Promise<void> {
  await first.answer(fromDeployment('directorate-setup --hosting'), ['', '', '']);
  await first.run(fromDeployment('directorate sites add'));
  await saveCredentials(first);
}

/** The guides advise these settings for slow hosts. */
async function allowForSlowHosts(cluster: WholeCluster): Promise<void> {
  await cluster.cli(`redundancy update --outage-tolerance ${OUTAGE_TOLERANCE_SECONDS}s`);
  await cluster.cli(`director-settings update --failover-advert ${VRRP_ADVERT_MS}`);
  await slowHealthChecks(cluster);
}

async function addSecondServer(cluster: WholeCluster, key: string): Promise<void> {
  const [first] = cluster.servers;
  await first.run(fromDeployment('directorate ha enable', { KEY: key }), LONG_RUN);
  cluster.managerAddress = ROLE_ADDRESSES.manager;
}

async function reportEffort(cluster: WholeCluster, say: Say): Promise<void> {
  const commands = listCommands('deployment.md').filter(({ section }) => section === 'Two servers that do everything');
  say(`  ${commands.length} commands led from two empty hosts to a pair`);
  for (const server of cluster.servers) say(`  ${await describeMemory(server)}`);
}

async function addWitness(cluster: WholeCluster, key: string): Promise<void> {
  const [first] = cluster.servers;
  const witnessKey = await readJoinKey(cluster.witness, fromTwoServers('directorate-agent setup'));
  const keys = { "'KEY'": `'${key}'`, 'WITNESS-KEY': witnessKey };
  const plan = await first.run(fromTwoServers(`${ENABLE_WITH_WITNESS} --dry-run`, keys));
  expect(plan.includes('Add witness to the cluster'), `The plan lacks the witness: ${plan}`);
  await first.run(fromTwoServers(`${ENABLE_WITH_WITNESS} --wait`, keys), LONG_RUN);
  await cluster.untilProtected();
}

async function resumeCancelledRun(cluster: WholeCluster): Promise<void> {
  const [first] = cluster.servers;
  await cluster.api.send('POST', '/high-availability', { skipDrill: true });
  await cluster.api.send('POST', '/high-availability/cancel');
  const status = await first.run(`${fromTwoServers('directorate ha status')} 2>&1`);
  expect(status.includes('cancelled'), `The run is not shown as cancelled: ${status}`);
  await first.run(fromTwoServers('directorate ha resume'), LONG_RUN);
}

async function replaceFirstServer(pair: VisitedPair): Promise<void> {
  const { cluster } = pair;
  const [dead, survivor] = cluster.servers;
  await dead.cutPower();
  const [replacement] = await Promise.all([installServer(cluster.grounds, REPLACEMENT), pair.untilServedBy(survivor)]);
  const key = await readJoinKey(replacement, fromTwoServers('directorate-setup --standby'));
  const [, ...words] = fromTwoServers('directorate ha replace', { "'KEY'": key }).split(' ');
  await cluster.cli(words);
  await cluster.untilProtected();
  for (const { name, candidates } of await cluster.readRoles())
    expectEqual(candidates.map((one) => one.name).sort(), [survivor.name, replacement.name], `the nodes of ${name}`);
}

export async function followTwoServerGuides(grounds: Grounds, say: Say): Promise<void> {
  say('Install the packages on two servers and a witness');
  const [first, second, witness] = await installHosts(grounds);
  say('Host a site on the first server');
  await setUpFirstServer(first);
  const cluster = new WholeCluster(grounds, [first, second], witness);
  cluster.managerAddress = first.address;
  for (const step of [publishSite, allowForSlowHosts, obtainCertificate]) await step(cluster);
  say('Install WordPress');
  const pair = new VisitedPair(cluster, [...SITE_WRITERS, await hostWordpress(first)], say);
  const key = await readJoinKey(second, fromDeployment('directorate-setup --standby'));
  await pair.observe('Add the second server', () => addSecondServer(cluster, key));
  await reportEffort(cluster, say);

  say('Failures with the tie-breaker');
  await useTieBreaker(pair);
  await cutEachPower(pair);
  await pullEachCable(pair, untilResetByWatchdog);
  await pullAllCables(pair);
  await rebootActive(pair);

  say('Failures with fence devices');
  await useFenceDevices(pair);
  await cutEachPower(pair);
  await pullEachCable(pair, expectFenced);
  await pullAllCables(pair);

  await pair.observe('Add the witness', () => addWitness(cluster, key));
  say('Failures with the witness');
  await cutEachPower(pair);
  await pullEachCable(pair);
  await pullAllCables(pair);

  say('Resume a cancelled run');
  await resumeCancelledRun(cluster);
  await pair.observe('Cut the power of the first server, and replace it', () => replaceFirstServer(pair));
}
