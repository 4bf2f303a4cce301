import { z } from 'zod';
import { line, plainFieldSchema } from '#libs/contracts';
import { defaultOf, type Field, fieldsOf, type Kind, LIST_MAX_ITEMS } from '#libs/kinds';
import { hiddenSecret, writtenSecret } from '../../platform/schemas/written.js';
import type { BodySchemas } from './kind-bodies.js';

/**
 * Derives the schemas of a spec from the fields of a kind. `rules` replaces the validation of single fields, usually
 * with the schema by which nodes check the same value.
 */
export function fieldSchemas<K extends Kind>(
  kind: K,
  rules: { readonly [Name in keyof K['fields']]?: z.ZodType } = {},
): Pick<BodySchemas, 'written' | 'shown'> {
  const own: Readonly<Record<string, z.ZodType | undefined>> = rules;
  const written = fieldsOf(kind).map(([name, field]) => {
    const example = field.type === 'text' ? { example: field.isList === true ? [field.example] : field.example } : {};
    const description = `${field.help} ${describeOmission(field)}`;
    return [name, (own[name] ?? schemaOf(field)).meta({ description, ...example })] as const;
  });
  const shown = fieldsOf(kind).map(([name, field]) => [name, shownSchemaOf(field)] as const);
  return {
    written: z.strictObject(Object.fromEntries(written)).partial(),
    shown: z.strictObject(Object.fromEntries(shown)),
  };
}

function shownSchemaOf(field: Field): z.ZodType {
  if (field.type === 'secret') return hiddenSecret;
  if (field.type !== 'text' || field.isConfidential !== true) return schemaOf(field).describe(field.help);
  return schemaOf(field).nullable().describe(`${field.help} Null for users who may not change the object.`);
}

function schemaOf(field: Field): z.ZodType {
  if (field.type === 'secret') return writtenSecret(field.maxLength, field.minLength);
  if (field.type === 'reference') return field.isList === true ? z.array(line(63)).max(LIST_MAX_ITEMS) : line(63);
  return plainFieldSchema(field);
}

function describeOmission(field: Field): string {
  if (field.type === 'secret' && field.isOptional === true) return 'Never shown. Omit it to keep the current value.';
  if (field.type === 'secret') return 'Required for a new object, and never shown. Omit it to keep the current value.';
  if (field.type === 'integer' && field.nullMeans !== undefined) return `If null or omitted: ${field.nullMeans}.`;
  const fallback = defaultOf(field);
  return fallback === undefined ? 'Required for a new object.' : `The default is ${JSON.stringify(fallback)}.`;
}
