import { isDeepStrictEqual } from 'node:util';
import type { ObjectPair } from './revision.js';

/** Kinds whose plain columns hold no secret. */
const TOLD: readonly ObjectPair['type'][] = ['virtual-service', 'real-server', 'policy', 'address'];
const MOST_FIELDS = 3;
const LONGEST_VALUE = 24;

/** Null for what does not fit into a title. */
function brief(value: unknown): string | null {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && value !== '' && value.length <= LONGEST_VALUE ? value : null;
}

/** `shop: scheduler wlc → rr` for an edit of one object; null for any other change. */
export function editTitle(pairs: readonly ObjectPair[], subject: string | null): string | null {
  const [pair] = pairs;
  if (pair === undefined || pairs.length > 1 || !TOLD.includes(pair.type)) return null;
  const { name, before, after } = pair;
  if (before === null || after === null) return null;
  // Which fields no longer follow the policy says nothing that the fields do not.
  const fields = Object.keys(after)
    .filter((column) => column !== 'overrides' && !isDeepStrictEqual(before[column], after[column]))
    .map((column) => {
      const words = column.replaceAll(/^is_|_id$/g, '').replaceAll('_', ' ');
      const [from, to] = [brief(before[column]), brief(after[column])];
      return from === null || to === null ? `${words} changed` : `${words} ${from} → ${to}`;
    });
  if (fields.length === 0) return null;
  const more = fields.length > MOST_FIELDS ? ` and ${fields.length - MOST_FIELDS} more` : '';
  return `${subject ?? name}: ${fields.slice(0, MOST_FIELDS).join(', ')}${more}`;
}
