import { inLocalTimes } from '../texts/times.js';

/** Where answers have sentences of the manager. */
const SENTENCES = new Set(['reason', 'reasons', 'unprotectedReasons', 'message', 'line', 'detail', 'causes', 'steps']);
/** What people have written stays as it is. */
const THEIRS = new Set(['spec', 'before', 'after']);

/** Puts the times in the sentences of an answer into the viewer's zone, in place. */
export function localise(answer: unknown, isSentence = false): void {
  if (typeof answer !== 'object' || answer === null) return;
  const fields = answer as Record<string, unknown>;
  for (const key of Object.keys(fields)) {
    const value = fields[key];
    const isTold = isSentence || SENTENCES.has(key);
    // An instant that stands alone is a value, not a sentence.
    if (typeof value === 'string' && isTold && value.includes(' ')) fields[key] = inLocalTimes(value);
    else if (!THEIRS.has(key)) localise(value, isTold);
  }
}
