import { describe, expect, it } from 'vitest';
import { findDueWork, isBackupDue } from './schedule.js';

/** Times are in the local time zone of the host, like the backup time setting. */
const at = (text: string): Date => new Date(`2026-12-${text}:00`);

describe(isBackupDue.name, () => {
  it.each([
    ['21T10:00', null, true],
    ['21T10:00', { begunAt: '21T02:31', isGood: true }, false],
    ['22T02:29', { begunAt: '21T02:31', isGood: true }, false],
    ['22T02:30', { begunAt: '21T02:31', isGood: true }, true],
    ['22T09:00', { begunAt: '21T23:00', isGood: true }, true],
    ['21T03:00', { begunAt: '21T02:31', isGood: false }, false],
    ['21T03:31', { begunAt: '21T02:31', isGood: false }, true],
    ['20T03:00', { begunAt: '21T02:31', isGood: false }, true],
  ])('at %s after %o: %s', (now, last, isDue) => {
    const former = last === null ? null : { ...last, begunAt: at(last.begunAt).toISOString() };
    expect(isBackupDue(at(now), 150, former)).toBe(isDue);
  });
});

describe(findDueWork.name, () => {
  const last = { begunAt: '2026-12-20T02:30', isGood: true, goodAt: null, detail: '' };
  const pruneFailure = { at: '2026-12-20T04:00', reason: 'locked' };

  it.each([
    ['20T03:00', {}, '19T03:30', null, null],
    ['20T03:30', {}, '19T03:30', null, 'verification'],
    ['20T12:00', {}, '20T03:30', null, null],
    ['20T12:00', {}, '20T03:30', 'unreachable', 'verification'],
    ['20T05:00', { pruneFailure }, '20T03:30', null, 'prune'],
    ['21T02:30', { pruneFailure }, '19T03:30', null, 'backup'],
  ])('at %s with %o, after the verification of %s (%s): %s', (now, change, begunAt, failure, expected) => {
    const verification = { begunAt: `2026-12-${begunAt}`, failure };
    expect(findDueWork(new Date(`2026-12-${now}`), 150, { ...last, ...change }, verification)).toBe(expected);
  });
});
