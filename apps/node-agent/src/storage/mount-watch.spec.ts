import { setImmediate as settle } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import type { MountedStore } from '#libs/contracts';
import type { MountAnswer, MountPort } from '#libs/host';
import { usedAt } from '#libs/storage';
import type { Log } from '../shared/log.js';
import { FakeClock } from '../testing/fake-clock.js';
import { MountWatch } from './mount-watch.js';
import { UsedStores } from './used-stores.js';

const SERVER = '10.0.0.6';

/** Starts a check of a store that does not reply until `answer` is called. */
function checkSilentStore(isFloating = true) {
  const clock = new FakeClock();
  const network = { isReached: false, isStalled: true, isStartingHere: false };
  let answer: (one: MountAnswer) => void;
  const reset = vi.fn();
  const mounts: Partial<MountPort> = {
    list: () => Promise.resolve([]),
    probe: () =>
      new Promise((resolve) => {
        answer = (one) => resolve(new Map([[usedAt('main'), one]]));
      }),
    // An attempt that gets no answer ends only at its timeout.
    reaches: () => (network.isReached ? Promise.resolve(true) : clock.sleep(2000).then(() => false)),
    resetStalledConnections: (server) => {
      const { isStalled } = network;
      if (isStalled) reset(server);
      network.isStalled = false;
      return Promise.resolve(isStalled);
    },
  };
  const log = { info: vi.fn() } as unknown as Log;
  const watch = new MountWatch({
    mounts: mounts as MountPort,
    seen: new UsedStores(clock),
    isStartingHere: () => network.isStartingHere,
    clock,
    log,
  });
  watch.setStores([{ id: '1', name: 'main', source: { kind: 'nfs', servers: [SERVER], isFloating } } as MountedStore]);
  void watch.check();
  const pass = async (seconds: number) => {
    for (let ms = 0; ms < seconds * 1000; ms += 100) {
      await settle();
      clock.pass(100);
    }
  };
  return { watch, network, reset, pass, answer: (one: MountAnswer) => answer(one) };
}

it('reconnects at once after the new holder of a store accepts connections', async () => {
  const { network, reset, pass } = checkSilentStore();
  await pass(2);
  expect(reset).not.toHaveBeenCalled();
  network.isReached = true;
  await pass(0.2);
  expect(reset.mock.calls).toEqual([[SERVER]]);
  await pass(3);
  expect(reset).toHaveBeenCalledOnce();
});

it('waits until its own server has started, because a packet that the gate drops is repeated a second later', async () => {
  const { network, reset, pass } = checkSilentStore();
  Object.assign(network, { isReached: true, isStartingHere: true });
  await pass(2);
  expect(reset).not.toHaveBeenCalled();
  network.isStartingHere = false;
  await pass(0.2);
  expect(reset).toHaveBeenCalledOnce();
});

it('keeps watching a working connection while the store hangs', async () => {
  const { network, reset, pass, answer } = checkSilentStore();
  Object.assign(network, { isReached: true, isStalled: false });
  answer({ kind: 'hung' });
  await pass(30);
  network.isStalled = true;
  await pass(1);
  expect(reset).toHaveBeenCalledOnce();
});

it.each(['has replied', 'is not replicated', 'is no longer watched'])(
  'does not reconnect to a store that %s',
  async (kind) => {
    const { watch, network, reset, pass, answer } = checkSilentStore(kind !== 'is not replicated');
    if (kind === 'has replied') answer({ kind: 'working', room: { totalBytes: 2, freeBytes: 1 } });
    if (kind === 'is no longer watched') await watch.stop();
    network.isReached = true;
    await pass(10);
    expect(reset).not.toHaveBeenCalled();
  },
);
