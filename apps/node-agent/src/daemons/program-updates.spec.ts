import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Log } from '../shared/log.js';
import { FakeClock } from '../testing/fake-clock.js';
import { ProgramUpdates } from './program-updates.js';
import type { RunningProgram } from './running-program.js';

const OUTDATED_PID = 7;

describe(ProgramUpdates.name, () => {
  const restartIfHarmless = vi.fn<RunningProgram['restartIfHarmless']>();
  let pid: number;
  let updates: ProgramUpdates;

  beforeEach(async () => {
    restartIfHarmless.mockReset();
    pid = OUTDATED_PID;
    updates = new ProgramUpdates({
      programs: () => Promise.resolve([{ name: 'etcd', pid, restartIfHarmless }]),
      isOutdated: (asked) => Promise.resolve(asked === OUTDATED_PID),
      clock: new FakeClock(),
      log: new Log('error', () => undefined, () => new Date()), // prettier-ignore
      onChange: () => undefined,
    });
    await updates.check();
  });

  it.each(['restarted', 'later'] as const)(
    'acts at the second check, and reports nothing after "%s"',
    async (outcome) => {
      expect(restartIfHarmless).not.toHaveBeenCalled();
      restartIfHarmless.mockResolvedValue(outcome);
      await updates.check();
      expect(restartIfHarmless).toHaveBeenCalledOnce();
      expect(updates.report()).toEqual([]);
    },
  );

  it('reports the remedy until the program has been restarted', async () => {
    restartIfHarmless.mockResolvedValue({ remedy: 'Add a witness.' });
    await updates.check();
    expect(updates.report()).toEqual([{ program: 'etcd', remedy: 'Add a witness.' }]);
    pid += 1;
    await updates.check();
    expect(updates.report()).toEqual([]);
  });

  it('reports a restart that failed', async () => {
    restartIfHarmless.mockRejectedValue(new Error('no majority'));
    await updates.check();
    expect(updates.report()[0]?.remedy).toContain('no majority');
  });
});
