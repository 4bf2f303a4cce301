import { join } from 'node:path';
import { CORE, selectScenarios } from '../../../test/scenarios/runner/catalogue.js';
import { ScenarioRunner } from '../../../test/scenarios/runner/runner.js';
import { renderSummary } from '../../../test/scenarios/runner/summary.js';
import type { Timing } from '../../../lab/src/checks/attempt.js';
import { againstBar, type Bench } from '../bench.js';

/**
 * Compares the durations of the core scenarios with their time limits. The regular test run does not enforce these
 * limits, because it must pass on a slow machine.
 */
export const coreTimes: Bench = {
  name: 'core-times',
  about: "every duration that the gate's core scenarios measure, beside its time limit",
  async run({ projectDir, stateDir, say }) {
    const slowest = new Map<string, Timing>();
    const onTiming = (scenarioName: string, timing: Timing): void => {
      const name = `${scenarioName}: ${timing.what}`;
      if (timing.ms >= (slowest.get(name)?.ms ?? -Infinity)) slowest.set(name, timing);
    };
    // Use the parent directory, where the other benchmarks keep the guest's kernel.
    const runner = new ScenarioRunner({ projectDir, stateDir: join(stateDir, '..'), core: CORE, onTiming, say });
    const report = await runner.run(selectScenarios(['core']));
    if (report.results.some(({ failure }) => failure !== null)) throw new Error(renderSummary(report).join('\n'));
    return [...slowest].map(([name, { ms, limitMs }]) =>
      againstBar({ name, unit: 'ms', ours: [ms] }, limitMs, "the scenario's time limit"),
    );
  },
};
