import { once } from 'node:events';
import { expect, it, vi } from 'vitest';
import { FakeClock } from '../../testing/fake-clock.js';
import { runDumpQueue } from './dump-queue.js';

it('saves the other sites while a dump spins, and stops that dump in the end', async () => {
  const clock = new FakeClock();
  const steps: string[] = [];
  const running = runDumpQueue({
    clock,
    sites: [['spinning'], ['blog']],
    stallMs: 600_000,
    measureBytes: () => Promise.resolve(0),
    dump: async (name, signal) => {
      if (name === 'spinning') await once(signal, 'abort');
      steps.push(signal.aborted ? String(signal.reason) : name);
    },
    flush: () => Promise.resolve(void steps.push('saved')),
    waitForFlush: () => Promise.resolve(),
  });
  await vi.waitUntil(() => clock.sleeping > 0);
  clock.pass(2000);
  await expect.poll(() => steps).toEqual(['blog', 'saved']);
  clock.pass(600_000);
  await running;
  expect(steps[2]).toContain('no progress for 10 minutes');
});
