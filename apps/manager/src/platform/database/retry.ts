import { setTimeout as sleep } from 'node:timers/promises';

export interface RetryRule {
  /** Which errors are worth another try. All of them by default. */
  readonly isTransient?: (error: unknown) => boolean;
  /** The number of tries in all. Unlimited by default. */
  readonly tries?: number;
  /** How long to keep trying, counted from the start of the first try. Unlimited by default. */
  readonly forMs?: number;
  readonly pauseMs?: number;
  readonly onRetry?: (error: unknown) => void;
}

/** Repeats `attempt` until it succeeds, and throws its last error once the rule allows no further try. */
export async function retry<T>(attempt: () => Promise<T>, rule: RetryRule): Promise<T> {
  const { isTransient = (): boolean => true, tries = Infinity, forMs = Infinity, pauseMs = 0, onRetry } = rule;
  const endMs = performance.now() + forMs;
  for (let tried = 1; ; tried += 1) {
    try {
      return await attempt();
    } catch (error) {
      if (tried >= tries || performance.now() >= endMs || !isTransient(error)) throw error;
      onRetry?.(error);
    }
    if (pauseMs > 0) await sleep(pauseMs);
  }
}
