import * as fc from 'fast-check';
import type { ApiField } from './api-fields.js';
import { proposeValues } from './other-values.js';
import type { Json, SampleCluster } from './sample-cluster.js';
import { SPECIAL_FIELDS, type SpecialField, WHOLE_VALUES } from './special-fields.js';
import { locateSample, type Subject } from './subjects.js';

/** A request that changes one field of a sample object. */
export interface FieldChange {
  readonly path: string;
  readonly body: Json;
  /** The request that sets the field to its former value. */
  readonly reverse: Json;
}

export const findSpecial = ({ name }: Subject, field: ApiField): SpecialField => ({
  ...SPECIAL_FIELDS['*']?.[field.name],
  ...SPECIAL_FIELDS[name]?.[field.name],
});

export const readField = (object: unknown, name: string): unknown =>
  name.split('.').reduce((inner, key) => (inner as Json | null | undefined)?.[key], object);

export async function shuffle<T>(values: readonly T[], seed: number): Promise<T[]> {
  const orders = fc.noBias(fc.shuffledSubarray([...values], { minLength: values.length }));
  return (await fc.sample(orders, { numRuns: 1, seed }))[0]!;
}

function writeField(body: Json, name: string, value: unknown, view: unknown): Json {
  const [key, ...rest] = name.split('.') as [string, ...string[]];
  if (rest.length === 0) return { ...body, [key]: value };
  const shown = readField(view, key);
  const inner = (body[key] ?? (WHOLE_VALUES.has(key) ? shown : undefined) ?? {}) as Json;
  return { ...body, [key]: writeField(inner, rest.join('.'), value, shown) };
}

const buildBody = (fields: Json, view: unknown): Json =>
  Object.entries(fields).reduce((body, [name, value]) => writeField(body, name, value, view), {});

/** Lists the requests that would give the field another value, in a seeded order. */
export async function proposeChanges(
  sample: SampleCluster,
  subject: Subject,
  field: ApiField,
  seed: number,
): Promise<FieldChange[]> {
  const { admin } = sample.cluster;
  const special = findSpecial(subject, field);
  const path = await locateSample(
    admin,
    subject.route,
    special.sample ?? (field.variant && `${String(field.variant[1])}-sample`) ?? subject.sample,
  );
  const view: unknown = (await admin.get(path)).body;
  const values = special.values ?? proposeValues(field.name, field.schema, readField(view, field.name));
  const selector = Object.fromEntries(field.variant ? [field.variant] : []);
  return (await shuffle(values, seed)).map((value) => {
    const fields = withNodeIds(sample, { ...selector, ...special.along, [field.name]: value });
    const former = Object.fromEntries(Object.keys(fields).map((name) => readFormerValue(view, name)));
    return { path, body: buildBody(fields, view), reverse: buildBody(former, view) };
  });
}

/** A field of a group that was not set goes back to null together with its group. */
function readFormerValue(view: unknown, name: string): [name: string, value: unknown] {
  const group = name.slice(0, Math.max(0, name.lastIndexOf('.')));
  if (group !== '' && (readField(view, group) ?? null) === null) return readFormerValue(view, group);
  return [name, readField(view, name) ?? null];
}

const withNodeIds = (sample: SampleCluster, fields: Json): Json =>
  JSON.parse(
    JSON.stringify(fields).replaceAll(/"@([\w-]+)"/g, (_all, name: string) => `"${sample.findNodeId(name)}"`),
  ) as Json;
