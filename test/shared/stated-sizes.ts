import { readFileSync } from 'node:fs';

export interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly format?: string;
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly maxItems?: number;
  readonly maxLength?: number;
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
}

interface Operation {
  readonly requestBody?: { readonly content: Record<string, { readonly schema: Schema }> };
}

export interface ApiDocument {
  readonly paths: Record<string, Record<string, Operation>>;
  readonly components: { readonly schemas: Record<string, Schema> };
}

/** A list, a text or a streamed file in the body of a request. */
export interface StatedSize {
  readonly method: string;
  readonly path: string;
  /** JSON Pointer into the body; `0` stands for any entry of a list. */
  readonly pointer: string;
  readonly kind: 'list' | 'text' | 'file';
  readonly maximum: number | undefined;
}

export const readApiDocument = (): ApiDocument =>
  JSON.parse(readFileSync(new URL('../../docs/api/openapi.json', import.meta.url), 'utf8')) as ApiDocument;

/** Every list and free text of every request body, with the maximum that the OpenAPI document states for it. */
export function listStatedSizes({ paths, components }: ApiDocument): StatedSize[] {
  const walk = (schema: Schema | undefined, pointer: string): Omit<StatedSize, 'method' | 'path'>[] => {
    if (schema === undefined) return [];
    if (schema.format === 'binary') return [{ pointer, kind: 'file', maximum: schema.maxLength }];
    const types = [schema.type].flat();
    const isFreeText = types.includes('string') && schema.enum === undefined && schema.const === undefined;
    const referenced = components.schemas[schema.$ref?.split('/').at(-1) ?? ''];
    const forms = [referenced, schema.allOf, schema.anyOf, schema.oneOf].flat();
    return [
      ...(types.includes('array') ? [{ pointer, kind: 'list' as const, maximum: schema.maxItems }] : []),
      ...(isFreeText ? [{ pointer, kind: 'text' as const, maximum: schema.maxLength }] : []),
      ...forms.flatMap((form) => walk(form, pointer)),
      ...walk(schema.items, `${pointer}/0`),
      ...Object.entries(schema.properties ?? {}).flatMap(([name, inner]) => walk(inner, `${pointer}/${name}`)),
    ];
  };
  return Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, { requestBody }]) =>
      Object.values(requestBody?.content ?? {}).flatMap(({ schema }) =>
        walk(schema, '').map((size) => ({ method, path, ...size })),
      ),
    ),
  );
}
