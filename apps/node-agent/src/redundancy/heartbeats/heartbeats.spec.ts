import { expect, it, vi } from 'vitest';
import { FakeClock } from '../../testing/fake-clock.js';
import { Heartbeats } from './heartbeats.js';

it('reports each path separately, silence at the second miss, and nothing for removed nodes', async () => {
  const [clock, onChange, cut] = [new FakeClock(), vi.fn<() => void>(), new Set<string>()];
  const probe = ({ address }: { address: string }): Promise<boolean> =>
    cut.has(address) ? Promise.reject(new Error('ETIMEDOUT')) : Promise.resolve(true);
  const heartbeats = new Heartbeats([{ kind: 'icmp', everyMs: 1000, probe }], clock, onChange);
  const peer = { machineId: 'b', addresses: ['10.0.0.2', '10.0.1.2'] };
  const heardAfter = async (ms: number): Promise<boolean[]> => {
    clock.pass(ms);
    await heartbeats.beat([peer, peer]);
    return heartbeats.report().map(({ isHeard }) => isHeard);
  };
  expect(await heardAfter(0)).toEqual([true, true]);
  cut.add('10.0.1.2');
  expect(await heardAfter(500)).toEqual([true, true]);
  expect(await heardAfter(500)).toEqual([true, true]);
  expect(await heardAfter(1)).toEqual([true, false]);
  cut.clear();
  expect(await heardAfter(1000)).toEqual([true, true]);
  expect(onChange).toHaveBeenCalledTimes(4);
  await heartbeats.beat([]);
  expect(heartbeats.report()).toEqual([]);
});
