import { describe, expect, it } from 'vitest';
import { type Decision, decideStep, type Situation } from './decide-step.js';
import type { ClusterFacts, NodeFacts } from './facts.js';
import { DEFAULT_TERMS, type Step } from './run.js';
import { clusterOf, nodeOf, NOW, reportOf, roleOf } from './testing/played-facts.js';

const ago = (seconds: number): Date => new Date(NOW.getTime() - seconds * 1000);
const LONG_AGO = ago(5000).toISOString();
const ORDERED = { before: { bootId: 'first', version: '0.3.0' }, orderId: 'order' };
const UPGRADE = { kind: 'upgrade', version: '0.3.1' } as const;
const SAFE = { stage: 'safe', reason: 'Empty.' } as const;
const MAJORITY = 'Without a, the voters have no majority and all writer roles stop';

const STEP: Step = {
  nodeId: 'a',
  name: 'a',
  runsManager: false,
  isManual: false,
  needsMaintenance: true,
  moves: [],
  handBackRoleIds: [],
  notes: [],
  outages: [],
  phase: 'checking',
  since: NOW.toISOString(),
  detail: null,
  knownTroubleKeys: null,
  before: null,
  orderId: null,
  healthySince: null,
};

interface Given extends Partial<Pick<Situation, 'drain' | 'order' | 'managerStartedAt'>> {
  readonly run?: Partial<Situation['run']>;
  readonly node?: Partial<NodeFacts>;
  readonly cluster?: Partial<ClusterFacts>;
}

/** Decides about a healthy node that a rolling reboot has put into maintenance, unless something else is given. */
function decide(step: Partial<Step>, { run, node: change, cluster, ...rest }: Given = {}): Decision {
  const node = nodeOf('a', { maintenance: 'run', ...change });
  return decideStep({
    run: { kind: 'reboot', version: null, terms: DEFAULT_TERMS, isCancelling: false, ...run },
    step: { ...STEP, ...step },
    cluster: clusterOf([node], [roleOf('mail', ['b', 'a'])], cluster),
    node,
    drain: null,
    order: null,
    managerStartedAt: ago(10_000),
    ...rest,
  });
}

const failureOf = ({ stop }: Decision): string => (typeof stop === 'object' ? `${stop.message} ${stop.hint}` : '');

describe('before the command', () => {
  it('waits while the cluster cannot spare the node, and starts no maintenance', () => {
    const node = { maintenance: null, hazards: [`${MAJORITY}. b is down.`] };
    expect(decide({}, { node })).toEqual({ change: { detail: node.hazards[0] } });
    expect(failureOf(decide({ since: LONG_AGO }, { node }))).toMatch(/no majority.*acceptOutage=true/);
  });

  it('accepts only the outage that the admin has seen, up to the last moment', () => {
    const step = { phase: 'draining', outages: [{ key: MAJORITY, text: '' }] } as const;
    const hazards = [`${MAJORITY}. b has not reported since noon.`];
    expect(decide(step, { drain: SAFE, node: { hazards } }).action).toEqual({ kind: 'order' });
    const more = [...hazards, 'a has the last current copy of main.'];
    expect(decide(step, { drain: SAFE, node: { hazards: more } }).action).toBeUndefined();
  });

  it('returns a drained node at once if the other servers of its service fail', () => {
    const losses = [
      { kind: 'virtual-service', name: 'web', outcome: 'lost', reason: 'No real server is left.' },
    ] as const;
    const decision = decide({ phase: 'draining' }, { drain: SAFE, node: { losses } });
    expect([decision.action, failureOf(decision)]).toEqual([
      { kind: 'end-maintenance' },
      expect.stringContaining('loses web'),
    ]);
  });

  it('cuts lasting connections only on request, and never gives up on a role', () => {
    const step = { phase: 'draining', since: ago(1200).toISOString() } as const;
    const drain = { stage: 'emptying', reason: '2 connections are established.' } as const;
    const run = { terms: { ...DEFAULT_TERMS, cutConnections: true, timeoutSeconds: 3600 } };
    expect(decide(step, { drain }).action).toEqual({ kind: 'end-maintenance' });
    expect(failureOf(decide(step, { drain }))).toMatch(/2 connections.*cutConnections=true/);
    expect(decide(step, { drain, run }).action).toEqual({ kind: 'order' });
    expect(decide(step, { drain: { ...drain, stage: 'stopping' }, run }).action).toBeUndefined();
  });

  it('stops if someone ends the maintenance', () => {
    expect(failureOf(decide({ phase: 'draining' }, { node: { maintenance: null } }))).toContain('was ended');
  });

  it('does not reboot a node again that came back after the run had given up', () => {
    const decision = decide({ before: ORDERED.before }, { node: { report: reportOf({ bootId: 'second' }) } });
    expect([decision.change.phase, decision.action]).toEqual(['recovering', undefined]);
  });

  it('upgrades no node beyond the running manager', () => {
    expect(decide({}, { run: UPGRADE }).change).toEqual({
      detail: expect.stringContaining('must be upgraded before') as string,
    });
  });
});

describe('after the command', () => {
  const acting = { phase: 'acting', ...ORDERED } as const;
  const succeeded = { state: 'succeeded', error: null, finishedAt: ago(1) } as const;

  it('believes only a new boot ID', () => {
    expect(decide(acting, { order: succeeded }).change.phase).toBeUndefined();
    expect(decide(acting, { node: { report: reportOf({ bootId: 'second' }) } }).change.phase).toBe('recovering');
  });

  it('leaves a node that does not return in maintenance, but does not count the time without a manager', () => {
    const [step, node] = [{ ...acting, since: LONG_AGO }, { report: null }];
    expect(decide(step, { node }).action).toBeUndefined();
    expect(failureOf(decide(step, { node }))).toMatch(/console of a.*stays in maintenance/);
    expect(decide(step, { node, managerStartedAt: ago(5) }).stop).toBeUndefined();
  });

  it('waits for an admin without a limit, and warns when the node can no longer be spared', () => {
    const step = { ...acting, orderId: null, isManual: true, since: LONG_AGO };
    expect(decide(step)).toEqual({ change: { detail: 'The node is ready. Waiting for you to reboot a.' } });
    expect(decide(step, { node: { hazards: [MAJORITY] } }).change.detail).toMatch(/^Do not reboot it now/);
  });

  it('needs both the end of apt and the reported version', () => {
    const node = { report: reportOf({ version: '0.3.1' }) };
    expect(
      decide(acting, { run: UPGRADE, node, order: { ...succeeded, state: 'running' } }).change.phase,
    ).toBeUndefined();
    expect(decide(acting, { run: UPGRADE, order: succeeded }).change.detail).toContain('reports version 0.3.0');
    expect(decide(acting, { run: UPGRADE, node, order: succeeded }).change.phase).toBe('recovering');
  });

  it('pins the newest version to what the first node reports after apt has finished', () => {
    const given = { run: { ...UPGRADE, version: null }, order: succeeded };
    expect(decide(acting, { ...given, node: { report: reportOf({ at: ago(2) }) } }).version).toBeUndefined();
    expect(decide(acting, { ...given, node: { report: reportOf({ version: '0.4.0' }) } }).version).toBe('0.4.0');
  });

  it("does not take the agent's version for that of the only manager", () => {
    const cluster = { managers: [{ nodeId: 'a', name: 'a', isActive: true, agentVersion: '0.3.1' }] };
    const given = { run: UPGRADE, order: succeeded, cluster, node: { report: reportOf({ version: '0.3.1' }) } };
    expect(decide(acting, given).change.detail).toContain('its manager has version 0.3.0');
  });

  it('tolerates only the troubles that the node had before, and never a missing vote', () => {
    const step = { ...acting, phase: 'recovering', knownTroubleKeys: ['site 1', 'voter'] } as const;
    const phaseWith = (key: string, isTolerable: boolean): unknown =>
      decide(step, { node: { troubles: [{ key, text: key, isTolerable }] } }).change.phase;
    expect([phaseWith('site 1', true), phaseWith('site 2', true), phaseWith('voter', false)]).toEqual([
      'returning',
      undefined,
      undefined,
    ]);
  });

  it('orders one handover of a role that must return', () => {
    const step = { ...acting, phase: 'returning', handBackRoleIds: ['mail'] } as const;
    const node = { maintenance: null };
    expect(decide(step, { node }).action).toEqual({ kind: 'hand-back', roleId: 'mail' });
    expect(decide(step, { node, cluster: { movingRoleIds: ['mail'] } }).action).toBeUndefined();
  });

  it('says so if the apt sources had nothing newer', () => {
    const step = { ...acting, phase: 'returning', healthySince: LONG_AGO } as const;
    expect(decide(step, { run: { ...UPGRADE, version: '0.3.0' } }).change.detail).toContain(
      'apt installed nothing newer',
    );
  });

  it('starts the settling time again after a relapse', () => {
    const step = { ...acting, phase: 'returning', healthySince: ago(15).toISOString() } as const;
    expect(decide(step).change.phase).toBe('done');
    expect(decide({ ...step, healthySince: ago(14).toISOString() }).change.phase).toBeUndefined();
    expect(decide(step, { node: { report: null } }).change.healthySince).toBeNull();
  });
});

describe('a cancellation', () => {
  const run = { isCancelling: true };

  it('ends only the maintenance that the run has started', () => {
    expect(decide({ phase: 'draining' }, { run })).toMatchObject({
      stop: 'cancelled',
      action: { kind: 'end-maintenance' },
    });
    expect(decide({ phase: 'draining' }, { run, node: { maintenance: 'admin' } }).action).toBeUndefined();
  });

  it('waits for a node that has got its command', () => {
    expect(decide({ phase: 'acting', ...ORDERED }, { run }).stop).toBeUndefined();
  });
});
