import { describe, expect, it } from 'vitest';
import type { MachineReport } from '#libs/contracts';
import { excuseHandover } from './handovers.js';

const order = { nodeId: 'B', name: 'db-2', isDrill: false, operationId: 'O' };

function successor(ageSeconds: number, observed: object) {
  const own = { id: 'R', state: 'starting', since: new Date(0).toISOString(), trouble: null, ...observed };
  return { id: 'B', report: { at: new Date(ageSeconds * 1000).toISOString(), writerRoles: [own] } as MachineReport };
}

const down = { state: 'down', reason: 'why' } as const;
const role = { id: 'R', name: 'database-main', state: 'moving', move: order } as const;

describe(excuseHandover.name, () => {
  it.each([
    ['a holder that has just let go', 'vacant', order, 'standby', 1, 'start', 'degraded'],
    ['a successor that is starting', 'moving', order, 'starting', 2, 'start', 'degraded'],
    ['a service that reports after its role', 'active', null, 'active', 1, 'handover', 'degraded'],
    ['a start that takes long', 'moving', order, 'starting', 10, 'start', 'down'],
    ['a successor that cannot serve', 'failing', order, 'active', 1, 'handover', 'down'],
    ['a holder that dies after the order', 'vacant', order, 'standby', 3600, 'start', 'down'],
    ['a failover to a node that once got a handover', 'moving', null, 'starting', 1, 'handover', 'down'],
    ['a service that is down after a failover', 'active', null, 'active', 1, 'failure', 'down'],
    ['a service that fails long after a handover', 'active', null, 'active', 60, 'handover', 'down'],
  ] as const)('judges %s', (...[, state, move, nodeState, ageSeconds, cause, expected]) => {
    const nodes = [successor(ageSeconds, { state: nodeState, switches: [{ cause }] })];
    expect(excuseHandover(down, { ...role, state, move }, nodes).state).toBe(expected);
  });

  it('does not excuse the failover after the holder has died under an open order', () => {
    expect(excuseHandover(down, role, [{ id: 'A', report: null }, successor(1, {})])).toEqual(down);
  });

  it('does not excuse a successor whose start has failed', () => {
    expect(excuseHandover(down, role, [successor(1, { state: 'standby', trouble: 'It has exited.' })])).toEqual(down);
  });
});
