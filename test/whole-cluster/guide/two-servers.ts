/** Follows the guides from two empty hosts to the replacement of a dead server. Only addresses and keys are filled in. */
import { type Grounds, INSTALL_PHP } from '../../../lab/src/install/grounds.js';
import { Machine } from '../../../lab/src/install/machine.js';
import { USER_MODE_LINUX } from '../../../lab/src/install/user-mode-boot.js';
import { type Examples, guideCommand, listCommands } from '../../shared/guides.js';
import { expect, expectEqual } from '../../../lab/src/checks/expect.js';
import { TESTED_COMMIT } from '../../units/report-result.js';
import { SITE_WRITERS } from '../clients/write-during.js';
import { baseOf, RECOVERY_MS, WholeCluster } from '../cluster/cluster.js';
import { installWitness, removeLastRun, saveCredentials } from '../cluster/install.js';
import { OUTAGE_TOLERANCE_SECONDS, REPLACEMENT, ROLE_ADDRESSES, SERVERS, VRRP_ADVERT_MS } from '../cluster/layout.js';
import { readJoinKey } from '../cluster/second-server.js';
import { slowHealthChecks } from '../cluster/setup.js';
import { obtainCertificate, publishSite } from '../cluster/site.js';
import { cutEachPower, pullAllCables, pullEachCable, rebootActive } from './failures.js';
import { describeMemory } from '../../../lab/src/install/memory.js';
import { discardProgress, type Progress, readProgress, saveProgress, type Stage, STAGES } from './progress.js';
import { VisitedPair } from './visited-pair.js';
import { expectFenced, startBoards, untilResetByWatchdog, useFenceDevices, useTieBreaker } from './without-witness.js';
import { createCommentWriter, hostWordpress } from './wordpress.js';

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
  await machine.run(INSTALL_PHP);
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
  const [replacement] = await Promise.all([installServer(cluster.grounds, REPLACEMENT), pair.untilServed(survivor)]);
  const key = await readJoinKey(replacement, fromTwoServers('directorate-setup --standby'));
  const [, ...words] = fromTwoServers('directorate ha replace', { "'KEY'": key }).split(' ');
  await cluster.cli(words);
  await cluster.untilProtected();
  for (const { name, candidates } of await cluster.readRoles())
    expectEqual(candidates.map((one) => one.name).sort(), [survivor.name, replacement.name], `the nodes of ${name}`);
}

/** The two servers with their visitors, and the key with which the second server has joined. */
interface Guided {
  readonly pair: VisitedPair;
  readonly secondServerKey: string;
}

const visitPair = (cluster: WholeCluster, say: Say): VisitedPair =>
  new VisitedPair(cluster, [...SITE_WRITERS, createCommentWriter()], say);

async function buildPair(grounds: Grounds, say: Say): Promise<Guided> {
  say('Install the packages on two servers and a witness');
  const [first, second, witness] = await installHosts(grounds);
  say('Host a site on the first server');
  await setUpFirstServer(first);
  const cluster = new WholeCluster(grounds, [first, second], witness);
  cluster.managerAddress = first.address;
  for (const step of [publishSite, allowForSlowHosts, obtainCertificate]) await step(cluster);
  say('Install WordPress');
  await hostWordpress(first);
  const pair = visitPair(cluster, say);
  const secondServerKey = await readJoinKey(second, fromDeployment('directorate-setup --standby'));
  await pair.observe('Add the second server', () => addSecondServer(cluster, secondServerKey));
  await reportEffort(cluster, say);
  await startBoards(cluster);
  return { pair, secondServerKey };
}

async function resumePair(grounds: Grounds, { secondServerKey }: Progress, say: Say): Promise<Guided> {
  say('Boot the disks of the last run');
  const pair = visitPair(await WholeCluster.resume(grounds), say);
  await startBoards(pair.cluster);
  await pair.untilServed();
  return { pair, secondServerKey };
}

const LATER_STAGES: Readonly<Record<Exclude<Stage['name'], 'pair'>, (guided: Guided) => Promise<void>>> = {
  async 'tie-breaker'({ pair }) {
    await useTieBreaker(pair);
    await cutEachPower(pair);
    await pullEachCable(pair, untilResetByWatchdog);
    await pullAllCables(pair);
    await rebootActive(pair);
  },
  async 'fence-devices'({ pair }) {
    await useFenceDevices(pair);
    await cutEachPower(pair);
    await pullEachCable(pair, expectFenced);
    await pullAllCables(pair);
  },
  'add-witness': ({ pair, secondServerKey }) =>
    pair.observe('Add the witness', () => addWitness(pair.cluster, secondServerKey)),
  async witness({ pair }) {
    await cutEachPower(pair);
    await pullEachCable(pair);
    await pullAllCables(pair);
  },
  async replacement({ pair }) {
    await resumeCancelledRun(pair.cluster);
    await pair.observe('Cut the power of the first server, and replace it', () => replaceFirstServer(pair));
  },
};

/** Follows the guides stage by stage. If the first stage is not `pair`, it continues on the disks of the last run. */
export class TwoServerGuides {
  private guided: Guided | undefined;
  private progress: Progress | null;

  constructor(
    private readonly grounds: Grounds,
    firstStage: Stage | undefined,
    private readonly say: Say,
  ) {
    this.progress = firstStage?.name === 'pair' ? null : readProgress();
  }

  /** The commit whose packages the stages test. */
  get commit(): string {
    return this.progress?.commit ?? TESTED_COMMIT ?? 'unknown';
  }

  async runStage(stage: Stage): Promise<void> {
    try {
      const guided = (this.guided ??= await this.startPair());
      if (!stage.isRepeatable) discardProgress();
      if (stage.name !== 'pair') await LATER_STAGES[stage.name](guided);
      if (stage !== STAGES.at(-1)) await this.recordStage(stage, guided);
    } catch (error) {
      // The disks have the packages that failed, so the next attempt must install again.
      discardProgress();
      await this.guided?.pair.cluster.saveJournals();
      throw error;
    }
  }

  private startPair(): Promise<Guided> {
    const { grounds, progress, say } = this;
    return progress === null ? buildPair(grounds, say) : resumePair(grounds, progress, say);
  }

  private async recordStage({ name }: Stage, { pair, secondServerKey }: Guided): Promise<void> {
    // The end of a run is a power cut for the servers.
    for (const server of pair.cluster.servers) await server.run('sync');
    this.progress = { commit: this.commit, secondServerKey, finished: [...(this.progress?.finished ?? []), name] };
    saveProgress(this.progress);
  }
}
