import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { CREATION_BODIES, PATCH_BODIES, resolveSchema, type Schema } from '../../../e2e/rules/support/api-fields.js';
import { SUBJECTS } from '../../../e2e/rules/support/subjects.js';

/** A field of a subject, such as `site spec.limits.processes`. `[]` stands for each item of a list. */
export type Setting = `${string} ${string}`;

/** One form edits the health checks of all kinds that have some, so their fields are counted once. */
export const HEALTH_CHECK = 'health-check';
const IN_CHECK = /^(.*checks\[\])\.(.+)$/;

/** Names the settings that a field of a subject stands for. `checkKind` is needed only for a field of a check. */
export function nameSettings(subject: string, field: string, checkKind = ''): Setting[] {
  const [, list, inner] = IN_CHECK.exec(field) ?? [];
  return list === undefined ? [`${subject} ${field}`] : [`${subject} ${list}`, `${HEALTH_CHECK} ${checkKind}.${inner}`];
}

function listSettings(subject: string, schema: Schema, field = '', checkKind?: string): Setting[] {
  const { properties, oneOf, anyOf, items } = resolveSchema(schema);
  const inner = (part: Schema, name: string, kind = checkKind): Setting[] => listSettings(subject, part, name, kind);
  if (properties !== undefined) {
    const kind = field.endsWith('checks[]') ? String(properties['kind']?.const) : checkKind;
    return Object.entries(properties).flatMap(([key, part]) => inner(part, field ? `${field}.${key}` : key, kind));
  }
  const variants = (oneOf ?? anyOf)?.filter(({ type }) => type !== 'null');
  if (variants !== undefined) return variants.flatMap((variant) => inner(variant, field));
  const item = resolveSchema(items ?? {});
  const isListOfObjects = [item, ...(item.oneOf ?? item.anyOf ?? [])].some((one) => resolveSchema(one).properties);
  return isListOfObjects ? inner(item, `${field}[]`) : nameSettings(subject, field, checkKind);
}

const listOf = (subject: string, body: Schema | undefined): Setting[] => (body ? listSettings(subject, body) : []);

/** The settings that a PATCH request can name. */
export const PATCH_SETTINGS: ReadonlySet<Setting> = new Set(
  SUBJECTS.flatMap(({ name, route }) => listOf(name, PATCH_BODIES.get(route))),
);

/** Every setting that the API accepts, when it creates an object or later. */
export const API_SETTINGS: ReadonlySet<Setting> = PATCH_SETTINGS.union(
  new Set(SUBJECTS.flatMap(({ name, route }) => listOf(name, CREATION_BODIES.get(route.replace(/\/\{\w+\}$/, ''))))),
);

const RECORD_FILE = new URL('../settable-fields.txt', import.meta.url);

/** Reads the settings that the walk through the forms has set. Each line has a form, a subject and its fields. */
export function readRecord(): Map<string, Setting[]> {
  const record = new Map<string, Setting[]>();
  for (const line of readFileSync(RECORD_FILE, 'utf8').split('\n').filter(Boolean)) {
    const [form, subject, fields] = line.split(' | ') as [string, string, string];
    record.getOrInsert(form, []).push(...fields.split(' ').map((field): Setting => `${subject} ${field}`));
  }
  return record;
}

function writeRecord(record: ReadonlyMap<string, readonly Setting[]>): void {
  const lines = [...record].flatMap(([form, settings]) =>
    [...Map.groupBy(settings.toSorted(), (setting) => setting.slice(0, setting.lastIndexOf(' ')))].map(
      ([subject, own]) => `${form} | ${subject} | ${own.map((one) => one.slice(subject.length + 1)).join(' ')}\n`,
    ),
  );
  writeFileSync(RECORD_FILE, lines.toSorted().join(''));
}

/** Checks that a form still sets what the record says. With UPDATE_GOLDEN=1, it rewrites the form's lines instead. */
export function expectRecorded(form: string, settings: readonly Setting[]): void {
  const found = new Set(settings).intersection(API_SETTINGS);
  const record = readRecord();
  if (process.env['UPDATE_GOLDEN'] === '1') writeRecord(record.set(form, [...found]));
  expect([...new Set(record.get(form)).difference(found)], 'recorded in settable-fields.txt, but not set').toEqual([]);
}
