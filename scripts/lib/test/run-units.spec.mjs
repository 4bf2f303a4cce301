import { rmSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { logFile } from '../project.mjs';
import { runUnits } from './run-units.mjs';

/** Plays a test program. The name of each unit says what it does. */
const PROGRAM = `report() { echo "{\\"id\\":\\"$1\\",\\"hasPassed\\":$2,\\"seconds\\":1}" >>"$DIRECTORATE_RESULTS_FILE"; }
status=0
for name; do case $name in
  pass*) report $name true ;;
  fail*) report $name false; status=1 ;;
  crash) exit 1 ;;
  leak) report $name true; status=1 ;;
  hang) trap 'report hang false; exit 1' TERM; sleep 500 & wait ;;
esac; done
exit $status`;
const TIER = { command: ['sh', '-c', PROGRAM, 'sh'], timeoutMinutes: 10, setupSeconds: 0, typicalSeconds: 10 };
const GROUPS = ['spec-one', 'spec-two'];

/** Runs the names of each list as one group. */
async function run(lists, { stopsAfter, seconds = 1000, overtime = 0 } = {}) {
  const units = lists.flatMap((names, place) => names.map((id) => ({ id, name: id, group: GROUPS[place], needs: [] })));
  const stop = new AbortController();
  const recorded = {};
  const { results, left } = await runUnits(
    units.map((unit) => ({ unit, isUrgent: false })),
    {
      listUnits: () => Promise.resolve(units),
      findTier: () => TIER,
      prepareTier: () => Promise.resolve(),
      ledger: {},
      onResult({ id, hasPassed }) {
        recorded[id] = hasPassed;
        if (id === stopsAfter) setTimeout(() => stop.abort(), 0);
      },
      secondsLeft: () => seconds - 10 * Object.keys(recorded).length - (stop.signal.aborted ? overtime : 0),
      onOverrun: ({ id }, took) => (recorded[id] = `stopped after ${took} s`),
      signal: stop.signal,
      steps: { mark: () => undefined, say: () => undefined },
    },
  );
  return { recorded, left: left.map(({ id }) => id), failed: results.reduce((sum, { failed }) => sum + failed, 0) };
}

afterAll(() => {
  for (const name of GROUPS) rmSync(logFile(`test-${name}`), { force: true });
});

describe(runUnits.name, () => {
  it('records each unit, and continues after a failure', async () => {
    expect(await run([['fail', 'pass-1'], ['pass-2']])).toEqual({
      recorded: { fail: false, 'pass-1': true, 'pass-2': true },
      left: [],
      failed: 1,
    });
  });

  it('keeps the results so far when it is stopped, and does not blame the unit that was running', async () => {
    expect(await run([['fail', 'pass-1', 'hang'], ['pass-2']], { stopsAfter: 'pass-1' })).toEqual({
      recorded: { fail: false, 'pass-1': true },
      left: ['hang', 'pass-2'],
      failed: 1,
    });
  });

  it('notes how long a unit has run if the time limit ends it later than it should have ended', async () => {
    const { recorded } = await run([['pass', 'hang']], { stopsAfter: 'pass', overtime: 60 });
    expect(recorded).toEqual({ pass: true, hang: 'stopped after 60 s' });
  });

  it('starts no unit that would end after the time limit', async () => {
    expect(await run([['pass-1', 'pass-2'], ['pass-3']], { seconds: 25 })).toMatchObject({
      left: ['pass-3'],
      failed: 0,
    });
  });

  it('blames a crash on the units that had not ended', async () => {
    expect((await run([['pass-1', 'crash', 'pass-2']])).recorded).toEqual({
      'pass-1': true,
      crash: false,
      'pass-2': false,
    });
  });

  it('leaves no unit green if the program fails although all have passed', async () => {
    expect((await run([['pass', 'leak']])).recorded).toEqual({ pass: false, leak: false });
  });

  it('does not count a unit as passed that reports nothing', async () => {
    expect(await run([['silent']])).toEqual({ recorded: {}, left: ['silent'], failed: 0 });
  });
});
