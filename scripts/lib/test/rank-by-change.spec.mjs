import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { listProgramUnits } from '../../../test/units/catalogue.ts';
import { PROJECT } from '../project.mjs';
import { E2E_COVERS } from './covers.mjs';
import { GATE_UNITS } from './gate.mjs';
import { ImportGraph } from './import-graph.mjs';
import { indexImporters, rankByChange } from './rank-by-change.mjs';
import { listSpecUnits } from './units.mjs';

const units = [...listSpecUnits(), ...listProgramUnits()];
const listImporters = indexImporters(units, new ImportGraph());
const rank = (...files) => rankByChange(units, files, listImporters).map(({ unit }) => unit.id);
const outsideGate = (ids) => ids.filter((id) => !GATE_UNITS.includes(id));
const scenariosFor = (file) => rank(file).flatMap((id) => (id.startsWith('lab:') ? [id.slice(4)] : []));
const directoriesOf = (ids) => [...new Set(ids.filter((id) => /^test\/(e2e|browser)/.test(id)).map(dirname))].sort();

describe(rankByChange.name, () => {
  it('selects nothing for a README or a pure spec', () => {
    expect(rank('lab/README.md', 'libs/smpp/src/session.spec.ts')).toEqual([]);
  });

  it('selects the tour that follows a changed guide', () => {
    expect(rank('docs/dns.md')).toEqual(['manual:dns']);
  });

  it('puts a changed test first, however close the others are', () => {
    const files = ['libs/smpp/src/index.ts', 'libs/sms/src/index.ts', 'test/e2e/api/fuzz.e2e-spec.ts'];
    const [first, second] = rankByChange(units, files, listImporters);
    expect(first).toMatchObject({ unit: { id: 'test/e2e/api/fuzz.e2e-spec.ts' }, isUrgent: true });
    expect(second.isUrgent).toBe(false);
  });

  it.each([
    [
      'apps/panel/src/main.tsx',
      directoriesOf(units.map(({ id }) => id).filter((id) => id.startsWith('test/browser/'))),
    ],
    [
      'apps/panel/src/pages/access/any.tsx',
      [
        'test/browser/access',
        'test/browser/panel',
        'test/browser/rules',
        'test/browser/rules/buttons',
        'test/e2e/access',
      ],
    ],
    ['apps/cli/src/commands/dns/any.ts', ['test/e2e/dns']],
    ['libs/acme/src/any.ts', ['test/e2e/https']],
    ['libs/smpp/src/index.ts', ['test/e2e/sms', 'test/e2e/sms/admin']],
    [
      'apps/manager/src/sites/php/any.dto.ts',
      ['test/browser/sites', 'test/e2e/access', 'test/e2e/api', 'test/e2e/sites', 'test/e2e/sites/php'],
    ],
  ])('chooses the e2e specs for %s', (file, directories) => {
    expect(directoriesOf(outsideGate(rank(file)))).toEqual(directories);
  });

  it('selects the tests of mail for a change to mail, and not those of other features', () => {
    const ids = outsideGate(rank('apps/manager/src/mail/any.ts'));
    expect(directoriesOf(ids)).toEqual(['test/browser/mail', 'test/e2e/mail']);
    expect(ids).toContain('lab:mail-failover');
    expect(ids.filter((id) => !id.includes('mail'))).toEqual([]);
  });

  it("ranks the tests of a feature's part above the feature's other tests", () => {
    const specs = rank('apps/manager/src/sites/cron/any.ts').filter((id) => id.startsWith('test/e2e/sites/'));
    expect(specs[0]).toBe('test/e2e/sites/cron/cron-jobs.e2e-spec.ts');
  });

  it('selects the tests of all parts for the common code of a feature', () => {
    expect(rank('apps/manager/src/sites/objects/any.ts')).toContain('test/e2e/sites/cron/cron-jobs.e2e-spec.ts');
  });

  it('finds the file of a scenario whose suite belongs to another feature', () => {
    expect(units.find(({ id }) => id === 'lab:dns').file).toBe('test/scenarios/dns/dns.ts');
  });

  it.each(['apps/manager/src/main.ts', 'libs/unheard-of/src/index.ts', 'migrations/index.ts', 'package-lock.json'])(
    'selects only units of the gate for the shared file %s',
    (file) => {
      expect(rank(file)).toContain('test/e2e/releases/releases.e2e-spec.ts');
      expect(outsideGate(rank(file))).toEqual([]);
    },
  );

  it('lets shared code raise the rank of units that another change selects', () => {
    const isBefore = (ids, first, second) => ids.indexOf(first) < ids.indexOf(second);
    const [spec, scenario] = ['test/e2e/load-balancing/drains.e2e-spec.ts', 'lab:schedulers'];
    const feature = 'libs/net/src/any.ts';
    expect(isBefore(rank(feature), spec, scenario)).toBe(true);
    expect(isBefore(rank(feature, 'lab/src/lab.ts', 'test/scenarios/support/scenario.ts'), scenario, spec)).toBe(true);
  });

  it('tests the packages and their installation when the packaging changes', () => {
    const tiers = rankByChange(units, ['packaging/node.json'], listImporters).map(({ unit }) => unit.tier);
    expect([...new Set(tiers)]).toEqual(['packages', 'install', 'one-address']);
  });

  it.each([
    ['test/scenarios/load-balancing/drain.ts', ['drain']],
    ['test/scenarios/load-balancing/failover/connections-survive.ts', ['connections-survive']],
    ['test/scenarios/support/former-director.ts', ['adopt']],
    ['test/scenarios/programs/board.ts', ['two-machines']],
    ['libs/adopt/src/deleted.ts', ['adopt']],
    ['libs/adopted/src/index.ts', []],
    ['libs/adopt/src/index.spec.ts', []],
  ])('chooses the scenarios for %s', (file, names) => {
    expect(scenariosFor(file)).toEqual(names);
  });

  it("uses a scenario's directories in place of its suite's", () => {
    expect(scenariosFor('libs/ipvs/src/any.ts')).toContain('forwarding');
    expect(scenariosFor('libs/ipvs/src/any.ts')).not.toContain('sms');
    expect(scenariosFor('libs/smpp/src/any.ts')).toEqual(
      expect.arrayContaining(['sms', 'sms-failover', 'sms-one-bind']),
    );
  });
});

describe(indexImporters.name, () => {
  it('finds every scenario for code that all of them import', () => {
    const scenarios = units.filter(({ tier }) => tier === 'lab');
    for (const file of ['test/scenarios/support/scenario.ts', 'lab/src/lab.ts'])
      expect(listImporters(file)).toEqual(expect.arrayContaining(scenarios));
  });

  it('leaves no file of the balancing scenarios out', () => {
    const files = readdirSync(join(PROJECT, 'test/scenarios/load-balancing'), { recursive: true }).filter((file) =>
      file.endsWith('.ts'),
    );
    expect(files.filter((file) => listImporters(`test/scenarios/load-balancing/${file}`).length === 0)).toEqual([]);
  });
});

describe('E2E_COVERS', () => {
  it('names only files and directories that exist', () => {
    expect(
      Object.entries(E2E_COVERS)
        .flat(2)
        .filter((path) => !existsSync(join(PROJECT, path))),
    ).toEqual([]);
  });
});
