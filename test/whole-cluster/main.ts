/** Brings the cluster up and runs the trials. usage: main.js GROUNDS-AS-JSON [ARGUMENTS OF run.js] */
import { messageOf } from '#libs/errors';
import type { Grounds } from '../../lab/src/install/grounds.js';
import { runUnit } from '../units/report-result.js';
import { Clients } from './clients/clients.js';
import { WholeCluster } from './cluster/cluster.js';
import { installCluster } from './cluster/install.js';
import { setUpCluster } from './cluster/setup.js';
import { planStages, readProgress } from './guide/progress.js';
import { TwoServerGuides } from './guide/two-servers.js';
import { readOptions } from './options.js';
import { selectTrials } from './trials/catalogue.js';
import { Experiment } from './trials/experiment.js';

const [groundsJson = '', ...args] = process.argv.slice(2);
const grounds = JSON.parse(groundsJson) as Grounds;
const options = readOptions(args);
const startedMs = performance.now();
const say = (line: string): void =>
  console.log(`${((performance.now() - startedMs) / 1000).toFixed(1).padStart(7)} s  ${line}`);
const counts = { passed: 0, failed: 0 };

async function runTrials(): Promise<void> {
  const cluster = options.isResumed ? await WholeCluster.resume(grounds) : await installCluster(grounds, say);
  await setUpCluster(cluster, say);
  const experiment = new Experiment(cluster, await Clients.start(cluster), say);
  await experiment.untilRecovered();
  for (const trial of selectTrials(options)) {
    say(`▶ ${trial.name}: ${trial.about}`);
    try {
      await runUnit(`whole-cluster:${trial.name}`, () => trial.run(experiment, options));
    } catch (error) {
      await cluster.saveJournals();
      throw new Error(`${trial.name}: ${messageOf(error)}\nThe logs are in ${cluster.directory}.`, { cause: error });
    }
    say(`✓ ${trial.name}`);
    counts.passed += 1;
  }
}

async function followGuides(): Promise<void> {
  const stages = planStages(options.trials, readProgress()?.finished ?? []);
  const guides = new TwoServerGuides(grounds, stages[0], say);
  for (const stage of stages) {
    say(`▶ ${stage.name}: ${stage.about}`);
    await runUnit(`two-servers:${stage.name}`, () => guides.runStage(stage), guides.commit);
    say(`✓ ${stage.name}`);
    counts.passed += 1;
  }
}

try {
  await (options.followsGuides ? followGuides() : runTrials());
} catch (error) {
  say(`✗ ${messageOf(error)}`);
  counts.failed += 1;
}
console.log(`${counts.passed} passed, ${counts.failed} failed`);
if (options.isKept) say('The machines keep running until Ctrl-C.');
else process.exit(counts.failed === 0 ? 0 : 1);
