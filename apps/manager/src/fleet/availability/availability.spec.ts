import { describe, expect, it } from 'vitest';
import type { ReportingNode } from '../node-reports/reports.js';
import type { Observation } from '../observations/freshness.js';
import type { VirtualServiceStatus } from '../observations/observed-status.js';
import { hasMoved, isFailingOver } from './availability.js';
import { judgeVirtualService } from './virtual-service-availability.js';

const server = (state: string, weight = 1) => ({ state, adminState: 'enabled', kernel: { weight } });
const director = (directorId: string, state = 'up') => ({
  directorId,
  state,
  isCarrier: directorId === 'a',
  fresh: state !== 'unknown',
});

function judge(change: object, carrierId = 'a'): string {
  const healthy = { state: 'up', fresh: true, applying: null, pool: null, directorId: 'a' };
  const status: unknown = {
    ...healthy,
    servers: [server('up'), server('up')],
    directors: [director('a'), director('b')],
    ...change,
  };
  const getLatest = (id: string) => {
    const failover = { trouble: null, groups: [{ routerId: 1, isCarried: id === carrierId }] };
    return { report: { addresses: [], failover } } as unknown as Observation;
  };
  const service = { isEnabled: true, addresses: ['192.0.2.80'], status: status as VirtualServiceStatus };
  const { state, spare } = judgeVirtualService(service, { getLatest });
  return `${state} ${spare}`;
}

describe(judgeVirtualService.name, () => {
  it.each([
    ['nothing has failed', {}, 'working ready'],
    ['a failed server is out', { state: 'degraded', servers: [server('up'), server('down', 0)] }, 'working lost'],
    ['a failed server gets clients', { state: 'degraded', servers: [server('up'), server('down')] }, 'partial lost'],
    [
      'a sorry server answers',
      { state: 'degraded', pool: { state: 'sorry' }, servers: [server('down', 0)] },
      'down none',
    ],
    ['it is being applied', { state: 'unknown', applying: {} }, 'starting ready'],
    ['its director is silent', { state: 'unknown', fresh: false }, 'unknown unknown'],
    ['it has one director', { directors: [director('a')] }, 'working none'],
    ['the other director is silent', { directors: [director('a'), director('b', 'unknown')] }, 'working lost'],
    ['the other director is in maintenance', { directorIdsInMaintenance: ['b'] }, 'working lost'],
  ])('judges a service when %s', (_when, change, expected) => {
    expect(judge(change)).toBe(expected);
  });

  it('is down while no director holds the address, although both have the table', () => {
    expect(judge({}, '')).toMatch(/^down/);
  });
});

describe(isFailingOver.name, () => {
  it.each([
    ['is gone', false, null, true],
    ['still answers heartbeats', true, null, false],
    ['has a standby that cannot take over', false, 'Its copy is outdated.', false],
  ])('judges a silent holder that %s', (_how, isHeard, trouble, expected) => {
    const writerRoles = [{ id: 'role', state: 'standby', holderId: 'a', trouble }];
    const standby = { id: 'b', report: { writerRoles, arbiter: { heartbeats: [{ machineId: 'a', isHeard }] } } };
    expect(isFailingOver([{ id: 'a', report: null }, standby] as unknown as ReportingNode[], 'role')).toBe(expected);
  });
});

describe(hasMoved.name, () => {
  const first = { epoch: 4, fromMachineId: null };
  it.each([
    ['begins its first start', 'a', [], false],
    ['has recorded its first start', 'a', [first], false],
    ['was given up', null, [first], true],
    ['came from another node', 'a', [{ ...first, fromMachineId: 'b' }], true],
  ])('judges a role that %s', (_how, holderId, switches, expected) => {
    const node = { id: 'a', report: { writerRoles: [{ id: 'role', epoch: 4, holderId, switches }] } };
    expect(hasMoved([node] as unknown as ReportingNode[], 'role')).toBe(expected);
  });
});
