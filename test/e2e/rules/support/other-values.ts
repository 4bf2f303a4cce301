import { isDeepStrictEqual } from 'node:util';
import { resolveSchema, type Schema } from './api-fields.js';

const PASSWORD = 'YW5vdGhlciBwYXNzd29yZCB0aGF0IHRoZSB0d28gc2hhcmU=';
const IPV4 = /^(\d+\.\d+\.\d+)\.\d+$/;

/** Proposes values that differ from the current one. The API may refuse some, because of other fields. */
export function proposeValues(name: string, schema: Schema, current: unknown): unknown[] {
  const examples = [schema.example, ...(schema.examples ?? [])];
  const proposed = [...proposeByType(name, schema, current), ...examples, schema.nullable === true ? null : undefined];
  return proposed.filter((value) => value !== undefined && !isDeepStrictEqual(value, current ?? null));
}

function proposeByType(name: string, schema: Schema, current: unknown): unknown[] {
  if (schema.enum !== undefined) return [...schema.enum];
  switch (schema.type) {
    case 'boolean':
      return [true, false];
    case 'integer':
    case 'number':
      return proposeNumbers(schema, typeof current === 'number' ? current : 100);
    case 'string':
      return /password|secret|hmac/i.test(name) ? [PASSWORD] : proposeTexts(typeof current === 'string' ? current : '');
    case 'array':
      return proposeLists(resolveSchema(schema.items ?? {}), Array.isArray(current) ? current : []);
    default:
      return [];
  }
}

const proposeNumbers = ({ minimum = 0, maximum = Number.MAX_SAFE_INTEGER }: Schema, near: number): number[] =>
  [near + 1, near - 1, near * 2, minimum, maximum].filter((value) => value >= minimum && value <= maximum);

const proposeTexts = (current: string): string[] =>
  IPV4.test(current) ? [current.replace(IPV4, '$1.199'), ''] : [`x${current}`, `${current}x`, ''];

const proposeLists = (item: Schema, current: readonly unknown[]): unknown[][] => [
  [],
  current.slice(1),
  ...(item.enum ?? []).map((value) => [value]),
];
