import { expect, it } from 'vitest';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { DatabaseServiceEntity } from '../model/database-service.entity.js';
import { judgeService } from './service-conditions.js';

const pair = { id: 'main', spec: { nodeId: 'a', standbyNodeId: 'b', address: '10.0.0.7' } } as DatabaseServiceEntity;
const silent = { id: 'a', name: 'db-1', report: null, silence: 'db-1 has been silent for 11 s.' } as ReportingNode;
const standbyThatSees = (holderId: string | null) =>
  ({
    id: 'b',
    name: 'db-2',
    report: {
      databaseServers: [{ id: 'main', state: 'standby', detail: '' }],
      writerRoles: [{ id: 'main', holderId, trouble: null }],
    },
  }) as unknown as ReportingNode;

it('does not know the state of a pair whose writer still holds the role but sends no reports', () => {
  expect(judgeService(pair, [silent, standbyThatSees('a')])).toMatchObject({
    state: 'unknown',
    reason: silent.silence,
    isHolderSilent: true,
  });
});

it.each([null, 'b'])('calls a pair starting once its silent writer has lost the role to %s', (holderId) => {
  expect(judgeService(pair, [silent, standbyThatSees(holderId)]).state).toBe('starting');
});

it('does not call a running standby starting while the writer has no current standby', () => {
  const writer = {
    id: 'a',
    name: 'db-1',
    report: { databaseServers: [{ id: 'main', state: 'serving', isProtected: false, sizes: [] }] },
  } as unknown as ReportingNode;
  expect(judgeService(pair, [writer, standbyThatSees('a')])).toMatchObject({
    state: 'degraded',
    reason: 'No standby is current. db-2: It last reported that it was standing by.',
  });
});
