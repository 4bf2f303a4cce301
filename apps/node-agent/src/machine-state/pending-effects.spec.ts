import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { FakeClock } from '../testing/fake-clock.js';
import { PendingEffects } from './pending-effects.js';

describe(PendingEffects.name, () => {
  const clock = new FakeClock();
  const advance = async (ms: number) => {
    await setImmediate();
    clock.pass(ms);
    await setImmediate();
  };

  it('waits until the effect has come, also after a check that failed', async () => {
    const effects = new PendingEffects(clock);
    let isUp = false;
    let answer: unknown;
    effects.expect('It is starting.', () => isUp || Promise.reject(new Error('ECONNREFUSED')));
    void effects.waitForAll().then((delays) => (answer = delays));
    await advance(5000);
    expect(answer).toBeUndefined();
    isUp = true;
    await advance(1000);
    expect(answer).toEqual([]);
  });

  it('names an effect that does not come, and then lets it hold up no other change', async () => {
    const effects = new PendingEffects(clock);
    effects.expect('It hangs.', (timeout) => clock.sleep(3_600_000, timeout).then(() => false));
    effects.expect('It is starting.', () => true);
    const answer = effects.waitForAll();
    await advance(21_000);
    expect(await answer).toEqual([{ message: 'It hangs.', isReload: false }]);
    expect(await effects.waitForAll()).toEqual([]);
  });
});
