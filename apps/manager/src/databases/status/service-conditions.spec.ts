import { expect, it } from 'vitest';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { DatabaseServiceEntity } from '../model/database-service.entity.js';
import { adviseOnOutage, describeForAdmins, findLagSeconds, judgeService } from './service-conditions.js';
import { StandbyAlarms } from './standby-alarms.js';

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

function judgeLag(
  lagSeconds: number,
  { version = '10.11.18-MariaDB', isProtected = true, isWriterDead = false, stall = '' } = {},
) {
  const serving = { id: 'main', state: 'serving', version: '10.11.19-MariaDB-log', isProtected, sizes: [] };
  const standby = {
    version,
    lagSeconds,
    pendingTransactions: lagSeconds,
    busyWith: 'shop_wp',
    ...(stall && { stall }),
  };
  const report = {
    databaseServers: [{ id: 'main', state: 'standby', standby }],
    writerRoles: [
      { id: 'main', state: isWriterDead ? 'starting' : 'standby', holderId: isWriterDead ? 'b' : 'a', trouble: null },
    ],
  };
  const writer = isWriterDead ? silent : { id: 'a', name: 'db-1', report: { databaseServers: [serving] } };
  const nodes = [writer, { id: 'b', name: 'db-2', report }] as unknown as ReportingNode[];
  return judgeService(pair, nodes, new Map([['shop_wp', 'shop']]));
}

it('calls a pair degraded whose standby has received everything, but is behind with applying it', () => {
  expect(judgeLag(9).state).toBe('up');
  expect(judgeLag(50).state).toBe('degraded');
  expect(judgeLag(50).reason).toMatch(/db-2 .* 50 s behind.* shop_wp of the site shop/);
});

it('claims no lag of zero for a standby that lacks writes', () => {
  expect([judgeLag(0), judgeLag(0, { isProtected: false })].map(findLagSeconds)).toEqual([0, null]);
});

it('names the database that delays a failover to admins, but not to other customers', () => {
  const condition = judgeLag(50, { isWriterDead: true });
  expect(condition.reason).toContain('first applies the writes');
  expect(condition.reason).not.toContain('shop');
  expect(describeForAdmins(condition)).toContain('shop_wp of the site shop');
});

it('calls a pair down whose failover is stuck, and names the cause and the way out', () => {
  expect(judgeLag(70, { isWriterDead: true }).state).toBe('starting');
  const condition = judgeLag(70, { isWriterDead: true, stall: 'Its disk is full.' });
  expect(condition.state).toBe('down');
  expect(describeForAdmins(condition)).toContain('Its disk is full.');
  expect(adviseOnOutage(condition)).toContain('--node db-2 --without-standby --accept-data-loss');
});

it.each([
  ['10.6.21-MariaDB', 'degraded', 1],
  ['10.11.2-MariaDB', 'up', 0],
  ['11.8.3-MariaDB-0+deb13u1 from Debian-log', 'up', 0],
])('judges a standby with version %s as %s', (version, state, alarmCount) => {
  const condition = judgeLag(0, { version });
  expect([condition.state, new StandbyAlarms().judge([condition], 0).alarms.length]).toEqual([state, alarmCount]);
});

it('keeps one alarm through a lag that comes and goes, and ends it after five calm minutes', () => {
  const watch = new StandbyAlarms();
  let isRaised = false;
  const raised = [0, 59, 60, 0, 0, 20, 0, 0, 0, 0, 0, 0].map((lagSeconds, minute) => {
    const { alarms, unsettledIds } = watch.judge([judgeLag(lagSeconds)], minute * 60_000);
    isRaised = alarms.length > 0 || (isRaised && unsettledIds.includes('main'));
    return Number(isRaised);
  });
  expect(raised).toEqual([0, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 0]);
});
