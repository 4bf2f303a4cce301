// @ts-check
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { findPrograms } from '../languages/find-programs.ts';
import { PROJECT } from '../project.mjs';
import { sourceFiles } from '../sources.mjs';
import { E2E_COVERS, PACKAGING } from './covers.mjs';
import { isWithin } from './features.mjs';

/** @import { Unit } from '../../../test/units/unit.js' */

/**
 * @param {string} file
 * @returns {string | undefined} The tier of a spec file, unless that is the tier of the pure specs.
 */
function findTier(file) {
  if (/\.(e2e|browser)-spec\.ts$/.test(file)) return 'e2e';
  if (/\.system\.spec\.\w+$/.test(file)) return 'system';
  return file.startsWith('test/packages/') ? 'packages' : undefined;
}

/** @type {(file: string, tier: string) => string[]} */
function listCovered(file, tier) {
  if (tier === 'packages') return PACKAGING;
  if (tier !== 'e2e') return [dirname(file)];
  return Object.entries(E2E_COVERS).flatMap(([specs, sources]) => (isWithin(file, [specs]) ? sources : []));
}

const listSpecFiles = () => sourceFiles(/\.(\w+-)?spec\.(ts|mjs)$/).map(({ file }) => String(file));

/** @returns {string[]} */
export const listPureSpecs = () => listSpecFiles().filter((file) => findTier(file) === undefined);

/** @returns {Unit[]} */
export function listSpecUnits() {
  return listSpecFiles().flatMap((file) => {
    const tier = findTier(file);
    if (tier === undefined) return [];
    return [{ id: file, tier, name: file, group: tier, file, covers: listCovered(file, tier), needs: [] }];
  });
}

/** The features whose system specs also run on Debian 13, where their servers differ most from those of Debian 12. */
export const ON_DEBIAN_13 = [
  ...['mail', 'site-imports/mail', 'sites/page-cache', 'sites/sandbox', 'sites/sendmail', 'sites/shell'].map(
    (directory) => `apps/node-agent/src/${directory}`,
  ),
  'libs/host/src/sandbox',
  'libs/host/src/sites',
  'libs/mail',
];

/** @returns {Unit[]} */
export function listDebian13Units() {
  const tier = 'debian-13';
  return listSpecUnits()
    .filter((unit) => unit.tier === 'system' && isWithin(unit.file, ON_DEBIAN_13))
    .map((unit) => ({
      ...unit,
      id: `${tier}:${unit.id}`,
      tier,
      group: tier,
      covers: [...unit.covers, `test/${tier}`],
    }));
}

/** @returns {Unit} */
function describeLanguageChecks() {
  const [name, file] = ['languages', 'scripts/check-languages.ts'];
  const covers = findPrograms(PROJECT).map((program) => program.file);
  return { id: name, tier: name, name, group: name, file, covers, needs: [] };
}

/**
 * Lists the units that are known without a build, cheapest tier first.
 *
 * @returns {Unit[]}
 */
export function listSourceUnits() {
  const specs = listSpecUnits();
  return [
    describeLanguageChecks(),
    ...specs.filter(({ tier }) => tier !== 'e2e'),
    ...specs.filter(({ tier }) => tier === 'e2e'),
    ...listDebian13Units(),
  ];
}

/**
 * Lists every unit, cheapest tier first. The project must be built.
 *
 * @returns {Promise<Unit[]>}
 */
export async function listUnits() {
  /** @type {{ listProgramUnits: () => Unit[] }} */
  const { listProgramUnits } = await import(pathToFileURL(`${PROJECT}/dist/test/units/catalogue.js`).href);
  return [...listSourceUnits(), ...listProgramUnits()];
}

/**
 * Whether a word of `--only` or `--skip` means this unit: its tier, its group, its id, or a directory that contains it.
 *
 * @param {string} word
 * @param {Unit} unit
 * @returns {boolean}
 */
export const isNamedBy = (word, { id, tier, group }) =>
  [id, tier, group].includes(word) || (word.includes('/') && id.startsWith(word.replace(/\/?$/, '/')));
