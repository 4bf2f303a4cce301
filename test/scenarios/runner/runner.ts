import { mkdir, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { messageOf } from '#libs/errors';
import { runAttempt, type Timing } from '../../../lab/src/checks/attempt.js';
import { isOutOfTime } from '../../../lab/src/checks/failures.js';
import type { Scenario, Suite } from '../support/scenario.js';
import type { Failure, RunReport, RunStep, ScenarioResult } from './summary.js';

export interface RunnerOptions {
  readonly projectDir: string;
  /** The running cluster uses the subdirectory `scenarios`, and failed ones are kept in `scenarios-failed`. */
  readonly stateDir: string;
  /** The scenarios whose time limits are reported to `onTiming` and not enforced. */
  readonly core: readonly string[];
  readonly onTiming: (scenarioName: string, timing: Timing) => void;
  /** Called as soon as a scenario has its final result. `seconds` is the duration of its last attempt. */
  readonly onResult?: (result: ScenarioResult, seconds: number) => void;
  readonly say: (line: string) => void;
}

interface Job {
  readonly scenario: Scenario<unknown>;
  readonly retryReasons: string[];
  hasRunOutOfTime: boolean;
}

const MAX_REASON_LENGTH = 300;

function describeFailure(errors: readonly unknown[], traces: string): Failure {
  return {
    reason: messageOf(errors[0]).replaceAll(/\s+/g, ' ').slice(0, MAX_REASON_LENGTH),
    details: errors
      .map((error) => (error instanceof Error ? (error.stack ?? error.message) : String(error)))
      .join('\n'),
    traces,
  };
}

function nameAttempt({ scenario, retryReasons }: Job): string {
  return retryReasons.length === 0 ? scenario.name : `${scenario.name}-repeated`;
}

/** Removes and returns the next scenario from the queue, together with the scenarios that run at the same time. */
function takeRound(queue: Job[]): Job[] {
  const count = queue.findIndex(
    ({ scenario }) => scenario.isConcurrent !== true || scenario.needsFreshCluster === true,
  );
  return queue.splice(0, count === -1 ? queue.length : Math.max(count, 1));
}

/** Runs scenarios on as few clusters as they allow. A scenario that timed out is repeated once. */
export class ScenarioRunner {
  readonly #steps: RunStep[] = [];
  readonly #results: ScenarioResult[] = [];
  #isStopped = false;
  #takeDown: () => Promise<void> = () => Promise.resolve();

  constructor(private readonly options: RunnerOptions) {}

  get #clusterDir(): string {
    return join(this.options.stateDir, 'scenarios');
  }

  async run(suites: readonly Suite<unknown>[]): Promise<RunReport> {
    for (const suite of suites) {
      const queue = suite.scenarios.map((scenario): Job => ({ scenario, retryReasons: [], hasRunOutOfTime: false }));
      while (queue.length > 0 && !this.#isStopped) {
        const running = this.#runOnNewCluster(suite, queue);
        // Starting a cluster cannot be interrupted. If the runner is stopped meanwhile, it takes the cluster down as
        // soon as the start has finished.
        this.#takeDown = () => running;
        await running;
      }
    }
    return { steps: this.#steps, results: this.#results };
  }

  /** Takes the current cluster down, and starts no further cluster. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#takeDown();
  }

  async #runOnNewCluster(suite: Suite<unknown>, queue: Job[]): Promise<void> {
    let started = await this.#bringUp(suite, queue);
    if ('failure' in started && !this.#isStopped) {
      queue[0]?.retryReasons.push(`the cluster did not come up: ${started.failure.reason}`);
      started = await this.#bringUp(suite, queue);
    }
    if ('failure' in started) {
      const failure = { ...started.failure, details: `The cluster did not come up. ${started.failure.details}` };
      for (const job of queue.splice(0)) this.#finish(job, failure, 0);
      return;
    }
    const { cluster } = started;
    let takingDown: Promise<void> | undefined;
    this.#takeDown = () => (takingDown ??= this.#takeClusterDown(suite, cluster));
    const failedAttempt = await this.#runRounds(suite, cluster, queue).finally(this.#takeDown);
    if (failedAttempt !== undefined) await this.#keepLogs(failedAttempt);
  }

  /** Moves the directory of a cluster that is down to a place where later clusters and runs do not overwrite it. */
  async #keepLogs(attemptName: string): Promise<void> {
    const keptDir = join(this.options.stateDir, 'scenarios-failed', attemptName);
    await rm(keptDir, { recursive: true, force: true });
    await mkdir(dirname(keptDir), { recursive: true });
    await rename(this.#clusterDir, keptDir);
    this.options.say(`The logs are in ${keptDir}`);
  }

  async #bringUp(suite: Suite<unknown>, queue: readonly Job[]): Promise<{ cluster: unknown } | { failure: Failure }> {
    const { projectDir, say, core } = this.options;
    const stateDir = this.#clusterDir;
    say(`Bring up the cluster of ${suite.name}, in ${stateDir}`);
    const begunMs = performance.now();
    let cluster: unknown;
    const up = async (): Promise<void> => {
      await mkdir(stateDir, { recursive: true });
      cluster = await suite.up({ projectDir, stateDir, say });
    };
    const isForCore = queue.some(({ scenario }) => core.includes(scenario.name));
    const errors = await runAttempt(up, isForCore ? () => undefined : undefined);
    this.#recordStep('bring-up', suite.name, begunMs, errors);
    if (errors.length === 0) return { cluster };
    const failure = describeFailure(errors, '');
    say(`The cluster did not come up: ${failure.details}`);
    if (cluster !== undefined) await this.#takeClusterDown(suite, cluster);
    if (queue[0] !== undefined) await this.#keepLogs(nameAttempt(queue[0]));
    return { failure };
  }

  /**
   * Runs scenarios on one cluster until the first failure. A failed scenario can leave the cluster in a state that
   * would make other scenarios fail too. Returns the name of the attempt that failed, if any.
   */
  async #runRounds(suite: Suite<unknown>, cluster: unknown, queue: Job[]): Promise<string | undefined> {
    while (!this.#isStopped) {
      const round = takeRound(queue);
      const attemptNames = round.map(nameAttempt);
      const outcomes = await Promise.all(round.map((job) => this.#runJob(suite, cluster, job)));
      queue.unshift(...round.filter((_, index) => outcomes[index] === 'repeat'));
      const failedAttempt = attemptNames.find((_, index) => outcomes[index] !== 'passed');
      if (failedAttempt !== undefined) return failedAttempt;
      const isSpoiled = round.some(({ scenario }) => scenario.spoilsCluster === true);
      if (isSpoiled || queue[0] === undefined || queue[0].scenario.needsFreshCluster === true) break;
    }
    return undefined;
  }

  async #runJob(suite: Suite<unknown>, cluster: unknown, job: Job): Promise<'passed' | 'repeat' | 'failed'> {
    const { say, core, onTiming } = this.options;
    const { name, about } = job.scenario;
    say(`▶ ${name}: ${about}`);
    const begunMs = performance.now();
    const errors = await runAttempt(
      () => job.scenario.run(cluster, (text) => say(`    ${name}: ${text}`)),
      core.includes(name) ? (timing) => onTiming(name, timing) : undefined,
    );
    const { seconds, outcome } = this.#recordStep('scenario', name, begunMs, errors);
    if (outcome === 'ok') {
      say(`✓ ${name} (${seconds.toFixed(1)} s)`);
      this.#finish(job, null, seconds);
      return 'passed';
    }
    const failure = describeFailure(errors, await suite.traces(cluster).catch(String));
    const willRepeat = outcome === 'out of time' && !job.hasRunOutOfTime;
    say(`${willRepeat ? `↻ ${name} ran out of time, and is repeated` : `✗ ${name}`}: ${failure.details}`);
    say(failure.traces);
    if (!willRepeat) {
      this.#finish(job, failure, seconds);
      return 'failed';
    }
    job.hasRunOutOfTime = true;
    job.retryReasons.push(failure.reason);
    return 'repeat';
  }

  async #takeClusterDown(suite: Suite<unknown>, cluster: unknown): Promise<void> {
    try {
      await suite.down(cluster);
      this.options.say('The cluster is down');
    } catch (error) {
      // A failure to take the cluster down is recorded as a separate result, so that the earlier results are not lost.
      this.#results.push({
        name: `take-down of ${suite.name}`,
        failure: describeFailure([error], ''),
        retryReasons: [],
      });
    }
  }

  #recordStep(kind: RunStep['kind'], name: string, begunMs: number, errors: readonly unknown[]): RunStep {
    const failedAs = errors.every(isOutOfTime) ? 'out of time' : 'failed';
    const seconds = (performance.now() - begunMs) / 1000;
    const step: RunStep = { kind, name, seconds, outcome: errors.length === 0 ? 'ok' : failedAs };
    this.#steps.push(step);
    return step;
  }

  #finish({ scenario, retryReasons }: Job, failure: Failure | null, seconds: number): void {
    const result = { name: scenario.name, failure, retryReasons };
    this.#results.push(result);
    this.options.onResult?.(result, seconds);
  }
}
