/** Measures how long an event has paused a client that starts a new request every few milliseconds. */
import type { Attempt } from '../clients/attempt.js';

/** A request is disturbed if it fails, or takes this much longer than the median before the event. */
const DELAY_MS = 1000;

export interface Pause {
  /** From the event until the first answer after which no request was disturbed. 0 if none was. */
  readonly newMs: number;
  /** From the event until the last request that had to wait was answered. 0 if none had to wait. */
  readonly waitingMs: number;
  readonly failures: number;
}

const durationOf = ({ fromMs, toMs }: Attempt): number => toMs - fromMs;

function findUsualMs(attempts: readonly Attempt[], eventMs: number): number {
  const before = attempts.filter(({ toMs, failure }) => toMs < eventMs && failure === null);
  const usualMs = before.map(durationOf).toSorted((one, other) => one - other)[before.length >> 1];
  if (usualMs === undefined) throw new Error(`No request succeeded before the event: ${attempts[0]?.failure}`);
  return usualMs;
}

/**
 * Judges the requests of one kind that began after the event. Those that were open at that moment are left out, because
 * a server without power sends no reset. Returns null while the last requests are still disturbed.
 */
export function measurePause(attempts: readonly Attempt[], eventMs: number): Pause | null {
  const limitMs = findUsualMs(attempts, eventMs) + DELAY_MS;
  const after = attempts.filter(({ fromMs }) => fromMs >= eventMs).toSorted((one, other) => one.fromMs - other.fromMs);
  const disturbed = after.filter((attempt) => attempt.failure !== null || durationOf(attempt) > limitMs);
  const last = disturbed.at(-1);
  if (last === undefined) return after.length === 0 ? null : { newMs: 0, waitingMs: 0, failures: 0 };
  const next = after[after.indexOf(last) + 1];
  if (next === undefined) return null;
  const answered = disturbed.filter(({ failure }) => failure === null);
  return {
    newMs: next.toMs - eventMs,
    waitingMs: Math.max(eventMs, ...answered.map(({ toMs }) => toMs)) - eventMs,
    failures: disturbed.length - answered.length,
  };
}
