/** Brings the cluster up and runs the trials. usage: main.js GROUNDS-AS-JSON [ARGUMENTS OF run.js] */
import type { Grounds } from '../../lab/src/install/grounds.js';
import { say, UnitRunner } from '../units/runner.js';
import { Clients } from './clients/clients.js';
import { WholeCluster } from './cluster/cluster.js';
import { installCluster } from './cluster/install.js';
import { LIGHT_CLIENTS, startLightCluster } from './cluster/light-cluster.js';
import { setUpCluster } from './cluster/setup.js';
import { planStages, readProgress } from './guide/progress.js';
import { TwoServerGuides } from './guide/two-servers.js';
import { readOptions } from './options.js';
import { runRoutedProvider } from './routed/routed-provider.js';
import { ROUTED_PROVIDER } from './routed/scenario.js';
import { selectTrials } from './trials/catalogue.js';
import { Experiment, type Trial } from './trials/experiment.js';
import { releaseUpgrade } from './trials/release-upgrade.js';
import { FORMER_RELEASE } from './cluster/layout.js';
import { fetchRelease } from '../../lab/src/install/released-packages.js';

const [groundsJson = '', ...args] = process.argv.slice(2);
const grounds = JSON.parse(groundsJson) as Grounds;
const options = readOptions(args);
const segmentTier = options.followsGuides ? 'two-servers' : 'whole-cluster';
const runner = new UnitRunner(options.isRouted ? 'rented-pair' : segmentTier);

async function startCluster(trials: readonly Trial[]): Promise<Experiment> {
  if (trials.some(({ isLight }) => isLight === true)) {
    const light = await startLightCluster(grounds, options.isResumed, say);
    return new Experiment(light, await Clients.start(light, LIGHT_CLIENTS), say);
  }
  const former = trials.includes(releaseUpgrade) ? await fetchRelease(FORMER_RELEASE, say) : undefined;
  const cluster = options.isResumed
    ? await WholeCluster.resume(grounds)
    : await installCluster(grounds, say, former?.packages);
  if (former !== undefined) cluster.cliProgram = former.cliProgram;
  const failedWrites = await setUpCluster(cluster, say);
  if (former === undefined && failedWrites.length > 0)
    runner.addFailure('the pairing', new Error(`Writes failed:\n${failedWrites.join('\n')}`));
  return new Experiment(cluster, await Clients.start(cluster), say);
}

async function runTrials(): Promise<void> {
  const trials = selectTrials(options);
  const experiment = await startCluster(trials);
  const { cluster } = experiment;
  await experiment.untilRecovered();
  for (const trial of trials) {
    if (await runner.run(trial, () => trial.run(experiment, options))) continue;
    await cluster.saveJournals();
    say(`The logs are in ${cluster.directory}.`);
    if (!options.keepsGoing) return;
    await experiment.untilRecovered();
    experiment.judgeHealthFrom(Date.now());
  }
}

async function followGuides(): Promise<void> {
  const stages = planStages(options.trials, readProgress()?.finished ?? []);
  const guides = new TwoServerGuides(grounds, stages[0], say);
  for (const stage of stages) {
    if (!(await runner.run(stage, () => guides.runStage(stage), guides.commit))) return;
  }
}

try {
  if (options.isRouted) await runner.run(ROUTED_PROVIDER, () => runRoutedProvider(grounds, options.isResumed, say));
  else await (options.followsGuides ? followGuides() : runTrials());
} catch (error) {
  runner.addFailure('the cluster', error);
}
const status = runner.printSummary();
if (options.isKept) say('The machines keep running until Ctrl-C.');
else process.exit(status);
