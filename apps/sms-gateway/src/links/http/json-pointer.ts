/** What a JSON Pointer (RFC 6901) finds as text; null: nothing. */
export const valueAt = (document: unknown, pointer: string): string | null => valuesAt(document, pointer)[0] ?? null;

/** The same with `*` for each member of a list. */
export function valuesAt(document: unknown, pointer: string): (string | null)[] {
  let values = [document];
  for (const step of pointer.split('/').slice(1)) {
    const name = step.replaceAll('~1', '/').replaceAll('~0', '~');
    values = values.flatMap((value): unknown[] => {
      if (name === '*' && Array.isArray(value)) return value;
      return [typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined];
    });
  }
  return values.map((value) => (typeof value === 'string' || typeof value === 'number' ? String(value) : null));
}
