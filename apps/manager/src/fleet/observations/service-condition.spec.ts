import { describe, expect, it } from 'vitest';
import {
  poolPolicy,
  serviceHealth,
  type DirectorRealServer,
  type DirectorVirtualService,
  type ObservedPool,
  type ObservedRealServer,
  type ObservedVirtualService,
} from '#libs/contracts';
import { serviceCondition, type ServiceContext } from './service-condition.js';

const ID = (tail: string): string => `01JXYZ0000000000000000000${tail}`;
const config = {
  forwardingMethod: 'direct-routing',
  tunnel: null,
  weight: 1,
  upperThreshold: 0,
  lowerThreshold: 0,
} as const;
const key = { kind: 'address', protocol: 'tcp', address: '10.0.0.100', port: 80 } as const;
const serviceConfig = { scheduler: 'wlc', schedulerFlags: [], persistence: null, onePacket: false } as const;

const wanted = (tail: string, change: Partial<DirectorRealServer> = {}): DirectorRealServer => ({
  id: ID(tail),
  nodeId: null,
  address: `10.0.0.${tail}`,
  port: 80,
  config,
  adminState: 'enabled',
  drainMode: 'graceful',
  agent: null,
  ...change,
});
const seen = (
  tail: string,
  state: NonNullable<ObservedRealServer['health']>['state'] = 'up',
  change: Partial<ObservedRealServer> = {},
): ObservedRealServer => ({
  id: ID(tail),
  address: `10.0.0.${tail}`,
  port: 80,
  config,
  counters: null,
  role: 'pool',
  checks: [],
  causes: [],
  drain: null,
  persistentConnections: 0,
  health: { state, reason: `is ${state}`, since: '2026-11-21T10:00:00.000Z', consecutive: 3, lastLatencyMs: 1 },
  activeConnections: 2,
  inactiveConnections: 1,
  ...change,
});
const desired = (...realServers: DirectorRealServer[]): DirectorVirtualService => ({
  id: ID('V'),
  name: 'web',
  key,
  realServers,
  health: serviceHealth.parse({}),
  pool: poolPolicy.parse({}),
  config: { ...serviceConfig, schedulerFlags: [] },
});
const observed = (...realServers: ObservedRealServer[]): ObservedVirtualService => ({
  id: ID('V'),
  key,
  presence: 'ours',
  counters: null,
  pool: null,
  realServers,
  config: { ...serviceConfig, schedulerFlags: [] },
});

const director: ServiceContext = {
  directorName: 'director',
  failures: [],
  isYoung: false,
  isNew: false,
  troubles: new Map(),
};
const unchecked = (tail: string): ObservedRealServer => seen(tail, 'unchecked');
const pool = (state: ObservedPool['state'], reason = ''): ObservedPool => ({
  state,
  reason,
  since: '2026-11-21T10:00:00.000Z',
  healthyServers: 0,
  totalServers: 2,
  healthyWeight: 0,
});

describe(serviceCondition.name, () => {
  it.each([
    ['up', 'All 2 real servers answer.', [seen('1'), seen('2')]],
    ['up', '1 of 2 real servers answer, 1 is not checked.', [unchecked('1'), seen('2')]],
    ['up', '2 real servers, not checked.', [unchecked('1'), unchecked('2')]],
    ['degraded', '1 of 2 real servers is not checked. 10.0.0.2 port 80: is down', [unchecked('1'), seen('2', 'down')]],
    ['degraded', '1 of 2 real servers answer. 10.0.0.2 port 80: is down', [seen('1'), seen('2', 'down')]],
    ['down', 'No real server answers', [seen('1', 'down'), seen('2', 'down')]],
    ['unknown', 'is unknown', [seen('1', 'down'), seen('2', 'unknown')]],
    ['degraded', 'is not in the IPVS table', [seen('1')]],
  ] as const)('is %s: %s', (state, reason, servers) => {
    const condition = serviceCondition(desired(wanted('1'), wanted('2')), observed(...servers), director);
    expect(condition.state).toBe(state);
    expect(condition.reason).toContain(reason);
  });

  it('does not say "all servers" about two servers while a third is draining', () => {
    const service = desired(wanted('1'), wanted('2'), wanted('3', { adminState: 'drain' }));
    expect(serviceCondition(service, observed(seen('1'), seen('2'), seen('3')), director)).toMatchObject({
      state: 'up',
      reason: '2 real servers answer. 1 more is set to accept no new connections.',
    });
  });

  it('is down when no server answers, regardless of the weights in the kernel', () => {
    const dead = [seen('1', 'down'), seen('2', 'down')];
    const panic = { ...observed(...dead), pool: pool('panic') };
    expect(serviceCondition(desired(wanted('1'), wanted('2')), panic, director)).toMatchObject({
      state: 'down',
      reason:
        'No real server answers. 10.0.0.1 port 80: is down. Traffic is still sent to failing servers, in case the checks are wrong.',
    });
  });

  it('is down while its servers have only cached pages, and says what visitors get', () => {
    const cached = { ...observed(seen('1', 'down')), pool: { ...pool('panic'), servesCachedPages: true } };
    expect(serviceCondition(desired(wanted('1')), cached, director)).toMatchObject({
      state: 'down',
      reason:
        'No real server answers. 10.0.0.1 port 80: is down. Visitors get only the pages that are in the page cache.',
    });
  });

  it('has a lasting reason without the count of failures', () => {
    const down = seen('1', 'down');
    const own = {
      ...down,
      lastingReason: 'refused',
      health: { ...down.health, reason: 'refused 3 times' },
    } as ObservedRealServer;
    const { lasting } = serviceCondition(desired(wanted('1')), observed(own), director);
    expect(lasting).toBe('No real server answers. 10.0.0.1 port 80: refused');
  });

  it.each([
    ['connection refused: 10.0.0.1 port 80 (3 in a row)', '10.0.0.1 port 80: connection refused (3 in a row)'],
    ['no answer from 10.0.0.1 port 80 in 1000 ms', '10.0.0.1 port 80: no answer in 1000 ms'],
    ['10.0.0.1 port 80 answered 500 to GET /', '10.0.0.1 port 80 answered 500 to GET /'],
    ['connection refused: 10.0.0.1 port 81', '10.0.0.1 port 80: connection refused: 10.0.0.1 port 81'],
  ])('names a server once: %s', (reason, shown) => {
    const refused = seen('1', 'down');
    const own = { ...refused, health: { ...refused.health, reason } } as ObservedRealServer;
    const condition = serviceCondition(desired(wanted('1')), observed(own), director);
    expect(condition.reason).toBe(`No real server answers. ${shown}`);
  });

  it('names no port for a server that takes all ports of its service', () => {
    const refused = seen('1', 'down', { port: 0 });
    const reason = 'connection refused: 10.0.0.1 port 80';
    const own = { ...refused, health: { ...refused.health, reason } } as ObservedRealServer;
    const condition = serviceCondition(desired(wanted('1', { port: 0 })), observed(own), director);
    expect(condition.reason).toBe(`No real server answers. ${reason}`);
  });

  it('reports that a sorry server answers the visitors', () => {
    const sorry = { ...observed(seen('1', 'down')), pool: pool('sorry', '1 sorry server answers: 0 of 1 is healthy') };
    expect(serviceCondition(desired(wanted('1')), sorry, director)).toMatchObject({
      state: 'degraded',
      reason: 'Visitors get a sorry server, not the service. 1 sorry server answers: 0 of 1 is healthy.',
    });
  });

  it('names the node that a server waits for, counts the server, and reports a silent node', () => {
    const held = wanted('2', { nodeId: ID('N'), config: { ...config, weight: 0 } });
    const quiescent = seen('2', 'up', { config: { ...config, weight: 0 } });
    const waiting = { ...desired(wanted('1'), held), awaited: [{ id: held.id, node: 'node-4', weight: 3 }] };
    const judge = (change: Partial<ServiceContext>) =>
      serviceCondition(waiting, observed(seen('1'), quiescent), { ...director, ...change });
    const silence = 'node-4 has not reported since 14:02.';
    const troubles = new Map([[ID('N'), { name: 'node-4', silence, failures: [] }]]);
    expect(judge({ troubles })).toMatchObject({
      state: 'degraded',
      reason:
        '1 of 2 real servers answer. Waiting for node-4, which has not reported since 14:02; it will get this change when it reconnects.',
      servers: [{}, { state: 'down', desired: { weight: 3 }, kernel: { weight: 0 } }],
    });
    expect(judge({ isYoung: true })).toMatchObject({ state: 'up', isAwaited: true });
    const sorry = { ...desired(wanted('1')), awaited: [{ id: ID('Y'), node: 'node-5', weight: 1 }] };
    expect(serviceCondition(sorry, observed(seen('1')), director)).toMatchObject({
      state: 'up',
      reason: 'Its real server answers. Its sorry server is not ready: Waiting for node-5 to set up its network.',
    });
  });

  it('waits while a recent change is being applied, but not if the change was refused', () => {
    const young = { ...director, isYoung: true, isNew: true };
    const one = desired(wanted('1'));
    const two = desired(wanted('1'), wanted('2'));
    const missing = { state: 'unknown', isAwaited: true, reason: 'Being applied: director does not have it yet.' };
    expect(serviceCondition(one, null, young)).toMatchObject(missing);
    const quiescent = seen('2', 'up', { config: { ...config, weight: 0 } });
    for (const second of [[], [quiescent], [seen('2', 'unknown')]]) {
      const condition = serviceCondition(two, observed(seen('1'), ...second), young);
      const reason = '1 of 2 real servers answer, 1 is still being added.';
      expect(condition).toMatchObject({ state: 'up', isAwaited: true, reason });
    }
    expect(serviceCondition(one, observed(seen('1', 'down')), young)).toMatchObject({ state: 'down' });
    const failures = [{ subject: 'tcp 10.0.0.100:80', message: 'no such scheduler' }];
    const refused = serviceCondition(one, null, { ...young, failures });
    expect(refused).toMatchObject({ state: 'down', isAwaited: false });
    expect(refused.reason).toBe('Not active on director. no such scheduler');
  });

  it('does not count a server whose node failed its network setup, or is silent and unchecked', () => {
    const nodeId = ID('N');
    const trouble = (silence: string | null, subject = ''): ServiceContext => ({
      ...director,
      troubles: new Map([[nodeId, { name: 'node-1', silence, failures: [{ subject, message: 'not found' }] }]]),
    });
    const tunneled = { nodeId, config: { ...config, forwardingMethod: 'tunneling' } } as const;
    const judge = (change: Partial<DirectorRealServer>, server: ObservedRealServer, around: ServiceContext) =>
      serviceCondition(desired(wanted('1', change), wanted('2')), observed(server, seen('2')), around);
    expect(judge(tunneled, seen('1'), trouble(null, 'modprobe ipip'))).toMatchObject({
      state: 'degraded',
      reason: '1 of 2 real servers answer. node-1 could not set up its network: modprobe ipip: not found',
    });
    expect(judge({ nodeId }, seen('1'), trouble(null, 'modprobe ipip')).state).toBe('up');
    expect(judge({ nodeId }, seen('1'), trouble(null, 'ip addr replace 10.0.0.100/32 dev lo')).state).toBe('degraded');
    expect(judge({ nodeId }, seen('1'), trouble(null, 'ip addr replace 10.0.0.101/32 dev lo')).state).toBe('up');
    expect(judge({ nodeId }, seen('1'), trouble('node-1 is silent.')).state).toBe('up');
    expect(judge({ nodeId }, unchecked('1'), trouble('node-1 is silent.'))).toMatchObject({
      state: 'degraded',
      reason: '1 of 2 real servers answer. 10.0.0.1 port 80 has no health check, and node-1 is silent.',
    });
  });

  it('is down when its director could not add the address', () => {
    const failures = [{ subject: 'ip addr replace 10.0.0.100/24 dev eth0', message: 'no such device' }];
    expect(serviceCondition(desired(wanted('1')), observed(seen('1')), { ...director, failures })).toMatchObject({
      state: 'down',
      reason: 'director could not add the virtual IP: ip addr replace 10.0.0.100/24 dev eth0: no such device',
    });
  });

  it('is down while it is missing from the kernel of the director', () => {
    expect(serviceCondition(desired(wanted('1')), null, director)).toMatchObject({ state: 'down' });
    const missing = { ...observed(seen('1')), presence: 'missing' as const };
    expect(serviceCondition(desired(wanted('1')), missing, director).reason).toContain('Not active on director');
  });

  it('is down while a foreign service occupies its address in the kernel', () => {
    const foreign = { ...observed(seen('1')), presence: 'foreign' as const };
    const condition = serviceCondition(desired(wanted('1')), foreign, director);
    expect(condition.state).toBe('down');
    expect(condition.reason).toContain('created outside Directorate');
  });

  it('does not report a server as up if the kernel sends it no connections', () => {
    const quiescent = seen('2', 'up', { config: { ...config, weight: 0 } });
    const condition = serviceCondition(desired(wanted('1'), wanted('2')), observed(seen('1'), quiescent), director);
    expect(condition.state).toBe('degraded');
    expect(condition.reason).toContain('weight 0');
  });

  it('shows drained and disabled servers, but does not expect them to serve', () => {
    const condition = serviceCondition(
      desired(wanted('1'), wanted('2', { adminState: 'drain' }), wanted('3', { adminState: 'disabled' })),
      observed(seen('1'), seen('2', 'down', { activeConnections: 4 })),
      director,
    );
    expect(condition).toMatchObject({ state: 'up', activeConnections: 6 });
    expect(condition.servers.map(({ state, desired: want }) => [state, want?.weight])).toEqual([
      ['up', 1],
      ['down', 0],
      ['down', undefined],
    ]);
    const drained = serviceCondition(desired(wanted('1', { adminState: 'drain' })), observed(seen('1')), director);
    expect(drained).toMatchObject({ state: 'down', reason: 'No real server is set to accept new connections.' });
    expect(drained.servers[0]?.reason).toBe('Draining: 2 connections are left.');
  });

  it.each([
    ['tcp', 'graceful', [0, 2, 0], 'Drained: no connections are left.'],
    ['tcp', 'graceful', [1, 0, 0], 'Draining: 1 connection is left.'],
    ['tcp', 'graceful', [0, 0, 1], 'Draining: 1 persistent client is left.'],
    ['tcp', 'graceful', [1, 0, 2], 'Draining: 1 connection and 2 persistent clients are left.'],
    ['tcp', 'firm', [0, 0, 2], 'Drained: no connections are left.'],
    ['udp', 'graceful', [0, 1, 0], 'Draining: 1 connection is left.'],
  ] as const)(
    'reports a %s server as drained (%s) only when it has no clients left: %j',
    (protocol, drainMode, counts, reason) => {
      const [activeConnections, inactiveConnections, persistentConnections] = counts;
      const server = seen('1', 'up', { activeConnections, inactiveConnections, persistentConnections });
      const service = { ...desired(wanted('1', { adminState: 'drain', drainMode })), key: { ...key, protocol } };
      expect(serviceCondition(service, observed(server), director).servers[0]?.reason).toBe(reason);
    },
  );

  it('shows the configured values beside those in the kernel', () => {
    const differs = seen('1', 'up', { config: { ...config, weight: 0, forwardingMethod: 'tunneling' } });
    const [server] = serviceCondition(desired(wanted('1')), observed(differs), director).servers;
    expect(server).toMatchObject({
      desired: { weight: 1, forwardingMethod: 'direct-routing' },
      kernel: { weight: 0, forwardingMethod: 'tunneling' },
    });
  });
});
