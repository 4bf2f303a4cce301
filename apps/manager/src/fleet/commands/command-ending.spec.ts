import { describe, expect, it } from 'vitest';
import { COMMAND_TYPES } from '#libs/contracts';
import { endingOf, failureOf, isResent } from './command-ending.js';

const times = { startedAt: '2026-11-21T10:00:00.000Z', finishedAt: '2026-11-21T10:00:01.500Z', repeated: false };

describe(endingOf.name, () => {
  it('reports how long a successful command took', () => {
    expect(endingOf({ ...times, outcome: 'succeeded', error: null })).toEqual({
      isGood: true,
      detail: 'Done in 1.5 s.',
    });
  });

  it.each(['failed', 'refused', 'interrupted'] as const)('returns the node’s own error for %s', (outcome) => {
    const ending = endingOf({ ...times, outcome, error: { code: 'command-failed', message: 'RTNETLINK answers: no' } });
    expect(ending).toEqual({ isGood: false, detail: 'RTNETLINK answers: no' });
    expect(endingOf({ ...times, outcome, error: null }).detail).toContain(outcome);
  });
});

describe(failureOf.name, () => {
  it('names the node and keeps the error code', () => {
    const error = { code: 'unsupported-by-kernel', message: 'no ip_vs' };
    expect(
      failureOf({ machineName: 'director-1', type: 'machine-state.apply' }, { outcome: 'failed', error }),
    ).toMatchObject({
      code: 'unsupported-by-kernel',
      message: 'director-1: no ip_vs',
    });
  });

  it('promises a retry only for the configuration', () => {
    const retried = COMMAND_TYPES.filter((type) =>
      failureOf({ machineName: 'node-1', type }, { outcome: 'failed', error: null }).hint?.includes('keeps retrying'),
    );
    expect(retried).toEqual(['machine-state.apply']);
  });

  it('states clearly when it is unknown whether the command took effect', () => {
    expect(
      failureOf({ machineName: 'node-1', type: 'service.control' }, { outcome: 'interrupted', error: null }),
    ).toMatchObject({
      code: 'interrupted',
      hint: expect.stringContaining('may or may not have taken effect') as string,
    });
  });
});

describe(isResent.name, () => {
  it('matches only a refusal for a stale epoch', () => {
    expect(isResent({ outcome: 'refused', error: { code: 'stale-epoch', message: '' } })).toBe(true);
    expect(isResent({ outcome: 'failed', error: { code: 'stale-epoch', message: '' } })).toBe(false);
    expect(isResent({ outcome: 'refused', error: null })).toBe(false);
  });
});

it("keeps the agent's text for the owner of a site, and has none if the agent sends none", () => {
  const command = { machineName: 'node-1', type: 'backup.restore' } as const;
  const failed = { outcome: 'failed', error: { code: 'capacity', message: 'The store is full.' } } as const;
  expect(failureOf(command, { ...failed, result: { forOwner: 'No space.' } }).forOwner).toBe('No space.');
  expect(failureOf(command, { ...failed, result: null })).not.toHaveProperty('forOwner');
});
