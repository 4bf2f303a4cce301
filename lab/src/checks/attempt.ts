import { AsyncLocalStorage } from 'node:async_hooks';

/** The measured duration of something that has a time limit. */
export interface Timing {
  readonly what: string;
  readonly ms: number;
  readonly limitMs: number;
}

/** One run of one scenario. */
export interface Attempt {
  /**
   * The failed checks. They are recorded when they happen, because an error in a `finally` block would otherwise
   * replace them.
   */
  readonly errors: unknown[];
  /** If present, time limits are not enforced: the durations are reported here instead. */
  readonly onTiming?: ((timing: Timing) => void) | undefined;
}

const attempts = new AsyncLocalStorage<Attempt>();

export const currentAttempt = (): Attempt | undefined => attempts.getStore();

/** Runs the work, and returns every error that it noted or threw, oldest first. */
export async function runAttempt(work: () => Promise<void>, onTiming?: Attempt['onTiming']): Promise<unknown[]> {
  const errors: unknown[] = [];
  await attempts.run({ errors, onTiming }, async () => {
    try {
      await work();
    } catch (error) {
      errors.push(error);
    }
  });
  return [...new Set(errors)];
}
