import { describe, expect, it } from 'vitest';
import { planStages, STAGES } from './progress.js';

const plan = (names: string[], finished: string[]): string[] => planStages(names, finished).map(({ name }) => name);

describe(planStages.name, () => {
  it('runs every stage from empty hosts if none is named', () => {
    expect(plan([], ['pair'])).toEqual(STAGES.map(({ name }) => name));
  });

  it('runs the stages that a named stage builds on', () => {
    expect(plan(['fence-devices'], [])).toEqual(['pair', 'tie-breaker', 'fence-devices']);
  });

  it('continues after the finished stages', () => {
    expect(plan(['add-witness', 'fence-devices'], ['pair', 'tie-breaker'])).toEqual(['fence-devices', 'add-witness']);
  });

  it('starts from empty hosts to repeat a finished stage', () => {
    expect(plan(['tie-breaker'], ['pair', 'tie-breaker', 'fence-devices'])).toEqual(['pair', 'tie-breaker']);
  });

  it('names an unknown stage', () => {
    expect(() => plan(['power'], [])).toThrow('There is no stage power.');
  });
});
