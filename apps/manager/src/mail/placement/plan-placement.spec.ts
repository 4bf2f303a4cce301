import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type MailPlacement, NO_PLACEMENT } from '../model/mail-placement.js';
import { type PlacementFacts, planPlacement } from './plan-placement.js';

const NODES = ['a', 'b', 'c'];

/** Nodes that follow any of their documents from the last confirmed one on. */
class Cluster {
  readonly nodes = new Map(NODES.map((id) => [id, { documents: ['none'], confirmed: 0 }]));

  constructor(public placement: MailPlacement = NO_PLACEMENT) {}

  plan(wantedIds: string[], facts: Partial<PlacementFacts> = {}): string {
    const { nodes } = this;
    this.placement = planPlacement(this.placement, {
      wantedIds,
      expectsStandby: false,
      canHaveVoters: true,
      hasQuorum: true,
      supportsSingle: () => true,
      exists: (id) => nodes.has(id),
      hasApplied: (id, revision) => (nodes.get(id)?.confirmed ?? 0) >= revision,
      nextRevisionOf: (id) => nodes.get(id)?.documents.length ?? 0,
      ...facts,
    });
    const { singleId, candidateIds } = this.placement;
    for (const [id, { documents }] of nodes) {
      const grant = id === singleId ? 'single' : candidateIds.includes(id) ? 'candidate' : 'none';
      if (documents.at(-1) !== grant) documents.push(grant);
    }
    return singleId === null ? `role [${candidateIds.join()}]` : `single ${singleId}`;
  }

  confirm(...ids: string[]): void {
    for (const [id, node] of this.nodes) if (ids.includes(id)) node.confirmed = node.documents.length - 1;
  }

  countPossible(...grants: string[]): number {
    return [...this.nodes.values()].filter(({ documents, confirmed }) =>
      documents.slice(confirmed).some((grant) => grants.includes(grant)),
    ).length;
  }
}

it('serves alone until the arbiter works, and adds the standby once the first node follows the role', () => {
  const cluster = new Cluster();
  expect(cluster.plan(['b'])).toBe('single b');
  expect([cluster.plan(['a', 'b'], { canHaveVoters: false }), cluster.placement.needsArbiter]).toEqual([
    'single b',
    false,
  ]);
  expect([cluster.plan(['a', 'b'], { hasQuorum: false }), cluster.placement.needsArbiter]).toEqual(['single b', true]);
  expect([cluster.plan(['a', 'b']), cluster.plan(['a', 'b'])]).toEqual(['role [b]', 'role [b]']);
  cluster.confirm('b');
  expect(cluster.plan(['a', 'b'])).toBe('role [a,b]');
});

it('keeps the role until the dismissed standby has confirmed, and while a standby is expected back', () => {
  const cluster = new Cluster();
  expect([cluster.plan(['a', 'b']), cluster.plan(['a']), cluster.plan(['a'])]).toEqual([
    'role [a,b]',
    'role [a]',
    'role [a]',
  ]);
  cluster.confirm('b');
  expect(cluster.plan(['a'], { expectsStandby: true })).toBe('role [a]');
  expect(cluster.plan(['a'])).toBe('single a');
});

it('waits for a silent single node until that node is removed', () => {
  const cluster = new Cluster();
  expect([cluster.plan(['a']), cluster.plan([]), cluster.plan(['b'])]).toEqual(['single a', 'role []', 'role []']);
  cluster.nodes.delete('a');
  expect(cluster.plan(['b'])).toBe('single b');
});

it('leaves the role of release 0.3 alone, but does not pass it on to a recovered cluster', () => {
  expect(new Cluster().plan(['a'], { supportsSingle: () => false })).toBe('role [a]');
  const cluster = new Cluster({ ...NO_PLACEMENT, candidateIds: ['a'], needsArbiter: true, keepsRole: true });
  expect([cluster.plan(['a']), cluster.plan(['a'])]).toEqual(['role [a]', 'role [a]']);
  cluster.nodes.delete('a');
  expect(cluster.plan(['b'])).toBe('single b');
});

it('never lets another node serve beside a single one, and arrives once all nodes answer', async () => {
  const ids = fc.subarray(NODES);
  const facts = fc.record({ canHaveVoters: fc.boolean(), hasQuorum: fc.boolean(), expectsStandby: fc.boolean() });
  const property = fc.property(fc.array(fc.tuple(ids, ids, ids, facts), { maxLength: 30 }), ids, (steps, last) => {
    const cluster = new Cluster();
    for (const [wanted, answering, outdated, rest] of steps) {
      cluster.plan(wanted, { ...rest, supportsSingle: (id) => !outdated.includes(id) });
      if (cluster.countPossible('single') > 0) expect(cluster.countPossible('single', 'candidate')).toBe(1);
      cluster.confirm(...answering);
    }
    cluster.plan(last);
    cluster.confirm(...NODES);
    expect(cluster.plan(last)).toBe(last.length === 1 ? `single ${last.join()}` : `role [${last.join()}]`);
  });
  await fc.assert(property, { seed: 43, numRuns: 2000 });
});
