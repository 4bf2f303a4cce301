import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DomainError } from '#libs/errors';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { LabError } from '../../../lab/src/errors.js';
import type { Timing } from '../../../lab/src/checks/attempt.js';
import { ExplainedFailure, OutOfTime } from '../../../lab/src/checks/failures.js';
import { eventually, expect as check, expectInTime, together, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Scenario, Suite } from '../support/scenario.js';
import { ScenarioRunner } from './runner.js';
import { renderSummary } from './summary.js';

type Work = () => Promise<unknown>;

let stateDir: string;
/** `up`, `down`, and the name of each scenario that starts. */
let events: string[];
let timings: Timing[];

beforeEach(async () => {
  stateDir = await mkdtemp(join(tmpdir(), 'runner-'));
  [events, timings] = [[], []];
});
afterEach(() => rm(stateDir, { recursive: true }));

/** Does the next work at each attempt, and passes when none is left. */
function scenario(name: string, attempts: Work[] = [], more: Partial<Scenario<null>> = {}): Scenario<null> {
  const run = async (): Promise<void> => {
    events.push(name);
    await attempts.shift()?.();
  };
  return { name, about: name, run, ...more };
}

function suite(scenarios: Scenario<null>[], bringUps: Work[] = []): Suite<null> {
  return {
    name: 'example',
    file: '',
    covers: [],
    scenarios,
    async up(place) {
      events.push('up');
      await writeFile(join(place.stateDir, 'agent.log'), events.join(', '));
      await bringUps.shift()?.();
      return null;
    },
    traces: () => Promise.resolve('the traces'),
    down: () => Promise.resolve(void events.push('down')),
  };
}

function createRunner(): ScenarioRunner {
  const onTiming = (_: string, timing: Timing): void => void timings.push(timing);
  return new ScenarioRunner({ projectDir: '', stateDir, core: ['core'], onTiming, say: () => undefined });
}

const summarize = async (...suites: Suite<null>[]): Promise<string[]> =>
  renderSummary(await createRunner().run(suites));
const waitInVain = async (): Promise<void> => {
  await eventually('an answer', 0, () => Promise.resolve(false), 0);
};
const breakInvariant = (): Promise<void> => Promise.resolve().then(() => check(false, 'two holders'));
const rejectWith = (error: Error) => (): Promise<never> => Promise.reject(error);
const explain = (work: Work) => (): Promise<unknown> =>
  work().catch((cause: unknown) => Promise.reject(new ExplainedFailure(cause, 'the page')));

describe('clusters', () => {
  it('shares one, except before a scenario that needs a fresh one and after one that spoils it', async () => {
    const fresh = { needsFreshCluster: true };
    const scenarios = [
      scenario('a', [], fresh),
      scenario('b'),
      scenario('c', [], fresh),
      scenario('d', [], { spoilsCluster: true }),
      scenario('e'),
    ];
    const lines = await summarize(suite(scenarios));
    expect(events.join(', ')).toBe('up, a, b, down, up, c, d, down, up, e, down');
    expect(lines.at(-1)).toBe('5 passed, 0 failed');
  });

  it('runs concurrent neighbours at once, and repeats only the one that ran out of time', async () => {
    const concurrent = { isConcurrent: true };
    const waitForB = (): Promise<unknown> => eventually('b', 60_000, () => Promise.resolve(events.includes('b')), 1);
    await summarize(
      suite([scenario('a', [waitForB], concurrent), scenario('b', [waitInVain], concurrent), scenario('c')]),
    );
    expect(events.join(', ')).toBe('up, a, b, down, up, b, c, down');
  });

  it('repeats a failed bring-up once, and lists it as flaky', async () => {
    const lines = await summarize(suite([scenario('a')], [rejectWith(new Error('no\nguest'))]));
    expect(lines.slice(-2)).toEqual(['flaky: a: the cluster did not come up: no guest', '1 passed, 0 failed']);
  });

  it('fails the scenarios of a cluster that fails to come up twice, and goes on', async () => {
    const broken = suite([scenario('a'), scenario('b')], [waitInVain, waitInVain]);
    const lines = await summarize(broken, suite([scenario('c')]));
    expect(events.join(', ')).toBe('up, up, up, c, down');
    expect(lines.at(-1)).toBe('1 passed, 2 failed');
  });

  it('reports a failed take-down, and goes on', async () => {
    const stuck = { ...suite([scenario('a')]), down: rejectWith(new Error('stuck')) };
    expect((await summarize(stuck, suite([scenario('b')]))).at(-1)).toBe('2 passed, 1 failed');
  });

  it('takes a cluster down that was still coming up when it was stopped', async () => {
    const runner = createRunner();
    let stopping = Promise.resolve();
    const stop = (): Promise<void> => {
      stopping = runner.stop().then(() => void events.push('stopped'));
      return Promise.resolve();
    };
    await runner.run([suite([scenario('a')], [stop])]);
    await stopping;
    expect(events).toEqual(['up', 'down', 'stopped']);
  });

  it('takes the cluster down once when it is stopped, and brings up no other', async () => {
    const runner = createRunner();
    await runner.run([suite([scenario('a', [() => runner.stop().then(waitInVain)]), scenario('b')])]);
    expect(events).toEqual(['up', 'a', 'down']);
  });
});

describe('the logs of a failure', () => {
  const listKept = (): Promise<string[]> => readdir(join(stateDir, 'scenarios-failed'));
  const readKept = (name: string): Promise<string> =>
    readFile(join(stateDir, 'scenarios-failed', name, 'agent.log'), 'utf8');

  it('outlast the next run, with one directory for each attempt', async () => {
    await summarize(suite([scenario('a', [waitInVain, waitInVain])]));
    await summarize(suite([scenario('b')]));
    expect(await listKept()).toEqual(['a', 'a-repeated']);
    expect([await readKept('a'), await readKept('a-repeated')]).toEqual(['up', 'up, a, down, up']);
  });

  it('are kept for a cluster that does not come up', async () => {
    await summarize(suite([scenario('a')], [waitInVain]));
    expect(await listKept()).toEqual(['a']);
  });

  it('replace those of an earlier failure of the same scenario', async () => {
    await summarize(suite([scenario('a', [breakInvariant])]));
    await summarize(suite([scenario('a', [breakInvariant])]));
    expect(await listKept()).toEqual(['a']);
    expect(await readKept('a')).toBe('up, a, down, up');
  });
});

describe('a scenario that runs out of time', () => {
  it.each<[string, Work]>([
    ['a wait', waitInVain],
    [
      'a wait for a condition',
      () => eventually('x', 0, () => Promise.resolve().then(() => waitUnless(false, 'no')), 0),
    ],
    ['a bound on a duration', () => Promise.resolve().then(() => expectInTime('x', 2, 1))],
    ["a program's timeout", rejectWith(new LabError('lab-command-timeout', 'killed'))],
    ['a process that does not start', rejectWith(new DomainError('command-timeout', 'not ready'))],
    ["the browser's timeout", explain(rejectWith(new DOMException('late', 'TimeoutError')))],
    ['several waits at once', () => together([waitInVain(), waitInVain()])],
  ])('is repeated on a fresh cluster and listed as flaky: %s', async (_, work) => {
    const lines = await summarize(suite([scenario('a', [work]), scenario('b')]));
    expect(events.join(', ')).toBe('up, a, down, up, a, b, down');
    expect(lines.slice(-2)).toEqual([expect.stringMatching(/^flaky: a: .+$/), '2 passed, 0 failed']);
  });

  it('fails when it runs out of time again', async () => {
    const lines = await summarize(suite([scenario('a', [waitInVain, waitInVain])]));
    expect(lines.filter((line) => line.startsWith('flaky'))).toEqual([]);
    expect(lines.at(-1)).toBe('0 passed, 1 failed');
  });
});

describe('a wrong result', () => {
  it.each<[string, Work]>([
    ['a check', breakInvariant],
    ['an unknown error', rejectWith(new Error('two holders'))],
    ['a check inside a polled probe', () => eventually('x', 3_600_000, breakInvariant)],
    ['a check beside a timeout', () => together([waitInVain(), breakInvariant()])],
    ['an unknown error beside a timeout', () => together([waitInVain(), Promise.reject(new Error('two holders'))])],
    ['a wrapped check', explain(breakInvariant)],
    ['a check whose cleanup times out', () => breakInvariant().finally(waitInVain)],
    ['a check whose error is swallowed', () => breakInvariant().catch(() => undefined)],
  ])('is never repeated: %s', async (_, work) => {
    const lines = await summarize(suite([scenario('a', [work]), scenario('b')]));
    expect(events.join(', ')).toBe('up, a, down, up, b, down');
    expect(lines.slice(-2)).toEqual([expect.stringMatching(/^✗ a: .*two holders/s), '1 passed, 1 failed']);
  });
});

it('reports the time limits of a core scenario, and does not enforce them', async () => {
  const slow = async (): Promise<void> => {
    expectInTime('the outage', 2, 1);
    const answers = [false, false, true];
    await eventually('the drain', 0, () => Promise.resolve(answers.shift()), 0);
  };
  expect((await summarize(suite([scenario('core', [slow])]))).at(-1)).toBe('1 passed, 0 failed');
  expect(events).toEqual(['up', 'core', 'down']);
  expect(timings).toMatchObject([
    { what: 'the outage', ms: 2, limitMs: 1 },
    { what: 'the drain', limitMs: 0 },
  ]);
});

it('lists the seconds of every bring-up and attempt', async () => {
  const lines = await summarize(suite([scenario('a', [rejectWith(new OutOfTime('late'))])]));
  expect(lines.map((line) => line.replace(/ +\d+\.\d s +/, ' N s '))).toEqual([
    'bring-up of example N s ok',
    '  a N s out of time',
    'bring-up of example N s ok',
    '  a N s ok',
    'flaky: a: late',
    '1 passed, 0 failed',
  ]);
});
