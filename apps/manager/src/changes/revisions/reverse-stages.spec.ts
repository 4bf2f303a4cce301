import { describe, expect, it } from 'vitest';
import type { ObjectPair } from '../model/revision.js';
import { reverseStages } from './reverse-stages.js';

const pair = (before: ObjectPair['before'], after: ObjectPair['after']): ObjectPair => ({
  type: 'real-server',
  id: 'S',
  name: '192.0.2.21:80',
  before,
  after,
});
const presentAs = (body: ObjectPair['after']) => new Map(body === null ? [] : [['real-server/S', body]]);
const [ENABLED, DRAINING] = [
  { state: 'enabled', weight: 1 },
  { state: 'drain', weight: 1 },
];

describe(reverseStages.name, () => {
  it('brings a server that was drained and then deleted back enabled', () => {
    expect(reverseStages([[pair(DRAINING, null)], [pair(ENABLED, DRAINING)]], presentAs(null))).toEqual([
      pair(ENABLED, null),
    ]);
  });

  it('keeps what somebody else changed between the stages', () => {
    const stages = [[pair({ ...DRAINING, weight: 9 }, null)], [pair(ENABLED, DRAINING)]];
    expect(reverseStages(stages, presentAs(null))).toEqual([pair({ ...ENABLED, weight: 9 }, null)]);
  });

  it('does not bring back what somebody else deleted between the stages', () => {
    expect(reverseStages([[], [pair(ENABLED, DRAINING)]], presentAs(null))).toEqual([]);
  });

  it('deletes what the first stage created', () => {
    expect(reverseStages([[pair(DRAINING, ENABLED)], [pair(null, DRAINING)]], presentAs(ENABLED))).toEqual([
      pair(null, ENABLED),
    ]);
  });

  it('finds nothing to do if the stages cancel each other out', () => {
    expect(reverseStages([[pair(DRAINING, ENABLED)], [pair(ENABLED, DRAINING)]], presentAs(ENABLED))).toEqual([]);
  });
});
