import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runProgram, selectByName, UnitRunner } from './runner.js';

const FIRST = { name: 'first', about: 'passes' };
const SECOND = { name: 'second', about: 'fails' };
let lines: unknown[];
let directory: string;

beforeEach(() => {
  lines = [];
  for (const stream of ['log', 'error'] as const)
    vi.spyOn(console, stream).mockImplementation((line) => lines.push(line));
  directory = mkdtempSync(join(tmpdir(), 'dtest-runner-'));
  vi.stubEnv('DIRECTORATE_RESULTS_FILE', join(directory, 'results'));
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true });
});

describe(runProgram.name, () => {
  const units = [FIRST, SECOND];
  const program = {
    usage: 'usage: run.js TOUR…',
    units,
    select: (names: readonly string[]) => selectByName('tour', units, names),
    run: (selected: typeof units) => {
      lines.push(...selected);
      return Promise.resolve(1);
    },
  };

  it.each([
    [['second', 'first'], 1, [SECOND, FIRST]],
    [['list'], 0, ['first                passes', 'second               fails']],
    [['first', 'third'], 2, ['There is no tour third. Choose from first, second.\nusage: run.js TOUR…']],
  ])('answers the arguments %j with the status %i', async (args, status, output) => {
    expect(await runProgram(program, args)).toBe(status);
    expect(lines).toEqual(output);
  });
});

describe(UnitRunner.name, () => {
  it('records each unit, and counts a failure outside the units without recording it', async () => {
    const runner = new UnitRunner('manual');
    expect(await runner.run(FIRST, () => Promise.resolve(), 'abc123')).toBe(true);
    expect(runner.printSummary()).toBe(0);
    expect(await runner.run(SECOND, () => Promise.reject(new Error('wrong answer')))).toBe(false);
    runner.addFailure('setup', 'no disk');
    expect(runner.printSummary()).toBe(1);
    expect(lines.slice(-3)).toEqual([
      expect.stringContaining('wrong answer'),
      '✗ setup: no disk',
      '1 passed, 2 failed',
    ]);
    const records = readFileSync(join(directory, 'results'), 'utf8').trim().split('\n');
    expect(records.map((line): unknown => JSON.parse(line))).toMatchObject([
      { id: 'manual:first', hasPassed: true, commit: 'abc123' },
      { id: 'manual:second', hasPassed: false },
    ]);
  });
});
