import { beforeEach, describe, expect, it } from 'vitest';
import type { FailoverSection } from '#libs/contracts';
import { systemClock } from '../../shared/clock.js';
import { sharedIps } from '../../testing/shared-ips.js';
import { RouterCheck } from './router-check.js';

const ADDRESS = '10.0.0.100';

describe(RouterCheck.name, () => {
  let failover: FailoverSection;
  let state: 'elsewhere' | 'delivered' | 'undelivered' | 'contested' | 'no pings';
  let file: string | null;
  let nowMs = 0;
  let check: RouterCheck;

  async function start(): Promise<void> {
    const answer = () => ({
      address: ADDRESS,
      router: '10.0.0.1',
      isDelivered: state === 'delivered',
      isContested: state === 'contested',
    });
    check = new RouterCheck({
      sections: () => ({ failover }),
      held: () => (state === 'elsewhere' ? [] : [{ address: ADDRESS, port: 'eth0' }]),
      probe: { probeFirst: () => Promise.resolve(state === 'no pings' ? null : answer()) },
      directory: {
        read: () => Promise.resolve(file),
        write: (_name, text) => {
          file = text;
          return Promise.resolve();
        },
      },
      clock: { ...systemClock, monotonicMs: () => nowMs },
      onChange: () => undefined,
    });
    await check.load();
  }

  async function goThrough(...states: (typeof state)[]): Promise<unknown> {
    for (state of states) {
      nowMs += 60_000;
      await check.runIfDue();
    }
    return check.report()?.results[0];
  }

  beforeEach(async () => {
    [failover, file] = [{ ...sharedIps(), doubtfulAddresses: [ADDRESS] }, 'damaged'];
    await start();
  });

  it('is pending from the arrival of an address until its check', async () => {
    state = 'delivered';
    expect(check.report()?.isPending).toBe(true);
    await check.runIfDue();
    expect(check.report()?.isPending).toBe(false);
  });

  it.each(['delivered', 'undelivered'] as const)('remembers "%s" after a move and a restart', async (result) => {
    await goThrough(result);
    await start();
    expect(await goThrough('elsewhere')).toMatchObject({ isHeld: false, hasFollowedMove: result === 'delivered' });
  });

  it('takes no route that was changed by hand as proof', async () => {
    expect(await goThrough('undelivered', 'delivered')).toMatchObject({ isDelivered: true, hasFollowedMove: false });
    expect(await goThrough('elsewhere', 'delivered')).toMatchObject({ hasFollowedMove: true });
  });

  it('forgets a failure in a split brain, and one that it cannot check again', async () => {
    expect(await goThrough('contested')).toMatchObject({ isDelivered: false });
    expect(await goThrough('elsewhere')).toBeUndefined();
    expect(await goThrough('undelivered', 'elsewhere', 'no pings')).toBeUndefined();
  });

  it('forgets an address that is no longer checked', async () => {
    await goThrough('undelivered');
    failover = sharedIps();
    expect(await goThrough('undelivered')).toBeUndefined();
  });
});
