import { describe, expect, it } from 'vitest';
import {
  KNOWN_SECTIONS,
  type MachineReport,
  type ObservedArbiter,
  type ObservedWriterRole,
  type WriterRole,
} from '#libs/contracts';
import type { ClusterView } from '../../fleet/machine-documents/cluster-view.js';
import { judgeMove } from './orders/judge-move.js';
import { chooseSuccessor, forecastOf } from './orders/pre-check.js';
import { type Move, NO_ORDERS, type Orders } from '../model/orders.js';
import type { RedundancySettingsEntity } from '../model/settings.entity.js';
import { heartbeatViews } from './status/heartbeat-views.js';
import { roleViews } from './status/role-views.js';
import type { RolesSnapshot } from './status/roles-snapshot.js';
import { dueDrill } from './watch/due-drill.js';
import { roleAlarms } from './watch/role-alarms.js';
import { forRoles, forVirtualIps } from './what-if/consequences.js';
import { forecastRoles, forecastVirtualIps } from './what-if/shutdown.js';

/** A Sunday. */
const NOW = new Date('2026-03-01T03:30:00Z');
const at = (minutes: number): string => new Date(NOW.getTime() + minutes * 60_000).toISOString();
const NODES = ['a', 'b', 'witness'] as const;
const ROLE: WriterRole = {
  id: 'mail',
  name: 'mail',
  kind: 'identity',
  groupId: 'group',
  addresses: [],
  services: [],
  isPreloaded: false,
  priority: 1,
  minimumHoldSeconds: 0,
  leaseSeconds: 3,
  fallback: 'manual',
  stableSeconds: 0,
  lock: null,
  handover: null,
  candidates: [
    { machineId: 'a', name: 'a', addresses: ['10.0.0.1'], rank: 'regular' },
    { machineId: 'b', name: 'b', addresses: ['10.0.0.2'], rank: 'standby' },
  ],
};

interface Node
  extends Partial<ObservedWriterRole>, Partial<Pick<ObservedArbiter, 'hasQuorum' | 'heartbeats' | 'partnership'>> {
  readonly ageMs?: number;
  readonly bypassedDiskFault?: string;
  readonly isDiskOnlyFault?: boolean;
  readonly isInMaintenance?: boolean;
}
interface Given extends Partial<Record<(typeof NODES)[number], Node>> {
  readonly orders?: Partial<Orders>;
  readonly isDisabled?: boolean;
  readonly hourUtc?: number;
  readonly kind?: WriterRole['kind'];
  readonly voterIds?: readonly string[];
}

/** Builds a healthy cluster in which `a` holds the role, and applies the given overrides. */
function sceneOf(given: Given): RolesSnapshot {
  const observe = (id: (typeof NODES)[number]) => {
    const {
      ageMs = 0,
      hasQuorum = true,
      heartbeats = [],
      partnership,
      bypassedDiskFault,
      isDiskOnlyFault,
      ...own
    } = given[id] ?? {};
    const roleReport: ObservedWriterRole = {
      id: 'mail',
      state: id === 'a' ? 'active' : 'standby',
      since: at(0),
      holderId: 'a',
      epoch: 5,
      trouble: null,
      reason: 'So it is.',
      dampedUntil: null,
      switches: [],
      ...own,
    };
    const report = {
      addresses: [],
      writerRoles: [roleReport],
      storeReplica: { id: 'mail', bypassedDiskFault, isDiskOnlyFault },
      arbiter: { hasQuorum, heartbeats, partnership, voter: 'follower', trouble: null },
    };
    return { report: report as unknown as MachineReport, observedAt: new Date(NOW.getTime() - ageMs) };
  };
  const disabled = given.isDisabled === true ? { until: at(5), reason: 'firmware', by: 'admin' } : null;
  const spec = { outageToleranceSeconds: 5, drill: { weekday: 'sunday', hourUtc: given.hourUtc ?? 3 } };
  return {
    now: NOW,
    voterIds: given.voterIds ?? NODES,
    usualGapsMs: new Map(),
    shortfalls: () => [],
    settings: { spec, disabled } as RedundancySettingsEntity,
    section: { roles: [{ ...ROLE, kind: given.kind ?? ROLE.kind }], disabledUntil: disabled?.until ?? null },
    orders: new Map([['mail', { ...NO_ORDERS, ...given.orders }]]),
    machines: new Map(
      NODES.map((id) => [
        id,
        { name: id, sections: KNOWN_SECTIONS, isInMaintenance: given[id]?.isInMaintenance ?? false },
      ]),
    ),
    observations: new Map(NODES.map((id) => [id, observe(id)])),
  };
}

const DEAD = { ageMs: 60_000 };
const CUT_OFF: Node = { hasQuorum: false, holderId: null, state: 'standby' };
const TOOK_OVER: Node = {
  state: 'active',
  holderId: 'b',
  epoch: 7,
  switches: [{ epoch: 7, fromMachineId: 'a', cause: 'failure', at: at(0), gapMs: null }],
};
/** The heartbeat results for `b`: ICMP and HTTP on the first path, then ICMP and HTTP on the second. */
const hears = (...heard: (0 | 1)[]): Node => ({
  heartbeats: heard.map((one, index) => ({
    machineId: 'b',
    address: index < 2 ? '10.0.0.2' : '10.1.0.2',
    kind: index % 2 === 0 ? 'icmp' : 'http',
    isHeard: one === 1,
    since: at(0),
  })),
});

describe(roleViews.name, () => {
  it.each<[string, Given, string, string | undefined, boolean]>([
    ['all is well', {}, 'active', 'a', true],
    [
      'the last report of a dead holder is still fresh',
      { a: { ageMs: 4000 }, b: { holderId: null } },
      'vacant',
      undefined,
      false,
    ],
    ['a standby that is cut off knows no holder', { a: { ageMs: 1000 }, b: CUT_OFF }, 'active', 'a', false],
    ['the holder does not report', { a: DEAD }, 'unknown', 'a', false],
    ['the standby took over', { a: DEAD, b: TOOK_OVER }, 'active', 'b', false],
    ['the majority would die with the holder', { witness: DEAD }, 'active', 'a', false],
  ])('reports the state of a role when %s', (_what, given, ...expected) => {
    const [role] = roleViews(sceneOf(given));
    expect([role?.state, role?.holder?.name, role?.isProtected]).toEqual(expected);
  });

  it('does not count on a former holder whose last report is from before the failover', () => {
    const [role] = roleViews(sceneOf({ a: { ageMs: 4000 }, b: TOOK_OVER }));
    expect(role).toMatchObject({ isProtected: false, unprotectedReasons: ['a has not reported since it lost mail.'] });
    expect(role?.candidates).toMatchObject([
      { name: 'a', state: 'unknown', isReady: false },
      { name: 'b', state: 'active', isReady: true },
    ]);
  });
});

describe('a standby that is behind', () => {
  const b = { delay: 'The database shop holds it up.' };
  const move: Move = {
    to: { nodeId: 'b', name: 'b' },
    fromEpoch: 5,
    back: null,
    isDrill: false,
    orderedAt: at(0),
    by: 'admin',
    operationId: null,
  };

  it('is named by the dry run of a handover, and when the handover is cancelled', () => {
    const roles = roleViews(sceneOf({ b, orders: { move } }));
    expect(roles.map(forecastOf).join()).toMatch(/shop holds it up.*keeps serving.*after 5 min/);
    expect(judgeMove(move, roles[0], new Date(at(4)))).toBeNull();
    expect(judgeMove(move, roles[0], new Date(at(5)))?.failure).toContain(b.delay);
  });

  it("postpones the weekly drill and explains the holder's drain, but would still take over", () => {
    const snapshot = sceneOf({ b });
    expect(dueDrill(snapshot, roleViews(snapshot))).toBeUndefined();
    const { delays, consequences } = forecastRoles(snapshot, 'a');
    expect(delays.join()).toContain(b.delay);
    expect(consequences.find(({ name }) => name === 'mail')?.outcome).toBe('moves');
  });
});

describe('a store whose holder has lost its disk', () => {
  const fault = '/dev/sdb has failed: see dmesg.';

  it("is served, but not protected, while the holder uses its partner's disk", () => {
    const snapshot = sceneOf({
      kind: 'store',
      a: { trouble: fault, bypassedDiskFault: fault, isDiskOnlyFault: true, isServiceTrouble: true },
    });
    const roles = roleViews(snapshot);
    expect(roles).toMatchObject([
      { state: 'active', unprotectedReasons: [`a serves mail from the other node's disk, because ${fault}`] },
    ]);
    expect(roleAlarms(snapshot, roles).map(({ code }) => code)).not.toContain('role-unserved');
    expect(forecastRoles(snapshot, 'b').hazards).toEqual([expect.stringContaining('b has the last current copy')]);
  });

  it.each([
    ['active', { isDiskOnlyFault: true, isServiceTrouble: true, trouble: 'In other words.' }],
    ['failing', { isDiskOnlyFault: false, isServiceTrouble: true, trouble: fault }],
    ['failing', { isDiskOnlyFault: true, trouble: fault }],
  ])('is %s by the fields of %j, whatever the wording', (state, fields) => {
    const snapshot = sceneOf({ kind: 'store', a: { ...fields, bypassedDiskFault: fault } });
    expect(roleViews(snapshot)).toMatchObject([{ state }]);
  });

  it('is failing if the holder has other trouble too', () => {
    const snapshot = sceneOf({ kind: 'store', a: { trouble: 'The port is down.', bypassedDiskFault: fault } });
    expect(roleViews(snapshot)).toMatchObject([{ state: 'failing' }]);
  });
});

describe(heartbeatViews.name, () => {
  it.each<[string, Given]>([
    ['well', { a: hears(0, 1, 0, 1) }],
    ['path-cut', { a: hears(1, 1, 0, 0) }],
    ['service-down', { a: hears(1, 0, 1, 0) }],
    ['cut-apart', { a: hears(0, 0, 0, 0) }],
    ['peer-gone', { a: hears(0, 0, 0, 0), b: DEAD }],
    ['isolated', { a: { ...hears(0, 0, 0, 0), ...CUT_OFF } }],
  ])('judges %s', (verdict, given) => {
    expect(heartbeatViews(sceneOf(given))).toMatchObject([{ verdict }]);
  });
});

describe(roleAlarms.name, () => {
  it.each<[string, Given, string[]]>([
    ['a dead standby', { b: DEAD }, ['role-quorum warning', 'standby-unready warning']],
    ['a standby in maintenance', { b: { ...DEAD, isInMaintenance: true } }, []],
    ['a standby while failover is disabled', { b: { trouble: 'full' }, isDisabled: true }, []],
    ['a regular in maintenance', { a: { ...DEAD, isInMaintenance: true }, b: TOOK_OVER }, []],
    [
      'a holder that does not serve, even while disabled',
      { a: { trouble: 'full' }, isDisabled: true },
      ['role-unserved error'],
    ],
    ['a lost majority, once', { a: CUT_OFF, b: DEAD, witness: DEAD }, ['role-quorum error']],
    ['damping', { b: { ...TOOK_OVER, dampedUntil: at(9) } }, ['role-on-standby warning', 'role-damped warning']],
    ['a start', { a: { state: 'starting' } }, []],
    ['a start that hangs', { a: { state: 'starting', since: at(-2) } }, ['role-unserved error']],
    ['a cut cable', { a: hears(1, 1, 0, 0) }, ['heartbeat-path warning']],
  ])('judges %s', (_what, given, expected) => {
    const snapshot = sceneOf(given);
    expect(roleAlarms(snapshot, roleViews(snapshot)).map(({ code, severity }) => `${code} ${severity}`)).toEqual(
      expected,
    );
  });
});

describe('the alarms after a failover', () => {
  const alarmsOf = (role: Partial<WriterRole>, given: Given) => {
    const snapshot = { ...sceneOf(given), section: { roles: [{ ...ROLE, ...role }], disabledUntil: null } };
    return roleAlarms(snapshot, roleViews(snapshot));
  };

  it('leave a store alone once its former holder is a ready standby', () => {
    expect(alarmsOf({ kind: 'store' }, { a: { state: 'standby', holderId: 'b', epoch: 7 }, b: TOOK_OVER })).toEqual([]);
    const whileDead = alarmsOf({ kind: 'store' }, { a: DEAD, b: TOOK_OVER });
    expect(whileDead.map(({ code }) => code)).toEqual(['role-quorum', 'standby-unready']);
  });

  it.each([
    ['automatic', true],
    ['manual', false],
  ] as const)('speak of an automatic return with %s fallback: %s', (fallback, isPromised) => {
    const alarms = alarmsOf({ fallback }, { b: { ...TOOK_OVER, dampedUntil: at(9) } });
    expect(alarms.map(({ message, hint }) => /automatic/.test(message + hint))).toEqual([isPromised, isPromised]);
  });
});

describe(dueDrill.name, () => {
  it.each<[string, Given, boolean]>([
    ['in its hour', { orders: { lastDrill: { at: at(-10_080), failure: 'It failed.' } } }, true],
    ['in no other hour', { hourUtc: 4 }, false],
    ['only once', { orders: { lastDrill: { at: at(-20), failure: null } } }, false],
    ['not while disabled', { isDisabled: true }, false],
    ['not during a maintenance', { b: { isInMaintenance: true } }, false],
    ['not without all voters', { witness: DEAD }, false],
  ])('drills %s', (_when, given, isDue) => {
    const snapshot = sceneOf(given);
    expect(dueDrill(snapshot, roleViews(snapshot)) !== undefined).toBe(isDue);
  });
});

describe(judgeMove.name, () => {
  const move: Move = {
    to: { nodeId: 'b', name: 'b' },
    fromEpoch: 5,
    back: null,
    isDrill: false,
    orderedAt: at(-6),
    by: 'admin',
    operationId: 'operation',
  };
  const judged = (given: Given) => judgeMove(move, roleViews(sceneOf(given))[0], NOW);

  it('waits longer for a successor that is starting', () => {
    expect(judged({ b: { ...TOOK_OVER, state: 'starting' } })).toBeNull();
  });

  it('fails when the role returned to its former holder, or no longer exists', () => {
    expect(judged({ a: { epoch: 9 }, b: { trouble: 'no start' } })?.failure).toMatch(
      /went to a instead of b.*no start/,
    );
    expect(judgeMove(move, undefined, NOW)?.failure).toContain('removed');
  });
});

describe(chooseSuccessor.name, () => {
  it('gives a standby no second role of its group', () => {
    const roles = roleViews(sceneOf({}));
    const others = roleViews(sceneOf({ b: TOOK_OVER })).map((role) => Object.assign(role, { id: 'web', name: 'web' }));
    expect(() => roles.map((role) => chooseSuccessor(role, { isDrill: false }, others))).toThrow(
      'b is already in use for web',
    );
  });
});

describe('the failure of a node', () => {
  it('affects a role that the node does not hold if the majority is lost with the node', () => {
    expect(forRoles(sceneOf({}), 'b')).toMatchObject([{ outcome: 'degraded' }]);
    expect(forRoles(sceneOf({ witness: DEAD }), 'b')).toMatchObject([{ outcome: 'lost' }]);
  });

  it('moves a virtual IP only when a ready director shares it', () => {
    const view = {
      machines: NODES.map((id) => ({ id, roles: ['director'] })),
      virtualIps: [{ address: '192.0.2.80' }],
      virtualServices: [],
    } as unknown as ClusterView;
    const shared = (isReady: boolean) => ({
      routerId: 1,
      addresses: ['192.0.2.80'],
      preferredDirectorId: null,
      isProtected: isReady,
      reason: null,
      directors: ['a', 'b'].map((name) => ({
        nodeId: name,
        name,
        isCarrier: name === 'a',
        isReady,
        isInSync: true,
        since: null,
        reason: null,
      })),
    });
    expect(forVirtualIps(view, [], 'a')).toMatchObject([{ outcome: 'lost' }]);
    expect(forVirtualIps(view, [shared(false)], 'a')).toMatchObject([{ outcome: 'lost' }]);
    expect(forVirtualIps(view, [shared(true)], 'a')).toMatchObject([{ outcome: 'moves' }]);
    expect(forVirtualIps(view, [shared(true)], 'b')).toMatchObject([{ outcome: 'degraded' }]);
  });
});

describe('the planned shutdown of a node', () => {
  const RESTING = { isInMaintenance: true };
  const casting = (hasCastingVote: boolean): Node => ({ partnership: { hasCastingVote, fenceTrouble: 'No device.' } });
  const TWO: Given = { voterIds: ['a', 'b'], a: casting(true), b: casting(false) };
  const MAJORITY = /no majority/;
  const ALL = ['Voters', 'mail'];

  it.each<[string, Given, string, string[], RegExp | null]>([
    ['a holder with a ready standby', {}, 'a', [], null],
    ['a voter while another is off', { b: { ...DEAD, ...RESTING } }, 'witness', ALL, /no majority.*b has not reported/],
    ['a voter while another still runs in maintenance', { b: RESTING }, 'witness', ALL, /no majority.*b is in maint/],
    ['a voter that is dead already', { witness: DEAD, b: RESTING }, 'witness', [], null],
    ['a node without a vote', { voterIds: ['a', 'b'], a: RESTING, b: RESTING }, 'witness', [], null],
    ['the only voter', { voterIds: ['a'] }, 'a', ALL, null],
    ['the holder of the casting vote, which moves with its role', TWO, 'a', [], null],
    ['the other of two voters', TWO, 'b', [], null],
    ['the second of two voters', { ...TWO, a: { ...casting(true), ...RESTING } }, 'b', ALL, MAJORITY],
    ['the holder of an identity without a standby', { b: { trouble: 'full' } }, 'a', ['mail'], null],
    ['the only mail node, which has no data', { kind: 'mail', b: { trouble: 'full' } }, 'a', ['mail'], null],
    [
      'a store whose other copy is behind',
      { kind: 'store', b: { trouble: 'behind' } },
      'a',
      ['mail'],
      /last current copy of mail.*behind/,
    ],
    ['the copy that is behind', { kind: 'store', b: { trouble: 'behind' } }, 'b', [], null],
    ['the standby of a manager that fails', { kind: 'manager', a: { trouble: 'full' } }, 'b', [], /manager's database/],
    ['a store that may not move', { kind: 'store', isDisabled: true }, 'a', ['mail'], null],
  ])('is judged for %s', (_what, given, nodeId, lost, hazard) => {
    const { consequences, hazards } = forecastRoles(sceneOf(given), nodeId);
    expect(consequences.flatMap(({ name, outcome }) => (outcome === 'lost' ? name : []))).toEqual(lost);
    expect(hazards).toEqual(hazard === null ? [] : [expect.stringMatching(hazard)]);
  });

  it('says where the manager moves, and that the panel pauses', () => {
    const { consequences } = forecastRoles(sceneOf({ kind: 'manager' }), 'a');
    expect(consequences.at(-1)?.reason).toMatch(/^b takes over\. The panel and the API pause/);
  });

  it('waits until the successor serves', () => {
    const handedOver: Node = { state: 'standby', holderId: 'b', epoch: 7 };
    const movingRoles = (b: Node) => forecastRoles(sceneOf({ a: handedOver, b }), 'a').movingRoles;
    expect([movingRoles({ ...TOOK_OVER, state: 'starting' }), movingRoles(TOOK_OVER)]).toEqual([['mail'], []]);
  });

  it('moves virtual IPs without failover, but only to a director that is running', () => {
    const view = {
      machines: ['a', 'b'].map((id) => ({ id, name: id, roles: ['director'] })),
      virtualIps: [{ address: '192.0.2.80' }],
      virtualServices: [],
    } as unknown as ClusterView;
    expect(forecastVirtualIps(sceneOf({}), view, 'a').consequences).toMatchObject([
      { outcome: 'moves', reason: 'b takes over.' },
    ]);
    expect(forecastVirtualIps(sceneOf({ b: DEAD }), view, 'a').consequences).toMatchObject([{ outcome: 'lost' }]);
    expect(forecastVirtualIps(sceneOf({}), view, 'b').consequences).toEqual([]);
    const faulty = [{ addresses: ['192.0.2.80'], addressFault: 'The token has expired.' }];
    expect(forecastVirtualIps(sceneOf({}), view, 'a', faulty).consequences).toMatchObject([
      { outcome: 'lost', reason: 'The token has expired.' },
    ]);
  });

  it('loses a role whose clients would not follow it', () => {
    const scene = sceneOf({});
    const role = { ...ROLE, addresses: [{ address: '192.0.2.25', prefixLength: 32 }] };
    const section = { ...scene.section, roles: [role] };
    const addressFaults = new Map([[role.id, 'The token has expired.']]);
    const { consequences, stranded } = forecastRoles({ ...scene, section, addressFaults }, 'a');
    // A drain must still wait for the handover.
    expect(stranded).toEqual([]);
    expect(consequences.at(-1)).toMatchObject({
      outcome: 'lost',
      reason: 'The token has expired.',
    });
  });
});
