import { expect, it } from 'vitest';
import { systemClock } from '../../shared/clock.js';
import { saveDatabasesFirst } from './databases-first.js';

const fastClock = { sleep: (ms: number, signal?: AbortSignal) => systemClock.sleep(ms / 60_000, signal) };

it.each([
  ['after quick databases', systemClock, ['databases', 'stores']],
  ['without waiting for slow databases', fastClock, ['stores', 'databases']],
])('saves the stores %s', async (_name, clock, order) => {
  const saved: string[] = [];
  await saveDatabasesFirst(
    clock,
    () => systemClock.sleep(200).then(() => void saved.push('databases')),
    () => Promise.resolve(void saved.push('stores')),
  );
  expect(saved).toEqual(order);
});
