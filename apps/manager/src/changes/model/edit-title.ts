import { isDeepStrictEqual } from 'node:util';
import type { ObjectPair } from './revision.js';

/** Kinds whose scalar columns contain no secrets, and may therefore appear in a title. */
const TITLED_TYPES: readonly ObjectPair['type'][] = ['virtual-service', 'real-server', 'policy', 'address'];
const MOST_FIELDS = 3;
const LONGEST_VALUE = 24;

/** Returns null if the value is too long or too complex for a title. */
function brief(value: unknown): string | null {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && value !== '' && value.length <= LONGEST_VALUE ? value : null;
}

/** Builds a title such as `shop: scheduler wlc → rr` for an edit of one object. Returns null for any other change. */
export function editTitle(pairs: readonly ObjectPair[], subject: string | null): string | null {
  const [pair] = pairs;
  if (pair === undefined || pairs.length > 1 || !TITLED_TYPES.includes(pair.type)) return null;
  const { name, before, after } = pair;
  if (before === null || after === null) return null;
  // Skip `overrides`, which only repeats the names of the changed fields.
  const fields = Object.keys(after)
    .filter((column) => column !== 'overrides' && !isDeepStrictEqual(before[column], after[column]))
    .map((column) => {
      const words = column.replaceAll(/^is_|_id$/g, '').replaceAll('_', ' ');
      const [from, to] = [brief(before[column]), brief(after[column])];
      return from === null || to === null ? `${words} changed` : `${words} ${from} → ${to}`;
    });
  if (fields.length === 0) return null;
  const more = fields.length > MOST_FIELDS ? ` and ${fields.length - MOST_FIELDS} more` : '';
  // The subject of a real server's change is its service.
  const isPart = pair.type === 'real-server' && subject !== null && !subject.includes(name);
  return `${isPart ? `${subject} on ${name}` : (subject ?? name)}: ${fields.slice(0, MOST_FIELDS).join(', ')}${more}`;
}
