import { describe, expect, it } from 'vitest';
import { advance, describeEnd, planSteps, type StepOutcome } from './restore-course.js';
import type { RestoreProgress, RestoreTerms } from './site-restore.js';

const WHOLE: RestoreTerms = {
  site: 'shop',
  backup: '2026-12-20',
  requestedAt: '2026-12-21T00:00:00Z',
  files: {},
  databases: { serviceId: 'main', ids: ['1'], names: ['shop_wp'] },
  settings: null,
  mail: null,
  isUndo: false,
  isByOwner: false,
  mayKeepCopies: true,
  discardsDamaged: false,
};
const KINDS = {
  'a whole site': WHOLE,
  files: { ...WHOLE, databases: null },
  paths: { ...WHOLE, files: { paths: ['html/a'] }, databases: null },
  databases: { ...WHOLE, files: null },
};
/** A step can be lost before it has had its effect, or afterwards. */
const FATES = ['works', 'fails', 'is cut off'] as const;

/** Plays the nodes. The digits of `fates` in base 3 decide the first steps, and all later ones work. */
function play(terms: RestoreTerms, fates: number) {
  const site = { files: 'old', databases: 'old', isHeld: false, wasServedMixed: false };
  const newest = { files: 'old', databases: 'old' };
  let progress: RestoreProgress = { steps: planSteps(terms), notes: [], warnings: [] };
  for (let left = fates; progress.steps.length > 0; left = Math.floor(left / 3)) {
    const [step] = progress.steps;
    const fate = step === 'release' ? 'works' : FATES[left % 3];
    if (step === 'hold' || step === 'release') site.isHeld = step === 'hold';
    if (fate !== 'fails' && (step === 'switch' || step === 'undo')) site.files = step === 'switch' ? 'new' : 'old';
    if (fate !== 'fails' && step === 'load') site.databases = 'new';
    for (const part of ['files', 'databases'] as const)
      if (fate === 'works' && step?.endsWith(`save-${part}`) === true) newest[part] = site[part];
    if (terms.files && terms.databases) site.wasServedMixed ||= !site.isHeld && site.files !== site.databases;
    const outcome: StepOutcome =
      fate === 'works' ? { result: { wasLoaded: site.databases === 'new' } } : { error: 'Lost.' };
    progress = advance(terms, progress, site.isHeld, outcome);
  }
  return { site, newest, progress };
}

describe('the course of a restore', () => {
  it.each(Object.entries(KINDS))('changes all of %s or nothing, and says which, whatever fails', (_name, terms) => {
    const ends = new Set<boolean>();
    for (let fates = 0; fates < 3 ** 8; fates++) {
      const { site, progress } = play(terms, fates);
      const isRestored = !describeEnd(terms, progress).startsWith('Nothing was restored');
      const expected = (part: unknown): string => (part && isRestored ? 'new' : 'old');
      const whole = {
        files: expected(terms.files),
        databases: expected(terms.databases),
        isHeld: false,
        wasServedMixed: false,
      };
      expect(JSON.stringify([fates, site, progress.error === undefined])).toBe(
        JSON.stringify([fates, whole, isRestored]),
      );
      ends.add(isRestored);
    }
    expect(ends.size).toBe(2);
  });

  it.each(Object.entries(KINDS))('leaves the restored data of %s in the newest backup, or warns', (_name, terms) => {
    for (let fates = 0; fates < 3 ** 10; fates += 7) {
      const { site, newest, progress } = play(terms, fates);
      const isCurrent = newest.files === site.files && newest.databases === site.databases;
      expect(isCurrent || progress.warnings.join().includes('a recovery'), `${fates}`).toBe(true);
    }
  });
});
