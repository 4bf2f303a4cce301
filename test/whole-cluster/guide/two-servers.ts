/** Follows the guides from two empty hosts to the replacement of a dead server. Only addresses and keys are filled in. */
import type { Grounds } from '../../install/support/grounds.js';
import { Machine } from '../../install/support/machine.js';
import { USER_MODE_LINUX } from '../../install/support/user-mode-boot.js';
import { type Examples, guideCommand, listCommands } from '../../scenarios/support/guides.js';
import { expect, expectEqual } from '../../scenarios/support/scenario.js';
import { writeDuring } from '../clients/write-during.js';
import { baseOf, RECOVERY_MS, WholeCluster } from '../cluster/cluster.js';
import { installWitness, removeLastRun, saveCredentials } from '../cluster/install.js';
import { OUTAGE_TOLERANCE_SECONDS, REPLACEMENT, ROLE_ADDRESSES, SERVERS, VRRP_ADVERT_MS } from '../cluster/layout.js';
import { readJoinKey } from '../cluster/second-server.js';
import { slowHealthChecks } from '../cluster/setup.js';
import { obtainCertificate, publishSite } from '../cluster/site.js';
import { describeMemory } from './memory.js';
import { cutPowerWithTieBreaker, unplugWithFenceDevices, untilTakenOver } from './without-witness.js';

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

async function addSecondServer(cluster: WholeCluster, key: string, say: Say): Promise<void> {
  const [first] = cluster.servers;
  await writeDuring(() => first.run(fromDeployment('directorate ha enable', { KEY: key }), LONG_RUN), say);
  cluster.managerAddress = ROLE_ADDRESSES.manager;
  const commands = listCommands('deployment.md').filter(({ section }) => section === 'Two servers that do everything');
  say(`  ${commands.length} commands led from two empty hosts to a pair`);
  for (const server of cluster.servers) say(`  ${await describeMemory(server)}`);
}

async function addWitness(cluster: WholeCluster, key: string, say: Say): Promise<void> {
  const [first] = cluster.servers;
  const witnessKey = await readJoinKey(cluster.witness, fromTwoServers('directorate-agent setup'));
  const keys = { "'KEY'": `'${key}'`, 'WITNESS-KEY': witnessKey };
  const plan = await first.run(fromTwoServers(`${ENABLE_WITH_WITNESS} --dry-run`, keys));
  expect(plan.includes('Add witness to the cluster'), `The plan lacks the witness: ${plan}`);
  await writeDuring(() => first.run(fromTwoServers(`${ENABLE_WITH_WITNESS} --wait`, keys), LONG_RUN), say);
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

async function replaceFirstServer(cluster: WholeCluster): Promise<void> {
  const [dead, survivor] = cluster.servers;
  await dead.cutPower();
  const [replacement] = await Promise.all([
    installServer(cluster.grounds, REPLACEMENT),
    untilTakenOver(cluster, survivor),
  ]);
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
  say('Add the second server');
  const key = await readJoinKey(second, fromDeployment('directorate-setup --standby'));
  await addSecondServer(cluster, key, say);
  say('Cut the power of the first server, with the tie-breaker');
  await writeDuring(() => cutPowerWithTieBreaker(cluster), say);
  say('Unplug the second server, with fence devices');
  await writeDuring(() => unplugWithFenceDevices(cluster), say);
  say('Add the witness');
  await addWitness(cluster, key, say);
  say('Resume a cancelled run');
  await resumeCancelledRun(cluster);
  say('Cut the power of the first server, and replace it');
  await writeDuring(() => replaceFirstServer(cluster), say);
}
