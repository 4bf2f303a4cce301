import { describe, expect, it } from 'vitest';
import type { MachineReport } from '#libs/contracts';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { SiteCondition } from '../../sites/core/site-status.js';
import type { MountState, StoreReplicaView, StoreState } from '../../storage/stores/store.dto.js';
import type { SmsStatusView } from '../../sms/status/status.dto.js';
import { ignoreAppServersInMaintenance, judgeSite, judgeStore } from './hosting-conditions.js';
import { findUnheldVirtualIps, judgeRole } from './redundancy-conditions.js';
import { judgeSms } from './sms-conditions.js';
import { worstOf } from './roll-up.js';

describe(judgeStore.name, () => {
  const store = (state: StoreState, mounts: MountState[]) => ({
    state,
    reason: 'why',
    mounts: mounts.map((own, at) => ({ nodeId: `w${at}`, name: `w${at}`, state: own, reason: own, since: null })),
  });

  it.each<[StoreState, MountState[], string]>([
    ['ready', ['mounted', 'mounted'], 'up'],
    ['ready', ['mounted', 'unknown'], 'up'],
    ['ready', ['mounted', 'hung'], 'degraded'],
    ['ready', ['unknown', 'hung'], 'down'],
    ['ready', ['waiting'], 'down'],
    ['unknown', ['mounted'], 'unknown'],
    ['unknown', ['hung', 'stale'], 'down'],
    ['preparing', ['mounted'], 'unknown'],
    ['failed', ['mounted'], 'down'],
  ])('judges a store that is %s with the mounts %j as %s', (state, mounts, expected) => {
    expect(judgeStore('main', store(state, mounts), false)?.state).toBe(expected);
  });

  it('waits for a new store, unless it fails', () => {
    expect(judgeStore('main', store('preparing', ['waiting']), true)).toBeNull();
    expect(judgeStore('main', store('ready', ['failed']), true)?.state).toBe('down');
  });

  it('is degraded while the replica could not take over', () => {
    const replica = { state: 'syncing', reason: 'f2 is copying to f1.' } as StoreReplicaView;
    expect(judgeStore('main', { ...store('ready', ['mounted']), replica }, false)).toEqual({
      state: 'degraded',
      reason: 'The store main is degraded: Its replica cannot take over. f2 is copying to f1.',
    });
  });
});

describe(judgeSite.name, () => {
  it('waits only for a new site', () => {
    const waiting = { state: 'down', reason: 'why', nodes: [{ state: 'waiting' }] } as unknown as SiteCondition;
    expect(judgeSite('shop.example', waiting, true)).toBeNull();
    expect(judgeSite('shop.example', waiting, false)?.reason).toBe('The site shop.example is down: why');
  });
});

describe(ignoreAppServersInMaintenance.name, () => {
  const nodes = ['w1', 'w2'].map((id): ReportingNode => ({
    id,
    name: id,
    roles: ['app-server'],
    report: null,
    silence: '',
  }));
  const counted = (...ids: string[]): string[] =>
    ignoreAppServersInMaintenance(nodes, new Set(ids)).flatMap(({ id, roles }) => (roles.length > 0 ? id : []));

  it('ignores them only while another app server is left', () => {
    expect([counted('w1'), counted('w1', 'w2')]).toEqual([['w2'], ['w1', 'w2']]);
  });
});

describe(judgeRole.name, () => {
  it.each([
    ['identity', 'active', [], 'up'],
    ['identity', 'active', ['a is silent.'], 'degraded'],
    ['store', 'moving', [], 'down'],
    ['identity', 'vacant', [], 'down'],
    ['identity', 'failing', [], 'down'],
    ['identity', 'unknown', [], 'unknown'],
    ['manager', 'moving', [], 'degraded'],
  ] as const)('judges a role of the kind %s that is %s %j as %s', (kind, state, reasons, expected) => {
    const role = { name: 'mail', kind, state, reason: '', holder: null, unprotectedReasons: [...reasons] };
    expect(judgeRole(role).state).toBe(expected);
  });
});

describe(findUnheldVirtualIps.name, () => {
  const NOW = Date.parse('2027-01-01T12:00:00Z');
  const reportOf = (isCarried: boolean, stateAgeMs: number) => ({
    at: new Date(NOW).toISOString(),
    failover: { groups: [{ routerId: 7, isCarried, since: new Date(NOW - stateAgeMs).toISOString() }] },
  });
  const director = (isCarried: boolean | null, stateAgeMs = 60_000): ReportingNode => ({
    id: 'd',
    name: 'd',
    roles: ['director'],
    silence: '',
    report: isCarried === null ? null : (reportOf(isCarried, stateAgeMs) as MachineReport),
  });

  it.each([
    [1000, 'degraded'],
    [11_000, 'down'],
  ])('judges addresses that a director gave up %d ms ago as %s', (ms, state) => {
    expect(findUnheldVirtualIps([director(false, ms), director(false)])).toMatchObject([{ state }]);
  });

  it.each([
    [[true, false], []],
    [[null, true], []],
    [[null, false], ['unknown']],
    [[false, false], ['down']],
  ])('judges directors that hold %j', (claims, expected) => {
    expect(findUnheldVirtualIps(claims.map((claim) => director(claim))).map(({ state }) => state)).toEqual(expected);
  });
});

describe(judgeSms.name, () => {
  it.each([
    [['serving'], ['up', 'disabled'], null, 'up'],
    [['serving', 'down'], ['up'], null, 'degraded'],
    [['refusing', 'down'], ['up'], null, 'down'],
    [['serving'], ['degraded', 'down'], null, 'degraded'],
    [['serving'], ['down', 'disabled'], null, 'down'],
    [['serving'], ['up'], 90, 'degraded'],
  ])('judges the gateways %j, the links %j and a wait of %s s as %s', (gateways, links, oldestSeconds, expected) => {
    const listed = (states: string[]): object[] =>
      states.map((state) => ({ name: state, state, reason: '', nodes: [] }));
    const status = { gateways: listed(gateways), links: listed(links), queue: { messages: 1, oldestSeconds } };
    expect(worstOf(judgeSms(status as SmsStatusView)).state).toBe(expected);
  });

  it('is degraded while the database refuses writes, although every gateway and link reports that it works', () => {
    const links = [{ name: 'provider', state: 'up', reason: '', nodes: [] }];
    const status = { gateways: [{ state: 'serving' }], links, queue: { messages: 0, oldestSeconds: null } };
    const judge = (areWritesRefused: boolean) =>
      worstOf(judgeSms(status as unknown as SmsStatusView, areWritesRefused));
    expect([judge(false).state, judge(true).state]).toEqual(['up', 'degraded']);
  });

  it.each([
    [['standby', 'standby'], 1, 'degraded'],
    [['standby', 'connecting'], null, 'degraded'],
    [['standby', 'standby'], 6, 'down'],
    [['standby', 'failed'], null, 'down'],
  ])(
    'judges an unconnected link that is %j on the gateways, after a wait of %s s, as %s',
    (states, oldestSeconds, expected) => {
      const link = { name: 'provider', state: 'down', reason: '', nodes: states.map((state) => ({ state })) };
      const status = { gateways: [{ state: 'serving' }], links: [link], queue: { messages: 1, oldestSeconds } };
      expect(worstOf(judgeSms(status as unknown as SmsStatusView)).state).toBe(expected);
    },
  );
});
