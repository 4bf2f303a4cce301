import { expect, it } from 'vitest';
import type { Move } from '../../model/orders.js';
import type { RolesSnapshot } from '../status/roles-snapshot.js';
import { awaitsRouterCheck } from './judge-move.js';

const now = new Date('2027-01-01T12:00:00Z');
const move = { to: { nodeId: 'regular' }, orderedAt: now.toISOString() } as Move;

function snapshotWith(address: string, isHeld: boolean) {
  const observe = (results: object[]) => ({
    observedAt: now,
    report: { routerCheck: { isPending: false, results } },
  });
  const observations = new Map([
    ['regular', observe([{ address: '10.0.0.200', isHeld: true, isDelivered: true }])],
    ['standby', observe([{ address, isHeld, isDelivered: false }])],
  ]);
  return { now, observations } as unknown as RolesSnapshot;
}

it.each([
  ['waits while the former holder still reports the address as its own', '10.0.0.200', true, true],
  ['ends once the former holder has reported the move', '10.0.0.200', false, false],
  ['does not wait for the address of another role', '10.0.0.201', true, false],
])('a drill %s', (_title, address, isHeld, waits) => {
  expect(awaitsRouterCheck(snapshotWith(address, isHeld), move, ['10.0.0.200'])).toBe(waits);
});
