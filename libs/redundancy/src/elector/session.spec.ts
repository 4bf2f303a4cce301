import { expect, it, onTestFinished, vi } from 'vitest';
import type { LeaseStore } from '../ports.js';
import { Session } from './session.js';

it('sends no second renewal to a slow arbiter until the lease is about to end', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const renew = vi.fn<LeaseStore['renew']>(() => new Promise(() => undefined));
  const store = { grant: () => Promise.resolve('1'), renew } as unknown as LeaseStore;
  const clock = {
    now: () => new Date(),
    monotonicMs: () => Date.now(),
    sleep: (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms)),
  };
  const session = await Session.open({ store, clock }, 28, () => undefined);
  await vi.advanceTimersByTimeAsync(22_000);
  expect(renew).toHaveBeenCalledTimes(1);
  await vi.advanceTimersByTimeAsync(2000);
  expect(renew).toHaveBeenCalledTimes(5);
  session.end();
});
