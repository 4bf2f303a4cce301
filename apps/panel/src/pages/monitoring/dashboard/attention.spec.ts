import { describe, expect, it } from 'vitest';
import { listProblems, reasonOf, type Watched } from './attention.js';

const status = (state: 'up' | 'degraded' | 'down' | 'unknown', load = 0, fresh = true) => ({
  state,
  fresh,
  reason: `it is ${state}`,
  since: null,
  at: null as string | null,
  membership: 'member' as const,
  activeConnections: load,
  connections: load,
  applying: null as object | null,
  directorId: 'director' as string | null,
});
type Server = Watched['services'][number]['realServers'][number];
const serverOn = (nodeId: string | null, state: 'up' | 'down'): Server => ({
  spec: { nodeId, adminState: 'enabled' },
  status: { state, fresh: true },
});
const service = (name: string, seen: ReturnType<typeof status>, enabled = true): Watched['services'][number] => ({
  id: name,
  name,
  spec: { enabled },
  status: seen,
  realServers: [],
});
const node = (
  name: string,
  seen: ReturnType<typeof status>,
  spec: Partial<Watched['nodes'][number]['spec']> = {},
): Watched['nodes'][number] => ({
  id: name,
  name,
  spec: { roles: ['app-server'], maintenance: false, ...spec },
  status: seen,
});
const alarm = (name: string, subject: string): Watched['alarms'][number] => ({
  id: name,
  code: 'node-state',
  message: name,
  severity: 'warning',
  createdAt: '',
  acknowledgedAt: null,
  subject: { type: 'node', id: subject, name: subject },
  isOutage: false,
});
const names = (watched: Partial<Watched>): string[] =>
  listProblems({ services: [], nodes: [], alarms: [], ...watched }).map(({ id }) => id);

describe(listProblems.name, () => {
  it('ranks by client impact, then by severity, then by load', () => {
    const services = [
      service('fine', status('up')),
      service('slow', status('degraded')),
      service('dead', status('down')),
    ];
    const nodes = [
      node('idle', status('down')),
      node('busy', status('down', 50)),
      node('director', status('down'), { roles: ['director'] }),
    ];
    const alarms = [alarm('other', 'manager')];
    expect(names({ services, nodes, alarms })).toEqual(['dead', 'director', 'slow', 'busy', 'idle', 'other']);
  });

  it('omits services that are still being applied, unless their director is silent', () => {
    const applying = { operationId: '', since: '' };
    const one = (name: string, fresh: boolean): Watched['services'][number] =>
      service(name, { ...status('unknown', 0, fresh), applying });
    expect(names({ services: [one('new', true), one('silent', false)] })).toEqual(['silent']);
  });

  it('puts a dead store above what is only degraded, even when its alarm is acknowledged', () => {
    const dead = {
      ...alarm('store', 'main'),
      code: 'store-state',
      severity: 'error',
      isOutage: true,
      acknowledgedAt: '',
    } as const;
    expect(names({ services: [service('slow', status('degraded'))], alarms: [dead] })).toEqual(['store', 'slow']);
  });

  describe('after a node has died', () => {
    const dead = { ...status('unknown', 0, false), at: '2026-03-01T03:30:00Z' };
    const member = (name: string, isReady: boolean) => ({ nodeId: name, name, isReady });
    const redundancyWith = (...spares: string[]): Watched['redundancy'] => ({
      hasQuorum: true,
      voters: ['a', 'b', 'c'].map((name) => ({
        nodeId: name,
        name,
        state: 'follower',
        reason: name === 'a' ? 'Silent.' : null,
      })),
      resources: [
        {
          id: 'mail',
          kind: 'writer-role',
          name: 'mail',
          state: spares.length === 0 ? 'unprotected' : 'protected',
          reason: null,
          active: member('b', true),
          standbys: [member('a', false), ...spares.map((name) => member(name, true))],
          lastFailover: { from: 'a', at: dead.at },
        },
      ],
    });
    const linesOf = (watched: Partial<Watched>): string[] =>
      listProblems({ services: [], nodes: [], alarms: [], ...watched }).map(
        ({ name, state, reason }) => `${state}: ${name} ${reason}`,
      );

    it('says what moved and that no spare is left, above the node, which is down', () => {
      expect(linesOf({ nodes: [node('a', dead, { roles: ['director'] })], redundancy: redundancyWith() })).toEqual([
        'degraded: High availability 2 of 3 voters are voting. If one more voter fails, no role can fail over, and roles may stop.',
        'degraded: mail failed over from a to b. No spare is left.',
        'down: a it is unknown',
      ]);
    });

    it('names a spare that is left, and warns even if the node is off for maintenance', () => {
      const lines = linesOf({ nodes: [node('a', dead, { maintenance: true })], redundancy: redundancyWith('c') });
      expect(lines).toEqual([
        expect.stringContaining('2 of 3 voters'),
        expect.stringContaining('ready to take over: c.'),
      ]);
    });

    it('is quiet once the node is back', () => {
      expect(linesOf({ nodes: [node('a', status('up'))], redundancy: redundancyWith('c') })).toEqual([]);
    });
  });

  it('treats a stale state as unknown', () => {
    expect(names({ services: [service('shop', status('up', 0, false))] })).toEqual(['shop']);
  });

  it('lists a cause once, with the worst state that it causes', () => {
    const of = (name: string, state: 'down' | 'degraded', ...realServers: Server[]): Watched['services'][number] => ({
      ...service(name, status(state)),
      realServers,
    });
    const services = [
      of('alone', 'down', serverOn('n1', 'down')),
      of('half', 'degraded', serverOn('n1', 'down'), serverOn('n2', 'up')),
      of('other', 'degraded', serverOn('n1', 'down'), serverOn(null, 'down')),
      service('unseen', status('up', 0, false)),
    ];
    const nodes = [node('n1', status('unknown')), node('director', status('unknown'), { roles: ['director'] })];
    const found = listProblems({ services, nodes, alarms: [] });
    expect(found.map(({ id, state, affected }) => [id, state, affected.map(({ name }) => name).join()])).toEqual([
      ['n1', 'down', 'alone,half'],
      ['director', 'unknown', 'unseen'],
      ['other', 'degraded', ''],
    ]);
  });

  it('groups items with the same problem into one line, sorted by name', () => {
    const silent = (name: string, seconds: number) =>
      node(name, { ...status('unknown', 0, false), reason: `${name} has been silent for ${seconds} s.` });
    const nodes = [silent('node-10', 12), silent('node-9', 11), node('full', status('degraded')), silent('node-2', 14)];
    const found = listProblems({ services: [], nodes, alarms: [] });
    expect(found.map((one) => [one.name, reasonOf(one), one.alike.map(({ name }) => name)])).toEqual([
      ['node-2', 'has been silent for 14 s.', ['node-9', 'node-10']],
      ['full', 'it is degraded', []],
    ]);
  });

  it('leaves out disabled services, nodes in maintenance and alarms about listed items', () => {
    const nodes = [node('resting', status('down'), { maintenance: true }), node('dead', status('down'))];
    expect(names({ nodes, services: [service('off', status('down'), false)], alarms: [alarm('a', 'dead')] })).toEqual([
      'dead',
    ]);
  });
});
