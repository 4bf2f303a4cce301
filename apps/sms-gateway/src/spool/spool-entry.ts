import type { MessageWithHistory, SpooledMessage } from '#libs/contracts';
import type { NewMessage } from '../journal/new-message.js';
import { retryDelayMs } from '../shared/backoff.js';
import type { SendOutcome } from '../links/transport.js';
import { oneLine } from '../shared/one-line.js';

export interface SpoolEntry extends SpooledMessage {
  /** True if the journal may have the message. Another gateway could then send it, so this one must not. */
  readonly isOffered: boolean;
}

/** As in the journal, a message whose result is unknown is resent at most twice. */
const RESENDS_MAX = 2;
const STEPS_MAX = 30;
const ATTEMPTS_MAX = 10_000;

export function createEntry(message: NewMessage, linkId: string | null, isOffered: boolean): SpoolEntry {
  const acceptedMs = Date.now();
  const reason = 'the gateway stored it in its spool, because the journal was unavailable';
  return {
    ...message,
    state: 'queued',
    routeId: null,
    linkId,
    acceptedMs,
    providerId: null,
    progress: null,
    attempts: 0,
    doubts: 0,
    history: [{ state: 'queued', atMs: acceptedMs, linkId: null, reason }],
    isOffered,
  };
}

export function changeState(entry: SpoolEntry, state: SpoolEntry['state'], reason: string | null): SpoolEntry {
  const step = { state, atMs: Date.now(), linkId: entry.linkId, reason: reason === null ? null : oneLine(reason) };
  const history = entry.history.length < STEPS_MAX ? entry.history : entry.history.toSpliced(1, 1);
  return { ...entry, state, history: [...history, step] };
}

export const beginAttempt = (entry: SpoolEntry, linkId: string, routeId: string | null): SpoolEntry =>
  changeState({ ...entry, linkId, routeId, attempts: Math.min(ATTEMPTS_MAX, entry.attempts + 1) }, 'sending', null);

export function applyOutcome(sending: SpoolEntry, outcome: SendOutcome): SpoolEntry {
  const { linkId } = sending;
  const progress = outcome.partIds === undefined || linkId === null ? null : { linkId, partIds: [...outcome.partIds] };
  const entry = { ...sending, progress: progress ?? sending.progress };
  switch (outcome.kind) {
    case 'sent':
      return changeState({ ...entry, progress, providerId: outcome.providerId }, 'sent', null);
    case 'refused':
      return changeState(entry, 'failed', outcome.reason);
    case 'postponed': {
      const dueInMs = Math.max(0, Date.now() - entry.acceptedMs) + retryDelayMs(outcome.isThrottled, entry.attempts);
      return changeState({ ...entry, dueInMs }, 'queued', outcome.reason);
    }
    case 'uncertain': {
      const uncertain = changeState({ ...entry, doubts: entry.doubts + 1 }, 'uncertain', outcome.reason);
      const isResent = entry.doubt === 'resend' && entry.doubts < RESENDS_MAX;
      return isResent ? changeState(uncertain, 'queued', 'resent as configured for its class') : uncertain;
    }
  }
}

/** Returns the message as the journal would show it. */
export function describeEntry(entry: SpoolEntry): MessageWithHistory {
  const after = (ms: number): string => new Date(entry.acceptedMs + ms).toISOString();
  return {
    ...entry,
    acceptedAt: after(0),
    dueAt: after(entry.dueInMs),
    expiresAt: after(entry.validForMs),
    history: entry.history.map(({ atMs, ...step }) => ({ ...step, at: new Date(atMs).toISOString(), machineId: null })),
  };
}
