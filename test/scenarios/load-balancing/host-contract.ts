import type { ScenarioCluster } from '../support/cluster.js';
import { BARE } from '../support/machines.js';
import { expect, together, type Measure } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';

/**
 * Independent parts run in parallel. Each lane is one process, because starting one takes seconds in an emulated guest.
 */
const LANES: readonly (readonly string[])[] = [
  ['network', 'tunnels', 'marking', 'storage'],
  ['ipvs', 'netlink', 'ipvsadm'],
];
const LANE_LIMIT_MS = 900_000;

async function proveLane(cluster: ScenarioCluster, parts: readonly string[], measure: Measure): Promise<void> {
  const started = performance.now();
  const argv = [process.execPath, cluster.hostContract, parts.join(','), 'eth0'];
  const machine = cluster.lab.machine(BARE.name);
  const { exitCode, stdout, stderr } = await machine.exec(argv, { timeoutMs: LANE_LIMIT_MS });
  const lines = stdout.split('\n');
  const kept = lines.filter((line) => line.startsWith('ok ')).length;
  const broken = lines.filter((line) => /^(not ok|# )/.test(line) && !line.includes(' ms'));
  // Each part ends with its number of tests (the TAP plan).
  const promised = lines.flatMap((line) => /^1\.\.([1-9]\d*)$/.exec(line)?.[1] ?? []).map(Number);
  const isWhole = promised.length === parts.length && kept === promised.reduce((sum, one) => sum + one, 0);
  expect(exitCode === 0 && broken.length === 0 && isWhole, `${parts.join(', ')}: ${broken.join('; ')} ${stderr}`);
  measure(`${parts.join(', ')}: ${kept} promises kept (${Math.round(performance.now() - started)} ms)`);
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  await together(LANES.map((parts) => proveLane(cluster, parts, measure)));
}

export const hostContract: Scenario = {
  name: 'host-contract',
  about: 'the real ports of libs/host keep the contract that the fake host keeps, on a kernel with IPVS',
  run,
};
