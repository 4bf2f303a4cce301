/** Compares what `health` said about each service with what the service's clients got. */
import { type Attempt, CLIENT_KINDS, type ClientKind, type HealthSample } from '../clients/attempt.js';
import { measureGapMs, overlaps } from './observations.js';

/** How long `health` may lag behind: a report expires after ten seconds, and a check needs three failures. */
const LAG_MS = 20_000;
/** A working service answers within this time, unless its client needs a login or a dialogue. */
const QUICK_MS = 3000;
/** A request that takes longer counts as failed. In this time, visitors have also reached both servers. */
const SLOW_MS = 10_000;
/** After this time, everything is known that is needed to judge a response of `health`. */
export const VERDICT_AFTER_MS = 2 * SLOW_MS;
/** From this share of failed requests on, a service is not `up`. */
const PARTIAL_OUTAGE_SHARE = 0.2;

const WEB_PARTS = ['services', 'sites', 'storage'];
/** The parts of `health` that each client depends on, and how long its request may take on a working cluster. */
const SERVICES: Readonly<Record<ClientKind, { readonly parts: readonly string[]; readonly usualMs: number }>> = {
  page: { parts: WEB_PARTS, usualMs: QUICK_MS },
  cached: { parts: WEB_PARTS, usualMs: QUICK_MS },
  file: { parts: WEB_PARTS, usualMs: QUICK_MS },
  row: { parts: [...WEB_PARTS, 'databases'], usualMs: QUICK_MS },
  upload: { parts: ['services', 'storage', 'uploads'], usualMs: SLOW_MS },
  sms: { parts: ['services', 'sms'], usualMs: QUICK_MS },
  dns: { parts: ['services', 'dns'], usualMs: QUICK_MS },
  mail: { parts: ['mail', 'storage'], usualMs: SLOW_MS },
  inbox: { parts: ['mail', 'storage'], usualMs: SLOW_MS },
  // In User-Mode Linux, the first changes after a manager's start take up to five seconds even on a healthy cluster.
  change: { parts: ['changes', 'redundancy'], usualMs: SLOW_MS },
};

const hasFailed = ({ failure, fromMs, toMs }: Attempt): boolean => failure !== null || toMs - fromMs > SLOW_MS;

const shareOfFailed = (attempts: readonly Attempt[]): number => attempts.filter(hasFailed).length / attempts.length;

/**
 * Whether nobody was served around this time. The outage counts from `eventAtMs` at the earliest, unless an earlier
 * request was affected.
 */
function isTotalOutage(own: readonly Attempt[], kind: ClientKind, atMs: number, eventAtMs: number): boolean {
  const period = { fromMs: atMs - LAG_MS, toMs: atMs + SERVICES[kind].usualMs };
  const near = own.filter((attempt) => overlaps(attempt, period));
  return (
    own.some(({ fromMs }) => fromMs <= period.fromMs) &&
    near.some(({ fromMs }) => period.fromMs >= eventAtMs || fromMs < eventAtMs) &&
    measureGapMs(near, kind, period) === period.toMs - period.fromMs
  );
}

/**
 * Returns the share of failed requests, if they began before `health` had to notice them and go on after this time.
 * A request counts at its start, because one that is stuck on a dead connection says nothing about the present.
 */
function measurePartialOutage(own: readonly Attempt[], atMs: number): number | null {
  const begun = (fromMs: number, toMs: number): Attempt[] =>
    own.filter((attempt) => attempt.fromMs >= atMs + fromMs && attempt.fromMs < atMs + toMs);
  const isLasting =
    begun(-2 * LAG_MS, -LAG_MS).some(hasFailed) &&
    [begun(-LAG_MS, 0), begun(0, SLOW_MS)].every((attempts) => shareOfFailed(attempts) >= PARTIAL_OUTAGE_SHARE);
  return isLasting ? shareOfFailed(begun(-LAG_MS, SLOW_MS)) : null;
}

function findFalseUp(
  samples: readonly HealthSample[],
  all: readonly Attempt[],
  kind: ClientKind,
  eventAtMs: number,
): string[] {
  const { parts } = SERVICES[kind];
  const own = all.filter((attempt) => attempt.kind === kind);
  for (const { atMs, troubledParts } of samples) {
    if (troubledParts.some((part) => parts.includes(part))) continue;
    const said = `health said at ${new Date(atMs).toISOString()} that these parts were up: ${parts.join(', ')}.`;
    if (isTotalOutage(own, kind, atMs, eventAtMs)) return [`${said} But the client ${kind} was not served.`];
    const share = measurePartialOutage(own, atMs);
    if (share !== null) return [`${said} But ${Math.round(100 * share)} % of the requests of ${kind} failed.`];
  }
  return [];
}

function findFalseDown(samples: readonly HealthSample[], attempts: readonly Attempt[]): string[] {
  for (const { atMs, reason } of samples.filter(({ state }) => state === 'down')) {
    const near = attempts.filter((attempt) => overlaps(attempt, { fromMs: atMs - LAG_MS, toMs: atMs + QUICK_MS }));
    if (near.length > 0 && near.every(({ failure, fromMs, toMs }) => failure === null && toMs - fromMs < QUICK_MS))
      return [`health said down at ${new Date(atMs).toISOString()}, but every client was served: ${reason}`];
  }
  return [];
}

/**
 * Reports for each client the first response of `health` that called its service `up` in an outage, and the first
 * response that said `down` while every client was served.
 */
export function findWrongHealth(
  samples: readonly HealthSample[],
  attempts: readonly Attempt[],
  eventAtMs = -Infinity,
): string[] {
  return [
    ...CLIENT_KINDS.flatMap((kind) => findFalseUp(samples, attempts, kind, eventAtMs)),
    ...findFalseDown(samples, attempts),
  ];
}
