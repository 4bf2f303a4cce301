// @ts-check
import { basename, dirname } from 'node:path';
import { E2E_SOURCES, EVERY_ROUTE } from './covers.mjs';
import { findFeature, isWithin } from './features.mjs';
import { GATE_UNITS } from './gate.mjs';

/** @import { Unit } from '../../../test/units/unit.js' */
/** @import { Candidate } from './batches.mjs' */
/** @import { ImportGraph } from './import-graph.mjs' */

/** Code counts as shared if a larger part of all units than this depends on it. */
const SHARED_FROM = 1 / 5;
/** Directories that are not named after a feature. */
const STRUCTURE = ['apps', 'libs', 'src', 'manager', 'node-agent', 'cli', 'panel', 'host', 'commands', 'api', 'pages'];

/** @type {(name: string) => string} */
const toSingularWords = (name) => `-${name}-`.replaceAll('s-', '-');

/**
 * Returns a function that lists the units whose code includes a file.
 *
 * @param {readonly Unit[]} units
 * @param {ImportGraph} graph
 * @returns {(file: string) => Unit[]}
 */
export function indexImporters(units, graph) {
  const ownFiles = new Set(units.map(({ file }) => file));
  const code = units.map((unit) => ({
    unit,
    own: graph.findReachable(unit.file, unit.file === unit.entry ? ownFiles : undefined),
    setup: unit.entry === undefined ? new Set() : graph.findReachable(unit.entry, ownFiles),
  }));
  return (file) => code.filter(({ own, setup }) => own.has(file) || setup.has(file)).map(({ unit }) => unit);
}

/**
 * The tests that can notice a change to a feature's source file. Scenarios are slow, so each lists the libraries that
 * it tests under `covers`.
 *
 * @param {string} file
 * @returns {string[]}
 */
function listTestDirectories(file) {
  if (isWithin(file, ['apps/manager'])) return ['test/e2e', 'test/browser', 'test/scenarios'];
  if (isWithin(file, ['apps/node-agent'])) return ['test/e2e', 'test/scenarios'];
  if (isWithin(file, ['apps/panel'])) return ['test/browser'];
  return isWithin(file, ['apps', 'libs']) ? ['test/e2e'] : [];
}

/**
 * Whether two features are the same, or one is a part of the other.
 *
 * @type {(one: string | undefined, other: string | undefined) => boolean}
 */
const overlap = (one, other) =>
  one !== undefined && other !== undefined && (isWithin(one, [other]) || isWithin(other, [one]));

/**
 * Lists the sets of units that are related to a changed file, each in another way.
 *
 * @param {string} file
 * @param {readonly Unit[]} units
 * @param {ReadonlyMap<Unit, string | undefined>} features The feature of each unit.
 * @returns {Unit[][]}
 */
function listRelatives(file, units, features) {
  const isManual = file.startsWith('docs/');
  if (/[.-]spec\.\w+$/.test(file) || (file.endsWith('.md') && !isManual)) return [];
  const words = isWithin(file, ['apps', 'libs'])
    ? dirname(file)
        .split('/')
        .filter((name) => !STRUCTURE.includes(name))
        .map(toSingularWords)
    : [];
  const isNamesake = (/** @type {Unit} */ { name }) =>
    words.some((word) => toSingularWords(basename(name).replace(/\..*/, '')).includes(word));
  const feature = findFeature(file);
  const directories = listTestDirectories(file);
  const ownTests = units.filter((unit) => overlap(feature, features.get(unit)) && isWithin(unit.file, directories));
  // The same word can mean different things in two features, such as `mail` in `sms`.
  const isForeign = (/** @type {Unit} */ unit) =>
    feature !== undefined && features.get(unit) !== undefined && !overlap(feature, features.get(unit));
  return [
    units.filter((unit) => ownTests.includes(unit) || isWithin(file, unit.covers)),
    units.filter((unit) => isNamesake(unit) && !isForeign(unit)),
    /\.(controller|dto)\.ts$/.test(file) ? units.filter(({ id }) => isWithin(id, EVERY_ROUTE)) : [],
    isWithin(file, E2E_SOURCES) ? units.filter(({ tier }) => tier === 'e2e') : [],
  ];
}

/**
 * Selects the units that a change concerns: new and changed tests first, then the others by how close they are.
 *
 * Each set of units that is related to a changed file shares one point, so the members of a small set gain most. A set
 * that depends on shared code selects only its units from the gate, and raises the rank of the others.
 *
 * @param {readonly Unit[]} units
 * @param {readonly string[]} files
 * @param {(file: string) => Unit[]} listImporters
 * @returns {Candidate[]}
 */
export function rankByChange(units, files, listImporters) {
  const ranked = new Map(
    units.map((unit) => {
      const isUrgent = files.includes(unit.file);
      return [unit, { unit, isUrgent, isSelected: isUrgent, points: 0 }];
    }),
  );
  const features = new Map(units.map((unit) => [unit, findFeature(unit.file)]));
  for (const relatives of files.flatMap((file) => [listImporters(file), ...listRelatives(file, units, features)])) {
    const isShared = relatives.length > units.length * SHARED_FROM;
    for (const entry of relatives.flatMap((unit) => ranked.get(unit) ?? [])) {
      entry.points += 1 / relatives.length;
      entry.isSelected ||= !isShared || GATE_UNITS.includes(entry.unit.id);
    }
  }
  return [...ranked.values()]
    .filter(({ isSelected }) => isSelected)
    .sort((a, b) => Number(b.isUrgent) - Number(a.isUrgent) || b.points - a.points)
    .map(({ unit, isUrgent }) => ({ unit, isUrgent }));
}

/**
 * @param {readonly string[]} specs
 * @param {readonly string[]} files
 * @param {ImportGraph} graph
 * @returns {string[]} The specs that are among the files, or import one of them.
 */
export function findRelatedSpecs(specs, files, graph) {
  return specs.filter((spec) => {
    const code = graph.findReachable(spec);
    return files.some((file) => code.has(file));
  });
}
