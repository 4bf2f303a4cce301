import { isDeepStrictEqual } from 'node:util';
import { findKind, nounOf } from '#libs/kinds';
import type { Actor } from '../../platform/actor/actor.js';
import type { ObjectPair } from '../model/revision.js';
import { isJson } from '../../platform/common/is-json.js';
import type { ComparedObjectView, EffectView, FieldChangeView } from './revision.dto.js';
import { toComparedView } from './revision.view.js';

const LONGEST_VALUE = 60;
const ORDER: readonly ComparedObjectView['change'][] = ['removed', 'added', 'changed'];
/** Ids, encrypted secrets and password hashes mean nothing to a reader. */
const OPAQUE = /^([0-9A-Z]{26}|sealed [0-9a-f]+|\$.*)$/;

/** Says in one sentence for each object what a restore or an undo does to it. Losses come first. */
export function describeEffects(pairs: readonly ObjectPair[], reader: Actor): EffectView[] {
  return pairs
    .map((pair) => toComparedView(pair, reader))
    .map((object) => Object.assign(object, { change: findSiteChange(object) ?? object.change }))
    .sort((one, other) => ORDER.indexOf(one.change) - ORDER.indexOf(other.change))
    .map((object) => ({ type: object.type, id: object.id, change: object.change, text: describeObject(object) }));
}

/** A deleted site keeps its row, with the state `archived`. */
function findSiteChange({ type, change, fields }: ComparedObjectView): ComparedObjectView['change'] | undefined {
  const state = type === 'site' && change === 'changed' ? fields.find(({ field }) => field === 'state') : undefined;
  if (state?.after === 'archived') return 'removed';
  return state?.before === 'archived' ? 'added' : undefined;
}

function describeObject({ type, name, change, fields }: ComparedObjectView): string {
  const object = `the ${nounOf(type)} ${name}`.trimEnd();
  if (change === 'removed') return `Deletes ${object}.`;
  if (change === 'added') return `Brings back ${object}.`;
  // `overrides` only repeats the names of the other fields, if there are any.
  const named = fields.length > 1 ? fields.filter(({ field }) => field !== 'overrides') : fields;
  const changes = named.flatMap(splitField).map((field) => describeField(type, field));
  return `Changes ${object}: ${changes.join('; ')}.`;
}

/** Descends into a column that holds several settings. */
function splitField(whole: FieldChangeView): FieldChangeView[] {
  const { field } = whole;
  const [before, after] = [whole.before ?? {}, whole.after ?? {}];
  if (!isJson(before) || !isJson(after)) return [whole];
  const prefix = field === 'spec' || field === 'settings' ? '' : `${field} `;
  const inner = Object.keys({ ...before, ...after })
    .filter((name) => !isDeepStrictEqual(before[name] ?? null, after[name] ?? null))
    .flatMap((name) => splitField({ field: `${prefix}${name}`, before: before[name], after: after[name] }));
  // The reader may not see the fields that differ.
  return inner.length > 0 ? inner : [field === 'spec' ? { field: 'a confidential setting', before, after } : whole];
}

function describeField(type: string, { field, before, after }: FieldChangeView): string {
  const words = field.replaceAll(/Ids?$/g, '').replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  const label = findKind(type)?.fields?.[field]?.label ?? words;
  const [from, to] = [describeValue(before), describeValue(after)];
  return from === null || to === null ? label : `${label} from ${from} to ${to}`;
}

/** Null if the value cannot be said in a few words. */
function describeValue(value: unknown): string | null {
  if (value === null || value === undefined || value === '') return 'none';
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'number') return String(value);
  if (typeof value === 'string') return value.length > LONGEST_VALUE || OPAQUE.test(value) ? null : value;
  if (!Array.isArray(value)) return null;
  const items = value.map(describeValue);
  return items.includes(null) ? null : describeValue(items.join(', '));
}
