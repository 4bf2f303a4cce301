import type { FieldFault } from '#libs/errors';
import { escapePointer } from './size-check.js';

const LONE_SURROGATE = /\p{Cs}/u;

/**
 * Finds the first text or field name with half of a surrogate pair. JSON can express that, but UTF-8 cannot, so
 * PostgreSQL refuses it.
 */
export function findBrokenText(value: unknown): FieldFault | null {
  if (typeof value === 'string') {
    if (!LONE_SURROGATE.test(value)) return null;
    const hint = 'Send the whole character. This happens when a program cuts a text in the middle of an emoji.';
    return { pointer: '', message: 'contains half of a Unicode character (a lone surrogate)', hint };
  }
  if (typeof value !== 'object' || value === null) return null;
  for (const [name, inner] of Object.entries(value)) {
    const fault = findBrokenText(name) ?? findBrokenText(inner);
    if (fault !== null) return { ...fault, pointer: `/${escapePointer(name)}${fault.pointer}` };
  }
  return null;
}
