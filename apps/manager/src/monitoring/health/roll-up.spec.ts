import { describe, expect, it } from 'vitest';
import { addOutageAlarms, queuePart, rollUp, tallyOf, weighSilentNodes, worstOf } from './roll-up.js';

describe(worstOf.name, () => {
  it.each([
    ['up', []],
    ['up', ['up', 'up']],
    ['degraded', ['up', 'degraded', 'up']],
    ['unknown', ['degraded', 'unknown', 'up']],
    ['down', ['unknown', 'down', 'degraded']],
  ] as const)('is %s of %j', (state, states) => {
    const conditions = states.map((one) => ({ state: one, reason: `because ${one}` }));
    const worst = worstOf(conditions);
    expect(worst.state).toBe(state);
    if (state !== 'up') expect(worst.reason).toMatch(new RegExp(`^because ${state}`));
  });
});

describe(tallyOf.name, () => {
  it('counts each state', () => {
    expect(tallyOf([{ state: 'up' }, { state: 'up' }, { state: 'down' }])).toEqual({
      up: 2,
      degraded: 0,
      unknown: 0,
      down: 1,
    });
  });
});

describe(queuePart.name, () => {
  it('is up only while Redis responds, not merely while it is connected', () => {
    const states = [queuePart(true, 400), queuePart(false, 400), queuePart(true, 6000)].map(({ state }) => state);
    expect(states).toEqual(['up', 'degraded', 'unknown']);
  });

  it('reports an unresponsive Redis before the silent nodes that it causes', () => {
    const node = { state: 'unknown', reason: 'node-1 has not reported for 12 s.' } as const;
    expect(worstOf([queuePart(true, 12_000), node]).reason).toMatch(/^Redis is not responding/);
  });
});

describe(addOutageAlarms.name, () => {
  const outage = { code: 'store-state', severity: 'error', message: 'main is down.' } as const;

  it('includes problems that affect clients, but not those that only need an admin', () => {
    const parts = addOutageAlarms({}, [
      outage,
      { code: 'site-state', severity: 'warning', message: 'node-2 serves no site.' },
      { code: 'role-drill', severity: 'error', message: 'The drill failed.' },
    ]);
    expect(parts).toEqual({ storage: [{ state: 'down', reason: 'main is down.' }] });
  });

  it.each([
    ['up', 'up'],
    ['unknown', 'down'],
  ] as const)('makes a part that the reports show as %s %s', (state, expected) => {
    expect(addOutageAlarms({ storage: [{ state, reason: '' }] }, [outage]).storage?.[0]?.state).toBe(expected);
  });
});

describe(rollUp.name, () => {
  const up = { state: 'up', reason: 'Fine.' } as const;
  const silent = (name: string) => ({ state: 'unknown', reason: `${name} is silent.` }) as const;
  const queue = queuePart(true, 0);

  it('is degraded when the cluster has worked around dead nodes, and names them all', () => {
    const nodes = weighSilentNodes([silent('f1'), up, silent('w1')]);
    expect(rollUp(queue, { nodes, services: [up], sms: [] })).toMatchObject({
      state: 'degraded',
      reason: 'f1 is silent. w1 is silent.',
      parts: [{ name: 'queue' }, { name: 'nodes', state: 'degraded' }, { name: 'services', state: 'up' }],
    });
  });

  it('gives a reason once if two parts have it', () => {
    const moving = { state: 'degraded', reason: 'mail-main is being handed over.' } as const;
    expect(rollUp(queue, { mail: [moving], redundancy: [moving] }).reason).toBe(moving.reason);
  });

  it('is unknown until another node has taken over, and when no node reports', () => {
    expect(rollUp(queue, { nodes: weighSilentNodes([silent('d1'), up]), services: [silent('d1')] }).state).toBe(
      'unknown',
    );
    expect(rollUp(queue, { nodes: weighSilentNodes([silent('d1')]) }).state).toBe('unknown');
  });

  it('lists the problems that do not fit into the reason, worst first', () => {
    const sites = [{ state: 'down', reason: 'shop is down' }] as const;
    const { reason, problems } = rollUp(queue, { nodes: ['a', 'b', 'c'].map(silent), sites });
    expect(reason).toBe('shop is down. a is silent. b is silent. And 1 more.');
    expect(problems.map(({ part }) => part)).toEqual(['sites', 'nodes', 'nodes', 'nodes']);
  });
});
