import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { MachineState } from '#libs/contracts';
import type { PartWarning } from '../machine-state/part.js';
import { PendingEffects } from '../machine-state/pending-effects.js';
import type { ReconcilerState } from '../machine-state/reconciler.js';
import { FakeClock } from '../testing/fake-clock.js';
import { documentOf } from '../testing/machine-rig.js';
import { applyDocument } from './apply-document.js';

const withDns = (revision: number) => documentOf(revision, { sections: { dns: { zones: [], transfers: null } } });
const broken: PartWarning = { message: 'Knot is not installed.', selectSettings: ({ dns }) => dns };
const starting: PartWarning = { ...broken, message: 'Knot is starting.', isPending: true };

function startApplying(before: MachineState, found: Partial<ReconcilerState>, isReloading = false) {
  const clock = new FakeClock();
  const state = {
    appliedRevision: 2,
    applied: {},
    failures: [],
    serviceFailures: [],
    warnings: [],
    steps: [],
    ...found,
  };
  const reconciler = { state: () => state, wake: () => Promise.resolve(state) };
  const effects = new PendingEffects(clock);
  if (isReloading) effects.expect('nginx hangs.', () => false, { isReload: true });
  const answer = applyDocument({ reconciler, effects }, before, withDns(2), () => undefined);
  const answerAfter = async (ms: number) => {
    await setImmediate();
    clock.pass(ms);
    return Promise.race([answer.then(({ pending = [] }) => pending), setImmediate('no answer')]);
  };
  return { state, answer, answerAfter };
}

describe(applyDocument.name, () => {
  it('answers at once with a warning that needs the admin', async () => {
    expect(await startApplying(documentOf(1), { warnings: [broken] }).answerAfter(0)).toEqual([broken.message]);
  });

  it('names the failure that made it fail', async () => {
    const failures = [{ subject: 'dns', message: 'Knot refused a zone.' }];
    const { answer } = startApplying(documentOf(1), { failures });
    await expect(answer).rejects.toMatchObject({ result: { failures, failedSubject: 'dns' } });
  });

  it('neither delays nor warns a change of other settings', async () => {
    expect(await startApplying(withDns(1), { warnings: [broken, starting] }).answerAfter(0)).toEqual([]);
  });

  it.each([
    ['works', []],
    ['has failed', [broken]],
  ])('waits until a server that is starting %s', async (_outcome, warnings) => {
    const { state, answerAfter } = startApplying(documentOf(1), { warnings: [starting] });
    expect(await answerAfter(5000)).toBe('no answer');
    state.warnings = warnings;
    expect(await answerAfter(1000)).toEqual(warnings.map(({ message }) => message));
  });

  it('says once that a server is still starting at the time limit', async () => {
    const { answerAfter } = startApplying(documentOf(1), { warnings: [starting] });
    expect(await answerAfter(21_000)).toEqual([starting.message]);
  });

  it('fails if a server still has its former configuration at the time limit', async () => {
    const { answerAfter } = startApplying(documentOf(1), {}, true);
    await expect(answerAfter(61_000)).rejects.toThrow('nginx hangs. Clients still get the former state.');
  });

  it('fails if a server has refused the change, but not if it has refused another one', async () => {
    const warnings = [{ ...broken, message: 'Knot has refused the zone.', isRefusal: true }];
    await expect(startApplying(documentOf(1), { warnings }).answer).rejects.toThrow('Knot has refused the zone.');
    expect(await startApplying(withDns(1), { warnings }).answerAfter(0)).toEqual([]);
  });

  it('fails for a failure of the change', async () => {
    const { answer } = startApplying(documentOf(1), { failures: [{ subject: 'nginx', message: 'It refused.' }] });
    await expect(answer).rejects.toThrow('nginx: It refused.');
  });
});
