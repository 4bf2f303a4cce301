import { AcmeError } from '#libs/acme';
import { messageOf } from '#libs/errors';
import type { Hold, Issued, Progress } from './model/automatic-certificate.js';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** Let's Encrypt allows five failed validations per name and hour. */
const FIRST_PAUSE_MS = { name: 15 * MINUTE_MS, order: MINUTE_MS };
const LONGEST_PAUSE_MS = { name: DAY_MS, order: HOUR_MS, demanded: 7 * DAY_MS };
/** All sites share the account's limits, so one site must not use them up by changing its domains. */
const ORDERS_PER_HOUR = 10;
/** How long a name in the certificate may fail its check before the next certificate goes without it. */
const NAME_GRACE_MS = HOUR_MS;
const CHECK = { shortestMs: 30_000, longestMs: 15 * MINUTE_MS, shareOfWait: 1 / 20 };

const clamp = (value: number, least: number, most: number): number => Math.min(most, Math.max(least, value));

/** Adds the pauses that follow from a failed order. Each repeated failure doubles the pause. */
export function addHolds(holds: readonly Hold[], authority: string, error: unknown, nowMs: number): Hold[] {
  const refusal = error instanceof AcmeError ? error : new AcmeError(messageOf(error));
  const isRateLimit = refusal.type === 'rateLimited';
  const causes = refusal.refusedNames.size > 0 ? [...refusal.refusedNames] : [[null, refusal.message] as const];
  const added = causes.map(([name, reason]): Hold => {
    const failures = (holds.find((hold) => hold.authority === authority && hold.name === name)?.failures ?? 0) + 1;
    const of = name === null ? 'order' : 'name';
    const ownMs = Math.min(LONGEST_PAUSE_MS[of], FIRST_PAUSE_MS[of] * 2 ** (failures - 1));
    const demandedMs = refusal.retryAt === null ? (isRateLimit ? HOUR_MS : 0) : refusal.retryAt.getTime() - nowMs;
    const untilMs = nowMs + clamp(demandedMs, ownMs, LONGEST_PAUSE_MS.demanded);
    return { authority, name, reason, failures, untilMs, isRateLimit };
  });
  const isReplaced = (hold: Hold): boolean =>
    hold.authority === authority && added.some(({ name }) => name === hold.name);
  return [...holds.filter((hold) => !isReplaced(hold)), ...added];
}

export const findHold = (
  holds: readonly Hold[],
  authority: string,
  name: string | null,
  nowMs: number,
): Hold | undefined => holds.find((hold) => hold.authority === authority && hold.name === name && hold.untilMs > nowMs);

export const ordersOfLastHour = ({ recentOrdersMs }: Progress, nowMs: number): number[] =>
  recentOrdersMs.filter((atMs) => atMs > nowMs - HOUR_MS);

export const mayOrder = (progress: Progress, nowMs: number): boolean =>
  ordersOfLastHour(progress, nowMs).length < ORDERS_PER_HOUR;

/** Whether to postpone an order because it would lose a name whose fault may pass. */
export const isWorthWaitingFor = (failingSinceMs: number, { expiresAtMs }: Issued, nowMs: number): boolean =>
  nowMs - failingSinceMs < NAME_GRACE_MS && expiresAtMs - nowMs > NAME_GRACE_MS;

/** When to ask the CA for its renewal information again. RFC 9773 suggests a few times a day. */
export const nextQuestionAtMs = ({ notBeforeMs, expiresAtMs }: Issued, nowMs: number): number =>
  nowMs + clamp((expiresAtMs - notBeforeMs) / 20, MINUTE_MS, 6 * HOUR_MS);

/** When the next attempt is due. The longer something has been waiting, the less often it is checked. */
export function nextAttemptAtMs({ waiting, problem, renewal }: Progress, nowMs: number): number {
  const checks = [...waiting, ...(problem === null ? [] : [problem])].map(
    ({ sinceMs }) => nowMs + clamp((nowMs - sinceMs) * CHECK.shareOfWait, CHECK.shortestMs, CHECK.longestMs),
  );
  const planned = renewal === null ? [] : [renewal.atMs, renewal.askAtMs].filter((atMs) => atMs > nowMs);
  const isRenewalDue = renewal !== null && renewal.atMs <= nowMs;
  const atLatestMs = checks.length === 0 && isRenewalDue ? nowMs + CHECK.shortestMs : nowMs + DAY_MS;
  return Math.min(atLatestMs, ...checks, ...planned);
}
