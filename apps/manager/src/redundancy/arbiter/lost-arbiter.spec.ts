import { expect, it } from 'vitest';
import type { ObservedArbiter, WriterRoleKind } from '#libs/contracts';
import { mayReplaceArbiter } from './lost-arbiter.js';

const EMPTY: ObservedArbiter = {
  id: 'old',
  hasQuorum: false,
  voter: 'starting',
  trouble: null,
  heartbeats: [],
  isEmpty: true,
};
const toNodes = (ids: readonly string[]) =>
  ids.map((machineId) => ({ machineId, name: machineId, addresses: [], rank: 'standby' as const }));

interface Case {
  /** What differs in the reports of the voters `a` and `b`, and of the candidate `c`. Null means silence. */
  readonly reports?: Record<string, Partial<ObservedArbiter> | null>;
  readonly founders?: string[];
  readonly candidates?: string[];
  readonly kind?: WriterRoleKind;
}

function judge({ reports = {}, founders = [], candidates = ['c', 'removed'], kind = 'database' }: Case): boolean {
  return mayReplaceArbiter(
    { id: 'old', voters: toNodes(['a', 'b']), founders: toNodes(founders) },
    [{ kind, candidates: toNodes(candidates) }],
    new Map(['a', 'b', 'c'].map((id) => [id, reports[id] === null ? null : { arbiter: { ...EMPTY, ...reports[id] } }])),
  );
}

it.each<[string, Case]>([
  ['no voter has data', {}],
  ['all founders were removed before it started', { founders: ['removed'] }],
  ['a role without copies has two candidates', { kind: 'mail', candidates: ['b', 'c'] }],
])('replaces the arbiter if %s', (_, one) => {
  expect(judge(one)).toBe(true);
});

it.each<[string, Case]>([
  ['a voter has data', { reports: { b: { isEmpty: undefined } } }],
  ['a voter is silent', { reports: { b: null } }],
  ['a report is about another arbiter', { reports: { b: { id: 'older' } } }],
  ['a candidate is silent', { reports: { c: null } }],
  ['a candidate reaches a majority', { reports: { c: { hasQuorum: true } } }],
  ['it is still being founded', { founders: ['a', 'b'] }],
  ['either of two copies could be the current one', { candidates: ['b', 'c'] }],
])('keeps the arbiter if %s', (_, one) => {
  expect(judge(one)).toBe(false);
});
