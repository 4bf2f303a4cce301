import { renderTotals } from '../../units/runner.js';

export interface Failure {
  /** The reason for the failure, in one line. */
  readonly reason: string;
  /** Every error, with its stack. */
  readonly details: string;
  /** The state of the cluster at the time of the failure. */
  readonly traces: string;
}

/** One bring-up of a suite's cluster, or one attempt at a scenario. */
export interface RunStep {
  readonly kind: 'bring-up' | 'scenario';
  readonly name: string;
  readonly seconds: number;
  readonly outcome: 'ok' | 'out of time' | 'failed';
}

export interface ScenarioResult {
  readonly name: string;
  /** Null if the scenario passed. */
  readonly failure: Failure | null;
  /** The reasons why the scenario, or the start of its cluster, was repeated. */
  readonly retryReasons: readonly string[];
}

export interface RunReport {
  readonly steps: readonly RunStep[];
  readonly results: readonly ScenarioResult[];
}

/** The end of a run's output. Scripts read the lines `flaky: NAME: reason` and the last line. */
export function renderSummary({ steps, results }: RunReport): string[] {
  const failed = results.flatMap(({ name, failure }) => (failure === null ? [] : [{ name, ...failure }]));
  const flaky = results.filter(({ failure, retryReasons }) => failure === null && retryReasons.length > 0);
  const traces = failed.find((failure) => failure.traces !== '');
  return [
    ...(traces === undefined ? [] : [`When ${traces.name} failed, ${traces.traces}`]),
    ...steps.map(({ kind, name, seconds, outcome }) => {
      const title = kind === 'bring-up' ? `bring-up of ${name}` : `  ${name}`;
      return `${title.padEnd(32)} ${seconds.toFixed(1).padStart(7)} s  ${outcome}`;
    }),
    ...failed.map(({ name, details }) => `✗ ${name}: ${details}`),
    ...flaky.map(({ name, retryReasons }) => `flaky: ${name}: ${retryReasons.join('; ')}`),
    renderTotals(results.length - failed.length, failed.length),
  ];
}
