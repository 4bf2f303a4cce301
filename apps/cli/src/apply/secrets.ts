import { SECRET_CHECK_FIELDS, SECRET_TRANSPORT_FIELDS } from '#libs/contracts';
import { fieldsOf, KINDS } from '#libs/kinds';
import type { DocumentFault } from './faults.js';
import { isJson, type Json, part, without } from './kinds.js';
import type { SourceDocument } from './source-document.js';

export type Environment = Readonly<Record<string, string | undefined>>;

/** The secrets of the kinds that have descriptors, and those inside nested specs. */
const SECRET_FIELDS: ReadonlySet<string> = new Set([
  ...KINDS.flatMap(fieldsOf).flatMap(([name, { type }]) => (type === 'secret' ? [name] : [])),
  ...SECRET_CHECK_FIELDS,
  ...SECRET_TRANSPORT_FIELDS,
]);

/** Whether a dotted path, such as `spec.transport.password`, ends in a secret. */
export const isSecretField = (path: string): boolean => SECRET_FIELDS.has(path.split('.').at(-1) ?? '');

/**
 * Replaces each field such as `passwordFrom: VARIABLE` by the secret in that environment variable. Without an
 * environment, it becomes null, which keeps the current secret.
 */
export function resolveSecrets(
  { kind, body, place }: SourceDocument,
  environment: Environment | null,
  faults: DocumentFault[],
): Json {
  const read = (variable: unknown, pointer: string): string | null => {
    if (environment === null) return null;
    const secret = typeof variable === 'string' ? environment[variable] : undefined;
    if (secret !== undefined && secret !== '') return secret;
    const message = `names the environment variable ${JSON.stringify(variable)}, which is empty or not set`;
    faults.push({ place: place(pointer), pointer, message });
    return null;
  };
  const resolve = (value: unknown, pointer: string): unknown => {
    if (Array.isArray(value)) return value.map((item: unknown, index) => resolve(item, `${pointer}/${index}`));
    if (!isJson(value)) return value;
    const entries = Object.entries(value).map(([name, inner]) => [name, resolve(inner, `${pointer}/${name}`)] as const);
    const named = entries.filter(([name]) => name.endsWith('From') && SECRET_FIELDS.has(name.replace(/From$/, '')));
    const secrets = named.map(([name, variable]) => [name.replace(/From$/, ''), read(variable, `${pointer}/${name}`)]);
    return Object.fromEntries([...entries.filter((entry) => !named.includes(entry)), ...secrets]);
  };
  // A user's password is not in the spec, and is read only if the user is new.
  if (kind === 'user') return body;
  const resolved = resolve(without(body, 'passwordFrom'), '') as Json;
  if (body['passwordFrom'] === undefined) return resolved;
  return { ...resolved, spec: { ...part(resolved, 'spec'), password: read(body['passwordFrom'], '/passwordFrom') } };
}
