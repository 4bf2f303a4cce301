/** What a document can be about, in the order in which documents are applied. */
export const KINDS = [
  'cluster',
  'address',
  'policy',
  'director-settings',
  'virtual-service',
  'store',
  'site',
  'sms-settings',
  'sms-account',
  'sms-link',
  'sms-route',
  'sms-keyword',
  'sms-block-list',
  'redundancy',
  'redundancy-group',
  'sms-pair',
  'webhook',
  'user',
] as const;
export type Kind = (typeof KINDS)[number];

export type Json = Record<string, unknown>;

export const isJson = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The member of an object, as an object; empty when there is none. */
export function part(value: unknown, name: string): Json {
  const inner = isJson(value) ? value[name] : undefined;
  return isJson(inner) ? inner : {};
}

/** The object without the members of these names. */
export function without(object: Json, ...names: readonly string[]): Json {
  return Object.fromEntries(Object.entries(object).filter(([name]) => !names.includes(name)));
}
