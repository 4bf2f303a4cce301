/** The lab's scenarios. Each prints its measurements; the exit status is 0 only when all passed. */
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { reportResult } from '../units/report-result.js';
import { runProgram, say } from '../units/runner.js';
import { CORE, selectScenarios, SUITES } from './runner/catalogue.js';
import { ScenarioRunner } from './runner/runner.js';
import { renderSummary, type ScenarioResult } from './runner/summary.js';
import { currentAttempt, type Timing } from '../../lab/src/checks/attempt.js';
import type { Suite } from './support/scenario.js';

const projectDir = fileURLToPath(new URL('../../..', import.meta.url));

function reportIfSlow(name: string, { what, ms, limitMs }: Timing): void {
  if (ms > limitMs) say(`    ${name}: slow: ${what} took ${ms} ms; the bench core-times allows ${limitMs} ms`);
}

function onResult({ name, failure }: ScenarioResult, seconds: number): void {
  reportResult({ id: `lab:${name}`, hasPassed: failure === null, seconds });
}

async function runSuites(suites: readonly Suite<unknown>[]): Promise<number> {
  const stateDir = resolve(process.env['DIRECTORATE_STATE'] ?? join(projectDir, '.state'));
  const runner = new ScenarioRunner({ projectDir, stateDir, core: CORE, onTiming: reportIfSlow, onResult, say });
  const stopping = new AbortController();
  const stop = (): void => {
    stopping.abort();
    say('Stopping. A second signal ends this at once, and may leave machines behind.');
    void runner.stop().finally(() => process.exit(130));
  };
  process.once('SIGINT', stop).once('SIGTERM', stop);
  // Background work of a failed scenario rejects when its cluster goes down. That must not end the whole run.
  process.on('unhandledRejection', (error) => {
    const attempt = currentAttempt();
    if (attempt === undefined) throw error;
    attempt.errors.push(error);
  });
  const report = await runner.run(suites);
  if (stopping.signal.aborted) return 130;
  for (const line of renderSummary(report)) console.log(line);
  return report.results.every(({ failure }) => failure === null) ? 0 : 1;
}

process.exitCode = await runProgram({
  usage: 'usage: npm run lab -- list | run NAME… | run core | run all',
  units: SUITES.flatMap(({ scenarios }) => scenarios).map(({ name, about }) => ({
    name,
    about: `${CORE.includes(name) ? 'core' : '    '}  ${about}`,
  })),
  select: ([verb, ...words]) => {
    if (verb !== 'run' || words.length === 0) throw new RangeError('Name the scenarios after the word run.');
    return selectScenarios(words);
  },
  run: runSuites,
});
