/** Lists the scenarios, tours, chapters, trials and stages for the test runner in `scripts/lib/test`. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CHAPTERS, MANUALS } from '../install/chapters.js';
import { PAGES } from '../install/manual.js';
import { PROJECT } from '../../lab/src/install/wishes.js';
import { TOURS } from '../manual/tours.js';
import { SUITES } from '../scenarios/runner/catalogue.js';
import { planStages, readProgress, STAGES } from '../whole-cluster/guide/progress.js';
import { ROUTED_PROVIDER } from '../whole-cluster/routed/scenario.js';
import { TRIALS } from '../whole-cluster/trials/catalogue.js';
import type { Unit } from './unit.js';
import { SCENARIO } from '../one-address/options.js';

const INSTALLING = [
  'packaging',
  'scripts/package.mjs',
  'scripts/bundle.mjs',
  'scripts/lib/package',
  'libs/installation',
  'apps/manager/src/setup',
  'apps/manager/src/installation',
];
/** Chapters that need a fresh installation, and can share one. */
const INSTALL_GROUPS: Readonly<Record<string, string>> = {
  'director-pair': 'pairs',
  'manager-pair': 'pairs',
  'former-balancers': 'guides',
  checkout: 'guides',
};

const definesUnit = (file: string, name: string): boolean =>
  readFileSync(join(PROJECT, file), 'utf8').includes(`name: '${name}'`);

/** Finds the file in a directory that defines the unit with this name. */
function findDefinition(directory: string, name: string): string | undefined {
  const files = readdirSync(join(PROJECT, directory))
    .filter((file) => file.endsWith('.ts'))
    .map((file) => `${directory}/${file}`);
  return files.find((file) => file === `${directory}/${name}.ts`) ?? files.find((file) => definesUnit(file, name));
}

function describeUnit(tier: string, name: string, entry: string, more: Partial<Unit> & { directory?: string }): Unit {
  const { directory = dirname(entry), ...rest } = more;
  const file = findDefinition(directory, name) ?? entry;
  return { id: `${tier}:${name}`, tier, name, group: tier, file, entry, covers: [], needs: [], ...rest };
}

/** A suite shares its cluster with scenarios of other features, so a scenario may be in any directory that it imports. */
function findScenarioDirectory(suiteFile: string, name: string): string {
  const own = dirname(suiteFile);
  const imports = readFileSync(join(PROJECT, suiteFile), 'utf8').matchAll(/from '(\.[^']*)\.js'/g);
  const files = [...imports].map(([, path = '']) => join(own, `${path}.ts`));
  return dirname(files.find((file) => definesUnit(file, name)) ?? suiteFile);
}

const listScenarios = (): Unit[] =>
  SUITES.flatMap((suite) =>
    suite.scenarios.map(({ name, covers = suite.covers }) =>
      describeUnit('lab', name, suite.file, {
        directory: findScenarioDirectory(suite.file, name),
        group: `lab-${suite.name}`,
        covers,
      }),
    ),
  );

const listTours = (): Unit[] =>
  TOURS.map(({ name, pages }) =>
    describeUnit('manual', name, 'test/manual/follow.ts', {
      directory: 'test/manual/tours',
      covers: pages.map(({ page }) => `docs/${page}`),
    }),
  );

function listChapters(): Unit[] {
  const entry = 'test/install/inside.ts';
  const listIds = (chapters: typeof CHAPTERS): string[] => chapters.map(({ name }) => `install:${name}`);
  const chapters = CHAPTERS.map(({ name, isByName }, place) =>
    describeUnit('install', name, entry, {
      directory: 'test/install/chapters',
      group: isByName === true ? `install-${INSTALL_GROUPS[name] ?? name}` : 'install',
      covers: INSTALLING,
      // A chapter on a fresh installation repeats the first chapters as its setup.
      needs: isByName === true ? [] : listIds(CHAPTERS.slice(0, place).filter(({ isGround }) => isGround)),
    }),
  );
  const manuals = describeUnit('install', MANUALS, entry, {
    file: 'test/install/manual.ts',
    covers: PAGES.map((page) => `docs/${page}`),
    needs: listIds(CHAPTERS.filter(({ isByName }) => isByName !== true)),
  });
  return [...chapters, manuals];
}

function listTrialsAndStages(): Unit[] {
  const entry = 'test/whole-cluster/main.ts';
  const finished = readProgress()?.finished ?? [];
  const nextStageId = finished.length === 0 ? undefined : `two-servers:${STAGES[finished.length]?.name ?? ''}`;
  const trials = TRIALS.map(({ name, isLight = false }) =>
    describeUnit('whole-cluster', name, entry, {
      directory: 'test/whole-cluster/trials',
      // The other trials are meant for a new installation.
      group: name === 'release-upgrade' ? 'whole-cluster-upgraded' : isLight ? 'whole-cluster-light' : 'whole-cluster',
      yieldsTo: nextStageId,
    }),
  );
  const stages = STAGES.map(({ name }) =>
    describeUnit('two-servers', name, entry, {
      file: 'test/whole-cluster/guide/two-servers.ts',
      covers: ['apps/manager/src/high-availability', 'docs/deployment.md', 'docs/two-servers.md'],
      needs: planStages([name], finished)
        .slice(0, -1)
        .map((stage) => `two-servers:${stage.name}`),
      yieldsTo: finished.includes(name) ? nextStageId : undefined,
    }),
  );
  const routed = describeUnit('rented-pair', ROUTED_PROVIDER.name, entry, {
    directory: 'test/whole-cluster/routed',
    covers: ['apps/manager/src/high-availability', 'apps/node-agent/src/network/overlay'],
    yieldsTo: nextStageId,
  });
  return [...trials, ...stages, routed];
}

const ONE_ADDRESS = describeUnit('one-address', SCENARIO.name, 'test/one-address/main.ts', {
  covers: [...INSTALLING, 'apps/manager/src/load-balancing/addresses', 'docs/wordpress.md'],
});

const SELF_TEST = describeUnit('lab-self-test', 'self-test', 'lab/src/self-test.ts', { id: 'lab-self-test' });

/** The `needs` of stages depend on the disks that the last run left, so list the units again after each run. */
export const listProgramUnits = (): Unit[] => [
  ...listScenarios(),
  SELF_TEST,
  ...listTours(),
  ...listChapters(),
  ONE_ADDRESS,
  ...listTrialsAndStages(),
];
