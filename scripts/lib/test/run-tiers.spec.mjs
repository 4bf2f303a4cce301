import { rmSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { logFile } from '../project.mjs';
import { countScenarios } from './counts.mjs';
import { runTiers } from './run-tiers.mjs';
import { renderSummary } from './summary.mjs';

const silent = { mark: () => undefined, say: () => undefined };
const used = new Set();

function tier(name, script, more = {}) {
  used.add(`spec-${name}`);
  return { name: `spec-${name}`, command: ['sh', '-c', script], timeoutMinutes: 10, ...more };
}

const summarise = async (tiers, options) =>
  renderSummary(await runTiers(tiers, silent, options), {}, 0).map((line) => line.replace(/ +([\d.]+ s)? +/g, ' '));

afterAll(() => {
  for (const name of used) rmSync(logFile(`test-${name}`), { force: true });
});

describe(runTiers.name, () => {
  it('stops the other lane and all later tiers when a tier fails', async () => {
    const tiers = [
      tier('slow', 'sleep 500', { lane: 'one' }),
      tier('red', 'exit 1', { lane: 'other' }),
      tier('late', 'true', { lane: 'other' }),
    ];
    expect(await summarise(tiers)).toEqual(['spec-red 0 passed, 1 failed', '0 s in all', '0 passed, 1 failed']);
  });

  it('continues after a failure with --keep-going', async () => {
    const tiers = [tier('red', 'false'), tier('late', 'true')];
    expect((await summarise(tiers, { keepsGoing: true })).at(-1)).toBe('1 passed, 1 failed');
  });

  it('lists flaky scenarios before the totals', async () => {
    const script = 'echo "flaky: drain: not within 5 s"; echo "3 passed, 0 failed"';
    expect((await summarise([tier('lab', script, { count: countScenarios })])).slice(1)).toEqual([
      'flaky: drain: not within 5 s',
      '0 s in all',
      '3 passed, 0 failed',
    ]);
  });

  it.each([
    ['prints no totals', 'true', '0 passed, 1 failed'],
    ['prints green totals but exits with an error', 'echo "3 passed, 0 failed"; exit 1', '3 passed, 1 failed'],
    ['prints red totals but exits with 0', 'echo "3 passed, 2 failed"', '3 passed, 2 failed'],
  ])('fails a tier that %s', async (_, script, totals) => {
    expect((await summarise([tier('lab', script, { count: countScenarios })])).at(-1)).toBe(totals);
  });
});

describe(renderSummary.name, () => {
  it('names the tiers and units that did not run, before the totals', () => {
    const red = { name: 'lint', seconds: 1, passed: 0, failed: 1, skipped: 0, flaky: [] };
    const lines = renderSummary([red], { stopped: ['unit'], left: ['lab:drain (about 4 min)'] }, 0);
    expect(lines.slice(1).map((line) => line.replace(/ +/g, ' '))).toEqual([
      'unit stopped a quick tier failed',
      'not run: lab:drain (about 4 min)',
      '0 s in all',
      '0 passed, 1 failed',
    ]);
  });
});
