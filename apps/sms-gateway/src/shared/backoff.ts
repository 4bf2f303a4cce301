/**
 * Exponential backoff up to a limit. Each delay is randomly shortened by up to half, so that gateways do not retry in
 * step.
 */
export const waitMs = (attempt: number, firstMs: number, mostMs: number, random = Math.random): number =>
  Math.min(mostMs, firstMs * 2 ** Math.min(attempt, 20)) * (1 - random() / 2);

const [FIRST_RETRY_MS, LONGEST_RETRY_MS] = [1000, 300_000];
const THROTTLED_MS = 1000;

/** How long a message waits after its provider has postponed it. */
export const retryDelayMs = (isThrottled: boolean, attempts: number): number =>
  isThrottled ? THROTTLED_MS : Math.round(waitMs(attempts - 1, FIRST_RETRY_MS, LONGEST_RETRY_MS));
