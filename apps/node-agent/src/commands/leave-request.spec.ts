import { describe, expect, it } from 'vitest';
import { createSkippingClock } from '../testing/skipping-clock.js';
import { LeaveRequest, type LeaveRequestOptions } from './leave-request.js';

function createNode() {
  const node = { isMember: true, clock: createSkippingClock() };
  const request = new LeaveRequest({
    identity: { member: () => (node.isMember ? { machineId: 'node-1' } : null) },
    copyCheck: { reason: () => null },
    queue: () => ({ status: () => ({ isConnected: true }), read: () => Promise.resolve(null) }),
    wakeReporter: () => undefined,
    clock: node.clock,
  } as unknown as LeaveRequestOptions);
  return Object.assign(node, { request });
}

describe(LeaveRequest.name, () => {
  it('is reported for as long as the command waits', async () => {
    const { request, clock } = createNode();
    const id = request.submit();
    for (let seconds = 0; seconds < 120; seconds += 1) {
      clock.skip(1000);
      await request.progress();
    }
    expect(request.current()).toBe(id);
  });

  it('is not reported to the next cluster that the host joins', async () => {
    const node = createNode();
    node.request.submit();
    node.isMember = false;
    expect(await node.request.progress()).toEqual({ state: 'gone' });
    node.isMember = true;
    expect(node.request.current()).toBeNull();
  });

  it('ends when the command was interrupted, and the next command makes a new one', () => {
    const { request, clock } = createNode();
    const id = request.submit();
    clock.skip(60_000);
    expect(request.current()).toBeNull();
    expect(request.submit()).not.toBe(id);
  });
});
