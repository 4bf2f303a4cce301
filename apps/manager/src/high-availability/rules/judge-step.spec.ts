import { describe, expect, it } from 'vitest';
import type { Facts } from './facts.js';
import { judgeStep } from './judge-step.js';
import type { Step } from './run.js';
import type { Verdict } from './verdict.js';

const unpair: Step = { title: 'Unpair', goal: { kind: 'no-manager-pair' } };
const remove: Step = { title: 'Remove', goal: { kind: 'removed', nodeId: 'lost' } };

function judge(step: Step, { isBack = false, holderId = 'first' }) {
  const facts = {
    managerPair: { phase: 'running' },
    nodes: [
      { id: 'first', name: 'server-1', report: {} },
      { id: 'lost', name: 'server-2', report: isBack ? {} : null },
    ],
    roles: [{ name: 'store-main', state: 'active', holder: { nodeId: holderId }, candidates: [{ nodeId: 'lost' }] }],
    stores: [],
    databases: [],
  } as unknown as Facts;
  return judgeStep({ facts, step, steps: [unpair, remove], firstId: 'first', secondId: 'new', hasActed: false });
}

describe.each([unpair, remove])('the step $title of a replacement', (step) => {
  it('acts while the lost server is off and the survivor has the data', () => {
    expect(judge(step, {})).toHaveProperty('action');
  });

  it('waits if the lost server has returned since the run was planned', () => {
    expect(judge(step, { isBack: true })).toHaveProperty('waitsFor', expect.stringContaining('still running'));
  });

  it('waits if the lost server has held a role since', () => {
    expect(judge(step, { holderId: 'lost' })).toHaveProperty('waitsFor', expect.stringContaining('newest data'));
  });
});

describe('the step that replicates the store', () => {
  const replica = { nodeId: 'new', address: '10.0.0.6', device: null };

  function judgeReplica(choices: object, secondAddress: string): Verdict {
    const { address, device } = replica;
    const step: Step = { title: 'Replicate', goal: { kind: 'replica', storeId: 'main', address, device, ...choices } };
    const nodes = Object.entries({ first: '10.9.0.1', new: secondAddress }).map(([id, own]) => ({
      id,
      name: id,
      addresses: [{ address: own, prefixLength: 30 }],
    }));
    const facts = { nodes, stores: [{ id: 'main', replica: null }] } as unknown as Facts;
    return judgeStep({ facts, step, steps: [step], firstId: 'first', secondId: 'new', hasActed: false });
  }

  it('names no link if it was stored by release 0.4', () => {
    expect(judgeReplica({}, '10.9.0.2')).toEqual({ action: { kind: 'set-replica', storeId: 'main', replica } });
  });

  it('uses the cable, and waits for it rather than use another network', () => {
    const cable = { network: '10.9.0.0/30' };
    expect(judgeReplica(cable, '10.9.0.2')).toHaveProperty('action.replica', { ...replica, linkAddress: '10.9.0.2' });
    expect(judgeReplica(cable, '10.0.0.2')).toHaveProperty('waitsFor', expect.stringContaining('new has no address'));
  });
});

it('sets the tie-breaker, and waits until both servers can use it', () => {
  const step: Step = { title: 'Tie-breaker', goal: { kind: 'tie-breaker', address: '192.0.2.1' } };
  const verdicts = [
    { routerAddress: '192.0.2.9', troubles: [] },
    { routerAddress: '192.0.2.1', troubles: ['No answer.'] },
    { routerAddress: '192.0.2.1', troubles: [] },
  ].map((tieBreaker) => {
    const facts = { tieBreaker, nodes: [] } as unknown as Facts;
    return judgeStep({ facts, step, steps: [step], firstId: 'first', secondId: 'new', hasActed: false });
  });
  expect(verdicts).toEqual([
    { action: { kind: 'set-tie-breaker', address: '192.0.2.1' } },
    { waitsFor: 'No answer.' },
    null,
  ]);
});
