import { expect, it } from 'vitest';
import type { Facts } from './facts.js';
import { judgeStep } from './judge-step.js';
import type { Layout } from './layout.js';
import { planSteps } from './plan-steps.js';
import type { Goal } from './run.js';

const ROLES = ['app-server', 'dns', 'mail'] as const;
const [first, second] = ['first', 'second'].map((id) => ({ id, name: id, roles: ROLES, report: {} }));
const mail = { service: { spec: { address: '192.0.2.25' } }, holder: first, reason: 'rspamd is starting.' };
const factsWith = (roles: object[]) =>
  ({
    nodes: [first, second],
    roles,
    mail,
    managerPair: null,
    stores: [],
    databases: [],
    services: [],
    virtualIps: [],
    nodeAddresses: [],
  }) as unknown as Facts;

function planGoals(): Goal[] {
  const layout = {
    first,
    second,
    witness: null,
    lost: null,
    addresses: [],
    siteAddresses: [],
    mailAddress: null,
    overlay: null,
  };
  return planSteps(factsWith([]), layout as unknown as Layout).map(({ goal }) => goal);
}

it('installs the mail and DNS servers in advance, and drills a role that does not exist yet', () => {
  expect(planGoals()).toContainEqual({ kind: 'packages', nodeId: 'second', sets: ['voter', 'dns', 'mail'] });
  expect(planGoals()).toContainEqual({ kind: 'role-drill', address: '192.0.2.25' });
});

it.each<Goal>([{ kind: 'serving', nodeId: 'second', roles: ROLES }, { kind: 'not-serving' }])(
  'waits in the step $kind until the second server can take the mail over',
  (goal) => {
    const step = { title: '', goal };
    const judge = (...roles: object[]) =>
      judgeStep({
        facts: factsWith(roles),
        step,
        steps: [step],
        firstId: 'first',
        secondId: 'second',
        hasActed: false,
      });
    const role = (isReady: boolean) => ({ kind: 'mail', candidates: [{ nodeId: 'second', isReady }] });
    const waiting = { waitsFor: 'second cannot serve mail yet. rspamd is starting.' };
    expect([judge(), judge(role(false))]).toEqual([waiting, waiting]);
    expect(judge(role(true))).not.toEqual(waiting);
  },
);
