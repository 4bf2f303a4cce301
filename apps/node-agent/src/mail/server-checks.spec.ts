import { setImmediate as settle } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import type { MailPaths } from '#libs/mail';
import { FakeClock } from '../testing/fake-clock.js';
import { ServerChecks } from './server-checks.js';

it('reports a program within 15 seconds of its last answer, but not after one missed check', async () => {
  const clock = new FakeClock();
  const checks = new ServerChecks({} as MailPaths, clock, () => Promise.resolve());
  vi.spyOn(checks, 'isAnswering').mockImplementation(() => clock.sleep(5000).then(() => false));
  checks.noteAnswer('rspamd');
  while (checks.check('rspamd') === null && clock.monotonicMs() < 60_000) {
    clock.pass(500);
    await settle();
  }
  expect(clock.monotonicMs()).toBeGreaterThan(10_000);
  expect(clock.monotonicMs()).toBeLessThanOrEqual(15_000);
});
