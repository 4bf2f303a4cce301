export type Json = Record<string, unknown>;

/** Whether a parsed value is an object with named fields, and not a list. */
export const isJson = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
