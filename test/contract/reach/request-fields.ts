import { readFileSync } from 'node:fs';

interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly allOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
}

interface Route {
  readonly parameters?: readonly { readonly in: string; readonly name: string; readonly schema?: Schema }[];
  readonly requestBody?: { readonly content: Readonly<Record<string, { readonly schema?: Schema }>> };
  readonly 'x-required-scopes'?: readonly string[];
}

interface ApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Route>>>>;
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
}

/** The last word of a field's name, if the field may name a file, a program, or a place to connect to. */
const REACHING_WORD =
  /^(address(es)?|argv|backup|command|destinations?|devices?|dir|director(y|ies)|endpoints?|files?|hosts?|ips?|paths?|place|ports?|programs?|receivers|roots?|scripts?|secondaries|servers?|sockets?|sources?|targets?|ur[il]s?)$/;

export const readApiDocument = (): ApiDocument =>
  JSON.parse(readFileSync(new URL('../../../docs/api/openapi.json', import.meta.url), 'utf8')) as ApiDocument;

function listLeaves(document: ApiDocument, schema: Schema | undefined, name: string, refs: string[] = []): string[] {
  if (schema === undefined) return [];
  if (schema.$ref !== undefined) {
    const target = document.components.schemas[schema.$ref.replace(/.*\//, '')];
    return refs.includes(schema.$ref) ? [] : listLeaves(document, target, name, [...refs, schema.$ref]);
  }
  const parts = [schema.items, schema.allOf, schema.oneOf, schema.anyOf].flatMap((part) => part ?? []);
  const isFree =
    schema.enum === undefined && [schema.type].flat().some((type) => /string|integer|number/.test(type ?? ''));
  return [
    ...(isFree ? [name] : []),
    ...parts.flatMap((part) => listLeaves(document, part, name, refs)),
    ...Object.entries(schema.properties ?? {}).flatMap(([key, part]) => listLeaves(document, part, key, refs)),
  ];
}

const isReaching = (name: string): boolean => REACHING_WORD.test(name.replace(/.*(?=[A-Z])/, '').toLowerCase());

/**
 * Lists, as `resource field`, the fields of bodies and queries that may reach something, in the routes that one of these
 * scopes opens or that need none.
 */
export function listReachingFields(document: ApiDocument, scopes: readonly string[]): string[] {
  const fields = Object.entries(document.paths).flatMap(([path, routes]) =>
    Object.values(routes).flatMap(({ parameters = [], requestBody, 'x-required-scopes': required = [] }) => {
      if (required.length > 0 && !required.some((scope) => scopes.includes(scope))) return [];
      const resource = path.replace('/api/v1/', '').replaceAll(/\/\{\w+\}/g, '');
      const names = [
        ...Object.values(requestBody?.content ?? {}).flatMap(({ schema }) => listLeaves(document, schema, '')),
        ...parameters.flatMap((one) => (one.in === 'query' ? listLeaves(document, one.schema, one.name) : [])),
      ];
      return names.filter(isReaching).map((name) => `${resource} ${name}`);
    }),
  );
  return [...new Set(fields)].sort();
}
