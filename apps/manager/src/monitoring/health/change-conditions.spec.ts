import { expect, it, onTestFinished, vi } from 'vitest';
import { RunningChanges } from '../../platform/database/running-changes.js';
import { judgeChanges } from './change-conditions.js';

it('stays degraded between slow changes, until a change is quick or none has come for a while', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const changes = new RunningChanges();
  const countProblems = () => judgeChanges(null, changes).length;
  const counts: number[] = [];
  for (const ms of [6000, 6000, 6000, 100, 6000, 6000, 6000]) {
    await changes.track(() => vi.advanceTimersByTimeAsync(ms));
    counts.push(countProblems());
  }
  vi.advanceTimersByTime(21_000);
  expect([...counts, countProblems()]).toEqual([0, 0, 1, 0, 0, 0, 1, 0]);
});
