import type { Shared } from '../api/outdated.js';

export interface Difference {
  /** Such as `/timeouts/tcpSeconds`. */
  readonly pointer: string;
  readonly before: unknown;
  readonly after: unknown;
}

export const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** The fields that somebody changed in a form: sent alone, they leave what others changed meanwhile. */
export const changedOf = <T extends object>(
  begun: { readonly [K in keyof NoInfer<T>]?: unknown },
  now: T,
): Partial<T> =>
  Object.fromEntries(
    Object.entries(now).filter(([field, value]) => !isSame(value, begun[field as keyof T])),
  ) as Partial<T>;

const isGroup = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function between(before: unknown, after: unknown, pointer: string): Difference[] {
  if (isSame(before ?? null, after ?? null)) return [];
  const [one, other] = [before ?? {}, after ?? {}];
  if (!isGroup(one) || !isGroup(other)) return [{ pointer, before, after }];
  return Object.keys({ ...one, ...other }).flatMap((field) => between(one[field], other[field], `${pointer}/${field}`));
}

/** Which fields no longer follow the policy says nothing that the fields do not. */
const settingsOf = ({ name, tags, spec }: Shared): object => ({ name, tags, ...spec, overrides: null });

/** What was changed in an object, down to the single setting. */
export const differencesOf = (before: Shared, after: Shared): Difference[] =>
  between(settingsOf(before), settingsOf(after), '');
