import type { HealthCheckSpec } from '#libs/contracts';

/** The fraction of the interval after which a server is probed again while the first probe is still unanswered. */
const AFTER_SILENCE = 0.25;
/**
 * The fraction of the interval after which a server is probed again after a failed probe. It is larger than
 * `AFTER_SILENCE`, to give a restarting service time to come up.
 */
const AFTER_FAILURE = 0.4;
const SHORTEST_MS = 200;
/** A missing reply is suspicious only after this multiple of the server's usual response time. */
const PATIENCE = 3;

/**
 * Describes the probes that were sent to a server since its last successful probe, while the server still counts as up.
 */
export interface Doubt {
  /** The number of probes. `lastMs` is when the latest one started. */
  readonly asked: number;
  readonly lastMs: number;
  /** Whether the latest probe is still waiting for a reply. */
  readonly isPending: boolean;
  /** The number of failures that take the server out. 0 if failures do not count. */
  readonly fall: number;
  /** The response time of the last successful probe. */
  readonly usualMs: number;
}

/** How long the last probe follows the probes that are enough to take a server out. */
export const lastChanceMs = (timeoutMs: number): number => timeoutMs / 2;

/**
 * Returns when to probe a suspect server again before its interval is over, or null for no early retry. Once enough
 * probes are running to take the server out, one more probe is sent half a timeout later. A server that answers this
 * last probe stays up. A network outage of a few hundred milliseconds therefore takes no server out, even though the
 * first probes were close together.
 */
export function askAgainMs(
  { intervalMs, timeoutMs }: Pick<HealthCheckSpec, 'intervalMs' | 'timeoutMs'>,
  { asked, lastMs, isPending, fall, usualMs }: Doubt,
): number | null {
  const isEnough = asked >= fall;
  if (asked > fall || (isEnough && !isPending)) return null;
  const share = isPending ? AFTER_SILENCE : AFTER_FAILURE;
  const gapMs = isEnough ? lastChanceMs(timeoutMs) : Math.min(intervalMs, Math.max(SHORTEST_MS, intervalMs * share));
  const waitMs = isPending ? Math.max(gapMs, usualMs * PATIENCE) : gapMs;
  return isPending && waitMs >= timeoutMs ? null : lastMs + waitMs;
}
