import { describe, expect, it } from 'vitest';
import type { ClusterFacts, NodeFacts } from './facts.js';
import { planRun, type RunPlan } from './plan-run.js';
import { DEFAULT_TERMS } from './run.js';
import { clusterOf, nodeOf, reportOf, roleOf } from './testing/played-facts.js';

const nodes = (...names: string[]): NodeFacts[] => names.map((name) => nodeOf(name));
const reboot = (cluster: ClusterFacts): RunPlan =>
  planRun(cluster, { kind: 'reboot', version: null, terms: DEFAULT_TERMS });
const upgrade = (cluster: ClusterFacts, version: string | null = '0.3.1'): RunPlan =>
  planRun(cluster, { kind: 'upgrade', version, terms: DEFAULT_TERMS });

/** Renders each step as its node and its moves, such as `a mail>b`. A move that returns has `<>`. */
const outline = ({ steps }: RunPlan): string[] =>
  steps.map(({ name, moves }) =>
    [name, ...moves.map((move) => `${move.name}${move.returns ? '<>' : '>'}${move.to}`)].join(' '),
  );

const pair = roleOf('manager', ['m1', 'm2'], { kind: 'manager' });
const lost = {
  kind: 'virtual-ip',
  name: '192.0.2.80',
  outcome: 'lost',
  reason: 'No other director is in service.',
} as const;

describe('the plan of a rolling reboot', () => {
  it('takes standbys first and the active manager last', () => {
    const directors = ['d1', 'd2'].map((name) => ({ id: name, name }));
    const virtualIps = [{ name: 'vip', holderId: 'd1', directors, returns: false }];
    const roles = [pair, roleOf('store', ['s1', 's2'], { kind: 'store' })];
    const cluster = clusterOf(nodes('d1', 'd2', 'm1', 'm2', 's1', 's2'), roles, { virtualIps });
    expect(outline(reboot(cluster))).toEqual(['d2', 'm2', 's2', 'd1 vip>d2', 's1 store>s2', 'm1 manager>m2']);
  });

  it('moves each role once in every chain of holders and standbys', () => {
    const orders = (rest: string[]): string[][] =>
      rest.length === 0
        ? [[]]
        : rest.flatMap((one) => orders(rest.filter((other) => other !== one)).map((tail) => [one, ...tail]));
    for (const chain of orders(['a', 'b', 'c', 'd'])) {
      const roles = [0, 1, 2].map((index) => roleOf(`role-${index}`, chain.slice(index, index + 2)));
      const { steps } = reboot(clusterOf(nodes('a', 'b', 'c', 'd'), roles));
      expect(steps.flatMap(({ moves }) => moves.map(({ name }) => name))).toEqual(['role-2', 'role-1', 'role-0']);
    }
  });

  it("shows the second move that two nodes cannot avoid if each is the other's standby", () => {
    const cluster = clusterOf(nodes('a', 'b'), [roleOf('mail', ['a', 'b']), roleOf('ftp', ['b', 'a'])]);
    expect(outline(reboot(cluster))).toEqual(['a mail>b', 'b mail>a ftp>a']);
  });

  it('hands a role back if the next node needs the same standby', () => {
    const roles = [roleOf('mail', ['a', 's'], { groupId: 'g' }), roleOf('ftp', ['b', 's'], { groupId: 'g' })];
    const plan = reboot(clusterOf(nodes('a', 'b', 's'), roles));
    expect(outline(plan)).toEqual(['s', 'a mail<>s', 'b ftp>s']);
    expect(plan.steps.map(({ handBackRoleIds }) => handBackRoleIds)).toEqual([[], ['mail'], []]);
  });

  it('leaves the return to a role that falls back automatically', () => {
    const plan = reboot(clusterOf(nodes('a', 'b'), [roleOf('mail', ['a', 'b'], { fallback: 'automatic' })]));
    expect(outline(plan)).toEqual(['b', 'a mail<>b']);
    expect(plan.steps[1]?.handBackRoleIds).toEqual([]);
  });

  it('starts with a node that an admin has in maintenance, and says that it stays there', () => {
    const { steps } = reboot(clusterOf([nodeOf('a'), nodeOf('b', { maintenance: 'admin' })]));
    expect(steps[0]).toMatchObject({ name: 'b', notes: [expect.stringContaining('stays in maintenance')] });
  });

  it('lists outages, and cannot start with a node that is not reporting', () => {
    const { steps, obstacles } = reboot(clusterOf([nodeOf('a', { losses: [lost] }), nodeOf('b', { report: null })]));
    expect(steps[0]?.outages[0]?.text).toContain('loses 192.0.2.80. No other director');
    expect(obstacles).toEqual([expect.stringContaining('b is not reporting')]);
  });

  it('leaves the reboot to the admin if an agent cannot do it', () => {
    const { steps } = reboot(clusterOf([nodeOf('a', { report: reportOf({ abilities: [] }) })]));
    expect(steps).toMatchObject([
      { isManual: true, needsMaintenance: true, notes: [expect.stringContaining('systemd')] },
    ]);
  });
});

describe('the plan of a rolling upgrade', () => {
  const store = roleOf('store', ['a', 'b'], { kind: 'store' });

  it('takes the standby manager, the active manager, and then standbys before holders', () => {
    const plan = upgrade(clusterOf(nodes('a', 'b', 'm1', 'm2'), [pair, store]));
    expect(outline(plan)).toEqual(['m2', 'm1 manager>m2', 'b', 'a']);
    expect(plan.obstacles).toEqual([]);
  });

  it('cannot start while apt would have to change a package that is on hold', () => {
    const packages = [{ name: 'directorate-agent', version: '0.3.0', architecture: 'amd64', isHeld: true }];
    const cluster = clusterOf([...nodes('m1', 'm2'), nodeOf('a', { report: reportOf({ packages }) })], [pair]);
    expect(upgrade(cluster).obstacles).toEqual([
      'a has packages on hold. Run "apt-mark unhold directorate-agent" there, or leave it out of the run.',
    ]);
    const terms = { ...DEFAULT_TERMS, manual: true };
    expect(planRun(cluster, { kind: 'upgrade', version: '0.3.1', terms }).obstacles).toEqual([]);
    expect([upgrade(cluster, '0.3.0').obstacles, reboot(cluster).obstacles]).toEqual([[], []]);
  });

  it('drains a gateway unless it is the last one, and costs no outage on the only director', () => {
    const last = nodeOf('b', { isGateway: true, losses: [{ ...lost, kind: 'virtual-service' }] });
    const { steps } = upgrade(clusterOf([nodeOf('a', { isGateway: true }), last, nodeOf('c', { losses: [lost] })]));
    expect(steps.map(({ needsMaintenance }) => needsMaintenance)).toEqual([true, false, false]);
    expect(steps.flatMap(({ outages }) => outages)).toEqual([]);
  });

  it('still protects the majority and the last copy of a node that is not drained', () => {
    const { steps } = upgrade(clusterOf([nodeOf('a', { hazards: ['a has the last current copy.'] })]));
    expect(steps[0]?.outages).toHaveLength(1);
  });

  it('skips nodes that have the version or a newer one', () => {
    const all = ['0.3.8', '0.3.9', '0.3.10'].map((version, index) =>
      nodeOf(`n${index}`, { report: reportOf({ version }) }),
    );
    expect(upgrade(clusterOf(all), '0.3.9').steps.map(({ phase }) => phase)).toEqual(['pending', 'skipped', 'skipped']);
  });

  it.each([
    [['a'], '0.3.1', 'The manager has version 0.3.0, and must be upgraded before a.'],
    [['a', 'm2'], null, 'The manager has version 0.3.0, and must be upgraded before a.'],
    [['m1'], '0.3.1', 'The standby manager on m2 must be upgraded before the active manager on m1.'],
  ])('refuses to let %j get ahead of a manager', (names, version, obstacle) => {
    expect(upgrade(clusterOf(nodes(...names), [pair]), version).obstacles).toEqual([obstacle]);
  });

  it("takes the newest version only if the first manager does, and otherwise the manager's", () => {
    expect(upgrade(clusterOf(nodes('a', 'm1', 'm2'), [pair]), null).version).toBeNull();
    expect(upgrade(clusterOf(nodes('a'), [pair]), null).version).toBe('0.3.0');
    expect(upgrade(clusterOf(nodes('a')), null).version).toBe('0.3.0');
  });
});
