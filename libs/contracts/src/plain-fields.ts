import { z } from 'zod';
import { LIST_MAX_ITEMS, type PlainField, TEXT_MAX_LENGTH } from '#libs/kinds';
import { line } from './values.js';

const LINES_MAX_LENGTH = 65_536;

/** The schema of a field's values. */
export function plainFieldSchema(field: PlainField): z.ZodType {
  switch (field.type) {
    case 'text': {
      if (field.isPem === true || field.hasLines === true) return z.string().max(field.maxLength ?? LINES_MAX_LENGTH);
      const text = line(field.maxLength ?? TEXT_MAX_LENGTH);
      const least = field.default === '' ? 0 : 1;
      return field.isList === true ? z.array(text).min(least).max(LIST_MAX_ITEMS) : text.min(least);
    }
    case 'integer': {
      const number = z.int().min(field.min).max(field.max);
      return field.nullMeans === undefined ? number : number.nullable();
    }
    case 'boolean':
      return z.boolean();
    case 'choice':
      return z.enum(field.choices);
  }
}
