import { describe, expect, it } from 'vitest';
import { isBackupDue } from './schedule.js';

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
