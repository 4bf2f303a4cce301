import { inLocalTimes } from '../texts/times.js';

/** The response fields that contain messages written by the manager. */
const SENTENCES = new Set(['reason', 'reasons', 'unprotectedReasons', 'message', 'line', 'detail', 'causes', 'steps']);
/** The further fields that contain messages within a cause or a step. */
const NESTED_SENTENCES = new Set(['text', 'title', 'hint', 'impact', 'notes', 'outages']);
/** The fields that contain user input, which is never altered. */
const USER_INPUT = new Set(['spec', 'before', 'after']);

/** Converts the timestamps in a response's messages to the viewer's time zone, in place. */
export function localise(answer: unknown, isSentence = false): void {
  if (typeof answer !== 'object' || answer === null) return;
  const fields = answer as Record<string, unknown>;
  for (const key of Object.keys(fields)) {
    const value = fields[key];
    const isMessage = SENTENCES.has(key) || (isSentence && (Array.isArray(answer) || NESTED_SENTENCES.has(key)));
    if (typeof value === 'string' && isMessage) fields[key] = inLocalTimes(value);
    else if (!USER_INPUT.has(key)) localise(value, isMessage);
  }
}
