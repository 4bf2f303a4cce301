import { describe, expect, it } from 'vitest';
import { poolPolicy, serviceHealth, type PoolPolicy } from '#libs/contracts';
import type { z } from 'zod';
import { combineChecks } from './combine-checks.js';
import { decidePool, withKernel } from './decide-pool.js';
import type { PoolMemory } from './memory.js';
import { healthIn, idOf, inputOf, NOW, realServer } from './pool.arbitrary.js';
import type { PoolDecision, PoolInput, ServerHealth } from './types.js';

type State = ServerHealth['state'];
const policy = (part: z.input<typeof poolPolicy>): PoolPolicy => poolPolicy.parse(part);
const weights = ({ service }: PoolDecision): Record<string, number> =>
  Object.fromEntries(service.realServers.map(({ address, config }) => [address, config.weight]));
const texts = (decision: PoolDecision, n: number): string[] =>
  decision.servers[n]!.causes.map(({ stage, text }) => `${stage}: ${text}`);
const sorryServer = { id: idOf(20), address: '10.0.2.1', port: 80, forwardingMethod: 'masquerading' } as const;

/**
 * Makes repeated decisions, as a director does. Each one starts from the kernel table and the memory that the previous
 * one left.
 */
class Story {
  nowMs = NOW;
  memory: PoolMemory | null = null;
  kernel: PoolInput['kernel'] = null;
  constructor(private readonly make: (states: readonly State[]) => PoolInput) {}
  decide(afterSeconds: number, ...states: State[]): PoolDecision {
    this.nowMs += afterSeconds * 1000;
    const decision = decidePool({ ...this.make(states), kernel: this.kernel, nowMs: this.nowMs }, this.memory);
    this.kernel = decision.service;
    this.memory = decision.memory;
    return decision;
  }
}

describe(decidePool.name, () => {
  it.each<[string, 'enabled' | 'drain' | 'disabled', State, 'quiesce' | 'remove', number | undefined]>([
    ['lives', 'enabled', 'up', 'quiesce', 5],
    ['is not checked', 'enabled', 'unchecked', 'quiesce', 5],
    ['is dead, quiesce', 'enabled', 'down', 'quiesce', 0],
    ['is dead, remove', 'enabled', 'down', 'remove', undefined],
    ['drains', 'drain', 'up', 'quiesce', 0],
    ['drains and is dead, remove', 'drain', 'down', 'remove', undefined],
    ['is disabled', 'disabled', 'up', 'quiesce', undefined],
  ])('gives a server that %s its weight', (_what, adminState, state, onFailure, weight) => {
    const servers = [realServer(0, { weight: 5, adminState }), realServer(1)];
    const decision = decidePool(inputOf({ servers, states: [state, 'up'], onFailure }), null);
    expect(weights(decision)['10.0.0.1']).toBe(weight);
    expect(decision.servers[0]?.effectiveWeight ?? undefined).toBe(weight);
  });

  it.each([
    ['tcp', 0],
    ['sctp', 0],
    ['udp', null],
  ] as const)('takes a dead server of %s out by itself as its flows need it', (protocol, weight) => {
    const servers = [realServer(0), realServer(1)];
    const given = inputOf({ servers, states: ['down', 'up'], onFailure: 'auto' });
    const key = { kind: 'address', protocol, address: '10.0.1.1', port: 80 } as const;
    const decision = decidePool({ ...given, service: { ...given.service, key } }, null);
    const dead = decision.service.realServers.find(({ address }) => address === servers[0]?.address);
    expect(dead?.config.weight ?? null).toBe(weight);
  });

  it('removes a server with an immediate drain, and one whose drain deadline has passed', () => {
    const servers = [
      realServer(0, { adminState: 'drain', drainMode: 'immediate' }),
      realServer(1, { adminState: 'drain', drainMode: 'firm' }),
      realServer(2, { adminState: 'drain' }),
    ];
    const decision = decidePool({ ...inputOf({ servers }), released: new Set([idOf(1)]) }, null);
    expect(weights(decision)).toEqual({ '10.0.0.3': 0 });
    expect(texts(decision, 1)[2]).toBe(
      'drain: The drain deadline has passed: removed from the table, and its remaining connections are cut.',
    );
  });

  it.each<[string, (number | null)[] | undefined, Record<string, number>]>([
    ['puts both in when the service is new', undefined, { '10.0.0.1': 1, '10.0.0.2': 1 }],
    ['leaves a quiescent one quiescent', [0, 7], { '10.0.0.1': 0, '10.0.0.2': 1 }],
    ['lets a new one wait while another serves', [null, 1], { '10.0.0.1': 0, '10.0.0.2': 1 }],
    ['puts a new one in when nobody serves', [null, 0], { '10.0.0.1': 1, '10.0.0.2': 0 }],
  ])('handles servers that were not probed yet: %s', (_what, kernelWeights, expected) => {
    const input = inputOf({ servers: [realServer(0), realServer(1)], states: ['unknown', 'unknown'], kernelWeights });
    expect(weights(decidePool(input, null))).toEqual(expected);
  });

  it.each([
    ['an unchecked one', [realServer(0, { port: 0 }), realServer(1, { port: 0 })], 'tcp' as const, 1],
    ['one that waits for its first ping', [realServer(0, { port: 0 }), realServer(1, { port: 0 })], 'icmp' as const, 0],
    ['one that waits for its first answer', [realServer(0), realServer(1)], 'tcp' as const, 0],
  ])('treats a new server without a check result as %s', (_what, servers, kind, weight) => {
    const input = inputOf({ servers, kernelWeights: [null, 1] });
    const checks = serviceHealth.parse({ checks: [{ kind }] });
    const service = {
      ...input.service,
      key: { kind: 'firewall-mark', family: 'ipv4', mark: 1 } as const,
      health: checks,
    };
    expect(weights(decidePool({ ...input, service, health: new Map() }, null))['10.0.0.1']).toBe(weight);
  });

  describe('in panic, with servers that are unreachable or shutting down', () => {
    type Reach = 'up' | 'down' | 'unreachable' | 'stopping' | 'stopped';
    function decideWith(reaches: readonly Reach[], pool = policy({})): PoolDecision {
      const input = inputOf({ servers: reaches.map((_, n) => realServer(n)), pool });
      const healthOf = (reach: Reach): ServerHealth => ({
        ...healthIn(reach === 'up' ? 'up' : 'down'),
        isUnreachable: reach === 'unreachable' || reach === 'stopped',
        isShuttingDown: reach === 'stopping' || reach === 'stopped',
      });
      return decidePool({ ...input, health: new Map(reaches.map((reach, n) => [idOf(n), healthOf(reach)])) }, null);
    }

    it('sends visitors only to the servers that can be reached', () => {
      const decision = decideWith(['unreachable', 'down', 'down']);
      expect(weights(decision)).toEqual({ '10.0.0.1': 0, '10.0.0.2': 1, '10.0.0.3': 1 });
      expect(decision.pool.state).toBe('panic');
      expect(decision.pool.reason).toContain('Every enabled server that can be reached keeps its weight');
    });

    it.each<[Reach[], number[]]>([
      [
        ['stopping', 'down'],
        [0, 1],
      ],
      [
        ['stopping', 'stopped', 'down', 'up'],
        [0, 0, 1, 1],
      ],
      [
        ['stopped', 'unreachable'],
        [0, 1],
      ],
      [
        ['stopping', 'unreachable'],
        [1, 0],
      ],
      [
        ['stopping', 'stopping'],
        [1, 1],
      ],
    ])('uses a server that shuts down only as the last resort: %j', (reaches, expected) => {
      expect(Object.values(weights(decideWith(reaches, policy({ panicPercent: 50 }))))).toEqual(expected);
    });

    it('uses all servers if the checks reach none, because a firewall may block only the checks', () => {
      expect(weights(decideWith(['unreachable', 'unreachable']))).toEqual({ '10.0.0.1': 1, '10.0.0.2': 1 });
    });

    it('uses all servers if some are healthy, because the others may only be overloaded', () => {
      const decision = decideWith(['unreachable', 'unreachable', 'up'], policy({ panicPercent: 50 }));
      expect(weights(decision)).toEqual({ '10.0.0.1': 1, '10.0.0.2': 1, '10.0.0.3': 1 });
    });
  });

  it('stays in panic across an agent restart, until the checks have results', () => {
    const story = new Story((states) => inputOf({ servers: [realServer(0), realServer(1)], states }));
    expect(story.decide(0, 'down', 'down').pool.state).toBe('panic');
    const restarted = story.decide(1, 'unknown', 'unknown');
    expect(restarted.pool.state).toBe('panic');
    expect(weights(restarted)).toEqual({ '10.0.0.1': 1, '10.0.0.2': 1 });
  });

  it('removes dead servers of a persistent service if templates would still send clients to them', () => {
    const servers = [realServer(0), realServer(1)];
    const given = { servers, states: ['down', 'up'] as State[], isPersistent: true };
    expect(weights(decidePool(inputOf({ ...given, expiresQuiescentTemplates: false }), null))).toEqual({
      '10.0.0.2': 1,
    });
    expect(weights(decidePool(inputOf(given), null))).toEqual({ '10.0.0.1': 0, '10.0.0.2': 1 });
  });

  describe('quorum', () => {
    const pool = policy({ quorum: { weight: 3, hysteresis: 1 }, sorryServers: [sorryServer] });
    const servers = [0, 1, 2, 3, 4].map((n) => realServer(n));
    const story = (): Story => new Story((states) => inputOf({ servers, states, pool, onFailure: 'remove' }));

    it('is lost below weight − hysteresis and regained at weight + hysteresis', () => {
      const one = story();
      const states = (
        [
          ['up', 'up', 'up', 'up', 'up'],
          ['up', 'up', 'up', 'down', 'down'],
          ['up', 'up', 'down', 'down', 'down'],
          ['up', 'down', 'down', 'down', 'down'],
          ['up', 'up', 'up', 'down', 'down'],
          ['up', 'up', 'up', 'up', 'down'],
        ] as State[][]
      ).map((list) => one.decide(5, ...list).pool.state);
      expect(states).toEqual(['serving', 'serving', 'serving', 'sorry', 'sorry', 'serving']);
    });

    it('says in one sentence why the sorry server answers', () => {
      const { pool: seen, service } = story().decide(0, 'up', 'up', 'down', 'down', 'down');
      expect(seen.reason).toBe(
        '1 sorry server answers: 2 of 5 servers are healthy with weight 2, short of the quorum of 3 (hysteresis 1)',
      );
      expect(service.realServers).toEqual([
        expect.objectContaining({
          address: '10.0.2.1',
          config: expect.objectContaining({ forwardingMethod: 'masquerading', weight: 1 }) as unknown,
        }),
      ]);
    });

    it('keeps the healthy servers serving when no sorry server can answer', () => {
      const input = inputOf({ servers, states: ['up', 'down', 'down', 'down', 'down'], sorryStates: ['down'], pool });
      const { pool: seen, ...decision } = decidePool(input, null);
      expect(seen.state).toBe('serving');
      expect(seen.reason).toMatch(
        /^The healthy servers keep serving because no sorry server is available: 1 of 5 servers is healthy/,
      );
      expect(decision.service.realServers.filter(({ config }) => config.weight > 0)).toHaveLength(1);
    });
  });

  it('allows a sorry server at the address of a real server', () => {
    const pool = policy({ quorum: { weight: 2 }, sorryServers: [{ ...sorryServer, address: '10.0.0.1' }] });
    const servers = [realServer(0), realServer(1)];
    const decision = decidePool(inputOf({ servers, states: ['up', 'down'], pool }), null);
    expect(decision.service.realServers.map(({ address, config }) => [address, config.forwardingMethod])).toEqual([
      ['10.0.0.2', 'direct-routing'],
      ['10.0.0.1', 'masquerading'],
    ]);
    expect(decision.servers.map(({ effectiveWeight }) => effectiveWeight)).toEqual([null, 0, 1]);
  });

  it('stops serving below the low watermark and resumes at the high watermark', () => {
    const pool = policy({ watermarks: { lowPercent: 50, highPercent: 75 }, sorryServers: [sorryServer] });
    const servers = [0, 1, 2, 3].map((n) => realServer(n));
    const story = new Story((states) => inputOf({ servers, states, pool }));
    const seen = (
      [
        ['up', 'up', 'down', 'down'],
        ['up', 'down', 'down', 'down'],
        ['up', 'up', 'down', 'down'],
        ['up', 'up', 'up', 'down'],
      ] as State[][]
    ).map((list) => story.decide(5, ...list).pool.state);
    expect(seen).toEqual(['serving', 'sorry', 'sorry', 'serving']);
  });

  it.each<[string, number, State[], string, Record<string, number>]>([
    ['all dead', 1, ['down', 'down'], 'panic', { '10.0.0.1': 1, '10.0.0.2': 1 }],
    ['half dead, threshold above', 60, ['up', 'down'], 'panic', { '10.0.0.1': 1, '10.0.0.2': 1 }],
    ['half dead, threshold met', 50, ['up', 'down'], 'serving', { '10.0.0.1': 1, '10.0.0.2': 0 }],
    ['all dead, panic off', 0, ['down', 'down'], 'empty', { '10.0.0.1': 0, '10.0.0.2': 0 }],
  ])('applies the panic threshold: %s', (_what, panicPercent, states, state, expected) => {
    const servers = [realServer(0), realServer(1), realServer(2, { adminState: 'disabled' })];
    const decision = decidePool(inputOf({ servers, states, pool: policy({ panicPercent }) }), null);
    expect(decision.pool.state).toBe(state);
    expect(weights(decision)).toEqual(expected);
  });

  it('keeps the last server of a service at weight 0 when all dead servers would be removed', () => {
    const servers = [realServer(0), realServer(1)];
    const given = {
      servers,
      states: ['down', 'down'] as State[],
      onFailure: 'remove' as const,
      pool: policy({ panicPercent: 0 }),
    };
    const decision = decidePool(inputOf({ ...given, kernelWeights: [null, 1] }), null);
    expect(weights(decision)).toEqual({ '10.0.0.2': 0 });
    expect(texts(decision, 1).at(-1)).toBe(
      'weight: Weight 0 and kept in the table, because a service is never left without any server.',
    );
  });

  it('removes even the last server when an admin wants it', () => {
    const servers = [
      realServer(0, { adminState: 'disabled' }),
      realServer(1, { adminState: 'drain', drainMode: 'immediate' }),
    ];
    const decision = decidePool(inputOf({ servers, kernelWeights: [1, 1] }), null);
    expect(weights(decision)).toEqual({});
    expect(decision.pool.reason).toBe('No server gets traffic: every server is drained, disabled or has weight 0');
  });

  it('keeps a server with weight 0 in the kernel while its health is unknown', () => {
    const given = { servers: [realServer(0), realServer(1)], kernelWeights: [0, 1], onFailure: 'remove' as const };
    const unknown = decidePool(inputOf({ ...given, states: ['unknown', 'up'] }), null);
    expect(weights(unknown)).toEqual({ '10.0.0.1': 0, '10.0.0.2': 1 });
    expect(weights(decidePool(inputOf({ ...given, states: ['down', 'up'] }), unknown.memory))).toEqual({
      '10.0.0.2': 1,
    });
  });

  describe('slow start', () => {
    const servers = [realServer(0, { weight: 3 }), realServer(1, { weight: 3 })];
    const pool = policy({ slowStart: { seconds: 10, fromPercent: 10 } });
    const story = (scheduler: 'wrr' | 'rr' = 'wrr'): Story =>
      new Story((states) => inputOf({ servers, states, pool, scheduler }));

    it('raises the weight of a recovered server second by second', () => {
      const one = story();
      expect(weights(one.decide(0, 'up', 'up'))).toEqual({ '10.0.0.1': 300, '10.0.0.2': 300 });
      one.decide(5, 'down', 'up');
      const first = one.decide(5, 'up', 'up');
      expect(weights(first)).toEqual({ '10.0.0.1': 30, '10.0.0.2': 300 });
      expect(first.nextDecisionInMs).toBe(1000);
      expect([1, 4, 4, 1, 1].map((seconds) => weights(one.decide(seconds, 'up', 'up'))['10.0.0.1'])).toEqual([
        57, 165, 273, 300, 300,
      ]);
      expect(one.decide(0, 'up', 'up').nextDecisionInMs).toBeNull();
    });

    it('appears in the cause chain, from the probe to the weight', () => {
      const one = story();
      one.decide(0, 'down', 'up');
      one.decide(5, 'up', 'up');
      const decision = one.decide(5, 'up', 'up');
      expect(texts(decision, 0)).toEqual([
        'probe: Check result: it is up.',
        'rise-fall: Counts as healthy: it is up.',
        'admin: Enabled with weight 3.',
        'pool: The pool is serving: 2 of 2 servers are healthy.',
        'slow-start: Slow start in progress: weight 165 of 300, second 5 of 10.',
        'weight: Weight 165 of 300 (3 × 100, so that weights can move in fine steps).',
      ]);
      expect(decision.servers[0]?.causes[4]?.since).toBe(new Date(NOW + 5000).toISOString());
    });

    it('also applies after a drain, and survives an agent restart', () => {
      const drained = [realServer(0, { weight: 3, adminState: 'drain' }), realServer(1, { weight: 3 })];
      const before = decidePool(inputOf({ servers: drained, pool }), null);
      const back = { ...inputOf({ servers, pool }, NOW + 1000), kernel: before.service };
      const returned = decidePool(back, before.memory);
      expect(weights(returned)['10.0.0.1']).toBe(30);
      const stored = JSON.parse(JSON.stringify(returned.memory)) as PoolMemory;
      const unknown = new Map([[idOf(0), healthIn('unknown')]]);
      const restarted = { ...back, kernel: returned.service, health: unknown, nowMs: NOW + 6000 };
      expect(weights(decidePool(restarted, stored))['10.0.0.1']).toBe(165);
    });

    it('does not apply to schedulers that do not share connections by weight', () => {
      const one = story('rr');
      one.decide(0, 'down', 'up');
      const decision = one.decide(5, 'up', 'up');
      expect(weights(decision)).toEqual({ '10.0.0.1': 3, '10.0.0.2': 3 });
      expect(texts(decision, 0)).toContain(
        'slow-start: Slow start has no effect, because the scheduler rr does not share traffic by weight.',
      );
    });
  });

  it('keeps a server with bad passive signals when too few other servers are healthy', () => {
    const servers = [realServer(0), realServer(1), realServer(2)];
    const given = { servers, pool: policy({ panicPercent: 50 }), ejected: [true, true, false] };
    const decision = decidePool(inputOf(given), null);
    expect(weights(decision)).toEqual({ '10.0.0.1': 0, '10.0.0.2': 1, '10.0.0.3': 1 });
    expect(texts(decision, 0)[1]).toBe('rise-fall: Taken out until 12:00:30 UTC: no answers.');
    expect(texts(decision, 1)[1]).toBe(
      'rise-fall: Fails the passive check (no answers), but stays because too few other servers are healthy.',
    );
    expect(decision.nextDecisionInMs).toBe(30_000);
  });

  describe('with a server that fails the passive check before its first probe', () => {
    const servers = [realServer(0), realServer(1)];

    it('keeps the server while it is the only one, although a sorry server has its place in the table', () => {
      const pool = policy({ quorum: { weight: 2, hysteresis: 0 }, sorryServers: [sorryServer] });
      const story = new Story((states) => inputOf({ servers, states, pool, onFailure: 'remove', ejected: [true] }));
      const first = story.decide(0, 'unknown', 'down');
      expect(first.pool).toMatchObject({ state: 'sorry', healthyServers: 1 });
      expect(story.decide(1, 'unknown', 'down').pool).toEqual(first.pool);
    });

    it('takes the server back when the ejection ends', () => {
      const story = new Story((states) => inputOf({ servers, states, ejected: [true] }));
      expect(weights(story.decide(0, 'unknown', 'up'))).toEqual({ '10.0.0.1': 0, '10.0.0.2': 1 });
      expect(texts(story.decide(29, 'unknown', 'up'), 0)).toContain(
        'rise-fall: Taken out until 12:00:30 UTC: no answers.',
      );
      expect(weights(story.decide(1, 'unknown', 'up'))).toEqual({ '10.0.0.1': 1, '10.0.0.2': 1 });
    });
  });

  it('reports each check result, the conclusion, and why a sorry server is not used', () => {
    const at = new Date(NOW).toISOString();
    const check = { state: 'down', reason: 'status 503.', since: at, consecutive: 3, lastLatencyMs: null } as const;
    const checks = [
      { ...check, name: 'check', kind: 'tcp', state: 'up', reason: 'connected' } as const,
      { ...check, name: 'login', kind: 'http' },
    ];
    const pool = policy({ watermarks: { lowPercent: 60, highPercent: 80 }, sorryServers: [sorryServer] });
    const input = inputOf({ servers: [realServer(0), realServer(1)], sorryStates: ['down'], pool });
    const decision = decidePool(
      { ...input, health: new Map([...input.health, [idOf(0), combineChecks(checks, 'all', at)]]) },
      null,
    );
    const why = '1 of 2 servers is healthy, and the pool stops below 60 % and resumes at 80 %';
    expect(texts(decision, 0)).toEqual([
      'probe: The tcp check is passing: connected.',
      'probe: Check login (http) is failing: status 503.',
      'rise-fall: Counts as down: 1 of 2 checks is failing, and all must pass (login: status 503).',
      'admin: Enabled with weight 1.',
      `pool: The healthy servers keep serving because no sorry server is available: ${why}.`,
      'weight: Weight 0: no new connections, but existing connections continue.',
    ]);
    expect(texts(decision, 2).at(-1)).toBe('weight: Not in the table: this sorry server is not healthy.');
  });

  it('keeps the timestamp of a cause while its text is unchanged', () => {
    const story = new Story((states) => inputOf({ servers: [realServer(0), realServer(1)], states }));
    const since = (decision: PoolDecision, stage: string): string | undefined =>
      decision.servers[0]?.causes.find((link) => link.stage === stage)?.since;
    story.decide(0, 'up', 'up');
    const later = story.decide(60, 'up', 'up');
    expect(since(later, 'rise-fall')).toBe(new Date(NOW).toISOString());
    expect(later.pool.since).toBe(new Date(NOW).toISOString());
    const dead = story.decide(60, 'down', 'up');
    expect(since(dead, 'rise-fall')).toBe(new Date(NOW + 120_000).toISOString());
    expect(since(dead, 'admin')).toBe(new Date(NOW).toISOString());
  });
});

describe(withKernel.name, () => {
  it.each([
    [5, 5, 'The kernel has it at weight 5, as decided.'],
    [null, null, 'The kernel does not have it, as decided.'],
    [0, 5, 'The kernel has it at weight 0, but it should have weight 5.'],
    [5, null, 'The kernel has it at weight 5, but it should not be in the table.'],
  ])('compares %s in the kernel with %s', (kernel, wanted, text) => {
    const at = new Date(NOW).toISOString();
    expect(withKernel([], kernel, wanted, at)).toEqual([{ stage: 'kernel', text, since: at }]);
  });
});
