import { z } from 'zod';

type Direction = 'input' | 'output';
type JsonSchema = Record<string, unknown>;

const registries = { input: z.registry<{ id: string }>(), output: z.registry<{ id: string }>() };
const pathOf = (name: string): string => `#/components/schemas/${name}`;

export const refTo = (name: string): { $ref: string } => ({ $ref: pathOf(name) });

/**
 * Names a schema in the OpenAPI document. `input` is the form that clients send; `output` is the response form, with
 * defaults filled in.
 */
export function named<T extends z.ZodType>(direction: Direction, name: string, schema: T): T {
  registries[direction].add(schema, { id: name });
  return schema;
}

/**
 * Describes an IP address by its `format` alone. zod also adds a pattern, which changes between its releases and would
 * then look like a change of the API.
 */
function omitAddressPattern({ jsonSchema }: { readonly jsonSchema: z.core.JSONSchema.BaseSchema }): void {
  if (jsonSchema.format === 'ipv4' || jsonSchema.format === 'ipv6') delete jsonSchema.pattern;
}

/** All named schemas as JSON Schema (2020-12), which OpenAPI 3.1 uses as it is. */
export function namedSchemas(): Record<string, JsonSchema> {
  const all = (['input', 'output'] as const).flatMap((io) => {
    const { schemas } = z.toJSONSchema(registries[io], {
      io,
      uri: pathOf,
      unrepresentable: 'any',
      override: omitAddressPattern,
    });
    return Object.entries(schemas).map(([name, schema]): [string, JsonSchema] => {
      const { $schema: _, $id: __, ...rest } = schema as JsonSchema;
      return [name, rest];
    });
  });
  return Object.fromEntries(all.sort(([one], [other]) => one.localeCompare(other)));
}
