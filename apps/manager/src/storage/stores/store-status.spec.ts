import { expect, it } from 'vitest';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { conditionOf } from './store-status.js';

it.each([
  [undefined, 'ready'],
  [false, 'ready'],
  [true, 'failed'],
])('judges a store whose node reports isReadOnly: %s as %s', (isReadOnly, state) => {
  const report = { stores: [{ id: 'main', state: 'ready', detail: '', isReadOnly }] };
  const node = { id: 'a', name: 'node-1', roles: ['storage'], report } as unknown as ReportingNode;
  expect(conditionOf({ id: 'main', name: 'main', kind: 'machine', nodeId: 'a', replica: null }, [node]).state).toBe(
    state,
  );
});

it('calls a store failed if its node cannot write to it', () => {
  const report = { stores: [{ id: 'main', state: 'ready', detail: '', writeFault: 'A write is waiting.' }] };
  const node = { id: 'a', name: 'node-1', roles: ['storage'], report } as unknown as ReportingNode;
  expect(conditionOf({ id: 'main', name: 'main', kind: 'machine', nodeId: 'a', replica: null }, [node])).toMatchObject({
    state: 'failed',
    reason: 'node-1: A write is waiting.',
  });
});
