import { readFileSync } from 'node:fs';

/** The parts of JSON Schema that the rules read. */
export interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[] | undefined;
  readonly nullable?: boolean;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly example?: unknown;
  readonly examples?: readonly unknown[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly items?: Schema;
  readonly properties?: Record<string, Schema>;
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
}

interface Operation {
  readonly operationId: string;
  readonly requestBody?: Message;
  readonly responses: Record<string, Partial<Message>>;
}

interface Message {
  readonly content: Record<string, { readonly schema: Schema }>;
}

/** A field of a request's body that has no fields of its own. A list counts as one field. */
export interface ApiField {
  /** Such as `spec.limits.processes`. */
  readonly name: string;
  readonly schema: Schema;
  /** For a field of a union: the field that selects its variant, with that variant's value. */
  readonly variant?: readonly [name: string, value: unknown];
}

export const API_DOCUMENT_FILE = new URL('../../../../docs/api/openapi.json', import.meta.url);

const { paths, components } = JSON.parse(readFileSync(API_DOCUMENT_FILE, 'utf8')) as {
  readonly paths: Record<string, Record<string, Operation | undefined>>;
  readonly components: { readonly schemas: Record<string, Schema> };
};

const listBodies = (method: string): ReadonlyMap<string, Schema> =>
  new Map(
    Object.entries(paths).flatMap(([path, operations]) => {
      const body = operations[method]?.requestBody?.content['application/json']?.schema;
      return body === undefined ? [] : [[path.replace('/api/v1', ''), body] as const];
    }),
  );

/** The body of each PATCH route, by its path below /api/v1. */
export const PATCH_BODIES = listBodies('patch');
export const CREATION_BODIES = listBodies('post');

export const nameOfReference = (reference: string): string => reference.split('/').at(-1)!;

/** Follows references, and turns "this or null" into `nullable`. */
export function resolveSchema({ $ref, allOf, ...own }: Schema): Schema {
  const base = $ref === undefined ? allOf?.[0] : components.schemas[nameOfReference($ref)];
  if (base !== undefined) return { ...resolveSchema(base), ...own };
  const { anyOf, oneOf, type, ...rest } = own;
  const choices = (anyOf ?? oneOf ?? []).filter((choice) => choice.type !== 'null');
  if (choices.length === 1) return { ...resolveSchema(choices[0]!), ...rest, nullable: true };
  if (!Array.isArray(type)) return own;
  return { ...rest, type: (type as string[]).find((one) => one !== 'null'), nullable: type.includes('null') };
}

/** The routes other than patches that answer with an operation and a revision, such as `POST /sites/bulk`. */
export function listChangeRoutes(): string[] {
  const isChange = ({ content }: Partial<Message>): boolean =>
    resolveSchema(content?.['application/json']?.schema ?? {}).properties?.['impact'] !== undefined;
  return Object.entries(paths).flatMap(([path, methods]) =>
    ['post', 'put', 'delete']
      .filter((method) => Object.values(methods[method]?.responses ?? {}).some(isChange))
      .map((method) => `${method.toUpperCase()} ${path.replace('/api/v1', '')}`),
  );
}

export function listFields(schema: Schema, name = ''): ApiField[] {
  const resolved = resolveSchema(schema);
  if (resolved.properties === undefined) return [{ name, schema: resolved }];
  return Object.entries(resolved.properties).flatMap(([key, property]) =>
    listFields(property, name === '' ? key : `${name}.${key}`),
  );
}

/** Lists the fields of each variant, if `kind` selects among variants of the field. Otherwise the field itself. */
export function listVariantFields(field: ApiField): ApiField[] {
  const selector = `${field.name}.kind`;
  const variants = (field.schema.oneOf ?? field.schema.anyOf ?? []).flatMap((schema) => {
    const value = resolveSchema(schema).properties?.['kind']?.const;
    const own = value === undefined ? [] : listFields(schema, field.name).filter(({ name }) => name !== selector);
    return own.map((inner) => ({ ...inner, variant: [selector, value] as const }));
  });
  return variants.length > 0 ? variants : [field];
}

/** Names each schema that a request's body uses and that has the keyword `default` somewhere. */
export function listRequestDefaults(): string[] {
  const bodies = Object.values(paths).flatMap((methods) => Object.values(methods).map((one) => one?.requestBody ?? {}));
  const texts = new Map([['the routes', JSON.stringify(bodies)]]);
  for (const text of texts.values())
    for (const [, name] of text.matchAll(/"#\/components\/schemas\/(\w+)"/g))
      if (!texts.has(name!)) texts.set(name!, JSON.stringify(components.schemas[name!]));
  return [...texts].flatMap(([name, text]) => (text.includes('"default":') ? [name] : []));
}
