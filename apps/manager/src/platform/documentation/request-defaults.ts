import type { OpenAPIObject } from '@nestjs/swagger';

interface Schema {
  $ref?: string;
  default?: unknown;
  description?: string;
  example?: unknown;
  type?: unknown;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
  items?: Schema;
  allOf?: Schema[];
  anyOf?: Schema[];
  oneOf?: Schema[];
}

interface Operation {
  readonly requestBody?: { readonly content?: Record<string, { readonly schema?: Schema }> };
}

/**
 * Removes the keyword `default` from the schemas of request bodies. Generated clients fill such fields in, so a patch
 * would reset what it does not name, and a new service would stop following its policy. Where an omitted field gets a
 * default, the description names it instead.
 */
export function withoutRequestDefaults(original: OpenAPIObject): OpenAPIObject {
  const document = structuredClone(original);
  const named = (document.components?.schemas ?? {}) as Record<string, Schema | undefined>;
  const seen = new Set<Schema>();
  const visit = (schema: Schema | undefined, isDefaultUsed: boolean): void => {
    if (schema === undefined || seen.has(schema)) return;
    seen.add(schema);
    if ('default' in schema) moveDefault(schema, isDefaultUsed);
    if (schema.$ref !== undefined) visit(named[schema.$ref.split('/').at(-1) ?? ''], isDefaultUsed);
    // A list is replaced whole, so the omitted fields of its items get their defaults in a patch, too.
    visit(schema.items, true);
    for (const part of listParts(schema)) visit(part, isDefaultUsed);
  };
  const operations = Object.values(document.paths).flatMap((item) => Object.entries(item as Record<string, Operation>));
  // Patches come last, so that a schema which they share with other requests keeps its default in words.
  for (const [method, { requestBody }] of operations.sort(([a], [b]) => Number(a === 'patch') - Number(b === 'patch')))
    for (const { schema } of Object.values(requestBody?.content ?? {})) visit(schema, method !== 'patch');
  return document;
}

const listParts = ({ properties = {}, additionalProperties, allOf = [], anyOf = [], oneOf = [] }: Schema): Schema[] => [
  ...Object.values(properties),
  ...(typeof additionalProperties === 'object' ? [additionalProperties] : []),
  ...allOf,
  ...anyOf,
  ...oneOf,
];

function moveDefault(schema: Schema, isDefaultUsed: boolean): void {
  const { default: value, description = '', type } = schema;
  delete schema.default;
  // The API reference builds its sample requests from examples.
  if (type !== undefined && !('example' in schema)) schema.example = value;
  if (isDefaultUsed && !description.includes('The default is'))
    schema.description = `${description} The default is ${JSON.stringify(value)}.`.trim();
}
