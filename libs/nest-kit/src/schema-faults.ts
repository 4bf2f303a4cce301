import type { FieldFault } from '#libs/errors';
import type { z } from 'zod';
import { wrongType } from './wrong-type.js';

type Issue = z.core.$ZodIssue;

const escapePointer = (segment: PropertyKey): string => String(segment).replaceAll('~', '~0').replaceAll('/', '~1');
const pointerTo = (path: readonly PropertyKey[], base: string): string =>
  path.reduce<string>((pointer, segment) => `${pointer}/${escapePointer(segment)}`, base);

/**
 * Converts zod issues into field errors with JSON Pointers (RFC 6901) below `base`, worded like all other validation
 * errors.
 */
export function schemaFaults(issues: readonly Issue[], base: string, input: unknown): FieldFault[] {
  return issues.flatMap((issue): FieldFault[] => {
    const pointer = pointerTo(issue.path, base);
    if (issue.code !== 'unrecognized_keys') return [{ pointer, message: messageOf(issue, valueAt(input, issue.path)) }];
    return issue.keys.map((key) => ({
      pointer: `${pointer}/${escapePointer(key)}`,
      message: 'is not a known field',
      hint: 'Remove it, or check its spelling.',
    }));
  });
}

const valueAt = (input: unknown, path: readonly PropertyKey[]): unknown =>
  path.reduce<unknown>(
    (value, segment) => (typeof value === 'object' && value !== null ? Reflect.get(value, segment) : undefined),
    input,
  );

/** The API's wording for zod's type names. */
const TYPES: Readonly<Record<string, string>> = {
  int: 'a whole number',
  number: 'a number',
  string: 'text',
  boolean: 'true or false',
  array: 'a list',
  object: 'an object',
  record: 'an object',
  null: 'null',
};

function messageOf(issue: Issue, value: unknown): string {
  // A custom issue keeps its message, because it may well explain why the missing value is needed.
  if (value === undefined && issue.code !== 'custom') return 'is missing';
  switch (issue.code) {
    case 'invalid_type':
      return wrongType(TYPES[issue.expected] ?? issue.expected, value);
    case 'too_small':
      return `must not be ${lessOrShorter(issue.origin)} than ${issue.minimum}`;
    case 'too_big':
      return `must not be ${greaterOrLonger(issue.origin)} than ${issue.maximum}`;
    case 'invalid_value':
      return `must be one of: ${issue.values.map(String).join(', ')}`;
    case 'invalid_union':
      return unionMessage(issue, value);
    case 'invalid_format':
      if ('prefix' in issue) return `must begin with ${String(issue.prefix)}`;
      return issue.format === 'regex' ? issue.message : `must be ${articled(formatName(issue.format))}`;
    default:
      return issue.message;
  }
}

function unionMessage(issue: Extract<Issue, { code: 'invalid_union' }>, value: unknown): string {
  const { options } = issue as { options?: readonly unknown[] };
  if (options !== undefined) return `must be one of: ${options.map(String).join(', ')}`;
  const firsts = issue.errors.map(([first]) => first);
  const formats = firsts.map((first) => (first?.code === 'invalid_format' ? first.format : null));
  if (formats.includes('ipv4') && formats.includes('ipv6')) return 'must be an IPv4 or IPv6 address';
  const types = firsts.flatMap((first) => (first?.code === 'invalid_type' && first.path.length === 0 ? [first] : []));
  if (types.length < firsts.length) return 'does not match any of the allowed forms';
  return wrongType([...new Set(types.map(({ expected }) => TYPES[expected] ?? expected))].join(' or '), value);
}

const isCounted = (origin: string): boolean => origin === 'string' || origin === 'array';
const lessOrShorter = (origin: string): string => (isCounted(origin) ? 'shorter' : 'less');
const greaterOrLonger = (origin: string): string => (isCounted(origin) ? 'longer' : 'greater');
const articled = (noun: string): string => `${/^[aeiouAEIOU]/.test(noun) ? 'an' : 'a'} ${noun}`;
const formatName = (format: string): string => ({ ipv4: 'IPv4 address', ipv6: 'IPv6 address' })[format] ?? format;
