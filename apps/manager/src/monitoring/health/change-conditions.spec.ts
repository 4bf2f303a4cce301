import { expect, it, onTestFinished, vi } from 'vitest';
import { RunningChanges } from '../../platform/database/running-changes.js';
import { judgeChanges } from './change-conditions.js';

it('stays degraded between slow changes, also if quick ones come in between', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const changes = new RunningChanges();
  const countProblems = () => judgeChanges(null, changes).length;
  const counts: number[] = [];
  for (const ms of [26_000, 8000, 100, 14_000, 100]) {
    await changes.track(() => vi.advanceTimersByTimeAsync(ms));
    counts.push(countProblems());
  }
  expect(counts).toEqual([0, 0, 0, 1, 1]);
  vi.advanceTimersByTime(27_000);
  expect(countProblems()).toBe(1);
  vi.advanceTimersByTime(1000);
  expect(countProblems()).toBe(0);
});
