import { differences } from '../../../../apps/cli/src/apply/compare.js';
import { isJson } from '../../../../apps/cli/src/apply/kinds.js';
import { readField } from '../../../e2e/rules/support/field-change.js';
import type { Json } from '../../../e2e/rules/support/sample-cluster.js';
import { nameSettings, type Setting } from './api-settings.js';

/** Returns the object with the values that a request names. */
export const overlay = (object: unknown, body: Json): Json => ({
  ...(isJson(object) && object),
  ...Object.fromEntries(
    Object.entries(body).map(([name, value]) => [
      name,
      isJson(value) ? overlay(readField(object, name), value) : value,
    ]),
  ),
});

export const withoutIndexes = (field: string): string => field.replaceAll(/\.\d+(?=\.|$)/g, '[]');

const listPrefixes = (field: string): string[] =>
  field.split('.').map((_key, at, keys) => keys.slice(0, at + 1).join('.'));

/** Lists the fields that differ. A group that appears, disappears, grows or becomes another variant counts as one field. */
export function listChangedFields(before: Json, after: Json): string[] {
  const isWhole = (group: string): boolean => {
    const [one, other] = [before, after].map((object) => readField(object, group) as Json | null | undefined);
    if (Array.isArray(one) && Array.isArray(other)) return one.length !== other.length;
    return (
      (one ?? null) === null || (other ?? null) === null || (group !== 'spec' && one?.['kind'] !== other?.['kind'])
    );
  };
  const fields = differences(before, after).map(({ field }) => listPrefixes(field).find(isWhole) ?? field);
  return [...new Set(fields)];
}

/** Names the settings that got a value. Of several, only those count that have the value that the user entered. */
export function nameSetSettings(subject: string, before: Json, after: Json, entered?: string): Setting[] {
  const changes = differences(before, after);
  const isEntered = ({ field, after: value }: (typeof changes)[number]): boolean =>
    entered === undefined ||
    changes.length === 1 ||
    (value !== null && (field.endsWith('.kind') || JSON.stringify(value).includes(entered)));
  return changes.filter(isEntered).flatMap(({ field }) => {
    const check = /^.*checks\.\d+/.exec(field)?.[0];
    // The kind of a check counts as set if the form lets its user change it to another kind.
    const kind = check && (readField(before, `${check}.kind`) ?? readField(after, `${check}.kind`));
    // The keys of a map, such as the kernel's settings, are no fields of their own.
    const names = listPrefixes(field).map(withoutIndexes);
    return names.flatMap((name) => nameSettings(subject, name, kind as string | undefined));
  });
}
