import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { electionSecondsFor, failoverSeconds, RESTART_SECONDS, whatIf } from '#libs/redundancy';
import { simulate } from '../shared/simulator/commands.js';
import { histories, pairHistories, tiedRoleHistories } from '../shared/simulator/histories.js';
import { TwoVoters } from '../shared/simulator/two-voters.js';
import { World } from '../shared/simulator/world.js';

const FOLDER = join(import.meta.dirname, '../scenarios/simulated');
const STEPS = Number(process.env['EXPLORE_STEPS'] ?? 100_000);
const SEED = Number(process.env['EXPLORE_SEED'] ?? 1);

describe('simulated writer roles', () => {
  it.each(readdirSync(FOLDER).filter((name) => !name.endsWith('.md')))('%s', async (name) => {
    const { log } = await simulate(readFileSync(join(FOLDER, name, 'commands'), 'utf8').split('\n'));
    const [path, text] = [join(FOLDER, name, 'expected.log'), `${log.join('\n')}\n`];
    if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(path, text);
    expect(text).toBe(readFileSync(path, 'utf8'));
  });

  it('does nothing at all once the last role is gone', async () => {
    const { time, arbiter } = await simulate(['role web on=a,s', 'wait 3', 'remove web', 'wait 2']);
    const { steps } = time;
    await time.advance(60_000, () => undefined);
    expect(time.steps).toBe(steps);
    expect(arbiter.read('roles/').filter(({ leaseId }) => leaseId !== null)).toEqual([]);
  });

  it.each([3, 5, 18])('keeps the promised failover times with a lease of %i s', async (lease) => {
    const { usual, worst } = failoverSeconds(lease);
    const failOver = (lines: string[]): Promise<World> =>
      simulate([`role web on=a,s lease=${lease}`, 'wait 3.1', ...lines, 'expect web s']);
    await expect(failOver(['off a', `wait ${usual}`])).resolves.toBeDefined();
    await expect(failOver(['set a ill stop=90 kill=2', `wait ${worst}`])).resolves.toBeDefined();
  });

  it('leaves time for an election within every lease, and within the worst failover time', () => {
    expect([3, 11, 12, 18, 298].map(electionSecondsFor)).toEqual([1, 1, 2, 3, 3]);
    for (let lease = 3; lease <= 298; lease++) {
      expect(2 * electionSecondsFor(lease)).toBeLessThan(lease);
      expect(lease + 3 * electionSecondsFor(lease) + 2).toBeLessThanOrEqual(failoverSeconds(lease).worst);
    }
  });

  it.each([[[]], [['voters a,s']]])('never interrupts a role when agents restart in time (%j)', { timeout: 300_000 }, async (voters) => {
    const restart = fc.tuple(fc.constantFrom('a', 'a', 's'), fc.nat(RESTART_SECONDS * 1000), fc.nat(12_000));
    const property = fc.property(fc.array(restart, { minLength: 1, maxLength: 3 }), async (restarts) => {
      const setUp = [...voters, 'role web on=a,s', 'role manager on=a,s group=managers', 'wait 3'];
      const steps = restarts.flatMap(([name, awayMs, laterMs]) => [
        `restart ${name} ${awayMs / 1000}`,
        `wait ${(awayMs + laterMs) / 1000 + 0.5}`,
      ]);
      const { log } = await simulate([...setUp, ...steps, 'wait 2', 'expect web a', 'expect manager a']);
      expect(log.filter((line) => / shut$| stopping/.test(line))).toEqual([]);
    });
    await fc.assert(property, { seed: SEED, numRuns: 8 });
  });

  it('still reports the latest move after a restart', async () => {
    const { agents } = await simulate(['role web on=a,s', 'wait 3', 'off a', 'wait 5', 'restart s 1', 'wait 2']);
    expect(agents.get('s')?.elector.report()).toMatchObject([{ switches: [{ cause: 'failure', fromMachineId: 'a' }] }]);
  });

  it.each([
    ["a holder's failing service", ['set a ill'], 'a', /service is ill/, true],
    ["a holder's packet filter", ['jam a'], 'a', /packet filter/, undefined],
    ['a packet filter that fails together with the service', ['set a ill', 'jam a'], 'a', /packet filter/, undefined],
    ["a standby's service", ['set s unready'], 's', /service is unready/, undefined],
    ['a node that has given the role up', ['set a ill', 'wait 4'], 'a', /gave the role up/, undefined],
  ])('reports whether trouble is service trouble: %s', async (_, faults, node, trouble, isServiceTrouble) => {
    const { agents } = await simulate(['role web on=a,s', 'wait 3', ...faults, 'wait 3']);
    const role = agents.get(node)?.elector.report()[0];
    expect(role?.trouble).toMatch(trouble);
    expect(role?.isServiceTrouble).toBe(isServiceTrouble);
  });

  it('reports the gap from the failure of the services until they serve on the successor', async () => {
    const lines = ['role web on=a,s', 'wait 3', 'set a ill', 'set s warming', 'wait 20', 'repair s', 'wait 30'];
    const gapMs = (await simulate(lines)).agents.get('s')?.elector.report()[0]?.switches[0]?.gapMs;
    // Both ends are noticed by checks that run once a second.
    expect(gapMs).toBeGreaterThan(18_500);
    expect(gapMs).toBeLessThan(21_500);
  });

  it('divides that gap into steps, and reports it as complete only when clients are served', async () => {
    const readMove = async (...lines: string[]) =>
      (await simulate(['role web on=a,s', 'wait 3', 'set a ill', 'set s warming', 'wait 20', ...lines])).agents
        .get('s')
        ?.elector.report()[0]?.switches[0];
    expect(await readMove()).toMatchObject({ isMeasuring: true });
    const { isMeasuring, gapMs, steps = [] } = (await readMove('repair s', 'wait 1')) ?? {};
    expect(isMeasuring).toBeUndefined();
    expect(steps.map(({ title }) => title)).toEqual(['Detect the fault, and stop', 'Start the services', 'Warm up']);
    expect(steps.reduce((sum, { ms }) => sum + ms, 0)).toBeCloseTo(gapMs ?? 0, -1);
  });

  it("tells a holder's driver once that a standby's lease has expired", async () => {
    const { log } = await simulate(['role database on=a,s', 'wait 5', 'off s', 'wait 30']);
    expect(log.filter((line) => line.includes('a database stops waiting for s'))).toHaveLength(1);
  });

  it('predicts which roles are lost with the majority of the voters', async () => {
    const { roles } = await simulate(['role web on=a,s']);
    const voters = ['a', 's', 'witness'].map((machineId) => ({ machineId, isAlive: machineId !== 'witness' }));
    const situation = {
      holders: new Map([['web', 'a']]),
      unready: new Map<string, string[]>(),
      voters,
      now: new Date(0),
    };
    const section = { roles: [...roles.values()], disabledUntil: null };
    expect(whatIf(section, situation, 's')).toMatchObject([{ outcome: 'lost', toMachineId: null }]);
    expect(whatIf(section, situation, 'witness')).toMatchObject([{ outcome: 'stays', toMachineId: 'a' }]);
    const without = (dead: string, hasFailsafe: boolean): string | undefined =>
      whatIf({ ...section, hasFailsafe }, { ...situation, voters: voters.slice(1), runningIds: ['a', 's'] }, dead)[0]?.outcome;
    expect([without('witness', true), without('witness', false), without('s', true)]).toEqual(['stays', 'lost', 'lost']);
  });
});

describe('the explorer', { timeout: Math.max(300_000, STEPS) }, () => {
  it('finds no history that breaks an invariant or leaves a role unserved', async () => {
    const seen = { steps: 0, terms: 0, commands: 0 };
    const property = fc.property(histories, async (lines) => {
      const { time, invariants } = await simulate(lines);
      seen.steps += time.steps;
      seen.terms += invariants.writers.size;
      seen.commands += invariants.acknowledged.length;
    });
    for (let seed = SEED; seen.steps < STEPS; seed++) await fc.assert(property, { seed, numRuns: 1 });
    expect(seen.terms).toBeGreaterThan(STEPS / 1000);
    expect(seen.commands).toBeGreaterThan(STEPS / 1000);
  });

  it.each([
    ['two nodes', pairHistories],
    ['a tied role', tiedRoleHistories],
  ])('finds no such history for %s', async (_, chosen) => {
    let steps = 0;
    const property = fc.property(chosen, async (lines) => {
      steps += (await simulate(lines)).time.steps;
    });
    for (let seed = SEED; steps < STEPS; seed++) await fc.assert(property, { seed, numRuns: 1 });
  });

  it('finds a restart that keeps a gate open for longer than the arbiter has confirmed', async () => {
    const world = Object.assign(new World(), { keepsGatesAtRestart: true });
    await expect(simulate(['role web on=a,s', 'wait 3', 'restart a', 'wait 70'], world)).rejects.toThrow('two open gates');
  });

  it('finds a fence device that does nothing', async () => {
    const world = new World();
    world.voters = Object.assign(new TwoVoters(world, ['a', 's']), { fencesLie: true });
    await expect(simulate(['fence a', 'role web on=a,s', 'wait 3', 'cable cut', 'wait 20'], world)).rejects.toThrow('two open gates');
  });

  it.each<[string, (world: World) => void, RegExp]>([
    ['a gate that outlasts its margin', (world) => (world.machine('a').kernel.lingersMs = 1000), /two open gates/],
    ['an arbiter that ignores conditions', (world) => (world.arbiter.ignoresConditions = true), /two (open|writers)/],
    ['a successor that trusts an early revocation', (world) => (world.arbiter.overstatesIdleTime = true), /two open/],
    ['a standby that takes over without all commands', (world) => (world.ignoresRecord = true), /command is lost/],
  ])('finds %s', async (_, damage, violation) => {
    let found = '';
    for (let seed = 1; seed <= 100 && !violation.test(found); seed++) {
      const world = new World();
      damage(world);
      found = await simulate((await fc.sample(histories, { seed, numRuns: 1 })).flat(), world).then(() => '', String);
    }
    expect(found).toMatch(violation);
  });
});
