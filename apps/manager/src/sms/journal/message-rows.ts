import type { AcceptedMessage } from '#libs/contracts';

/**
 * Encodes a field that few items of a batch have as JSON keyed by id, which is cheaper than an array of nulls. Null if
 * no item has it.
 */
export function sparse<T extends { readonly id: string }>(
  all: readonly T[],
  valueOf: (one: T) => string | object | undefined,
): string | null {
  const some = all.filter((one) => valueOf(one) !== undefined);
  return some.length === 0 ? null : JSON.stringify(Object.fromEntries(some.map((one) => [one.id, valueOf(one)])));
}

/** Parses the stored form of a part, `reference/total/number`. */
export function partOf(text: string | null): AcceptedMessage['part'] {
  if (text === null) return null;
  const [reference = 0, total = 0, number = 0] = text.split('/').map(Number);
  return { reference, total, number };
}

export const partText = (part: AcceptedMessage['part']): string | null =>
  part === null ? null : `${part.reference}/${part.total}/${part.number}`;
