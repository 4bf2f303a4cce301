import { defaultOf, type Field, fieldsOf, type Kind } from '#libs/kinds';
import { wordsIn } from '../ui/typed.js';

/** What the inputs of a form contain, by field name. */
export type Draft = Readonly<Record<string, string>>;

/** The value of a field as text. A secret is null in responses, so its text is empty. */
export function textOfValue(value: unknown): string {
  if (Array.isArray(value)) return value.join(', ');
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
}

const isAutomatic = (field: Field): boolean => field.type === 'integer' && field.automatic !== undefined;

/** The first contents of a form. `spec` is null for a new object. */
export function draftOf(kind: Pick<Kind, 'fields'>, spec: object | null): Draft {
  const initialOf = (field: Field): unknown =>
    isAutomatic(field) ? '' : (defaultOf(field) ?? (field.type === 'choice' ? field.choices[0] : ''));
  return Object.fromEntries(
    fieldsOf(kind).map(([name, field]) => [
      name,
      textOfValue(spec === null ? initialOf(field) : Reflect.get(spec, name)),
    ]),
  );
}

/**
 * The spec to send. An emptied input stands for the field's default, or is sent empty so that the API objects to it.
 * For a new object, the manager chooses the automatic values.
 */
export function specOf(kind: Pick<Kind, 'fields'>, draft: Draft, isNew = false): Record<string, unknown> {
  const values = fieldsOf(kind).map(([name, field]) => [name, valueOf(field, draft[name] ?? '', isNew)] as const);
  return Object.fromEntries(values.filter(([, value]) => value !== undefined));
}

function valueOf(field: Field, text: string, isNew: boolean): unknown {
  if (field.type === 'secret') return text === '' ? undefined : text;
  if (text.trim() === '' && isNew && isAutomatic(field)) return undefined;
  if (text.trim() === '') return 'nullMeans' in field ? null : (defaultOf(field) ?? '');
  if (field.type === 'boolean') return text === 'true';
  if (field.type === 'integer') return Number(text);
  return 'isList' in field && field.isList ? wordsIn(text) : text.trim();
}
