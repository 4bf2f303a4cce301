import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { readLedger, recordResult } from './ledger.mjs';
import { rankByAge } from './rank-by-age.mjs';
import { describeStatus } from './status.mjs';

const DAY_MS = 86_400_000;
const AGES = { new: { commits: 0, committedAtMs: 9 * DAY_MS }, old: { commits: 7, committedAtMs: 6 * DAY_MS } };
const history = { head: 'new', findAge: (commit) => AGES[commit.replace('-dirty', '')] };
const entry = (result, commit) => ({ result, commit, seconds: 5 });
const unitsOf = (...ids) => ids.map((id) => ({ id, tier: 'lab' }));

describe(recordResult.name, () => {
  let file;
  beforeEach(() => {
    const dir = mkdtempSync(join(tmpdir(), 'dtest-ledger-'));
    file = join(dir, 'ledger.json');
    return () => rmSync(dir, { recursive: true });
  });

  it("keeps one sorted line with each unit's last result, and forgets units that are gone", () => {
    for (const id of ['gone', 'b', 'a']) recordResult(file, id, entry('failed', 'old'), () => true);
    recordResult(file, 'b', entry('passed', 'new'), (id) => id !== 'gone');

    expect(readFileSync(file, 'utf8').split('\n')).toEqual([
      '{',
      '  "a": {"result":"failed","commit":"old","seconds":5},',
      '  "b": {"result":"passed","commit":"new","seconds":5}',
      '}',
      '',
    ]);
  });

  it('names a merge conflict instead of starting an empty ledger', () => {
    writeFileSync(file, '{\n<<<<<<< HEAD\n');
    expect(() => readLedger(file)).toThrow('After a merge conflict, keep either side.');
  });
});

describe(rankByAge.name, () => {
  it('puts failed units first, then those that never ran, then the oldest', () => {
    const ledger = {
      dirty: entry('passed', 'new-dirty'),
      recent: entry('passed', 'new'),
      old: entry('passed', 'old'),
      lost: entry('passed', 'rebased'),
      red: entry('failed', 'new'),
    };
    const ranked = rankByAge(unitsOf(...Object.keys(ledger), 'never'), ledger, { ...history, head: 'new-dirty' });
    expect(ranked.map(({ unit }) => unit.id)).toEqual(['red', 'never', 'lost', 'old', 'recent', 'dirty']);
  });
});

describe(describeStatus.name, () => {
  const ledger = { a: entry('passed', 'new'), b: entry('passed', 'old'), c: entry('failed', 'new') };
  const status = (...ids) => describeStatus(unitsOf(...ids), ledger, history, 10 * DAY_MS);

  it('names the red units, and ends with the totals and the age of the oldest result', () => {
    const { lines } = status('a', 'b', 'c', 'd');
    expect(lines[0]).toBe('red: c (new)');
    expect(lines.at(-1)).toBe(
      '4 units: 2 green, 1 red, 1 never run; the oldest result is of old, 7 commits and 4 days old',
    );
  });

  it('counts a stopped unit as never run', () => {
    const { lines, isGreen } = describeStatus(unitsOf('a'), { a: entry('stopped', 'new') }, history);
    expect([lines.at(-1), isGreen]).toEqual(['1 unit: 0 green, 0 red, 1 never run; there is no result yet', false]);
  });

  it('is green only if every unit has passed', () => {
    expect([status('a', 'b'), status('a', 'c'), status('a', 'd')].map(({ isGreen }) => isGreen)).toEqual([
      true,
      false,
      false,
    ]);
  });
});
