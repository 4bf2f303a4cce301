import { expect, it } from 'vitest';
import type { CommandOutcome } from '#libs/contracts';
import { describePendingWork } from './pending-work.js';

const answer = (machineName: string, stateRevision: number, result: unknown) => ({
  type: 'machine-state.apply' as const,
  machineName,
  stateRevision,
  outcome: { outcome: 'succeeded', result } as CommandOutcome,
});
const pending = { pending: ['nginx is still starting.'] };

it("names what was pending at each node's last document", () => {
  const answers = [answer('node-1', 8, {}), answer('node-1', 7, pending), answer('node-2', 3, pending)];
  expect(describePendingWork(answers)).toBe('node-2: nginx is still starting.');
});

it('finds nothing in results that name no pending work', () => {
  expect(describePendingWork([answer('node-1', 1, { revision: 1 }), answer('node-2', 1, null)])).toBeNull();
});
