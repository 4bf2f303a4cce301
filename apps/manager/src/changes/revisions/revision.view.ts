import { isDeepStrictEqual } from 'node:util';
import type { Actor } from '../../platform/actor/actor.js';
import { hideSecrets } from '../hide-secrets.js';
import { withReadableSpec } from '../readable-spec.js';
import type {
  ComparedObjectView,
  ConfigurationObjectView,
  ConfigurationView,
  FieldChangeView,
  RevisionView,
} from './revision.dto.js';
import type { ConfigurationObject, ObjectPair, Revision } from '../model/revision.js';

type Body = Readonly<Record<string, unknown>>;

const camelCase = (column: string): string =>
  column.replace(/_([a-z])/g, (_all, letter: string) => letter.toUpperCase());

export function toRevisionView({ actor, stages, ...rest }: Revision): RevisionView {
  return { ...rest, actor: { ...actor }, stages: [...stages] };
}

export function toConfigurationView(
  revision: Revision,
  objects: readonly ConfigurationObject[],
  reader: Actor,
): ConfigurationView {
  return Object.assign(toRevisionView(revision), { objects: objects.map((object) => toObjectView(object, reader)) });
}

function toObjectView({ type, id, name, body }: ConfigurationObject, reader: Actor): ConfigurationObjectView {
  const shown = Object.entries(body).map(([column, value]) => [camelCase(column), hideSecrets(value)] as const);
  return { type, id, name, body: withReadableSpec(reader, type, Object.fromEntries(shown)) };
}

/** Lists the fields that differ between two versions of an object. */
export function toComparedView({ type, id, name, before, after }: ObjectPair, reader: Actor): ComparedObjectView {
  const change = before === null ? 'added' : after === null ? 'removed' : 'changed';
  const siteId = (after ?? before)?.['site_id'];
  const readable = (spec: unknown): unknown => withReadableSpec(reader, type, { siteId, spec }).spec;
  const fields = fieldsOf(before ?? {}, after ?? {}).map((one) =>
    one.field === 'spec' ? { field: one.field, before: readable(one.before), after: readable(one.after) } : one,
  );
  return { type, id, name, change, fields };
}

/** Lists the fields that differ between two bodies, with secrets hidden. */
export function fieldsOf(before: Body, after: Body): FieldChangeView[] {
  const columns = [...new Set([...Object.keys(before), ...Object.keys(after)])].sort();
  return columns
    .filter((column) => !isDeepStrictEqual(before[column], after[column]))
    .map((column) => ({
      field: camelCase(column),
      before: hideSecrets(before[column] ?? null),
      after: hideSecrets(after[column] ?? null),
    }));
}
