import type { SmsTransport } from '#libs/contracts';
import { MOST_PARTS } from '#libs/smpp';
import { parseExactJson } from '../../shared/exact-json.js';
import { allPartsSent } from '../long-texts.js';
import type { SendOutcome } from '../transport.js';
import { toPointer, valuesAt } from './json-pointer.js';
import { normalizeHttpId } from './receipts.js';

type Provider = Pick<Extract<SmsTransport, { kind: 'http' }>, 'answer' | 'idPointer' | 'secret' | 'receiptKey'>;
type Rules = NonNullable<Provider['answer']>;
type Meaning = (typeof MEANINGS)[number];

const MEANINGS = ['accepted', 'retry', 'refused'] as const;
const NO_RULES: Rules = { stateField: null, statePattern: null, idPattern: null, accepted: [], retry: [], refused: [] };
/** These statuses point to a problem with the link, not with the message, so the message is retried. */
const POSTPONING = new Set([401, 402, 403, 404, 405, 407, 408, 425]);
/** Limits the time that a slow regular expression can take. */
const PATTERN_INPUT_MAX = 4000;
const QUOTED_MAX = 150;

/**
 * Interprets a provider's response to a message. Many providers refuse with HTTP 200, so the state and the id in the
 * body count too. Some providers respond with an entry for each part of a long text.
 */
export function readAnswer(provider: Provider, status: number, body: string): SendOutcome {
  const rules = provider.answer ?? NO_RULES;
  const statePointer = rules.stateField === null ? null : toPointer(rules.stateField);
  const states = findValues(body, statePointer, rules.statePattern);
  const meanings = states.map((state) => findMeaning(rules, state));
  const ids = findValues(body, provider.idPointer, rules.idPattern).map(toStoredId);
  const expectsId = provider.idPointer !== null || rules.idPattern !== null;
  const hasId = ids.some((id) => id !== '');
  const isOk = status >= 200 && status < 300;
  const explain = (finding: string): string => `the provider answers ${status}${finding}: ${quote(body, provider)}`;
  const failedState = states.find((state, index) => state !== null && meanings[index] !== 'accepted');
  const withState = typeof failedState === 'string' ? ` with the state ${quote(failedState, provider)}` : '';

  if (meanings.includes('refused')) return { kind: 'refused', reason: explain(withState) };
  // Do not retry a partly accepted text, because another attempt would duplicate the parts that were accepted.
  if (isPartlyAccepted(rules, meanings, ids))
    return { kind: 'uncertain', reason: explain(' and accepts only some parts') };
  if (meanings.includes('retry')) return { kind: 'postponed', reason: explain(withState), isThrottled: true };
  if (!isOk) return classifyStatus(status, explain(withState));

  const isAccepted = rules.accepted.length === 0 || meanings.includes('accepted');
  const hasAllIds = !expectsId || (hasId && !ids.includes(''));
  if (isAccepted && hasAllIds) return allPartsSent(ids.slice(0, MOST_PARTS));
  if (withState === '')
    return { kind: 'uncertain', reason: explain(isAccepted ? ' without an id' : ' without a state') };
  // The state is in none of the link's lists. If the response has a message ID, the state may be another word for
  // success, so the result is uncertain.
  return hasId
    ? { kind: 'uncertain', reason: explain(`${withState}, which the link does not list`) }
    : { kind: 'postponed', reason: explain(withState), isThrottled: false };
}

/** Whether the provider may have accepted some parts of a long text, but not all of them. */
function isPartlyAccepted(rules: Rules, meanings: readonly (Meaning | undefined)[], ids: readonly string[]): boolean {
  if (meanings.includes('accepted')) return meanings.some((meaning) => meaning !== 'accepted');
  if (ids.every((id) => id === '')) return false;
  if (ids.includes('')) return true;
  // If the link's state pattern matches only errors, an accepted part has no state in the response. Its message ID is
  // then the only sign that the part was accepted.
  const hidesAcceptedParts = rules.statePattern !== null && rules.accepted.length === 0;
  return meanings.includes('retry') && (hidesAcceptedParts || meanings.includes(undefined));
}

function classifyStatus(status: number, reason: string): SendOutcome {
  if (status === 429 || status === 503) return { kind: 'postponed', reason, isThrottled: true };
  if (POSTPONING.has(status)) return { kind: 'postponed', reason, isThrottled: false };
  return status < 500 ? { kind: 'refused', reason } : { kind: 'uncertain', reason };
}

function findValues(body: string, pointer: string | null, pattern: string | null): (string | null)[] {
  if (pattern !== null) {
    const matches = body.trim().slice(0, PATTERN_INPUT_MAX).matchAll(new RegExp(pattern, 'gim'));
    return [...matches].map(([whole, group]) => group ?? whole).filter((value) => value !== '');
  }
  try {
    return pointer === null ? [] : valuesAt(parseExactJson(body), pointer);
  } catch {
    return [];
  }
}

/** Returns an empty string if the value is not an id. Some providers put `false` there when they refuse a message. */
const toStoredId = (value: string | null): string =>
  value === null || value === 'false' ? '' : normalizeHttpId(value);

/**
 * Returns what a provider's state means according to the link's lists. An exact entry wins over a prefix, so that an
 * entry such as `REJECTED_*` can have exceptions.
 */
function findMeaning(rules: Rules, found: string | null): Meaning | undefined {
  if (found === null) return undefined;
  const state = found.trim().toLowerCase();
  const findListed = (matches: (listed: string) => boolean): Meaning | undefined =>
    MEANINGS.find((meaning) => rules[meaning].some((listed) => matches(listed.toLowerCase())));
  return (
    findListed((listed) => listed === state) ??
    findListed((listed) => listed.endsWith('*') && state.startsWith(listed.slice(0, -1)))
  );
}

/** Removes the secret, because accounts can read the reason and providers may echo the request in their response. */
function quote(text: string, { secret, receiptKey }: Provider): string {
  const forms = secret ? [secret, encodeURIComponent(secret), Buffer.from(secret).toString('base64')] : [];
  const safe = [...forms, ...(receiptKey ? [receiptKey] : [])].reduce(
    (rest, form) => rest.replaceAll(form, '{secret}'),
    text,
  );
  return safe.replace(/\s+/g, ' ').slice(0, QUOTED_MAX);
}
