import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { simulate } from '../shared/simulator/commands.js';
import { majorityHistories, tieHistories } from '../shared/simulator/histories.js';
import { VoterChanges } from '../shared/simulator/voter-changes.js';
import { World } from '../shared/simulator/world.js';

const STEPS = Number(process.env['EXPLORE_STEPS'] ?? 100_000);
const SEED = Number(process.env['EXPLORE_SEED'] ?? 1);

describe('the failsafe mode', { timeout: Math.max(300_000, STEPS) }, () => {
  it('never interrupts a role whose candidates reach each other', async () => {
    const outage = fc.tuple(fc.constantFrom(['off v', 'off w'], ['split a,s'], ['split v', 'off w']), fc.nat(20_000), fc.nat(15_000));
    const property = fc.property(fc.noBias(fc.array(outage, { minLength: 1, maxLength: 3 })), async (outages) => {
      const setUp = ['voters a,v,w', 'role web on=a,s', 'role manager on=a,s group=managers', 'wait 3'];
      const steps = outages.flatMap(([faults, downMs, upMs]) => [...faults, `wait ${downMs / 1000}`, 'heal', 'on v', 'on w', `wait ${4 + upMs / 1000}`]);
      const { log } = await simulate([...setUp, ...steps, 'expect web a', 'expect manager a']);
      expect(log.filter((line) => / shut$| stopping/.test(line))).toEqual([]);
    });
    await fc.assert(property, { seed: SEED, numRuns: STEPS / 10_000, endOnFailure: true });
  });

  it('has no history that breaks an invariant or leaves a role unserved', async () => {
    let steps = 0;
    const property = fc.property(majorityHistories, async (lines) => {
      steps += (await simulate(lines)).time.steps;
    });
    for (let seed = SEED; steps < STEPS; seed++) await fc.assert(property, { seed, numRuns: 1, endOnFailure: true });
  });

  it.each(['replaysConfirmations', 'confirmsWithoutPromise'] as const)('is found unsafe with the defect %s', async (defect) => {
    let found = '';
    for (let seed = 1; seed <= 20 && found === ''; seed++) {
      const world = new World();
      world[defect] = true;
      found = await simulate((await fc.sample(majorityHistories, { seed, numRuns: 1 })).flat(), world).then(() => '', String);
    }
    expect(found).toMatch(/without a reservation|two open gates/);
  });

  it('confirms only the term that the candidate last saw, and only to its holder', async () => {
    const { agents, arbiter } = await simulate(['role web on=a,s,t', 'wait 3', 'arbiter down', 'wait 5']);
    const claimId = arbiter.read('roles/reservation/')[0]?.key.split('/')[2] ?? '';
    const elector = agents.get('s')?.elector;
    const term = { roleId: 'web', claimId, epoch: elector?.report()[0]?.epoch ?? 0, seconds: 3 };
    const others = [{ epoch: term.epoch - 1 }, { claimId: 'other' }, { roleId: 'mail' }, { seconds: 300 }];
    expect(elector?.confirmTerms('a', [term])).toEqual([true]);
    expect(elector?.confirmTerms('t', [term])).toEqual([false]);
    for (const other of others) expect(elector?.confirmTerms('a', [{ ...term, ...other }])).toEqual([false]);
  });
});

describe('the tie-breaker', { timeout: Math.max(300_000, STEPS) }, () => {
  it('breaks no invariant as long as nodes that reach the router reach each other', async () => {
    let [steps, takeovers] = [0, 0];
    const property = fc.property(tieHistories, async (lines) => {
      const { time, log } = await simulate(lines);
      steps += time.steps;
      takeovers += log.filter((line) => line.endsWith('votes alone: tie-breaker')).length;
    });
    for (let seed = SEED; steps < STEPS; seed++) await fc.assert(property, { seed, numRuns: 1, endOnFailure: true });
    expect(takeovers).toBeGreaterThan(0);
  });

  it('does not start the watchdog of a holder that was only frozen', async () => {
    const lines = ['voters a,s', 'tie-breaker 192.0.2.254', 'role web on=a,s', 'wait 5', 'off s', 'wait 1', 'freeze a'];
    expect((await simulate([...lines, 'wait 90', 'thaw a', 'wait 20'])).log.join()).not.toContain('watchdog');
  });

  it('has two writers if both nodes reach the router but not each other, as the panel warns', async () => {
    const lines = ['voters a,s', 'tie-breaker 192.0.2.254', 'role web on=a,s', 'wait 5', 'cable cut', 'wait 85'];
    await expect(simulate(lines)).rejects.toThrow('two open gates');
  });
});

describe('changes of the voters', () => {
  const event = fc.tuple(fc.constantFrom('join', 'join', 'fail', 'remove'), fc.constantFrom('a', 'b', 'c', 'd', 'e', 'w1', 'w2'), fc.nat(6));
  const explore = async (create: () => VoterChanges): Promise<void> => {
    for (const events of await fc.sample(fc.noBias(fc.array(event, { maxLength: 40, size: 'max' })), { seed: SEED, numRuns: 100 })) {
      const cluster = create();
      for (const [verb, name, rounds] of events) {
        if (verb === 'join') {
          cluster.nodes.add(name);
          cluster.down.delete(name);
        } else if (cluster.countSpare() > 0) {
          cluster.down.add(name);
          if (verb === 'remove' && cluster.nodes.size > 3) cluster.nodes.delete(name);
        }
        cluster.runRounds(rounds);
      }
      cluster.down.clear();
      cluster.runRounds(20);
      expect(cluster.members.map(({ name }) => name).sort()).toEqual(cluster.chosen.toSorted());
      expect([cluster.chosen.length, cluster.countSpare()]).toEqual(cluster.nodes.size >= 5 ? [5, 2] : [3, 1]);
    }
  };

  it('never cost the majority, and end with three or five voters', async () => {
    await expect(explore(() => new VoterChanges())).resolves.toBeUndefined();
  });

  it('are found unsafe if the manager ignores which voters are working', async () => {
    const hasty = (): VoterChanges => new VoterChanges((_, eligible) => eligible.slice(eligible.length >= 5 ? -5 : -3));
    await expect(explore(hasty)).rejects.toThrow('has cost the majority');
  });
});
