/**
 * The lab's scenarios. usage: run.js list | run NAME… | run all
 * Each prints its measurements; the exit status is 0 only when all passed.
 */
import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { demonstrations } from './demonstration/demonstration-suite.js';
import { directorPair } from './directors/directors-suite.js';
import { managerPair } from './manager-pair/pair-suite.js';
import { twoMachines } from './manager-pair/two-machines.js';
import { redundancyGroups } from './redundancy/groups-suite.js';
import { smsPairs } from './redundancy/sms-suite.js';
import { replicatedStore } from './replicated-store/drbd-suite.js';
import { storeFencing } from './replicated-store/fencing-suite.js';
import { addressConflict } from './scenarios/address-conflict.js';
import { adopt } from './scenarios/adopt.js';
import { checks } from './scenarios/checks.js';
import { drain } from './scenarios/drain.js';
import { drift } from './scenarios/drift.js';
import { firewall } from './scenarios/firewall.js';
import { forwarding } from './scenarios/forwarding.js';
import { hostContract } from './scenarios/host-contract.js';
import { hungMount } from './scenarios/hung-mount.js';
import { join as joinScenario } from './scenarios/join.js';
import { managerDown } from './scenarios/manager-down.js';
import { nfsProbe } from './scenarios/nfs-probe.js';
import { nodeDown } from './scenarios/node-down.js';
import { options } from './scenarios/options.js';
import { panel } from './scenarios/panel.js';
import { pathProbe } from './scenarios/path-probe.js';
import { persistence } from './scenarios/persistence.js';
import { ports } from './scenarios/ports.js';
import { queueChaos } from './scenarios/queue-chaos.js';
import { rollback } from './scenarios/rollback.js';
import { schedulers } from './scenarios/schedulers.js';
import { site } from './scenarios/site.js';
import { slowStart } from './scenarios/slow-start.js';
import { sms } from './scenarios/sms.js';
import { sorry } from './scenarios/sorry.js';
import { storageExternal } from './scenarios/storage-external.js';
import { storageLocal } from './scenarios/storage-local.js';
import { storeMove } from './scenarios/store-move.js';
import { udp } from './scenarios/udp.js';
import { upgrade } from './scenarios/upgrade.js';
import { visitors } from './scenarios/visitors.js';
import { ScenarioCluster } from './support/cluster.js';
import type { Scenario, Suite } from './support/scenario.js';

/** Not a machine of the cluster is touched by the one, and the other mostly waits for deadlines: they run beside each other. */
const TOGETHER: readonly Scenario[] = [hostContract, rollback];
/** In this order: what kills the manager and its queue comes last. */
const SCENARIOS: readonly Scenario[] = [
  ...TOGETHER,
  forwarding,
  schedulers,
  options,
  persistence,
  ports,
  firewall,
  joinScenario,
  drift,
  addressConflict,
  nodeDown,
  visitors,
  upgrade,
  udp,
  checks,
  pathProbe,
  sorry,
  slowStart,
  drain,
  sms,
  adopt,
  panel,
  managerDown,
  queueChaos,
  nfsProbe,
  storageExternal,
  site,
  hungMount,
  // It leaves hundreds of sites behind.
  storageLocal,
];
/** Not among `all`, for the time that they take: run by name before a release that touches what they prove. */
const BY_NAME: readonly Scenario[] = [storeMove];
const projectDir = fileURLToPath(new URL('../../..', import.meta.url));
const started = performance.now();

function say(line: string): void {
  console.log(`${((performance.now() - started) / 1000).toFixed(1).padStart(7)} s  ${line}`);
}

const BALANCING: Suite<ScenarioCluster> = {
  scenarios: [...SCENARIOS, ...BY_NAME],
  up: async (place) => {
    const cluster = await ScenarioCluster.up(place);
    say(`Cluster is up: ${cluster.lab.kernel}, kernel ${cluster.lab.kernelRelease}`);
    return cluster;
  },
  traces: (cluster) => cluster.traces(),
  down: (cluster) => cluster.down(),
};
const SUITES: readonly Suite<unknown>[] = [
  BALANCING,
  directorPair,
  demonstrations,
  redundancyGroups,
  smsPairs,
  managerPair,
  twoMachines,
  replicatedStore,
  storeFencing,
];
const KNOWN = SUITES.flatMap(({ scenarios }) => scenarios);

function choose(names: readonly string[]): readonly Scenario<unknown>[] {
  if (names.length === 1 && names[0] === 'all') return SCENARIOS;
  return names.map((name) => {
    const scenario = KNOWN.find((one) => one.name === name);
    if (scenario === undefined) throw new Error(`There is no scenario ${name}; \`list\` names them.`);
    return scenario;
  });
}

/** What a scenario did not find as it should be, and what the cluster looked like then. */
interface Failure {
  readonly fault: string;
  readonly traces: string;
}

async function runOne(suite: Suite<unknown>, cluster: unknown, scenario: Scenario<unknown>): Promise<Failure[]> {
  const begun = performance.now();
  say(`▶ ${scenario.name}: ${scenario.about}`);
  try {
    await scenario.run(cluster, (text) => say(`    ${scenario.name}: ${text}`));
    say(`✓ ${scenario.name} (${((performance.now() - begun) / 1000).toFixed(1)} s)`);
    return [];
  } catch (error) {
    const fault = `✗ ${scenario.name}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`;
    say(fault);
    const traces = await suite.traces(cluster);
    say(traces);
    return [{ fault, traces }];
  }
}

/** Takes rounds from `left` until one fails: what that left in the cluster would fail others, which are not to blame. */
async function runOnOneCluster(suite: Suite<unknown>, left: Scenario<unknown>[][], folder: string): Promise<Failure[]> {
  const stateDir = join(resolve(process.env['DIRECTORATE_STATE'] ?? join(projectDir, '.state')), folder);
  await mkdir(stateDir, { recursive: true });
  say(`Bring the cluster up, in ${stateDir}`);
  const cluster = await suite.up({ projectDir, stateDir, say });
  const stop = (): void => {
    void suite.down(cluster).finally(() => process.exit(130));
  };
  process.once('SIGINT', stop);
  process.once('SIGTERM', stop);
  try {
    for (let round = left.shift(); round !== undefined; round = left.shift()) {
      const failures = (await Promise.all(round.map((scenario) => runOne(suite, cluster, scenario)))).flat();
      if (failures.length > 0) return failures;
    }
    return [];
  } finally {
    await suite.down(cluster);
    process.off('SIGINT', stop).off('SIGTERM', stop);
    say('The cluster is down');
  }
}

async function runAll(scenarios: readonly Scenario<unknown>[]): Promise<boolean> {
  const failures: Failure[] = [];
  for (const suite of SUITES) {
    const own = scenarios.filter((scenario) => suite.scenarios.includes(scenario));
    const together = own.filter((scenario) => TOGETHER.includes(scenario));
    const alone = own.filter((scenario) => !TOGETHER.includes(scenario));
    const left = [together, ...alone.map((scenario) => [scenario])].filter((round) => round.length > 0);
    while (left.length > 0) {
      // The logs of a cluster in which something failed stay as they are.
      const folder = failures.length === 0 ? 'scenarios' : `scenarios-${failures.length + 1}`;
      failures.push(...(await runOnOneCluster(suite, left, folder)));
    }
  }
  // Once more at the end: whoever reads only that has to see it.
  if (failures[0] !== undefined) console.log(`At the first failure, ${failures[0].traces}`);
  for (const { fault } of failures) console.log(fault);
  console.log(`${scenarios.length - failures.length} passed, ${failures.length} failed`);
  return failures.length === 0;
}

const [verb, ...names] = process.argv.slice(2);
if (verb === 'list') {
  for (const { name, about } of SCENARIOS) console.log(`${name.padEnd(16)} ${about}`);
  const others = KNOWN.filter((scenario) => !SCENARIOS.includes(scenario));
  for (const { name, about } of others) console.log(`${name.padEnd(16)} ${about} (not in all)`);
} else if (verb === 'run' && names.length > 0) {
  process.exitCode = (await runAll(choose(names))) ? 0 : 1;
} else {
  console.error('usage: npm run lab -- list | run NAME… | run all');
  process.exitCode = 2;
}
