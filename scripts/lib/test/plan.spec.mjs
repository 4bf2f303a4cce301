import { existsSync } from 'node:fs';
import { join, matchesGlob } from 'node:path';
import { describe, expect, it } from 'vitest';
import { CHAPTERS } from '../../../test/install/chapters.ts';
import { CORE } from '../../../test/scenarios/runner/catalogue.ts';
import { listProgramUnits } from '../../../test/units/catalogue.ts';
import config from '../../../vitest.config.ts';
import { PROJECT } from '../project.mjs';
import { sourceFiles } from '../sources.mjs';
import { GATE_UNITS } from './gate.mjs';
import { parseOptions } from './options.mjs';
import { listEarlyPackages, planTests } from './plan.mjs';
import { QUICK_TIERS, UNIT_TIERS } from './tiers.mjs';
import { listDebian13Units, listPureSpecs, listSourceUnits, listSpecUnits, ON_DEBIAN_13 } from './units.mjs';

const units = [...listSourceUnits(), ...listProgramUnits()];
const history = { head: 'new', isCurrent: (commit) => commit === 'new', findAge: () => undefined };
const past = (more) => ({ past: { ledger: {}, history, changedFiles: [], ...more } });
const plan = (args, context) => planTests(parseOptions(args), { units, isRoot: true, ...context });
const names = ({ tiers }) => tiers.map(({ name }) => name);
const ids = ({ candidates }) => candidates.map(({ unit }) => unit.id);

describe(planTests.name, () => {
  it('needs neither root nor a Debian package for test:quick', () => {
    const quick = plan(['--scope', 'quick'], { isRoot: false });
    expect(names(quick)).toEqual(expect.arrayContaining(['lint', 'types', 'format', 'unit']));
    expect([quick.candidates, quick.skipped]).toEqual([[], []]);
    expect(listEarlyPackages(parseOptions(['--scope', 'quick']), true)).toBeNull();
  });

  it('runs the quick tiers and exactly the units of the gate in npm test, and records nothing', () => {
    const gate = plan([]);
    expect(gate.tiers).toEqual(QUICK_TIERS);
    expect(ids(gate).sort()).toEqual([...GATE_UNITS].sort());
    expect(parseOptions([])).toMatchObject({ ledgerFile: undefined, minutes: Infinity });
  });

  it('has no scenario in the gate that depends on speed', () => {
    const scenarios = plan([]).candidates.filter(({ unit }) => unit.tier === 'lab');
    expect(CORE).toEqual(expect.arrayContaining(scenarios.map(({ unit }) => unit.name)));
  });

  it('runs every unit of every tier in test:all', () => {
    const all = plan(['--scope', 'all'], past());
    expect(ids(all)).toEqual(units.map(({ id }) => id));
    expect(new Set(units.map(({ tier }) => tier))).toEqual(new Set(UNIT_TIERS.map(({ name }) => name)));
    expect(ids(all)).toEqual(expect.arrayContaining(CHAPTERS.map(({ name }) => `install:${name}`)));
  });

  it('leaves out the units that have passed on this commit, unless --again is given', () => {
    const ledger = {
      'lab:drain': { result: 'passed', commit: 'new', seconds: 1 },
      'lab:udp': { result: 'failed', commit: 'new', seconds: 1 },
      'lab:sms': { result: 'passed', commit: 'old', seconds: 1 },
    };
    const args = ['--scope', 'all', '--only', 'lab:drain,lab:udp,lab:sms'];
    expect(ids(plan(args, past({ ledger })))).toEqual(['lab:udp', 'lab:sms']);
    expect(ids(plan([...args, '--again'], past({ ledger })))).toEqual(['lab:udp', 'lab:sms', 'lab:drain']);
  });

  it('runs the pure specs of the changed code, and then its units, in test:changed', () => {
    const changed = plan(['--scope', 'changed'], past({ changedFiles: ['scripts/lib/test/no-leftovers.mjs'] }));
    expect(names(changed)).toEqual(['unit']);
    expect(changed.tiers[0].command).toContain('scripts/lib/test/plan.spec.mjs');
    expect(changed.tiers[0].command).not.toContain('scripts/lib/preflight.spec.mjs');
    expect(ids(changed)[0]).toBe('scripts/lib/test/no-leftovers.system.spec.mjs');
    expect(plan(['--scope', 'changed'], past())).toEqual({ tiers: [], candidates: [], skipped: [] });
  });

  it('runs the system specs of changed mail code on Debian 13 too, in test:changed', () => {
    const changed = plan(['--scope', 'changed'], past({ changedFiles: ['apps/node-agent/src/mail/mail.part.ts'] }));
    const spec = 'apps/node-agent/src/mail/mail.system.spec.ts';
    expect(ids(changed)).toEqual(expect.arrayContaining([spec, `debian-13:${spec}`]));
  });

  it.each(['apps/node-agent/src/mail/rules/srs.lua', 'packaging/directorate-agent/DEBIAN/postinst'])(
    'lints a changed %s in test:changed',
    (file) => expect(ids(plan(['--scope', 'changed'], past({ changedFiles: [file] })))).toContain('languages'),
  );

  it('says why a tier is skipped', () => {
    const gate = plan(['--skip', 'e2e'], { isRoot: false });
    expect(gate.skipped).toEqual([
      { name: 'e2e', reason: 'left out by --skip' },
      { name: 'lab', reason: 'needs root for network namespaces' },
    ]);
    expect(gate.candidates.filter(({ unit }) => ['e2e', 'lab'].includes(unit.tier))).toEqual([]);
  });

  it('runs what --only names, also by a former name and outside of the scope', () => {
    const only = plan(['--only', 'install-pairs,panel-types,./test/e2e/administration']);
    expect(names(only)).toEqual(['types']);
    expect(ids(only)).toEqual([
      ...ids(plan(['--only', 'e2e'])).filter((id) => id.startsWith('test/e2e/administration/')),
      'install:director-pair',
      'install:manager-pair',
    ]);
  });

  it.each([
    [['--only', 'uint'], 'There is no tier or unit "uint".'],
    [['--fast'], '--fast'],
    [['--minutes', '5'], 'Only test:changed and test:all accept --minutes.'],
    [['--scope', 'all', '--minutes', '5m'], '--minutes needs a number'],
    [['--scope', 'all', '--minutes', '0'], '--minutes needs a number'],
  ])('refuses %j', (args, message) => {
    expect(() => plan(args)).toThrow(message);
  });
});

describe('the units', () => {
  it('have distinct ids, and name only files and units that exist', () => {
    const known = units.map(({ id }) => id);
    expect(known).toEqual([...new Set(known)]);
    expect(units.flatMap(({ needs }) => needs).filter((id) => !known.includes(id))).toEqual([]);
    const paths = new Set(units.flatMap(({ file, covers }) => [file, ...covers]));
    expect([...paths].filter((path) => !existsSync(join(PROJECT, path)))).toEqual([]);
  });

  it.each(ON_DEBIAN_13)('include a spec of %s on Debian 13', (directory) => {
    expect(listDebian13Units().some(({ file }) => file.startsWith(`${directory}/`))).toBe(true);
  });
});

describe('the spec files', () => {
  it('each belong to exactly one tier', () => {
    const files = sourceFiles(/\.(\w+-)?(spec|test)\.\w+$/).map(({ file }) => file);
    const matches = (file, globs = []) => globs.some((glob) => matchesGlob(file, glob));
    const projects = config.test.projects.map(({ test }) => test);
    const countTiers = (file) =>
      projects.filter(({ include, exclude }) => matches(file, include) && !matches(file, exclude)).length;
    expect(files.length).toBeGreaterThan(500);
    expect(files.filter((file) => countTiers(file) !== 1)).toEqual([]);
    expect([...QUICK_TIERS, ...UNIT_TIERS].map(({ name }) => name)).toEqual(
      expect.arrayContaining(projects.map(({ name }) => name)),
    );
  });

  it('are units of the tier whose project includes them', () => {
    const globsOf = (tier) => config.test.projects.find(({ test }) => test.name === tier).test.include;
    const misplaced = listSpecUnits().filter(
      ({ file, tier }) => !globsOf(tier).some((glob) => matchesGlob(file, glob)),
    );
    expect(misplaced).toEqual([]);
    const { exclude } = config.test.projects.find(({ test }) => test.name === 'unit').test;
    const isPure = (file) =>
      globsOf('unit').some((glob) => matchesGlob(file, glob)) && !exclude.some((glob) => matchesGlob(file, glob));
    expect(listPureSpecs().filter((file) => !isPure(file))).toEqual([]);
  });
});
